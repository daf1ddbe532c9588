package signing

import (
	"context"
	"crypto/x509"
	"errors"
	"maps"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/node/document/pades"
	"motcua/node/store"
	"motcua/replication/job"
)

// Bounds of asking authorities.
const (
	answerAge   = 10 * time.Minute // after which a certificate that is looked at is asked about again
	ownEvery    = time.Hour        // the office's own certificates are asked about without a look
	maxAnswers  = 4096
	maxQuestion = 256 // that wait
)

// revocations remembers what authorities have answered, and what is still to be asked. A look never waits: it gets the
// last answer, and leaves a question for the job.
type revocations struct {
	mu        sync.Mutex
	loaded    bool
	answers   map[string]heard // by the digest of the certificate
	questions map[string]question
	changes   int
	wake      chan struct{}
}

type heard struct {
	pades.Answer
	asked time.Time
}

type question struct{ certificate, issuer *x509.Certificate }

// revoked is kept, so that a restart without a line forgets no revocation. Times are Unix seconds.
type revoked struct {
	At    int64 `cbor:"1,keyasint"`
	Since int64 `cbor:"2,keyasint"`
}

const revokedBook = store.Book[revoked]("signing/revoked")

// lockRevocations returns them with their lock held.
func (ks *Keys) lockRevocations() *revocations {
	rs := &ks.revocations
	rs.mu.Lock()
	if rs.wake == nil {
		rs.answers, rs.questions, rs.wake = map[string]heard{}, map[string]question{}, make(chan struct{}, 1)
	}
	return rs
}

func (ks *Keys) loadRevoked(rs *revocations) error {
	if rs.loaded {
		return nil
	}
	err := ks.Store.View(func(t *store.Tx) error {
		return revokedBook.Each(t, "", "", func(name string, r revoked) (bool, error) {
			rs.answers[name] = heard{At: time.Unix(r.At, 0).UTC(), Revoked: time.Unix(r.Since, 0).UTC()}
			return true, nil
		})
	})
	rs.loaded = err == nil
	return err
}

// lastAnswer is [pades.Trust.Online].
func (ks *Keys) lastAnswer(c, issuer *x509.Certificate) pades.Answer {
	if OCSPAddress(c) == "" {
		return pades.Answer{}
	}
	name, asks := digest.Of(c.Raw).String(), !ks.reached().NoOCSP
	rs := ks.lockRevocations()
	defer rs.mu.Unlock()
	if err := ks.loadRevoked(rs); err != nil {
		ks.Log.Error("known revocations cannot be read", "err", err)
	}
	h := rs.answers[name]
	if asks && ks.Now().Sub(h.asked) > answerAge && len(rs.questions) < maxQuestion {
		rs.questions[name] = question{c, issuer}
		select {
		case rs.wake <- struct{}{}:
		default:
		}
	}
	return h.Answer
}

// Jobs asks authorities about revocations (OCSP).
func (ks *Keys) Jobs() []job.Job {
	rs := ks.lockRevocations()
	defer rs.mu.Unlock()
	return []job.Job{{
		Name: "signing/revocations", Do: ks.AskRevocations, Every: ownEvery, Quiet: true,
		Wake: func() <-chan struct{} { return rs.wake },
	}}
}

// AskRevocations asks about the certificates that the office signs with, and about those that were looked at. An
// authority that does not answer is left alone for the rest of the pass.
func (ks *Keys) AskRevocations(ctx context.Context) (err error) {
	keys, _ := ks.ownKeys(ctx) // the status reports a program that is down
	for _, k := range keys {
		ks.judge(k) // leaves its questions
	}
	rs := ks.lockRevocations()
	questions := maps.Clone(rs.questions)
	rs.mu.Unlock()
	silent := map[string]bool{}
	for name, q := range questions {
		var answer pades.Answer
		if address := OCSPAddress(q.certificate); !silent[address] {
			var failed error
			answer, failed = AskOCSP(ctx, ks.reached().Transport, q.certificate, q.issuer, ks.Now())
			silent[address], err = errors.Is(failed, ErrOCSPUnreachable), errors.Join(err, failed)
		}
		err = errors.Join(err, ks.keepAnswer(ctx, name, answer))
	}
	return err
}

// keepAnswer notes that a question was asked. An answer replaces an older one: a suspension can be lifted.
func (ks *Keys) keepAnswer(ctx context.Context, name string, a pades.Answer) error {
	rs := ks.lockRevocations()
	old := rs.answers[name].Answer
	if len(rs.answers) >= maxAnswers {
		maps.DeleteFunc(rs.answers, func(_ string, h heard) bool { return h.Revoked.IsZero() })
	}
	if a.At.IsZero() || a.At.Before(old.At) {
		a = old
	}
	if a != old {
		rs.changes++
	}
	rs.answers[name] = heard{a, ks.Now()}
	delete(rs.questions, name)
	rs.mu.Unlock()
	if a.Revoked.Equal(old.Revoked) {
		return nil
	}
	return ks.Store.Update(ctx, func(t *store.Tx) error {
		if a.Revoked.IsZero() {
			return revokedBook.Delete(t, name)
		}
		return revokedBook.Put(t, name, revoked{a.At.Unix(), a.Revoked.Unix()})
	})
}
