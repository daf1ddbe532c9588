package console

import (
	"cmp"
	"fmt"
	"net/url"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/health"
	"motcua/node/base/i18n"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// provinceHealth is the one screen: all offices, worst first.
func provinceHealth(s stewardRequest) error {
	var p health.Province
	b := ui.Board{
		Heading: s.Lang.T("centre.health"), Answer: s.Lang.T("centre.no_directory"),
	}
	if err := s.tool.Get(s.ctx, "/health", &p); directory.CodeOf(err) == directory.NoLeader {
		return s.board(b, "directory doctor", nil)
	} else if err != nil {
		return err
	}
	offices := ui.BoardSection{
		ID: "offices", Title: s.Lang.T("centre.worst_first"), Empty: s.Lang.T("centre.none"),
		Heads: s.heads("centre.f.office", "centre.standing", "centre.version", "centre.unsent", "centre.backup",
			"centre.disk", "centre.overdue", "centre.keys"),
		Notes: []string{s.Lang.T("centre.without_node", len(p.WithoutNode))},
	}
	grades, d := map[health.Grade]int{}, p.Directory
	for _, o := range p.Offices {
		grades[o.Grade]++
		offices.Lines = append(offices.Lines, healthLine(s, o))
	}
	tile := func(g health.Grade, key string) ui.Tile {
		alarm := g == health.Wrong && grades[g] > 0
		return ui.Tile{Figure: fmt.Sprint(grades[g]), Label: s.Lang.T(key), URL: "#offices", Alarm: alarm}
	}
	b.Tiles = []ui.Tile{
		tile(health.Wrong, "centre.wrong"), tile(health.Doubt, "centre.doubts"), tile(health.Fine, "centre.fine"),
	}
	b.Over = s.Lang.T("centre.as_of", s.Lang.Time(p.At), d.VotersUp, d.Voters, d.Edition)
	b.Answer, b.Sections = s.Lang.T("centre.all_fine"), []ui.BoardSection{offices}
	if todo := healthTroubles(s, p); len(todo.Lines) > 0 {
		b.Answer, b.Sections = "", []ui.BoardSection{todo, offices}
	}

	// This is an operator's first page. It must open without a majority too, and then lists no proposals.
	var all []directory.Proposal
	if 2*d.VotersUp > d.Voters && s.tool.Get(s.ctx, "/proposals", &all) == nil {
		if waiting := waitingTable(s, all); len(waiting.Lines) > 0 {
			b.Sections = append([]ui.BoardSection{waiting}, b.Sections...)
		}
	}
	return s.board(b, "province status", nil)
}

// operationSection says what a second operator approves.
func operationSection(s stewardRequest, o admin.Operation) ui.BoardSection {
	out := ui.BoardSection{
		Title: s.officeName(directory.OfficeCode(o.Subject)), // an account stays as it is named
		Text:  s.Lang.T("centre.operation." + o.Action),
	}
	if o.Identity != "" {
		out.Rows = ui.Rows(s.Lang, "centre.identity", o.Identity)
	}
	for _, g := range o.Grants {
		out.Rows = append(out.Rows, ui.Row{Label: s.officeName(g.Office), Value: s.Lookup.Grant(s.Request, g)})
	}
	return out
}

// healthTroubles has a line for each trouble, however many offices have it.
func healthTroubles(s stewardRequest, p health.Province) ui.BoardSection {
	out := ui.BoardSection{Title: s.Lang.T("centre.todo"), Heads: s.heads("centre.what", "centre.where", "centre.do")}
	for _, rule := range health.Rules {
		where := p.Where(rule, s.Lang.T("centre.directory"), func(o health.Office) string { return s.In(o.Name) })
		if n := len(where); n > 3 {
			where = append(where[:3], fmt.Sprintf("… (%d)", n))
		}
		if where != nil {
			out.Lines = append(out.Lines, ui.TableRow{Cells: []ui.Cell{
				{Text: s.In(rule.Words), Late: rule.Grade == health.Wrong}, {Text: strings.Join(where, ", ")},
				{Text: s.In(rule.Do)},
			}})
		}
	}
	return out
}

func healthLine(s stewardRequest, o health.Office) ui.TableRow {
	standing := ui.Cell{Text: s.Lang.T("centre.up"), Late: o.Grade == health.Wrong}
	if !o.Up && o.Seen.IsZero() {
		standing.Text = s.Lang.T("centre.never_seen")
	} else if !o.Up {
		standing.Text = s.Lang.T("centre.away", s.Lang.Time(o.Seen))
	}
	for _, r := range o.Troubles {
		standing.Small = strings.TrimPrefix(standing.Small+"; "+s.In(r.Words), "; ")
	}
	version, _, _ := strings.Cut(strings.TrimPrefix(o.Version, "motcua "), ",")
	var unsent, backup, disk, overdue ui.Cell
	keys := ui.Cell{Text: s.Lang.Date(o.KeySince)}
	if x := o.Pulse; x != nil {
		before := func(seconds int64) string {
			return s.Lang.Moment(o.Told.Add(-time.Duration(seconds)*time.Second), s.Now())
		}
		unsent.Text, overdue.Text = fmt.Sprint(x.Unsent), fmt.Sprintf("%d/%d", x.Overdue, x.Open)
		backup.Text, disk.Text, disk.Small = "–", "–", fmt.Sprintf("%+d s", int(o.Ahead))
		if x.Unsent > 0 {
			unsent.Small = before(x.OldestUnsent)
		}
		if x.BackupAge != nil {
			backup.Text = before(*x.BackupAge)
		}
		if x.DiskFree != nil {
			disk.Text = s.Lang.Hundredths(int(*x.DiskFree>>20*100>>10)) + "\u00a0GiB"
		}
		if x.CertificateEnds != 0 {
			keys.Small = s.Lang.Date(time.Unix(x.CertificateEnds, 0))
		}
	}
	name := ui.Cell{Text: s.In(o.Name), Small: i18n.Address(string(o.Code), o.Phone)}
	runs := ui.Cell{Text: fmt.Sprintf("%.24s", cmp.Or(version, "–")), Small: fmt.Sprint(o.Edition)}
	return lineOfCells(name, standing, runs, unsent, backup, disk, overdue, keys)
}

func ownMachines(s stewardRequest) error {
	v, err := site.PostedForm(s.Request)
	if err != nil {
		return err
	}
	if v != nil {
		if err = admitMachine(s, v); err == nil {
			return s.redirect("/machines")
		}
	}
	var all admin.Machines
	if err := s.tool.Get(s.ctx, "/machines", &all); err != nil {
		return err
	}
	list := ui.BoardSection{
		Empty: s.Lang.T("centre.none"), Heads: s.heads("centre.f.label", "centre.who", "centre.trusted", "centre.do"),
	}
	for _, m := range all.Machines {
		until, do := s.Lang.T("centre.revoked"), ui.Cell{}
		if !m.Revoked {
			until, do.Text, do.URL = s.Lang.Day(m.Until), s.Lang.T("centre.revoke"), s.url("/machines/"+m.Key.String())
			list.Rows = ui.Rows(s.Lang, "centre.join", "motcua engineer join --data ~/.motcua "+all.Servers)
		}
		list.Lines = append(list.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: m.Label, Small: m.Key.Short()}, {Text: m.Login}, {Text: until}, do,
		}})
	}
	add := ui.BoardSection{
		Title: s.Lang.T("centre.admit"), Text: s.Lang.T("centre.admit_text"), Action: s.url("/machines"),
		Button: s.Lang.T("centre.admit"), Fields: s.fields("key label", v, nil),
	}
	b := ui.Board{
		Heading:  s.Lang.T("centre.machines"),
		Sections: []ui.BoardSection{list, add},
	}
	return s.board(b, "engineer list | admit | revoke", s.faults(err))
}

func admitMachine(s stewardRequest, v url.Values) error {
	if err := checkFilled(s, s.fields("key label", v, nil)); err != nil {
		return err
	}
	key, err := digest.Parse(strings.ToLower(site.TypedCode(v, "key")))
	if err != nil {
		return s.fault("key", "centre.h.key")
	}
	return s.tool.Post(s.ctx, "/machines", admin.MachineRequest{Key: key, Label: site.Typed(v, "label")}, nil)
}

func revokeMachine(s stewardRequest) error {
	key, err := digest.Parse(s.R.PathValue("key"))
	if err != nil {
		return site.ErrNotFound
	}
	if s.posted() {
		if _, err := s.Post(); err != nil {
			return err
		}
		if err = s.tool.Post(s.ctx, "/machines/revoke", admin.MachineRequest{Key: key}, nil); err == nil {
			return s.redirect("/machines")
		}
	}
	revoke := s.Lang.T("centre.revoke")
	return s.board(ui.Board{
		Heading: revoke + " " + key.Short(), Back: s.url("/machines"),
		Sections: []ui.BoardSection{
			{Text: s.Lang.T("centre.revoke_text"), Action: s.R.URL.EscapedPath(), Button: revoke},
		},
	}, "engineer revoke", s.faults(err))
}
