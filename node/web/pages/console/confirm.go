package console

import (
	"cmp"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	editing "motcua/directory/catalogue"
	"motcua/directory/catalogue/summary"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
	"motcua/node/catalogue/refresh"
	"motcua/node/office/console"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// checkRequest is a request of an editor who goes through the whole catalogue.
type checkRequest struct {
	stewardRequest
	tables editing.Tables
	items  []console.Record
	draft  *console.Draft // that gathers what the editor does; its Revision is 0 until it is saved
	posts  url.Values     // nil for a GET

	departments map[string]directory.OfficeCode // by the code of an item
}

func withItems(serve func(checkRequest) error) func(stewardRequest) error {
	return func(s stewardRequest) (err error) {
		if !s.has(directory.Editor) {
			return errNoEditor
		}
		k := checkRequest{stewardRequest: s}
		if k.posts, err = site.PostedForm(s.Request); err != nil {
			return err
		}
		if k.tables, err = tablesInForce(s); err != nil {
			return err
		}
		if k.draft, err = s.centre.CheckingDraft(s.ctx, s.who, s.PostID()); err != nil {
			return err
		}
		k.items = console.Records(k.tables)
		k.departments = departmentsOf(k.items, k.tables)
		return serve(k)
	}
}

// self is the path of this page with its filter.
func (k checkRequest) self(path string) string {
	return strings.TrimSuffix(site.ProvincePath+path+"?"+k.R.URL.Query().Encode(), "?")
}

// filtered keeps the items that the address asks for.
func (k checkRequest) filtered(all []console.Record) []console.Record {
	q := k.R.URL.Query()
	words, field := normalize.Words(site.Typed(q, "q")), q.Get("field")
	department, absence := k.department(), summary.Absence(q.Get("absence"))
	return slices.DeleteFunc(slices.Clone(all), func(i console.Record) bool {
		if department != "" && k.departments[i.Code] != department {
			return true
		}
		if absence != "" && i.Absence != absence {
			return true
		}
		if outside := field != "" && i.Field != field; outside || len(words) == 0 {
			return outside
		}
		names := normalize.Fold(strings.Join([]string{i.Code, i.Name.VI, i.Name.EN, i.Card.Short.VI, i.Card.Short.EN}, " "))
		return slices.ContainsFunc(words, func(w string) bool { return !strings.Contains(names, w) })
	})
}

// head is what the list to confirm and the table of fees have in common.
func (k checkRequest) head(path string, faults []ui.Problem) checkHead {
	q := k.R.URL.Query()
	fields := k.Lookup.FieldOptions(k.Request, nil, q.Get("field"))
	normalize.Sort(fields, func(o ui.Option) string { return o.Label })
	h := checkHead{
		Form:   site.NewForm(faults...),
		Action: k.Base() + k.self(path), Filter: []ui.Field{
			{Name: "q", Label: k.Lang.T("editor.find"), Kind: ui.TextField, Value: site.Typed(q, "q"), Auto: "off"},
			k.departmentFilter(),
			{
				Name: "field", Label: k.Lang.T("centre.f.field"), Kind: ui.SelectField, Options: fields,
				Unchosen: k.Lang.T("search.all"),
			},
		},
	}
	if e := k.draft.Edits; len(e.Cards)+len(e.Rates) > 0 {
		h.Draft.Label = k.Lang.T("editor.gathered", len(e.Cards), len(e.Rates))
		h.Draft.URL = k.url("/drafts/" + k.draft.ID)
	}
	return h
}

// confirmList lists what no editor has confirmed, or all procedures of a department. A press on a row confirms it,
// takes that back, or opens it.
func confirmList(k checkRequest) error {
	var faults []ui.Problem
	if k.posts != nil {
		next, err := pressRow(k)
		if err == nil {
			return k.Redirect(next)
		}
		faults = k.faults(err)
	}
	open := slices.DeleteFunc(slices.Clone(k.items), func(i console.Record) bool { return !i.Unconfirmed() })
	out := confirmPage{checkHead: k.head("/confirm", faults)}
	out.Tiles, out.Reasons = shareTiles(k, len(open))
	if slices.ContainsFunc(open, func(i console.Record) bool { return i.Absence != "" }) {
		out.Filter = append(out.Filter, k.absenceFilter())
	}

	var received map[string]int
	listed := k.filtered(open)
	if k.department() != "" {
		listed = k.filtered(k.items)
		received, out.Counted = receivedByProcedure(k)
		sorting.SortStableFunc(listed, func(a, b console.Record) int { return received[b.Code] - received[a.Code] })
	}

	shown, pages := site.Paged(k.Request, site.ProvincePath+"/confirm", "page", listed)
	facts := procedureFacts(k)
	for _, i := range shown {
		row := confirmRowOf(k, i)
		row.Received = received[i.Code]
		if !i.Listed {
			row.Facts = facts(i.Procedure)
			row.FiledAt = refresh.FiledAtWords(k.Lang, i.Procedure)
		}
		out.Rows = append(out.Rows, row)
	}
	out.Pages = pages
	return k.Show(out)
}

// absenceFilter narrows the list to what may have ended, and says how many those are.
func (k checkRequest) absenceFilter() ui.Field {
	f := ui.Field{
		Name: "absence", Label: k.Lang.T("editor.absence"), Kind: ui.SelectField, Unchosen: k.Lang.T("editor.any_absence"),
	}
	count := map[summary.Absence]int{}
	for _, i := range k.items {
		count[i.Absence]++
	}

	for _, a := range []summary.Absence{summary.Removed, summary.Unlisted} {
		label := k.Lang.T("editor.absence."+string(a)) + " (" + strconv.Itoa(count[a]) + ")"
		chosen := k.Param("absence") == string(a)
		f.Options = append(f.Options, ui.Option{Value: string(a), Label: label, Chosen: chosen})
	}
	return f
}

// itemID names the version that the editor has seen.
func itemID(i console.Record) string { return i.Code + "/" + strconv.Itoa(int(i.Version)) }

func pressRow(k checkRequest) (next string, _ error) {
	id := cmp.Or(k.posts.Get("confirm"), k.posts.Get("undo"), k.posts.Get("edit"))
	at := slices.IndexFunc(k.items, func(i console.Record) bool { return itemID(i) == id })
	if at < 0 || k.posts.Has("edit") && k.items[at].Listed {
		return "", k.fault("", "editor.changed")
	}
	i := k.items[at]
	next = k.self("/confirm") + "#p-" + i.Code
	switch edit, _ := k.draft.Edits.Of(i.Code); {
	case k.posts.Has("confirm"):
		k.draft.Confirm(i)
	case k.posts.Has("edit"):
		if k.draft.Entry(i.Code) == nil {
			k.draft.Put(editing.Entry{Procedure: i.Procedure, Check: i.Marks})
		}
		next = site.ProvincePath + "/drafts/" + k.draft.ID + "/procedures/" + i.Code
	case edit.Card == nil:
		k.draft.Remove(console.CardItem + i.Code)
	default:
		edit.Confirmed = false
		k.draft.Edits.Put(edit)
	}
	return next, k.centre.Save(k.ctx, k.who, k.draft)
}

func confirmRowOf(k checkRequest, i console.Record) confirmRow {
	edit, _ := k.draft.Edits.Of(i.Code)
	c := *cmp.Or(edit.Card, &i.Card)
	r := confirmRow{
		ID: itemID(i), Code: i.Code, Rank: c.Rank, Open: i.Open, Name: k.In(c.Name(i.Name)), Legal: k.In(i.Name),
		Purpose: k.In(c.Purpose), Source: c.Source, Doubts: k.In(c.Doubts), Listed: i.Listed, Done: edit.Confirmed,
		Parts: markWords(k.stewardRequest, c.ModelWritten, i.Marks), Published: !i.Unconfirmed(),
	}
	if i.Absence != "" {
		r.Parts = strings.TrimSuffix(k.Lang.T("editor.absence."+string(i.Absence))+"; "+r.Parts, "; ")
	}
	if c.Why != "" {
		r.Online = onlineWords(k.stewardRequest, c.Why)
	}
	return r
}

// markWords lists what is to be confirmed.
func markWords(s stewardRequest, modelWritten bool, marks []editing.Mark) string {
	var parts []string
	for _, m := range marks {
		parts = append(parts, editing.MarkWords(m, string(s.Lang)))
	}
	if modelWritten {
		parts = append(parts, s.Lang.T("editor.written"))
	}
	return strings.Join(parts, "; ")
}

func onlineWords(s stewardRequest, why summary.Why) string {
	level := cmp.Or(string(why.Online()), "unknown")
	if why == "" {
		return s.Lang.T("online.level." + level)
	}
	return s.Lang.T("online.level."+level) + ": " + s.Lang.T("online.why."+string(why))
}

// shareTiles are the figures above the list, and why procedures are not wholly online.
func shareTiles(k checkRequest, open int) (tiles []ui.Row, reasons []ui.Row) {
	s, number := k.share(k.Request), func(n int) string { return k.Lang.Number(int64(n)) }
	for _, why := range summary.Reasons() {
		if n := s.Why[why]; n > 0 {
			reasons = append(reasons, ui.Row{Label: k.Lang.T("online.why." + string(why)), Value: number(n)})
		}
	}
	return []ui.Row{
		{Value: number(open), Label: k.Lang.T("editor.open", len(k.items))},
		{Value: k.Lang.Share(s.Whole, s.Procedures), Label: k.Lang.T("editor.whole", s.Whole, s.Procedures)},
		{Value: number(s.Partly), Label: k.Lang.T("editor.partly")},
		{Value: number(s.Unknown), Label: k.Lang.T("editor.unknown")},
	}, reasons
}
