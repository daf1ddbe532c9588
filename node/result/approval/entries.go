package approval

import (
	"context"
	"encoding/json"
	"regexp"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/document/docx"
	"motcua/node/result"
	"motcua/node/store/env"
)

// Typed is what the specialist has typed into the fields of a draft. A field that it lacks follows the dossier.
type Typed string

// maxTyped bounds it, in bytes.
const maxTyped = 128 << 10

// TypedOf keeps values by the ids of their fields. The result is never empty.
func TypedOf(values map[string]string) Typed {
	b, _ := json.Marshal(values) // strings cannot fail
	return Typed(b)
}

// Values returns a map that the caller may change.
func (t Typed) Values() (values map[string]string) {
	if json.Unmarshal([]byte(t), &values) != nil || values == nil {
		return map[string]string{}
	}
	return values
}

// TextEntry is the id of the entry that stands for [Content.Text], where a template has nothing else to say.
const TextEntry = "content"

// Unfilled refuses to propose a draft with fields that are empty or malformed. It has all entries of that draft.
type Unfilled struct{ Entries []resulttemplate.Entry }

func (u *Unfilled) Error() string {
	var ids []string
	for _, e := range u.Entries {
		if e.Fault != "" {
			ids = append(ids, e.ID)
		}
	}
	return "refused: unfilled fields: " + strings.Join(ids, ", ")
}

func hasFault(e resulttemplate.Entry) bool { return e.Fault != "" }

// Entries are the fields that the draft of a case has with some content, in the order in which they are asked.
func (ds *Drafts) Entries(ctx context.Context, c *Case, in Content) ([]resulttemplate.Entry, error) {
	p := c.Proposal
	if p.Content = in; !p.HasDraft() || in.Source == FromFile && !p.Own {
		p.Source = FromTemplate // the page can change back to it
	}
	_, b, err := ds.unfilled(ctx, c, p, nil)
	if err != nil || isPDF(b) {
		return nil, err
	}
	f := ds.newFiller(c, p.Content)
	err = withFilled(ctx, ds.Templates, b, nil, nil, func(_ *docx.File, names []string) error {
		f.values(names)
		return nil
	})
	return f.entries(), err
}

// slot is what a name in a template stands for: an entry or a part of it, or else wording that may name others.
type slot struct {
	entry   *resulttemplate.Entry
	part    string
	wording string
	hasText bool // the wording is the specialist's text
}

// filler gives the fields of one template their values, and notes the entries that it needed for that.
type filler struct {
	slots   map[string]slot         // by docx.Key
	order   []*resulttemplate.Entry // of asking
	needed  map[*resulttemplate.Entry]bool
	typed   map[string]string
	today   directory.Date
	marking bool // a field without a value says so in words; else it stays a field
	budget  int  // of values: wording may name wording

	whole    bool           // it fills a template, and no file that may be partly filled
	rows     map[string]int // the last row that was named, by table
	saidText bool
	names    []string // of the fields of the template
}

func (ds *Drafts) newFiller(c *Case, in Content) *filler {
	ts, p := ds.Templates, c.Plan.Procedure
	f := &filler{
		slots: map[string]slot{}, needed: map[*resulttemplate.Entry]bool{}, typed: in.Typed.Values(), today: ds.Today(),
		budget: 5000,
		whole:  in.Source == FromTemplate, rows: map[string]int{},
	}
	facts := ds.facts(c)
	for _, e := range c.document.Entries(facts, f.typed) {
		f.order = append(f.order, &e)
		for _, part := range e.Parts() {
			f.slots[docx.Key(resulttemplate.Prefix+e.ID+"."+part)] = slot{entry: &e, part: part}
		}
	}
	if c.IsMemo() {
		ds.fillMemo(f, c)
	}
	for id, words := range facts.Answers {
		f.fix(answerPrefix+id, words)
	}
	for _, field := range ts.dossierFields(c.Root, p, c.document, in) {
		switch {
		case field.Name == textField && c.document.Lines != nil:
			f.slots[docx.Key(textField)] = slot{wording: c.document.Addressing(facts, f.typed).Body()}
		case field.Name == moreTextField, field.Name == textField && in.Text != "":
			f.slots[docx.Key(field.Name)] = slot{wording: asText(in.Text), hasText: true}
		case field.Name == basisField && field.Value == "" && !resulttemplate.IsDecision(in.Title):
			f.offer(field).entry.Fault = ""
		case field.Name == subjectField, field.Name == basisField:
			f.offer(field)
		case field.optional || field.Value != "" && field.kind != resulttemplate.Bases:
			f.fix(field.Name, field.Value)
		default:
			f.offer(field)
		}
	}
	return f
}

func (ds *Drafts) facts(c *Case) resulttemplate.Facts {
	who := c.Root.Submission.Applicant
	return resulttemplate.Facts{
		Answers: ds.Templates.said(c.Root, c.Plan.Procedure), Today: ds.Today(),
		Name: who.Name, Identity: i18n.VI.Identity(who.Identity), Address: who.Address,
		Phone: who.Phone, Email: who.Email, Received: i18n.VI.Date(env.Millis(c.Root.AcceptedAt())),
		Rate: ds.allowance(c).RateOn(ds.Today()),
	}
}

func (f *filler) fix(name, value string) { f.slots[docx.Key(name)] = slot{wording: asText(value)} }

// offer lets the specialist type a value that the dossier lacks, and change the legal bases.
func (f *filler) offer(field Field) slot {
	key, id := docx.Key(field.Name), entryID(field.Name)
	q := resulttemplate.Field{ID: id, Kind: field.kind, Label: field.Label, Hint: field.hint}
	if q.Label.VI == "" {
		q.Label = i18n.Both("template.field." + id)
	}
	e := resulttemplate.Enter(q, field.Value, f.typed, f.today)
	if field.Name == textField {
		e = resulttemplate.Entry{Field: q, Fault: resulttemplate.Empty}
		e.ID = TextEntry
	}
	f.slots[key], f.order = slot{entry: &e}, append(f.order, &e)
	return f.slots[key]
}

func entryID(field string) string { return strings.ReplaceAll(docx.Key(field), " ", "_") }

// find knows every name of an answer or of a document's field: a template outlasts versions of the form.
func (f *filler) find(name string) (slot, bool) {
	key := docx.Key(name)
	s, ok := f.slots[key]
	for _, prefix := range []string{answerPrefix, resulttemplate.Prefix} {
		if !ok && strings.HasPrefix(key, docx.Key(prefix)+" ") {
			s, ok = f.offer(Field{Name: name, Label: directory.Text{VI: name, EN: name}}), true
		}
	}
	return s, ok
}

var inBraces = regexp.MustCompile(`\{\{[^{}]+\}\}`)

// say is the value of a name; false for one that stays a field.
func (f *filler) say(name string) (string, bool) {
	s, ok := f.find(name)
	if f.budget--; !ok || f.budget < 0 {
		return "", false
	}
	f.saidText = f.saidText || s.hasText
	if e := s.entry; e != nil {
		f.need(e)
		if hasFault(*e) {
			return result.MarkUnfilled(e.Label.VI), f.marking
		}
		if e.Kind != resulttemplate.Choice {
			return asText(e.Say(s.part)), true
		}
		s.wording = e.Say(s.part)
	}
	return inBraces.ReplaceAllStringFunc(s.wording, func(field string) string {
		inner := strings.Trim(field, "{}")
		value, ok := f.say(inner)
		switch {
		case !ok:
			return field
		case inner == strings.ToUpper(inner):
			return strings.ToUpper(value)
		}
		return value
	}), true
}

// values returns the values of the named fields by their keys, and notes the entries that they need.
func (f *filler) values(names []string) map[string]string {
	f.names = names
	values := map[string]string{}
	for _, name := range names {
		if value, ok := f.say(name); ok {
			values[docx.Key(name)] = resulttemplate.InAddresses(value)
		}
	}
	return values
}

// entries are those that the filler has needed so far.
func (f *filler) entries() (all []resulttemplate.Entry) {
	always := f.reach(f.names)
	for _, e := range f.order {
		if f.lacksRows(*e) {
			e.Fault = resulttemplate.NoRoom
		}
		if f.needed[e] {
			all = append(all, f.withCalls(e, always))
		}
	}
	return all
}

func fillIn(file *docx.File, f *filler) error {
	names, err := file.Fill(nil)
	if err == nil {
		_, err = file.Fill(f.values(names))
	}
	return err
}

// fillIn fills in a draft. A PDF stays as it is, and so does any draft without a filler.
func (ds *Drafts) fillIn(ctx context.Context, b []byte, f *filler) (_ []byte, err error) {
	if isPDF(b) || f == nil {
		return b, nil
	}
	err = withFilled(ctx, ds.Templates, b, f, nil, func(file *docx.File, _ []string) (err error) {
		b, err = file.Bytes()
		return err
	})
	return b, err
}

// newMarker is a filler that has unfilled fields say so in words.
func (ds *Drafts) newMarker(c *Case, in Content) *filler {
	f := ds.newFiller(c, in)
	f.marking = true
	return f
}

// Departures are the fields in which the draft says something else than the form.
func (ds *Drafts) Departures(c *Case) (out []resulttemplate.Entry) {
	p := c.Proposal
	if !p.HasDraft() || p.Source != FromTemplate {
		return nil
	}
	for _, e := range ds.newFiller(c, p.Content).order {
		worded := e.Kind == resulttemplate.Bases || e.ID == entryID(subjectField) || e.ID == entryID(basisField)
		if e.Taken != "" && e.Value != e.Taken && !worded && e.ID != resulttemplate.AmountField {
			out = append(out, *e)
		}
	}
	return out
}

// SuggestedText is what {{nội dung}} says until the specialist writes a text: the body of the procedure's document.
// It is empty for a procedure without one.
func (ds *Drafts) SuggestedText(c *Case) string {
	f := ds.newFiller(c, Content{Typed: c.Proposal.Typed})
	f.marking = c.document.Lines != nil
	body, ok := f.say(textField)
	if !ok {
		return ""
	}
	return input.Text(body)
}
