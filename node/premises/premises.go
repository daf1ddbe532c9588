package premises

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"motcua/crypto/identity"
	"motcua/crypto/record"
	"motcua/directory"
	"motcua/directory/card"
	"motcua/directory/tariff"
	"motcua/node/blob"
	"motcua/node/calendar"
	"motcua/node/internal/base/atom"
	"motcua/node/internal/base/cache"
	"motcua/node/internal/base/clock"
	"motcua/node/internal/casework/warning"
	"motcua/node/internal/catalogue/localversions"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/internal/records/money/trail"
	"motcua/node/store"
	"motcua/replication"
)

// Premises is what all rooms of an office share: its name, keys, stores and clock, and its copy of the
// directory. It is safe for concurrent use.
type Premises struct {
	Code      directory.OfficeCode
	Ring      *identity.Ring
	Store     *store.Store
	Blobs     *blob.Store
	Directory Directory
	Catalogue Catalogue
	// Now is the office's time. Whatever is signed with it asks Clock first, which is nil in a simulation.
	Now   func() time.Time
	Clock *clock.Clock
	Log   *slog.Logger
	// Reach, Routes, LifeCycles and Warnings are made by New.
	Reach      *Reach
	Routes     *Routes
	LifeCycles *lifecycle.Registry // of all tables in Store
	Warnings   *warning.Checks     // of all services

	// Kept binds Catalogue to the terms of the office's dossiers. It is nil where no edition replaces the catalogue.
	Kept *localversions.Kept

	// SecondOfficer holds refunds, strikes and statements back where the security policy asks for two persons.
	SecondOfficer trail.Gate

	// CentrePortal returns the address of the provincial centre's portal, "" while it has none. It may be nil.
	CentrePortal func() string
	// Policy returns the province's security policy. It may be nil.
	Policy func() directory.FactorPolicy

	builtinCards func() map[string][]card.Builtin
	entered      *localversions.Index
	listed       cache.LRU[string, *card.Listed]
	vouchers     cache.LRU[string, verifiedVoucher]

	mu       sync.Mutex
	calendar *calendar.Calendar
	edition  uint64 // that the calendar was read from
	lists    annexCache
	tariffs  annexCache
	courses  annexCache
	cases    annexCache
	branches annexCache
	guides   annexCache
	cards    atom.Pointer[parsedCards]
	results  annexCache
	ownRates atom.Pointer[[]tariff.Rate]
}

// Config has the fields of a [Premises] that its maker chooses.
type Config struct {
	Code      directory.OfficeCode
	Ring      *identity.Ring
	Store     *store.Store
	Blobs     *blob.Store
	Directory Directory
	Catalogue Catalogue
	Now       func() time.Time
	Clock     *clock.Clock
	Log       *slog.Logger
	// BuiltinCards hold where the province has published none. It may be nil.
	BuiltinCards func() map[string][]card.Builtin
}

// New makes the premises of an office.
func New(c Config) *Premises {
	pr := new(Premises)
	*pr = Premises{
		Code: c.Code, Ring: c.Ring, Store: c.Store, Blobs: c.Blobs, Directory: c.Directory,
		Catalogue: withLocal{c.Catalogue, pr}, entered: localversions.NewIndex(c.Store),
		Now: c.Now, Clock: c.Clock, Log: c.Log, Reach: &Reach{Premises: pr}, Routes: &Routes{Premises: pr},
		LifeCycles: new(lifecycle.Registry), Warnings: &warning.Checks{Log: c.Log}, builtinCards: c.BuiltinCards,
		vouchers: cache.NewLRU[string, verifiedVoucher](maxVouchers), listed: cache.NewLRU[string, *card.Listed](maxListed),
	}

	if editions, ok := c.Catalogue.(localversions.Editions); ok {
		pr.Kept = localversions.NewKept(editions, c.Store, c.Log, pr.Reach.Recovery)
		pr.Catalogue = withLocal{pr.Kept, pr}
	}
	return pr
}

// Key is what the office signs with now.
func (pr *Premises) Key() *record.Key { return pr.Ring.Now().Sign }

// Self is the office's name on the network.
func (pr *Premises) Self() replication.Name { return replication.Name(pr.Code) }

// Today is the date in the province by the office's clock.
func (pr *Premises) Today() directory.Date { return directory.DateOf(pr.Now()) }

// Wait returns after d, or sooner when ctx ends.
func Wait(ctx context.Context, d time.Duration) {
	t := time.NewTimer(d)
	defer t.Stop()
	select {
	case <-ctx.Done():
	case <-t.C:
	}
}

// AsNotFound maps store.ErrNotFound to directory.NotFound, which the error pages handle.
func AsNotFound(op string, err error) error {
	if errors.Is(err, store.ErrNotFound) || errors.Is(err, blob.ErrNotFound) {
		return directory.Errorf(op, directory.NotFound, "no such dossier, submission or file at this office")
	}
	return err
}

// Millis is the time of Unix milliseconds, the zero time for 0.
func Millis(ms int64) time.Time {
	if ms == 0 {
		return time.Time{}
	}
	return time.UnixMilli(ms)
}
