package oversight

import (
	"cmp"
	"errors"
	"net/url"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/document/layout"
	"motcua/node/document/letterhead"
	"motcua/node/dossier"
	"motcua/node/dossier/indicator"
	"motcua/node/office"
	"motcua/node/oversight/complaint"
	"motcua/node/oversight/statistics"
	"motcua/node/oversight/statistics/periodic"
	"motcua/node/result/outgoing"
	"motcua/node/signing"
	"motcua/node/signing/signer"
	"motcua/node/store/blob"
	signingpages "motcua/node/web/pages/signing"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// reportPages make the periodic report: the head adds remarks to the figures, and signs or prints it.
type reportPages struct {
	numbers    *figurePages
	reports    *periodic.Reports
	ratings    *office.Ratings
	complaints *complaint.Register
}

const reportPath = "/desk/report"

func reportURL(c *site.Request, in statistics.Query) string { return periodURL(c, reportPath, in) }

// reportTabs lead between the two parts of a period's report: its statistics, and the text that the head signs.
func reportTabs(c *site.Request, in statistics.Query, atText bool) ui.Chips {
	period := periodOf(in)
	return ui.Chips{Label: c.Lang.T("periodic.title"), Views: []ui.View{
		{Label: c.Lang.T("figures.title"), URL: figuresURL(c, "", period), N: -1, Here: !atText},
		{Label: c.Lang.T("periodic.make"), URL: reportURL(c, period), N: -1, Here: atText},
	}}
}

// reportForm is one request about the report of a period.
type reportForm struct {
	*site.Request
	*reportPages
	actor  directory.Account
	in     statistics.Query
	typed  url.Values
	unable error // why the actor cannot sign here
}

// write shows the form, or does what its button says. Without a period, the report is of the last whole quarter.
func (h *reportPages) write(c *site.Request, a directory.Account) error {
	if !h.numbers.figures.IsHead(a) {
		return directory.Errorf("report", directory.Denied, "only a signatory of office %s may", c.Here)
	}
	in, faults := present.AskedFigures(c, c.R.URL.Query())
	if len(faults) > 0 {
		return site.ErrNotFound
	}
	role, unable := h.reports.Issuer.Role(c.R.Context(), a)
	if unable == nil && a.SecondFactor() { // as for a decision, and before the PIN is typed
		if sent, err := c.RequireRecent(a, account.SignFresh); sent {
			return err
		}
	}
	typed, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	x := reportForm{
		Request: c, reportPages: h, actor: a, in: periodOf(in), typed: typed, unable: unable,
	}
	if q := c.R.URL.Query(); !q.Has("from") && !q.Has("to") {
		last := indicator.TermOf(c.Date(), indicator.Quarter, 1)
		x.in.From, x.in.To = last.From, last.To
	}
	if typed == nil {
		x.typed = url.Values{"role": {role}, "recipients": {h.reports.Register.Head().Above}}
		return x.show(nil)
	}
	if faults = x.check(); len(faults) == 0 {
		faults, err = reportFault(c, x.do())
	}
	if err != nil || len(faults) == 0 {
		return err
	}
	return x.show(faults)
}

func (x reportForm) signs() bool { return x.typed.Get("do") == "sign" }

func (x reportForm) place() signing.Place { return x.reports.Issuer.Keys.PlaceOf(x.actor.ID) }

// readAt is the time that a report gives for its figures. A key that is elsewhere signs minutes after they were read,
// so the form carries that time through the round. With any other time, the round has no signed file to give.
func (x reportForm) readAt(now time.Time) time.Time {
	if !x.signs() || x.place() == signing.AtNode {
		return now
	}
	at, err := time.Parse(time.RFC3339, x.typed.Get("read"))
	if err == nil && site.Typed(x.typed, site.PINControl) != "" {
		return at
	}
	x.typed.Set("read", now.Format(time.RFC3339))
	return now
}

func (x reportForm) check() (out []ui.Problem) {
	for _, f := range reportFields(x.Lang, x.typed, true) {
		if len([]rune(f.Value)) > f.Max {
			out = append(out, ui.FaultAt(x.Lang, f.Name, "periodic.too_long", f.Label, f.Max)...)
		}
	}
	for _, need := range [][2]string{{"role", "periodic.need_role"}, {site.PINControl, "periodic.need_pin"}} {
		asked := need[0] != site.PINControl || x.place() == signing.AtNode
		if asked && x.signs() && site.Typed(x.typed, need[0]) == "" {
			out = append(out, ui.FaultAt(x.Lang, need[0], need[1])...)
		}
	}
	return out
}

func (x reportForm) do() error {
	keys := x.reports.Issuer.Keys
	if title := letterhead.Block(x.typed.Get("role")); title != keys.TitleOf(x.actor.ID) {
		if err := keys.SetTitle(x.R.Context(), x.actor, x.actor.ID, title); err != nil {
			return err
		}
	}

	made, err := x.compose(true)
	if err != nil {
		return err
	}
	if x.signs() {
		return x.sign(made)
	}
	r, err := x.reports.Draft(made.Report)
	if err != nil {
		return err
	}
	name := r.Title + " " + string(x.in.From) + " " + string(x.in.To)
	if x.typed.Get("do") == "word" {
		b, err := periodic.Word(r)
		if err != nil {
			return err
		}
		return site.SendBytes(x.Request, name+".docx", blob.DOCX, b)
	}
	b, err := periodic.PDF(r)
	if err != nil {
		return err
	}
	return site.SendPDF(x.Request, name+".pdf", b)
}

var errFiguresMoved = errors.New("the figures are not those that were shown")

// sign signs a report if it still says what the page has said.
func (x reportForm) sign(made composed) error {
	if x.unable != nil {
		return x.unable
	}
	if x.typed.Get("seen") != made.seen {
		return errFiguresMoved
	}
	pin := strings.TrimSpace(x.typed.Get(site.PINControl))
	_, err := x.reports.Sign(x.R.Context(), x.actor, made.Report, made.totals, pin, x.Token(x.actor, x.typed))
	if answered, err := signingpages.Await(x.Request, err, reportURL(x.Request, x.in), x.typed); answered || err != nil {
		return err
	}
	return x.RedirectDone(strings.TrimPrefix(reportURL(x.Request, x.in), x.Base()), "report_signed")
}

// reportFault says what the head can mend. Any other error is returned.
func reportFault(c *site.Request, err error) ([]ui.Problem, error) {
	if errors.Is(err, errFiguresMoved) {
		return ui.FaultAt(c.Lang, "", "periodic.moved"), nil
	}
	if why, refused := errors.AsType[signer.Refusal](err); refused {
		return ui.FaultAt(c.Lang, site.PINControl, "signer."+string(why)), nil
	}
	if rule, ok := errors.AsType[*dossier.Rule](err); ok && rule.Code == outgoing.RuleNumber {
		return []ui.Problem{{Field: "number", Text: c.In(rule.Message)}}, nil
	}
	if letter, ok := errors.AsType[layout.MissingLetter](err); ok {
		return ui.FaultAt(c.Lang, "", "periodic.letter", string(rune(letter))), nil
	}
	return nil, err
}

func reportFields(l i18n.Lang, typed url.Values, signs bool) []ui.Field {
	area := func(name, label string, most int) ui.Field {
		return ui.Field{
			Name: name, Label: l.T(label), Kind: ui.AreaField, Value: site.Multiline(typed, name), Max: most, Optional: true,
		}
	}
	out := []ui.Field{
		area("remarks", "periodic.remarks", 4000), area("plans", "periodic.plans", 4000),
		area("recipients", "periodic.recipients", 600), area("role", "periodic.role", 120),
		{Name: "number", Label: l.T("periodic.number"), Kind: ui.TextField, Value: site.Typed(typed, "number"), Max: 40},
	}
	out[3].Hint = l.T("holder.role_how")
	out[3].Optional, out[4].Optional = false, true
	if signs {
		out = append(out, ui.Field{
			Name: site.PINControl, Label: l.T("periodic.pin"), Kind: ui.PassField, Max: 64, Auto: "one-time-code",
		})
	}
	return out
}

func (x reportForm) show(faults []ui.Problem) error {
	r, err := x.compose(false)
	if err != nil {
		return err
	}
	c := x.Request
	out := Report{
		Form: site.NewForm(faults...), Action: reportURL(c, x.in), Signs: x.unable == nil,
		Terms:   termsOf(c, x.in, func(in statistics.Query) string { return reportURL(c, in) }),
		Subject: r.Subject, Notes: r.notes, Seen: r.seen, Tabs: reportTabs(c, x.in, true),
		Fields: ui.Beside(reportFields(c.Lang, x.typed, x.unable == nil), faults),
	}
	if out.Signs {
		pin := ui.Named(out.Fields, site.PINControl)
		*pin = signingpages.KeyField(c.Lang, x.place(), *pin)
	}
	for _, l := range r.Lines {
		out.Text = append(out.Text, ReportLine{l.Label, l.Text, l.Style == resulttemplate.Heading})
	}
	if out.Hint, err = x.signingHint(r.Title); err != nil {
		return err
	}
	if out.Signed, err = x.signedTable(); err != nil {
		return err
	}
	c.OwnPath = strings.TrimPrefix(out.Action, c.Base())
	return c.Show(out)
}

func (x reportForm) signingHint(title string) (string, error) {
	clerk, err := x.reports.HasClerk()
	next, errNext := x.reports.Register.Next(title)
	switch err = cmp.Or(err, errNext); {
	case errors.Is(x.unable, signer.ErrNotSetUp):
		return x.Lang.T("periodic.by_hand"), err
	case x.unable != nil:
		return x.Lang.T("signer."+string(signer.RefusalOf(x.unable))) + " " + x.Lang.T("periodic.by_hand"), err
	case clerk:
		return x.Lang.T("periodic.by_clerk"), err
	}
	return x.Lang.T("periodic.next_number", next), err
}

func (x reportForm) signedTable() (ui.Table, error) {
	all, err := x.reports.List(x.actor)
	out := ui.Table{Heads: ui.Heads(x.Lang, "periodic.menu", "periodic.number", "periodic.signed_by")}
	for _, s := range all {
		out.Rows = append(out.Rows, ui.TableRow{Cells: []ui.Cell{
			{Text: s.Title, URL: x.Base() + reportPath + "/" + s.ID}, {Text: cmp.Or(s.Number, "–")},
			{Text: s.Signatory + ", " + x.Lang.Time(time.UnixMilli(s.At))},
		}})
	}
	return out, err
}

// signed sends a report as it was signed.
func (h *reportPages) signed(c *site.Request, a directory.Account) error {
	s, file, err := h.reports.File(a, c.R.PathValue("id"))
	if err != nil {
		return err
	}
	return site.SendPDF(c, strings.ReplaceAll(s.Title, "/", "-")+".pdf", file)
}
