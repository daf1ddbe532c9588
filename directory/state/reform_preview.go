package state

import (
	"cmp"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/reform"
	"motcua/directory/verdict"
)

// PreviewReform tells what a command would do to each of its plans at a time in Unix milliseconds, with the dossiers
// that [CountOpen] has counted. A command that would be refused fails with the *directory.Error of the refusal.
func PreviewReform(r Reader, c *command.Reform, at int64, dossiers []OpenTracks) (out []reform.Preview, _ error) {
	if _, err := command.Body(c); err != nil {
		return nil, err
	}
	first, err := readReformed(r, at)
	if err != nil {
		return nil, err
	}
	for _, p := range c.Plans {
		if _, err := first.withAccounts(p); err != nil {
			return nil, inWords(c.Kind(), withLogin(err, p))
		}
	}
	last, err := first.after(c, func(on directory.Date, before, after reformed) error {
		v := previewer{before: before, after: after, day: max(min(on, cmp.Or(c.To, on)), today(at)),
			Preview: reform.Preview{Act: c.Act, On: on, To: c.To, Names: map[string]directory.Text{}}}
		v.Replaces = c.Act == reform.Publish && before.records[on].Stands()
		err := errors.Join(v.offices(c.Decision, dossiers), v.procedures())
		out = append(out, v.Preview)
		return err
	})
	if err == nil {
		_, _, err = last.rowsAfter(first)
	}
	if err != nil {
		return nil, inWords(c.Kind(), err)
	}
	return out, nil
}

// withLogin puts the login in the place of a posting's number. A verdict that is stored names no person.
func withLogin(err error, p reform.Plan) error {
	if v, ok := errors.AsType[*verdict.Verdict](err); ok {
		n, _ := strconv.Atoi(v.Values[0])
		v.Values[0] = fmt.Sprintf("%.64q", p.Postings[n-1].Login)
	}
	return err
}

// previewer compares the province without an act and with it, on the first day on which they differ.
type previewer struct {
	reform.Preview
	before, after reformed
	day           directory.Date
}

func (v *previewer) gap(k reform.GapKind, about string, there bool) {
	if g := (reform.Gap{Kind: k, About: about}); there && !slices.Contains(v.Gaps, g) {
		v.Gaps = append(v.Gaps, g)
	}
}

// planAfter is the plan that the act leaves.
func (v *previewer) planAfter() reform.Plan { return v.after.plan(cmp.Or(v.To, v.On)) }

func (v *previewer) offices(decision string, dossiers []OpenTracks) error {
	staff, nodes := map[directory.OfficeCode][]directory.Account{}, map[directory.OfficeCode]bool{}
	for _, code := range slices.Sorted(maps.Keys(v.after.chart.Offices)) {
		all, errStaff := StaffOf(v.after.tables, code)
		n, enrolled, err := NodeOf(v.after.tables, code)
		if err = errors.Join(err, errStaff); err != nil {
			return err
		}
		staff[code] = slices.DeleteFunc(all, func(a directory.Account) bool { return a.Disabled })
		nodes[code] = enrolled && n.Revoked == 0
		e := reform.OfficeEffect{
			Office: code, Decision: decision, Portal: n.Portal,
			Before: v.before.facts(v.before.plan(v.On), code, v.day, staff[code]),
			After:  v.after.facts(v.planAfter(), code, v.day, staff[code]),
		}
		if v.Act == reform.Publish {
			e.Decision = cmp.Or(v.planAfter().Change(code).Decision, decision)
		}
		if v.Names[string(code)] = e.After.Name; !reflect.DeepEqual(e.Before, e.After) {
			e.Dossiers, e.Asked = countAt(dossiers, code)
			v.Offices = append(v.Offices, e)
		}
	}
	v.levels()
	v.officeGaps(staff, nodes)
	return nil
}

func countAt(all []OpenTracks, code directory.OfficeCode) (own, asked int) {
	for _, t := range all {
		if t.Root == code {
			own += t.Count
		} else if t.Holder == code {
			asked += t.Count
		}
	}
	return own, asked
}

func (s reformed) facts(
	p reform.Plan, code directory.OfficeCode, day directory.Date, staff []directory.Account,
) reform.Facts {
	o, known := s.chart.Offices[code]
	if !known {
		return reform.Facts{}
	}
	f := reform.Facts{Open: o.Valid.Contains(day), Name: o.NameOn(day), Place: o.PlaceOn(day), Parent: o.ParentOn(day)}
	var c reform.Change
	if p.On <= day {
		c = p.Change(code)
	}
	f.Contact = reform.Contact{Address: cmp.Or(c.Contact.Address, o.Address), Phone: cmp.Or(c.Contact.Phone, o.Phone)}
	if f.To = union(nil, c.To); !f.Open {
		f.To = union(nil, o.Successors)
	}
	if c.Closes {
		f.Shares, f.Staff = p.SharesOf(o), map[directory.OfficeCode]int{}
		for _, a := range staff {
			var to []directory.OfficeCode
			grants, serves := movedGrants(p, a, o)
			for _, g := range grants {
				to = union(to, []directory.OfficeCode{g.Office})
			}
			if serves && len(to) == 0 {
				f.Staff[""]++
			}
			for _, code := range to {
				f.Staff[code]++
			}
		}
	}
	return f
}

// movedGrants are what a plan makes of somebody's roles at an office. Serves tells whether any outlasts the office.
func movedGrants(p reform.Plan, a directory.Account, o directory.Office) (out []directory.Grant, serves bool) {
	for _, g := range a.Grants {
		if g.Office == o.Code && (g.Valid.To == "" || g.Valid.To > o.Valid.To) {
			out, serves = append(out, p.Grants(a, g, o)...), true
		}
	}
	return out, serves
}

func (v *previewer) levels() {
	count := func(c Chart, l directory.LevelID) int {
		return len(slices.DeleteFunc(c.Open(v.day), func(o directory.Office) bool { return o.Level != l }))
	}
	for _, id := range slices.Sorted(maps.Keys(v.after.chart.Levels)) {
		v.Names[string(id)] = v.after.chart.Levels[id].Name
		e := reform.LevelEffect{Level: id, Before: count(v.before.chart, id), After: count(v.after.chart, id)}
		if e.Before != e.After || v.planAfter().Level(id) != v.before.plan(v.On).Level(id) {
			v.Levels = append(v.Levels, e)
		}
	}
}

func (v *previewer) officeGaps(
	staff map[directory.OfficeCode][]directory.Account, nodes map[directory.OfficeCode]bool,
) {
	signs, offices := map[directory.OfficeCode]bool{}, v.after.chart.Offices
	for code, all := range staff {
		for _, a := range all {
			moved, _ := movedGrants(v.planAfter(), a, offices[code])
			for _, g := range append(moved, a.Grants...) {
				signs[g.Office] = signs[g.Office] || g.Role == directory.Signatory && g.Valid.Contains(v.day)
			}
		}
	}
	for _, e := range v.Offices {
		code, f := string(e.Office), e.After
		same := slices.Equal(e.Before.To, f.To) && slices.Equal(e.Before.Shares, f.Shares)
		v.gap(reform.Handed, code, v.On <= today(v.after.at) && !e.Before.Open && nodes[e.Office] && !same)
		if above := offices[e.Before.Parent]; f.Open && v.planAfter().Change(above.Code).Closes {
			place := above.PlaceOn(above.Valid.To).VI
			v.gap(reform.OldAddress, code, place != "" && strings.Contains(f.Contact.Address.VI, place))
		}
		if f.Open || !v.planAfter().Change(e.Office).Closes {
			continue
		}
		v.gap(reform.NoSuccessor, code, len(f.To) == 0)
		v.gap(reform.Stewards, code, slices.ContainsFunc(staff[e.Office], directory.Account.IsSteward))
		for i, to := range f.To {
			heir := offices[to]
			v.gap(reform.Unshared, code, i > 0 && len(f.Shares) == 0 && heir.Level == offices[e.Office].Level)
			v.gap(reform.NoNode, string(to), nodes[e.Office] && !nodes[to])
			v.gap(reform.NoSignatory, string(to), len(f.Staff) > 0 && !signs[to])
			v.gap(reform.NoAddress, string(to), heir.Address.VI+v.planAfter().Change(to).Contact.Address.VI == "")
		}
	}
}

func (v *previewer) procedures() error {
	all, errAll := list[directory.Procedure](v.after.tables, "procedure/")
	withdrawn, errWithdrawn := Withdrawals(v.after.tables)
	same, err := sameDay(v.after.tables, v.On, all, nil)
	for _, code := range same.Procedures {
		v.gap(reform.SameDay, code, v.Act != reform.Publish && v.Act != reform.Mend)
	}
	was := placer{v.before.mapOn(v.day), v.before.chart.Open(v.day)}
	will := placer{v.after.mapOn(v.day), v.after.chart.Open(v.day)}
	for _, p := range inForceFrom(all, v.day) {
		if slices.ContainsFunc(withdrawn, func(w directory.Withdrawal) bool { return w.Covers(p, v.day) }) {
			continue
		}
		compare := func(step directory.Text, from, to []string) {
			if len(from) > 0 && len(to) > 0 && !slices.Equal(from, to) {
				v.Procedures = append(v.Procedures,
					reform.ProcedureEffect{Procedure: p.Code, Name: p.Name, Step: step, From: from, To: to})
				v.gap(reform.NoOffice, p.Code, slices.Contains(to, ""))
			}
		}
		compare(directory.Text{}, was.inCharge(p), will.inCharge(p))
		for _, s := range p.Route {
			if s.Elsewhere() {
				compare(s.Name, was.step(p, s), will.step(p, s))
			}
		}
	}
	return errors.Join(err, errAll, errWithdrawn)
}

// placer says who does a procedure or a step on one day: offices or levels, and "" for nobody.
type placer struct {
	reform.Map
	open []directory.Office
}

// roots are the offices in charge.
func (pl placer) roots(p directory.Procedure) (out []directory.OfficeCode) {
	level, office := pl.InCharge(p)
	for _, o := range pl.open {
		if o.Code == office || office == "" && o.Level == level {
			out = append(out, o.Code)
		}
	}
	return out
}

func (pl placer) inCharge(p directory.Procedure) []string {
	if level, office := pl.InCharge(p); len(pl.roots(p)) > 0 {
		return []string{cmp.Or(string(office), string(level))}
	}
	return []string{""}
}

func (pl placer) step(p directory.Procedure, s directory.Step) (out []string) {
	for _, root := range pl.roots(p) {
		x := reform.Matter{Procedure: p.Code, Field: p.Field, Root: root}
		at, above := directory.Ancestor(root, s.Level, pl.On, pl.Find)
		if s.Office != "" {
			at, above = pl.Heir(s.Office, x), false
		} else if !above {
			at, _ = pl.Step(s.Level, x)
		}
		switch o, known := pl.Find(at); {
		case !known || !o.Valid.Contains(pl.On):
			out = append(out, "")
		case above || at == root && s.Office == "":
			out = append(out, string(o.Level))
		default:
			out = append(out, string(at))
		}
	}
	slices.Sort(out)
	return slices.Compact(out)
}
