package signing

import (
	"context"
	"crypto/rand"
	"crypto/x509"
	"errors"
	"fmt"
	"net/url"
	"slices"
	"sync"
	"time"

	"motcua/directory"
	"motcua/node/signing/remotesign"
	"motcua/node/signing/signer"
)

// RoundLife is how long the papers of a round can be fetched, sent back and used.
const RoundLife = 30 * time.Minute

// Resume is the form whose act waits for a round. The official's browser sends it again when the papers are signed.
type Resume struct {
	Action, Back string // addresses of the form, and of its page
	Values       url.Values
	Multipart    bool
}

// round is one visit of papers to an official's key. An official has at most one. It is kept in memory: after a
// restart nothing was decided, and the official signs again.
type round struct {
	id, code string // the code is shown on page and phone
	upload   string // the token of the address to which a PC sends the files
	holder   Holder
	own      *x509.Certificate
	begun    time.Time
	papers   []*paper // the slice never changes

	mu          sync.Mutex
	resume      Resume
	closed      bool                   // its files are being used
	refusal     signer.Refusal         // has ended it
	stray       signer.Refusal         // of a file that belongs to none of its papers
	transaction remotesign.Transaction // while a phone has not answered
	silent      bool                   // the service did not answer the last time
}

// Round is a round as its official sees it.
type Round struct {
	ID, Code string
	Place    Place
	Signer   string // the name in the certificate
	Until    time.Time
	Resume   Resume
	Papers   []RoundPaper
	Upload   string         // the token for [Keys.Receive]; "" unless a PC can still send files
	Waits    bool           // for a phone
	Silent   bool           // the phone's service does not answer at the moment
	Refusal  signer.Refusal // why the round has failed, or why the last file was none of its own
}

// RoundPaper is a paper of a [Round].
type RoundPaper struct {
	Label   string
	Fetch   string // the token for [Keys.Fetch]; "" unless a PC can still sign it
	Signed  bool
	Refusal signer.Refusal // of the last file that came back for it
}

// Begin records the uses, and offers the papers to the official's PC or phone. It returns the ID of the round, which
// ends the official's earlier one. A round of the same papers goes on instead, so no phone rings twice, and nothing is
// signed again because the office's key has failed. An error of the service wraps a [signer.Refusal].
func (w *Awaited) Begin(ctx context.Context, resume Resume) (id string, err error) {
	ks := w.keys
	r := &round{
		id: rand.Text(), code: newCode(), upload: rand.Text(), holder: w.holder, own: w.own, begun: ks.Now(),
		papers: w.papers, resume: resume,
	}
	for _, p := range r.papers {
		p.token = rand.Text()
	}
	r.mu.Lock()
	defer r.mu.Unlock()
	if old := ks.install(r); old != nil {
		return old.id, nil
	}
	for _, p := range r.papers {
		if err := ks.record(ctx, p.use); err != nil {
			r.refusal = signer.ErrUnavailable
			return "", err
		}
	}
	// A crash from here on leaves recorded uses whose signatures the node does not have.
	if r.holder.Place.ByPhone() {
		if err := ks.ring(ctx, r); err != nil {
			return "", errors.Join(err, ks.fail(ctx, r, err))
		}
	}
	return r.id, nil
}

func newCode() string {
	var b [2]byte
	rand.Read(b[:])
	return fmt.Sprintf("%04d", (int(b[0])<<8|int(b[1]))%10000)
}

// install makes r the round of its official, unless an earlier one goes on. It returns that one.
func (ks *Keys) install(r *round) *round {
	for {
		old := ks.roundOf(r.holder.Account)
		if old != nil && old.goesOnAs(r) {
			return old
		}
		if ks.swapRound(old, r) {
			return nil
		}
	}
}

func (r *round) goesOnAs(next *round) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	same := slices.EqualFunc(r.papers, next.papers, func(a, b *paper) bool { return a.facts == b.facts })
	late := r.transaction != nil && next.begun.After(r.begun.Add(confirmTime))
	spent := r.closed && slices.ContainsFunc(r.papers, func(p *paper) bool { return !p.isSigned() })
	if !same || late || spent || r.refusal != "" || !r.own.Equal(next.own) {
		return false
	}
	r.resume = next.resume
	return true
}

func (ks *Keys) swapRound(old, next *round) bool {
	ks.mu.Lock()
	defer ks.mu.Unlock()
	if ks.rounds == nil {
		ks.rounds = map[directory.AccountID]*round{}
	}
	if ks.rounds[next.holder.Account] != old {
		return false
	}
	ks.rounds[next.holder.Account] = next
	return true
}

// findRound forgets the rounds that have run out, and returns one that matches, nil for none.
func (ks *Keys) findRound(matches func(*round) bool) (found *round) {
	now := ks.Now()
	ks.mu.Lock()
	defer ks.mu.Unlock()
	for id, r := range ks.rounds {
		if !now.Before(r.begun.Add(RoundLife)) {
			delete(ks.rounds, id)
		} else if matches(r) {
			found = r
		}
	}
	return found
}

func (ks *Keys) roundOf(id directory.AccountID) *round {
	return ks.findRound(func(r *round) bool { return r.holder.Account == id })
}

// lockRound returns an official's round with its lock held, nil unless it has this ID.
func (ks *Keys) lockRound(account directory.AccountID, id string) *round {
	r := ks.roundOf(account)
	if r == nil || r.id != id {
		return nil
	}
	r.mu.Lock()
	return r
}

// fail ends a round, and records why its keys' uses gave no signature.
func (ks *Keys) fail(ctx context.Context, r *round, why error) (err error) {
	r.refusal = signer.RefusalOf(why)
	ks.Log.Info("papers were not signed", "err", why)
	for _, p := range r.papers {
		err = errors.Join(err, ks.recordRefusal(ctx, p.use, why))
	}
	return err
}

// Round returns the actor's round, after asking a phone's service once. It fails with [ErrRoundOver].
func (ks *Keys) Round(ctx context.Context, actor directory.Account, id string) (Round, error) {
	r := ks.lockRound(actor.ID, id)
	if r == nil {
		return Round{}, ErrRoundOver
	}
	defer r.mu.Unlock()
	err := ks.poll(ctx, r)
	out := Round{
		ID: r.id, Code: r.code, Place: r.holder.Place, Signer: r.own.Subject.CommonName, Until: r.begun.Add(RoundLife),
		Resume: r.resume, Waits: r.transaction != nil, Silent: r.silent, Refusal: r.stray,
	}
	if r.refusal != "" {
		out.Refusal = r.refusal
	}
	if out.Waits {
		out.Until = r.begun.Add(confirmTime)
	}
	for _, p := range r.papers {
		line := RoundPaper{Label: p.label, Signed: p.isSigned(), Refusal: p.refusal}
		if r.takesFiles() && !line.Signed {
			line.Fetch, out.Upload = p.token, r.upload
		}
		out.Papers = append(out.Papers, line)
	}
	return out, err
}

// Cancel ends the actor's round, if it has this ID. What was signed in it is never used.
func (ks *Keys) Cancel(actor directory.Account, id string) {
	ks.mu.Lock()
	defer ks.mu.Unlock()
	if r := ks.rounds[actor.ID]; r != nil && r.id == id {
		delete(ks.rounds, actor.ID)
	}
}
