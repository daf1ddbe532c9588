package reuse

import (
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"maps"
	"math"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/replication/job"
)

// Servers is the directory, which keeps the pointers.
type Servers interface {
	Point(context.Context, directory.Pointers) error
	Follow(context.Context, []directory.Probe) (directory.Pointed, error)
}

// Pointers tell the directory of whom this office holds dossiers, and find the offices that hold a person's.
type Pointers struct {
	*env.Env
	Ledger  *ledger.Ledger
	Asker   *peer.Asker
	Servers Servers // nil in a simulation without pointers
	// Removals remove pointers from the directory. They may be nil where Servers is.
	Removals interface {
		Unpoint(context.Context, []directory.Tag) error
	}
	Copies Copies // nil where none are certified
}

// Secret keys the tags of one office.
type Secret [32]byte

// Tag stands for a term under this secret.
func (s Secret) Tag(term string) directory.Tag {
	mac := hmac.New(sha256.New, s[:])
	mac.Write([]byte("motcua pointer v1\n" + term))
	return directory.Tag(mac.Sum(nil))
}

func (s Secret) name() directory.Tag { return s.Tag("") }

// progress is how far the directory has been told.
type progress struct {
	Secret   directory.Tag `cbor:"1,keyasint"`
	Recovery uint64        `cbor:"2,keyasint"`           // of the directory, which may have lost pointers in it
	Until    int64         `cbor:"3,keyasint"`           // Unix milliseconds: all rows that changed before
	Whole    int64         `cbor:"4,keyasint"`           // when the last walk through all rows began
	Rest     store.Cursor  `cbor:"5,keyasint,omitempty"` // where that walk goes on; "" when it is over
}

const (
	secrets = store.Book[Secret]("reuse/secrets") // by office, this one too
	told    = store.Book[progress]("reuse/told")

	tellEvery  = 15 * time.Second
	overlap    = 10 * time.Second   // a row is dated before its commit
	wholeEvery = 7 * 24 * time.Hour // for rows that came back with an old date
	wholePages = 20                 // of that walk at a time, so that it never holds the desk up
	learnEvery = time.Hour
)

// own is this office's secret. One that was lost is replaced.
func (p *Pointers) own(ctx context.Context) (s Secret, err error) {
	if s, ok := p.secretOf(p.Code); ok {
		return s, nil
	}
	err = p.Store.Update(ctx, func(t *store.Tx) (err error) {
		var ok bool
		if s, ok, err = secrets.Get(t, string(p.Code)); ok || ledger.UnlessDamaged(err) != nil {
			return err
		}
		rand.Read(s[:])
		return secrets.Put(t, string(p.Code), s)
	})
	return s, err
}

func (p *Pointers) secretOf(office directory.OfficeCode) (s Secret, ok bool) {
	err := p.Store.View(func(t *store.Tx) (err error) { s, ok, err = secrets.Get(t, string(office)); return err })
	return s, ok && err == nil
}

// ServeSecret gives this office's secret to another office.
func (p *Pointers) ServeSecret(ctx context.Context, from string, _ struct{}) (Secret, error) {
	if err := peer.RequireOffice(p.Env, from); err != nil {
		return Secret{}, err
	}
	return p.own(ctx)
}

// Jobs tell the directory of further persons, and learn the secrets of other offices.
func (p *Pointers) Jobs() []job.Job {
	if p.Servers == nil {
		return nil
	}
	learnt := p.Now()
	tell := func(ctx context.Context) error {
		err := p.Tell(ctx)
		if err == nil && p.Now().Sub(learnt) > learnEvery {
			p.holders(ctx, "")
			learnt = p.Now()
		}
		return err
	}
	retry := job.Backoff{First: env.RefreshEvery}
	return []job.Job{{Name: "reuse/pointers", Do: tell, Every: tellEvery, Retry: retry, Quiet: true}}
}

// Tell brings the directory the tags of the dossiers that have changed since it was last told, and those of a
// further part of all. It takes back those of persons whose last dossier was destroyed.
func (p *Pointers) Tell(ctx context.Context) error {
	secret, err := p.own(ctx)
	if err != nil {
		return err
	}
	return errors.Join(p.unpoint(ctx, secret), p.point(ctx, secret), p.pointOwners(ctx, secret))
}

func (p *Pointers) point(ctx context.Context, secret Secret) error {
	was, err := lifecycle.Get(p.Store, told, "")
	if ledger.UnlessDamaged(err) != nil {
		return err
	}
	now := progress{secret.name(), p.Reach.Recovery(), p.Now().Add(-overlap).UnixMilli(), was.Whole, was.Rest}
	again := now.Secret != was.Secret || now.Recovery != was.Recovery ||
		was.Rest == "" && now.Until-was.Whole > wholeEvery.Milliseconds()
	if again {
		now.Whole, now.Rest = now.Until, ""
	}
	found := map[directory.Tag]bool{}
	_, err = p.gather(ctx, secret, found, "", min(cmp.Or(was.Until, now.Until), now.Until), math.MaxInt)
	walking := again || now.Rest != ""
	if err == nil && walking {
		now.Rest, err = p.gather(ctx, secret, found, now.Rest, 0, wholePages)
	}
	if err != nil || len(found) == 0 && !walking {
		return err
	}
	tags := slices.Collect(maps.Keys(found))
	for first := true; first || len(tags) > 0; first = false {
		n := min(len(tags), directory.MaxPointerBatch)
		call, cancel := context.WithTimeout(ctx, env.CallTime)
		err = p.Servers.Point(call, directory.Pointers{Secret: now.Secret, Tags: tags[:n]})
		if cancel(); err != nil {
			return err
		}
		if tags = tags[n:]; len(tags) > 0 {
			env.Wait(ctx, time.Second) // leaves the office's share of requests to people
		}
	}
	// After a crash they may be told again, which changes nothing.
	return store.UpdateUnsynced(ctx, p.Store, func(t *store.Tx) error { return told.Put(t, "", now) })
}

// gather adds the tags of the rows that changed since a time, reading at most some pages from a cursor on. It returns
// where to go on, "" at the end.
func (p *Pointers) gather(
	ctx context.Context, secret Secret, found map[directory.Tag]bool, from store.Cursor, since int64, pages int,
) (_ store.Cursor, err error) {
	const page = 50
	for range pages {
		size := page
		if from == "" && since > 0 { // mostly the newest row shows that none has changed
			size = 1
		}
		var rows []store.Row
		err = p.Store.View(func(t *store.Tx) (err error) { rows, from, err = t.Rows().Newest(from, size); return err })
		for _, r := range rows {
			if term := ledger.SubjectOf(r); r.Updated >= since && r.Code != "" && term != "" && p.Ledger.AnswersFor(r) {
				found[secret.Tag(term)] = true
			}
		}
		if err = cmp.Or(err, ctx.Err()); err != nil || from == "" || len(rows) == 0 || rows[len(rows)-1].Updated < since {
			return "", err
		}
	}
	return from, nil
}

// holders lists the offices with dossiers of a person. It is not complete if the directory did not answer, or an
// office whose secret is not known here.
func (p *Pointers) holders(ctx context.Context, identity string) (offices []directory.OfficeCode, complete bool) {
	if p.Servers == nil {
		return nil, true
	}
	found, err := p.follow(ctx, identity)
	if err == nil && len(found.Unasked) > 0 {
		brief, cancel := context.WithCancel(ctx)
		defer cancel()
		if identity != "" { // somebody waits
			defer time.AfterFunc(env.HurriedTime, cancel).Stop()
		}
		peer.EachOffice(found.Unasked, func(_ int, office directory.OfficeCode) { p.learn(brief, office) })
		found, err = p.follow(ctx, identity)
	}
	return found.Holders, err == nil && len(found.Unasked) == 0
}

func (p *Pointers) follow(ctx context.Context, identity string) (found directory.Pointed, err error) {
	var probes []directory.Probe
	term := ledger.SubjectTerm(identity)
	err = p.Store.View(func(t *store.Tx) error {
		return secrets.Each(t, "", "", func(code string, s Secret) (bool, error) {
			office := directory.OfficeCode(code)
			probes = append(probes, directory.Probe{Office: office, Secret: s.name(), Tag: s.Tag(term)})
			return true, nil
		})
	})
	err = errors.Join(ledger.UnlessDamaged(err), p.Reach.Consult(ctx, func(ctx context.Context) (err error) {
		found, err = p.Servers.Follow(ctx, probes)
		return err
	}))
	found.Unasked = slices.DeleteFunc(found.Unasked, func(o directory.OfficeCode) bool {
		return o == p.Code || p.Routes.IsGone(string(o))
	})
	return found, err
}

// learn asks an office for its secret, and tells whether it is kept.
func (p *Pointers) learn(ctx context.Context, office directory.OfficeCode) bool {
	s, err := peer.Call[Secret](ctx, p.Asker, string(office), SecretTopic, struct{}{})
	if err == nil {
		err = lifecycle.Put(ctx, p.Store, secrets, string(office), s)
	}
	if err != nil {
		p.Log.Debug("secret of pointers not learnt yet", "peer", office, "err", err)
	}
	return err == nil
}
