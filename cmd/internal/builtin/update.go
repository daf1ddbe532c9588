package builtin

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/summary"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/server"
)

// Update is what the State of 2025 brings to a province, and what it leaves alone.
type Update struct {
	server.Publication
	// Kept are the procedures that stay as they are, although the State says something else.
	Kept []Kept
	// KeptLines names the same of annexes, as in "guides: checks[1.001193]".
	KeptLines []string
}

// Kept is a procedure that does not take the State's correction.
type Kept struct {
	Why Reason
	// Published is its newest version. Base is the State's text that the province began with, zero if none.
	// Carried is what the State says, zero if it has dropped the procedure.
	Published, Base, Carried directory.Procedure
	// Note is what the State says of a procedure that it has dropped, if anything.
	Note directory.Text
}

// Reason says why a procedure is kept. Append only.
type Reason string

// The reasons.
const (
	Changed   Reason = "changed"   // by the province, or its own from the start
	Withdrawn Reason = "withdrawn" // by the province
	InTariff  Reason = "tariff"    // the province's tariffs fit only its present fees
	InGuide   Reason = "guide"     // the province's own guide or course names a paper or step that would go
	Dropped   Reason = "dropped"   // from the State; only the province can withdraw it
)

// UpdateOf fits the State of 2025 to a province's offices, and compares it with what the province has.
// What the province lacks is added. What is still as an earlier program carried it comes as the next version,
// from a day on. After the update is published, the next one is empty.
func UpdateOf(have catalogue.Tables, from directory.Date) (Update, error) {
	district := func(o directory.Office) bool { return o.Level == "district" && o.Valid.Contains(from) }
	if slices.ContainsFunc(have.Offices, district) {
		return Update{}, errors.New("publish: this province has districts; carry out their reform first " +
			"(motcua reform --help), then publish --state 2025")
	}

	u := newUpdater(have, from)
	if lacking := u.province.Lacking(); len(lacking) > 0 {
		return Update{}, fmt.Errorf("publish: the procedures need offices that this province lacks; open %s",
			strings.Join(lacking, "; "))
	}
	return u.to(u.fit(TablesOf(khanhhoa.TwoTiers))), nil
}

// fit returns embedded tables as they are in the province.
func (u *updater) fit(state server.Publication) server.Publication {
	if !u.province.HasProjectCodes() {
		state.Offices = nil
	}
	state.Procedures = u.province.Procedures(state.Procedures)
	state.Annexes = u.province.Annexes(state.Annexes)
	return state
}

// to makes the update to the tables of a State.
func (u *updater) to(state server.Publication) Update {
	have := u.have
	state.Annexes = without(state.Annexes, []directory.Annex{{Name: takenAnnex}}, annexName)

	u.pending = slices.ContainsFunc(state.Annexes, func(a directory.Annex) bool { return !u.taken.has(a) })
	u.Levels = without(state.Levels, have.Levels, func(l directory.Level) string { return string(l.ID) })
	u.Offices = without(state.Offices, have.Offices, func(o directory.Office) string { return string(o.Code) })
	u.Fields = dueFields(state.Fields, have.Fields)
	if have.Calendar == nil || have.Calendar.Version < state.Calendar.Version {
		u.Calendar = state.Calendar
	}
	u.findOwnLines(state.Annexes)
	for _, p := range state.Procedures {
		u.procedure(p)
	}
	u.findDropped(state)
	u.annexes(state)
	slices.SortFunc(u.Kept, func(a, b Kept) int { return cmp.Compare(a.Published.Code, b.Published.Code) })
	return u.Update
}

// findDropped keeps the procedures in force that an earlier State of 2025 had and this one lacks.
func (u *updater) findDropped(state server.Publication) {
	of2025 := func(old directory.Procedure) bool { return old.Valid.From == khanhhoa.ReformDay }
	notes := map[string]directory.Text{}
	for _, l := range summary.Read(state.Annexes, u.from, nil).Listed(nil) {
		notes[cmp.Or(l.Former, l.Code)] = l.Card.Purpose
	}
	for _, p := range without(u.have.Current(u.from), state.Procedures, procedureCode) {
		if slices.ContainsFunc(u.carried[p.Code], of2025) {
			u.Kept = append(u.Kept, Kept{Why: Dropped, Published: p, Base: p, Note: notes[p.Code]})
		}
	}
}

// updater makes an [Update].
type updater struct {
	Update
	have     catalogue.Tables
	province khanhhoa.Province
	earlier  []server.Publication // fitted to the province
	from     directory.Date
	versions map[string][]directory.Procedure // that are published, by code, the oldest first
	carried  map[string][]directory.Procedure // by earlier programs, by code
	taken    taken
	pending  bool              // the province has not taken all of this State's annexes
	bases    map[string]int    // by the name of an annex: which of [updater.candidates] it began as
	ownLines map[string]string // the province's own guides and courses as JSON, by the code of their procedure
	tariffs  []tariffBook
}

func newUpdater(have catalogue.Tables, from directory.Date) *updater {
	u := &updater{
		have: have, from: from, taken: takenOf(have), ownLines: map[string]string{},
		bases:    map[string]int{},
		versions: map[string][]directory.Procedure{}, carried: map[string][]directory.Procedure{},
	}
	byVersion := func(a, b directory.Procedure) int { return cmp.Compare(a.Version, b.Version) }
	for _, p := range slices.SortedFunc(slices.Values(have.Procedures), byVersion) {
		u.versions[p.Code] = append(u.versions[p.Code], p)
	}

	u.province = khanhhoa.ProvinceOf(have.Offices)
	for _, e := range earlier() {
		u.earlier = append(u.earlier, u.fit(e))
	}
	for _, e := range append([]server.Publication{Tables()}, u.earlier...) {
		for _, p := range e.Procedures {
			u.carried[p.Code] = append(u.carried[p.Code], p)
		}
	}
	for _, a := range u.inForce(tariff.Annex) {
		book, _ := tariff.Parse(a.Body) // one that cannot be read has no rate
		u.tariffs = append(u.tariffs, tariffBook{from: a.From, Book: book})
	}
	return u
}

// dueFields are those that the province lacks, or still has under the name of an earlier program.
func dueFields(carried, have []directory.Field) (out []directory.Field) {
	for _, f := range carried {
		i := slices.IndexFunc(have, func(old directory.Field) bool { return old.ID == f.ID })
		had := func(e server.Publication) bool { return slices.Contains(e.Fields, have[i]) }
		if i < 0 || have[i] != f && slices.ContainsFunc(earlier(), had) {
			out = append(out, f)
		}
	}
	return out
}

// procedure adds, renews or keeps one procedure.
func (u *updater) procedure(p directory.Procedure) {
	versions := u.versions[p.Code]
	if len(versions) == 0 {
		p.Version += u.have.VersionFloor
		u.Procedures = append(u.Procedures, p)
		return
	}
	newest := versions[len(versions)-1]
	current := func(v directory.Procedure) bool { return v.Valid.From >= khanhhoa.ReformDay && sameText(v, p) }
	switch {
	case current(newest) && u.pending: // a publication may have been cut off before its annexes
		u.followFees(u.base(p.Code), p)
		return
	case slices.ContainsFunc(versions, current) && (!u.pending || !u.untouched(newest)):
		return // the province has it, or has had it and has gone on from there
	}
	if why := u.whyKept(newest, p); why != "" {
		u.Kept = append(u.Kept, Kept{Why: why, Published: newest, Base: u.base(p.Code), Carried: p})
		return
	}
	u.followFees(newest, p)
	p.Version, p.Valid.From = u.have.NextVersion(newest.Version), u.from
	u.Procedures = append(u.Procedures, p)
}

func (u *updater) followFees(old, next directory.Procedure) {
	for i := range u.tariffs {
		u.tariffs[i].follow(old, next, u.from)
	}
}

// whyKept says why the newest version cannot be followed by the next, "" if it can.
func (u *updater) whyKept(newest, next directory.Procedure) Reason {
	withdrawn := func(w directory.Withdrawal) bool { return w.Covers(newest, "9999-12-31") }
	unfit := func(b tariffBook) bool { return !b.fits(newest, next, u.from) }
	switch {
	case slices.ContainsFunc(u.have.Withdrawn, withdrawn):
		return Withdrawn
	case !u.untouched(newest) || newest.Valid.From > u.from:
		return Changed
	case slices.ContainsFunc(u.tariffs, unfit):
		return InTariff
	case slices.ContainsFunc(lostIDs(newest, next), func(id string) bool { return mentions(u.ownLines[next.Code], id) }):
		return InGuide
	}
	return ""
}

// untouched tells whether a version is as a program carried it. A first version from before the reform is of the
// State of 2019, in the words of whichever release, if that State has its code.
func (u *updater) untouched(v directory.Procedure) bool {
	early := func(p directory.Procedure) bool { return p.Valid.From < khanhhoa.ReformDay }
	return v.Version == 1 && early(v) && slices.ContainsFunc(u.carried[v.Code], early) ||
		slices.ContainsFunc(u.carried[v.Code], func(p directory.Procedure) bool { return sameText(p, v) })
}

// base is the last version of a procedure that the province had from a program, zero if none.
func (u *updater) base(code string) directory.Procedure {
	for _, v := range slices.Backward(u.versions[code]) {
		if u.untouched(v) {
			return v
		}
	}
	return directory.Procedure{}
}

// lostIDs are the papers and steps that the next version lacks.
func lostIDs(old, next directory.Procedure) (ids []string) {
	for _, q := range without(old.Requirements, next.Requirements, func(q directory.Requirement) string { return q.ID }) {
		ids = append(ids, q.ID)
	}
	for _, s := range without(old.Route, next.Route, func(s directory.Step) string { return s.ID }) {
		ids = append(ids, s.ID)
	}
	return ids
}
