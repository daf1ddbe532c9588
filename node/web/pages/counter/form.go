package counter

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/casework/warnings"
	"motcua/node/document/idcard"
	"motcua/node/dossier"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// A form of the counter is posted several times, and the server keeps nothing in between. Each post looks up what has
// changed and shows the form again; hidden fields say what was looked up before. A post that brings nothing to look
// up or to show stores the dossier. So Enter is the only key needed, and nothing is stored that the officer has not
// seen: no person that the register filled in, no procedure that the search chose, no sum.

// GrowingForm is one post of such a form. Its parts read their fields and add them to the page in one go.
type GrowingForm struct {
	Call   *site.Request
	Lang   i18n.Lang
	Values url.Values
	Posts  bool // false for a form that was kept during a sign-in: that is shown as it was
	Again  bool // the form has stored something before

	Parts  []ui.Part
	pane   int // of the parts that are begun
	Hidden []ui.Row
	Grew   bool         // something was looked up or filled in
	unread bool         // a number or scan could not be read
	focus  string       // the field that follows from it
	Faults []ui.Problem // of what was typed
	lacks  []ui.Problem // what is not typed yet: Enter leads there, and only then is it a fault
	Err    error        // the first that is not the officer's

}

// Form is such a form at the counter. Later features make their own of it.
type Form struct {
	GrowingForm
	*counterPages
	actor directory.Account
	shown *warnings.Shown // nil for a form that keeps its own record of warnings
}

// requireOfficer refuses whoever is no desk officer.
func (h *counterPages) requireOfficer(c *site.Request, a directory.Account) error {
	if slices.Contains(h.roles(a), directory.DeskOfficer) {
		return nil
	}
	return site.BrokenRule(c.Lang, http.StatusForbidden, c.Lang.T("counter.desk_only"))
}

// open reads the form of a request.
func (h *counterPages) open(c *site.Request, a directory.Account) (g *Form, err error) {
	if err := h.requireOfficer(c, a); err != nil {
		return nil, err
	}
	g = &Form{GrowingForm{Call: c, Lang: c.Lang, Values: url.Values{}, Posts: c.R.Method == http.MethodPost}, h, a, nil}
	if !g.Posts {
		kept, _ := c.Unsent.Forms.Show(c.Unsent.Stamps.Owner(a.ID), site.PathOf(c), c.Now())
		maps.Copy(g.Values, kept.Values)
		return g, nil
	}
	g.Values, err = c.Post()
	if c.HeldBack(err) {
		g.Again, g.Faults = true, ui.FaultAt(c.Lang, "", "problem.resent")
		return g, nil
	}
	if err == nil {
		g.Again, err = h.reception.Used(a, g.Values.Get("once"))
	}
	return g, err
}

// changed keeps a value in a hidden field, and tells whether the form before had another.
func (g *GrowingForm) changed(name, value string) bool {
	name = "was-" + name
	if !g.Posts {
		value = g.Values.Get(name)
	}
	if value != "" {
		g.Hide(name, value)
	}
	differs := value != g.Values.Get(name)
	g.Grew = g.Grew || differs
	return differs
}

// Shows makes sure that the officer has seen these facts before the form is stored.
func (g *GrowingForm) Shows(facts ...any) {
	g.changed("shown", digest.Of(fmt.Appendln(nil, facts...)).Short())
}

// Forget drops the fields that belong to a person or procedure that is replaced.
func (g *GrowingForm) Forget(prefixes ...string) {
	maps.DeleteFunc(g.Values, func(name string, _ []string) bool {
		return slices.ContainsFunc(prefixes, func(p string) bool { return strings.HasPrefix(name, p) })
	})
}

func (g *GrowingForm) GoTo(field string) { g.focus = cmp.Or(g.focus, field) }

func (g *GrowingForm) Fault(wrong bool, field, key string, args ...any) {
	g.Faults = append(g.Faults, site.FaultIf(wrong, field, g.Lang.T(key, args...))...)
}

// Need notes what is still to be typed.
func (g *GrowingForm) Need(missing bool, field, key string, args ...any) {
	g.lacks = append(g.lacks, site.FaultIf(missing, field, g.Lang.T(key, args...))...)
}

// Lacks counts what is still to be typed, and what is typed wrongly.
func (g *GrowingForm) Lacks() int { return len(g.lacks) + len(g.Faults) }

// Begin starts a part of the page; its title may be "".
func (g *GrowingForm) Begin(title string) {
	g.Parts = append(g.Parts, ui.Part{Title: title, Pane: g.pane})
}

// BeginQuiet starts a part that is seldom needed. The Tab key unfolds it, so it costs no key.
func (g *GrowingForm) BeginQuiet(title string, folded bool) {
	g.Parts = append(g.Parts, ui.Part{Title: title, Pane: g.pane, Quiet: true, Folded: folded})
}

// NextPane puts the parts that follow into the screen's next pane.
func (g *GrowingForm) NextPane() { g.pane++ }

// showFacts adds fields that seldom change as text. They wait behind it to be corrected.
func (g *GrowingForm) showFacts(lines []string, fields []ui.Field) {
	g.BeginQuiet(g.Lang.T("change"), true)
	g.Part().Hint = strings.Join(lines, "\n")
	g.Add(fields...)
}

func (g *GrowingForm) Part() *ui.Part { return &g.Parts[len(g.Parts)-1] }

func (g *GrowingForm) Add(fields ...ui.Field) { g.Part().Fields = append(g.Part().Fields, fields...) }

func (g *GrowingForm) Note(t ui.Tag) { g.Part().Notes = append(g.Part().Notes, t) }

// Tell adds a note to the current part, by the key of its words.
func (g *GrowingForm) Tell(tone i18n.Tone, key string, args ...any) {
	g.Note(site.Tag(g.Lang, key, tone, args...))
}

// Hide adds a hidden field, which the next post brings back.
func (g *GrowingForm) Hide(name, value string) {
	g.Hidden = append(g.Hidden, ui.Row{Label: name, Value: value})
}

// FocusAddedRow leads to the row that was just added to a table of the current part.
func (g *GrowingForm) FocusAddedRow() {
	for _, control := range g.Part().Controls() {
		if control.Focus {
			g.GoTo(control.Name)
		}
	}
}

// AddFaults adds the problems of fields whose names have a prefix on this form.
func (g *GrowingForm) AddFaults(prefix string, faults []ui.Problem) {
	for _, f := range faults {
		g.Faults = append(g.Faults, ui.Problem{Field: prefix + f.Field, Text: f.Text})
	}
}

// FoldIfEmpty hides the part behind its title unless something is typed in it.
func (g *GrowingForm) FoldIfEmpty() {
	g.Part().Folded = !slices.ContainsFunc(g.Part().Controls(), func(f *ui.Field) bool {
		return f.Value != "" && f.Nest == nil
	})
}

func (g *GrowingForm) Field(name, label string, kind ui.FieldKind) ui.Field {
	return ui.Field{Name: name, Label: label, Kind: kind, Value: site.Typed(g.Values, name), MaxBytes: dossier.MaxName}
}

// Line asks for a line of text and returns it. Here and below, a label is a key of package i18n.
func (g *GrowingForm) Line(name, label string) string {
	g.Add(g.Field(name, g.Lang.T(label), ui.TextField))
	return site.Typed(g.Values, name)
}

func (g *GrowingForm) Tick(name, label string) bool {
	g.Add(g.Field(name, g.Lang.T(label), ui.CheckField))
	return g.Values.Get(name) != ""
}

// Number asks for a number from 1 to most, and returns 0 for none.
func (g *GrowingForm) Number(name, label string, most int64) uint64 {
	g.Add(g.Field(name, g.Lang.T(label), ui.NumberField))
	n, ok := input.Whole(g.Values.Get(name))
	if ok && n > 0 && n <= most {
		return uint64(n)
	}
	g.Fault(site.Typed(g.Values, name) != "", name, "counter.bad_number", g.Lang.T(label), 1, most)
	return 0
}

// Choice asks for one of some values, the first by default. The words of each have the key label.value.
func (g *GrowingForm) Choice(name, label string, values ...string) string {
	f, chosen := ui.Field{Name: name, Label: g.Lang.T(label), Kind: ui.RadioField}, g.Values.Get(name)
	if !slices.Contains(values, chosen) {
		g.Grew, chosen = g.Grew || chosen != "", values[0]
	}
	f.Options = ui.Choose(site.Choices(g.Lang, label+".", values...), chosen)
	if chosen != values[0] {
		f.Value = chosen
	}
	g.Add(f)
	return chosen
}

// Stores checks all fields, and tells whether this post is to be stored.
func (g *GrowingForm) Stores() bool {
	for _, p := range g.Parts {
		for _, f := range p.Controls() {
			if idcard.IsScan(f.Value) {
				g.Faults = slices.Insert(g.Faults, 0, ui.Problem{Field: f.Name, Text: g.Lang.T("counter.scan_astray")})
			}
			g.Faults = append(g.Faults, ui.Overlong(g.Lang, *f)...)
		}
	}
	if !g.Posts || g.Grew || g.Values.Has("look") || g.Err != nil {
		return false
	}
	if len(g.lacks) > 0 && g.lacks[0].Field == g.Values.Get("was-focus") {
		g.Faults = append(g.Faults, g.lacks...)
	}
	return len(g.Faults)+len(g.lacks) == 0
}

// Refused puts a rule of the office beside a field. Any other error ends the request.
func (g *GrowingForm) Refused(err error, fieldOf func(dossier.RuleCode) string) {
	if rule, ok := errors.AsType[*dossier.Rule](err); ok {
		g.Faults = append(g.Faults, ui.Problem{Field: fieldOf(rule.Code), Text: g.Call.In(rule.Message)})
	} else {
		g.Err = err
	}
}

// Finish puts faults and focus into the fields. Rest is the field that has the focus where nothing else needs it; ""
// is the button.
func (g *GrowingForm) Finish(rest string) ui.Growing {
	var next ui.Problem
	if len(g.lacks) > 0 {
		next = g.lacks[0]
		g.GoTo(next.Field)
	}
	if g.GoTo(rest); len(g.Faults) > 0 {
		g.focus = g.Faults[0].Field
	}
	g.Hide("was-focus", g.focus)
	there := map[string]bool{}
	for i, p := range g.Parts {
		for _, f := range p.Controls() {
			if f.Name == "" { // a heading, or what holds a hidden part
				continue
			}
			f.Error, there[f.Name] = cmp.Or(f.Error, ui.Form{Problems: g.Faults}.Fault(f.Name)), true
			if f.Focus = f.Name == g.focus; f.Focus || f.Error != "" {
				g.Parts[i].Folded = false
			}
		}
	}
	for i, f := range g.Faults {
		if !there[f.Field] {
			g.Faults[i].Field = ""
		}
	}
	once := g.Values.Get("once") // kept, so that a form which is mended uses up one code
	if once == "" || g.Again {
		once = site.NewOnce()
	}
	return ui.Growing{
		Once: once, Problems: g.Faults, Hidden: g.Hidden, Button: g.Lang.T("counter.next"),
		Ready: len(g.Faults)+len(g.lacks) == 0, Next: next.Text, AtEnd: !there[g.focus],
	}
}

// SetCounts fills in the numbers that [GrowingForm.AskCounts] asks for.
func SetCounts(v url.Values, paper string, counts ...uint8) {
	for i, n := range counts {
		v.Set(paper+"-"+present.CountNames[i], strconv.Itoa(int(n)))
	}
}

// AskCounts adds the row of a paper. Of one that was only shown, all numbers are 0.
func (g *GrowingForm) AskCounts(paper ui.Field) (_ dossier.Handed, n [3]uint8) {
	row := ui.PaperRow{Paper: paper}
	for i, kind := range present.CountNames {
		field := g.Field(paper.Name+"-"+kind, g.Lang.T("counter.count."+kind), ui.NumberField)
		count, ok := input.Whole(cmp.Or(field.Value, "0"))
		g.Fault(!ok || count < 0 || count > MaxCount, paper.Name, "counter.bad_number", field.Label, 0, MaxCount)
		n[i], row.Counts = uint8(count), append(row.Counts, field)
	}
	row.Shown = n == [3]uint8{}
	g.Part().Papers = append(g.Part().Papers, row)
	return dossier.Handed{Originals: n[0], Certified: n[1], Copies: n[2], Shown: row.Shown}, n
}

// AskOthers asks for documents that the procedure does not list, and hands each to add with the name of its field. Two
// empty lines follow the last. A line that saved has may be emptied without its counts.
func (g *GrowingForm) AskOthers(most int, saved url.Values, add func(name string, h dossier.Handed)) {
	for i, lines := 0, 2; i < most; i++ {
		name := "extra-" + strconv.Itoa(i)
		if i >= lines && !g.Values.Has(name) {
			return
		}

		h, _ := g.AskCounts(g.Field(name, g.Lang.T("counter.other_title"), ui.TextField))
		if h.Title = site.Typed(g.Values, name); h.Title != "" {
			add(name, h)
			lines = i + 3
		}
		g.Fault(h.Title == "" && !h.Shown && !saved.Has(name), name, "fault.want_title")
	}
}
