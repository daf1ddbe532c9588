package procedures

import (
	"bytes"
	"errors"
	"log/slog"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue/course"
	"motcua/directory/catalogue/tariff"
	"motcua/directory/edition"
	"motcua/node/base/cache"
	"motcua/node/dossier/resultkind"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/replication/job"
)

const (
	keptVersions store.Book[directory.Procedure] = "local/published" // by nameOf
	keptTables   store.Book[directory.Annex]     = "local/tables"    // by name and first day
)

// IsCopy tells whether a place holds copies from editions. A node makes them by itself, also at its first start after
// an upgrade, so they are nobody's work.
func IsCopy(p store.Place) bool {
	return p == lifecycle.Book(keptVersions) || p == lifecycle.Book(keptTables)
}

// tableNames are those of the tables that an accepted dossier is read by. What the others say is in its signed case.
var tableNames = []string{tariff.Annex, course.Annex, resultkind.Annex}

// Editions is a catalogue that the directory's editions replace.
type Editions interface {
	Procedure(code string, version uint32) (directory.Procedure, bool)
	Current(code string, on directory.Date) (directory.Procedure, bool)
	Fields(directory.Date) []directory.Field
	Calendar() (directory.Calendar, bool)
	Annex(name string, on directory.Date) (directory.Annex, bool)
	Cut() int64
	Watch() <-chan struct{}
}

// Kept is the catalogue of the editions, bound to what the office's dossiers were received under. The store has that,
// so it outlives a directory that goes back in time, and is in the office's backup. A nil Kept keeps nothing.
type Kept struct {
	Editions
	// Wishes are the lost versions that somebody needs. Wished is sent after each.
	Wishes chan Wish
	Wished job.Signal

	store    *store.Store
	log      *slog.Logger
	recovery func() uint64
	cached   cache.LRU[string, *directory.Procedure]
}

// Wish names a version that a restored directory has lost, and the offices that have it.
type Wish struct {
	Code    string   `cbor:"1,keyasint"`
	Version uint32   `cbor:"2,keyasint"`
	From    []string `cbor:"-"`
}

// NewKept reads nothing yet. Recovery returns the epoch in which the directory was last restored, 0 for never.
func NewKept(e Editions, s *store.Store, log *slog.Logger, recovery func() uint64) *Kept {
	return &Kept{
		Editions: e, Wishes: make(chan Wish, maxCached), store: s, log: log, recovery: recovery,
		cached: cache.NewLRU[string, *directory.Procedure](maxCached),
	}
}

// Terms are what the editions say of one dossier: its version, and the tables of its day.
type Terms struct {
	version *directory.Procedure // nil if the editions lack it
	tables  []directory.Annex
}

// TermsOf may wait a moment for a retired version. So call it before the commit, which all other writers wait for.
func (k *Kept) TermsOf(code string, version uint32, on directory.Date) (terms Terms) {
	if k == nil {
		return terms
	}

	if p, ok := k.Editions.Procedure(code, version); ok {
		terms.version = &p
	}
	for _, name := range tableNames {
		if table, published := k.Editions.Annex(name, on); published {
			terms.tables = append(terms.tables, table)
		}
	}
	return terms
}

// Keep binds the office to the terms.
func (terms Terms) Keep(t *store.Tx) (err error) {
	if terms.version != nil {
		err = KeepPublished(t, terms.version)
	}

	for _, table := range terms.tables {
		key := table.Name + "/" + string(table.From)
		kept, _, _ := keptTables.Get(t, key) // a damaged one is replaced
		if !bytes.Equal(kept.Body, table.Body) {
			err = errors.Join(err, keptTables.Put(t, key, table))
		}
	}
	return err
}

// KeepPublished stores a version of the catalogue. What is there under its number stays as it is.
func KeepPublished(t *store.Tx, p *directory.Procedure) error {
	return putOnce(t, keptVersions, nameOf(p.Code, p.Version), p)
}

// Procedure returns the kept version, or else the edition's.
func (k *Kept) Procedure(code string, version uint32) (p directory.Procedure, known bool) {
	name := nameOf(code, version)
	if cached, ok := k.cached.Get(name); ok {
		return *cached, true
	}

	k.read(func(t *store.Tx) (err error) {
		p, known, err = keptVersions.Get(t, name)
		return err
	})
	if !known {
		return k.Editions.Procedure(code, version)
	}

	k.cached.Add(name, new(p))
	return p, true
}

// Current returns the version in force, with the content that its number has at this office.
func (k *Kept) Current(code string, on directory.Date) (directory.Procedure, bool) {
	p, inForce := k.Editions.Current(code, on)
	if inForce {
		return k.Procedure(code, p.Version)
	}
	return p, false
}

// Annex returns the edition's table, unless a later one holds on the day, which a restored directory has lost.
func (k *Kept) Annex(name string, on directory.Date) (directory.Annex, bool) {
	table, published := k.Editions.Annex(name, on)
	if k.recovery() == 0 || !slices.Contains(tableNames, name) {
		return table, published
	}

	takeLater := func(_ string, kept directory.Annex) (bool, error) {
		if kept.From <= on {
			table, published = kept, true
		}
		return kept.From < on, nil
	}
	start := name + "/"
	if published {
		start += string(table.From) + "+"
	}
	k.read(func(t *store.Tx) error { return keptTables.Each(t, name+"/", start, takeLater) })
	return table, published
}

func (k *Kept) read(f func(*store.Tx) error) {
	if err := k.store.View(f); err != nil {
		k.log.Error("the kept terms cannot be read, so the edition's are used", "err", err)
	}
}

// Want has a version fetched that is not here, and never waits. No signature proves what another office says, so it
// asks only for numbers that the directory will not give again.
func (k *Kept) Want(code string, version uint32, from ...string) {
	if k == nil || version > edition.VersionFloor(k.recovery()) {
		return
	}

	select {
	case k.Wishes <- Wish{code, version, from}:
		k.Wished.Send()
	default: // whoever needs it asks again
	}
}
