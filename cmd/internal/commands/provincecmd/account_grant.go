package provincecmd

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/server"
)

const roleNames = "desk, specialist, signatory and admin; for the province editor, registrar, calendar and operator"

// grantWords are a grant as it is typed.
type grantWords struct{ office, roles, fields, steps, from, to string }

// grantsOf reads a grant for each role.
func grantsOf(name string, w grantWords) (out []directory.Grant, err error) {
	roles := words(w.roles)
	for i, r := range roles {
		if slices.Contains(roles[:i], r) {
			continue
		}

		g := directory.Grant{
			Office: directory.OfficeCode(w.office), Role: directory.Role(r), Fields: words(w.fields), Steps: words(w.steps),
			Valid: directory.Period{From: directory.Date(w.from), To: directory.Date(w.to)},
		}
		if err := g.Validate(); err != nil {
			return nil, cli.Usagef("%s: %v; roles are %s", name, err, roleNames)
		}
		out = append(out, g)
	}
	return out, nil
}

// words splits at commas.
func words(s string) (out []string) {
	for w := range strings.SplitSeq(s, ",") {
		if w = strings.TrimSpace(w); w != "" {
			out = append(out, w)
		}
	}
	return out
}

// roleFlag adds --role. The values of a repeated flag are joined by commas.
func roleFlag(c *cli.Command) *string {
	roles := new(string)
	c.Flags.Func("role", "`roles`, separated by commas or repeated: "+roleNames, func(more string) error {
		*roles = strings.TrimPrefix(*roles+","+more, ",")
		return nil
	})
	return roles
}

func limitFlags(c *cli.Command) (fields, steps *string) {
	return c.Flags.String("fields", "", "`ids` of the fields of work it is limited to, separated by commas; none: all"),
		c.Flags.String("steps", "", "`steps` it is limited to: accept, check, decide, return, or PROCEDURE/STEP; none: all")
}

// grantFlags are the flags that name a grant.
func grantFlags(c *cli.Command) func() grantWords {
	office := c.Flags.String("office", "", "the `office`, by code or name")
	role := roleFlag(c)
	fields, steps := limitFlags(c)
	from, to := c.Flags.String("from", "", "first `day`, yyyy-mm-dd"), c.Flags.String("to", "", "last `day`, yyyy-mm-dd")
	return func() grantWords { return grantWords{*office, *role, *fields, *steps, *from, *to} }
}

func when(unix int64) string { return time.Unix(unix, 0).In(directory.Zone).Format("02/01/2006 15:04") }

// grantText says a grant in a line.
func grantText(g directory.Grant) string {
	var s strings.Builder
	s.WriteString(fmt.Sprintf("%s at %s", g.Role, g.Office))
	for _, part := range []struct{ word, value string }{
		{"for", strings.Join(g.Fields, ", ")}, {"steps", strings.Join(g.Steps, ", ")}, {"from", string(g.Valid.From)},
		{"to", string(g.Valid.To)},
	} {
		if part.value != "" {
			s.WriteString(" " + part.word + " " + part.value)
		}
	}
	return s.String()
}

func grantsText(all []directory.Grant) (out []string) {
	for _, g := range all {
		out = append(out, grantText(g))
	}
	return out
}

func accountGrantCommand() *cli.Command {
	var read func() grantWords
	var reason *string
	c := AccountTool("account grant", "WHO", "give a role in an office, for all its work or for some fields and steps",
		"motcua account grant --data /var/lib/motcua/directory --office H32.22651 --role signatory --fields land "+
			"--steps decide nam.dienkhanh",
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, args []string) error {
			grants, err := grantsOf("account grant", read())
			if err != nil {
				return err
			}
			if len(grants) == 0 {
				return cli.Usagef("account grant: give --office and --role")
			}
			a, err := getAccount(ctx, tool, args[0])
			if err != nil {
				return err
			}
			if err := limitsNothing(a, grants); err != nil {
				return err
			}
			return changeGrants(ctx, std, tool, server.GrantsRequest{Who: args[0], Add: grants, Reason: *reason})
		})
	read, reason = grantFlags(c), c.Flags.String("reason", "", "`decision` or reason, for the history")
	return c
}

// limitsNothing refuses a grant that is part of a wider one: grants add up, so whoever thinks to limit somebody by it
// would be mistaken.
func limitsNothing(a directory.Account, grants []directory.Grant) error {
	for _, g := range grants {
		for _, has := range a.Grants {
			if g.Within(has) && !has.Within(g) {
				return fmt.Errorf("account grant: %s has this already, as %s, and goes on to have all of it; "+
					"to limit that, take it away first: motcua account ungrant --office %s --role %s %s",
					a.Login, grantText(has), g.Office, g.Role, a.Login)
			}
		}
	}
	return nil
}

func changeGrants(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, q server.GrantsRequest) error {
	var a directory.Account
	if done, err := changeAccount(ctx, std, tool, "/account/grants", q, &a); !done {
		return err
	}
	return printAccounts(std.Out, []directory.Account{a})
}

func accountUngrantCommand() *cli.Command {
	var read func() grantWords
	var reason *string
	c := AccountTool("account ungrant", "WHO", "remove an account's roles in an office: all that match the flags",
		"motcua account ungrant --data /var/lib/motcua/directory --office H32.22651 --role signatory nam.dienkhanh",
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, args []string) error {
			w := read()
			if w.office == "" {
				return cli.Usagef("account ungrant: give --office")
			}
			a, err := getAccount(ctx, tool, args[0])
			if err != nil {
				return err
			}
			q := server.GrantsRequest{Who: args[0], Reason: *reason}
			for _, g := range a.Grants {
				if w.fit(g) {
					q.Remove = append(q.Remove, g)
				}
			}
			if len(q.Remove) == 0 {
				return fmt.Errorf("account ungrant: %s has no such grant; motcua account show lists them", args[0])
			}
			return changeGrants(ctx, std, tool, q)
		})
	read, reason = grantFlags(c), c.Flags.String("reason", "", "`decision` or reason, for the history")
	return c
}

// fit tells whether a grant is among those that words name; what is not said fits.
func (w grantWords) fit(g directory.Grant) bool {
	fits := func(said, is string) bool { return said == "" || said == is }
	same := func(said string, is []string) bool { return said == "" || slices.Equal(words(said), is) }
	return fits(w.office, string(g.Office)) && (w.roles == "" || slices.Contains(words(w.roles), string(g.Role))) &&
		same(w.fields, g.Fields) && same(w.steps, g.Steps) && fits(w.from, string(g.Valid.From)) &&
		fits(w.to, string(g.Valid.To))
}

func accountDelegateCommand() *cli.Command {
	var read func() grantWords
	var decision *string
	c := AccountTool("account delegate", "FROM TO",
		"let somebody act for another of the same office, within a role of the other's own, for some days",
		"motcua account delegate --data /var/lib/motcua/directory --office H32.22651 --role signatory --from 2026-12-01 "+
			"--to 2026-12-14 --decision \"QĐ 12/QĐ-UBND\" nam.dienkhanh lan.dienkhanh",
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, args []string) error {
			grants, err := grantsOf("account delegate", read())
			if err != nil {
				return err
			}
			if len(grants) == 0 || *decision == "" {
				return cli.Usagef("account delegate: give --office, --role, --from, --to and --decision")
			}
			var a directory.Account
			for i, g := range grants {
				q := server.DelegateRequest{From: args[0], To: args[1], Grant: g, Decision: *decision}
				_, err := changeAccount(ctx, std, tool, "/account/delegate", q, &a)
				if err != nil && i > 0 {
					return fmt.Errorf("account delegate: %s: %w; the roles before it are delegated", g.Role, err)
				}
				if err != nil {
					return err
				}
			}
			if a.ID == "" { // all were only proposed
				return nil
			}
			return printAccount(std.Out, a, loginsOf(ctx, tool))
		})
	read, decision = grantFlags(c), c.Flags.String("decision", "", "`number` of the decision, or the reason")
	return c
}

func accountUndelegateCommand() *cli.Command {
	var reason *string
	c := AccountTool("account undelegate", "FROM DELEGATION",
		"end a delegation before its time; motcua account show has its id",
		"motcua account undelegate --data /var/lib/motcua/directory --reason \"đã đi làm lại\" nam.dienkhanh 6f1c0a",
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, args []string) error {
			if *reason == "" {
				return cli.Usagef("account undelegate: give --reason")
			}
			var a directory.Account
			if err := tool.Post(ctx, "/account/delegate",
				server.DelegateRequest{From: args[0], ID: args[1], End: *reason}, &a); err != nil {
				return err
			}
			return printAccount(std.Out, a, loginsOf(ctx, tool))
		})
	reason = c.Flags.String("reason", "", "`why`")
	return c
}
