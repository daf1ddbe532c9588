package payment

import (
	"cmp"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/node/base/i18n"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/payment/receipt/taxoffice"
	"motcua/node/store/ledger"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// taxPages show the electronic receipts of a day, and their summaries for the tax office.
type taxPages struct {
	made     *site.Downloads
	receipts *payment.Receipts
	reporter *payment.Reporter
}

// section has the receipts of a day, and what waits for the provider or the tax office.
func (h *taxPages) section(
	c *site.Request, a directory.Account, day directory.Date, takings []payment.Taking, out *ui.TillPage,
) error {
	books := chosenBooks(c, h.receipts.Service)
	s, err := h.reporter.Standing()
	all, whole, errAll := books.ReceiptsOf(a, day)
	reports, errReports := books.Reports(a, day)
	gaps, errGaps := books.Gaps()
	pending, errPending := h.receipts.Pending(a, mostPending)
	if err = cmp.Or(err, errAll, errReports, ledger.UnlessDamaged(errGaps), errPending); err != nil {
		return err
	}
	list := receiptList(c, all, s.Provider.Name)
	list.Rows = append(list.Rows, outsideRows(c, takings, all)...)
	if !whole {
		list.Notes = []string{c.Lang.T("takings.part")}
	}
	for _, g := range gaps {
		list.Notes = append(list.Notes, g.Words(c.Lang))
	}
	if !books.AreOwn() {
		out.Lists = []ui.TillList{list, reportList(c, reports)}
		if books.AreWritable() {
			out.Ask = reportForm(c)
		}
		return nil
	}
	out.Warnings, out.Lists = s.Warnings(c.Lang), []ui.TillList{list}
	out.Links = []ui.Link{c.Link("/desk/receipts/setup", "bl.setup")}
	if s.Provider.Name == receipt.Own || len(reports) > 0 {
		out.Lists = append(out.Lists, reportList(c, reports))
	}
	if s.Provider.Name != receipt.Own {
		out.Rows = providerRows(c.Lang, s.Provider)
	}
	if s.NumbersItself() {
		out.Rows = ui.Rows(c.Lang, "bl.next", s.Next)
		out.Ask = reportForm(c)
	}
	if s.NumbersItself() && !s.Gateway {
		out.Lists[1].Notes = []string{c.Lang.T("bl.by_hand")}
	}
	if len(pending) > 0 {
		out.Lists = slices.Insert(out.Lists, 0, pendingList(c, pending, s.Provider.Name))
	}
	return h.warnOfInherited(c, a, out)
}

// warnOfInherited names the closed offices whose summaries wait for this one.
func (h *taxPages) warnOfInherited(c *site.Request, a directory.Account, out *ui.TillPage) error {
	former, err := h.reporter.Former()
	for _, books := range former {
		if !books.AreWritable() {
			continue
		}
		all, err := books.Reports(a, c.Date())
		if err != nil {
			return err
		}
		if slices.ContainsFunc(all, func(r payment.Report) bool { return !r.IsSettled() }) {
			out.Warnings = append(out.Warnings,
				c.Lang.T("bl.warn_inherited", officeName(c, h.reporter.Service, books.Office())))
		}
	}
	return err
}

func reportForm(c *site.Request) *ui.TillForm {
	return &ui.TillForm{
		Text: c.Lang.T("bl.report_text"), Button: c.Lang.T("bl.report"), Action: inBooks(c, c.Base()+"/desk/receipts"),
	}
}

// chosen is the reporter of the books that the address names.
func (h *taxPages) chosen(c *site.Request) *payment.Reporter {
	return h.reporter.For(chosenBooks(c, h.reporter.Service))
}

// mostPending bounds the list of payments whose receipts need something.
const mostPending = 100

func pendingList(c *site.Request, all []receipt.Receipt, now receipt.Provider) ui.TillList {
	out := receiptList(c, all, now)
	if out.Title = c.Lang.T("bl.pending"); len(all) == mostPending {
		out.Notes = []string{c.Lang.T("bl.pending_more", mostPending)}
	}
	return out
}

func providerRows(l i18n.Lang, s payment.ProviderStanding) []ui.Row {
	out := ui.Rows(l, "bl.provider", i18n.Upper(s.Name.Words(l)))
	if s.Code != "" {
		out = append(out, ui.Row{Label: l.T("bl.problem"), Value: s.Code})
	}
	return out
}

func receiptList(c *site.Request, all []receipt.Receipt, now receipt.Provider) ui.TillList {
	l := c.Lang
	out := ui.TillList{
		Title: l.T("bl.of_day"), Empty: l.T("bl.none"),
		Heads: ui.Heads(l, "bl.payer", "takings.receipt", "col.state", "takings.sum"),
	}
	for _, r := range all {
		if r.AtProvider() {
			out.Rows = append(out.Rows, collectionRow(l, c.Base(), r, now))
			continue
		}
		state := ui.Cell{Text: r.Signature(l), Small: strings.Join(r.Remarks(l), " · ")}
		if r.CancelledAt > 0 {
			state.Text = l.T("bl.void")
		}
		out.Rows = append(out.Rows, []ui.Cell{
			{Text: r.Payer.Name, Small: r.Code},
			{Text: r.Name(), URL: c.Base() + receiptPath(r), Small: l.Time(time.UnixMilli(r.At))},
			state, {Text: l.Number(int64(r.Amount)), Small: meansName(l, r.Means)},
		})
	}
	return out
}

// outsideRows lists the takings whose electronic receipt is not among those kept, such as one made elsewhere.
func outsideRows(c *site.Request, takings []payment.Taking, kept []receipt.Receipt) (rows [][]ui.Cell) {
	listed := map[receipt.Ref]bool{}
	for _, r := range kept {
		for _, ref := range append(r.Numbers(), r.Ref) {
			listed[ref] = true
		}
	}

	for _, t := range takings {
		ref, electronic := receipt.RefOf(t.Paid)
		if !electronic || listed[ref] {
			continue
		}

		x := takingRow(c, t)
		rows = append(rows, []ui.Cell{
			{Text: cmp.Or(t.Payer, t.Applicant), Small: t.Code}, {Text: ref.String(), Small: c.Lang.Time(t.At)},
			{Text: c.Lang.T("bl.only_number"), Small: x.Back}, {Text: x.Sum, Small: x.Means},
		})
	}
	return rows
}

func reportList(c *site.Request, all []payment.Report) ui.TillList {
	out := ui.TillList{
		Title: c.Lang.T("bl.summaries"), Empty: c.Lang.T("bl.no_summary"),
		Heads: ui.Heads(c.Lang, "bl.summary", "col.state", "bl.lines"),
	}
	for _, r := range all {
		out.Rows = append(out.Rows, []ui.Cell{
			{Text: r.Name(), URL: inBooks(c, c.Base()+"/desk/summaries/"+r.Name())}, {Text: reportState(c.Lang, r)},
			{Text: strconv.Itoa(len(r.Summary.Lines))},
		})
	}
	return out
}

// isCovered tells whether a summary is never sent, because others had its receipts.
func isCovered(r payment.Report) bool { return r.IsSettled() && r.Status != taxoffice.Accepted }

func reportState(l i18n.Lang, r payment.Report) string {
	switch at := l.Time(time.UnixMilli(r.At)); {
	case r.IsHeld():
		return l.T("bl.summary_held")
	case isCovered(r) && r.By == "":
		return l.T("bl.summary_repeats")
	case isCovered(r):
		return l.T("bl.summary_covered", r.By, at, r.Text)
	case r.By != "":
		return l.T("bl.delivered", r.By, at, r.Text)
	case r.Status == taxoffice.Accepted:
		return l.T("bl.accepted", at, r.Text)
	case r.Status == taxoffice.Refused:
		return l.T("bl.refused", r.Text)
	case r.Status == taxoffice.Received:
		return l.T("bl.received", at)
	case !r.Signed:
		return l.T("bl.unsigned")
	case r.At > 0:
		return l.T("bl.retrying", at)
	}
	return l.T("bl.waiting")
}

func (h *taxPages) report(c *site.Request, a directory.Account) error {
	if _, err := c.Post(); err != nil {
		return err
	}
	if err := h.chosen(c).ReportNow(c.R.Context(), a); err != nil {
		return err
	}
	return c.Redirect(inBooks(c, "/desk/receipts"))
}

func (h *taxPages) summary(c *site.Request, a directory.Account) error {
	return h.showSummary(c, a, nil, nil)
}

func referenceField(l i18n.Lang, value string) ui.Field {
	return ui.Field{
		Name: "reference", Label: l.T("bl.reference"), Hint: l.T("bl.reference_hint"), Kind: ui.TextField,
		Value: value, Max: 100, Optional: true,
	}
}

// deliveryForm asks for the tax office's reference. Only a node with a gateway offers to send the summary again.
func deliveryForm(l i18n.Lang, hasGateway bool, in url.Values) *ui.TillForm {
	reference := referenceField(l, site.Typed(in, "reference"))
	if hasGateway {
		return &ui.TillForm{Button: l.T("bl.settle"), Fields: []ui.Field{reference}}
	}

	reference.Hint = l.T("bl.reference_by_hand")
	return &ui.TillForm{Button: l.T("bl.summary_answered"), Fields: []ui.Field{reference}}
}

// missingPrefix begins the names of the boxes for lines that the tax office lacks.
const missingPrefix = "missing-"

func missingName(line receipt.Line) string {
	return fmt.Sprintf("%s%s-%d-%d", missingPrefix, line.Ref.Series, line.Ref.Number, line.Status)
}

func namesMissing(in url.Values) bool {
	for name := range in {
		if strings.HasPrefix(name, missingPrefix) {
			return true
		}
	}
	return false
}

// heldForm asks what the tax office has of a summary that is held after a loss of data.
func heldForm(l i18n.Lang, r payment.Report, in url.Values) *ui.TillForm {
	reference := referenceField(l, site.Typed(in, "reference"))
	reference.Hint = l.T("bl.summary_held_hint")
	form := &ui.TillForm{
		Text: l.T("bl.summary_held_text"), Button: l.T("bl.summary_answered"), MoreTitle: l.T("bl.summary_missing"),
		Fields: []ui.Field{reference},
	}

	for _, line := range r.Summary.Lines {
		name := missingName(line)
		label := fmt.Sprintf("%s · %s · %s", line.Ref, l.Money(line.Amount), line.Status.Words(l))
		form.More = append(form.More, ui.Field{Name: name, Label: label, Kind: ui.CheckField, Value: in.Get(name)})
	}
	return form
}

func (h *taxPages) showSummary(c *site.Request, a directory.Account, in url.Values, faults []ui.Problem) error {
	books := chosenBooks(c, h.reporter.Service)
	r, err := books.Report(a, c.R.PathValue("name"))
	if err != nil {
		return err
	}
	l, at := c.Lang, c.Base()+"/desk/summaries/"+r.Name()
	out := ui.TillPage{
		Heading: l.T("bl.summary") + " " + r.Name(), Back: c.Base() + "/desk/receipts",
		Buttons: []ui.Link{link(l, "bl.xml", at+"/xml"),
			link(l, "takings.table", at+"/xlsx")},
		Rows: ui.Rows(l,
			"bl.lines", strconv.Itoa(len(r.Summary.Lines)),
			"col.state", reportState(l, r)),
	}
	if r.Status == "" && r.Text != "" {
		out.Rows = append(out.Rows, ui.Row{Label: l.T("bl.problem"), Value: r.Text})
	}
	signable := books.AreWritable() && !r.IsHeld() && !isCovered(r)
	if !r.Signed && !signable {
		out.Buttons = out.Buttons[1:] // it gets no signed file
	}
	out.Back = inBooks(c, out.Back)
	out.Buttons = linksInBooks(c, out.Buttons)
	if !books.AreOwn() {
		out.Text = keeperWords(c, h.reporter.Service, books)
	}
	if books.AreWritable() && r.IsHeld() {
		out.Ask = heldForm(l, r, in)
	} else if books.AreWritable() && !r.IsSettled() {
		s, err := h.reporter.Standing()
		if err != nil {
			return err
		}
		out.Ask = deliveryForm(l, s.Gateway, in)
	}
	return showInBooks(c, out, faults)
}

func (h *taxPages) settle(c *site.Request, a directory.Account) error {
	in, err := c.Post()
	if err != nil {
		return err
	}
	name, reference := c.R.PathValue("name"), site.Typed(in, "reference")
	if faults := ui.Overlong(c.Lang, referenceField(c.Lang, reference)); faults != nil {
		return h.showSummary(c, a, in, faults)
	}

	switch {
	case !namesMissing(in):
		err = h.chosen(c).Settle(c.R.Context(), a, name, reference)
	case reference == "":
		return h.showSummary(c, a, in, ui.FaultAt(c.Lang, "reference", "bl.summary_rest"))
	default:
		missing := func(line receipt.Line) bool { return in.Has(missingName(line)) }
		err = h.chosen(c).SettleExcept(c.R.Context(), a, name, reference, missing)
	}
	if err != nil {
		return err
	}
	return c.Redirect(inBooks(c, "/desk/summaries/"+name))
}

func (h *taxPages) file(c *site.Request, a directory.Account) error {
	books := chosenBooks(c, h.reporter.Service)
	r, err := books.Report(a, c.R.PathValue("name"))
	if err != nil {
		return err
	}
	var b []byte
	format, mediaType := c.R.PathValue("format"), site.WorkbookType
	switch format {
	case "xml":
		mediaType = "application/xml"
		if books.AreWritable() {
			b, err = h.chosen(c).ReportXML(c.R.Context(), r)
		} else {
			b, err = books.SignedReport(r)
		}
	case "xlsx":
		heads, rows := r.Summary.Table()
		b, err = spreadsheet.Table("01-TH-BLĐT", heads, []float64{6, 12, 10, 12, 14, 36, 14, 8, 12, 14, 26, 30, 30}, rows)
	default:
		err = site.ErrNotFound
	}
	if err != nil {
		return err
	}
	return h.made.Send(c, "01-TH-BLDT-"+r.Summary.Issuer.TaxCode+"-"+r.Name()+"."+format, mediaType, b)
}
