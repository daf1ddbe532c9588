package console

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/law"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/web/ui"
)

// lawBoards words a report on the law.
type lawBoards struct {
	lang   i18n.Lang
	base   string // the address of the console
	report law.Report
	office func(directory.OfficeCode) string
	names  map[string]directory.Text // of procedures
}

// unfolded is how many lines a table may have before it opens by a click.
const unfolded = 40

func (p lawBoards) heads(keys ...string) []string { return ui.Heads(p.lang, keys...) }

func (p lawBoards) name(number string) string { return law.Name(number, string(p.lang)) }

func (p lawBoards) figure(n int) ui.Cell {
	if n == 0 {
		return ui.Cell{Text: "–"}
	}
	return ui.Cell{Text: p.lang.Number(int64(n))}
}

func (p lawBoards) foldLong(s ui.BoardSection) ui.BoardSection {
	if len(s.Lines) > unfolded {
		s.Folded = p.lang.T("law.unfold", len(s.Lines))
	}
	return s
}

func standing(r law.Report, s law.Standing) []law.Impact {
	return r.Where(func(m law.Impact) bool { return m.Standing == s }).Impacts
}

// overview is the page of all that an editor has still to deal with, and of all acts.
func (p lawBoards) overview(b law.Book) ui.Board {
	p.report = p.report.Pending()
	out := ui.Board{Heading: p.lang.T("law.title"), Sections: []ui.BoardSection{{
		Action: p.base + "/law/begin", Button: p.lang.T("law.enter"),
	}}}
	for _, s := range law.Standings() {
		all, id := standing(p.report, s), string(s)
		n := law.TallyOf(all...).Uses[law.Procedure]
		out.Tiles = append(out.Tiles, ui.Tile{
			Figure: strconv.Itoa(n), Label: p.lang.T("law.tile." + id), URL: "#law-" + id,
			Alarm: s == law.Ended && n > 0,
		})
		section := p.summary(all)
		section.ID, section.Title = "law-"+id, p.lang.T("law.standing."+id)
		if s == law.PartlyEnded && len(all) > 0 {
			section.Text = p.lang.T("law.partly_text")
		}
		out.Sections = append(out.Sections, section)
	}
	if c := p.report.Coverage; len(c.Unknown)+c.Unwatched > 0 {
		out.Sections[0].Text = p.lang.T("law.coverage", len(c.Unknown), c.Cited, c.Unwatched, c.Procedures)
		out.Tiles = append(out.Tiles, ui.Tile{
			Figure: strconv.Itoa(len(c.Unknown)), Label: p.lang.T("law.tile.unknown"), URL: "#law-unknown",
		})
		out.Sections = append(out.Sections, p.unknown())
	}
	out.Sections = append(out.Sections, p.dossiers(), p.list(b))
	return out
}

// unknown lists the cited acts of which the list says nothing, each with its first procedures.
func (p lawBoards) unknown() ui.BoardSection {
	const mostNamed = 5
	out := ui.BoardSection{
		ID: "law-unknown", Title: p.lang.T("law.unknown"), Text: p.lang.T("law.unknown_text"),
		Empty: p.lang.T("centre.none"), Heads: p.heads("law.act", "law.kind.procedure"),
	}
	for _, a := range p.report.Coverage.Unknown {
		name := ui.Cell{Text: p.name(a.Number), Small: strings.Join(a.Procedures[:min(len(a.Procedures), mostNamed)], ", ")}
		if len(a.Procedures) > mostNamed {
			name.Small += ", …"
		}
		out.Lines = append(out.Lines, lineOfCells(name, p.figure(len(a.Procedures))))
	}
	return p.foldLong(out)
}

// summary has a line of counts for each impact.
func (p lawBoards) summary(all []law.Impact) ui.BoardSection {
	out := ui.BoardSection{
		Empty: p.lang.T("law.nothing"),
		Heads: p.heads("law.act", "law.since", "law.kind.procedure", "law.kind.fee", "law.kind.form", "law.others",
			"law.open"),
	}
	for _, m := range all {
		t := law.TallyOf(m)
		name := ui.Cell{Text: m.Name(string(p.lang)), URL: p.base + actPath(m.Number), Small: p.cause(m.Effect)}
		since := ui.Cell{Text: p.lang.Day(m.From)}
		out.Lines = append(out.Lines, lineOfCells(name, since, p.figure(t.Uses[law.Procedure]), p.figure(t.Uses[law.Fee]),
			p.figure(t.Uses[law.Form]), p.figure(t.Uses[law.Print]+t.Uses[law.Rule]), p.figure(t.Dossiers)))
	}
	return p.foldLong(out)
}

// cause names the act that has an effect, and says if nobody has read it.
func (p lawBoards) cause(e law.Effect) string {
	words := p.lang.T("law.by_itself")
	if e.By != "" {
		words = p.lang.T("law.by", e.By)
	}
	if e.Unconfirmed {
		words += "; " + p.lang.T("law.unconfirmed")
	}
	return words
}

// dossiers counts by office the open dossiers that the report's impacts touch.
func (p lawBoards) dossiers() ui.BoardSection {
	out := ui.BoardSection{
		ID: "dossiers", Title: p.lang.T("law.dossiers"), Empty: p.lang.T("law.no_dossiers"),
		Heads: p.heads("law.office", "law.all"),
	}
	if p.report.AsOf == 0 {
		out.Empty = p.lang.T("law.no_counts")
		return out
	}
	var columns []map[directory.OfficeCode]int
	for _, s := range law.Standings() {
		column := map[directory.OfficeCode]int{}
		for _, o := range law.TallyOf(standing(p.report, s)...).Offices {
			column[o.Office] = o.Dossiers
		}
		if len(column) > 0 {
			columns, out.Heads = append(columns, column), append(out.Heads, p.lang.T("law.standing."+string(s)))
		}
	}
	for _, o := range law.TallyOf(p.report.Impacts...).Offices {
		line := lineOfCells(ui.Cell{Text: p.office(o.Office)}, p.figure(o.Dossiers))
		for _, column := range columns {
			line.Cells = append(line.Cells, p.figure(column[o.Office]))
		}
		out.Lines = append(out.Lines, line)
	}
	out.Notes = []string{p.lang.T("law.as_of", p.lang.Time(time.UnixMilli(p.report.AsOf)))}
	if p.report.Silent > 0 {
		out.Notes[0] += " " + p.lang.T("law.silent", p.report.Silent)
	}
	return p.foldLong(out)
}

// list has all acts, the latest first.
func (p lawBoards) list(b law.Book) ui.BoardSection {
	out := ui.BoardSection{
		ID: "acts", Title: p.lang.T("law.list"), Text: p.lang.T("law.list_text"), Empty: p.lang.T("centre.none"),
		Heads: p.heads("law.f.number", "law.f.title", "law.f.from"),
	}
	acts := sorting.SortedFunc(b.Acts, func(x, y law.Act) int { return cmp.Compare(y.From, x.From) })
	for _, a := range acts {
		title := ui.Cell{Text: a.Title}
		if a.Unconfirmed {
			title.Small = p.lang.T("law.unconfirmed")
		}
		out.Lines = append(out.Lines,
			lineOfCells(ui.Cell{Text: a.Number, URL: p.base + actPath(a.Number)}, title, ui.Cell{Text: p.day(a.From)}))
	}
	return p.foldLong(out)
}

func (p lawBoards) day(d directory.Date) string {
	if d == "" {
		return p.lang.T("law.day_unknown")
	}
	return p.lang.Day(d)
}

func (p lawBoards) facts(a law.Act) []ui.Row {
	out := []ui.Row{{Label: p.lang.T("law.f.from"), Value: p.day(a.From)}}
	add := func(there bool, label, value string) {
		if there {
			out = append(out, ui.Row{Label: p.lang.T(label), Value: value})
		}
	}
	add(a.To != "", "law.f.to", p.day(a.To))
	add(a.Citation != "", "law.f.citation", a.Citation)
	add(a.Source != "", "law.f.source", a.Source)
	add(a.Unconfirmed, "law.note", p.lang.T("law.f.unconfirmed"))
	add(a.Reviewed, "law.note", p.lang.T("law.f.reviewed"))
	return out
}

// act is the page of one act: what it changes, what changes it, and what rests on either.
func (p lawBoards) act(a law.Act, listed bool) ui.Board {
	head := ui.BoardSection{
		Text: p.lang.T("law.unlisted"), Button: p.lang.T("law.enter"),
		Action: p.base + "/law/begin?number=" + url.QueryEscape(a.Number),
	}
	if listed {
		head.Text, head.Rows, head.Button = a.Title, p.facts(a), p.lang.T("law.edit")
	}
	return ui.Board{
		Over: p.lang.T("law.title"), Heading: p.name(a.Number), Back: p.base + "/law",
		Sections: append([]ui.BoardSection{head}, p.impacts()...),
	}
}

// impacts has a section for each impact that touches something, one for the others, and one for the dossiers.
func (p lawBoards) impacts() (out []ui.BoardSection) {
	idle := ui.BoardSection{Title: p.lang.T("law.idle")}
	for _, m := range p.report.Impacts {
		title := p.lang.T("law.is."+string(m.Standing), m.Name(string(p.lang)), p.lang.Day(m.From))
		if len(m.Uses)+len(m.Open) == 0 {
			idle.Notes = append(idle.Notes, title+" ("+p.cause(m.Effect)+")")
			continue
		}
		s := ui.BoardSection{
			Title: title, Text: p.counts(law.TallyOf(m)) + " (" + p.cause(m.Effect) + ").", Lines: p.uses(m),
			Heads: p.heads("law.kind.procedure", "law.where", "law.open"),
		}
		if m.Parts != "" {
			s.Rows = []ui.Row{{Label: p.lang.T("law.parts"), Value: m.Parts}}
		}
		if s = p.foldLong(s); m.How != law.Repeals {
			s.Folded = p.lang.T("law.unfold", len(s.Lines))
		}
		out = append(out, s)
	}
	if out != nil {
		out = append(out, p.dossiers())
	}
	if idle.Notes != nil {
		out = append(out, idle)
	}
	return out
}

// counts says in one phrase what a tally holds.
func (p lawBoards) counts(t law.Tally) string {
	var parts []string
	for _, k := range law.Kinds() {
		if t.Uses[k] > 0 {
			parts = append(parts, p.lang.N("law.count."+string(k), t.Uses[k]))
		}
	}
	if t.Dossiers > 0 {
		parts = append(parts, p.lang.N("law.count.dossier", t.Dossiers))
	}
	if parts == nil {
		return p.lang.T("law.rests_nothing")
	}
	return p.lang.T("law.rests", strings.Join(parts, ", "))
}

// uses has a line for each procedure that an impact touches: where it names the act, and its open dossiers.
func (p lawBoards) uses(m law.Impact) (out []ui.TableRow) {
	places, open := map[string][]string{}, map[string]int{}
	for _, u := range m.Uses {
		place := p.lang.T("law.in." + string(u.Kind))
		if u.Kind != law.Procedure {
			place += " “" + u.Name.In(string(p.lang)) + "”"
		}
		if u.Annex != "" {
			place += " (" + p.lang.T("law.in_annex", u.Annex) + ")"
		}
		places[u.Procedure] = append(places[u.Procedure], place)
	}
	for _, c := range m.Open {
		open[c.Procedure] += int(c.Open)
		if places[c.Procedure] == nil {
			places[c.Procedure] = []string{p.lang.T("law.in_earlier")}
		}
	}
	for _, code := range sorting.Keys(places) {
		name := strings.TrimSpace(code + " " + p.names[code].In(string(p.lang)))
		out = append(out, lineOfCells(ui.Cell{Text: cmp.Or(name, p.lang.T("law.every"))},
			ui.Cell{Text: strings.Join(slices.Compact(places[code]), "; ")}, p.figure(open[code])))
	}
	return out
}
