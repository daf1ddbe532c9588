package scrub

import (
	"cmp"
	"context"
	"errors"
	"io"
	"maps"
	"slices"
	"time"

	"motcua/crypto/signed"
	"motcua/node/backup"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/replication"
)

// Damage is looked for again after firstRetry, then twice as long each time, up to lastRetry.
const (
	firstRetry = 5 * time.Second
	lastRetry  = time.Hour
)

// effort is how much was tried for a damaged subject. Files and backup are read once, other offices asked again.
type effort int

const (
	untried effort = iota
	filesChecked
	backupSearched
)

// subjectKinds are the kinds of damage whose key is a store.Subject.
var subjectKinds = []damage.Kind{damage.Events, damage.Signature, damage.Record}

// suspect examines a subject that is not known to be damaged yet, and has it mended if it is.
func (k *Keeper) suspect(ctx context.Context, s store.Subject) {
	k.mu.Lock()
	_, known := k.damaged[s]
	k.mu.Unlock()
	if known {
		return
	}
	lacks, err := k.examine(ctx, s)
	k.warn(ctx, "damage not noted", err)
	if len(lacks) > 0 {
		k.cfg.Log.Error("stored records are damaged: whole ones are looked for", "count", len(lacks))
		k.tried(s, untried)
		k.mendNow.Send()
	}
}

func (k *Keeper) tried(s store.Subject, e effort) {
	k.mu.Lock()
	defer k.mu.Unlock()
	k.damaged[s] = max(k.damaged[s], e)
}

// wanted are damaged entries by their keys.
type wanted map[string]store.Entry

// examine returns the damaged entries of a subject, and brings its notes up to date.
func (k *Keeper) examine(ctx context.Context, s store.Subject) (wanted, error) {
	entries, code, err := k.care.Entries(s)
	if err != nil || len(entries) == 0 { // a value that was given up is not mended
		return nil, err
	}
	lacks, found := wanted{}, map[damage.Kind]bool{}
	for _, e := range entries {
		if k.judge(e) == broken {
			lacks[e.Key], found[kindOf(e)] = e, true
		}
	}
	return lacks, k.cfg.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) (err error) {
		d := damage.Damage{Key: string(s), Code: code, Since: k.cfg.Now()}
		if chain, ok := s.Chain(); ok {
			d.Code = cmp.Or(k.cfg.Office.Code(t, chain), code)
		}
		for _, d.Kind = range subjectKinds {
			if found[d.Kind] {
				err = errors.Join(err, t.NoteDamage(d))
			} else {
				err = errors.Join(err, t.MendDamage(d.Kind, d.Key, d.Since))
			}
		}
		return err
	})
}

func kindOf(e store.Entry) damage.Kind {
	if e.Value != nil {
		return damage.Signature
	}
	if _, ok := e.Subject().Chain(); ok {
		return damage.Events
	}
	return damage.Record
}

// bringBack is one attempt for the rows that are lost and the records that are damaged.
func (k *Keeper) bringBack(ctx context.Context) error { return errors.Join(k.refill(ctx), k.mend(ctx)) }

// recallNotes takes up what was damaged before the start. The backup is not read again for what was settled.
func (k *Keeper) recallNotes(context.Context) error {
	all, err := k.cfg.Store.Damages()
	for _, d := range all {
		switch {
		case !slices.Contains(subjectKinds, d.Kind):
		case d.State() == damage.Open:
			k.tried(store.Subject(d.Key), untried)
		case d.State() == damage.Settled:
			k.tried(store.Subject(d.Key), backupSearched)
		}
	}
	return err
}

// refill puts back lost rows from the backup, and derives from the chains what the backup did not have.
func (k *Keeper) refill(ctx context.Context) error {
	p, err := progressOf(k.cfg.Store)
	if err != nil || !p.Refill {
		return err
	}
	for rows, more := 0, true; more && err == nil; {
		f := k.care.Refill()
		if err = k.cfg.Backup.Replay(ctx, f.Compare); err == nil {
			rows, more, err = f.Commit(ctx)
			k.cfg.Log.Warn("lost rows were put back from the backup", "count", rows)
		}
	}
	k.warn(ctx, "not all dossiers are listed again", k.care.Relink(ctx, k.cfg.Office.Relist))
	if err != nil && !errors.Is(err, backup.ErrNoBackup) || ctx.Err() != nil {
		return err
	}
	// A crash before this has everything compared again.
	return k.remember(ctx, func(p *progress) { p.Refill = false })
}

// mend is one attempt for everything that is damaged.
func (k *Keeper) mend(ctx context.Context) (err error) {
	k.mu.Lock()
	subjects := maps.Clone(k.damaged)
	k.mu.Unlock()
	if slices.Contains(slices.Collect(maps.Values(subjects)), untried) {
		k.checkFiles(ctx, nil)
	}
	silent, left := map[replication.Name]bool{}, wanted{}
	for s, e := range subjects {
		lacks, fault := k.askOffices(ctx, s, silent)
		if err = cmp.Or(err, fault); len(lacks) == 0 || e == backupSearched {
			delete(subjects, s)
		} else {
			maps.Copy(left, lacks)
		}
	}
	if len(left) == 0 {
		return err
	}
	done := backupSearched
	if fault := k.searchBackup(ctx, left); fault != nil {
		done, err = filesChecked, errors.Join(err, fault)
	}
	for s := range subjects {
		_, fault := k.review(ctx, s, done)
		err = cmp.Or(err, fault)
	}
	return err
}

// review examines a subject after an effort. One that is whole is listed again, and forgotten.
func (k *Keeper) review(ctx context.Context, s store.Subject, e effort) (wanted, error) {
	lacks, err := k.examine(ctx, s)
	if err != nil || len(lacks) > 0 {
		k.tried(s, e)
		return lacks, err
	}
	if chain, ok := s.Chain(); ok && k.care.MayLackRows() {
		err = k.cfg.Store.Update(ctx, func(t *store.Tx) error { return k.cfg.Office.Relist(t, chain) })
	}
	k.mu.Lock()
	defer k.mu.Unlock()
	delete(k.damaged, s)
	return nil, err
}

// askOffices takes what this office and others have whole of a chain, and returns what is still damaged.
func (k *Keeper) askOffices(ctx context.Context, s store.Subject, silent map[replication.Name]bool) (wanted, error) {
	lacks, err := k.review(ctx, s, filesChecked)
	chain, isChain := s.Chain()
	if err != nil || len(lacks) == 0 || !isChain {
		return lacks, err
	}
	take := func(records []signed.Record) (more bool) {
		for _, e := range store.EntriesOf(records) {
			err = cmp.Or(err, k.offer(ctx, lacks, e))
		}
		return len(lacks) > 0
	}
	var own []signed.Record // if they are whole, the first holds the submission
	_ = k.cfg.Store.View(func(t *store.Tx) (err error) { own, err = t.Chain(chain); return err })
	if take(own) {
		k.cfg.Office.Copies(ctx, chain, silent)(take)
	}
	if err != nil {
		return lacks, err
	}
	return k.review(ctx, s, filesChecked)
}

func (k *Keeper) searchBackup(ctx context.Context, lacks wanted) error {
	return k.cfg.Backup.Search(ctx, func(dump io.Reader) error {
		return store.ReadDump(dump, func(e store.Entry) error { return k.offer(ctx, lacks, e) })
	}, func() bool { return len(lacks) == 0 })
}

// offer stores a copy if it is wanted and whole.
func (k *Keeper) offer(ctx context.Context, lacks wanted, e store.Entry) error {
	damaged, ok := lacks[e.Key]
	if !ok || k.judge(e) != whole {
		return nil
	}
	done, err := k.care.Replace(ctx, damaged, e)
	if done {
		delete(lacks, e.Key)
	}
	return err
}
