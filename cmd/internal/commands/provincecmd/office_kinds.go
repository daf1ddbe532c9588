package provincecmd

import (
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	changes "motcua/directory/command"
)

// planner turns the codes of a command line into what a decision changes.
type planner func(codes []directory.OfficeCode) (changes.ChangeOffices, error)

func OfficeChangeCommands() []*cli.Command {
	return append([]*cli.Command{
		officeOpenCommand(), officeRenameCommand(), officeMoveCommand(), officeCloseCommand(), officeMergeCommand(),
		officeSplitCommand(),
		officeContactCommand(),
		officeListCommand(), officeShowCommand(), levelAddCommand(), levelCloseCommand(), levelListCommand(),
	}, reviseCommands()...)
}

func officeRenameCommand() *cli.Command {
	return changeCommand("office rename", "OFFICE",
		"give an office another name from a day on; the old one still finds it",
		"motcua office rename --data /var/lib/motcua/directory --on 01/07/2027 --decision \"NQ 12/NQ-UBTVQH16\" "+
			"--name \"Ủy ban nhân dân phường Diên Khánh\" --place \"phường Diên Khánh\" H32.22651",
		func(c *cli.Command) planner {
			n := nameFlags(c)
			return func(codes []directory.OfficeCode) (q changes.ChangeOffices, err error) {
				if len(codes) != 1 || *n.name == "" {
					return q, cli.Usagef("office rename: give --name and one code, as in: %s", c.Example)
				}
				q.Offices = []changes.OfficeChange{n.rename(codes[0])}
				return q, nil
			}
		})
}

func (n names) rename(code directory.OfficeCode) changes.OfficeChange {
	return changes.OfficeChange{Kind: directory.ActRename, Office: code, Name: n.text(), Place: n.where()}
}

func officeMoveCommand() *cli.Command {
	return changeCommand("office move", "OFFICE…", "put offices under another from a day on",
		"motcua office move --data /var/lib/motcua/directory --on 01/07/2027 --decision \"NQ 12/NQ-UBTVQH16\" "+
			"--parent H32.08 H32.21",
		func(c *cli.Command) planner {
			parent := c.Flags.String("parent", "", "the `office` above them")
			return func(codes []directory.OfficeCode) (q changes.ChangeOffices, err error) {
				if *parent == "" {
					return q, cli.Usagef("office move: give --parent, as in: %s", c.Example)
				}
				for _, code := range codes {
					q.Offices = append(q.Offices, changes.OfficeChange{
						Kind: directory.ActMove, Office: code, Parent: directory.OfficeCode(*parent),
					})
				}
				return q, nil
			}
		})
}

// listed reads codes separated by commas.
func listed(s string) (out []directory.OfficeCode) {
	for _, w := range strings.FieldsFunc(s, func(r rune) bool { return r == ',' || r == ' ' }) {
		out = append(out, directory.OfficeCode(w))
	}
	return out
}

func closes(code directory.OfficeCode, successors []directory.OfficeCode) changes.OfficeChange {
	return changes.OfficeChange{Kind: directory.ActClose, Office: code, Others: successors}
}

func officeCloseCommand() *cli.Command {
	return changeCommand("office close", "OFFICE…", "close offices from a day on, and say who takes them over",
		"motcua office close --data /var/lib/motcua/directory --on 01/07/2027 --decision \"NQ 12/NQ-UBTVQH16\" "+
			"--successor H32.22366 H32.22651",
		func(c *cli.Command) planner {
			successors := c.Flags.String("successor", "", "the `offices` that take over, separated by commas")
			return func(codes []directory.OfficeCode) (q changes.ChangeOffices, err error) {
				for _, code := range codes {
					q.Offices = append(q.Offices, closes(code, listed(*successors)))
				}
				return q, nil
			}
		})
}

func officeMergeCommand() *cli.Command {
	return changeCommand("office merge", "OFFICE…",
		"merge offices into one that is there, which may take another name and place",
		"motcua office merge --data /var/lib/motcua/directory --on 01/07/2027 --decision \"NQ 12/NQ-UBTVQH16\" "+
			"--into H32.22366 --name \"Ủy ban nhân dân phường Sông Cái\" --place \"phường Sông Cái\" H32.22651",
		func(c *cli.Command) planner {
			n := nameFlags(c)
			into, parent := c.Flags.String("into", "", "the `office` that takes over"),
				c.Flags.String("parent", "", "the `office` above it, if that changes")
			return func(codes []directory.OfficeCode) (q changes.ChangeOffices, err error) {
				target := directory.OfficeCode(*into)
				if target == "" {
					return q, cli.Usagef("office merge: give --into, as in: %s", c.Example)
				}
				if *n.name != "" {
					q.Offices = append(q.Offices, n.rename(target))
				}
				if *parent != "" {
					q.Offices = append(q.Offices, changes.OfficeChange{
						Kind: directory.ActMove, Office: target, Parent: directory.OfficeCode(*parent),
					})
				}
				for _, code := range codes {
					q.Offices = append(q.Offices, closes(code, []directory.OfficeCode{target}))
				}
				return q, nil
			}
		})
}

func officeSplitCommand() *cli.Command {
	return changeCommand("office split", "OFFICE", "divide an office between others that are there from the day on",
		"motcua office split --data /var/lib/motcua/directory --on 01/07/2027 --decision \"NQ 12/NQ-UBTVQH16\" "+
			"--into H32.22366,H32.22672 H32.22651",
		func(c *cli.Command) planner {
			into := c.Flags.String("into", "", "the `offices` that take over, separated by commas")
			return func(codes []directory.OfficeCode) (q changes.ChangeOffices, err error) {
				if to := listed(*into); len(codes) == 1 && len(to) > 1 {
					q.Offices = []changes.OfficeChange{closes(codes[0], to)}
					return q, nil
				}
				return q, cli.Usagef("office split: give --into with two codes or more, and one code, as in: %s", c.Example)
			}
		})
}

func levelAddCommand() *cli.Command {
	return changeCommand("office level add", "ID", "add a level of administration from a day on",
		"motcua office level add --data /var/lib/motcua/directory --on 01/07/2027 --decision \"Luật 72/2025/QH15\" "+
			"--name \"Đặc khu\" --rank 1 special",
		func(c *cli.Command) planner {
			n := nameFlags(c)
			rank := c.Flags.Uint("rank", 0, "its `rank`: 1 is nearest to the citizen")
			return func(ids []directory.OfficeCode) (q changes.ChangeOffices, err error) {
				if len(ids) != 1 || *n.name == "" || *rank == 0 || *rank > 255 {
					return q, cli.Usagef("office level add: give --name, --rank from 1 to 255 and one id, as in: %s", c.Example)
				}
				l := directory.Level{ID: directory.LevelID(ids[0]), Name: n.text(), Rank: uint8(*rank)}
				q.Levels = []changes.LevelChange{{Kind: directory.ActOpen, Level: l}}
				return q, nil
			}
		})
}

func levelCloseCommand() *cli.Command {
	return changeCommand("office level close", "ID", "close a level of administration that no office has any more",
		"motcua office level close --data /var/lib/motcua/directory --on 01/07/2030 --decision \"NQ 12/NQ-UBTVQH16\" "+
			"special",
		func(*cli.Command) planner {
			return func(ids []directory.OfficeCode) (q changes.ChangeOffices, err error) {
				for _, id := range ids {
					q.Levels = append(q.Levels, changes.LevelChange{
						Kind: directory.ActClose, Level: directory.Level{ID: directory.LevelID(id)},
					})
				}
				return q, nil
			}
		})
}
