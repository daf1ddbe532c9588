package web

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/tariff"
	"motcua/node/dossier"
	"motcua/node/ledger"
	"motcua/node/page"
	"motcua/node/printout"
	"motcua/node/text"
	"motcua/node/till"
)

// cashPages close a cashier's day and hand the cash over.
type cashPages struct {
	cash *till.Cash
}

// forgottenDays is how far back cash that was not closed is looked for: over Tết.
const forgottenDays = 10

// dayPage begins a page about the day that is asked for, today as a rule.
func dayPage(c *call, title string, in url.Values) (page.TillPage, directory.Date) {
	out, day := page.TillPage{Heading: c.l.T(title), Back: c.base() + "/desk/takings"}, c.date()
	if typed(in, "day") != "" {
		day, out.Problems = typedDay(c.l, in, "day")
	}
	f := page.DayField(c.l, "day", "bl.day", cmp.Or(in.Get("day"), c.l.Day(day)))
	f.Hint = ""
	out.Query = page.Beside([]page.Field{f}, out.Problems)
	return out, day
}

// showTill shows a page with the faults of its form.
func showTill(c *call, p page.TillPage, faults []page.Problem) error {
	if f := p.Ask; f != nil {
		p.Form = page.Form{Once: newOnce(), Problems: faults}
		f.Action = c.r.URL.EscapedPath()
		f.Fields, f.More = page.Beside(f.Fields, faults), page.Beside(f.More, faults)
	}
	return c.show(p)
}

// ruleFaults puts a refusal beside its field. It is nil for any other error, and for a rule without a field.
func ruleFaults(c *call, err error, fields map[dossier.RuleCode]string) []page.Problem {
	if r, ok := errors.AsType[*dossier.Rule](err); ok && fields[r.Code] != "" {
		return []page.Problem{{Field: fields[r.Code], Text: c.in(r.Message)}}
	}
	return nil
}

var cashFields = map[dossier.RuleCode]string{
	dossier.RuleAmount: "counted", dossier.RuleReason: "reason", dossier.RuleAddressee: "to",
}

func (h *cashPages) day(c *call, a directory.Account) error {
	return h.showDay(c, a, c.r.URL.Query(), nil)
}

func (h *cashPages) showDay(c *call, a directory.Account, in url.Values, faults []page.Problem) error {
	out, day := dayPage(c, "cash.title", in)
	if out.Problems != nil {
		return c.show(out)
	}
	closed, open, err := h.cash.Day(a, day)
	if err != nil {
		return err
	}
	out.Text, out.Lists = c.l.T("cash.nothing"), []page.TillList{closingList(c, append(closed, open...))}
	for _, x := range open {
		if x.Cashier == a.ID {
			out.Text, out.Rows, out.Ask = "", closingRows(c.l, x), closeForm(c.l, x, in)
		}
	}
	if out.Warnings, err = h.forgotten(c, a, day); err != nil {
		return err
	}
	return showTill(c, out, faults)
}

// forgotten names who has not closed one of the days before a day.
func (h *cashPages) forgotten(c *call, a directory.Account, day directory.Date) (out []string, _ error) {
	for range forgottenDays {
		day = day.AddDays(-1)
		_, open, err := h.cash.Day(a, day)
		for _, x := range open {
			out = append(out, c.l.T("cash.forgotten", x.By, c.l.Day(day)))
		}
		if err = ledger.UnlessDamaged(err); err != nil {
			return nil, err
		}
	}
	return out, nil
}

func closingList(c *call, all []till.Closing) page.TillList {
	out := page.TillList{
		Title: c.l.T("cash.all"), Empty: c.l.T("takings.none"),
		Heads: []string{c.l.T("takings.by"), c.l.T("col.state"), c.l.T("cash.booked")},
	}
	for _, x := range all {
		state := page.TillCell{Text: c.l.T("cash.open")}
		if x.Number > 0 {
			state = page.TillCell{
				Text: c.l.T("cash.one", x.Name()), URL: c.base() + "/desk/cash/" + x.Name(),
				Small: c.l.T("cash.waits", x.To),
			}
		}
		if x.Taken.At > 0 {
			state.Small = c.l.T("cash.taken") + ": " + x.Taken.By
		}
		out.Rows = append(out.Rows, []page.TillCell{{Text: x.By}, state, {Text: dongWords(c.l, x.Sum(dossier.Cash))}})
	}
	return out
}

func closingRows(l text.Lang, x till.Closing) (out []page.Row) {
	for _, f := range x.Facts(l) {
		out = append(out, page.Row{Label: f[0], Value: f[1]})
	}
	return out
}

func countFields(l text.Lang, in url.Values) []page.Field {
	return []page.Field{
		{Name: "counted", Label: l.T("cash.counted"), Kind: page.NumberField, Value: in.Get("counted"), Width: "m",
			Auto: "off", Focus: true},
		{Name: "reason", Label: l.T("cash.reason"), Kind: page.TextField, Value: in.Get("reason"), Max: 500,
			Optional: true},
	}
}

func receiverField(l text.Lang, in url.Values) page.Field {
	return page.Field{Name: "to", Label: l.T("cash.to"), Kind: page.TextField, Value: in.Get("to"), Max: 100}
}

func closeForm(l text.Lang, x till.Closing, in url.Values) *page.TillForm {
	f := &page.TillForm{
		Text: l.T("cash.close_text"), Button: l.T("cash.close"), MoreTitle: l.T("cash.by_notes"),
		Hidden: []page.Row{{Label: "day", Value: l.Day(x.Day)},
			{Label: "entries", Value: strconv.Itoa(len(x.Entries))}},
		Fields: slices.Insert(countFields(l, in), 1, receiverField(l, in)),
	}
	for _, value := range till.Banknotes() {
		name := fmt.Sprint("note-", value)
		f.More = append(f.More, page.Field{
			Name: name, Label: l.Money(value), Kind: page.NumberField, Value: in.Get(name), Width: "s", Auto: "off",
		})
	}
	return f
}

// typedCash reads an amount, or the banknotes, or both.
func typedCash(l text.Lang, in url.Values) (till.Count, []page.Problem) {
	out := till.Count{Reason: typed(in, "reason"), Notes: map[uint64]uint64{}}
	faults := page.Overlong(l, append(countFields(l, in), receiverField(l, in))...)
	for _, value := range till.Banknotes() {
		name := fmt.Sprint("note-", value)
		if n, ok := input.Whole(in.Get(name)); ok && n >= 0 && n <= tariff.MaxCount {
			out.Notes[value] = uint64(n)
		} else if typed(in, name) != "" {
			faults = append(faults, page.Problem{Field: name, Text: l.T("till.count")})
		}
	}
	var ok bool
	if typed(in, "counted") == "" && len(out.Notes) > 0 {
		out.Amount = out.InNotes()
	} else if out.Amount, ok = typedMoney(in, "counted"); !ok {
		faults = append(faults, page.Problem{Field: "counted", Text: l.T("fault.money")})
	}
	return out, faults
}

func (h *cashPages) close(c *call, a directory.Account) error {
	in, err := c.post()
	if err != nil {
		return err
	}
	p, day := dayPage(c, "cash.title", in)
	count, faults := typedCash(c.l, in)
	if len(faults)+len(p.Problems) > 0 {
		return h.showDay(c, a, in, faults)
	}
	seen, _ := strconv.Atoi(in.Get("entries"))
	handing := till.Handing{Day: day, Entries: seen, Count: count, To: typed(in, "to")}
	name, err := h.cash.Close(c.r.Context(), a, handing, c.token(a, in))
	if faults := ruleFaults(c, err, cashFields); faults != nil {
		return h.showDay(c, a, in, faults)
	}
	if err != nil {
		return err
	}
	return c.see("/desk/cash/" + name)
}

func (h *cashPages) closing(c *call, a directory.Account) error { return h.showClosing(c, a, nil, nil) }

func (h *cashPages) showClosing(c *call, a directory.Account, in url.Values, faults []page.Problem) error {
	x, err := h.cash.Closing(a, c.r.PathValue("name"))
	if err != nil {
		return err
	}
	out := page.TillPage{
		Heading: c.l.T("cash.one", x.Name()), Back: c.base() + "/desk/cash?day=" + url.QueryEscape(c.l.Day(x.Day)),
		Rows: closingRows(c.l, x), Buttons: paperButtons(c.l, c.base()+"/desk/cash/"+x.Name()),
	}
	switch {
	case x.Taken.At > 0:
	case x.Cashier == a.ID:
		out.Text = c.l.T("cash.closed_text")
	default:
		out.Ask = &page.TillForm{Title: c.l.T("cash.take"), Button: c.l.T("cash.take"), Fields: countFields(c.l, in)}
	}
	return showTill(c, out, faults)
}

func paperButtons(l text.Lang, at string) []page.Link {
	return []page.Link{{URL: at + "/pdf", Label: l.T("bl.a4")}, {URL: at + "/pdf?paper=80", Label: l.T("bl.roll")}}
}

func (h *cashPages) takeOver(c *call, a directory.Account) error {
	in, err := c.post()
	if err != nil {
		return err
	}
	count, faults := typedCash(c.l, in)
	if len(faults) == 0 {
		err = h.cash.TakeOver(c.r.Context(), a, c.r.PathValue("name"), count)
		faults = ruleFaults(c, err, cashFields)
	}
	if len(faults) > 0 {
		return h.showClosing(c, a, in, faults)
	}
	if err != nil {
		return err
	}
	return c.see("/desk/cash/" + c.r.PathValue("name"))
}

func (h *cashPages) sheet(c *call, a directory.Account) error {
	x, err := h.cash.Closing(a, c.r.PathValue("name"))
	paper, ok := printout.ParsePaper(c.r.URL.Query().Get("paper"))
	if err != nil || !ok {
		return cmp.Or(err, error(errNotFound))
	}
	b, err := h.cash.PDF(c.r.Context(), x, paper)
	if err != nil {
		return err
	}
	return sendPDF(c, "ban-giao-tien-"+x.Name()+".pdf", b)
}
