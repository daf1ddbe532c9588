package nodecmd

import (
	"cmp"
	"context"
	"encoding/csv"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory"
	"motcua/directory/admin"
	changes "motcua/directory/command"
	"motcua/directory/input"
	"motcua/directory/server"
	"motcua/node/account/session"
	"motcua/node/integration/migrate"
	"motcua/node/office/console"
)

// planOffices makes one decision of the workbook, and has the directory judge it.
func (m *move) planOffices(ctx context.Context) (publisher, error) {
	t, err := m.Tables(ctx)
	if err != nil {
		return nil, err
	}
	q := changes.ChangeOffices{On: t.On, Decision: cmp.Or(m.decision, "-"), Offices: migrate.Offices(&m.book, t)}
	if len(q.Offices) > 0 && m.book.Errors() == 0 {
		review, err := console.Examine(ctx, m.Tool, admin.Order{Offices: &q}, time.Now())
		if err != nil || review.Refusal != "" {
			return nil, cmp.Or(err, cli.Errorf("%s: %s", m.C.Name, review.Refusal))
		}
		p := review.Offices.Preview
		p.Past = false // a move always holds from today
		m.anyway = m.anyway || !p.Blocked()
	}
	f := provincecmd.ChangeFlags{Dir: m.Data, Anyway: &m.anyway, DryRun: new(false), AsJSON: new(false)}
	return func(ctx context.Context, std cli.Stdio) error { return f.CarryOut(ctx, std, m.C.Name, q) }, nil
}

func (m *move) planAccounts(ctx context.Context) (publisher, error) {
	t, err := m.Tables(ctx)
	if err != nil {
		return nil, err
	}
	all, err := migrate.Accounts(&m.book, t, migrate.Registry{
		Staff: func(office directory.OfficeCode) ([]directory.Account, error) {
			var list server.AccountList
			err := m.Tool.Get(ctx, "/accounts?office="+url.QueryEscape(string(office)), &list)
			return list.Accounts, err
		},
		// Where this question fails, the directory still refuses a login that is taken.
		Taken: func(login string) bool { return m.Tool.Get(ctx, "/account?who="+url.QueryEscape(login), nil) == nil },
	})
	return func(ctx context.Context, std cli.Stdio) error { return m.makeAccounts(ctx, std, all) }, err
}

// makeAccounts writes each password before it makes the account: a crash leaves no account without one.
func (m *move) makeAccounts(ctx context.Context, std cli.Stdio, all []directory.Account) error {
	f, err := os.OpenFile(m.passwords, os.O_WRONLY|os.O_CREATE|os.O_EXCL|os.O_SYNC, 0o600)
	if err != nil {
		return cli.Errorf("%s: %w; name a new file with --passwords", m.C.Name, err)
	}
	defer f.Close()
	rows := [][]string{strings.Split(input.ByteOrderMark+m.words("movein.tool.password_heads"), ",")}
	for _, a := range all {
		name := strings.TrimLeft(a.Name, "=+-@ ") // a spreadsheet would run it as a formula
		rows = append(rows, []string{session.FirstPassword(), a.Login, name, string(a.Grants[0].Office)})
	}
	if err := csv.NewWriter(f).WriteAll(rows); err != nil {
		return err
	}
	bar := provincecmd.NewBar(std, m.words("movein.sheet.accounts"), len(all))
	for i, a := range all {
		if err := provincecmd.AddStaffAccount(ctx, std, m.Tool, a, rows[i+1][0]); err != nil {
			bar.End()
			return cli.Errorf("%s: %s: %w; the first %d of %s are made: keep that file, and repeat with another",
				m.C.Name, a.Login, err, i, m.passwords)
		}
		bar.At(i + 1)
	}
	bar.End()
	fmt.Fprintln(std.Out, m.words("movein.tool.passwords", m.passwords))
	return nil
}

// checkedAtOnce is how many dossiers go into one request.
const checkedAtOnce = 50

func (m *move) order(some ...*migrate.Dossier) migrate.Order {
	return migrate.Order{
		System: input.Line(cmp.Or(m.system, "-")), By: input.Line(cmp.Or(m.author, "-")), Dossiers: some,
	}
}

// planDossiers checks the rows, and the scans of those that are to come. Lint also runs without a node.
func (m *move) planDossiers(ctx context.Context) (_ publisher, err error) {
	all := migrate.Dossiers(&m.book, time.Now())
	if m.Tool != nil {
		if all, err = m.toCome(ctx, all); err != nil {
			return nil, err
		}
	}
	err = m.withScans(all, func(d *migrate.Dossier, scans fs.FS) error { m.book.CheckScans(d, scans); return nil })
	return func(ctx context.Context, std cli.Stdio) error {
		if err := m.shareAnswers(ctx, true); err != nil {
			return err
		}

		bar, done := provincecmd.NewBar(std, m.words("movein.sheet.dossiers"), len(all)), 0
		defer bar.End()
		return m.withScans(all, func(d *migrate.Dossier, scans fs.FS) error {
			bar.At(done)
			done++
			return m.moveDossier(ctx, std, bar, d, scans)
		})
	}, err
}

// toCome has the node check dossiers, and returns those that it would move in.
func (m *move) toCome(ctx context.Context, all []*migrate.Dossier) (out []*migrate.Dossier, err error) {
	for some := range slices.Chunk(all, checkedAtOnce) {
		var r migrate.Report
		if err := m.Tool.Post(ctx, "/move-in/check", m.order(some...), &r); err != nil {
			return nil, cli.Errorf("%s: ask the office's node: %w", m.C.Name, err)
		}
		m.book.Add(r)
		for _, d := range some {
			if slices.ContainsFunc(r.Changes, func(c migrate.Change) bool { return c.ID == d.Code }) {
				out = append(out, d)
			}
		}
	}
	return out, nil
}

// withScans visits dossiers with the folder of scans. No path of a workbook leads out of that folder.
func (m *move) withScans(all []*migrate.Dossier, visit func(*migrate.Dossier, fs.FS) error) error {
	root, err := os.OpenRoot(m.scans)
	if err != nil {
		return cli.Errorf("%s: --scans: %w", m.C.Name, err)
	}
	defer root.Close()
	for _, d := range all {
		if err := visit(d, root.FS()); err != nil {
			return cli.Errorf("%s: %s: %w; those before it are in: repeat the command for the rest",
				m.C.Name, d.Place, err)
		}
	}
	return nil
}

func (m *move) moveDossier(
	ctx context.Context, std cli.Stdio, bar *provincecmd.Bar, d *migrate.Dossier, scans fs.FS,
) error {
	for i, p := range d.Papers {
		if p.File == "" {
			continue
		}
		f, err := p.Open(scans)
		if err == nil {
			err = m.Tool.Send(ctx, "/move-in/scan", f, &d.Papers[i].Sealed)
			f.Close()
		}
		if err != nil {
			return cli.Errorf("%s: %w", p.File, err)
		}
	}
	var codes map[string]string
	err := m.Tool.Post(ctx, "/move-in", m.order(d), &codes)
	bar.End()
	for earlier, code := range codes {
		fmt.Fprintln(std.Out, m.words("movein.tool.moved", earlier, code))
	}
	return err
}
