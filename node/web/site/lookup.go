package site

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/catalogue/contact"
	"motcua/node/catalogue/formfile"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/overview"
	"motcua/node/store"
	"motcua/node/web/ui"
)

// Lookup finds offices, fields and steps in the directory's tables, and names them in the reader's language.
type Lookup struct {
	store *store.Store // nil outside a site

	Edition    Edition
	Offices    OfficeTables
	Procedures ProcedureTables
	Cards      func() summary.Book
	Days       func() (*deadline.Calendar, error)
	Files      formfile.Screened

	// Portal returns the address to give to people, for the office's own.
	Portal func(own string) contact.Portal
}

// WorkingDay returns a test for the days on which the office works. Without a calendar, every day passes.
func (lk *Lookup) WorkingDay() func(directory.Date) bool {
	if days, err := lk.Days(); err == nil {
		return days.Working
	}
	return func(directory.Date) bool { return true }
}

// Grant describes a role with its fields, steps and days.
func (lk *Lookup) Grant(c *Request, g directory.Grant) string {
	parts := []string{c.Lang.Role(g.Role)}
	if len(g.Fields) > 0 {
		var names []string
		for _, f := range g.Fields {
			names = append(names, lk.FieldName(c, f))
		}
		parts = append(parts, c.Lang.T("grant.field", strings.Join(names, ", ")))
	} else if g.Role != directory.Admin {
		parts = append(parts, c.Lang.T("grant.everything"))
	}
	if len(g.Steps) > 0 {
		var names []string
		for _, s := range g.Steps {
			names = append(names, lk.stepName(c, s))
		}
		parts = append(parts, c.Lang.T("grant.step", strings.Join(names, ", ")))
	}
	if g.Valid.From != "" {
		parts = append(parts, c.Lang.T("grant.from", c.Lang.Date(g.Valid.From.Time())))
	}
	if g.Valid.To != "" {
		parts = append(parts, c.Lang.T("grant.to", c.Lang.Date(g.Valid.To.Time())))
	}
	return strings.Join(parts, "; ")
}

// FieldName returns the name of a field of work, or its id if it is unknown.
func (lk *Lookup) FieldName(c *Request, id string) string {
	for _, f := range lk.Procedures.Fields(c.Date()) {
		if f.ID == id {
			return c.In(f.Name)
		}
	}
	return id
}

func (lk *Lookup) stepName(c *Request, s string) string {
	switch directory.StepKind(s) {
	case directory.StepAccept, directory.StepCheck, directory.StepDecide, directory.StepReturn:
		return c.Lang.T("grant." + s)
	}
	code, id, _ := strings.Cut(s, "/")
	if p, ok := lk.Procedures.Current(code, c.Date()); ok {
		for _, st := range p.Route {
			if st.ID == id {
				return c.In(st.Name)
			}
		}
	}
	return s
}

// Enrolled reports whether an office has a node, so that parcels can be sealed to it.
func (lk *Lookup) Enrolled(c *Request, o directory.OfficeCode) bool {
	_, ok := lk.Offices.Node(o)
	return ok || o == c.Here
}

// Absent turns the error of sending to an office without a node into a [Refusal]. It returns any other error
// unchanged.
func (lk *Lookup) Absent(c *Request, to overview.Ref, err error) error {
	if directory.CodeOf(err) != directory.NotFound || to.Code == "" || lk.Enrolled(c, to.Code) {
		return err
	}
	return &Refusal{http.StatusConflict, ui.Absent(c.Lang, c.OfficeName(to))}
}

// OfficeName returns today's name of an office, or its code if it is unknown.
func (lk *Lookup) OfficeName(c *Request, code directory.OfficeCode) string {
	if o, ok := lk.Offices.Office(code); ok {
		return c.NameOf(o)
	}
	return string(code)
}

// ThisOffice returns the name, address, telephone and hours of this node's office.
func (lk *Lookup) ThisOffice(c *Request) ui.Office {
	out := ui.Office{Code: string(c.Here), Name: string(c.Here), Place: string(c.Here)}
	if days, ok := lk.Edition.Calendar(); ok {
		out.Hours = c.Lang.Hours(days.Sessions)
	}
	o := lk.Contact(c, c.Here)
	if o.Code == "" {
		return out
	}
	out.Name, out.Phone, out.Address = c.NameOf(o), o.Phone, c.In(o.Address)
	out.Place = out.Name
	if o.Place.VI != "" {
		out.Place = c.In(o.PlaceOn(c.Date()))
	}
	if out.Closed = ClosedOffice(lk.Offices, c.Lang, o.Code, c.Date()); out.Closed != nil {
		out.Phone, out.Address, out.Hours = "", "", ""
	}
	return out
}

// Grants describes several grants in one line.
func (lk *Lookup) Grants(c *Request, all []directory.Grant) string {
	var out []string
	for _, g := range all {
		out = append(out, lk.Grant(c, g))
	}
	return strings.Join(out, " · ")
}

// PeriodHeading names the office and a period above a table. The office has the name of that period's end.
func (lk *Lookup) PeriodHeading(c *Request, from, to directory.Date) string {
	o, _ := lk.Offices.Office(c.Here)
	return c.In(o.NameOn(min(to, c.Date()))) + ", " + c.Lang.T("takings.period", c.Lang.Day(from), c.Lang.Day(to))
}

// OfficesBeneath are the offices that this one sees the figures of, without itself.
func (lk *Lookup) OfficesBeneath(c *Request) (out []directory.Office) {
	for _, o := range lk.Offices.Offices(c.Date()) {
		if o.Code != c.Here && directory.Beneath(o.Code, c.Here, c.Date(), lk.Offices.Office) {
			out = append(out, o)
		}
	}
	return out
}

// FieldOptions lists the fields of work by name. If every grant is limited to some fields, it lists only those.
func (lk *Lookup) FieldOptions(c *Request, of []directory.Grant, chosen string) (out []ui.Option) {
	limited := len(of) > 0 && !slices.ContainsFunc(of, func(g directory.Grant) bool { return len(g.Fields) == 0 })
	for _, f := range lk.Procedures.Fields(c.Date()) {
		if !limited || slices.ContainsFunc(of, func(g directory.Grant) bool { return slices.Contains(g.Fields, f.ID) }) {
			out = append(out, ui.Option{Value: f.ID, Label: c.In(f.Name), Chosen: f.ID == chosen})
		}
	}
	normalize.Sort(out, func(o ui.Option) string { return o.Label })
	return out
}

// OwnFieldOptions lists the fields in which this office has a procedure or a step. An office that has none only
// receives for others, and gets all fields.
func (lk *Lookup) OwnFieldOptions(c *Request, chosen []string) []ui.Option {
	here, _ := lk.Offices.Office(c.Here)
	isHere := func(s directory.Step) bool { return s.Office == c.Here || s.Office == "" && s.Level == here.Level }

	var own directory.Grant
	for _, p := range lk.Procedures.Procedures(c.Date()) {
		if isHere(directory.Step{Level: p.Level, Office: p.Office}) || slices.ContainsFunc(p.Route, isHere) {
			own.Fields = append(own.Fields, p.Field)
		}
	}

	heirs := c.Routes.Heirs()
	for _, f := range lk.Procedures.Fields(c.Date()) {
		if _, office := heirs.InCharge(directory.Procedure{Field: f.ID, Level: here.Level}); office == c.Here {
			own.Fields = append(own.Fields, f.ID)
		}
	}

	return ui.Choose(lk.FieldOptions(c, []directory.Grant{own}, ""), chosen...)
}

// DeskOptions lists the open offices that have a node, except one, sorted by the name of their place.
func DeskOptions(c *Request, but directory.OfficeCode, chosen string) (out []ui.Option) {
	for _, o := range c.Lookup.Offices.Offices(c.Date()) {
		if code := string(o.Code); o.Code != but && c.Lookup.Enrolled(c, o.Code) {
			name := i18n.Upper(c.PlaceOf(o))
			out = append(out, ui.Option{Value: code, Label: name + " (" + code + ")", Chosen: code == chosen})
		}
	}
	sorting.SortFunc(out, func(a, b ui.Option) int {
		return cmp.Compare(normalize.Plain(a.Label), normalize.Plain(b.Label))
	})
	return out
}

// Contact returns an office with the address and telephone number that applicants are given.
func (lk *Lookup) Contact(c *Request, code directory.OfficeCode) directory.Office {
	o, _ := lk.Offices.Office(code)
	if code != c.Here || lk.store == nil {
		return o
	}
	return contact.Apply(lk.store, o)
}

// Contacts returns the name, telephone and address of each office once. It leaves out closed offices.
func (lk *Lookup) Contacts(c *Request, offices ...overview.Ref) (out []ui.Office) {
	for _, ref := range offices {
		o := lk.Contact(c, ref.Code)
		named := slices.ContainsFunc(out, func(x ui.Office) bool { return x.Code == string(o.Code) })
		if !named && o.Valid.Contains(c.Date()) {
			out = append(out, ui.Office{
				Code: string(o.Code), Name: c.NameOf(o), Phone: o.Phone, Address: c.In(o.Address),
			})
		}
	}
	return out
}

// ClosedOffice names the offices that have taken over from a closed one. It returns nil while the office is open.
func ClosedOffice(t OfficeTables, l i18n.Lang, code directory.OfficeCode, today directory.Date) *ui.Closed {
	o, ok := t.Office(code)
	if !ok || o.Valid.To == "" || today <= o.Valid.To {
		return nil
	}
	lang := string(l)
	out := &ui.Closed{Name: o.NameOn(o.Valid.To).In(lang), Since: o.Valid.To.AddDays(1)}
	for _, code := range directory.Standing(code, today, t.Office) {
		next, _ := t.Office(code)
		s := ui.Successor{Name: next.NameOn(today).In(lang), Address: next.Address.In(lang), Phone: next.Phone}
		if n, ok := t.Node(code); ok && n.Revoked == 0 && n.Portal != "" {
			s.Portal = strings.TrimSuffix(n.Portal, "/") + "/" + lang + "/"
		}
		out.Successors = append(out.Successors, s)
	}
	return out
}

// ClosedElsewhere is [ClosedOffice] for the office of a dossier. It returns nil for this node's own office, because
// every page shows that already.
func (lk *Lookup) ClosedElsewhere(c *Request, code directory.OfficeCode) *ui.Closed {
	if code == c.Here {
		return nil
	}
	return ClosedOffice(lk.Offices, c.Lang, code, c.Date())
}
