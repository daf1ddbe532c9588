package web

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/health"
	"motcua/directory/steward"
	"motcua/node/page"
)

// provinceHealth is the one screen: all offices, worst first.
func provinceHealth(s stewardCall) error {
	var p health.Province
	b := page.Board{
		Heading: s.l.T("centre.health"), Terms: provinceTabs(s, "/health"), Answer: s.l.T("centre.no_directory"),
	}
	if err := s.tool.Get(s.ctx, "/health", &p); directory.CodeOf(err) == directory.NoLeader {
		return s.board(b, "directory doctor", nil)
	} else if err != nil {
		return err
	}
	offices := page.BoardSection{
		ID: "offices", Title: s.l.T("centre.worst_first"), Empty: s.l.T("centre.none"),
		Heads: s.heads("centre.f.office", "centre.standing", "centre.version", "centre.unsent", "centre.backup",
			"centre.disk", "centre.overdue", "centre.keys"),
		Notes: []string{s.l.T("centre.without_node", len(p.WithoutNode))},
	}
	grades, d := map[health.Grade]int{}, p.Directory
	for _, o := range p.Offices {
		grades[o.Grade]++
		offices.Lines = append(offices.Lines, healthLine(s, o))
	}
	tile := func(g health.Grade, key string) page.Tile {
		alarm := g == health.Wrong && grades[g] > 0
		return page.Tile{Figure: fmt.Sprint(grades[g]), Label: s.l.T(key), URL: "#offices", Alarm: alarm}
	}
	b.Tiles = []page.Tile{
		tile(health.Wrong, "centre.wrong"), tile(health.Doubt, "centre.doubts"), tile(health.Fine, "centre.fine"),
	}
	b.Over = s.l.T("centre.as_of", s.l.Time(p.At), d.VotersUp, d.Voters, d.Edition)
	b.Answer, b.Sections = s.l.T("centre.all_fine"), []page.BoardSection{offices}
	if todo := healthTroubles(s, p); len(todo.Lines) > 0 {
		b.Answer, b.Sections = "", []page.BoardSection{todo, offices}
	}
	return s.board(b, "province status", nil)
}

// healthTroubles has a line for each trouble, however many offices have it.
func healthTroubles(s stewardCall, p health.Province) page.BoardSection {
	out := page.BoardSection{Title: s.l.T("centre.todo"), Heads: s.heads("centre.what", "centre.where", "centre.do")}
	for _, rule := range health.Rules {
		same := func(r health.Rule) bool { return r.Name == rule.Name }
		var where []string
		if slices.ContainsFunc(p.Directory.Troubles, same) {
			where = append(where, s.l.T("centre.directory"))
		}
		for _, o := range p.Offices {
			if slices.ContainsFunc(o.Troubles, same) {
				where = append(where, s.in(o.Name))
			}
		}
		if n := len(where); n > 3 {
			where = append(where[:3], fmt.Sprintf("… (%d)", n))
		}
		if where != nil {
			out.Lines = append(out.Lines, page.BoardLine{Cells: []page.BoardCell{
				{Text: s.in(rule.Words), Late: rule.Grade == health.Wrong}, {Text: strings.Join(where, ", ")},
				{Text: s.in(rule.Do)},
			}})
		}
	}
	return out
}

func healthLine(s stewardCall, o health.Office) page.BoardLine {
	standing := page.BoardCell{Text: s.l.T("centre.up"), Late: o.Grade == health.Wrong}
	if !o.Up && o.Seen.IsZero() {
		standing.Text = s.l.T("centre.never_seen")
	} else if !o.Up {
		standing.Text = s.l.T("centre.away", s.l.Time(o.Seen))
	}
	for _, r := range o.Troubles {
		standing.Small = strings.TrimPrefix(standing.Small+"; "+s.in(r.Words), "; ")
	}
	version, _, _ := strings.Cut(strings.TrimPrefix(o.Version, "motcua "), ",")
	var unsent, backup, disk, overdue page.BoardCell
	keys := page.BoardCell{Text: s.l.Date(o.KeySince)}
	if x := o.Pulse; x != nil {
		before := func(seconds int64) string {
			return s.l.Moment(o.Told.Add(-time.Duration(seconds)*time.Second), s.now())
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
			disk.Text = s.l.Hundredths(int(*x.DiskFree>>20*100>>10)) + "\u00a0GiB"
		}
		if x.CertificateEnds != 0 {
			keys.Small = s.l.Date(time.Unix(x.CertificateEnds, 0))
		}
	}
	name := page.BoardCell{Text: s.in(o.Name), Small: strings.TrimSuffix(string(o.Code)+" · "+o.Phone, " · ")}
	runs := page.BoardCell{Text: fmt.Sprintf("%.24s", cmp.Or(version, "–")), Small: fmt.Sprint(o.Edition)}
	return lineOfCells(name, standing, runs, unsent, backup, disk, overdue, keys)
}

func ownMachines(s stewardCall) (err error) {
	var v url.Values
	if s.posted() {
		if v, err = s.post(); err != nil {
			return err
		}
		if err = admitMachine(s, v); err == nil {
			return s.see(provincePath + "/machines")
		}
	}
	var all steward.Machines
	if err := s.tool.Get(s.ctx, "/machines", &all); err != nil {
		return err
	}
	list := page.BoardSection{
		Empty: s.l.T("centre.none"), Heads: s.heads("centre.f.label", "centre.who", "centre.trusted", "centre.do"),
	}
	for _, m := range all.Machines {
		until, do := s.l.T("centre.revoked"), page.BoardCell{}
		if !m.Revoked {
			until, do.Text, do.URL = s.l.Day(m.Until), s.l.T("centre.revoke"), s.url("/machines/"+m.Key.String())
			list.Rows = []page.Row{
				{Label: s.l.T("centre.join"), Value: "motcua engineer join --data ~/.motcua " + all.Servers},
			}
		}
		list.Lines = append(list.Lines, page.BoardLine{Cells: []page.BoardCell{
			{Text: m.Label, Small: m.Key.Short()}, {Text: m.Login}, {Text: until}, do,
		}})
	}
	add := page.BoardSection{
		Title: s.l.T("centre.admit"), Text: s.l.T("centre.admit_text"), Action: s.url("/machines"),
		Button: s.l.T("centre.admit"), Fields: s.fields("key label", v, nil),
	}
	b := page.Board{
		Heading: s.l.T("centre.machines"), Terms: provinceTabs(s, "/machines"),
		Sections: []page.BoardSection{list, add},
	}
	return s.board(b, "engineer list | admit | revoke", s.faults(err))
}

func admitMachine(s stewardCall, v url.Values) error {
	if err := checkFilled(s, s.fields("key label", v, nil)); err != nil {
		return err
	}
	key, err := digest.Parse(strings.ToLower(typedCode(v, "key")))
	if err != nil {
		return s.fault("key", "centre.h.key")
	}
	return s.tool.Post(s.ctx, "/machines", steward.MachineRequest{Key: key, Label: typed(v, "label")}, nil)
}

func revokeMachine(s stewardCall) error {
	key, err := digest.Parse(s.r.PathValue("key"))
	if err != nil {
		return errNotFound
	}
	if s.posted() {
		if _, err := s.post(); err != nil {
			return err
		}
		if err = s.tool.Post(s.ctx, "/machines/revoke", steward.MachineRequest{Key: key}, nil); err == nil {
			return s.see(provincePath + "/machines")
		}
	}
	revoke := s.l.T("centre.revoke")
	return s.board(page.Board{
		Heading: revoke + " " + key.Short(), Back: s.url("/machines"),
		Sections: []page.BoardSection{
			{Text: s.l.T("centre.revoke_text"), Action: s.r.URL.EscapedPath(), Button: revoke},
		},
	}, "engineer revoke", s.faults(err))
}
