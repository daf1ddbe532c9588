package desk

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/casework/team"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/office"
	"motcua/node/payment"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// manyPages do one act on the ticked rows of a list. Each dossier is judged and committed by itself, so one that is
// refused does not stop the others.
type manyPages struct {
	acts     *office.Acts
	desk     *query.Desk
	slots    *Slots
	roles    func(directory.Account) []directory.Role
	team     *team.Team
	lists    *query.Lists
	choices  *site.Repeats // what was ticked, as a query
	outcomes *site.Repeats // why dossiers were refused, as a query by chain
}

// manyAct is something that can be done to many dossiers. Its button has the words of "work.do_" and its name.
type manyAct struct {
	name string
	kind action.Kind // 0 for what stays in the office
}

var manyActs = []manyAct{
	{"assign", 0}, {"claim", 0}, {"accept", action.Accepted}, {"receive", action.Received}, {"step", action.StepDone},
	{"forward", action.Requested}, {"report", action.Reported}, {"extend", action.Extended}, {"print", 0},
}

// approves tells whether the act says that a dossier is in order. Sharing out work and apologising do not.
func (m manyAct) approves() bool {
	return m.kind != 0 && m.kind != action.Received && m.kind != action.Extended
}

// tickOf names a row as it was shown. An act is not done on a dossier that has moved on since.
func tickOf(r store.Row) string {
	return r.Chain.String() + "." + strconv.FormatInt(r.Updated, 36) + "." + r.Step
}

// offers are the acts that an officer can do to some of the lines.
func (h *manyPages) offers(c *site.Request, a directory.Account, lines []query.Line) (out []ui.Option) {
	signs := slices.Contains(h.roles(a), directory.Signatory)
	for _, m := range manyActs {
		possible := func(l query.Line) bool {
			switch {
			case m.name == "print":
				return hasResult(l)
			case m.kind == action.Extended:
				return signs && ledger.Bucket(l.Row.Bucket).HasDue() && Apologises(h.acts.Ledger, l.Row.Chain)
			case m.kind == 0:
				return isOpen(l)
			}
			return isOpen(l) && h.team.Rights.NextAct(l.Row) == m.kind && h.team.Rights.WorksOn(a, l.Row)
		}
		if slices.ContainsFunc(lines, possible) {
			out = append(out, ui.Option{Value: m.name, Label: c.Lang.T("work.do_" + m.name)})
		}
	}
	return out
}

// ticked is a choice of rows for an act.
type ticked struct {
	manyAct
	id    string // the token of the list's form
	list  listAddress
	rows  []store.Row
	ticks []string
	fees  map[digest.Digest]payment.Choice // that were typed for an acceptance, by chain
}

func (t ticked) path() string { return "/desk/list/many/" + url.PathEscape(t.id) }

func (h *manyPages) parse(a directory.Account, v url.Values) (t ticked, err error) {
	i := slices.IndexFunc(manyActs, func(m manyAct) bool { return m.name == v.Get("do") })
	list, err := url.ParseQuery(v.Get("list"))
	if i < 0 || err != nil || len(v["tick"]) > query.MaxPage {
		return t, site.ErrMalformed
	}
	t = ticked{manyAct: manyActs[i], list: listAddressOf(list), ticks: v["tick"]}
	for _, tick := range t.ticks {
		name, _, _ := strings.Cut(tick, ".")
		chain, err := digest.Parse(name)
		if err != nil || len(tick) > maxParameter {
			return t, site.ErrMalformed
		}
		row, err := h.team.Row(a, chain)
		if err != nil {
			return t, err
		}
		t.rows = append(t.rows, row)
	}
	return t, nil
}

// choose takes the ticks of a list, and leads to the form of the act. Claiming needs no form.
func (h *manyPages) choose(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	t, err := h.parse(a, v)
	if err != nil {
		return err
	}
	if len(t.rows) == 0 {
		return c.RedirectDone(t.list.path(), "none_ticked")
	}
	choice := url.Values{"do": {t.name}, "list": {t.list.Encode()}, "tick": t.ticks}.Encode()
	t.id = c.PostID()
	if h.choices.Put(string(a.ID)+"/"+t.id, choice); t.name == "claim" {
		return h.run(c, a, t, nil)
	}
	return c.Redirect(t.path())
}

// chosen gives a handler the choice that the address names.
func (h *manyPages) chosen(next func(*site.Request, directory.Account, ticked) error) site.DeskHandler {
	return func(c *site.Request, a directory.Account) error {
		choice, known := h.choices.Get(string(a.ID) + "/" + c.R.PathValue("id"))
		if !known {
			return c.RedirectDone("/desk/list?view=open", "none_ticked")
		}
		v, _ := url.ParseQuery(choice) // written by choose
		t, err := h.parse(a, v)
		if err != nil {
			return err
		}
		t.id = c.R.PathValue("id")
		return next(c, a, t)
	}
}

func (h *manyPages) form(c *site.Request, a directory.Account, t ticked) error {
	if t.name == "print" {
		return h.print(c, a, t)
	}
	return h.show(c, a, t, nil, nil)
}

// page lists the ticked dossiers or, if some were refused, only those.
func (h *manyPages) page(c *site.Request, t ticked, roster *team.Roster, refused url.Values) Many {
	out := Many{
		Heading: c.Lang.T("work.do_" + t.name), Back: t.list.url(c), Action: c.Base() + t.path(),
		Table: NewWorkTable(c.Lang, nil),
	}
	for _, r := range t.rows {
		k := caseRow(c, h.lists.Line(r))
		if holder := roster.Holder(&r); holder != nil {
			k.Officer = holder.Name
		}
		if k.Fault = refused.Get(r.Chain.String()); len(refused) == 0 || k.Fault != "" {
			out.Table.Rows = append(out.Table.Rows, k)
		}
	}
	return out
}

// show shows the form of the act or, once it is done, the dossiers that were refused.
func (h *manyPages) show(c *site.Request, a directory.Account, t ticked, v url.Values, faults []ui.Problem) error {
	roster, err := h.team.Roster()
	if err != nil {
		return err
	}
	outcome, done := h.outcomes.Get(string(a.ID) + "/" + t.id)
	refused, _ := url.ParseQuery(outcome) // written by run
	if done && len(refused) == 0 {
		return c.Redirect(t.list.path())
	}
	out := h.page(c, t, roster, refused)
	if out.Form = site.NewForm(faults...); done {
		out.Text = c.Lang.T("work.many_outcome", len(t.rows)-len(refused), len(t.rows))
		return c.Show(out)
	}
	out.Text, out.Button = c.Lang.T("work.many_lead"), c.Lang.N("work.many_do", len(t.rows))
	if t.kind == action.Reported && slices.ContainsFunc(t.rows, func(r store.Row) bool { return r.Unsigned }) {
		out.Text = c.Lang.T("by_hand.sign_first") + " " + out.Text
	}
	switch {
	case t.name == "assign":
		out.Fields, err = assignFields(c, h.team, roster.Members, v)
	case t.kind == action.Accepted:
		if out.Fields = h.feeFields(c, t, v); len(out.Fields) > 0 {
			out.Text += " " + c.Lang.T("submission.fee_unknown")
		}
	case t.kind == action.Extended:
		out.Text, out.Fields = c.Lang.T("work.extend_lead"), apologyFields(c, v)
	case action.Of(t.kind).Form.Text == "note":
		out.Fields = []ui.Field{ui.NoteField(c.Lang, site.Multiline(v, "note"))}
	}
	if out.Fields = ui.Beside(out.Fields, faults); err != nil {
		return err
	}
	return c.Show(out)
}

func (h *manyPages) do(c *site.Request, a directory.Account, t ticked) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	faults := ui.Overlong(c.Lang, ui.NoteField(c.Lang, site.Multiline(v, "note")))
	switch t.name {
	case "assign":
		faults = assignFaults(c, v)
	case "accept":
		t.fees, faults = h.typedFees(c, t, v)
	case "extend":
		faults = apologyFaults(c, v)
	case "print":
		return c.Redirect(t.path())
	}
	if faults != nil {
		return h.show(c, a, t, v, faults)
	}
	c.Once(v) // a choice is acted on once, so other values are held back
	return h.run(c, a, t, v)
}

// run does the act. It goes on when the browser gives up, and a repeat gets the same answer.
func (h *manyPages) run(c *site.Request, a directory.Account, t ticked, v url.Values) error {
	key, ctx := string(a.ID)+"/"+t.id, context.WithoutCancel(c.R.Context())
	in := manyInput{note: site.Multiline(v, "note"), to: assignee(v), reason: apologyReason(v)}
	in.until, _ = site.TypedDay(c.Lang, v, "until") // checked where the act needs it
	outcome, err := h.outcomes.Once(c.R.Context(), key, func() (string, error) {
		refused := url.Values{}
		for _, r := range t.rows {
			if t.approves() {
				if why := h.leftOut(ctx, c, a, r.Chain); why != "" {
					refused.Set(r.Chain.String(), why)
					continue
				}
			}
			if err := h.one(ctx, a, t, r.Chain, in); err != nil {
				refused.Set(r.Chain.String(), refusalWords(c, err))
			}
		}
		return refused.Encode(), nil
	})
	switch {
	case err != nil:
		return err
	case outcome != "":
		return c.Redirect(t.path())
	}
	return c.RedirectDone(t.list.path(), "many_done")
}

// manyInput is what the form of an act has said. Each act takes its own part.
type manyInput struct {
	note, reason string
	to           directory.AccountID
	until        directory.Date
}

func (h *manyPages) one(ctx context.Context, a directory.Account, t ticked, chain digest.Digest, in manyInput) error {
	note, token := in.note, string(a.ID)+"/"+t.id+"/"+chain.String()
	switch t.name {
	case "claim":
		return h.team.Claim(ctx, a, chain, token)
	case "assign":
		return h.team.Assign(ctx, a, chain, in.to, note, token)
	}
	row, err := h.team.Row(a, chain)
	switch {
	case err != nil:
		return err
	case !slices.Contains(t.ticks, tickOf(row)):
		return store.ErrHeadMoved
	case t.kind == action.Accepted:
		_, err := h.acts.AcceptWithFee(ctx, a, ledger.LineCode(row), t.fees[chain], token)
		return err
	case t.kind == action.Received:
		return h.acts.Receive(ctx, a, chain, token)
	case t.kind == action.Extended:
		return h.acts.Extend(ctx, a, chain, in.until, in.reason, token)
	case t.kind == action.Requested:
		return h.acts.Forward(ctx, a, chain, note, token)
	}
	return h.acts.Record(ctx, a, t.kind, chain, note, token)
}

// refusalWords says in a line why something was not done to a dossier.
func refusalWords(c *site.Request, err error) string {
	if r, ok := errors.AsType[team.Refusal](err); ok {
		return c.Lang.T("work.no_" + string(r))
	}
	if rule, ok := errors.AsType[*dossier.Rule](err); ok {
		return c.In(rule.Message)
	}
	if errors.Is(err, store.ErrHeadMoved) {
		return c.Lang.T("work.no_moved")
	}
	if code := site.StatusOf(err); code >= http.StatusInternalServerError {
		c.Log.Error("act on a ticked dossier failed", "err", err)
		return ui.NewTrouble(c.Lang, code).Heading
	}
	return c.Lang.T("work.no_other")
}
