package erasure

import (
	"context"
	"errors"
	"time"

	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

// Servers is the directory, which keeps the certificates of all offices.
type Servers interface {
	File(context.Context, signed.Record) error
	After(ctx context.Context, skip uint64) (directory.DestructionPage, error)
}

// place is how far this store has read the directory's list.
type place struct {
	Read uint64 `cbor:"1,keyasint,omitempty"`
	// After a recovery the directory may have lost certificates, and after a repair this store may have what it had
	// deleted. So the list is read again when either changes.
	Recovery uint64 `cbor:"2,keyasint,omitempty"`
	Repairs  uint64 `cbor:"3,keyasint,omitempty"`
}

const heard store.Book[place] = "erasure/heard"

const (
	callPause = 200 * time.Millisecond // leaves the office's share of requests to people
	pageTime  = time.Minute            // for some 150 KiB on a poor line
	atOnce    = 200                    // rows of one update
)

// Exchange files this office's certificates with the directory, and takes those that this store has not read.
func (e *Eraser) Exchange(ctx context.Context) error {
	at, err := e.resume(ctx)
	if err != nil {
		return err
	}
	return errors.Join(e.file(ctx), e.listen(ctx, at))
}

// resume is where to read on.
func (e *Eraser) resume(ctx context.Context) (at place, err error) {
	var now place
	var names []string
	err = e.Store.View(func(t *store.Tx) error {
		var errRepairs error
		at, _, err = heard.Get(t, "")
		now.Recovery = max(at.Recovery, e.Reach.Recovery())
		if now.Repairs, errRepairs = t.Repairs(); now.Recovery == at.Recovery {
			return errors.Join(err, errRepairs)
		}
		return errors.Join(err, errRepairs, own.Each(t, "", "", func(name string, _ signed.Record) (bool, error) {
			names = append(names, name)
			return true, nil
		}))
	})
	if err != nil || now.Recovery == at.Recovery && now.Repairs == at.Repairs {
		return at, err
	}
	err = inUpdates(ctx, e.Store, names, func(t *store.Tx, name string) error { return unfiled.Put(t, name, name) })
	if err != nil {
		return at, err
	}
	return now, lifecycle.Put(ctx, e.Store, heard, "", now)
}

// inUpdates calls fn for each of many, in as many updates as that takes.
func inUpdates[T any](ctx context.Context, s *store.Store, all []T, fn func(*store.Tx, T) error) (err error) {
	for len(all) > 0 && err == nil {
		err = s.Update(ctx, func(t *store.Tx) error {
			for n := 0; len(all) > 0 && n < atOnce && !t.HalfFull(); n, all = n+1, all[1:] {
				if err := fn(t, all[0]); err != nil {
					return err
				}
			}
			return nil
		})
	}
	return err
}

func (e *Eraser) file(ctx context.Context) error {
	for {
		var names []string
		var r signed.Record
		err := e.Store.View(func(t *store.Tx) (err error) {
			if names, err = unfiled.List(t, "", 2); len(names) > 0 {
				r, _, err = own.Get(t, names[0])
			}
			return err
		})
		if err != nil || len(names) == 0 {
			return err
		}
		call, cancel := context.WithTimeout(ctx, pageTime)
		err = e.Servers.File(call, r)
		if cancel(); err != nil {
			return err
		}
		// A crash here has it filed again, which changes nothing.
		if err := e.Store.Update(ctx, func(t *store.Tx) error { return unfiled.Delete(t, names[0]) }); err != nil {
			return err
		}
		if len(names) > 1 {
			env.Wait(ctx, callPause)
		}
	}
}

func (e *Eraser) listen(ctx context.Context, at place) error {
	for {
		call, cancel := context.WithTimeout(ctx, pageTime)
		page, err := e.Servers.After(call, at.Read)
		cancel()
		if err != nil || len(page.Certificates) == 0 {
			return err
		}
		at.Read += uint64(len(page.Certificates))
		err = e.Store.Update(ctx, func(t *store.Tx) (err error) {
			for _, r := range page.Certificates {
				err = errors.Join(err, waiting.Put(t, r.ID().String(), r))
			}
			return errors.Join(err, heard.Put(t, "", at))
		})
		if e.toErase.Send(); err != nil || at.Read >= page.Filed {
			return err
		}
		env.Wait(ctx, callPause)
	}
}
