package result

import (
	"cmp"
	"net/http"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/correction"
	"motcua/node/casework/correction/replacement"
	"motcua/node/casework/query"
	"motcua/node/dossier/action"
	"motcua/node/dossier/status"
	"motcua/node/store/ledger"
	"motcua/node/store/party"
	"motcua/node/web/pages/desk"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// outdatedPages give signatories the task to replace an outdated result, or to record that it stands.
type outdatedPages struct {
	replacements replacement.Service
	dossiers     *desk.DossierPages
}

// shownTasks bounds the tasks above a work list. The others follow as these are done.
const shownTasks = 5

func mountOutdated(h *site.Host, atDesk *desk.Feature) {
	p := &outdatedPages{h.Office.Proposals.Drafts.Replacements(), atDesk.Dossiers}
	h.Desk("GET POST /desk/dossiers/{chain}/stands", p.stands)
	h.Menu.Attend(11, p.counts)
	atDesk.Slots.List.Add(p.addTasks)
	atDesk.Slots.Dossier.Add(p.addButtons)
	atDesk.Slots.Dossier.Add(p.tagWaiting)
}

func (h *outdatedPages) counts(c *site.Request, a directory.Account) ([]ui.Count, error) {
	all, err := h.replacements.ToCompare(a)
	at := c.Base() + "/desk/list?view=todo"
	return []ui.Count{{Label: c.Lang.T("replacement.task"), URL: at, N: len(all), Alarm: true}}, err
}

func (h *outdatedPages) addTasks(c *site.Request, s desk.StaffSlot[desk.List]) error {
	if s.Page.Query != "" || cmp.Or(c.Param("view"), "todo") != "todo" {
		return nil
	}
	all, err := h.replacements.ToCompare(s.Actor)
	for _, l := range all[:min(len(all), shownTasks)] {
		s.Page.Tasks = append(s.Page.Tasks, ui.Link{
			URL:   c.DeskURL(l.Row.Chain) + "?tab=" + desk.ResultsTab,
			Label: c.Lang.T("replacement.task") + ": " + i18n.Address(party.OfRow(l.Row).String(), ledger.LineCode(l.Row)),
		})
	}
	return err
}

// tagWaiting says in the head of a returned dossier that a replacement waits to be collected.
func (h *outdatedPages) tagWaiting(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
	if v := s.Dossier; v.IsChild || v.Summary().Phase != status.Returned || len(v.Results) < 2 {
		return nil
	}
	replaced, err := h.replacements.Status(s.Dossier.Chain)
	if directory.CodeOf(err) == directory.NotFound {
		return nil
	}
	if replaced.Waits != 0 && !s.Dossier.AwaitsSignature() {
		s.Page.Bar.Tag = site.Tag(c.Lang, "replacement.to_return", i18n.Wait)
	}
	return err
}

// addButtons makes the correction of an outdated result the signatory's main button.
func (h *outdatedPages) addButtons(c *site.Request, s desk.DossierSlot[desk.DeskDossier]) error {
	v := s.Dossier
	if len(v.Corrections) == 0 || len(v.Results) == 0 || !h.replacements.Has(s.Actor, directory.Signatory, v.Procedure) {
		return nil
	}
	status, err := h.replacements.Status(v.Chain)
	if directory.CodeOf(err) == directory.NotFound { // a request that is not received yet
		return nil
	}
	if err != nil || len(status.Outdated) == 0 {
		return err
	}
	stands := ui.Act{Label: c.Lang.T("replacement.stands"), URL: c.DeskURL(v.Chain) + "/stands"}
	acts := append(s.Page.Acts, stands)
	if at := desk.ActURL(c, v, action.Corrected); at != "" && status.Outdated[0].Own {
		acts = slices.DeleteFunc(acts, func(a ui.Act) bool { return a.URL == at })
		at += "?result=" + status.Outdated[0].File.Blob.String()
		acts = desk.Leading(acts, ui.Act{Label: c.Lang.T("act.correct"), URL: at, Main: true})
	}
	s.Page.Acts = acts
	return nil
}

func (h *outdatedPages) stands(c *site.Request, a directory.Account) error {
	v, err := h.dossiers.Load(c, a)
	if err != nil {
		return err
	}
	if c.R.Method != http.MethodPost {
		return h.askStands(c, a, v, "", nil)
	}
	typed, err := c.Post()
	if err != nil {
		return err
	}
	seen, _ := strconv.Atoi(typed.Get("corrections"))
	reason := site.Multiline(typed, "reason")
	err = h.replacements.Stands(c.R.Context(), a, v.Chain, seen, reason, c.Token(a, typed))
	if faults, _ := desk.RuleFault(c, err); faults != nil {
		return h.askStands(c, a, v, reason, faults)
	}
	if err != nil {
		return err
	}
	return c.RedirectDone(desk.DossierPath(v), "result_stands")
}

func (h *outdatedPages) askStands(
	c *site.Request, a directory.Account, v query.Dossier, reason string, faults []ui.Problem,
) error {
	status, err := h.replacements.Status(v.Chain)
	if err != nil {
		return err
	}
	field := ui.Field{Name: "reason", Label: c.Lang.T("label.reason"), Kind: ui.AreaField, Value: reason, Max: 1000}
	out := desk.NewDo(c, v, c.DeskURL(v.Chain)+"/stands", faults, field)
	out.Heading, out.Button = c.Lang.T("replacement.stands"), c.Lang.T("replacement.stands_do")
	out.Text, out.Stays = c.Lang.T("replacement.stands_text"), true
	for _, o := range status.Outdated {
		out.Text += " " + o.File.Name + ":"
		for _, change := range correction.Net(c.Lang, v.Procedure, o.Corrections) {
			out.Text += " " + change.Label + " " + change.Words(c.Lang) + "."
		}
	}
	out.Hidden = ui.Hidden("corrections", strconv.Itoa(len(status.Root.Corrections)))
	return h.dossiers.ShowBeside(c, a, v, desk.ResultsTab, out)
}
