package warnings

import (
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/label"
	"motcua/node/dossier/warning"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Action is what an official does in spite of warnings. It is stored, and its words are "warning.action.ACTION".
type Action string

// The actions.
const (
	Accept   Action = "accept"
	Answer   Action = "answer"
	Register Action = "register"
	Propose  Action = "propose"
	Review   Action = "review"
	Sign     Action = "sign"
	Decide   Action = "decide"
	Issue    Action = "issue"
	Correct  Action = "correct"
	HandOver Action = "hand_over"
)

var actions = map[action.Kind]Action{
	action.Accepted: Accept, action.Registered: Register, action.Decided: Decide, action.Corrected: Correct,
	action.Returned: HandOver, action.PartReturned: HandOver, action.Served: HandOver, action.MemoIssued: Issue,
}

// Concerns tells whether the warnings are recorded with an event of a kind.
func Concerns(k action.Kind) bool { return actions[k] != "" }

// Record says which warnings a dossier had at an action. An action without any has none. Keys are append only.
type Record struct {
	At       int64                `cbor:"1,keyasint"` // Unix milliseconds
	Action   Action               `cbor:"2,keyasint"`
	Account  directory.AccountID  `cbor:"3,keyasint"`
	Name     string               `cbor:"4,keyasint"`
	Office   directory.OfficeCode `cbor:"5,keyasint"`
	Shown    warning.List         `cbor:"6,keyasint,omitempty"`
	NotShown warning.List         `cbor:"7,keyasint,omitempty"`
	Waives   bool                 `cbor:"8,keyasint,omitempty"` // see [Shown]
}

const records = store.Book[Record]("warned/records") // by chain, time and content

func put(t *store.Tx, chain digest.Digest, r Record) error {
	content := digest.Of(fmt.Append(nil, r))
	return records.Put(t, fmt.Sprintf("%s/%016d/%s", chain, r.At, content.Short()), r)
}

// Records lists those of a chain, the oldest first.
func Records(s *store.Store, chain digest.Digest) (all []Record, err error) {
	return lifecycle.List(s, records, chain.String(), math.MaxInt)
}

// Reviewed tells whether a signatory has agreed to a proposal with all warnings of a list in view.
func Reviewed(s *store.Store, actor directory.Account, chain digest.Digest, list warning.List) bool {
	all, _ := Records(s, chain) // what cannot be read is reviewed again
	for _, r := range all {
		if r.Action == Review && r.Account == actor.ID {
			list = list.Except(r.Shown.IDs())
		}
	}
	return len(list) == 0
}

// Shown is what a form says that its page showed.
type Shown struct {
	IDs  []string // a page of several dossiers gives those of [LineIDs]
	Told bool     // false for a program, which has no page
	Step string   // the id of the step that the form finishes, if it names one
	// Waives tells that the officer has said that the case does not need the documents which are missing.
	Waives bool
}

// LineIDs are the IDs of the warnings in one line of a list of dossiers.
func LineIDs(chain digest.Digest, list warning.List) (ids []string) {
	for _, id := range list.IDs() {
		ids = append(ids, chain.Short()+"."+id)
	}
	return ids
}

// Lacks returns the warnings of a chain that were not shown.
func (s Shown) Lacks(chain digest.Digest, list warning.List) warning.List {
	prefix, ids := chain.Short()+".", slices.Clone(s.IDs)
	for i := range ids {
		ids[i] = strings.TrimPrefix(ids[i], prefix)
	}
	return list.Except(ids)
}

// showing travels in the context, so that no action needs an argument for it.
type showing struct {
	Shown
	reader     directory.Account
	ofDocument warning.List
}

type showingKey struct{}

// Showing returns the context for the actions of one request. Without it they record no warnings.
func Showing(ctx context.Context, reader directory.Account, shown Shown) context.Context {
	return context.WithValue(ctx, showingKey{}, showing{Shown: shown, reader: reader})
}

// WithDocument adds the warnings of a document that comes with an action, and that no check can read in the store.
// It refuses by [RuleArrived] at once, before a key is used or a file is stored.
func WithDocument(ctx context.Context, list warning.List) (context.Context, error) {
	s, ok := ctx.Value(showingKey{}).(showing)
	if !ok {
		return ctx, nil
	}
	if s.Told && len(list.Except(s.IDs)) > 0 {
		return ctx, arrival()
	}
	s.ofDocument = list
	return context.WithValue(ctx, showingKey{}, s), nil
}

// RuleArrived refuses an action whose page did not show one of the warnings.
const RuleArrived dossier.RuleCode = "warning_arrived"

func arrival() error {
	return label.Refusal(RuleArrived, "warning.arrived")
}

// Arrived tells whether an error is the refusal by [RuleArrived].
func Arrived(err error) bool {
	rule, ok := errors.AsType[*dossier.Rule](err)
	return ok && rule.Code == RuleArrived
}

// OfDraft begins the kinds of warnings about the stored draft.
const OfDraft = "draft_"

// Follow returns what the commit of an action on a stored chain has to write, or refuses by [RuleArrived].
func Follow(ctx context.Context, l *ledger.Ledger, chain digest.Digest, a Action) (func(*store.Tx) error, error) {
	s, ok := ctx.Value(showingKey{}).(showing)
	if !ok {
		return writeNothing, nil
	}
	list := Of(ctx, l, s.reader, chain)
	if a == Propose { // it replaces the draft
		list = slices.DeleteFunc(list, func(w warning.Warning) bool { return strings.HasPrefix(string(w.Kind), OfDraft) })
	}
	return s.record(l, chain, a, list)
}

// FollowList is [Follow] for another office's dossier, whose list the caller has.
func FollowList(
	ctx context.Context, l *ledger.Ledger, chain digest.Digest, a Action, list warning.List,
) (func(*store.Tx) error, error) {
	s, ok := ctx.Value(showingKey{}).(showing)
	if !ok {
		return writeNothing, nil
	}
	return s.record(l, chain, a, list)
}

// FollowEvent is [Follow] for an event, which leads to the state next. It returns nil for most kinds.
func FollowEvent(
	ctx context.Context, l *ledger.Ledger, k action.Kind, next dossier.State,
) (func(*store.Tx) error, error) {
	s, ok := ctx.Value(showingKey{}).(showing)
	if !ok || !Concerns(k) {
		return nil, nil
	}
	err := l.Store.View(func(t *store.Tx) error {
		_, err := t.Rows().Get(next.Chain)
		return err
	})
	switch {
	case !errors.Is(err, store.ErrNotFound):
		return Follow(ctx, l, next.Chain, actions[k])
	case k == action.Accepted: // at a counter, whose form has compared the lists before a code was taken
		s.Told = false
		return s.record(l, next.Chain, Accept, OfSubmission(ctx, l, s.reader, next.Submission))
	}
	return nil, nil
}

func writeNothing(*store.Tx) error { return nil }

func (s showing) record(
	l *ledger.Ledger, chain digest.Digest, a Action, list warning.List,
) (func(*store.Tx) error, error) {
	list = slices.Concat(list, s.ofDocument.Except(list.IDs()))
	if len(list) == 0 {
		return writeNothing, nil
	}
	notShown := s.Lacks(chain, list)
	if s.Told && len(notShown) > 0 {
		return nil, arrival()
	}
	r := Record{
		At: l.Now().UnixMilli(), Action: a, Account: s.reader.ID, Name: s.reader.Name, Office: l.Code,
		Shown: list.Except(notShown.IDs()), NotShown: notShown, Waives: s.Waives,
	}
	return func(t *store.Tx) error { return put(t, chain, r) }, nil
}
