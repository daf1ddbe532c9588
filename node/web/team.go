package web

import (
	"errors"
	"net/http"
	"net/url"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/ledger"
	"motcua/node/page"
	"motcua/node/store"
	"motcua/node/team"
	"motcua/node/view"
)

// teamPages let colleagues share their work: assign, claim, note, and hand a queue to a deputy.
type teamPages struct {
	team *team.Team
}

// teamwork is the office's own part of the page of a chain. The copy of another office's dossier has none, and where
// it cannot be read the dossier is shown without it.
func (h *teamPages) teamwork(c *call, a directory.Account, chain digest.Digest) (out page.Teamwork) {
	s, err := h.team.Open(c.r.Context(), a, chain)
	if err != nil {
		if directory.CodeOf(err) != directory.NotFound {
			c.log.Error("notes of a dossier not read", "chain", chain.Short(), "err", err)
		}
		return out
	}
	out = page.Teamwork{
		Once: newOnce(), At: c.base() + "/desk/work/" + chain.String(), News: newsWords(c.l, s.Row),
		Holder: c.l.T("work.nobody"), InProgress: s.Row.Bucket != "", MayClaim: s.MayClaim, MayAssign: len(s.Fit) > 0,
	}
	if s.Holder != nil {
		out.Holder = s.Holder.Name
	}
	if id := s.Row.Handling.Officer; id != "" && (s.Holder == nil || s.Holder.ID != id) {
		out.Assigned = c.l.T("work.assigned", h.team.Staff.NameOf(id))
	}
	for _, e := range s.Journal {
		line := h.journalLine(c, e)
		if out.Journal = append(out.Journal, line); out.Latest == nil && e.Text != "" {
			out.Latest = &line
		}
	}
	return out
}

func (h *teamPages) journalLine(c *call, e team.Entry) page.Step {
	line := page.Step{At: time.UnixMilli(e.At), By: h.team.Staff.NameOf(e.By), Note: e.Text}
	switch {
	case !e.Assigns:
	case e.To == "":
		line.Title = c.l.T("work.released")
	case e.To == e.By:
		line.Title = c.l.T("work.claimed")
	default:
		line.Title = c.l.T("work.assigned", h.team.Staff.NameOf(e.To))
	}
	return line
}

// teamCall is a request about the row that its address names.
type teamCall struct {
	*call
	team   *team.Team
	actor  directory.Account
	row    store.Row
	typed  url.Values // of a POST
	faults []page.Problem
}

func (h *teamPages) about(next func(teamCall) error) func(*call, directory.Account) error {
	return func(c *call, a directory.Account) error {
		chain, err := digest.Parse(c.r.PathValue("chain"))
		if err != nil {
			return errNotFound
		}
		x := teamCall{call: c, team: h.team, actor: a}
		if x.row, err = h.team.Row(a, chain); err == nil && c.r.Method == http.MethodPost {
			x.typed, err = c.post()
		}
		if err != nil {
			return err
		}
		return refusalPage(c, next(x))
	}
}

// refusalPage gives a refusal of the team a page of its own. Any other error stays as it is.
func refusalPage(c *call, err error) error {
	if _, ok := errors.AsType[team.Refusal](err); ok {
		return &stop{http.StatusConflict, page.BrokenRule(c.l, refusalWords(c, err))}
	}
	return err
}

// refusalFault puts a refusal of the team beside a control. Any other error stays one.
func refusalFault(c *call, control string, err error) ([]page.Problem, error) {
	if _, ok := errors.AsType[team.Refusal](err); ok {
		return []page.Problem{{Field: control, Text: refusalWords(c, err)}}, nil
	}
	return nil, err
}

func (x teamCall) ask(heading, button string, fields ...page.Field) error {
	return x.askForm(page.Ask{
		Heading: x.l.T(heading), Text: ledger.LineCode(x.row) + " · " + x.row.Applicant, Button: x.l.T(button),
		Back: x.base() + rowPath(x.row), Fields: fields,
	}, x.faults)
}

func (x teamCall) claim() error {
	if err := x.team.Claim(x.r.Context(), x.actor, x.row.Chain, x.token(x.actor, x.typed)); err != nil {
		return err
	}
	return x.seeDone(rowPath(x.row), "claimed")
}

func (x teamCall) askAssign() error {
	s, err := x.team.Open(x.r.Context(), x.actor, x.row.Chain)
	if err != nil {
		return err
	}
	fields, err := assignFields(x.call, x.team, s.Fit, x.typed)
	if err != nil {
		return err
	}
	return x.ask("work.do_assign", "work.do_assign", fields...)
}

func (x teamCall) assign() (err error) {
	if x.faults = assignFaults(x.call, x.typed); x.faults == nil {
		note, token := multiline(x.typed, "note"), x.token(x.actor, x.typed)
		err = x.team.Assign(x.r.Context(), x.actor, x.row.Chain, assignee(x.typed), note, token)
		x.faults, err = refusalFault(x.call, "to", err)
	}
	switch {
	case err != nil:
		return err
	case x.faults != nil:
		return x.askAssign()
	}
	return x.seeDone(rowPath(x.row), "assigned")
}

// assignFields offer some officers, each with what he or she holds already.
func assignFields(c *call, tm *team.Team, officers []directory.Account, v url.Values) ([]page.Field, error) {
	roster, err := tm.Roster()
	if err != nil {
		return nil, err
	}
	loads, err := tm.Loads(roster)
	options := officerOptions(officers)
	for i, a := range officers {
		options[i].Hint = c.l.T("work.load", loads[a.ID].Open, loads[a.ID].Late)
		if away, ok := roster.AbsenceOf(a.ID); ok {
			options[i].Hint += " · " + absenceWords(c, tm, away)
		}
	}
	release := page.Option{Value: string(view.Nobody), Label: c.l.T("work.released")}
	to := selectField("to", c.l.T("work.to"), typed(v, "to"), append(options, release))
	note := internalNote(c, v)
	to.Kind, to.Focus, note.Optional = page.RadioField, true, true
	return []page.Field{to, note}, err
}

func assignFaults(c *call, v url.Values) []page.Problem {
	if v.Get("to") == "" {
		return []page.Problem{{Field: "to", Text: c.l.T("work.no_member")}}
	}
	return page.Overlong(c.l, internalNote(c, v))
}

func assignee(v url.Values) directory.AccountID {
	if to := directory.AccountID(v.Get("to")); to != view.Nobody {
		return to
	}
	return ""
}

func internalNote(c *call, v url.Values) page.Field {
	return page.Field{
		Name: "note", Label: c.l.T("work.note"), Hint: c.l.T("work.note_hint"), Kind: page.AreaField,
		Value: multiline(v, "note"), Max: team.MaxText,
	}
}

func (x teamCall) askNote() error {
	note := internalNote(x.call, x.typed)
	note.Focus = true
	return x.ask("work.note_add", "work.note_do", note)
}

func (x teamCall) note() error {
	err := x.team.Note(x.r.Context(), x.actor, x.row.Chain, multiline(x.typed, "note"), x.token(x.actor, x.typed))
	switch x.faults, err = refusalFault(x.call, "note", err); {
	case err != nil:
		return err
	case x.faults != nil:
		return x.askNote()
	}
	return x.seeDone(rowPath(x.row), "note_kept")
}
