package scrub

import (
	"context"
	"errors"
	"io"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
)

// The measures of reading through.
const (
	// ReadEvery is the time from the end of one reading to the next.
	ReadEvery = 7 * 24 * time.Hour
	lookEvery = 15 * time.Minute // whether one is due
	saveEvery = 10 * time.Minute // how far it has come
	pace      = 8 << 20          // bytes a second
	// signatureCost is what checking a signature counts as, in bytes: 256 a second take a tenth of a core.
	signatureCost = 32 << 10
)

// readAtStart reads the files of the database, and then its values. After an orderly stop it leaves them to the weekly
// reading, once there has been one: a machine that is switched off at night reads no more than one that stays on.
func (k *Keeper) readAtStart(ctx context.Context) error {
	p, err := progressOf(k.cfg.Store)
	inDoubt := err != nil || k.care.Crashed() || k.care.MayLackRows()
	if p.Read != 0 && !inDoubt {
		return nil
	}

	k.checkFiles(ctx, func(bytes int) { pause(ctx, bytes) }) // first: Badger does not survive a bad sector
	return k.readValues(ctx)
}

// readIfDue reads everything if that is due, was asked for, or was broken off.
func (k *Keeper) readIfDue(ctx context.Context) error {
	asked := k.asked.Swap(false)
	p, err := progressOf(k.cfg.Store)
	due := k.cfg.Now().Sub(time.Unix(p.Read, 0)).Abs() >= ReadEvery
	if err == nil && (asked || due || p.Begun != 0) {
		err = k.readAll(ctx, p)
	}
	return err
}

// pause waits for as long as so many bytes take at the gentle pace.
func pause(ctx context.Context, bytes int) {
	env.Wait(ctx, time.Duration(bytes)*time.Second/pace)
}

// pages calls each with the pages of the store from a place on.
func (k *Keeper) pages(ctx context.Context, from string, each func(store.Page) error) error {
	for ctx.Err() == nil {
		p, err := k.care.Page(from)
		if err == nil {
			err = each(p)
		}
		if from = p.Next; err != nil || from == "" {
			return errors.Join(err, ctx.Err())
		}
		pause(ctx, p.Bytes)
	}
	return ctx.Err()
}

// readValues finds the values that cannot be read.
func (k *Keeper) readValues(ctx context.Context) error {
	return k.pages(ctx, "", func(p store.Page) error {
		for _, e := range p.Entries {
			if e.Value == nil {
				k.suspect(ctx, e.Subject())
			}
		}
		return nil
	})
}

// readAll checks files, values, signatures and papers. It goes on where an earlier reading broke off.
func (k *Keeper) readAll(ctx context.Context, at progress) error {
	if at.Begun == 0 {
		if err := k.remember(ctx, func(p *progress) { p.Begun = k.cfg.Now().Unix() }); err != nil {
			return err
		}
	}
	if len(at.From) == 0 {
		k.checkFiles(ctx, func(bytes int) { pause(ctx, bytes) })
	}
	saved := time.Now()
	err := k.pages(ctx, string(at.From), func(page store.Page) error {
		if err := k.checkPage(ctx, page); err != nil || time.Since(saved) < saveEvery {
			return err
		}
		saved = time.Now()
		return k.remember(ctx, func(p *progress) { p.From = []byte(page.Next) })
	})
	if err != nil {
		return err
	}
	return k.remember(ctx, func(p *progress) { p.Read, p.Begun, p.From = k.cfg.Now().Unix(), 0, nil })
}

func (k *Keeper) checkFiles(ctx context.Context, pause func(bytes int)) {
	k.files <- struct{}{}
	defer func() { <-k.files }()
	k.warn(ctx, "files of the database not checked", errors.Join(k.care.CheckFiles(ctx, pause), k.noteFindings(ctx)))
}

func (k *Keeper) checkPage(ctx context.Context, p store.Page) error {
	var last digest.Digest // a paper is listed once for each dossier that holds it
	for _, e := range p.Entries {
		if ctx.Err() != nil {
			break
		}
		if k.judge(e) == broken {
			k.suspect(ctx, e.Subject())
		}
		if e.Label() != "" {
			pause(ctx, signatureCost)
		}
		if name, ok := e.Blob(); ok && name != last {
			last = name
			k.warn(ctx, "paper not checked", k.checkPaper(ctx, name))
		}
	}
	return ctx.Err()
}

// checkPaper reads a paper through. The store of papers itself reports one that is damaged or missing.
func (k *Keeper) checkPaper(ctx context.Context, name digest.Digest) error {
	f, err := k.cfg.Blobs.Raw(ctx, name)
	if errors.Is(err, blob.ErrNotFound) {
		return nil
	}
	if err != nil {
		return err
	}
	defer f.Close()
	size, err := f.Seek(0, io.SeekEnd)
	pause(ctx, int(size))
	return err
}

// verdict is what can be said of an entry.
type verdict int

const (
	whole    verdict = iota
	unproven         // signed by a key that this node does not know, or of a later format
	broken
)

// Keys finds the signing key of an id, false where it is not known.
type Keys func(id digest.Digest) (*signed.PublicKey, bool)

// Check tells whether an entry has a signature that verifies, or is damaged. It may be neither.
func Check(e store.Entry, keys Keys) (verified, damaged bool) {
	v := judge(e, keys)
	return v == whole && e.Label() != "", v == broken
}

func (k *Keeper) judge(e store.Entry) verdict { return judge(e, k.cfg.Office.Key) }

func judge(e store.Entry, keys Keys) verdict {
	if e.Value == nil {
		return broken
	}
	if e.Label() == "" {
		return whole
	}
	r, err := e.Record()
	key, known := keys(r.Signer)
	switch {
	case errors.Is(err, store.ErrNewer), err == nil && !known:
		return unproven
	case err != nil, r.Verify(key, e.Label()) != nil:
		return broken
	}
	return whole
}
