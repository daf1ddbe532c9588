package web

import (
	"cmp"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/sheet"
	"motcua/node/ereceipt"
	"motcua/node/page"
	"motcua/node/taxoffice"
	"motcua/node/text"
	"motcua/node/till"
)

// taxPages show the electronic receipts of a day, and their summaries for the tax office.
type taxPages struct {
	made     *madeFiles
	standing *till.Reporter
	receipts *till.Receipts
	reporter *till.Reporter
}

func (h *taxPages) day(c *call, a directory.Account) error {
	out, day := dayPage(c, "bl.title", c.r.URL.Query())
	if out.Problems != nil {
		return c.show(out)
	}
	s, err := h.standing.Standing()
	all, whole, errAll := h.receipts.OfDay(a, day)
	reports, errReports := h.reporter.Reports(a, day)
	if err = cmp.Or(err, errAll, errReports); err != nil {
		return err
	}
	list := receiptList(c, all)
	if !whole {
		list.Notes = []string{c.l.T("takings.part")}
	}
	for _, g := range s.Gaps {
		list.Notes = append(list.Notes, g.Words(c.l))
	}
	out.Warnings, out.Lists = s.Warnings(c.l), []page.TillList{reportList(c, reports), list}
	out.Links = []page.Link{{URL: c.base() + "/desk/receipts/setup", Label: c.l.T("bl.setup")}}
	if s.SetUp {
		out.Rows = []page.Row{{Label: c.l.T("bl.next"), Value: s.Next}}
		out.Ask = &page.TillForm{Text: c.l.T("bl.report_text"), Button: c.l.T("bl.report")}
	}
	if s.SetUp && !s.Gateway {
		out.Lists[0].Notes = []string{c.l.T("bl.by_hand")}
	}
	return showTill(c, out, nil)
}

func receiptList(c *call, all []ereceipt.Receipt) page.TillList {
	l := c.l
	out := page.TillList{
		Title: l.T("bl.of_day"), Empty: l.T("bl.none"),
		Heads: []string{l.T("takings.receipt"), l.T("bl.payer"), l.T("col.state"), l.T("takings.sum")},
	}
	for _, r := range all {
		state := page.TillCell{Text: r.Signature(l), Small: strings.Join(r.Remarks(l), " · ")}
		if r.CancelledAt > 0 {
			state.Text = l.T("bl.void")
		}
		out.Rows = append(out.Rows, []page.TillCell{
			{Text: r.Name(), URL: c.base() + receiptPath(r), Small: l.Time(time.UnixMilli(r.At))},
			{Text: r.Payer.Name, Small: r.Code}, state, {Text: l.Number(int64(r.Amount)), Small: meansName(l, r.Means)},
		})
	}
	return out
}

func reportList(c *call, all []till.Report) page.TillList {
	out := page.TillList{
		Title: c.l.T("bl.summaries"), Empty: c.l.T("bl.no_summary"),
		Heads: []string{c.l.T("bl.summary"), c.l.T("col.state"), c.l.T("bl.lines")},
	}
	for _, r := range all {
		out.Rows = append(out.Rows, []page.TillCell{
			{Text: r.Name(), URL: c.base() + "/desk/summaries/" + r.Name()}, {Text: reportState(c.l, r)},
			{Text: strconv.Itoa(len(r.Summary.Lines))},
		})
	}
	return out
}

func reportState(l text.Lang, r till.Report) string {
	switch at := l.Time(time.UnixMilli(r.At)); {
	case r.By != "":
		return l.T("bl.delivered", r.By, at, r.Text)
	case r.Status == taxoffice.Accepted:
		return l.T("bl.accepted", at, r.Text)
	case r.Status == taxoffice.Refused:
		return l.T("bl.refused", r.Text)
	case !r.Signed:
		return l.T("bl.unsigned")
	case r.At > 0:
		return l.T("bl.retrying", at)
	}
	return l.T("bl.waiting")
}

func (h *taxPages) report(c *call, a directory.Account) error {
	if _, err := c.post(); err != nil {
		return err
	}
	if err := h.reporter.ReportNow(c.r.Context(), a); err != nil {
		return err
	}
	return c.see("/desk/receipts")
}

func (h *taxPages) summary(c *call, a directory.Account) error { return h.showSummary(c, a, "", nil) }

func referenceField(l text.Lang, value string) page.Field {
	return page.Field{
		Name: "reference", Label: l.T("bl.reference"), Hint: l.T("bl.reference_hint"), Kind: page.TextField,
		Value: value, Max: 100, Optional: true,
	}
}

func (h *taxPages) showSummary(c *call, a directory.Account, reference string, faults []page.Problem) error {
	r, err := h.reporter.Report(a, c.r.PathValue("name"))
	if err != nil {
		return err
	}
	l, at := c.l, c.base()+"/desk/summaries/"+r.Name()
	out := page.TillPage{
		Heading: l.T("bl.summary") + " " + r.Name(), Back: c.base() + "/desk/receipts",
		Buttons: []page.Link{{URL: at + "/xml", Label: l.T("bl.xml")},
			{URL: at + "/xlsx", Label: l.T("takings.table")}},
		Rows: []page.Row{
			{Label: l.T("bl.lines"), Value: strconv.Itoa(len(r.Summary.Lines))},
			{Label: l.T("col.state"), Value: reportState(l, r)},
		},
	}
	if r.Status == "" && r.Text != "" {
		out.Rows = append(out.Rows, page.Row{Label: l.T("bl.problem"), Value: r.Text})
	}
	if r.Status != taxoffice.Accepted {
		out.Ask = &page.TillForm{Button: l.T("bl.settle"), Fields: []page.Field{referenceField(l, reference)}}
	}
	return showTill(c, out, faults)
}

func (h *taxPages) settle(c *call, a directory.Account) error {
	in, err := c.post()
	if err != nil {
		return err
	}
	name, reference := c.r.PathValue("name"), typed(in, "reference")
	if faults := page.Overlong(c.l, referenceField(c.l, reference)); faults != nil {
		return h.showSummary(c, a, reference, faults)
	}
	if err := h.reporter.Settle(c.r.Context(), a, name, reference); err != nil {
		return err
	}
	return c.see("/desk/summaries/" + name)
}

func (h *taxPages) file(c *call, a directory.Account) error {
	r, err := h.reporter.Report(a, c.r.PathValue("name"))
	if err != nil {
		return err
	}
	var b []byte
	format, mediaType := c.r.PathValue("format"), workbook
	switch format {
	case "xml":
		mediaType = "application/xml"
		b, err = h.reporter.ReportXML(c.r.Context(), r)
	case "xlsx":
		heads, rows := r.Summary.Table()
		b, err = sheet.Table("01-TH-BLĐT", heads, []float64{6, 12, 10, 12, 14, 36, 14, 8, 12, 14, 26, 30, 30}, rows)
	default:
		err = errNotFound
	}
	if err != nil {
		return err
	}
	return h.made.send(c, "01-TH-BLDT-"+r.Summary.Issuer.TaxCode+"-"+r.Name()+"."+format, mediaType, b)
}
