package destruction

import (
	"net/http"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/records/destruction"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// askOn makes the form of an act on a list.
func askOn(l i18n.Lang, list destruction.List, path, name, lead string, fields ...ui.Field) ui.Ask {
	at := address(l, listPath(list.Number))
	return ui.Ask{
		Heading: name + ": " + list.Number, Text: lead, Button: name, Back: at, Action: at + path, Fields: fields,
	}
}

func line(l i18n.Lang, name, label string) ui.Field {
	return ui.Field{Name: name, Label: l.T(label), Kind: ui.TextField}
}

func (r Review) approveForm(l i18n.Lang) ui.Ask {
	decision := line(l, "decision", "records.decision")
	decision.Hint, decision.Value = l.T("records.decision_hint"), r.Decision
	decision.Optional = len(r.Approvals) == 0
	lead := l.T("records.approve_text", amount(l, r.Status()))
	ask := askOn(l, r.List, "/approve", l.T("records.approve"), lead, decision)
	ask.Warning, ask.Danger = strings.Join(r.Warnings(l), " "), true
	return ask
}

func (p *pages) approve(c *site.Request, a directory.Account, list destruction.List) error {
	r, err := p.review(a, list)
	if err != nil {
		return err
	}
	if r.bar != "" && c.R.Method != http.MethodPost {
		return c.Redirect(listPath(list.Number)) // which says why
	}
	return submit(c, r.approveForm(c.Lang), func(typed func(string) string) error {
		return p.Approve(c.R.Context(), a, list.Number, typed("decision"))
	}, listPath(list.Number), "records_approved")
}

func callOffForm(l i18n.Lang, list destruction.List) ui.Ask {
	return askOn(l, list, "/call-off", l.T("records.call_off"), l.T("records.call_off_text"),
		line(l, "reason", "label.reason"))
}

func (p *pages) callOff(c *site.Request, a directory.Account, list destruction.List) error {
	return submit(c, callOffForm(c.Lang, list), func(typed func(string) string) error {
		return p.CallOff(c.R.Context(), a, list.Number, typed("reason"))
	}, listPath(list.Number), "records_called_off")
}

func takeOutForm(l i18n.Lang, list destruction.List, code string) ui.Ask {
	which := line(l, "code", "records.col.code")
	which.Value = code
	return askOn(l, list, "/take-out", l.T("records.take_out"), l.T("records.take_out_text"),
		which, line(l, "reason", "label.reason"))
}

func (p *pages) takeOut(c *site.Request, a directory.Account, list destruction.List) error {
	ask := takeOutForm(c.Lang, list, site.TypedCode(c.R.URL.Query(), "code"))
	return submit(c, ask, func(typed func(string) string) error {
		return p.TakeOut(c.R.Context(), a, list.Number, typed("code"), typed("reason"))
	}, listPath(list.Number), "records_taken_out")
}
