package desk

import (
	"errors"
	"net/http"
	"net/url"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/casework/team"
	"motcua/node/store"
	"motcua/node/web/present"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// teamPages let colleagues share their work: assign, claim, note, and hand a queue to a deputy.
type teamPages struct {
	team  *team.Team
	lists *query.Lists
}

// teamwork is the office's own part of the page of a chain. The copy of another office's dossier has none, and where
// it cannot be read the dossier is shown without it.
func (h *teamPages) teamwork(c *site.Request, a directory.Account, chain digest.Digest) (out Teamwork) {
	s, err := h.team.Open(c.R.Context(), a, chain)
	if err != nil {
		if directory.CodeOf(err) != directory.NotFound {
			c.Log.Error("notes of a dossier not read", "chain", chain.Short(), "err", err)
		}
		return out
	}
	out = Teamwork{
		Once: site.NewOnce(), At: c.Base() + "/desk/work/" + chain.String(), News: newsWords(c.Lang, s.Row),
		Holder: c.Lang.T("work.nobody"), InProgress: s.Row.Bucket != "", MayClaim: s.MayClaim, MayAssign: len(s.Fit) > 0,
	}
	if l := h.lists.Line(s.Row); isOpen(l) && stateOf(c, l).Label != present.StatusTag(c, l.Summary).Label {
		out.State = stateOf(c, l)
	}
	if s.Holder != nil {
		out.Holder = s.Holder.Name
	}
	if id := s.Row.Handling.Officer; id != "" && (s.Holder == nil || s.Holder.ID != id) {
		out.Assigned = c.Lang.T("work.assigned", h.team.Staff.NameOf(id))
	}
	for _, e := range s.Journal {
		line := h.journalLine(c, e)
		if out.Journal = append(out.Journal, line); out.Latest == nil && e.Text != "" {
			out.Latest = &line
		}
	}
	return out
}

func (h *teamPages) journalLine(c *site.Request, e team.Entry) ui.Step {
	line := ui.Step{At: time.UnixMilli(e.At), By: h.team.Staff.NameOf(e.By), Note: e.Text}
	switch {
	case !e.Assigns:
	case e.To == "":
		line.Title = c.Lang.T("work.released")
	case e.To == e.By:
		line.Title = c.Lang.T("work.claimed")
	default:
		line.Title = c.Lang.T("work.assigned", h.team.Staff.NameOf(e.To))
	}
	return line
}

// teamRequest is a request about the row that its address names.
type teamRequest struct {
	*site.Request
	team   *team.Team
	pages  *DossierPages
	actor  directory.Account
	row    store.Row
	typed  url.Values // of a POST
	faults []ui.Problem
}

func (h *teamPages) about(pages *DossierPages, next func(teamRequest) error) site.DeskHandler {
	return func(c *site.Request, a directory.Account) error {
		chain, err := c.PathDigest("chain")
		if err != nil {
			return err
		}
		x := teamRequest{Request: c, team: h.team, pages: pages, actor: a}
		if x.row, err = h.team.Row(a, chain); err == nil && c.R.Method == http.MethodPost {
			x.typed, err = c.Post()
		}
		if err != nil {
			return err
		}
		return refusalPage(c, next(x))
	}
}

// refusalPage gives a refusal of the team a page of its own. Any other error stays as it is.
func refusalPage(c *site.Request, err error) error {
	if _, ok := errors.AsType[team.Refusal](err); ok {
		return site.BrokenRule(c.Lang, http.StatusConflict, refusalWords(c, err))
	}
	return err
}

// refusalFault puts a refusal of the team beside a control. Any other error stays one.
func refusalFault(c *site.Request, control string, err error) ([]ui.Problem, error) {
	if _, ok := errors.AsType[team.Refusal](err); ok {
		return []ui.Problem{{Field: control, Text: refusalWords(c, err)}}, nil
	}
	return nil, err
}

func (x teamRequest) open() error { return x.Redirect(rowPath(x.row)) }

// ask shows a form beside the dossier's notes.
func (x teamRequest) ask(heading, button string, fields ...ui.Field) error {
	v, err := x.pages.Load(x.Request, x.actor)
	if err != nil {
		return err
	}
	form := NewDo(x.Request, v, x.R.URL.EscapedPath(), x.faults, fields...)
	form.Heading, form.Button, form.Stays = x.Lang.T(heading), x.Lang.T(button), true
	return x.pages.ShowBeside(x.Request, x.actor, v, NotesTab, form)
}

func (x teamRequest) claim() error {
	if err := x.team.Claim(x.R.Context(), x.actor, x.row.Chain, x.Token(x.actor, x.typed)); err != nil {
		return err
	}
	return x.RedirectDone(rowPath(x.row), "claimed")
}

func (x teamRequest) askAssign() error {
	s, err := x.team.Open(x.R.Context(), x.actor, x.row.Chain)
	if err != nil {
		return err
	}
	fields, err := assignFields(x.Request, x.team, s.Fit, x.typed)
	if err != nil {
		return err
	}
	return x.ask("work.do_assign", "work.do_assign", fields...)
}

func (x teamRequest) assign() (err error) {
	if x.faults = assignFaults(x.Request, x.typed); x.faults == nil {
		note, token := site.Multiline(x.typed, "note"), x.Token(x.actor, x.typed)
		err = x.team.Assign(x.R.Context(), x.actor, x.row.Chain, assignee(x.typed), note, token)
		x.faults, err = refusalFault(x.Request, "to", err)
	}
	switch {
	case err != nil:
		return err
	case x.faults != nil:
		return x.askAssign()
	}
	return x.RedirectDone(rowPath(x.row), "assigned")
}

// assignFields offer some officers, each with what he or she holds already.
func assignFields(c *site.Request, tm *team.Team, officers []directory.Account, v url.Values) ([]ui.Field, error) {
	roster, err := tm.Roster()
	if err != nil {
		return nil, err
	}
	loads, err := tm.Loads(roster)
	options := officerOptions(officers)
	for i, a := range officers {
		options[i].Hint = c.Lang.T("work.load", loads[a.ID].Open, loads[a.ID].Late)
		for _, away := range absencesOf(roster, a.ID) {
			options[i].Hint += " · " + absenceWords(c, tm, away)
		}
	}
	release := ui.Option{Value: string(query.Nobody), Label: c.Lang.T("work.released")}
	to := selectField("to", c.Lang.T("work.to"), site.Typed(v, "to"), append(options, release))
	note := internalNote(c, v)
	to.Kind, to.Focus, note.Optional = ui.RadioField, true, true
	return []ui.Field{to, note}, err
}

func assignFaults(c *site.Request, v url.Values) []ui.Problem {
	if v.Get("to") == "" {
		return ui.FaultAt(c.Lang, "to", "work.no_member")
	}
	return ui.Overlong(c.Lang, internalNote(c, v))
}

func assignee(v url.Values) directory.AccountID {
	if to := directory.AccountID(v.Get("to")); to != query.Nobody {
		return to
	}
	return ""
}

func internalNote(c *site.Request, v url.Values) ui.Field {
	return ui.Field{
		Name: "note", Label: c.Lang.T("work.note"), Hint: c.Lang.T("work.note_hint"), Kind: ui.AreaField,
		Value: site.Multiline(v, "note"), Max: team.MaxText,
	}
}

func (x teamRequest) askNote() error {
	note := internalNote(x.Request, x.typed)
	note.Focus = true
	return x.ask("work.note_add", "work.note_do", note)
}

func (x teamRequest) note() error {
	err := x.team.Note(x.R.Context(), x.actor, x.row.Chain, site.Multiline(x.typed, "note"), x.Token(x.actor, x.typed))
	switch x.faults, err = refusalFault(x.Request, "note", err); {
	case err != nil:
		return err
	case x.faults != nil:
		return x.askNote()
	}
	return x.RedirectDone(rowPath(x.row), "note_kept")
}
