package destruction

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/form"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// Order is a legal hold: a court, an inspection or the head has ordered that some records be kept. Keys are append
// only.
type Order struct {
	ID        string `cbor:"1,keyasint"`
	Reference string `cbor:"2,keyasint"` // number, day and issuer
	// It holds the dossiers with these Codes, and all records of Year: see [Order.spans].
	Codes   []string `cbor:"3,keyasint,omitempty"`
	Year    int      `cbor:"4,keyasint,omitempty"`
	Entered Stamp    `cbor:"5,keyasint"`
	Lifted  Stamp    `cbor:"6,keyasint,omitzero"`
	Ground  string   `cbor:"7,keyasint,omitempty"` // for lifting it
}

// Holds tells whether the order is in force.
func (o Order) Holds() bool { return o.Lifted.At == 0 }

const orders store.Book[Order] = "records/orders" // by ID

// The bounds of what people type.
const (
	MaxText   = 200 // characters of a reference or a reason
	MaxCodes  = 200 // of one order
	firstYear = 1945
)

// checkText cleans a reference or reason, which must not be empty.
func checkText(field string, typed *string) form.Problems {
	switch *typed = input.Line(*typed); {
	case *typed == "":
		return form.Wrong(field, "records.fault.empty")
	case utf8.RuneCountInString(*typed) > MaxText:
		return form.Wrong(field, "records.fault.long", MaxText)
	}
	return nil
}

// SplitCodes divides pasted codes at commas, semicolons and white space.
func SplitCodes(typed string) []string {
	return strings.FieldsFunc(input.Text(typed), func(r rune) bool { return r == ',' || r == ';' || unicode.IsSpace(r) })
}

// Hold enters an order. Of the order it reads Reference, Codes and Year. A repeat with the same token changes nothing.
// Another order with that token is entered: somebody has gone back to the form, and filled it in again.
func (s *Service) Hold(ctx context.Context, a directory.Account, in Order, token string) error {
	if err := require(s.MayKeep(a)); err != nil {
		return err
	}
	id := digest.Of(fmt.Appendf(nil, "%q %q %q %d", token, in.Reference, in.Codes, in.Year)).String()[:24]
	o := Order{ID: id, Reference: in.Reference, Year: in.Year, Entered: s.stamp(a)}
	faults := checkText("reference", &o.Reference)
	switch {
	case o.Year != 0 && (o.Year < firstYear || o.Year > yearOf(o.Entered.At)):
		faults = append(faults, form.Wrong("year", "records.fault.year")...)
	case o.Year == 0 && len(in.Codes) == 0:
		faults = append(faults, form.Wrong("codes", "records.fault.nothing")...)
	case len(in.Codes) > MaxCodes:
		faults = append(faults, form.Wrong("codes", "records.fault.many", MaxCodes)...)
	}
	if faults != nil {
		return faults
	}
	return s.change(ctx, func(t *store.Tx) error {
		if _, known, err := orders.Get(t, o.ID); known || err != nil {
			return err
		}
		for _, typed := range in.Codes {
			code, err := s.ownCode(t, typed)
			if err != nil {
				return err
			}
			o.Codes = append(o.Codes, code)
		}
		o.Codes = slices.Compact(sorting.Sorted(o.Codes))
		return errors.Join(orders.Put(t, o.ID, o), depositOrder(t, "entered", o))
	})
}

// cleanCode is a typed code as rows have it. One of a system before this one has no form that is known here.
func cleanCode(typed string) string {
	if code, ok := dossier.NormalCode(typed); ok {
		return code
	}
	return input.Code(typed)
}

// ownCode cleans the code of a dossier in which this office has a part.
func (s *Service) ownCode(t *store.Tx, typed string) (string, error) {
	code := cleanCode(typed)
	hasPart := func(r store.Row) bool { return s.Ledger.AnswersFor(r) || s.Ledger.RequirePart(t, r) == nil }
	rows, err := t.Rows().AllByCode(code, math.MaxInt)
	switch {
	case errors.Is(err, store.ErrDestroyed):
		return "", form.Wrong("codes", "records.fault.destroyed", code)
	case err != nil && !errors.Is(err, store.ErrNotFound):
		return "", err
	case !slices.ContainsFunc(rows, hasPart):
		return "", form.Wrong("codes", "records.fault.code", string([]rune(typed)[:min(utf8.RuneCountInString(typed), 40)]))
	}
	return code, nil
}

// Lift ends an order. A second time it changes nothing.
func (s *Service) Lift(ctx context.Context, a directory.Account, id, ground string) error {
	if err := cmp.Or(require(s.Leads(a)), s.Clock.Ready()); err != nil {
		return err
	}
	if faults := checkText("ground", &ground); faults != nil {
		return faults
	}
	return s.change(ctx, func(t *store.Tx) error {
		o, known, err := orders.Get(t, id)
		if err == nil && !known {
			err = directory.Errorf(op, directory.NotFound, "there is no such order")
		}
		if err != nil || !o.Holds() {
			return err
		}
		o.Lifted, o.Ground = s.stamp(a), ground
		return errors.Join(orders.Put(t, id, o), depositOrder(t, "lifted", o))
	})
}

// Orders returns all orders: those in force first, and then the latest.
func (s *Service) Orders(a directory.Account) (all []Order, err error) {
	if err := require(s.MayKeep(a)); err != nil {
		return nil, err
	}
	all, err = lifecycle.List(s.Store, orders, "", math.MaxInt)
	sorting.SortFunc(all, func(a, b Order) int {
		return cmp.Or(cmp.Compare(min(a.Lifted.At, 1), min(b.Lifted.At, 1)), cmp.Compare(b.Entered.At, a.Entered.At))
	})
	return all, err
}

func inForce(t *store.Tx) ([]Order, error) {
	all, err := orders.List(t, "", math.MaxInt)
	return slices.DeleteFunc(all, func(o Order) bool { return !o.Holds() }), err
}

// packOrders reads the orders that go to a successor with a dossier. Each becomes an order for that dossier alone,
// because the hand-over changes the year of its last act.
func packOrders(t *store.Tx, row store.Row) (out []Order, _ []dossier.Attachment, err error) {
	if row.Chain.IsZero() || row.Kind == store.RowChild {
		return nil, nil, nil
	}
	all, err := inForce(t)
	for _, o := range all {
		if o.names(row) || o.spans(row) {
			o.Codes, o.Year = []string{cmp.Or(row.Code, row.Alias)}, 0
			out = append(out, o)
		}
	}
	return out, nil, err
}

func (o Order) names(r store.Row) bool {
	return slices.Contains(o.Codes, r.Code) || slices.Contains(o.Codes, r.Alias)
}

// spans tells whether a dossier was in hand at some time of the order's year. An act after its return, such as a
// correction, does not take it out of that year.
func (o Order) spans(r store.Row) bool {
	last := cmp.Or(r.Returned, r.Updated)
	return yearOf(cmp.Or(r.Accepted, last)) <= o.Year && o.Year <= yearOf(last)
}

// takeOrder stores an order that has come with a dossier. It joins those that came of the same order, until one of
// them is full or lifted.
func takeOrder(t *store.Tx, chain digest.Digest, o Order) error {
	all, err := orders.List(t, o.ID, math.MaxInt)
	if err != nil {
		return err
	}
	all = slices.DeleteFunc(all, func(own Order) bool { return own.Year != 0 })
	// After a loss of data the dossier comes again, and its order may be back already.
	taken := func(own Order) bool { return own.ID != o.ID && len(o.codesBeyond(own)) == 0 }
	if slices.ContainsFunc(all, taken) {
		return nil
	}
	if i := slices.IndexFunc(all, func(o Order) bool { return o.Holds() && len(o.Codes) < MaxCodes }); i >= 0 {
		all[i].Codes = append(all[i].Codes, o.Codes...)
		o.ID = all[i].ID
		return errors.Join(orders.Put(t, o.ID, all[i]), depositOrder(t, chain.String(), o))
	}
	o.ID += "-" + chain.Short()
	return errors.Join(orders.Put(t, o.ID, o), depositOrder(t, chain.String(), o))
}

// codesBeyond are the codes of an order that another does not have.
func (o Order) codesBeyond(other Order) []string {
	return slices.DeleteFunc(slices.Clone(o.Codes), func(c string) bool { return slices.Contains(other.Codes, c) })
}

// depositOrder deposits one step of an order: its entry, a dossier that joins it, or its lifting.
func depositOrder(t *store.Tx, step string, o Order) error {
	return lifecycle.Book(orders).Deposit(t, o.ID+"/"+step, max(o.Entered.At, o.Lifted.At), o)
}

func (s *Service) restoreOrder(t *store.Tx, _ string, o Order) error {
	s.surveys.forget()
	return mergeOrder(t, o)
}

// mergeOrder joins a deposited step with the stored order. Steps may come in any order. A lifting frees only the
// dossiers that the head saw in the order: each of the others stays held, by an order of its own.
func mergeOrder(t *store.Tx, step Order) error {
	o, known, err := orders.Get(t, step.ID)
	if err != nil {
		return err
	}
	if !known {
		return orders.Put(t, step.ID, step)
	}
	if o.Holds() == step.Holds() {
		o.Codes = append(o.Codes, step.codesBeyond(o)...)
		return orders.Put(t, o.ID, o)
	}
	lifted, held := o, step
	if o.Holds() {
		lifted, held = step, o
	}
	for _, code := range held.codesBeyond(lifted) {
		single := held
		single.ID += "-" + digest.Of([]byte(code)).Short()
		single.Codes = []string{code}
		if err := mergeOrder(t, single); err != nil {
			return err
		}
	}
	return orders.Put(t, lifted.ID, lifted)
}
