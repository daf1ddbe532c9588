package bridge

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier/indicator"
	"motcua/node/integration/national"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Mirror is a dossier that another system handles for this office. Nothing of it can be changed here.
// Times are Unix milliseconds, 0 for none.
type Mirror struct {
	Code      string         `cbor:"1,keyasint,omitzero"`
	System    string         `cbor:"2,keyasint,omitzero"`
	Procedure string         `cbor:"3,keyasint,omitzero"`
	Title     string         `cbor:"4,keyasint,omitzero"`
	Applicant string         `cbor:"5,keyasint,omitzero"`
	Identity  string         `cbor:"6,keyasint,omitzero"`
	Phone     string         `cbor:"7,keyasint,omitzero"`
	OnPaper   bool           `cbor:"8,keyasint,omitzero"` // it was handed in at a counter or by post
	State     national.State `cbor:"9,keyasint,omitzero"` // as the ministry says
	Changed   int64          `cbor:"10,keyasint,omitzero"`
	Accepted  int64          `cbor:"11,keyasint,omitzero"`
	Due       int64          `cbor:"12,keyasint,omitzero"`
	Settled   int64          `cbor:"13,keyasint,omitzero"`
	Note      string         `cbor:"14,keyasint,omitzero"`
	Handed    Handed         `cbor:"15,keyasint,omitzero"`
	Worked    int64          `cbor:"16,keyasint,omitzero"` // when it was last said to be in progress
	// Inherited is set where it had ended at an office that closed. It counts there.
	Inherited bool `cbor:"213,keyasint,omitempty"`
	// Own is the code of the same dossier in this system. That one counts, unless there is an Intake.
	Own string `cbor:"560,keyasint,omitempty"`
	// Listed is set unless the nation has told of it. Changed is then the day of its list, or 0 before any list.
	Listed bool `cbor:"561,keyasint,omitempty"`
	// Intake is stored only by the successor of a closed office. Otherwise it is read from Own for each count.
	Intake Intake `cbor:"562,keyasint,omitzero"`
	// Omitted is set where it was open, and a later list of its system lacks it.
	Omitted bool `cbor:"563,keyasint,omitempty"`
}

// Handed says that the desk has given out the paper result.
type Handed struct {
	At      int64               `cbor:"1,keyasint,omitzero"`
	Account directory.AccountID `cbor:"2,keyasint,omitzero"`
	By      string              `cbor:"3,keyasint,omitzero"`
	To      string              `cbor:"4,keyasint,omitzero"` // who took it
}

func mirrorOf(code string, f national.Foreign) Mirror {
	m := Mirror{
		Code: code, System: input.Short(f.System), Procedure: input.Short(f.Procedure),
		Title: input.Short(f.Title), Applicant: input.Short(f.Applicant), Identity: input.Short(f.Identity),
		Phone: input.Short(f.Phone), OnPaper: f.Channel != "2", State: f.State, Note: input.Cut(f.Note, 1000),
		Changed: f.Changed.Millis(), Accepted: f.Accepted.Millis(), Due: f.Due.Millis(),
	}
	if f.State == national.Done || f.State.Ended() {
		m.Settled = cmp.Or(f.Settled.Millis(), f.Returned.Millis(), m.Changed)
	} else {
		m.Worked = m.Changed
	}
	return m
}

// Standing is the state with what the desk has done. Work after a hand-over gives another result.
func (m Mirror) Standing() national.State {
	if m.Handed.At > m.Worked && m.State == national.Done {
		return national.Returned
	}
	return m.State
}

// olderThan orders two words about a dossier. Within one second the further state counts.
func (m Mirror) olderThan(o Mirror) bool {
	mine, _ := strconv.Atoi(string(m.State))
	other, _ := strconv.Atoi(string(o.State))
	return cmp.Or(cmp.Compare(m.Changed, o.Changed), cmp.Compare(mine, other)) < 0
}

// Cells are those of the statutory table that count the dossier in a period.
func (m Mirror) Cells(p indicator.Period) indicator.Cells {
	if !m.counts() || m.isUnknown(p) {
		return 0
	}
	return p.Cells(m.Item())
}

// counts is false for a dossier that counts elsewhere, or whose acceptance or end has no date. One with an
// intake is in progress until its end has a date.
func (m Mirror) counts() bool {
	undated := m.Accepted == 0 || m.Settled == 0 && (m.State == national.Done || m.State.Ended())
	return !m.Inherited && (m.hasIntake() || !undated && m.Own == "")
}

// Item is the dossier as statistics count it.
func (m Mirror) Item() indicator.Item {
	if m.hasIntake() {
		m.Accepted = min(m.Intake.Begun, cmp.Or(m.Settled, indicator.Never)) // a list may give the day without the hour
		m.Due = min(m.Intake.Due, cmp.Or(m.Due, indicator.Never))            // entering it elsewhere gains no time
		m.OnPaper = m.Intake.OnPaper
	}

	i := indicator.Item{Begun: m.Accepted, Settled: cmp.Or(m.Settled, indicator.Never), Due: m.Due,
		Procedure: m.Procedure}
	if (m.State == national.Supplement || m.State == national.Paying) && cmp.Or(m.Worked, m.Changed) <= m.Due {
		i.Due = indicator.Never
	}
	if m.OnPaper {
		i.Marks |= indicator.OnPaper
	}
	if m.State == national.Withdrawn || m.State == national.Stopped {
		i.Marks |= indicator.Stopped
	}
	return i.Judged()
}

// words are what a search finds it by.
func (m Mirror) words() []string {
	name := m.Applicant
	if typed := normalize.Respell(name); typed != name {
		name += " " + typed
	}
	return normalize.Words(strings.Join([]string{m.Code, name, m.Identity, m.Phone}, " "))
}

// Mirrors keeps an office's dossiers of ministries' systems.
type Mirrors struct {
	*Line
	Looks  *ledger.Looks
	Rights interface {
		Sees(directory.Account, directory.Procedure) bool
	}
}

const (
	mirrors    store.Book[Mirror] = "bridge/mirrors" // by code
	ready      store.Book[Mirror] = "bridge/ready"   // those of them whose results wait to be handed over
	byWord     store.Book[string] = "bridge/words"   // codes, by word and code
	bySettling store.Book[string] = "bridge/counted" // codes, by when they were settled
	sources    store.Book[string] = "bridge/sources" // the names of the systems
)

func indexMirror(_ *store.Tx, code string, m Mirror) ([]lifecycle.Entry, error) {
	all := []lifecycle.Entry{lifecycle.EntryIn(bySettling, m.place(), code)}
	for _, w := range m.words() {
		all = append(all, lifecycle.EntryIn(byWord, input.Cut(w, 50)+" "+code, code))
	}
	if m.Own != "" {
		all = append(all, lifecycle.EntryIn(byWord, ownWord(m.Own)+code, code))
	}
	if m.Standing() == national.Done && !m.Listed { // a list does not say that a result lies here
		all = append(all, lifecycle.EntryIn(ready, code, m))
	}
	return all, nil
}

func ownWord(code string) string { return "=" + code + " " }

func settledAt(ms int64) string { return fmt.Sprintf("%016x ", max(0, ms)) }

func (m Mirror) place() string { return settledAt(cmp.Or(m.Settled, indicator.Never)) + m.Code }

func (m Mirror) put(t *store.Tx) error {
	old, _, err := mirrors.Get(t, m.Code)
	if err != nil || old == m {
		return err
	}
	return errors.Join(mirrors.Put(t, m.Code, m), sources.Put(t, m.System, m.System))
}

// take stores a ministry's word. If the ministry does not know of a hand-over, the bridge is told again: it may have
// been moved or restored before it had sent it.
func (ms *Mirrors) take(ctx context.Context, m Mirror) (ledger.Change, error) {
	c := ledger.Change{Extra: m.merge}
	old, err := lifecycle.Get(ms.Store, mirrors, m.Code)
	if err == nil && m.State == national.Done && old.Standing() != old.State {
		err = ms.Post.Send(ctx, &c, ms.bridge(), topicHanded, Mirror{Code: m.Code, Handed: old.Handed})
	}
	return c, err
}

// merge stores the newer word, with the later hand-over.
func (m Mirror) merge(t *store.Tx) error {
	other, _, err := mirrors.Get(t, m.Code)
	if err != nil {
		return fmt.Errorf("load mirror: %w", err)
	}
	return m.merged(other).put(t)
}

func (m Mirror) merged(other Mirror) Mirror {
	if m.olderThan(other) {
		m, other = other, m
	}
	if other.Handed.At > m.Handed.At {
		m.Handed = other.Handed
	}
	m.Worked = max(m.Worked, other.Worked)
	m.Own = cmp.Or(m.Own, other.Own)
	m.Intake = cmp.Or(m.Intake, other.Intake)

	if m.Listed && other.Inherited {
		m.Inherited = true
	}
	return m
}

// sees goes by the field of work. A procedure that the province's catalogue lacks has none, and the whole desk sees
// it.
func (ms *Mirrors) sees(a directory.Account, m Mirror) bool {
	p, known := ms.Catalogue.Current(m.Procedure, ms.Today())
	return ms.Rights.Sees(a, p) || !known && ms.MayHand(a)
}

// MayHand tells whether somebody gives out results.
func (ms *Mirrors) MayHand(a directory.Account) bool {
	return a.Has(ms.Code, directory.DeskOfficer, ms.Today())
}

// MayHandOut tells whether somebody gives out this result: the desk of its field does.
func (ms *Mirrors) MayHandOut(a directory.Account, m Mirror) bool {
	if p, known := ms.Catalogue.Current(m.Procedure, ms.Today()); known {
		a = a.In(p.Field)
	}
	return ms.MayHand(a)
}

func eachMirror(ms *Mirrors, b store.Book[Mirror], a directory.Account, f func(Mirror)) error {
	sees := ms.seenBy(a)
	return lifecycle.Each(ms.Store, b, "", func(_ string, m Mirror) (bool, error) {
		if sees(m) {
			f(m)
		}
		return true, nil
	})
}

// List returns those that somebody sees and that fit: results to hand over first, then the last changed.
func (ms *Mirrors) List(a directory.Account, fits func(Mirror) bool) (out []Mirror, err error) {
	err = eachMirror(ms, mirrors, a, func(m Mirror) {
		if fits(m) {
			out = append(out, m)
		}
	})
	rank := map[national.State]int{national.Done: -1}
	sorting.SortStableFunc(out, func(x, y Mirror) int {
		return cmp.Or(rank[x.Standing()]-rank[y.Standing()], cmp.Compare(y.Changed, x.Changed))
	})
	return out, err
}

// Search returns at most n that have every word in code, name or numbers.
func (ms *Mirrors) Search(a directory.Account, search string, n int) (out []Mirror, err error) {
	words := normalize.Words(search)
	if len(words) == 0 {
		return nil, nil
	}
	rarest := input.Cut(words[len(words)-1], 50) // the given name, or the running number
	err = ms.Store.View(func(t *store.Tx) error {
		return byWord.Each(t, rarest+" ", "", func(_, code string) (bool, error) {
			m, _, err := mirrors.Get(t, code)
			own := m.words()
			if ms.sees(a, m) && !slices.ContainsFunc(words, func(w string) bool { return !slices.Contains(own, w) }) {
				out = append(out, m)
			}
			return len(out) < n, err
		})
	})
	return out, err
}

// Ready counts the results that wait to be handed over, of those that somebody sees.
func (ms *Mirrors) Ready(a directory.Account) (n int, err error) {
	err = eachMirror(ms, ready, a, func(Mirror) { n++ })
	return n, err
}

// Count is the row of the statutory table for those that somebody sees.
func (ms *Mirrors) Count(a directory.Account, p indicator.Period) (n indicator.Count, err error) {
	err = ms.EachCounted(a, p, func(_ Mirror, cells indicator.Cells) { n.Add(cells) })
	return n, err
}

// EachCounted is [Lists.EachCounted] for those that somebody sees.
func (ms *Mirrors) EachCounted(a directory.Account, p indicator.Period, fn func(Mirror, indicator.Cells)) error {
	return ms.EachReported(a, p, unlessUnknown(fn))
}

// EachReported is [Lists.EachReported] for those that somebody sees.
func (ms *Mirrors) EachReported(a directory.Account, p indicator.Period, fn func(Mirror, indicator.Cells)) error {
	sees := ms.seenBy(a)
	return Lists{ms.Env}.EachReported(p, func(m Mirror, cells indicator.Cells) {
		if sees(m) {
			fn(m, cells)
		}
	})
}

// seenBy is [Mirrors.sees] for many dossiers: it looks each procedure up once.
func (ms *Mirrors) seenBy(a directory.Account) func(Mirror) bool {
	seen := map[string]bool{}
	return func(m Mirror) bool {
		if _, known := seen[m.Procedure]; !known {
			seen[m.Procedure] = ms.sees(a, m)
		}
		return seen[m.Procedure]
	}
}

// Open returns one, and records the look.
func (ms *Mirrors) Open(ctx context.Context, a directory.Account, code string) (Mirror, error) {
	m, err := lifecycle.Get(ms.Store, mirrors, code)
	if err != nil || m.Code == "" || !ms.sees(a, m) {
		return Mirror{}, env.AsNotFound("open", cmp.Or(err, store.ErrNotFound))
	}
	return m, ms.Looks.Record(ctx, mirrorLog(code), a, ms.Looks.AtDesk(ledger.LookWork))
}

// Hand records that somebody has taken the paper result, and tells the nation. It needs no line.
func (ms *Mirrors) Hand(ctx context.Context, a directory.Account, code, to, token string) error {
	m, err := ms.Open(ctx, a, code)
	handed := Handed{max(ms.Now().UnixMilli(), m.Worked+1), a.ID, a.Name, input.Short(to)}
	switch {
	case err != nil:
		return err
	case !ms.MayHandOut(a, m):
		return directory.Errorf("hand over", directory.Denied, "results are given out by the desk of their field")
	case handed.To == "":
		return refusal("ministry.no_taker")
	}
	c := ledger.Change{Token: ledger.ActToken("ministry/"+code, token), Extra: func(t *store.Tx) error {
		now, _, err := mirrors.Get(t, code)
		if err != nil || now.Standing() != national.Done {
			return cmp.Or(err, refusal("ministry.not_ready"))
		}
		now.Handed = handed
		return now.put(t)
	}}
	if !m.Listed {
		if err := ms.Post.Send(ctx, &c, ms.bridge(), topicHanded, Mirror{Code: m.Code, Handed: handed}); err != nil {
			return err
		}
	}
	_, err = ms.Post.Commit(ctx, c)
	return err
}

func (b *Bridge) takeHanded(_ context.Context, from string, m Mirror) (ledger.Change, error) {
	r := record{
		Office: from, Changed: m.Handed.At, StepsOnly: true,
		Dossier: national.Dossier{Code: m.Code, State: national.Returned},
		Steps: []national.Step{{
			By: m.Handed.By, At: national.TimeOf(m.Handed.At), What: i18n.VI.T("ministry.handed_to", m.Handed.To),
			State: national.Returned,
		}},
	}
	return ledger.Change{Extra: func(t *store.Tx) error { return b.keep(t, r) }}, nil
}
