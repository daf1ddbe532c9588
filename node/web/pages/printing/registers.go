package printing

import (
	"errors"
	"net/url"
	"strings"
	"unicode"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/catalogue/printtemplate"
	"motcua/node/document/signedqr"
	"motcua/node/dossier/letter"
	"motcua/node/result/printing"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// registerPages issue follow-up books and hand-over sheets, and list those that were issued.
type registerPages struct {
	rights *account.Rights
	press  *printing.Printer
}

const (
	registersPath = "/desk/registers"
	maxIssued     = 5000 // registers that can be paged through
	maxCandidates = 100
)

func (h *registerPages) list(c *site.Request, a directory.Account) error {
	all, err := h.press.Issued(a, maxIssued)
	if err != nil {
		return err
	}
	forms, _ := printtemplate.On(c.Lookup.Edition, c.Date()) // whole in any case; the press logs the error
	out := Registers{Basis: forms.Basis}
	for _, k := range letter.Kinds() {
		f := forms.Forms[k]
		out.Forms = append(out.Forms, FormInForce{
			Name: i18n.Address(f.Title, f.Form), Unconfirmed: len(f.Unconfirmed) > 0,
		})
	}
	all, out.Pages = site.Paged(c, registersPath, "page", all)
	for _, r := range all {
		p := ui.Print{Label: r.Title + " – " + r.Number, A4: c.Base() + registersPath + "/" + r.ID}
		p.Hint = i18n.Address(r.About, c.Lang.N("registers.count", r.Count), r.By, c.Lang.Time(r.Time()))
		if out.Issued = append(out.Issued, p); r.ID == c.Param("made") {
			out.Made = &p
		}
	}
	return c.Show(out)
}

func (h *registerPages) pdf(c *site.Request, a directory.Account) error {
	_, paper, err := askedSheet(c)
	if err != nil {
		return err
	}
	f, err := h.press.PrintRegister(c.R.Context(), a, c.R.PathValue("id"), paper)
	if err != nil {
		return err
	}
	return site.SendPDF(c, f.Name, f.Bytes)
}

func (h *registerPages) book(c *site.Request, _ directory.Account) error {
	today := c.Date()
	return h.showBook(c, url.Values{"from": {c.Lang.Day(today[:8] + "01")}, "to": {c.Lang.Day(today)}}, nil)
}

func (h *registerPages) showBook(c *site.Request, v url.Values, faults []ui.Problem) error {
	var fields []ui.Option
	for _, f := range c.Lookup.Procedures.Fields(c.Date()) {
		fields = append(fields, ui.Option{Value: f.ID, Label: c.In(f.Name), Chosen: f.ID == v.Get("field")})
	}
	form := BookForm(c.Lang, fields, v.Get("from"), v.Get("to"))
	form.Back = c.Base() + registersPath
	return c.AskForm(form, faults)
}

func (h *registerPages) bookDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	from, faults := site.TypedDay(c.Lang, v, "from")
	to, more := site.TypedDay(c.Lang, v, "to")
	if faults = append(faults, more...); len(faults) == 0 && to < from {
		faults = ui.FaultAt(c.Lang, "to", "registers.backwards")
	}
	if len(faults) > 0 {
		return h.showBook(c, v, faults)
	}
	id, err := h.press.IssueBook(c.R.Context(), a, v.Get("field"), directory.Period{From: from, To: to}, c.Token(a, v))
	if fault := registerFault(c.Lang, err, "registers.book_empty", printing.MaxBook); fault != "" {
		return h.showBook(c, v, []ui.Problem{{Field: "from", Text: fault}})
	}
	return seeRegister(c, id, err)
}

func seeRegister(c *site.Request, id string, err error) error {
	if err != nil {
		return err
	}
	return c.Redirect(registersPath + "?made=" + id)
}

// registerFault says what the officer can mend; "" for any other error.
func registerFault(l i18n.Lang, err error, empty string, most int64) string {
	switch {
	case errors.Is(err, printing.ErrEmpty):
		return l.T(empty)
	case errors.Is(err, printing.ErrTooMany):
		return l.T("registers.too_many", l.Number(most))
	}
	return ""
}

func (h *registerPages) handOver(c *site.Request, a directory.Account) error {
	return h.showHandOver(c, a, nil, nil)
}

// tickPrefix begins the name of a dossier's tick; its code follows.
const tickPrefix = "dossier-"

func (h *registerPages) showHandOver(c *site.Request, a directory.Account, v url.Values, faults []ui.Problem) error {
	all, err := h.press.Candidates(a, maxCandidates)
	if err != nil {
		return err
	}
	var ticks []ui.Field
	for _, d := range all {
		f := ui.Field{
			Name: tickPrefix + d.Code, Kind: ui.CheckField, Value: v.Get(tickPrefix + d.Code),
			Label: d.Applicant + " – " + d.Code,
			Hint:  c.Short(directory.Procedure{Code: d.ProcedureCode, Name: d.Procedure}),
		}
		if d.LastTaker != "" {
			f.Hint += " · " + c.Lang.T("registers.carried", d.LastTaker)
		}
		if ui.IndexOf(ticks, f.Name) < 0 {
			ticks = append(ticks, f)
		}
	}
	form := HandOverForm(c.Lang, v, ticks)
	form.Back = c.Base() + registersPath
	return c.AskForm(form, faults)
}

func (h *registerPages) handOverDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	in := printing.HandOver{Codes: chosenCodes(v), Taker: input.Line(v.Get("taker")), Note: site.Multiline(v, "note")}
	faults := ui.Overlong(c.Lang, HandOverForm(c.Lang, v, nil).Fields...)
	if in.Taker == "" {
		faults = append(faults, ui.FaultAt(c.Lang, "taker", "registers.no_taker")...)
	}
	if len(faults) > 0 {
		return h.showHandOver(c, a, v, faults)
	}
	id, err := h.press.IssueHandOver(c.R.Context(), a, in, c.Token(a, v))
	if faults, _ := site.FieldFaults(c, err); faults != nil {
		return h.showHandOver(c, a, v, faults)
	}
	if fault := registerFault(c.Lang, err, "registers.no_codes", printing.MaxHandOver); fault != "" {
		return h.showHandOver(c, a, v, []ui.Problem{{Field: "codes", Text: fault}})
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
	sorting.Sort(codes)
	between := func(r rune) bool { return unicode.IsSpace(r) || r == ',' || r == ';' }
	for line := range strings.Lines(v.Get("codes")) {
		codes = append(codes, strings.FieldsFunc(signedqr.CodeIn(line), between)...)
	}
	return codes
}
