package messaging

import (
	"fmt"
	"net/http"
	"path"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/messaging"
	"motcua/node/casework/query"
	"motcua/node/dossier/action"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// deskPages are the officers' side.
type deskPages struct {
	messages *messaging.Service
	dossiers *desk.DossierPages
}

const listPath = "/desk/messages"

func deskPath(chain digest.Digest) string { return "/desk/dossiers/" + chain.String() + "/" + tabID }

// count is the length of the list.
func (h *deskPages) count(_ *site.Request, a directory.Account) (ui.Count, error) {
	all, err := h.messages.Waits(a)
	return ui.Count{N: len(all)}, err
}

// list shows the dossiers that wait for an answer. It shows no text: reading that is a look at the dossier.
func (h *deskPages) list(c *site.Request, a directory.Account) error {
	all, err := h.messages.Waits(a)
	if err != nil {
		return err
	}
	var out listPage
	all, out.Pages = site.Paged(c, listPath, "page", all)
	out.Table.Heads = listHeads(c.Lang)
	for _, w := range all {
		p, _ := h.messages.Catalogue.Procedure(w.Row.Procedure, w.Row.ProcVersion)
		out.Table.Rows = append(out.Table.Rows, ui.TableRow{Cells: []ui.Cell{
			{Text: party.OfRow(w.Row).String(), URL: c.Base() + deskPath(w.Row.Chain) + toLast},
			{Text: c.Short(p)},
			{Text: c.Lang.Moment(w.Since, c.Now())},
			{Text: c.Lang.Number(int64(w.Count))},
			{Text: ledger.LineCode(w.Row), Code: true},
		}})
	}
	return c.Show(out)
}

func listHeads(l i18n.Lang) []string {
	return ui.Heads(l,
		"messages.col_person", "messages.col_procedure", "messages.col_since",
		"messages.col_count", "messages.col_code")
}

// tabID names the section of a dossier's page.
const tabID = "messages"

// tab is the thread of a dossier with the reply box.
func (h *deskPages) tab(c *site.Request, a directory.Account, v query.Dossier, last attempt) (desk.Tab, error) {
	t, err := h.messages.ForDesk(a, v)
	if err != nil {
		return desk.Tab{}, err
	}
	talk := conversation{
		Thread: threadOf(c, t, desk.FileURL(c, v.Chain)), Action: c.Base() + deskPath(v.Chain),
		Means: c.Lang.T("messages.for_officer"), Instead: requestLink(c, v),
	}
	tab := desk.Tab{
		ID: tabID, In: desk.TalkTab, Label: c.Lang.T("messages.title"), Count: len(talk.Messages), Template: "conversation",
		Alarm: t.Unanswered() > 0 && t.Closed == nil,
	}
	if tab.Alarm {
		tab.Count, talk.Settle = t.Unanswered(), talk.Action+"/settle"
	}
	if len(talk.Messages) == 0 {
		talk.Notes = []string{c.Lang.T("messages.none")}
	}
	if t.Closed != nil || !besideAnAct(c) {
		talk.open(c, t, "messages.answer", last)
	}
	tab.Data = talk
	return tab, nil
}

// besideAnAct tells whether the page has the form of an act. The thread is then only read, for a second form would
// lose what was typed in the first.
func besideAnAct(c *site.Request) bool {
	return !slices.Contains([]string{"{chain}", "{code}", tabID}, path.Base(c.R.Pattern))
}

// requestLink leads to the real request to supplement, if the officer can make it. An asked office sends back.
func requestLink(c *site.Request, v query.Dossier) ui.Link {
	for _, k := range []action.Kind{action.Asked, action.SentBack} {
		if at := desk.ActURL(c, v, k); at != "" {
			return ui.Link{URL: at, Label: c.Lang.T("messages.lacks") + " " + c.Lang.T(action.Of(k).Words().Label)}
		}
	}
	return ui.Link{}
}

func (h *deskPages) onDossier(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
	tab, err := h.tab(c, s.Actor, s.Dossier, attempt{})
	s.Page.Tabs = append(s.Page.Tabs, tab)
	return err
}

// thread shows a dossier with the tab of its messages open, and sends an answer.
func (h *deskPages) thread(c *site.Request, a directory.Account) error {
	v, err := h.dossiers.Load(c, a)
	if err != nil {
		return err
	}
	var last attempt
	if c.R.Method == http.MethodPost {
		last, err = send(c, a, func(d messaging.Draft) error { return h.messages.Answer(c.R.Context(), a, v.Chain, d) })
		if err != nil {
			return err
		}
		if last.faults == nil {
			return done(c, deskPath(v.Chain), "message_sent")
		}
	}
	page, err := h.dossiers.Page(c, a, v)
	if err == nil && last.faults != nil {
		i := slices.IndexFunc(page.Tabs, func(t desk.Tab) bool { return t.ID == tabID })
		page.Tabs[i], err = h.tab(c, a, v, last)
	}
	if err != nil {
		return err
	}
	page.Open = tabID
	if err := h.trail(c, a, v.Chain); err != nil {
		return err
	}
	return c.Show(answerPage{page, ui.Form{Problems: last.faults}})
}

// trail has the arrows of a dossier's page lead through the list, and from an answered one to the first that waits.
func (h *deskPages) trail(c *site.Request, a directory.Account, chain digest.Digest) error {
	all, err := h.messages.Waits(a)
	at := slices.IndexFunc(all, func(w messaging.Wait) bool { return w.Row.Chain == chain })
	link := func(i int) string {
		if i < 0 || i >= len(all) {
			return ""
		}
		return c.Base() + deskPath(all[i].Row.Chain) + toLast
	}
	c.Around.List = c.Link(listPath, "messages.title")
	c.Around.Previous, c.Around.Next, c.Around.Place = link(at-1), link(at+1), c.Lang.T("messages.left", len(all))
	if at >= 0 {
		c.Around.Place = fmt.Sprintf("%d/%d", at+1, len(all))
	}
	return err
}

// settle marks that the messages which the officer has seen need no answer.
func (h *deskPages) settle(c *site.Request, a directory.Account) error {
	typed, err := c.Post()
	if err != nil {
		return err
	}
	v, err := h.dossiers.Load(c, a)
	if err != nil {
		return err
	}
	if err := h.messages.Settle(c.R.Context(), a, v.Chain, seen(typed), c.Token(a, typed)); err != nil {
		return err
	}
	return done(c, deskPath(v.Chain), "message_settled")
}
