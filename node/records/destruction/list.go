package destruction

import (
	"cmp"
	"context"
	"errors"
	"math"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/sorting"
	"motcua/node/dossier/form"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/retention"
)

// Wait is how long a list can be called off after its second approval.
const Wait = 30 * 24 * time.Hour

// List is a proposal to destroy some groups of records (danh mục tài liệu hết giá trị). Keys are append only.
type List struct {
	Number   string `cbor:"1,keyasint"` // HTL-YYMMDD-NN
	Proposer Stamp  `cbor:"2,keyasint"`
	Parts    []Part `cbor:"3,keyasint"`

	Approvals []Approval `cbor:"4,keyasint,omitempty"`
	Decision  string     `cbor:"5,keyasint,omitempty"` // the reference of the head's written decision
	// Loss is the office's last loss of data when the Approvals were given. Voided are those from before a later one.
	Loss   int64      `cbor:"6,keyasint,omitempty"`
	Voided []Approval `cbor:"7,keyasint,omitempty"`

	CalledOff Stamp  `cbor:"8,keyasint,omitzero"`
	Why       string `cbor:"9,keyasint,omitempty"` // it was called off

	// Begun and Ended are the times of its destruction, Unix milliseconds.
	Begun int64 `cbor:"10,keyasint,omitempty"`
	Ended int64 `cbor:"11,keyasint,omitempty"`
	// Silent is how many offices did not say then whether they hold a complaint.
	Silent int `cbor:"12,keyasint,omitempty"`
}

// Approval is one person's. Keys are append only.
type Approval struct {
	By     Stamp         `cbor:"1,keyasint"`
	Signs  bool          `cbor:"2,keyasint,omitempty"` // as a signatory
	Person digest.Digest `cbor:"3,keyasint,omitzero"`  // of the identity number, where the account has one
}

// Part is a group on a list, with its class as it was on that day. Keys are append only.
type Part struct {
	Group       `cbor:"1,keyasint"`
	Title       directory.Text `cbor:"2,keyasint"` // of the class
	Years       int            `cbor:"3,keyasint,omitempty"`
	Days        int            `cbor:"4,keyasint,omitempty"`
	Basis       string         `cbor:"5,keyasint"`
	Unconfirmed bool           `cbor:"6,keyasint,omitempty"`

	Listed    int  `cbor:"7,keyasint"`
	Out       int  `cbor:"8,keyasint,omitempty"` // taken out by people
	Destroyed int  `cbor:"9,keyasint,omitempty"`
	Done      bool `cbor:"10,keyasint,omitempty"`
}

// State is how far a list has come. It names its words.
type State string

// The states.
const (
	Proposed   State = "proposed" // it lacks an approval
	Approved   State = "approved" // it waits for its day
	Destroying State = "destroying"
	Destroyed  State = "destroyed"
	CalledOff  State = "called_off"
)

// State tells how far the list has come.
func (l List) State() State {
	switch {
	case l.Ended != 0:
		return Destroyed
	case l.CalledOff.At != 0 && l.Begun == 0:
		return CalledOff
	case l.CalledOff.At == 0 && len(l.Approvals) < 2:
		return Proposed
	case l.Begun == 0:
		return Approved
	}
	return Destroying
}

// Open tells whether the list may still destroy something.
func (l List) Open() bool { return l.Number != "" && l.Ended == 0 && l.CalledOff.At == 0 }

// From is when the list is carried out, zero while it lacks an approval.
func (l List) From() time.Time {
	if len(l.Approvals) < 2 {
		return time.Time{}
	}
	return l.Approvals[1].By.Time().Add(Wait)
}

// Count sums up the parts that are dossiers, or the others: how many records are on the list, and were destroyed.
func (l List) Count(dossiers bool) (listed, destroyed int) {
	for _, p := range l.Parts {
		if (p.Book == "") == dossiers {
			listed, destroyed = listed+p.Listed-p.Out, destroyed+p.Destroyed
		}
	}
	return listed, destroyed
}

const (
	lists store.Book[List] = "records/lists" // by number
	// unfinished are the numbers of the lists that are neither destroyed nor called off.
	unfinished store.Book[string] = "records/unfinished"
)

func putList(t *store.Tx, l List) error { return lists.Put(t, l.Number, l) }

func indexList(_ *store.Tx, number string, l List) ([]lifecycle.Entry, error) {
	if state := l.State(); state == Destroyed || state == CalledOff {
		return nil, nil
	}
	return []lifecycle.Entry{lifecycle.EntryIn(unfinished, number, number)}, nil
}

// getList reads a list, and voids the approvals from before a loss of data.
func getList(t *store.Tx, number string) (List, error) {
	l, known, err := lists.Get(t, number)
	if err != nil || !known {
		return l, cmp.Or(err, error(directory.Errorf(op, directory.NotFound, "there is no such list")))
	}
	loss, err := ledger.LastLoss(t)
	if l.Open() && l.Loss != loss {
		l.Voided, l.Approvals, l.Loss = append(l.Voided, l.Approvals...), nil, loss
	}
	return l, err
}

func openLists(t *store.Tx) (out []List, err error) {
	numbers, err := unfinished.List(t, "", math.MaxInt)
	for _, number := range numbers {
		l, errList := getList(t, number)
		out, err = append(out, l), errors.Join(err, errList)
	}
	return out, err
}

func allLists(t *store.Tx) (out []List, err error) {
	err = lists.Each(t, "", "", func(number string, _ List) (bool, error) {
		l, err := getList(t, number)
		out = append(out, l)
		return true, err
	})
	slices.Reverse(out)
	return out, err
}

// Lists returns all lists, the latest first, and then those that closed offices have carried out. The number of
// such a list names its office, so no action finds it.
func (s *Service) Lists(a directory.Account) (out []List, err error) {
	if err := require(s.MayKeep(a)); err != nil {
		return nil, err
	}
	err = custody.EachBooks(s.Store, func(t *store.Tx) error {
		all, err := allLists(t)
		for _, l := range all {
			if office := t.InheritedFrom(); office == "" || l.Ended != 0 {
				l.Number = custody.Qualify(l.Number, office)
				out = append(out, l)
			}
		}
		return err
	})
	return out, err
}

// List returns one list.
func (s *Service) List(a directory.Account, number string) (l List, err error) {
	if err := require(s.MayKeep(a)); err != nil {
		return l, err
	}

	plain, office := custody.Split(number)
	err = s.Store.View(func(t *store.Tx) error { l, err = getList(t.Inherited(office), plain); return err })
	if err == nil && office != "" && l.Ended == 0 {
		return List{}, directory.Errorf(op, directory.NotFound, "there is no such list")
	}
	l.Number = custody.Qualify(l.Number, office)
	return l, err
}

// Propose lists the free records of the groups with some names, and returns the list's number. A repeat with the same
// token gets the same answer.
func (s *Service) Propose(ctx context.Context, a directory.Account, names []string, token string) (string, error) {
	if err := cmp.Or(require(s.MayKeep(a)), s.Clock.Ready()); err != nil {
		return "", err
	}
	s.changing.Lock()
	defer s.changing.Unlock()
	defer s.surveys.forget()
	token = ledger.ActToken("list records", token)
	if number, repeated, err := s.Ledger.AnswerTo(token); repeated || err != nil {
		return number, err
	}
	c, err := s.count(ctx, names)
	if err != nil {
		return "", err
	}
	l := List{Proposer: s.stamp(a)}
	if l.Parts, err = c.parts(names); err != nil {
		return "", err
	}
	if l.Number, err = s.nextNumber(); err != nil {
		return "", err
	}
	// A crash before the last commit leaves items without a list. The next list of the day writes over them.
	for i, p := range l.Parts {
		if err := s.putItems(ctx, l.Number, i, c.items[p.Group]); err != nil {
			return "", err
		}
	}
	return l.Number, s.Store.Update(ctx, func(t *store.Tx) error {
		_, err := store.PassDoubt(t, s.dayPrefix(), s.Today().Time().Year())
		if token != "" {
			err = errors.Join(err, t.SetOnce(token, l.Number))
		}
		return errors.Join(err, putList(t, l))
	})
}

// maxParts bounds the groups of one list, and so the row that every step of its destruction writes.
const maxParts = 100

// parts refuses a choice with a group that is not free any more.
func (c *counting) parts(names []string) (out []Part, _ error) {
	names = slices.Compact(sorting.Sorted(names))
	for _, g := range c.groups() {
		if due := c.due[g]; slices.Contains(names, g.Name()) && due.Free > 0 && due.List == "" {
			out = append(out, partOf(*due, c.schedule.Class(g.Class)))
		}
	}
	switch {
	case len(names) == 0:
		return nil, form.Wrong("", "records.fault.choose")
	case len(names) > maxParts:
		return nil, form.Wrong("", "records.fault.parts", maxParts)
	case len(out) != len(names):
		return nil, form.Wrong("", "records.fault.moved")
	}
	return out, nil
}

func partOf(d Due, c retention.Class) Part {
	return Part{
		Group: d.Group, Title: c.Name, Years: c.Years, Days: c.Days, Basis: c.Basis, Unconfirmed: c.Unconfirmed != "",
		Listed: d.Free,
	}
}

// changeList commits a change of an open list.
func (s *Service) changeList(ctx context.Context, number string, change func(*store.Tx, *List) error) error {
	return s.change(ctx, func(t *store.Tx) error {
		l, err := getList(t, number)
		if err == nil {
			err = change(t, &l)
		}
		if err != nil {
			return err
		}
		return putList(t, l)
	})
}

func errClosed() error { return form.Wrong("", "records.fault.closed") }

func (s *Service) approval(a directory.Account) Approval {
	out := Approval{By: s.stamp(a), Signs: s.signs(a)}
	if a.Identity != "" {
		out.Person = digest.Of([]byte("motcua approver v1\n" + a.Identity))
	}
	return out
}

// Bar is why somebody cannot approve a list, as the key of its words; "" if they can.
func (s *Service) Bar(a directory.Account, l List) string {
	next := s.approval(a)
	switch {
	case !s.Leads(a):
		return "records.bar.role"
	case l.State() != Proposed:
		return "records.fault.closed"
	case len(l.Approvals) == 0:
		return ""
	}
	switch first := l.Approvals[0]; {
	case first.By.Account == a.ID || !next.Person.IsZero() && first.Person == next.Person:
		return "records.bar.same"
	case (first.Person.IsZero() || next.Person.IsZero()) && sameName(first.By.Name, a.Name):
		return "records.bar.name"
	case !first.Signs && !next.Signs:
		return "records.bar.signatory"
	}
	return ""
}

func sameName(a, b string) bool { return strings.EqualFold(input.Plain(a), input.Plain(b)) }

// Approve adds an approval. The second begins the wait, and needs the reference of the decision if the first has given
// none. A repeat changes nothing.
func (s *Service) Approve(ctx context.Context, a directory.Account, number, decision string) error {
	if err := cmp.Or(require(s.Leads(a)), s.Clock.Ready()); err != nil {
		return err
	}
	if err := s.Compare(ctx); err != nil {
		return err
	}
	return s.changeList(ctx, number, func(_ *store.Tx, l *List) error {
		if slices.ContainsFunc(l.Approvals, func(x Approval) bool { return x.By.Account == a.ID }) {
			return nil
		}
		if bar := s.Bar(a, *l); bar != "" {
			return form.Wrong("", bar)
		}
		faults := checkText("decision", &decision)
		if faults != nil && (decision != "" || l.Decision == "" && len(l.Approvals) == 1) {
			return faults
		}
		l.Approvals, l.Decision = append(l.Approvals, s.approval(a)), cmp.Or(decision, l.Decision)
		return nil
	})
}

// Awaiting counts the lists that somebody can approve. It reads little.
func (s *Service) Awaiting(a directory.Account) (n int, err error) {
	err = s.Store.View(func(t *store.Tx) error {
		open, err := openLists(t)
		n = len(slices.DeleteFunc(open, func(l List) bool { return s.Bar(a, l) != "" }))
		return err
	})
	return n, err
}

// CallOff ends a list. If its destruction has begun, what is left stays, and the rest gets its certificate. A repeat
// changes nothing.
func (s *Service) CallOff(ctx context.Context, a directory.Account, number, why string) error {
	if err := require(s.MayKeep(a)); err != nil {
		return err
	}
	if faults := checkText("reason", &why); faults != nil {
		return faults
	}
	return s.changeList(ctx, number, func(_ *store.Tx, l *List) error {
		switch {
		case l.Open():
			l.CalledOff, l.Why = s.stamp(a), why
		case l.CalledOff.At == 0:
			return errClosed()
		}
		return nil
	})
}
