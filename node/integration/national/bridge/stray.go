package bridge

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"math"
	"slices"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/integration/national"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Stray is a letter or a dossier that cannot cross as it is.
type Stray struct {
	ID     string `cbor:"1,keyasint,omitzero" json:"id"`
	Letter int64  `cbor:"2,keyasint,omitzero" json:"letter,omitempty"` // its number; 0 for a dossier of the province
	Kind   string `cbor:"3,keyasint,omitzero" json:"kind,omitempty"`   // of the letter
	Code   string `cbor:"4,keyasint,omitzero" json:"code"`
	Office string `cbor:"5,keyasint,omitzero" json:"office"`
	Since  int64  `cbor:"6,keyasint,omitzero" json:"since"` // Unix milliseconds
	Cause  Cause  `cbor:"7,keyasint,omitzero" json:"cause"`
	Detail string `cbor:"8,keyasint,omitzero" json:"detail,omitempty"`
}

// PushedLetter is the number of every letter that the nation has pushed.
const PushedLetter = -1

// Assignable tells whether somebody can give a stray to an office. Other letters go where their dossier is.
func (s Stray) Assignable() bool {
	return s.Letter != 0 && s.Kind != national.KindWish && s.Kind != kindTax
}

// Cause is why something is a stray. It is stored.
type Cause string

// The causes.
const (
	BadField    Cause = "field"
	BadPaper    Cause = "paper"
	NotFetched  Cause = "not_fetched" // a paper did not come
	NoOffice    Cause = "office"
	NoProcedure Cause = "procedure"
	NotInCharge Cause = "not_in_charge"
	NoDossier   Cause = "dossier"
	NotAllowed  Cause = "not_allowed" // by the state of the dossier
	Unreadable  Cause = "unreadable"  // at its office
	Doubled     Cause = "doubled"     // two dossiers have the code
	Behind      Cause = "behind"      // its office has lost what it had reported
	NotPassed   Cause = "not_passed"  // the message to its office could not be made
	Undecided   Cause = "undecided"   // a push names no office, and not exactly one is in charge
)

// settledStray says who has settled a stray by hand, and how.
type settledStray struct {
	Stray  Stray               `cbor:"1,keyasint,omitzero"`
	By     directory.AccountID `cbor:"2,keyasint,omitzero"`
	At     int64               `cbor:"3,keyasint,omitzero"` // Unix milliseconds
	Reason string              `cbor:"4,keyasint,omitzero"`
}

const (
	openStrays    store.Book[Stray]        = "bridge/strays"  // by ID
	settledStrays store.Book[settledStray] = "bridge/settled" // by ID
)

func (s *Stray) Error() string { return "cannot be placed: " + string(s.Cause) }

// Words says the cause and what to do.
func (s Stray) Words(l i18n.Lang) string {
	return l.T("national.cause."+string(s.Cause), cmp.Or(s.Detail, s.Code))
}

func (s Stray) because(why Cause, detail string) *Stray {
	s.Cause, s.Detail = why, input.Short(detail)
	return &s
}

func (s Stray) put(t *store.Tx) error {
	old, _, err := openStrays.Get(t, s.ID)
	_, settled, errSettled := settledStrays.Get(t, s.ID)
	if s.Since = cmp.Or(old.Since, s.Since); settled || s == old {
		return nil
	}
	return cmp.Or(err, errSettled, openStrays.Put(t, s.ID, s))
}

func dropStray(t *store.Tx, id string) error {
	if _, open, err := openStrays.Get(t, id); !open {
		return err
	}
	return errors.Join(forgetPush(t, id), openStrays.Delete(t, id))
}

// strays lists those of an office, all for "", the oldest first.
func (b *Bridge) strays(office string) (all []Stray, err error) {
	all, err = lifecycle.List(b.Store, openStrays, "", math.MaxInt)
	sorting.SortStableFunc(all, func(x, y Stray) int { return cmp.Compare(x.Since, y.Since) })
	return slices.DeleteFunc(all, func(s Stray) bool { return office != "" && s.Office != office }), err
}

func (b *Bridge) takeStray(_ context.Context, from string, s Stray) (ledger.Change, error) {
	s.Office, s.Cause = from, NotAllowed
	return ledger.Change{Extra: s.put}, nil
}

func refusal(key string, args ...any) error {
	return label.Refusal(dossier.RuleText, key, args...)
}

// Stray returns an open stray to a leader of the bridge's office.
func (b *Bridge) Stray(actor directory.Account, id string) (Stray, error) {
	s, err := lifecycle.Get(b.Store, openStrays, id)
	if err == nil && s.ID == "" {
		err = directory.Errorf("bridge", directory.NotFound, "this difference is settled")
	}
	return s, cmp.Or(b.requireLeader(actor), err)
}

func (b *Bridge) letterOf(ctx context.Context, s Stray) (*placing, error) {
	n, err := b.connected()
	if err != nil {
		return nil, err
	}
	return mailOf(b).again(ctx, n, s)
}

// Assign gives a stray letter to an office. If it still cannot be placed, a *dossier.Rule says why.
func (b *Bridge) Assign(ctx context.Context, actor directory.Account, id, office string) error {
	s, err := b.Stray(actor, id)
	if err != nil {
		return err
	}
	p, err := b.letterOf(ctx, s)
	if err != nil {
		return err
	}
	p.forced = office
	still, err := mailOf(b).place(ctx, p)
	if still != nil {
		return refusal("national.cause."+string(still.Cause), cmp.Or(still.Detail, still.Code))
	}
	b.Log.Info("a national letter is assigned", "account", actor.ID, "peer", office, "err", err)
	return err
}

// Settle takes a stray off the list. A filing is refused at the Portal, where its applicant reads the reason.
func (b *Bridge) Settle(ctx context.Context, actor directory.Account, id, reason string) error {
	mailOf(b).placing.Lock()
	defer mailOf(b).placing.Unlock()
	s, err := b.Stray(actor, id)
	if reason = input.Cut(reason, 1000); err == nil && reason == "" {
		err = refusal("national.no_reason")
	}
	var r record
	if err == nil && s.Kind == national.KindFiling && codeForm().MatchString(s.Code) {
		r, err = b.refused(ctx, s, reason)
	}
	if err != nil {
		return err
	}
	defer queueOf(b).wake.Send()
	return b.Store.Update(ctx, func(t *store.Tx) error {
		_, gone, err := passed.Get(t, r.Alias) // a mended copy may have come
		if err == nil && r.Alias != "" && !gone {
			err = errors.Join(passed.Put(t, r.Alias, s.Code), b.keep(t, r))
		}
		return errors.Join(err, dropStray(t, id),
			settledStrays.Put(t, id, settledStray{s, actor.ID, b.Now().UnixMilli(), reason}))
	})
}

// refused is the record of a filing that no office takes.
func (b *Bridge) refused(ctx context.Context, s Stray, reason string) (record, error) {
	p, err := b.letterOf(ctx, s)
	if err != nil {
		return record{}, err
	}
	r := record{Office: string(b.Code), Alias: aliasOf(s.Code), Changed: b.Now().UnixMilli()}
	d := &r.Dossier
	json.Unmarshal(p.Body, d) // as much as can be read
	d.State, d.Refused, d.Note = national.Refused, national.TimeOf(r.Changed), reason
	d.Office = b.Ref(r.Office, b.Today()).Name.VI
	return r, nil
}
