package national

import (
	"net/url"
	"slices"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/integration/national/bridge"
	"motcua/node/store/ledger"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

const enteredPath = ministriesPath + "/entered/"

// enteredPages record the code that a dossier has got in another system, and may end it here.
type enteredPages struct {
	lists    bridge.Lists
	dossiers *desk.DossierPages
	perform  ledger.Performer
}

func mountEntered(h *site.Host, atDesk *desk.Feature) {
	o := h.Office
	p := enteredPages{bridge.Lists{Env: o.Env}, atDesk.Dossiers, o.Endings.Perform}
	h.Desk("GET POST "+enteredPath+"{chain}", p.form)
	atDesk.Slots.Dossier.Add(p.onDesk)
}

func (p enteredPages) mayRecord(a directory.Account, v query.Dossier) bool {
	works := slices.ContainsFunc(p.lists.Roles(a), func(r directory.Role) bool { return r != directory.Admin })
	return works && v.Code != "" && !v.Summary().Phase.Uncounted() && !p.lists.HasClosed()
}

func (p enteredPages) onDesk(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
	if p.mayRecord(s.Actor, s.Dossier) {
		at := c.Base() + enteredPath + s.Dossier.Chain.String()
		s.Page.Acts = append(s.Page.Acts, ui.Act{Label: c.Lang.T("entered.title"), URL: at, Rare: true})
	}

	m, err := p.lists.Linked(s.Dossier.Code)
	if m.Code != "" && i18n.VI.T("entered.reason", m.System, m.Code) != s.Dossier.Reason {
		news := c.Lang.T("entered.reason", m.System, m.Code)
		s.Page.News = append(s.Page.News, news)
	}
	return err
}

func (p enteredPages) form(c *site.Request, a directory.Account) error {
	d, err := p.dossiers.Load(c, a)
	if err != nil {
		return err
	}
	if !p.mayRecord(a, d) {
		return site.ErrNotFound
	}

	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	if v == nil {
		return p.show(c, a, d, nil, nil)
	}

	system, faults := typedSystem(c.Lang, v)
	if faults == nil && needsReopening(d, system, input.Code(v.Get("code"))) {
		faults = ui.FaultAt(c.Lang, "code", "entered.reopen")
	}
	if faults == nil {
		err = p.record(c, a, d, system, v)
		faults = site.RefusedAt(c, err, "code")
	}
	if faults != nil {
		return p.show(c, a, d, v, faults)
	}
	if err != nil {
		return err
	}
	return c.Redirect("/desk/dossiers/" + d.Chain.String())
}

// needsReopening tells that a dossier has ended under another code, which everybody is told. The successor of a closed
// office cannot reopen it, so it may correct the link alone.
func needsReopening(d query.Dossier, system, code string) bool {
	mayReopen := !d.IsChild && d.EndedAt.Code == ""
	recorded := d.Summary().Next.Note
	differs := recorded != "" && recorded != i18n.VI.T("entered.reason", system, code)
	return mayReopen && differs
}

// record links the two codes, and then ends the dossier. A crash in between leaves it open, and counted once.
func (p enteredPages) record(
	c *site.Request, a directory.Account, d query.Dossier, system string, v url.Values,
) error {
	code := input.Code(v.Get("code"))
	err := p.lists.Link(c.R.Context(), bridge.Mirror{
		Code: code, System: system, Own: d.Code, Procedure: d.Procedure.Code, Worked: c.Now().UnixMilli(),
	})
	if err != nil || v.Get("end") == "" {
		return err
	}

	end := func(b *ledger.Batch, by dossier.Act) (dossier.Event, error) {
		next := dossier.Continuation{System: system, Code: code}
		return dossier.ContinueElsewhere(b.State, b.Plan, by, next, i18n.VI.T("entered.reason", system, code))
	}
	return p.perform(c.R.Context(), a, action.Stopped, d.Chain, c.Token(a, v), end)
}

func (p enteredPages) show(
	c *site.Request, a directory.Account, d query.Dossier, v url.Values, faults []ui.Problem,
) error {
	known, err := p.lists.Systems()
	if err != nil {
		return err
	}

	l := c.Lang
	fields := append(systemFields(l, known, v),
		ui.Field{Name: "code", Label: l.T("entered.code"), Kind: ui.TextField, Value: v.Get("code"), Max: 64})
	if why, offered := desk.Allowed(d, action.Stopped); offered && why == nil {
		fields = append(fields, ui.Field{Name: "end", Label: l.T("entered.end"), Kind: ui.CheckField, Value: v.Get("end")})
	}

	do := desk.NewDo(c, d, c.R.URL.EscapedPath(), faults, fields...)
	do.Heading = l.T("entered.title")
	do.Text = l.T("entered.text")
	do.Button = l.T("entered.do")
	do.Stays = true
	return p.dossiers.ShowBeside(c, a, d, "", do)
}
