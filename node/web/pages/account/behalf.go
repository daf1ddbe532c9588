package account

import (
	"errors"
	"net/url"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/casework/dualcontrol"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const confirmationsPath = "/desk/confirmations"

// The controls that [BehalfPages.Do] adds to a form.
const (
	stepControl = "behalf-step"
	codeControl = "behalf-code"
)

// BehalfPages have the person or a second officer confirm what an officer does in the person's name.
type BehalfPages struct{ Service *dualcontrol.Service }

// ErrAsked says that [BehalfPages.Do] has answered the request. The handler returns nil.
var ErrAsked = errors.New("the page asks for a confirmation")

// confirmationPages list all that waits for a second officer.
type confirmationPages struct {
	behalf  *dualcontrol.Service
	members *members
}

func mountBehalf(h *site.Host, p confirmationPages) {
	h.Desk("GET POST "+confirmationsPath, site.Reauthenticated(p.confirmations))
	count := func(c *site.Request, a directory.Account) ([]ui.Count, error) {
		n := len(p.behalf.Waiting(a)) + p.members.toConfirm(a)
		return []ui.Count{{Label: c.Lang.T("behalf.list"), URL: c.Base() + confirmationsPath, N: n, Alarm: true}}, nil
	}
	h.Menu.Attend(4, p.countReviews)
	h.Menu.Add(site.Entry{
		Group: site.MenuWork, Rank: 90, Label: "behalf.list", About: "behalf.about", Path: confirmationsPath,
		Icon: "check", Count: h.Menu.Attend(5, count),
	})
}

// Do calls act if the action is confirmed. Otherwise it shows a page that posts the same form again, and returns
// [ErrAsked]. The handler has read its form, and checked the officer's role.
func (p *BehalfPages) Do(c *site.Request, officer directory.Account, a dualcontrol.Action, act func() error) error {
	ctx, v := c.R.Context(), c.R.PostForm
	r, err := p.Service.Ask(ctx, officer, a)
	if err != nil {
		return err
	}
	var refusal error
	sent := r.CodeSent()
	switch v.Get(stepControl) {
	case "send":
		refusal = p.Service.SendCode(ctx, r)
		sent = sent || refusal == nil
	case "code":
		refusal = p.Service.TakeCode(r, v.Get(codeControl))
	case "second":
		refusal = p.Service.ActAlone(r)
	}
	if err := p.Service.Do(ctx, r.ID, act); !errors.Is(err, dualcontrol.ErrUnconfirmed) {
		return err
	}
	seconds, err := p.Service.Seconds(r)
	if err != nil {
		return err
	}
	page := askConfirmation(c.Lang, r, v, sent, seconds)
	if last := &page.Parts[len(page.Parts)-1]; p.Service.MayActAlone(r) {
		last.Warning = c.Lang.T("behalf.alone")
	}
	if refusal == nil {
		err = showWays(c, page)
	} else {
		err = refusedWays(c, page, "", refusal)
	}
	if err != nil {
		return err
	}
	return ErrAsked
}

func askConfirmation(l i18n.Lang, r dualcontrol.Request, v url.Values, sent bool, seconds []string) ui.Ways {
	page := ui.Ways{Heading: l.T("behalf.title"), Text: l.T("behalf.lead"), Parts: []ui.Way{{Rows: requestRows(l, r)}}}
	nobody := l.T("behalf.nobody")
	if r.Kind == dualcontrol.ResumeWork {
		page.Text = l.T("behalf.resume_lead")
		nobody = l.T("behalf.resume_nobody")
	}
	if r.Kind == dualcontrol.WorkOffline {
		page.Text = l.T("behalf.offline_lead")
	}
	code := ui.Way{Title: l.T("behalf.code"), Text: l.T("behalf.code_text")}
	switch {
	case sent:
		code.Button, code.Hidden = l.T("behalf.confirm"), postedAgain(v, "code")
		code.Fields = []ui.Field{
			{Name: codeControl, Label: l.T("behalf.code_label"), Kind: ui.NumberField, Width: "m", Auto: "off", Focus: true},
		}
		page.Parts = append(page.Parts, code, ui.Way{Button: l.T("behalf.send_again"), Hidden: postedAgain(v, "send")})
	case len(r.CodeWays()) > 0:
		code.Button, code.Hidden = l.T("behalf.send"), postedAgain(v, "send")
		page.Parts = append(page.Parts, code)
	}
	second := ui.Way{Title: l.T("behalf.second"), Button: l.T("continue"), Hidden: postedAgain(v, "second")}
	if len(seconds) == 0 {
		second.Warning = nobody
	} else {
		second.Text = l.T("behalf.second_text", strings.Join(seconds[:min(len(seconds), dualcontrol.MaxNamed)], ", "))
	}
	if r.Kind == dualcontrol.WorkOffline { // the colleague may be on this very page
		second.Links = []ui.Link{{URL: "/" + string(l) + confirmationsPath, Label: l.T("behalf.list")}}
	}
	page.Parts = append(page.Parts, second)
	return page
}

// postedAgain are the hidden fields that repeat a form.
func postedAgain(v url.Values, step string) []ui.Row {
	rows := []ui.Row{{Label: stepControl, Value: step}}
	for _, name := range sorting.Keys(v) {
		if name == "once" || name == stepControl || name == codeControl {
			continue
		}
		for _, value := range v[name] {
			rows = append(rows, ui.Row{Label: name, Value: value})
		}
	}
	return rows
}

func requestRows(l i18n.Lang, r dualcontrol.Request) []ui.Row {
	return present.FilledRows(l,
		"behalf.action", r.Kind.In(l),
		"behalf.person", i18n.Address(r.Name, r.Identity),
		"behalf.detail", r.Detail,
		"behalf.officer", i18n.Address(r.Officer.Name, l.Time(r.At)))
}

// confirmationForm shows a request to its second officer.
func confirmationForm(l i18n.Lang, r dualcontrol.Request) ui.Way {
	out := ui.Way{
		Button: l.T("behalf.confirm"), Decline: l.T("behalf.decline"), Hidden: []ui.Row{{Label: "request", Value: r.ID}},
	}
	if r.Step == nil {
		out.Rows = requestRows(l, r)
		return out
	}

	out.Title = r.Step.Code
	out.Text = l.T("behalf.step_lead")
	if r.Step.Approves != nil {
		out.Text = l.T("setting.lead")
	}
	out.Rows = ui.Rows(l,
		"behalf.action", r.Step.What.In(string(l)),
		"behalf.officer", i18n.Address(r.Officer.Name, l.Time(r.At)))
	for _, detail := range r.Step.Details {
		out.Rows = append(out.Rows, ui.Row{Label: l.T("behalf.detail"), Value: detail})
	}
	return out
}

// confirmations is where the second officer confirms, in a session of their own.
func (p confirmationPages) confirmations(c *site.Request, a directory.Account) error {
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	if v.Has("review") {
		if err := p.behalf.Settle(c.R.Context(), a, v.Get("review")); err != nil {
			return err
		}
		return c.RedirectDone(confirmationsPath, "review_settled")
	}

	if v.Has("request") && v.Has("decline") {
		p.behalf.Decline(a, v.Get("request"))
		return c.Redirect(confirmationsPath)
	}

	confirmed, err := p.behalf.Confirm(c.R.Context(), a, v.Get("request"))
	if err != nil {
		return err
	}
	if confirmed {
		return c.RedirectDone(confirmationsPath, "seconded")
	}

	var faults []ui.Problem
	if v != nil {
		var done string
		if faults, done, err = p.members.answerAppointment(c, a, v); err != nil {
			return err
		}
		if faults == nil {
			return c.RedirectDone(confirmationsPath, done)
		}
	}

	page := ui.Ways{Heading: c.Lang.T("behalf.list")}
	if page.Parts, err = p.members.appointmentForms(c, a); err != nil {
		return err
	}
	for _, r := range p.behalf.Waiting(a) {
		if r.Step == nil {
			page.Text = c.Lang.T("behalf.list_lead")
		}
		page.Parts = append(page.Parts, confirmationForm(c.Lang, r))
	}
	reviews, err := p.behalf.Reviews(a)
	if err != nil {
		return err
	}
	for _, r := range reviews {
		page.Parts = append(page.Parts, p.reviewForm(c, r))
	}
	if page.Parts == nil {
		page.Text = c.Lang.T("behalf.none")
	}
	return showWays(c, page, faults...)
}
