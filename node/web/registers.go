package web

import (
	"errors"
	"net/url"
	"slices"
	"strings"
	"unicode"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/formset"
	"motcua/node/letter"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/press"
	"motcua/node/stamp"
	"motcua/node/text"
)

// registerPages issue follow-up books and hand-over sheets, and list those that were issued.
type registerPages struct {
	edition    Edition
	procedures ProcedureTables
	rights     *people.Rights
	phones     *press.Press
	press      *press.Press
}

const (
	registersPath = "/desk/registers"
	maxIssued     = 5000 // registers that can be paged through
	maxCandidates = 100
)

func (h *registerPages) list(c *call, a directory.Account) error {
	all, err := h.press.Issued(a, maxIssued)
	if err != nil {
		return err
	}
	forms, _ := formset.On(h.edition, c.date()) // whole in any case; the press logs the error
	out := page.Registers{Basis: forms.Basis}
	if out.Phone, err = h.phones.Phone(); err != nil {
		return err
	}
	for _, k := range letter.Kinds() {
		f := forms.Forms[k]
		out.Forms = append(out.Forms, page.FormInForce{
			Name: text.Address(f.Title, f.Form), Unconfirmed: len(f.Unconfirmed) > 0,
		})
	}
	all, out.Pages = paged(c, registersPath, "page", all)
	for _, r := range all {
		p := printLink(r.Title+" – "+r.Number, c.base()+registersPath+"/"+r.ID, 0)
		p.Hint = text.Address(r.About, c.l.N("registers.count", r.Count), r.By, c.l.Time(r.Time()))
		if out.Issued = append(out.Issued, p); r.ID == c.r.URL.Query().Get("made") {
			out.Made = &p
		}
	}
	return c.show(out)
}

func (h *registerPages) pdf(c *call, a directory.Account) error {
	_, paper, err := askedSheet(c)
	if err != nil {
		return err
	}
	f, err := h.press.PrintRegister(c.r.Context(), a, c.r.PathValue("id"), paper)
	if err != nil {
		return err
	}
	return sendPDF(c, f.Name, f.Bytes)
}

func (h *registerPages) book(c *call, _ directory.Account) error {
	today := c.date()
	return h.showBook(c, url.Values{"from": {c.l.Day(today[:8] + "01")}, "to": {c.l.Day(today)}}, nil)
}

func (h *registerPages) showBook(c *call, v url.Values, faults []page.Problem) error {
	var fields []page.Option
	for _, f := range h.procedures.Fields(c.date()) {
		fields = append(fields, page.Option{Value: f.ID, Label: c.in(f.Name), Chosen: f.ID == v.Get("field")})
	}
	form := page.BookForm(c.l, fields, v.Get("from"), v.Get("to"))
	form.Back = c.base() + registersPath
	return c.askForm(form, faults)
}

func (h *registerPages) bookDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	from, faults := typedDay(c.l, v, "from")
	to, more := typedDay(c.l, v, "to")
	if faults = append(faults, more...); len(faults) == 0 && to < from {
		faults = []page.Problem{{Field: "to", Text: c.l.T("registers.backwards")}}
	}
	if len(faults) > 0 {
		return h.showBook(c, v, faults)
	}
	id, err := h.press.IssueBook(c.r.Context(), a, v.Get("field"), directory.Period{From: from, To: to}, c.token(a, v))
	if fault := registerFault(c.l, err, "registers.book_empty", press.MaxBook); fault != "" {
		return h.showBook(c, v, []page.Problem{{Field: "from", Text: fault}})
	}
	return seeRegister(c, id, err)
}

func seeRegister(c *call, id string, err error) error {
	if err != nil {
		return err
	}
	return c.see(registersPath + "?made=" + id)
}

// registerFault says what the officer can mend; "" for any other error.
func registerFault(l text.Lang, err error, empty string, most int64) string {
	switch {
	case errors.Is(err, press.ErrEmpty):
		return l.T(empty)
	case errors.Is(err, press.ErrTooMany):
		return l.T("registers.too_many", l.Number(most))
	}
	return ""
}

func (h *registerPages) handOver(c *call, a directory.Account) error {
	return h.showHandOver(c, a, nil, nil)
}

// tickPrefix begins the name of a dossier's tick; its code follows.
const tickPrefix = "dossier-"

func (h *registerPages) showHandOver(c *call, a directory.Account, v url.Values, faults []page.Problem) error {
	all, err := h.press.Candidates(a, maxCandidates)
	if err != nil {
		return err
	}
	var ticks []page.Field
	for _, d := range all {
		f := page.Field{
			Name: tickPrefix + d.Code, Kind: page.CheckField, Value: v.Get(tickPrefix + d.Code),
			Label: d.Code + " – " + d.Applicant, Hint: c.in(d.Procedure),
		}
		if d.LastTaker != "" {
			f.Hint += " · " + c.l.T("registers.carried", d.LastTaker)
		}
		if !slices.ContainsFunc(ticks, func(t page.Field) bool { return t.Name == f.Name }) {
			ticks = append(ticks, f)
		}
	}
	form := page.HandOverForm(c.l, v, ticks)
	form.Back = c.base() + registersPath
	return c.askForm(form, faults)
}

func (h *registerPages) handOverDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	in := press.HandOver{Codes: chosenCodes(v), Taker: input.Line(v.Get("taker")), Note: multiline(v, "note")}
	faults := page.Overlong(c.l, page.HandOverForm(c.l, v, nil).Fields...)
	if in.Taker == "" {
		faults = append(faults, page.Problem{Field: "taker", Text: c.l.T("registers.no_taker")})
	}
	if len(faults) > 0 {
		return h.showHandOver(c, a, v, faults)
	}
	id, err := h.press.IssueHandOver(c.r.Context(), a, in, c.token(a, v))
	if faults, _ := fieldFaults(c, err); faults != nil {
		return h.showHandOver(c, a, v, faults)
	}
	if fault := registerFault(c.l, err, "registers.no_codes", press.MaxHandOver); fault != "" {
		return h.showHandOver(c, a, v, []page.Problem{{Field: "codes", Text: fault}})
	}
	return seeRegister(c, id, err)
}

// chosenCodes are those that were ticked, and then those that were typed or scanned.
func chosenCodes(v url.Values) (codes []string) {
	for name := range v {
		if code, ok := strings.CutPrefix(name, tickPrefix); ok && v.Get(name) != "" {
			codes = append(codes, code)
		}
	}
	slices.Sort(codes)
	between := func(r rune) bool { return unicode.IsSpace(r) || r == ',' || r == ';' }
	for line := range strings.Lines(v.Get("codes")) {
		codes = append(codes, strings.FieldsFunc(stamp.CodeIn(line), between)...)
	}
	return codes
}
