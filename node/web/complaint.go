package web

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/node/complaint"
	"motcua/node/dossier"
	"motcua/node/internal/quota"
	"motcua/node/ledger"
	"motcua/node/page"
	"motcua/node/premises"
	"motcua/node/session"
	"motcua/node/stamp"
	"motcua/node/text"
)

// complaintPages take feedback and complaints from anybody, and let those who lead an office answer.
type complaintPages struct {
	quota    *quota.Quota
	made     *madeFiles
	gate     *gate
	ledger   *ledger.Ledger
	limiter  *session.Limiter
	lookup   *lookup
	register *complaint.Register
	raised   *raisedPages
}

const (
	complaintsPath     = "/complaints"
	deskComplaintsPath = "/desk/complaints"
)

// kindHint says what a kind of case is for, and how long it takes.
func (h *complaintPages) kindHint(c *call, k complaint.Kind) string {
	limits, _ := h.register.Limits(k, c.date()) // filing reports an annex that cannot be read
	if k == complaint.Feedback {
		return c.l.T("complaint.is_feedback", c.l.Limit(limits.Answer))
	}
	return c.l.T("complaint.is_complaint", c.l.Limit(limits.Examine), c.l.Limit(limits.Answer))
}

func caseKind(l text.Lang, k complaint.Kind) string { return l.T("complaint.kind." + string(k)) }

// home says how to complain, and asks for the code of a case.
func (h *complaintPages) home(c *call) error {
	if c.r.Method != http.MethodPost {
		return h.showHome(c, "", "")
	}
	v, err := c.post()
	if err != nil {
		return err
	}
	if code, _, ok := complaint.ParseCode(stamp.CodeIn(typed(v, "code"))); ok {
		return c.see(complaintsPath + "/" + code)
	}
	return h.showHome(c, v.Get("code"), "complaint.unknown")
}

func (h *complaintPages) showHome(c *call, code, fault string) error {
	l, at := c.l, c.base()+complaintsPath
	out := page.Docket{
		Form: page.Form{Once: newOnce()}, Heading: l.T("complaint.title"), Text: l.T("complaint.lead"),
		Buttons: []page.Link{{URL: at + "/new", Label: l.T("complaint.write")}},
	}
	for _, k := range []complaint.Kind{complaint.Feedback, complaint.Complaint} {
		out.Rows = append(out.Rows, page.Row{Label: caseKind(l, k), Value: h.kindHint(c, k)})
	}
	if fault != "" {
		out.Problems = []page.Problem{{Field: "code", Text: l.T(fault)}}
	}
	field := page.Field{Name: "code", Label: l.T("complaint.code"), Hint: l.T("complaint.code_ex"), Value: code}
	out.Ask = &page.TillForm{
		Title: l.T("complaint.look"), Action: at, Button: l.T("takings.show"),
		Fields: page.Beside([]page.Field{field}, out.Problems),
	}
	if who, ok := h.gate.who(c); ok {
		mine, err := h.register.Mine(who.ID)
		if err != nil {
			return err
		}
		out.List, out.Pages = caseList(c, "complaint.mine", complaintsPath, mine)
	}
	return c.show(out)
}

// found finds the case of the address for whoever has its code.
func (h *complaintPages) found(next func(c *call, k complaint.Case, fresh bool) error) handler {
	return func(c *call) error {
		h.gate.greet(c)
		code := c.r.PathValue("case")
		if h.limiter.Ask(c.address()) > 0 {
			return h.showHome(c, code, "fault.too_many")
		}
		k, fresh, err := h.register.Find(c.r.Context(), code)
		switch {
		case err == nil:
			return next(c, k, fresh)
		case directory.CodeOf(err) == directory.NotFound:
			c.code = http.StatusNotFound
			return h.showHome(c, code, "complaint.unknown")
		case directory.CodeOf(err) == directory.NoLeader:
			c.code = http.StatusServiceUnavailable
			return h.showHome(c, code, "complaint.cut")
		}
		return err
	}
}

func (h *complaintPages) show(c *call, k complaint.Case, fresh bool) error {
	out, at := h.docket(c, k), c.base()+complaintsPath
	out.Back = at
	if k.Open() {
		out.Text = c.l.T("complaint.keep")
	} else if out.Quote.Label != "" {
		out.Quote.Value += "\n" + c.l.T("complaint.further."+string(k.Kind))
	}
	if !fresh && k.Open() {
		out.Warnings = []string{c.l.T("complaint.stale", h.name(c, k.Holder()))}
	}
	out.Warnings = append(out.Warnings, h.raised.ofComplaint(c, k)...)
	for _, a := range complaint.SendersActs() {
		if k.Takes(a) {
			out.Buttons = append(out.Buttons, caseButton(c, complaintsPath, k, a))
		}
	}
	if k.GoesFurther(c.now()) {
		out.Buttons = append(out.Buttons,
			page.Link{URL: at + "/new?after=" + k.Code, Label: c.l.T("complaint.go_above")})
	}
	return c.show(out)
}

func (h *complaintPages) name(c *call, office string) string {
	return h.lookup.officeName(c, directory.OfficeCode(office))
}

func caseButton(c *call, below string, k complaint.Case, a complaint.Act) page.Link {
	return page.Link{URL: c.base() + below + "/" + k.Code + "/" + string(a), Label: c.l.T("complaint.do." + string(a))}
}

func caseTag(c *call, k complaint.Case) page.Tag {
	last := cmp.Or(k.End(), k.Entries[len(k.Entries)-1]).Act
	tones := map[complaint.Act]text.Tone{
		complaint.Answer: text.Good, complaint.AskMore: text.Wait, complaint.Decline: text.Bad,
		complaint.Withdraw: text.Quiet,
	}
	if k.Overdue(c.now()) {
		return tag(c.l, "complaint.late", text.Bad)
	}
	return tag(c.l, "complaint.did."+string(last), cmp.Or(tones[last], text.Info))
}

// docket is what sender and office both see of a case.
func (h *complaintPages) docket(c *call, k complaint.Case) page.Docket {
	l, at, first := c.l, c.base()+complaintsPath+"/", k.Entries[0]
	holder, _ := h.lookup.offices.Office(directory.OfficeCode(k.Holder()))
	limits, _ := h.register.Limits(k.Kind, directory.DateOf(premises.Millis(first.At)))
	out := page.Docket{Heading: caseKind(l, k.Kind), Code: k.Code, Tag: caseTag(c, k)}
	out.Rows = slices.DeleteFunc([]page.Row{
		{Label: l.T("label.office"), Value: text.Address(h.name(c, k.Holder()), c.in(holder.Address), holder.Phone)},
		{Label: l.T("label.dossier"), Value: k.Dossier}, {Label: l.T("complaint.matter"), Value: first.Text},
	}, func(r page.Row) bool { return r.Value == "" })
	if k.Open() {
		out.Due = c.due(k.Due(), []string{l.T("complaint.basis") + ": " + limits.Basis}, true)
		if out.Due.Label = k.DueLabel(l); limits.Ask.Amount > 0 {
			out.Due.Lines = append(out.Due.Lines,
				l.T("complaint.early_limits", l.Limit(limits.Examine), l.Limit(limits.Ask)))
		}
	}
	if e := cmp.Or(k.End(), k.Last(complaint.AskMore, complaint.Add)); e.Act.HasLetter() {
		out.Quote = page.Row{Label: e.Title(l), Value: e.Text}
	}
	for n, e := range k.Entries {
		out.History = append(out.History, h.step(c, e))
		if label := e.Title(l); e.Act.HasLetter() {
			if n == 0 {
				label = l.T("letter.complaint_receipt")
			}
			out.Links = append(out.Links,
				page.Link{URL: at + k.Code + "/letters/" + strconv.Itoa(n), Label: label + " (PDF)"})
		}
	}
	if k.Earlier != "" {
		out.Links = append(out.Links, page.Link{URL: at + url.PathEscape(k.Earlier), Label: l.T("complaint.earlier")})
	}
	return out
}

func (h *complaintPages) step(c *call, e complaint.Entry) page.Step {
	s := page.Step{Title: e.Title(c.l), Where: h.name(c, e.Office), At: premises.Millis(e.At), By: e.By}
	if e.To != "" {
		s.Title += ": " + h.name(c, e.To)
	}
	if e.Late {
		s.Title += " (" + text.Lower(c.l.T("complaint.late")) + ")"
	}
	if e.Act != complaint.File {
		s.Note = e.Text
	}
	return s
}

func (h *complaintPages) letter(c *call, k complaint.Case, _ bool) error {
	n, err := strconv.Atoi(c.r.PathValue("n"))
	if err != nil {
		return errNotFound
	}
	f, err := h.register.Print(c.r.Context(), k, n)
	if err != nil {
		return err
	}
	return sendPDF(c, f.Name, f.Bytes)
}

func (h *complaintPages) say(c *call, k complaint.Case, _ bool) error {
	a := complaint.Act(c.r.PathValue("act"))
	if !slices.Contains(complaint.SendersActs(), a) {
		return errNotFound
	}
	return actOnCase(c, k, a, complaintsPath, "complaint_word", func(e complaint.Entry, v url.Values) error {
		return h.register.Say(c.r.Context(), k.Code, a, e.Text, k.Code+"/"+v.Get("once"))
	})
}

// actOnCase shows the form of an act, or does the act and leads back to the case.
func actOnCase(
	c *call, k complaint.Case, a complaint.Act, below, done string, do func(complaint.Entry, url.Values) error,
) error {
	back, label := below+"/"+k.Code, caseButton(c, below, k, a).Label
	ask := page.Ask{
		Heading: label, Text: caseKind(c.l, k.Kind) + " " + k.Code, Button: c.l.T("complaint.send"),
		Back: c.base() + back, Help: c.l.T("complaint.matter") + ": " + k.Entries[0].Text,
		Danger: a == complaint.Withdraw || a == complaint.Decline, Fields: caseActFields(c, k, a, nil),
	}
	if c.r.Method != http.MethodPost {
		return c.askForm(ask, nil)
	}
	v, err := c.post()
	if err != nil {
		return err
	}
	ask.Fields = caseActFields(c, k, a, v)
	faults := page.Overlong(c.l, ask.Fields...)
	if faults == nil {
		e := complaint.Entry{Act: a, Text: multiline(v, "words"), Finding: complaint.Finding(v.Get("finding"))}
		if a == complaint.PassOn {
			e.To = v.Get("office")
		}
		if faults, err = fieldFaults(c, do(e, v)); err != nil {
			return err
		}
	}
	if faults != nil {
		return c.askForm(ask, faults)
	}
	return c.seeDone(back, done)
}

func caseWordsField(l text.Lang, v url.Values) page.Field {
	return page.Field{
		Name: "words", Label: l.T("complaint.words"), Kind: page.AreaField, Value: v.Get("words"),
		MaxBytes: dossier.MaxNote,
	}
}

func caseOfficeField(c *call, but directory.OfficeCode, v url.Values) page.Field {
	return page.Field{
		Name: "office", Label: c.l.T("complaint.to"), Kind: page.SelectField,
		Options: deskOptions(c, but, v.Get("office")),
	}
}

func caseActFields(c *call, k complaint.Case, a complaint.Act, v url.Values) []page.Field {
	words := caseWordsField(c.l, v)
	if words.Optional = !a.NeedsText(); a.HasLetter() {
		words.Hint = c.l.T("complaint.sender_reads")
	}
	switch a {
	case complaint.PassOn:
		return []page.Field{caseOfficeField(c, c.here, v), words}
	case complaint.Answer:
		f := page.Field{Name: "finding", Label: c.l.T("complaint.finding"), Kind: page.RadioField}
		for _, x := range k.Kind.Findings() {
			label := text.Upper(c.l.T("complaint.finding." + string(x)))
			f.Options = append(f.Options,
				page.Option{Value: string(x), Label: label, Chosen: v.Get("finding") == string(x)})
		}
		return []page.Field{f, words}
	}
	return []page.Field{words}
}
