package env

import (
	"context"
	"errors"
	"log/slog"
	"sync"
	"time"

	"motcua/crypto/machinekey"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/catalogue/summary"
	"motcua/directory/catalogue/tariff"
	"motcua/node/base/atom"
	"motcua/node/base/cache"
	"motcua/node/base/clock"
	"motcua/node/dossier/deadline"
	"motcua/node/dossier/warning"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/countersign"
	"motcua/node/store/lifecycle"
	"motcua/node/store/procedures"
	"motcua/replication"
)

// Env is what all rooms of an office share: its name, keys, stores and clock, and its copy of the
// directory. It is safe for concurrent use.
type Env struct {
	Code      directory.OfficeCode
	Ring      *machinekey.Ring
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
	Kept *procedures.Kept

	// SecondOfficer holds refunds, strikes, statements and some settings back until a colleague confirms them.
	SecondOfficer countersign.Gate

	// CentrePortal returns the address of the provincial centre's portal, "" while it has none. It may be nil.
	CentrePortal func() string

	builtinCards func() map[string][]summary.Builtin
	entered      *procedures.Index
	listed       cache.LRU[string, *summary.Listed]
	vouchers     cache.LRU[string, verifiedVoucher]

	mu       sync.Mutex
	calendar *deadline.Calendar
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

// Config has the fields of a [Env] that its maker chooses.
type Config struct {
	Code      directory.OfficeCode
	Ring      *machinekey.Ring
	Store     *store.Store
	Blobs     *blob.Store
	Directory Directory
	Catalogue Catalogue
	Now       func() time.Time
	Clock     *clock.Clock
	Log       *slog.Logger
	// BuiltinCards hold where the province has published none. It may be nil.
	BuiltinCards func() map[string][]summary.Builtin
}

// New makes the premises of an office.
func New(c Config) *Env {
	pr := new(Env)
	*pr = Env{
		Code: c.Code, Ring: c.Ring, Store: c.Store, Blobs: c.Blobs, Directory: c.Directory,
		Catalogue: withLocal{c.Catalogue, pr}, entered: procedures.NewIndex(c.Store),
		Now: c.Now, Clock: c.Clock, Log: c.Log, Reach: &Reach{Env: pr}, Routes: &Routes{Env: pr},
		LifeCycles: new(lifecycle.Registry), Warnings: &warning.Checks{Log: c.Log}, builtinCards: c.BuiltinCards,
		vouchers: cache.NewLRU[string, verifiedVoucher](maxVouchers),
		listed:   cache.NewLRU[string, *summary.Listed](maxListed),
	}

	if editions, ok := c.Catalogue.(procedures.Editions); ok {
		pr.Kept = procedures.NewKept(editions, c.Store, c.Log, pr.Reach.Recovery)
		pr.Catalogue = withLocal{pr.Kept, pr}
	}
	return pr
}

// Key is what the office signs with now.
func (pr *Env) Key() *signed.Key { return pr.Ring.Now().Sign }

// Self is the office's name on the network.
func (pr *Env) Self() replication.Name { return replication.Name(pr.Code) }

// Today is the date in the province by the office's clock.
func (pr *Env) Today() directory.Date { return directory.DateOf(pr.Now()) }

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
