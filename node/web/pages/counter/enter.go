package counter

import (
	"cmp"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/entered"
	"motcua/node/catalogue/finder"
	"motcua/node/dossier/localterms"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const (
	enterPath = "/desk/counter/enter"
	// changedParameter shows the form again after a colleague's change, with what the colleague has saved.
	changedParameter = "changed"
	// spareLines is how many empty lines follow the last document.
	spareLines = 3
)

// Enter asks for the documents, the time limit and the fee of a procedure that the catalogue only lists, or lacks.
type Enter struct {
	ui.Form
	Name      string // of a listed procedure
	Action    string // the form's address
	Back      string
	Seen      uint64       // see [entered.Seen]
	Author    string       // says who has saved the entry, if that is known
	About     []ui.Field   // the procedure, its decision and its result
	Documents [][]ui.Field // a line for each
	Terms     []ui.Field   // the time limit and the fee
	Saved     bool         // the office has an entry, which it may forget
	Online    bool         // it leads back to a filing, which the officer accepts next
}

func (Enter) PageFile() string             { return "counter-enter" }
func (Enter) PageTitle(l i18n.Lang) string { return l.T("local.title") }

// entryForm is one request of that page. Nothing in it is proposed but what the office has entered before.
type entryForm struct {
	*Form
	all        *finder.Catalogue
	remembered []entered.Remembered
	listed     *summary.Listed  // nil for a procedure that the catalogue lacks
	before     localterms.Entry // zero for none
	seen       entered.Seen
	author     string
	entry      localterms.Entry
}

// enter is the page on which an officer enters a procedure, or corrects the office's entry.
func (h *counterPages) enter(c *site.Request, a directory.Account) error {
	g, err := h.open(c, a)
	if err != nil {
		return err
	}
	f := &entryForm{Form: g, all: h.services.Catalogue.At(c.Date()).Catalogue}
	code := c.Param("code")
	submission := c.Param("submission")
	if err := f.load(code, submission); err != nil {
		return err
	}

	query := url.Values{"code": {code}}
	back := func(code string) string { return "/desk/counter?" + enteredParameter + "=" + code }
	if submission != "" {
		query.Set("submission", submission)
		back = func(string) string { return "/desk/submissions/" + url.PathEscape(submission) }
	}
	here := enterPath + "?" + query.Encode()

	out := Enter{
		Action: c.Base() + here, Back: c.Base() + back(""), Saved: f.before.Code != "", Seen: f.seen.Change,
		Author: f.author, About: f.askAbout(), Documents: f.askDocuments(), Terms: f.askTerms(),
		Online: submission != "",
	}
	if f.listed != nil {
		out.Name = c.In(f.listed.Name)
	}

	switch saved, stored, err := f.store(); {
	case errors.Is(err, entered.ErrChanged):
		return c.Redirect(here + "&" + changedParameter)
	case errors.Is(err, entered.ErrFull):
		f.Fault(true, "", "local.full")
	case err != nil:
		return err
	case stored:
		return c.Redirect(back(saved))
	}

	if !f.Posts || f.Values.Has("look") {
		f.Faults = nil
	}
	f.Fault(c.HasParam(changedParameter), "", "local.changed")
	out.Form = f.Finish("").Form // it marks the wrong fields, which the page shares
	return c.Show(out)
}

// store forgets or saves the entry, if the post asks for that and has no fault. It returns the code that was saved.
func (f *entryForm) store() (saved string, stored bool, _ error) {
	ctx := f.Call.R.Context()
	switch {
	case f.Posts && f.Values.Has("forget"):
		return "", true, f.memory.Forget(ctx, f.actor, f.seen)
	case f.Stores():
		return f.entry.Code, true, f.memory.Save(ctx, f.actor, f.entry, f.seen)
	}
	return "", false, nil
}

// load finds what the catalogue and the office have of a code, and fills an empty form in with the office's entry.
func (f *entryForm) load(code, submission string) error {
	last, highest, err := f.memory.LastChange(code)
	if err != nil {
		return err
	}
	if f.remembered, err = f.memory.List(); err != nil {
		return err
	}

	f.listed = cmp.Or(listedIn(f.all, code), f.filedAs(code, submission))
	for _, r := range f.remembered {
		e := r.Entry
		// The catalogue may have listed it, or given it its national code, since it was entered.
		renamed := f.listed != nil && localterms.IsStandIn(e.Code) && entered.SameName(e.Name, f.listed.Name)
		if e.Code == code || renamed && e.Level == f.listed.Level && f.before.Code == "" {
			f.before = e
		}
		if e.Code == code && last.Version == e.Version() {
			f.author = f.Lang.T("local.author", last.By.Name, f.Lang.Day(r.On))
		}
	}

	f.seen = entered.Seen{Code: f.before.Code, Change: highest}
	if posted, err := strconv.ParseUint(f.Values.Get("seen"), 10, 64); err == nil { // the form is posted
		f.seen.Change = posted
	}

	field := f.before.Field
	switch {
	case f.listed != nil && f.mayEnter(f.Call, f.listed):
		field = f.listed.Field
	case f.listed != nil, code != "" && f.before.Code == "":
		return site.ErrNotFound
	}
	if field != "" && !f.memory.MayChange(f.actor, code, field) {
		return site.BrokenRule(f.Lang, http.StatusForbidden, f.Lang.T("local.not_yours"))
	}

	if len(f.Values) == 0 && f.before.Code != "" {
		f.Values = entryValues(f.before)
	}
	return nil
}

// filedAs returns the listed entry that a waiting filing names, nil for none. The catalogue may have dropped its code.
func (f *entryForm) filedAs(code, submission string) *summary.Listed {
	if submission == "" {
		return nil
	}

	waiting, err := f.reception.Ledger.LoadUndecided("enter", submission)
	e := waiting.Submission.Local
	if err != nil || e == nil || e.Code != code {
		return nil
	}
	return &summary.Listed{Code: code, Name: e.Name, Field: e.Field, Level: e.Level}
}

func entryValues(e localterms.Entry) url.Values {
	v := url.Values{
		"name": {e.Name.VI}, "national": {shownCode(e.Code)}, "field": {e.Field}, "level": {string(e.Level)},
		"decision": {e.Decision}, "result": {e.Result}, "limit": {strconv.Itoa(int(e.Limit.Amount))},
		"unit": {string(e.Limit.Unit)}, "fee": {"free"},
	}
	if e.FeeByRule {
		v.Set("fee", "by_rule")
	} else if e.Fee > 0 {
		v.Set("fee", "fixed")
		v.Set("amount", strconv.FormatUint(e.Fee, 10))
	}

	for i, d := range e.Documents {
		name := "document-" + strconv.Itoa(i)
		v.Set(name, d.Name)
		v.Set(name+"-originals", strconv.Itoa(int(d.Originals)))
		v.Set(name+"-copies", strconv.Itoa(int(d.Copies)))
		if d.Optional {
			v.Set(name+"-optional", "true")
		}
	}
	return v
}

// need asks for a line that must not be empty.
func (f *entryForm) need(name, label string) string {
	typed := f.Line(name, label)
	f.Fault(typed == "", name, "local.missing", f.Lang.T(label))
	return typed
}

// pick asks for one of some options. None is chosen in advance.
func (f *entryForm) pick(name, label string, kind ui.FieldKind, options []ui.Option) (chosen string) {
	for i, o := range options {
		if o.Value == f.Values.Get(name) {
			options[i].Chosen, chosen = true, o.Value
		}
	}
	f.Add(ui.Field{Name: name, Label: f.Lang.T(label), Kind: kind, Options: options})
	f.Fault(chosen == "", name, "local.missing", f.Lang.T(label))
	return chosen
}

// count asks for a number from 0 to most. An empty field counts as 0.
func (f *entryForm) count(name, label string, most int64) int64 {
	field := f.Field(name, f.Lang.T(label), ui.NumberField)
	field.Width = "s"
	f.Add(field)

	n, ok := input.Whole(cmp.Or(field.Value, "0"))
	f.Fault(!ok || n < 0 || n > most, name, "counter.bad_number", field.Label, 0, most)
	return n
}

func (f *entryForm) askAbout() []ui.Field {
	f.Begin("")
	if l := f.listed; l != nil {
		f.entry = localterms.Entry{Code: l.Code, Name: l.Name, Field: l.Field, Level: l.Level}
	} else {
		f.askUnlisted()
	}

	f.entry.Decision = f.need("decision", "local.decision")
	f.entry.Result = f.need("result", "local.result")
	return f.Part().Fields
}

// askUnlisted asks for what a listed entry would say.
func (f *entryForm) askUnlisted() {
	e := &f.entry
	e.Name.VI = f.need("name", "local.name")
	national := input.Code(f.Line("national", "local.national"))
	f.Fault(national != "" && !localterms.IsNational(national), "national", "local.bad_code")
	e.Code = cmp.Or(national, summary.LocalCode(e.Name.VI))

	var fields []ui.Option
	for _, field := range f.all.Fields {
		if f.memory.MayChange(f.actor, e.Code, field.ID) {
			fields = append(fields, ui.Option{Value: field.ID, Label: f.Call.In(field.Name)})
		}
	}
	e.Field = f.pick("field", "local.field", ui.SelectField, fields)

	var levels []ui.Option
	here := f.levelsHere(f.Call)
	for _, l := range f.offices.Levels(f.Call.Date()) {
		if slices.Contains(here, l.ID) {
			levels = append(levels, ui.Option{Value: string(l.ID), Label: f.Call.In(l.Name)})
		}
	}
	if len(here) == 1 {
		e.Level = here[0]
	} else {
		e.Level = directory.LevelID(f.pick("level", "local.level", ui.SelectField, levels))
	}

	isOther := func(r entered.Remembered) bool { return r.Entry.Code == e.Code && e.Code != f.before.Code }
	f.Fault(slices.ContainsFunc(f.remembered, isOther) || f.memory.Overruled(e, f.all), "name", "local.known")
}

func (f *entryForm) askDocuments() (lines [][]ui.Field) {
	shown := spareLines
	for i := range localterms.MaxDocuments {
		name := "document-" + strconv.Itoa(i)
		if i >= shown && !f.Values.Has(name) {
			break
		}

		f.Begin("")
		f.Add(f.Field(name, f.Lang.T("local.document", i+1), ui.TextField))
		d := localterms.Document{Name: site.Typed(f.Values, name)}
		d.Originals = uint8(f.count(name+"-originals", "counter.count.originals", MaxCount))
		d.Copies = uint8(f.count(name+"-copies", "local.copies", MaxCount))
		d.Optional = f.Tick(name+"-optional", "local.optional")
		lines = append(lines, f.Part().Fields)

		counted := max(d.Originals, d.Copies) > 0
		f.Fault(counted != (d.Name != ""), name, "local.bad_document")
		if d.Name != "" {
			f.entry.Documents = append(f.entry.Documents, d)
			shown = i + 1 + spareLines
		}
	}
	f.Fault(len(f.entry.Documents) == 0, "document-0", "local.bad_document")
	return lines
}

func (f *entryForm) askTerms() []ui.Field {
	e := &f.entry
	f.Begin("")
	e.Limit.Amount = uint16(f.count("limit", "local.limit", localterms.MaxLimit))
	f.Fault(site.Typed(f.Values, "limit") == "", "limit", "local.missing", f.Lang.T("local.limit"))

	units := site.Choices(f.Lang, "local.unit.", localterms.Units()...)
	e.Limit.Unit = directory.TimeUnit(f.pick("unit", "local.unit", ui.RadioField, units))

	fees := site.Choices(f.Lang, "local.fee.", "free", "fixed", "by_rule")
	kind := f.pick("fee", "local.fee", ui.RadioField, fees)
	e.FeeByRule = kind == "by_rule"

	typed := f.Line("amount", "local.amount")
	e.Fee, _ = input.Money(typed)
	inRange := e.Fee > 0 && e.Fee <= tariff.MaxAmount
	f.Fault(kind == "fixed" && !inRange || kind != "fixed" && typed != "", "amount", "local.bad_amount")
	return f.Part().Fields
}
