package destruction

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/records/destruction"
	"motcua/node/records/destruction/certificate"
	"motcua/node/store/retention"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// DuePage offers the groups whose term is over, for a list.
type DuePage struct {
	ui.Form
	Views ui.Chips
	Rows  []DueRow
	Free  bool   // some row can be ticked
	Held  string // what holds dossiers, "" for nothing
	AsOf  string
}

// DueRow is a group.
type DueRow struct {
	Tick         string // "" where it cannot be listed
	Ticked       bool
	Name, Period string
	Year         int
	Free, Held   int
	List         ui.Link
	Warnings     []string
}

func (DuePage) PageFile() string             { return "records_due" }
func (DuePage) PageTitle(l i18n.Lang) string { return l.T("records.due") }

func (p *pages) due(c *site.Request, a directory.Account) error {
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	form := site.NewForm()
	if v != nil {
		number, err := p.Propose(c.R.Context(), a, v["group"], c.Token(a, v))
		if err == nil {
			return c.RedirectDone(listPath(number), "records_proposed")
		}
		if form.Problems, err = site.FieldFaults(c, err); err != nil {
			return err
		}
	}
	survey, err := p.Survey(c.R.Context(), a)
	if err != nil {
		return err
	}
	page := duePage(c.Lang, p.schedule(), survey, v["group"])
	page.Form = form
	return c.Show(page)
}

// described gives a group the words that it has on a certificate.
func described(book retention.Book, c retention.Class) certificate.Part {
	return certificate.Part{Title: c.Name, Book: string(book), Years: c.Years, Days: c.Days}
}

func duePage(l i18n.Lang, s retention.Schedule, v destruction.Survey, ticked []string) DuePage {
	page := DuePage{Views: ui.Chips{Label: l.T("records.title"), Views: views(l, duePath)}, AsOf: l.Time(v.At)}
	for _, d := range v.Due {
		class := s.Class(d.Class)
		words := described(d.Book, class)
		row := DueRow{Name: words.Name(l), Period: words.Period(l), Year: d.Year, Free: d.Free, Held: d.Held}
		if d.List != "" {
			row.List = ui.Link{URL: address(l, listPath(d.List)), Label: l.T("records.on_list", d.List)}
		} else if d.Free > 0 {
			row.Tick, row.Ticked, page.Free = d.Name(), slices.Contains(ticked, d.Name()), true
		}
		if d.Unarchived > 0 {
			row.Warnings = append(row.Warnings, l.N("records.unarchived", d.Unarchived))
		}
		if class.Unconfirmed != "" {
			row.Period += ", " + i18n.Lower(l.T("records.unconfirmed"))
		}
		page.Rows = append(page.Rows, row)
	}
	page.Held = heldWords(l, v.Held)
	return page
}

// heldWords counts dossiers by their reasons, "" for none.
func heldWords(l i18n.Lang, held map[destruction.Reason]int) string {
	var parts []string
	for _, r := range sorting.Keys(held) {
		if r != "" && held[r] > 0 {
			parts = append(parts, i18n.Lower(reason(l, r))+" ("+count(l, held[r])+")")
		}
	}
	return strings.Join(parts, "; ")
}

func reason(l i18n.Lang, r destruction.Reason) string { return l.T("records.reason." + string(r)) }

func (p *pages) classes(c *site.Request, a directory.Account) error {
	survey, err := p.Survey(c.R.Context(), a)
	if err != nil {
		return err
	}
	return c.Show(classesPage(c.Lang, p.schedule(), survey))
}

func period(l i18n.Lang, c retention.Class) ui.Cell {
	cell := ui.Cell{Text: described("", c).Period(l)}
	switch {
	case c.ID == "":
		cell.Text = l.T("records.no_class")
	case c.Permanent:
		cell.Text = l.T("records.permanent")
	}
	if c.Unconfirmed != "" {
		cell.Small = l.T("records.unconfirmed")
	}
	return cell
}

func classesPage(l i18n.Lang, s retention.Schedule, v destruction.Survey) ui.Board {
	dossiers := ui.BoardSection{
		Title: l.T("records.dossiers"),
		Heads: ui.Heads(l,
			"records.col.group", "records.col.period", "records.col.basis", "records.col.kept", "records.col.next"),
	}
	for _, c := range append(slices.Clone(s.Classes), retention.Class{}) {
		ofDossiers := slices.Contains(c.Books, retention.Refused) || slices.Contains(c.Books, retention.Stopped)
		if c.ID != "" && !ofDossiers && len(c.Procedures)+len(c.Fields) == 0 {
			continue
		}
		var kept destruction.Stock
		if i := slices.IndexFunc(v.Stock, func(x destruction.Stock) bool { return x.Class == c.ID }); i >= 0 {
			kept = v.Stock[i]
		}
		dossiers.Lines = append(dossiers.Lines, ui.TableRow{Cells: []ui.Cell{
			{Text: cmp.Or(c.Name.In(string(l)), l.T("records.other_procedures"))}, period(l, c), {Text: c.Basis},
			{Text: count(l, kept.Dossiers)}, {Text: present.OptionalDay(l, kept.Next)},
		}})
	}
	books := ui.BoardSection{
		Title: l.T("records.books"), Heads: dossiers.Heads[:3], Notes: []string{l.T("records.classes_note")},
	}
	for _, b := range retention.Books() {
		if c := s.OfBook(b); b != retention.Refused && b != retention.Stopped {
			books.Lines = append(books.Lines, ui.TableRow{Cells: []ui.Cell{
				{Text: described(b, c).Name(l)}, period(l, c), {Text: c.Basis},
			}})
		}
	}
	return ui.Board{
		Heading: l.T("records.classes"), Terms: views(l, classesPath), Sections: []ui.BoardSection{dossiers, books},
	}
}
