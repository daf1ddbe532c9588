package provincecmd

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/backuppolicy"
	"motcua/directory/catalogue"
	"motcua/directory/server"
	"motcua/node/office/console"
	"motcua/replication"
)

// GuardianCommands returns the commands.
func GuardianCommands() []*cli.Command {
	return []*cli.Command{showCommand(), chooseCommand(), storeCommand(), limitsCommand()}
}

const onServer = ` --data /var/lib/motcua/directory --author NAME --decision "Kế hoạch 12/KH" `

// province is a directory, and its policy as a command has changed it so far.
type province struct {
	tool   *adminsocket.Client
	tables catalogue.Tables
	nodes  []directory.OfficeCode
	policy backuppolicy.Policy
	done   string // what a command has done beside the policy
	left   string // what a person must do once the policy is published
}

func open(ctx context.Context, reach Server) (*province, error) {
	tool, err := reach(ctx)
	if err != nil {
		return nil, err
	}
	today := directory.DateOf(time.Now())
	t, nodes, err := console.RecentTables(ctx, tool, today)
	policy := backuppolicy.In(directory.AnnexOn(t.Annexes, backuppolicy.Annex, today))
	return &province{tool: tool, tables: t, nodes: nodes, policy: policy}, err
}

// changesPolicy makes c a command that changes the policy and publishes it.
func changesPolicy(c *cli.Command, change func(context.Context, *province, []string) error) *cli.Command {
	reach := DirectoryFlag(c)
	publishing := PublishingAtOnce(c)
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		terms, err := publishing.Terms(c)
		if err != nil {
			return err
		}
		p, err := open(ctx, reach)
		if err != nil {
			return err
		}
		before, _ := json.Marshal(p.policy) // it was decoded from JSON
		if err := change(ctx, p, args); err != nil {
			return err
		}
		if err := p.policy.Validate(); err != nil {
			return cli.Usagef("%s: %v", c.Name, err)
		}
		body, err := json.Marshal(p.policy)
		if printBackupPolicy(std.Out, p.policy); err != nil || string(body) == string(before) {
			fmt.Fprintln(std.Out, cmp.Or(p.done, "Nothing has changed."))
			return err
		}

		err = PublishAnnexes(ctx, std, p.tool, terms, []directory.Annex{{Name: backuppolicy.Annex, Body: body}},
			"Published. Each office takes it with the next edition; motcua guardian show follows them.")
		if err == nil && p.left != "" {
			fmt.Fprintln(std.Out, p.left)
		}
		return err
	}
	return c
}

func limitsCommand() *cli.Command {
	c := cli.New("guardian limits", "",
		"set how much backup targets store", "motcua guardian limits"+onServer+"--quota 1024")
	quota := c.Flags.Int64("quota", 0, "`GiB` that a backup target keeps of one office (default: as before)")
	reserve := c.Flags.Int64("reserve", 0, "`GiB` of its disk that a backup target leaves free (default: as before)")
	share := c.Flags.Int64("share", 0, "`number` of offices that one node guards at most (default: as before)")
	return changesPolicy(c, func(_ context.Context, p *province, _ []string) error {
		if *quota == 0 && *reserve == 0 && *share == 0 {
			return cli.Usagef("guardian limits: give --quota, --reserve or --share, each 1 or more")
		}
		p.policy.QuotaGiB, p.policy.ReserveGiB = cmp.Or(*quota, p.policy.QuotaGiB), cmp.Or(*reserve, p.policy.ReserveGiB)
		p.policy.Share = cmp.Or(*share, p.policy.Share)
		return nil
	})
}

func chooseCommand() *cli.Command {
	c := cli.New("guardian choose", "GUARDIAN…",
		"choose who keeps backups: a store, a server of the directory, an office's node, or auto",
		"motcua guardian choose"+onServer+"--all s3:main\nmotcua guardian choose"+onServer+"--office H32.22651 dir-2")
	all := c.Flags.Bool("all", false, "for all offices without a choice of their own; several backup targets share them")
	office := c.Flags.String("office", "", "for this `office` alone")
	return changesPolicy(c, func(ctx context.Context, p *province, args []string) error {
		if *all == (*office != "") || len(args) == 0 || !*all && len(args) > 1 {
			return cli.Usagef("guardian choose: give --all with backup targets, or --office with one, as in: %s", c.Example)
		}
		names, err := p.guardians(ctx, args)
		if err != nil || *all {
			p.policy.All = names
			return err
		}
		code, err := p.office(*office)
		if delete(p.policy.Chosen, code); err != nil || names == nil {
			return err
		}
		if p.policy.Chosen == nil {
			p.policy.Chosen = map[directory.OfficeCode]replication.Name{}
		}
		p.policy.Chosen[code] = names[0]
		return nil
	})
}

func (p *province) office(typed string) (directory.OfficeCode, error) {
	for _, o := range p.tables.Offices {
		if strings.EqualFold(string(o.Code), strings.TrimSpace(typed)) {
			return o.Code, nil
		}
	}
	return "", cli.Usagef("guardian choose: no office has the code %q; motcua office list names them", typed)
}

// guardians reads the names of guardians; none for "auto".
func (p *province) guardians(ctx context.Context, typed []string) (names []replication.Name, err error) {
	if len(typed) == 1 && strings.EqualFold(typed[0], "auto") {
		return nil, nil
	}
	var status server.Status
	errServers := p.tool.Get(ctx, "/status", &status)
	if errServers != nil && !p.tool.Remote {
		return nil, errServers
	}
	var others []string
	for _, s := range p.policy.Stores {
		others = append(others, string(s.Name))
	}
	for _, m := range status.Servers {
		if m.State != "left" {
			others = append(others, m.Name)
		}
	}
	known := slices.Clone(others)
	for _, code := range p.nodes {
		known = append(known, string(code))
	}
	for _, word := range typed {
		i := slices.IndexFunc(known, func(k string) bool { return strings.EqualFold(k, strings.Trim(word, ", ")) })
		if i < 0 && errServers != nil { // an editor may not list the servers
			i, known = len(known), append(known, word)
		}
		if i < 0 {
			return nil, cli.Usagef("guardian choose: %q is not a backup target; name %s, or the code of an office with a node",
				word, strings.Join(others, ", "))
		}
		names = append(names, replication.Name(known[i]))
	}
	slices.Sort(names)
	return slices.Compact(names), nil
}
