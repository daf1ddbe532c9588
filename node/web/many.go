package web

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
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/ledger"
	"motcua/node/office"
	"motcua/node/page"
	"motcua/node/store"
	"motcua/node/team"
	"motcua/node/view"
)

// manyPages do one act on the ticked rows of a list. Each dossier is judged and committed by itself, so one that is
// refused does not stop the others.
type manyPages struct {
	acts     *office.Acts
	team     *team.Team
	lists    *view.Lists
	choices  *repeats // what was ticked, as a query
	outcomes *repeats // why dossiers were refused, as a query by chain
}

// manyAct is something that can be done to many dossiers. Its button has the words of "work.do_" and its name.
type manyAct struct {
	name string
	kind act.Kind // 0 for what stays in the office
}

var manyActs = []manyAct{
	{"assign", 0}, {"claim", 0}, {"accept", act.Accepted}, {"receive", act.Received}, {"step", act.StepDone},
	{"forward", act.Requested}, {"report", act.Reported},
}

// tickOf names a row as it was shown. An act is not done on a dossier that has moved on since.
func tickOf(r store.Row) string {
	return r.Chain.String() + "." + strconv.FormatInt(r.Updated, 36) + "." + r.Step
}

// offers are the acts that an officer can do to some of the lines.
func (h *manyPages) offers(c *call, a directory.Account, lines []view.Line) (out []page.Option) {
	possible := map[act.Kind]bool{}
	for _, l := range lines {
		if k := h.team.Rights.NextAct(l.Row); l.Row.Bucket != "" {
			possible[0] = true
			possible[k] = possible[k] || h.team.Rights.WorksOn(a, l.Row)
		}
	}
	for _, m := range manyActs {
		if possible[m.kind] {
			out = append(out, page.Option{Value: m.name, Label: c.l.T("work.do_" + m.name)})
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
}

func (t ticked) path() string { return "/desk/list/many/" + url.PathEscape(t.id) }

func (h *manyPages) parse(a directory.Account, v url.Values) (t ticked, err error) {
	i := slices.IndexFunc(manyActs, func(m manyAct) bool { return m.name == v.Get("do") })
	list, err := url.ParseQuery(v.Get("list"))
	if i < 0 || err != nil || len(v["tick"]) > view.MaxPage {
		return t, errMalformed
	}
	t = ticked{manyAct: manyActs[i], list: listAddressOf(list), ticks: v["tick"]}
	for _, tick := range t.ticks {
		name, _, _ := strings.Cut(tick, ".")
		chain, err := digest.Parse(name)
		if err != nil || len(tick) > maxParameter {
			return t, errMalformed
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
func (h *manyPages) choose(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	t, err := h.parse(a, v)
	if err != nil {
		return err
	}
	if len(t.rows) == 0 {
		return c.seeDone(t.list.path(), "none_ticked")
	}
	choice := url.Values{"do": {t.name}, "list": {t.list.Encode()}, "tick": t.ticks}.Encode()
	t.id = digest.Of([]byte(v.Get("once") + choice)).String()[:32] // a page that is used again makes another choice
	if h.choices.put(string(a.ID)+"/"+t.id, choice); t.name == "claim" {
		return h.run(c, a, t, nil)
	}
	return c.see(t.path())
}

// chosen gives a handler the choice that the address names.
func (h *manyPages) chosen(next func(*call, directory.Account, ticked) error) func(*call, directory.Account) error {
	return func(c *call, a directory.Account) error {
		choice, known := h.choices.get(string(a.ID) + "/" + c.r.PathValue("id"))
		if !known {
			return c.seeDone("/desk/list?view=open", "none_ticked")
		}
		v, _ := url.ParseQuery(choice) // written by choose
		t, err := h.parse(a, v)
		if err != nil {
			return err
		}
		t.id = c.r.PathValue("id")
		return next(c, a, t)
	}
}

func (h *manyPages) form(c *call, a directory.Account, t ticked) error {
	return h.show(c, a, t, nil, nil)
}

// show shows the form of the act or, once it is done, the dossiers that were refused.
func (h *manyPages) show(c *call, a directory.Account, t ticked, v url.Values, faults []page.Problem) error {
	roster, err := h.team.Roster()
	if err != nil {
		return err
	}
	outcome, done := h.outcomes.get(string(a.ID) + "/" + t.id)
	refused, _ := url.ParseQuery(outcome) // written by run
	if done && len(refused) == 0 {
		return c.see(t.list.path())
	}
	out := page.Many{
		Form: page.Form{Once: newOnce(), Problems: faults}, Heading: c.l.T("work.do_" + t.name), Back: t.list.url(c),
		Action: c.base() + t.path(), Table: page.NewWorkTable(c.l, nil),
	}
	for _, r := range t.rows {
		k := caseRow(c, h.lists.Line(r))
		if holder := roster.Holder(&r); holder != nil {
			k.Officer = holder.Name
		}
		if k.Fault = refused.Get(r.Chain.String()); !done || k.Fault != "" {
			out.Table.Rows = append(out.Table.Rows, k)
		}
	}
	if done {
		out.Text = c.l.T("work.many_outcome", len(t.rows)-len(refused), len(t.rows))
		return c.show(out)
	}
	out.Text, out.Button = c.l.T("work.many_lead"), c.l.N("work.many_do", len(t.rows))
	if t.name == "assign" {
		out.Fields, err = assignFields(c, h.team, roster.Members, v)
	} else if act.Of(t.kind).Form.Text == "note" {
		out.Fields = []page.Field{page.NoteField(c.l, multiline(v, "note"))}
	}
	if out.Fields = page.Beside(out.Fields, faults); err != nil {
		return err
	}
	return c.show(out)
}

func (h *manyPages) do(c *call, a directory.Account, t ticked) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	faults := page.Overlong(c.l, page.NoteField(c.l, multiline(v, "note")))
	if t.name == "assign" {
		faults = assignFaults(c, v)
	}
	if faults != nil {
		return h.show(c, a, t, v, faults)
	}
	return h.run(c, a, t, v)
}

// run does the act. It goes on when the browser gives up, and a repeat gets the same answer.
func (h *manyPages) run(c *call, a directory.Account, t ticked, v url.Values) error {
	key, ctx := string(a.ID)+"/"+t.id, context.WithoutCancel(c.r.Context())
	outcome, err := h.outcomes.once(c.r.Context(), key, func() (string, error) {
		refused := url.Values{}
		for _, r := range t.rows {
			if err := h.one(ctx, a, t, r.Chain, v); err != nil {
				refused.Set(r.Chain.String(), refusalWords(c, err))
			}
		}
		return refused.Encode(), nil
	})
	switch {
	case err != nil:
		return err
	case outcome != "":
		return c.see(t.path())
	}
	return c.seeDone(t.list.path(), "many_done")
}

func (h *manyPages) one(ctx context.Context, a directory.Account, t ticked, chain digest.Digest, v url.Values) error {
	note, token := multiline(v, "note"), string(a.ID)+"/"+t.id+"/"+chain.String()
	switch t.name {
	case "claim":
		return h.team.Claim(ctx, a, chain, token)
	case "assign":
		return h.team.Assign(ctx, a, chain, assignee(v), note, token)
	}
	row, err := h.team.Row(a, chain)
	switch {
	case err != nil:
		return err
	case !slices.Contains(t.ticks, tickOf(row)):
		return store.ErrHeadMoved
	case t.kind == act.Accepted:
		_, err := h.acts.Accept(ctx, a, ledger.LineCode(row), token)
		return err
	case t.kind == act.Received:
		return h.acts.Receive(ctx, a, chain, token)
	case t.kind == act.Requested:
		return h.acts.Forward(ctx, a, chain, note, token)
	}
	return h.acts.Record(ctx, a, t.kind, chain, note, token)
}

// refusalWords says in a line why something was not done to a dossier.
func refusalWords(c *call, err error) string {
	if r, ok := errors.AsType[team.Refusal](err); ok {
		return c.l.T("work.no_" + string(r))
	}
	if rule, ok := errors.AsType[*dossier.Rule](err); ok {
		return c.in(rule.Message)
	}
	if errors.Is(err, store.ErrHeadMoved) {
		return c.l.T("work.no_moved")
	}
	if code := status(err); code >= http.StatusInternalServerError {
		c.log.Error("act on a ticked dossier failed", "err", err)
		return page.NewTrouble(c.l, code).Heading
	}
	return c.l.T("work.no_other")
}
