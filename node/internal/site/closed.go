package site

import (
	"strings"

	"motcua/directory"
	"motcua/node/internal/ui"
	"motcua/node/text"
)

// ClosedOffice says where people go in the place of an office; nil unless it has closed by the day.
func ClosedOffice(t OfficeTables, l text.Lang, code directory.OfficeCode, today directory.Date) *ui.Closed {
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

// ClosedElsewhere is closedOffice for the office of a dossier. Of this node's own office every page says it already.
func (lk *Lookup) ClosedElsewhere(c *Request, code directory.OfficeCode) *ui.Closed {
	if code == c.Here {
		return nil
	}
	return ClosedOffice(lk.Offices, c.Lang, code, c.Date())
}
