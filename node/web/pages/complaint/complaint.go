package complaint

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/base/i18n"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/oversight/complaint"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/quota"
	"motcua/node/web/pages/account"
	"motcua/node/web/pages/oversight"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// complaintPages take feedback and complaints from anybody, and let those who lead an office answer.
type complaintPages struct {
	looks    *ledger.Looks
	codes    *account.CodePages
	quota    *quota.Quota
	made     *site.Downloads
	auth     *site.Auth
	ledger   *ledger.Ledger
	limiter  *session.Limiter
	register *complaint.Register
	raised   *oversight.EscalationPages
}

const (
	complaintsPath     = "/complaints"
	deskComplaintsPath = "/desk/complaints"
)

// kindHint says what a kind of case is for, and how long it takes.
func (h *complaintPages) kindHint(c *site.Request, k complaint.Kind) string {
	limits, _ := h.register.Limits(k, c.Date()) // filing reports an annex that cannot be read
	if k == complaint.Feedback {
		return c.Lang.T("complaint.is_feedback", c.Lang.Limit(limits.Answer))
	}
	return c.Lang.T("complaint.is_complaint", c.Lang.Limit(limits.Examine), c.Lang.Limit(limits.Answer))
}

func caseKind(l i18n.Lang, k complaint.Kind) string { return l.T("complaint.kind." + string(k)) }

// home says how to complain, and asks for the code of a case.
func (h *complaintPages) home(c *site.Request) error {
	if c.R.Method != http.MethodPost {
		return h.showHome(c, "", "")
	}
	v, err := c.Post()
	if err != nil {
		return err
	}
	if code, _, ok := complaint.ParseCode(signedqr.CodeIn(site.Typed(v, "code"))); ok {
		return c.Redirect(complaintsPath + "/" + code)
	}
	return h.showHome(c, v.Get("code"), "complaint.unknown")
}

func (h *complaintPages) showHome(c *site.Request, code, fault string) error {
	l, at := c.Lang, c.Base()+complaintsPath
	out := ui.Docket{
		Form: site.NewForm(), Heading: l.T("complaint.title"), Text: l.T("complaint.lead"),
		Buttons: []ui.Link{{URL: at + "/new", Label: l.T("complaint.write")}},
	}
	for _, k := range []complaint.Kind{complaint.Feedback, complaint.Complaint} {
		out.Rows = append(out.Rows, ui.Row{Label: caseKind(l, k), Value: h.kindHint(c, k)})
	}
	if fault != "" {
		out.Problems = ui.FaultAt(l, "code", fault)
	}
	field := ui.Field{Name: "code", Label: l.T("complaint.code"), Hint: l.T("complaint.code_ex"), Value: code}
	out.Ask = &ui.TillForm{
		Title: l.T("complaint.look"), Action: at, Button: l.T("takings.show"),
		Fields: ui.Beside([]ui.Field{field}, out.Problems),
	}
	if who, ok := h.auth.SignedIn(c); ok {
		mine, err := h.register.Mine(who.ID)
		if err != nil {
			return err
		}
		out.List, out.Pages = caseList(c, "complaint.mine", complaintsPath, mine)
	}
	return c.Show(out)
}

// found finds the case of the address for whoever has its code.
func (h *complaintPages) found(next func(c *site.Request, k complaint.Case, fresh bool) error) site.Handler {
	return func(c *site.Request) error {
		h.auth.Greet(c)
		code := c.R.PathValue("case")
		if h.limiter.Ask(c.Address()) > 0 {
			return h.showHome(c, code, "fault.too_many")
		}
		k, fresh, err := h.register.Find(c.R.Context(), code)
		switch {
		case err == nil:
			return next(c, k, fresh)
		case directory.CodeOf(err) == directory.NotFound:
			c.Status = http.StatusNotFound
			return h.showHome(c, code, "complaint.unknown")
		case directory.CodeOf(err) == directory.NoLeader:
			c.Status = http.StatusServiceUnavailable
			return h.showHome(c, code, "complaint.cut")
		}
		return err
	}
}

func (h *complaintPages) show(c *site.Request, k complaint.Case, fresh bool) error {
	out, at := h.docket(c, k), c.Base()+complaintsPath
	out.Back = at
	if k.Open() {
		out.Text = c.Lang.T("complaint.keep")
	} else if out.Quote.Label != "" {
		out.Quote.Value += "\n" + c.Lang.T("complaint.further."+string(k.Kind))
	}
	if !fresh && k.Open() {
		out.Warnings = []string{c.Lang.T("complaint.stale", officeName(c, k.Holder()))}
	}
	out.Warnings = append(out.Warnings, h.raised.OfComplaint(c, k)...)
	for _, a := range complaint.SendersActs() {
		if k.Takes(a) {
			out.Buttons = append(out.Buttons, caseButton(c, complaintsPath, k, a))
		}
	}
	if k.GoesFurther(c.Now()) {
		out.Buttons = append(out.Buttons,
			ui.Link{URL: at + "/new?after=" + k.Code, Label: c.Lang.T("complaint.go_above")})
	}
	return c.Show(out)
}

func officeName(c *site.Request, office string) string {
	return c.Lookup.OfficeName(c, directory.OfficeCode(office))
}

func caseButton(c *site.Request, below string, k complaint.Case, a complaint.Act) ui.Link {
	return c.Link(below+"/"+k.Code+"/"+string(a), "complaint.do."+string(a))
}

func caseTag(c *site.Request, k complaint.Case) ui.Tag {
	last := cmp.Or(k.End(), k.Entries[len(k.Entries)-1]).Act
	tones := map[complaint.Act]i18n.Tone{
		complaint.Answer: i18n.Good, complaint.AskMore: i18n.Wait, complaint.Decline: i18n.Bad,
		complaint.Withdraw: i18n.Quiet,
	}
	if k.Suspended() {
		return site.Tag(c.Lang, "complaint.did.suspend", i18n.Wait)
	}
	if k.Overdue(c.Now()) {
		return site.Tag(c.Lang, "complaint.late", i18n.Bad)
	}
	return site.Tag(c.Lang, "complaint.did."+string(last), cmp.Or(tones[last], i18n.Info))
}

// docket is what sender and office both see of a case.
func (h *complaintPages) docket(c *site.Request, k complaint.Case) ui.Docket {
	l, at, first := c.Lang, c.Base()+complaintsPath+"/", k.Entries[0]
	holder := c.Lookup.Contact(c, directory.OfficeCode(k.Holder()))
	limits, _ := h.register.Limits(k.Kind, directory.DateOf(env.Millis(first.At)))
	out := ui.Docket{Heading: caseKind(l, k.Kind), Code: k.Code, Tag: caseTag(c, k)}
	out.Rows = present.FilledRows(l,
		"label.office", i18n.Address(officeName(c, k.Holder()), c.In(holder.Address), holder.Phone),
		"label.dossier", k.Dossier, "complaint.matter", first.Text)
	if k.Suspended() {
		out.Rows = append(out.Rows, ui.Row{Label: l.T("complaint.due"), Value: l.T("complaint.suspended")})
	} else if k.Open() {
		out.Due = c.Due(k.Due(), []string{l.T("complaint.basis") + ": " + limits.Basis}, true)
		if out.Due.Label = k.DueLabel(l); limits.Ask.Amount > 0 {
			out.Due.Lines = append(out.Due.Lines,
				l.T("complaint.early_limits", l.Limit(limits.Examine), l.Limit(limits.Ask)))
		}
	}
	out.Quote = lastLetter(c, k)
	for n, e := range k.Entries {
		out.History = append(out.History, h.step(c, e))
		if label := e.Title(l); e.Act.HasLetter() {
			if n == 0 {
				label = l.T("letter.complaint_receipt")
			}
			out.Links = append(out.Links,
				ui.Link{URL: at + k.Code + "/letters/" + strconv.Itoa(n), Label: label + " (PDF)"})
		}
	}
	if k.Earlier != "" {
		out.Links = append(out.Links, ui.Link{URL: at + url.PathEscape(k.Earlier), Label: l.T("complaint.earlier")})
	}
	return out
}

func (h *complaintPages) step(c *site.Request, e complaint.Entry) ui.Step {
	s := ui.Step{Title: e.Title(c.Lang), Where: officeName(c, e.Office), At: env.Millis(e.At), By: e.By}
	if e.To != "" {
		s.Title += ": " + officeName(c, e.To)
	}
	if e.Late {
		s.Title += " (" + i18n.Lower(c.Lang.T("complaint.late")) + ")"
	}
	if e.Act != complaint.File {
		s.Note = e.Text
	}
	return s
}

func (h *complaintPages) letter(c *site.Request, k complaint.Case, _ bool) error {
	n, err := strconv.Atoi(c.R.PathValue("n"))
	if err != nil {
		return site.ErrNotFound
	}
	f, err := h.register.Print(c.R.Context(), k, n)
	if err != nil {
		return err
	}
	return site.SendPDF(c, f.Name, f.Bytes)
}

func (h *complaintPages) say(c *site.Request, k complaint.Case, _ bool) error {
	a := complaint.Act(c.R.PathValue("act"))
	if !slices.Contains(complaint.SendersActs(), a) {
		return site.ErrNotFound
	}
	return actOnCase(c, k, a, complaintsPath, "complaint_word", func(e complaint.Entry, v url.Values) error {
		return h.register.Say(c.R.Context(), k.Code, a, e.Text, k.Code+"/"+c.Once(v))
	})
}

// actOnCase shows the form of an act, or does the act and leads back to the case.
func actOnCase(
	c *site.Request, k complaint.Case, a complaint.Act, below, done string, do func(complaint.Entry, url.Values) error,
) error {
	back, label := below+"/"+k.Code, caseButton(c, below, k, a).Label
	ask := ui.Ask{
		Heading: label, Text: caseKind(c.Lang, k.Kind) + " " + k.Code, Button: c.Lang.T("complaint.send"),
		Back: c.Base() + back, Help: c.Lang.T("complaint.matter") + ": " + k.Entries[0].Text,
		Danger: a == complaint.Withdraw || a == complaint.Decline, Fields: caseActFields(c, k, a, nil),
	}
	if c.R.Method != http.MethodPost {
		return c.AskForm(ask, nil)
	}
	v, err := c.Post()
	if err != nil {
		return err
	}
	ask.Fields = caseActFields(c, k, a, v)
	faults := ui.Overlong(c.Lang, ask.Fields...)
	if faults == nil {
		e := complaint.Entry{Act: a, Text: site.Multiline(v, "words"), Finding: complaint.Finding(v.Get("finding"))}
		if a == complaint.PassOn {
			e.To = v.Get("office")
		}
		if faults, err = site.FieldFaults(c, do(e, v)); err != nil {
			return err
		}
	}
	if faults != nil {
		return c.AskForm(ask, faults)
	}
	return c.RedirectDone(back, done)
}

func caseWordsField(l i18n.Lang, v url.Values) ui.Field {
	return ui.Field{
		Name: "words", Label: l.T("complaint.words"), Kind: ui.AreaField, Value: v.Get("words"),
		MaxBytes: dossier.MaxNote,
	}
}

func caseOfficeField(c *site.Request, but directory.OfficeCode, v url.Values) ui.Field {
	return ui.Field{
		Name: "office", Label: c.Lang.T("complaint.to"), Kind: ui.SelectField,
		Options: site.DeskOptions(c, but, v.Get("office")),
	}
}

func caseActFields(c *site.Request, k complaint.Case, a complaint.Act, v url.Values) []ui.Field {
	words := caseWordsField(c.Lang, v)
	if words.Optional = !a.NeedsText(); a.HasLetter() {
		words.Hint = c.Lang.T("complaint.sender_reads")
	}
	switch a {
	case complaint.PassOn:
		return []ui.Field{caseOfficeField(c, c.Here, v), words}
	case complaint.Answer:
		f := ui.Field{Name: "finding", Label: c.Lang.T("complaint.finding"), Kind: ui.RadioField}
		for _, x := range k.Kind.Findings() {
			label := i18n.Upper(c.Lang.T("complaint.finding." + string(x)))
			f.Options = append(f.Options,
				ui.Option{Value: string(x), Label: label, Chosen: v.Get("finding") == string(x)})
		}
		return []ui.Field{f, words}
	}
	return []ui.Field{words}
}
