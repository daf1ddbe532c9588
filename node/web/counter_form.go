package web

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/dossier"
	"motcua/node/idcard"
	"motcua/node/page"
	"motcua/node/text"
)

// A form of the counter is posted several times, and the server keeps nothing in between. Each post looks up what has
// changed and shows the form again; hidden fields say what was looked up before. A post that brings nothing to look
// up or to show stores the dossier. So Enter is the only key needed, and nothing is stored that the officer has not
// seen: no person that the register filled in, no procedure that the search chose, no sum.

// growing is one post of such a form. Its parts read their fields and add them to the page in one go.
type growing struct {
	call   *call
	l      text.Lang
	values url.Values
	posts  bool // false for a form that was kept during a sign-in: that is shown as it was
	again  bool // the form has stored something before

	parts  []page.Part
	hidden []page.Row
	grew   bool           // something was looked up or filled in
	unread bool           // a number or scan could not be read
	focus  string         // the field that follows from it
	faults []page.Problem // of what was typed
	lacks  []page.Problem // what is not typed yet: Enter leads there, and only then is it a fault
	err    error          // the first that is not the officer's
}

// counterForm is such a form at the counter.
type counterForm struct {
	growing
	*counterPages
	actor directory.Account
}

// open reads the form of a request.
func (h *counterPages) open(c *call, a directory.Account) (g *counterForm, err error) {
	if !slices.Contains(h.roles(a), directory.DeskOfficer) {
		return nil, &stop{http.StatusForbidden, page.BrokenRule(c.l, c.l.T("counter.desk_only"))}
	}
	g = &counterForm{growing{call: c, l: c.l, values: url.Values{}, posts: c.r.Method == http.MethodPost}, h, a}
	if !g.posts {
		kept, _ := c.kept.forms.Show(c.kept.stamps.Owner(a.ID), pathOf(c), c.now())
		maps.Copy(g.values, kept.Values)
		return g, nil
	}
	if g.values, err = c.post(); err == nil {
		g.again, err = h.reception.Used(a, g.values.Get("once"))
	}
	return g, err
}

// changed keeps a value in a hidden field, and tells whether the form before had another.
func (g *growing) changed(name, value string) bool {
	name = "was-" + name
	if !g.posts {
		value = g.values.Get(name)
	}
	if value != "" {
		g.hidden = append(g.hidden, page.Row{Label: name, Value: value})
	}
	differs := value != g.values.Get(name)
	g.grew = g.grew || differs
	return differs
}

// shows makes sure that the officer has seen these facts before the form is stored.
func (g *growing) shows(facts ...any) {
	g.changed("shown", digest.Of(fmt.Appendln(nil, facts...)).Short())
}

// forget drops the fields that belong to a person or procedure that is replaced.
func (g *growing) forget(prefixes ...string) {
	maps.DeleteFunc(g.values, func(name string, _ []string) bool {
		return slices.ContainsFunc(prefixes, func(p string) bool { return strings.HasPrefix(name, p) })
	})
}

func (g *growing) goTo(field string) { g.focus = cmp.Or(g.focus, field) }

func (g *growing) fault(wrong bool, field, key string, args ...any) {
	g.faults = append(g.faults, faultIf(wrong, field, g.l.T(key, args...))...)
}

func (g *growing) need(missing bool, field, key string, args ...any) {
	g.lacks = append(g.lacks, faultIf(missing, field, g.l.T(key, args...))...)
}

// begin starts a part of the page; its title may be "".
func (g *growing) begin(title string) { g.parts = append(g.parts, page.Part{Title: title}) }

func (g *growing) part() *page.Part { return &g.parts[len(g.parts)-1] }

func (g *growing) add(fields ...page.Field) { g.part().Fields = append(g.part().Fields, fields...) }

func (g *growing) note(t page.Tag) { g.part().Notes = append(g.part().Notes, t) }

// foldIfEmpty hides the part behind its title unless something is typed in it.
func (g *growing) foldIfEmpty() {
	g.part().Folded = !slices.ContainsFunc(g.part().Controls(), func(f *page.Field) bool {
		return f.Value != "" && f.Nest == nil
	})
}

func (g *growing) field(name, label string, kind page.FieldKind) page.Field {
	return page.Field{Name: name, Label: label, Kind: kind, Value: typed(g.values, name), MaxBytes: dossier.MaxName}
}

// line asks for a line of text and returns it. Here and below, a label is a key of package text.
func (g *growing) line(name, label string) string {
	g.add(g.field(name, g.l.T(label), page.TextField))
	return typed(g.values, name)
}

func (g *growing) tick(name, label string) bool {
	g.add(g.field(name, g.l.T(label), page.CheckField))
	return g.values.Get(name) != ""
}

// number asks for a number from 1 to most, and returns 0 for none.
func (g *growing) number(name, label string, most int64) uint64 {
	g.add(g.field(name, g.l.T(label), page.NumberField))
	n, ok := input.Whole(g.values.Get(name))
	if ok && n > 0 && n <= most {
		return uint64(n)
	}
	g.fault(typed(g.values, name) != "", name, "counter.bad_number", g.l.T(label), 1, most)
	return 0
}

// choice asks for one of some values, the first by default. The words of each have the key label.value.
func (g *growing) choice(name, label string, values ...string) string {
	f, chosen := page.Field{Name: name, Label: g.l.T(label), Kind: page.RadioField}, g.values.Get(name)
	if !slices.Contains(values, chosen) {
		g.grew, chosen = g.grew || chosen != "", values[0]
	}
	for _, v := range values {
		f.Options = append(f.Options, page.Option{Value: v, Label: g.l.T(label + "." + v), Chosen: v == chosen})
	}
	if chosen != values[0] {
		f.Value = chosen
	}
	g.add(f)
	return chosen
}

// stores checks all fields, and tells whether this post is to be stored.
func (g *growing) stores() bool {
	for _, p := range g.parts {
		for _, f := range p.Controls() {
			if idcard.IsScan(f.Value) {
				g.faults = slices.Insert(g.faults, 0, page.Problem{Field: f.Name, Text: g.l.T("counter.scan_astray")})
			}
			g.faults = append(g.faults, page.Overlong(g.l, *f)...)
		}
	}
	if !g.posts || g.grew || g.values.Has("look") || g.err != nil {
		return false
	}
	if len(g.lacks) > 0 && g.lacks[0].Field == g.values.Get("was-focus") {
		g.faults = append(g.faults, g.lacks...)
	}
	return len(g.faults)+len(g.lacks) == 0
}

// refused puts a rule of the office beside a field. Any other error ends the request.
func (g *growing) refused(err error, fieldOf func(dossier.RuleCode) string) {
	if rule, ok := errors.AsType[*dossier.Rule](err); ok {
		g.faults = append(g.faults, page.Problem{Field: fieldOf(rule.Code), Text: g.call.in(rule.Message)})
	} else {
		g.err = err
	}
}

// finish puts faults and focus into the fields. Rest is the field that has the focus where nothing else needs it; ""
// is the button.
func (g *growing) finish(rest string) page.Growing {
	var next page.Problem
	if len(g.lacks) > 0 {
		next = g.lacks[0]
		g.goTo(next.Field)
	}
	if g.goTo(rest); len(g.faults) > 0 {
		g.focus = g.faults[0].Field
	}
	g.hidden = append(g.hidden, page.Row{Label: "was-focus", Value: g.focus})
	there := map[string]bool{}
	for i, p := range g.parts {
		for _, f := range p.Controls() {
			if f.Name == "" { // a heading, or what holds a hidden part
				continue
			}
			f.Error, there[f.Name] = cmp.Or(f.Error, page.Form{Problems: g.faults}.Fault(f.Name)), true
			if f.Focus = f.Name == g.focus; f.Focus || f.Error != "" {
				g.parts[i].Folded = false
			}
		}
	}
	for i, f := range g.faults {
		if !there[f.Field] {
			g.faults[i].Field = ""
		}
	}
	once := g.values.Get("once") // kept, so that a form which is mended uses up one code
	if once == "" || g.again {
		once = newOnce()
	}
	return page.Growing{
		Form: page.Form{Once: once, Problems: g.faults}, Hidden: g.hidden, Button: g.l.T("counter.next"),
		Ready: len(g.faults)+len(g.lacks) == 0, Next: next.Text, AtEnd: !there[g.focus],
	}
}

// askCounts adds the row of a paper. Of one that was only shown, all numbers are 0.
func (g *growing) askCounts(paper page.Field) (_ dossier.Handed, n [3]uint8) {
	row := page.PaperRow{Paper: paper}
	for i, kind := range countNames {
		field := g.field(paper.Name+"-"+kind, g.l.T("counter.count."+kind), page.NumberField)
		count, ok := input.Whole(cmp.Or(field.Value, "0"))
		g.fault(!ok || count < 0 || count > maxCount, paper.Name, "counter.bad_number", field.Label, 0, maxCount)
		n[i], row.Counts = uint8(count), append(row.Counts, field)
	}
	g.part().Papers = append(g.part().Papers, row)
	return dossier.Handed{Originals: n[0], Certified: n[1], Copies: n[2], Shown: n == [3]uint8{}}, n
}
