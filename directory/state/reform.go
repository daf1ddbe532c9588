package state

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"maps"
	"slices"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/reform"
	"motcua/directory/verdict"
)

// reformTable keeps plans and what follows from them: reform/, carried/, meta/reforms.
type reformTable struct{ *transition }

func (t *transition) reforms() reformTable { return reformTable{t} }

func reformKey(on directory.Date) string { return "reform/" + string(on) }

// Reforms returns all plans by their days, also those that were taken back.
func Reforms(r Reader) ([]reform.Record, error) { return list[reform.Record](r, "reform/") }

// reformed is the chart with its plans, in memory. An act is tried on it before anything is written.
type reformed struct {
	tables  Reader
	at      int64 // Unix milliseconds
	genesis directory.Genesis
	chart   Chart
	records map[directory.Date]reform.Record
}

func readReformed(r Reader, at int64) (reformed, error) {
	g, _, errGenesis := Genesis(r)
	chart, errChart := ChartOf(r)
	all, err := Reforms(r)
	s := reformed{r, at, g, chart, map[directory.Date]reform.Record{}}
	for _, rec := range all {
		s.records[rec.Plan.On] = rec
	}
	return s, errors.Join(errGenesis, errChart, err)
}

// plan returns the plan that stands for a day; an empty one for none.
func (s reformed) plan(on directory.Date) reform.Plan {
	if rec := s.records[on]; rec.Stands() {
		return rec.Plan
	}
	return reform.Plan{On: on}
}

func (s reformed) plans() (out []reform.Plan) {
	for _, on := range slices.Sorted(maps.Keys(s.records)) {
		if s.records[on].Stands() {
			out = append(out, s.records[on].Plan)
		}
	}
	return out
}

func (s reformed) mapOn(on directory.Date) reform.Map {
	return reform.Map{Rules: reform.RulesOf(s.plans()...), On: on, Find: s.chart.Find}
}

// after carries out a command. It calls each with every plan that changes, and how things are without and with that.
func (s reformed) after(
	c *command.Reform, each func(on directory.Date, before, after reformed) error,
) (reformed, error) {
	first, changed := s.chart, false
	for _, p := range c.Plans {
		p, err := s.withAccounts(p)
		if err != nil {
			return s, err
		}
		if s.records[p.On].Stands() && sameBytes(s.plan(p.On), p) {
			continue
		}
		next := s
		next.chart, next.records = s.chart.clone(), maps.Clone(s.records)
		if err := next.carryOut(c, p); err != nil {
			return s, err
		}
		if err := each(p.On, s, next); err != nil {
			return s, err
		}
		s, changed = next, true
	}
	if !changed {
		return s, verdict.ReformUnchanged.Refuse()
	}
	return s, cmp.Or(s.checkHeirs(first), newFaults(first, s.chart, today(s.at)))
}

func sameBytes(a, b any) bool {
	same, err := equal(a, b)
	return err == nil && same
}

// withAccounts finds the account of each posting, and checks that it has what the posting moves.
func (s reformed) withAccounts(p reform.Plan) (reform.Plan, error) {
	known := map[string]reform.Posting{}
	for _, x := range s.plan(p.On).Postings {
		known[x.Login] = x
	}
	p.Postings = slices.Clone(p.Postings)
	for i, x := range p.Postings {
		if old, ok := known[x.Login]; ok && slices.Equal(old.Roles, x.Roles) { // the person may have left since
			p.Postings[i].Account = old.Account
			continue
		}
		a, _, err := AccountByLogin(s.tables, x.Login)
		if err != nil {
			return p, err
		}
		moving := slices.DeleteFunc(a.Grants, func(g directory.Grant) bool { return !p.Change(g.Office).Closes })
		if len(moving) == 0 {
			return p, verdict.PostingUnknown.Refuse(i+1, p.On)
		}
		for _, role := range x.Roles {
			if !slices.ContainsFunc(moving, func(g directory.Grant) bool { return g.Role == role }) {
				return p, verdict.PostingRole.Refuse(i+1, role)
			}
		}
		p.Postings[i].Account = a.ID
	}
	return p, nil
}

func (s reformed) carryOut(c *command.Reform, p reform.Plan) (err error) {
	rec, old := s.records[p.On], s.plan(p.On)
	e := &editor{on: p.On, decision: c.Decision, made: s.at / 1000, today: today(s.at)}
	e.genesis, e.chart = s.genesis, s.chart
	if err := s.checkDay(c, p.On); err != nil {
		return err
	}
	switch c.Act {
	case reform.Publish:
		if rec.Plan, err = p, revisePlan(revision{e, directory.ActCancel, ""}, old); err == nil {
			err = planEditor{e, reform.Plan{}, p, false}.carryOut()
		}
	case reform.Cancel:
		err = revisePlan(revision{e, directory.ActCancel, ""}, old)
	case reform.Postpone:
		delete(s.records, p.On)
		rec.Steps = slices.Concat(s.records[c.To].Steps, rec.Steps)
		rec.Plan.On, err = c.To, revisePlan(revision{e, directory.ActPostpone, c.To}, old)
	case reform.Mend, reform.Undo:
		rec.Replaced = s.restoreContacts(rec, p)
		if err = (planEditor{e.dated(e.today), old, p, true}).carryOut(); c.Act == reform.Mend {
			rec.Plan = p
		}
	}
	rec.Steps = append(slices.Clip(rec.Steps), reform.Step{Act: c.Act, Decision: c.Decision, At: s.at, On: rec.Plan.On})
	s.records[rec.Plan.On] = rec
	return cmp.Or(err, s.checkReceivers(p, max(p.On, e.today)))
}

func (s reformed) checkDay(c *command.Reform, on directory.Date) error {
	mends, come := c.Act == reform.Mend || c.Act == reform.Undo, on <= today(s.at)
	switch {
	case c.Act != reform.Publish && !s.records[on].Stands():
		return verdict.NoReform.Refuse(on)
	case mends && !come:
		return verdict.ReformIsToCome.Refuse(on)
	case !mends && come:
		return verdict.ReformHasCome.Refuse(on)
	case c.To != "" && c.To <= today(s.at):
		return verdict.PostponedIntoPast.Refuse(c.To)
	case s.records[c.To].Stands():
		return verdict.ReformDayTaken.Refuse(c.To)
	}
	return nil
}

// checkReceivers refuses a plan that sends people, areas or procedures to what is not there.
func (s reformed) checkReceivers(p reform.Plan, latest directory.Date) error {
	var codes []directory.OfficeCode
	for _, x := range p.Postings {
		codes = append(codes, x.To)
	}
	for _, c := range p.Offices {
		codes = append(codes, c.To...)
	}
	for _, code := range codes {
		if code != "" && !open(s.chart, code, p.On) && !open(s.chart, code, latest) {
			return verdict.OfficeNotOpen.Refuse(code, p.On)
		}
	}
	for _, l := range p.Levels {
		if to, known := s.chart.Levels[l.To]; l.To != "" && (!known || !to.Valid.Contains(latest)) {
			return verdict.NoLevel.Refuse(l.To)
		}
	}
	return nil
}

// checkHeirs refuses a chart in which a closing that is still to come has lost a successor.
func (s reformed) checkHeirs(before Chart) error {
	coming := s.chart.clone()
	for code, o := range coming.Offices {
		if o.Valid.To < today(s.at) {
			o.Successors = nil
			coming.Offices[code] = o
		}
	}
	return lostSuccessor(before, coming)
}

// maxReformWrite bounds the bytes that one entry writes, for it is one transaction of the store.
const maxReformWrite = 900 << 10

// rowsAfter returns the public rows and the records that differ from those before.
func (s reformed) rowsAfter(before reformed) (public, records []row, _ error) {
	body, err := json.Marshal(reform.RulesOf(s.plans()...))
	if err != nil {
		return nil, nil, err
	}
	public = append(s.chart.rows(), annexRow(directory.Annex{Name: reform.Annex, Body: body}))
	for _, on := range slices.Sorted(maps.Keys(s.records)) {
		if !sameBytes(s.records[on], before.records[on]) {
			records = append(records, row{reformKey(on), s.records[on]})
		}
	}
	size := 0
	for _, r := range slices.Concat(public, records) {
		b, errNext := cbor.Marshal(r.value)
		old, errOld := s.tables.Get(r.key)
		if err = errors.Join(err, errNext, errOld); !bytes.Equal(old, b) {
			size += len(b)
		}
	}
	if err == nil && (size > maxReformWrite || len(body) > directory.MaxAnnex) {
		err = verdict.ReformTooLarge.Refuse()
	}
	return public, records, cmp.Or(err, fits(s.tables, roomForTables, public...))
}

func (t reformTable) change(c command.Command) error {
	s, err := readReformed(t, t.at)
	if err != nil {
		return err
	}
	switch c := c.(type) {
	case *command.Reform:
		return t.reform(s, c)
	case *command.FollowReform:
		return t.follow(s)
	}
	return without(c)
}

func (t reformTable) reform(before reformed, c *command.Reform) error {
	due, err := ReformDuties(t)
	if err != nil {
		return err
	}
	after, err := before.after(c, func(on directory.Date, before, after reformed) error {
		for _, x := range slices.Concat(before.plan(on).Offices, after.plan(on).Offices) {
			due.Offices = union(due.Offices, append([]directory.OfficeCode{x.Office}, x.To...))
		}
		return nil
	})
	if err != nil {
		return err
	}
	public, records, err := after.rowsAfter(before)
	if err != nil {
		return err
	}
	if c.Act == reform.Postpone {
		t.Delete(reformKey(c.Plans[0].On))
	}
	due.Day, due.Closed = after.nextContacts(), slices.Sorted(maps.Keys(after.mapOn("").Closed))
	_, errPublic := t.public().writePublic(public, nil)
	_, err = t.public().write(append(records, row{dutiesKey, due}))
	return errors.Join(errPublic, err)
}

// checkUnplanned refuses to revise by a single decision what a plan has decided: its staff would not follow.
func checkUnplanned(r Reader, c *command.ChangeOffices) error {
	if c.Revision() == "" {
		return nil
	}
	all, err := Reforms(r)
	for _, rec := range all {
		p := rec.Plan
		office := func(o command.OfficeChange) bool { return p.Change(o.Office).Office != "" }
		level := func(l command.LevelChange) bool { return p.Level(l.Level.ID).ID != "" }
		mended := func(s reform.Step) bool { return s.Act == reform.Mend && today(s.At) == c.On }
		if rec.Stands() && (p.On == c.On || slices.ContainsFunc(rec.Steps, mended)) &&
			(c.All != "" || slices.ContainsFunc(c.Offices, office) || slices.ContainsFunc(c.Levels, level)) {
			return verdict.ReformOwns.Refuse(p.On)
		}
	}
	return err
}
