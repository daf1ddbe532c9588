package payment

import (
	"cmp"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/dossier"
	"motcua/node/payment"
	"motcua/node/records/selfaudit/money"
	"motcua/node/store/countersign"
	"motcua/node/store/ledger"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// cashPages close a cashier's day and hand the cash over.
type cashPages struct {
	cash  *payment.Cash
	money money.Service
}

// forgottenDays is how far back cash that was not closed is looked for: over Tết.
const forgottenDays = 10

// dayPage begins a page about the day that is asked for, today as a rule.
func dayPage(c *site.Request, title string, in url.Values) (ui.TillPage, directory.Date) {
	out, day := ui.TillPage{Heading: c.Lang.T(title)}, c.Date()
	if site.Typed(in, "day") != "" {
		day, out.Problems = site.TypedDay(c.Lang, in, "day")
	}
	f := ui.DayField(c.Lang, "day", "bl.day", cmp.Or(in.Get("day"), c.Lang.Day(day)))
	f.Hint = ""
	out.Query = ui.Beside([]ui.Field{f}, out.Problems)
	return out, day
}

// ruleFaults puts a refusal beside its field. It is nil for any other error, and for a rule without a field.
func ruleFaults(c *site.Request, err error, fields map[dossier.RuleCode]string) []ui.Problem {
	if r, ok := errors.AsType[*dossier.Rule](err); ok &&
		(fields[r.Code] != "" || r.Code == countersign.RuleSecondOfficer) {
		return []ui.Problem{{Field: fields[r.Code], Text: c.In(r.Message)}}
	}
	return nil
}

var cashFields = map[dossier.RuleCode]string{
	dossier.RuleAmount: "counted", dossier.RuleReason: "reason", dossier.RuleAddressee: "to",
}

// section has the closings of a day, and the form for the reader's own.
func (h *cashPages) section(
	c *site.Request, a directory.Account, day directory.Date, in url.Values, out *ui.TillPage,
) error {
	books := chosenBooks(c, h.cash.Service)
	closed, open, err := books.CashOf(a, day)
	if err != nil {
		return err
	}
	cleared, err := books.Clearance(day)
	if err != nil {
		return err
	}

	out.Text = c.Lang.T("cash.nothing")
	out.Lists = []ui.TillList{closingList(c, append(closed, open...), cleared)}
	h.addClearance(c, a, cleared, out)
	if err := addCountersignatures(c, books, day, &out.Lists[0]); err != nil {
		return err
	}
	if h.money.MaySee(a) {
		out.Links = append(out.Links, c.Link(money.Page, "money.title"))
	}
	if !books.AreOwn() {
		out.Text = ""
		return nil
	}
	for _, x := range open {
		if x.Cashier == a.ID {
			out.Text, out.Rows, out.Ask = "", closingRows(c.Lang, x), closeForm(c.Lang, x, in)
			out.Ask.Action = c.Base() + "/desk/cash"
		}
	}
	out.Warnings, err = h.forgotten(c, a, day)
	return err
}

// forgotten names who has not closed one of the days before a day.
func (h *cashPages) forgotten(c *site.Request, a directory.Account, day directory.Date) (out []string, _ error) {
	for range forgottenDays {
		day = day.AddDays(-1)
		if cleared, err := h.cash.Books("").Clearance(day); err != nil || cleared.At > 0 {
			return out, err
		}
		_, open, err := h.cash.Day(a, day)
		for _, x := range open {
			out = append(out, c.Lang.T("cash.forgotten", x.By, c.Lang.Day(day)))
		}
		if err = ledger.UnlessDamaged(err); err != nil {
			return nil, err
		}
	}
	return out, nil
}

func closingList(c *site.Request, all []payment.Closing, cleared payment.Clearance) ui.TillList {
	out := ui.TillList{
		Title: c.Lang.T("cash.all"), Empty: c.Lang.T("takings.none"),
		Heads: ui.Heads(c.Lang, "takings.by", "col.state", "cash.booked"),
	}
	for _, x := range all {
		state := ui.Cell{Text: c.Lang.T("cash.open")}
		if cleared.At > 0 {
			state.Text = c.Lang.T("cash.accounted")
		}
		if x.Number > 0 {
			state = ui.Cell{
				Text: c.Lang.T("cash.one", x.Name()), URL: inBooks(c, c.Base()+"/desk/cash/"+x.Name()),
				Small: c.Lang.T("cash.waits", x.To),
			}
		}
		if x.Taken.At > 0 {
			state.Small = c.Lang.T("cash.taken") + ": " + x.Taken.By
		}
		if len(x.Twins) > 0 {
			state.Small += " · " + c.Lang.T("cash.without", strings.Join(x.Twins, ", "))
		}
		booked := ui.Cell{Text: dongWords(c.Lang, x.Sum(dossier.Cash)-x.Repeated)}
		out.Rows = append(out.Rows, []ui.Cell{{Text: x.By}, state, booked})
	}
	return out
}

func closingRows(l i18n.Lang, x payment.Closing) (out []ui.Row) {
	for _, f := range x.Facts(l) {
		out = append(out, ui.Row{Label: f[0], Value: f[1]})
	}
	return out
}

func countFields(l i18n.Lang, in url.Values) []ui.Field {
	return []ui.Field{
		{Name: "counted", Label: l.T("cash.counted"), Kind: ui.NumberField, Value: in.Get("counted"), Width: "m",
			Auto: "off", Focus: true},
		{Name: "reason", Label: l.T("cash.reason"), Kind: ui.TextField, Value: in.Get("reason"), Max: 500,
			Optional: true},
	}
}

func receiverField(l i18n.Lang, in url.Values) ui.Field {
	return ui.Field{Name: "to", Label: l.T("cash.to"), Kind: ui.TextField, Value: in.Get("to"), Max: 100}
}

func closeForm(l i18n.Lang, x payment.Closing, in url.Values) *ui.TillForm {
	f := &ui.TillForm{
		Text: l.T("cash.close_text"), Button: l.T("cash.close"), MoreTitle: l.T("cash.by_notes"),
		Hidden: []ui.Row{{Label: "day", Value: l.Day(x.Day)},
			{Label: "entries", Value: strconv.Itoa(len(x.Entries))}},
		Fields: slices.Insert(countFields(l, in), 1, receiverField(l, in)),
	}
	for _, value := range payment.Banknotes() {
		name := fmt.Sprint("note-", value)
		f.More = append(f.More, ui.Field{
			Name: name, Label: l.Money(value), Kind: ui.NumberField, Value: in.Get(name), Width: "s", Auto: "off",
		})
	}
	return f
}

// typedCash reads an amount, or the banknotes, or both.
func typedCash(l i18n.Lang, in url.Values) (payment.Count, []ui.Problem) {
	out := payment.Count{Reason: site.Typed(in, "reason"), Notes: map[uint64]uint64{}}
	faults := ui.Overlong(l, append(countFields(l, in), receiverField(l, in))...)
	for _, value := range payment.Banknotes() {
		name := fmt.Sprint("note-", value)
		if n, ok := input.Whole(in.Get(name)); ok && n >= 0 && n <= tariff.MaxCount {
			out.Notes[value] = uint64(n)
		} else if site.Typed(in, name) != "" {
			faults = append(faults, ui.FaultAt(l, name, "till.count")...)
		}
	}
	var ok bool
	if site.Typed(in, "counted") == "" && len(out.Notes) > 0 {
		out.Amount = out.InNotes()
	} else if out.Amount, ok = site.TypedMoney(in, "counted"); !ok {
		faults = append(faults, ui.FaultAt(l, "counted", "fault.money")...)
	}
	return out, faults
}

func (h *takingsPages) close(c *site.Request, a directory.Account) error {
	in, err := c.Post()
	if err != nil {
		return err
	}
	p, day := dayPage(c, "cash.title", in)
	count, faults := typedCash(c.Lang, in)
	if len(faults)+len(p.Problems) > 0 {
		return h.show(c, a, in, faults)
	}
	seen, _ := strconv.Atoi(in.Get("entries"))
	handing := payment.Handing{Day: day, Entries: seen, Count: count, To: site.Typed(in, "to")}
	name, err := h.cash.cash.Close(c.R.Context(), a, handing, c.Token(a, in))
	if faults := ruleFaults(c, err, cashFields); faults != nil {
		return h.show(c, a, in, faults)
	}
	if err != nil {
		return err
	}
	return c.Redirect("/desk/cash/" + name)
}

func (h *cashPages) closing(c *site.Request, a directory.Account) error {
	return h.showClosing(c, a, nil, nil)
}

func (h *cashPages) showClosing(c *site.Request, a directory.Account, in url.Values, faults []ui.Problem) error {
	books := chosenBooks(c, h.cash.Service)
	x, err := books.Closing(a, c.R.PathValue("name"))
	if err != nil {
		return err
	}
	out := ui.TillPage{
		Heading: c.Lang.T("cash.one", x.Name()), Back: c.Base() + "/desk/cash?day=" + url.QueryEscape(c.Lang.Day(x.Day)),
		Rows: closingRows(c.Lang, x), Buttons: paperButtons(c.Lang, c.Base()+"/desk/cash/"+x.Name()),
	}
	out.Back = inBooks(c, out.Back)
	out.Buttons = linksInBooks(c, out.Buttons)
	if len(x.Twins) > 0 {
		out.Warnings = []string{c.Lang.T("cash.repeats", strings.Join(x.Twins, ", "))}
	}
	switch {
	case !books.AreOwn():
		out.Text = keeperWords(c, h.cash.Service, books)
	case x.Taken.At > 0:
	case x.Cashier == a.ID:
		out.Text = c.Lang.T("cash.closed_text")
	default:
		out.Ask = &ui.TillForm{Title: c.Lang.T("cash.take"), Button: c.Lang.T("cash.take"), Fields: countFields(c.Lang, in)}
	}
	return site.ShowTill(c, out, faults)
}

func paperButtons(l i18n.Lang, at string) []ui.Link {
	return []ui.Link{link(l, "bl.a4", at+"/pdf"), link(l, "bl.roll", at+"/pdf?paper=80")}
}

func (h *cashPages) takeOver(c *site.Request, a directory.Account) error {
	in, err := c.Post()
	if err != nil {
		return err
	}
	count, faults := typedCash(c.Lang, in)
	if len(faults) == 0 {
		err = h.cash.TakeOver(c.R.Context(), a, c.R.PathValue("name"), count)
		faults = ruleFaults(c, err, cashFields)
	}
	if len(faults) > 0 {
		return h.showClosing(c, a, in, faults)
	}
	if err != nil {
		return err
	}
	return c.Redirect("/desk/cash/" + c.R.PathValue("name"))
}

func (h *cashPages) sheet(c *site.Request, a directory.Account) error {
	x, err := chosenBooks(c, h.cash.Service).Closing(a, c.R.PathValue("name"))
	paper, ok := layout.ParsePaper(c.Param("paper"))
	if err != nil || !ok {
		return cmp.Or(err, error(site.ErrNotFound))
	}
	b, err := h.cash.PDF(c.R.Context(), x, paper)
	if err != nil {
		return err
	}
	return site.SendPDF(c, "ban-giao-tien-"+x.Name()+".pdf", b)
}
