package web

import (
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/session"
	"motcua/node/sheet"
)

// filingPages are the topics by which an applicant goes on from anywhere.
type filingPages struct {
	guests   *guestPages
	carry    *carryPages
	calendar *calendarPages
	brought  *broughtPages
}

func (s *site) wireFiling(o *office.Office) {
	f := &o.Filing
	s.gate.guests, s.papers.uploads, s.drafts.mover = &f.Guests, &f.Uploads, &f.Mover
	s.drafts.explain = o.Drafts.Explain
	s.filing = filingPages{
		guests: &guestPages{
			gate: s.gate, guests: &f.Guests, limiter: s.limiter, mover: &f.Mover, codes: s.entrance.codes,
			openings: session.NewShelf[opening](o.Now, time.Hour),
		},
		carry: &carryPages{
			carrier: &f.Carrier, catalogue: o.Catalogue, draftPages: s.drafts, drafts: &o.Drafts, lookup: s.lookup,
			mover: &f.Mover,
		},
		calendar: &calendarPages{lookup: s.lookup, portal: &o.Portal},
		brought: &broughtPages{
			carrier: &f.Carrier, catalogue: o.Catalogue, drafts: &o.Drafts, mover: &f.Mover, roles: o.Roles,
		},
	}
	s.mine.elsewhere, s.counter.brought = s.filing.carry.elsewhere, s.filing.brought
}

func (s *site) filingRoutes(add func(string, handler)) {
	applicant, drafts, f := s.gate.applicant, s.drafts.orSubmitted, s.filing
	add("GET /guest", f.guests.details)
	add("POST /guest", f.guests.detailsDo)
	add("GET /open", f.guests.open)
	add("POST /open", f.guests.openDo)
	add("GET /open/code/{ticket}", f.guests.confirm)
	add("POST /open/code/{ticket}", f.guests.confirm)
	add("GET /open/file", applicant(f.carry.askFile))
	add("POST /open/file", applicant(f.carry.takeFile))
	add("POST /dossiers/bring", applicant(f.carry.bring))
	add("GET /drafts/{id}/carry", drafts(f.carry.carry))
	add("GET /drafts/{id}/file", drafts(f.carry.file))
	add("GET /drafts/{id}/files/{blob}", drafts(f.carry.paper))
	add("POST /drafts/{id}/papers/piece", applicant(s.papers.piece))
	add("POST /dossiers/{code}/correct", applicant(f.carry.correct))
	add("POST /dossiers/{code}/again", applicant(f.carry.again))
	add("GET /dossiers/{code}/calendar.ics", applicant(f.calendar.mine))
	add("GET /submissions/{code}/receipt.pdf", applicant(s.mine.receiptPDF))
}

// backField is the hidden field of a page that was reached from the check of a draft, by "?back=check".
const backField = "_back"

// fromCheck tells whether a page of a draft returns to its check.
func fromCheck(c *call) bool {
	return c.r.URL.Query().Get("back") == "check" || c.r.PostForm.Has(backField) || c.parts.values.Has(backField)
}

// cameFrom is the page of this site that led here, if its address begins with one of some prefixes; else "".
func cameFrom(c *call, prefixes ...string) string {
	u, err := url.Parse(c.r.Referer())
	for _, p := range prefixes {
		if err == nil && strings.HasPrefix(u.RequestURI(), c.base()+p) {
			return c.next(u.RequestURI())
		}
	}
	return ""
}

// contacts say how some offices are reached, each once. A closed one has none.
func (lk *lookup) contacts(c *call, offices ...sheet.Ref) (out []page.Office) {
	for _, ref := range offices {
		o, _ := lk.offices.Office(ref.Code)
		named := slices.ContainsFunc(out, func(x page.Office) bool { return x.Code == string(o.Code) })
		if !named && o.Valid.Contains(c.date()) && o.Phone+o.Address.VI != "" {
			out = append(out, page.Office{
				Code: string(o.Code), Name: c.in(o.NameOn(c.date())), Phone: o.Phone, Address: c.in(o.Address),
			})
		}
	}
	return out
}
