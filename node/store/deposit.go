package store

import (
	"bytes"
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
)

// Fact is one state of something that must survive a loss of data. Keys are append only.
type Fact struct {
	Place  string `cbor:"1,keyasint"`           // see [Place.String]
	Office string `cbor:"2,keyasint,omitempty"` // see [Tx.InheritedFrom]
	Name   []byte `cbor:"3,keyasint"`
	At     int64  `cbor:"4,keyasint"` // Unix milliseconds
	Value  []byte `cbor:"5,keyasint"`
}

// subject is the same for all states of one thing.
func (f Fact) subject() string {
	return digest.Of(fmt.Appendf(nil, "%q %q %q", f.Place, f.Office, f.Name)).String()
}

// maxFact bounds name and value, in bytes. It leaves room for the rest of a deposit.
const maxFact = directory.MaxDeposit - 1<<10

// Deposit is what this node knows of a [directory.Deposit]. Keys are append only.
type Deposit struct {
	ID   directory.Tag `cbor:"1,keyasint"`
	Fact *Fact         `cbor:"2,keyasint,omitempty"` // nil if it is dropped, or cannot be decrypted
	// Dropped says that it was replaced or withdrawn. Its id stays, so a restored directory does not bring it back.
	Dropped bool `cbor:"3,keyasint,omitempty"`
}

const (
	deposits       Book[Deposit]       = "deposits/all"    // by id
	latestDeposits Book[directory.Tag] = "deposits/latest" // by subject
	depositQueue   Book[directory.Tag] = "deposits/queue"  // by step and id
)

// The steps of the queue, in the order in which they are sent. A withdrawal makes room at the directory. A state is
// removed there only after the one that replaces it has arrived.
const (
	stepWithdraw = "1"
	stepAdd      = "2"
	stepReplace  = "3"
)

func depositName(id directory.Tag) string { return fmt.Sprintf("%x", id[:]) }

// DepositPlaces are the places of the deposits, of their index, and of the queue.
func DepositPlaces() (all, index, queue Place) {
	return BookPlace(string(deposits)), BookPlace(string(latestDeposits)), BookPlace(string(depositQueue))
}

// Deposit queues a fact of this place for the directory. Call it in the transaction that makes the fact. After a loss
// of data, the value is given to the function that the table has declared with lifecycle.Deposited.
//
// Of the values with one name only the latest comes back; at is its time in Unix milliseconds. So deposit the end of
// a prohibition too. The same value with the same time changes nothing. Name and value may have 31 KiB.
func (p Place) Deposit(t *Tx, name string, at int64, value any) error {
	b, err := cbor.Marshal(value)
	if err != nil {
		return t.fail(err)
	}
	if len(name)+len(b) > maxFact {
		return t.fail(fmt.Errorf("deposit of %s: %w", p, ErrTooLarge))
	}
	ds := DepositsOf(t)
	f := Fact{p.String(), t.inheritedFrom, []byte(name), at, b}
	old, err := ds.latest(f)
	if err != nil {
		return t.fail(err)
	}
	if old.Fact != nil && at <= old.Fact.At {
		if bytes.Equal(b, old.Fact.Value) {
			return nil
		}
		f.At = old.Fact.At + 1
	}
	d := Deposit{Fact: &f}
	rand.Read(d.ID[:])
	return errors.Join(ds.replace(old, d), ds.enqueue(stepAdd, d.ID))
}

// Withdraw deletes the deposit of a name, if there is one, here and at the directory. Call it in the transaction
// that destroys the record. It does not end a prohibition: an old disk that has the record keeps it.
func (p Place) Withdraw(t *Tx, name string) error {
	ds := DepositsOf(t)
	old, err := ds.latest(Fact{Place: p.String(), Office: t.inheritedFrom, Name: []byte(name)})
	if err != nil || old.Fact == nil {
		return t.fail(err)
	}
	return errors.Join(latestDeposits.Delete(ds.tx, old.Fact.subject()), ds.drop(stepWithdraw, old.ID))
}

// Deposits is the table of deposits, for the job that compares it with the directory.
type Deposits struct{ tx *Tx }

// DepositsOf returns that table in a transaction.
func DepositsOf(t *Tx) Deposits { return Deposits{t.Inherited("")} }

// DepositsDue yields when that job has work. It has one reader.
func (s *Store) DepositsDue() <-chan struct{} { return s.depositsDue }

// Wake wakes that job after the commit.
func (ds Deposits) Wake() {
	ds.tx.then(func(s *Store) {
		select {
		case s.depositsDue <- struct{}{}:
		default:
		}
	})
}

// latest is the deposit with the subject of a fact, zero if there is none.
func (ds Deposits) latest(f Fact) (d Deposit, err error) {
	id, known, err := latestDeposits.Get(ds.tx, f.subject())
	if known {
		d, _, err = ds.Get(id)
	}
	return d, err
}

func (ds Deposits) enqueue(step string, id directory.Tag) error {
	ds.Wake()
	return depositQueue.Put(ds.tx, step+depositName(id), id)
}

func (ds Deposits) put(d Deposit) error { return deposits.Put(ds.tx, depositName(d.ID), d) }

func (ds Deposits) replace(old, d Deposit) error {
	if old.Fact != nil {
		if err := ds.drop(stepReplace, old.ID); err != nil {
			return err
		}
	}
	return errors.Join(ds.put(d), latestDeposits.Put(ds.tx, d.Fact.subject(), d.ID))
}

func (ds Deposits) drop(step string, id directory.Tag) error {
	return errors.Join(
		ds.put(Deposit{ID: id, Dropped: true}),
		depositQueue.Delete(ds.tx, stepAdd+depositName(id)),
		ds.enqueue(step, id),
	)
}

// Get returns a deposit, false if this node has never seen it.
func (ds Deposits) Get(id directory.Tag) (Deposit, bool, error) {
	return deposits.Get(ds.tx, depositName(id))
}

// EachFact calls fn with each fact that holds.
func (ds Deposits) EachFact(fn func(Fact) error) error {
	return deposits.Each(ds.tx, "", "", func(_ string, d Deposit) (bool, error) {
		if d.Fact == nil {
			return true, nil
		}
		return true, fn(*d.Fact)
	})
}

// Current returns the ids that the directory should have.
func (ds Deposits) Current() (map[directory.Tag]bool, error) {
	ids := map[directory.Tag]bool{}
	return ids, deposits.Each(ds.tx, "", "", func(_ string, d Deposit) (bool, error) {
		if !d.Dropped {
			ids[d.ID] = true
		}
		return true, nil
	})
}

// Learn stores a deposit that this node had forgotten, and tells whether its fact is the latest of its name.
func (ds Deposits) Learn(d Deposit) (latest bool, err error) {
	if d.Fact == nil {
		return false, ds.put(d)
	}
	own, err := ds.latest(*d.Fact)
	if err != nil {
		return false, err
	}
	if own.Fact != nil && cmp.Or(cmp.Compare(own.Fact.At, d.Fact.At), slices.Compare(own.ID[:], d.ID[:])) > 0 {
		return false, ds.drop(stepReplace, d.ID)
	}
	return true, ds.replace(own, d)
}

// Resend queues a deposit again, or its removal, where the directory differs.
func (ds Deposits) Resend(id directory.Tag) error {
	d, _, err := ds.Get(id)
	switch {
	case err != nil:
		return err
	case d.Dropped:
		return ds.enqueue(stepReplace, id)
	case d.Fact == nil:
		return deposits.Delete(ds.tx, depositName(id))
	}
	return ds.enqueue(stepAdd, id)
}

// Queued returns at most n deposits that are to be sent next. Those without a fact are to be removed.
func (ds Deposits) Queued(n int) (next []Deposit, _ error) {
	for _, step := range []string{stepWithdraw, stepAdd, stepReplace} {
		ids, err := depositQueue.List(ds.tx, step, n)
		for _, id := range ids {
			d, _, errGet := ds.Get(id)
			err = errors.Join(err, errGet)
			next = append(next, Deposit{ID: id, Fact: d.Fact})
		}
		if err != nil || len(next) > 0 {
			return next, err
		}
	}
	return nil, nil
}

// Sent takes a change off the queue that is durable at the directory.
func (ds Deposits) Sent(c directory.DepositChange) (err error) {
	for _, d := range c.Add {
		err = errors.Join(err, depositQueue.Delete(ds.tx, stepAdd+depositName(d.ID)))
	}
	for _, id := range c.Remove {
		for _, step := range []string{stepWithdraw, stepAdd, stepReplace} {
			err = errors.Join(err, depositQueue.Delete(ds.tx, step+depositName(id)))
		}
	}
	return err
}
