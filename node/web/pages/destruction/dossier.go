package destruction

import (
	"cmp"
	"net/url"

	"motcua/node/base/i18n"
	"motcua/node/records/destruction"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Term is the tab of a closed dossier that says until when it is kept.
type Term struct {
	Warning string
	Rows    []ui.Row
	Links   []ui.Link
}

// reader is what somebody at the desk may know and do.
type reader struct{ keeps, leads bool }

func (p *pages) onDossier(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
	fate, own, err := p.FateOf(s.Dossier.Chain)
	if own && fate.Ended != "" {
		who := reader{p.MayKeep(s.Actor), p.Leads(s.Actor)}
		s.Page.Tabs = append(s.Page.Tabs, termTab(c.Lang, fate, cmp.Or(s.Dossier.Code, s.Dossier.Alias), who))
	}
	return err
}

func termTab(l i18n.Lang, f destruction.Fate, code string, who reader) desk.Tab {
	kept := period(l, f.Class)
	until := kept.Text
	if f.Until != "" {
		until = l.Day(f.Until) + " (" + kept.Text + ")"
	}
	t := Term{Rows: ui.Rows(l, "records.until", until)}
	if f.Class.ID != "" {
		t.Rows = append(t.Rows, ui.Rows(l,
			"records.col.group", f.Class.Name.In(string(l)),
			"records.col.basis", i18n.Address(f.Class.Basis, i18n.Lower(kept.Small)))...)
	}
	switch {
	case f.Hold == destruction.Ordered:
		t.Rows = append(t.Rows, ui.Row{Label: l.T("records.col.held"), Value: f.Order.Reference})
	case f.Hold == destruction.Disputed && !who.leads: // a complaint may be about the reader
	case f.Hold != "":
		t.Rows = append(t.Rows, ui.Row{Label: l.T("records.col.held"), Value: reason(l, f.Hold)})
	}
	if f.List.Open() {
		t.Warning = l.T("records.listed", f.List.Number)
	}
	if who.keeps && f.List.Open() {
		t.Links = []ui.Link{{URL: address(l, listPath(f.List.Number)), Label: l.T("records.list_numbered", f.List.Number)}}
	}
	if who.keeps {
		query := url.Values{"code": {code}}.Encode()
		t.Links = append(t.Links, ui.Link{URL: address(l, ordersPath+"/new?"+query), Label: l.T("records.hold")})
	}
	return desk.Tab{
		ID: "retention", In: desk.HistoryTab, Label: l.T("records.tab"), Alarm: f.List.Open(), Template: "records-tab",
		Data: t,
	}
}
