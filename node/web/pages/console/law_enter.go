package console

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"slices"

	"motcua/directory"
	editing "motcua/directory/catalogue"
	"motcua/directory/catalogue/law"
	"motcua/node/office/console"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// pasteAct takes the text of an act, and leads to the form with what was found in it.
func pasteAct(d draftRequest) (err error) {
	if d.draft.Role != directory.Editor {
		return site.ErrNotFound
	}
	if d.posted() {
		if err = readPasted(d); err == nil {
			return d.toDraft("/law/act?read=true")
		}
	}
	p := lawBoards{lang: d.Lang, base: d.url(d.at)}
	return d.board(p.paste(d.R.PostForm.Get("text")), "catalogue act", d.faults(err))
}

func readPasted(d draftRequest) error {
	// A browser sends up to three bytes for each, and a decree is longer than any other form may be.
	d.R.Body = http.MaxBytesReader(d.W, d.R.Body, 3*law.MaxText+1<<10)
	if _, tooLong := errors.AsType[*http.MaxBytesError](d.R.ParseForm()); tooLong {
		return d.fault("text", "law.too_long")
	}
	v, err := d.Post()
	if err != nil {
		return err
	}
	var r law.Reading
	switch err = site.InPool(d.Request, func() (err error) { r, err = law.Read(v.Get("text")); return err }); {
	case errors.Is(err, law.ErrTooLong):
		return d.fault("text", "law.too_long")
	case errors.Is(err, law.ErrTooMany):
		return d.fault("text", "law.too_many", law.MaxFound)
	case err != nil:
		return err
	case r.Number == "" && r.From == "" && len(r.Found) == 0:
		return d.fault("text", "law.unread")
	}
	d.draft.Law.Read = &r
	return d.saveDraft()
}

// enterAct asks for an act: one of the list, the one whose text was pasted, or another.
func enterAct(d draftRequest) error {
	if d.draft.Role != directory.Editor {
		return site.ErrNotFound
	}
	t, nodes, err := console.RecentTables(d.ctx, d.tool, d.Date())
	if err != nil {
		return err
	}
	f := actFormOf(d, t, nodes)
	if d.posted() {
		if f.values, err = d.Post(); err != nil {
			return err
		}
		if d.draft.Once != d.Once(f.values) {
			err = takeAct(d, f, t)
		}
		if err == nil {
			return d.toDraft("")
		}
	}
	p := lawBoards{lang: d.Lang, base: d.url(d.at)}
	return d.board(p.form(f, d.R.URL.RequestURI()), "catalogue act", d.faults(err))
}

func actFormOf(d draftRequest, t editing.Tables, nodes []directory.OfficeCode) (f actForm) {
	q := d.R.URL.Query()
	read := law.Reading{Number: site.Typed(q, "number")}
	if f.read = q.Has("read") && d.draft.Law.Read != nil; f.read {
		read = *d.draft.Law.Read
	}
	a, listed := d.draft.Book(t).Act(read.Number)
	if listed {
		f.listed = a.Number
	}
	a.Number, a.Title, a.From = cmp.Or(a.Number, read.Number), cmp.Or(a.Title, read.Title), cmp.Or(read.From, a.From)
	f.values, f.found, f.touched = actValues(d.Lang, a), read.Found, console.TouchedBy(read, t, nodes)
	return f
}

func takeAct(d draftRequest, f actForm, t editing.Tables) error {
	if f.listed != "" { // also where only its number is corrected
		d.draft.Law.Remove(f.listed)
	}
	if f.listed == "" || !f.values.Has("remove") {
		a, err := f.act(d.stewardRequest)
		if err != nil {
			return err
		}
		if _, taken := d.draft.Book(t).Act(a.Number); taken {
			return d.fault("number", "law.taken", a.Number)
		}
		d.draft.Law.Enter(a)
		d.draft.Terms.Decision = cmp.Or(d.draft.Terms.Decision, law.Name(a.Number, "vi"))
	}
	if d.draft.Book(t).Annex().Validate() != nil {
		return d.fault("", "law.full")
	}
	if d.draft.Once = d.Once(f.values); f.read {
		d.draft.Law.Read = nil
	}
	return d.saveDraft()
}

// actForm is the form of an act.
type actForm struct {
	values url.Values
	listed string // its number, if the list has it
	// read is set after a text was pasted. touched says what rests on the act of each change that was found in it.
	read    bool
	found   []law.Found
	touched []law.Tally
}

// choice is the value of the box that confirms a change.
func choice(f law.Found) string { return string(f.How) + " " + f.Number }

// act reads the form. A change that is ticked takes the place of a typed one of the same act.
func (f actForm) act(s stewardRequest) (a law.Act, err error) {
	v := f.values
	if err := checkFilled(s, actFields(s.Lang, v)); err != nil {
		return law.Act{}, err
	}
	a = law.Act{
		Number: site.Typed(v, "number"), Title: site.Typed(v, "title"), Source: site.Typed(v, "source"),
		From: checkedDate(v, "from"), To: checkedDate(v, "to"), Citation: site.Typed(v, "citation"),
		Unconfirmed: v.Has("unconfirmed"), Reviewed: v.Has("reviewed"),
	}
	if spelled, ok := law.Number(a.Number); ok {
		a.Number = spelled
	}
	if a.Changes, err = typedChanges(v); err != nil {
		return a, err
	}
	for _, x := range f.found {
		if slices.Contains(v["found"], choice(x)) {
			a = a.With(x.Change)
		}
	}
	if !f.offers(v["found"]) {
		return a, s.fault("", "law.other_text")
	}
	return a, actFaults(a)
}

// offers tells whether all ticks are of the text that the draft holds: another tab may have pasted another.
func (f actForm) offers(ticks []string) bool {
	return !slices.ContainsFunc(ticks, func(tick string) bool {
		return !slices.ContainsFunc(f.found, func(x law.Found) bool { return choice(x) == tick })
	})
}

// paste is the page that takes the text of an act.
func (p lawBoards) paste(typed string) ui.Board {
	if len(typed) > law.MaxText {
		typed = ""
	}
	return ui.Board{
		Over: p.lang.T("law.title"), Heading: p.lang.T("law.enter"), Back: p.base,
		Sections: []ui.BoardSection{{
			Action: p.base + "/law", Button: p.lang.T("law.find"),
			Fields: []ui.Field{{
				Name: "text", Label: p.lang.T("law.f.text"), Hint: p.lang.T("law.h.text"), Kind: ui.AreaField, Value: typed,
			}},
		}},
		Links: []ui.Link{{Label: p.lang.T("law.without_text"), URL: p.base + "/law/act"}},
	}
}
