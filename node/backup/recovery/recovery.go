package recovery

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/base/clock"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
	"motcua/replication"
	"motcua/replication/job"
)

// Recoverer asks other offices for what this one has lost, and holds acts back until it is here.
type Recoverer struct {
	*env.Env
	Auditor  *Auditor
	Ledger   *ledger.Ledger
	Watches  *ledger.Watches
	Peers    peer.Peers
	Offices  func() []replication.Name // that have a node; nil: nobody is asked
	Arrivals arrivals
	Post     committer

	round   round
	started time.Time
}

// arrivals takes in a submission.
type arrivals = interface {
	Arrive(signed.Record, dossier.Submission) ledger.Change
}

// committer commits without waiting for the regainer.
type committer = interface {
	CommitNow(context.Context, ledger.Change) (string, error)
}

// NewRecoverer makes the regainer of an office. Without offices it asks nobody, and holds no act back.
func NewRecoverer(
	here *env.Env, a *Auditor, l *ledger.Ledger, w *ledger.Watches, peers peer.Peers,
	offices func() []replication.Name, in arrivals, post committer,
) Recoverer {
	return Recoverer{
		Env: here, Auditor: a, Ledger: l, Watches: w, Peers: peers, Offices: offices, Arrivals: in, Post: post,
		round: newRound(offices != nil), started: here.Now(),
	}
}

// A machine whose disk was put back to an earlier state, by a backup, a guardian or a copy, does not know what it did
// since, and cannot know that it does not. Others do: they keep its chains, and its receipts. So after every start an
// office asks those it deals with what they keep of it, before it appends to a chain that may have gone on: it takes
// back its own events, whose signatures prove them, and has sent anew what it had taken. Who is out of reach is asked
// when he is again.
//
// Whom it has dealt with since, it does not know either. So everybody is asked, once, as soon as anything shows that
// its memory has a hole: the restore command says so, one of those asked has what is not here, the guardian has a
// newer backup than the folder remembers, or the directory a later bookmark. An ordinary start costs a question to
// each neighbour and one to the guardian.
//
// What cannot be closed: an act goes on without what nobody in reach has told in time (see behind.go), and what it
// then does on a chain that had gone on is a fork: evidence that is kept and shown, on both sides, and never repaired.
// What nobody else has ever seen is lost.

const (
	regainName     = "regain"
	regainMargin   = 48 * time.Hour // by which clocks of offices may differ
	regainAtOnce   = 8
	regainRetry    = 15 * time.Second // then twice as long each time, up to regainSeldom
	regainSeldom   = 15 * time.Minute
	regainAskTime  = 20 * time.Second // for an answer
	regainFileTime = 10 * time.Minute // for a file
	regainTurn     = time.Hour        // for all of one office, before the others are asked again
	maxHeldPages   = 5000             // a million dossiers
	maxGaps        = 10_000           // chains and parcels that are looked for before the first is taken back
)

// everybody stands for all offices that were not asked, in the list of those to ask.
const everybody replication.Name = ""

// notAsked is an entry of the list of those still to ask, as it is kept over a restart.
type notAsked struct {
	Office string `cbor:"1,keyasint"`
	Since  int64  `cbor:"2,keyasint"` // for everybody, 0 is since the newest that the store has
}

// beginRegain finds whom to ask, and notes it: what is done from now on must not hide that something was lost before.
// Called again, it adds everybody, if that was asked for meanwhile.
func (rg *Recoverer) beginRegain(ctx context.Context) error {
	return rg.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		left, err := notAskedYet(t)
		if err != nil {
			return err
		}
		since, near, err := rg.dealings(t)
		if err != nil {
			return err
		}
		since = rg.round.since(since)
		from, all := left[everybody]
		delete(left, everybody)
		earlier := from != 0 && from < since // then those are asked again who have told what is newer
		if earlier {
			since = from
		}
		for _, name := range rg.Offices() {
			at, listed := left[name]
			wanted := earlier || !rg.round.hasTold(name) && (all || slices.Contains(near, name))
			if wanted && name != rg.Self() && (!listed || since < at) {
				left[name] = since
			}
		}
		rg.round.set(left, near, all)
		return putNotAsked(t, left)
	})
}

// dealings are the offices that this one deals with, as far as it knows, and since when its own memory may have a
// hole.
func (rg *Recoverer) dealings(t *store.Tx) (since int64, near []replication.Name, err error) {
	if near, err = t.Parcels().ReceiptPeers(); err != nil {
		return 0, nil, err
	}
	rows, _, err := t.Rows().Newest("", heldRows)
	for _, r := range rows {
		near = append(near, replication.Name(r.Root), replication.Name(r.Holder))
	}
	latest := rg.Now().Add(clock.Limit).UnixMilli() // a later row was dated by a wrong clock
	if i := slices.IndexFunc(rows, func(r store.Row) bool { return r.Updated <= latest }); i >= 0 {
		since = rows[i].Updated - regainMargin.Milliseconds()
	}
	self, _ := rg.Directory.Office(rg.Code)
	near = append(near, replication.Name(self.Parent))
	for _, name := range rg.Offices() {
		if below, _ := rg.Directory.Office(directory.OfficeCode(name)); below.Parent == rg.Code {
			near = append(near, name)
		}
	}
	return since, near, err
}

func notAskedYet(t *store.Tx) (map[replication.Name]int64, error) {
	left := map[replication.Name]int64{}
	b, ok, err := t.Get(regainName)
	if errors.Is(err, store.ErrDamaged) {
		left[everybody], err = 0, nil
	}
	if err != nil || !ok {
		return left, err
	}
	var list []notAsked
	err = cbor.Unmarshal(b, &list)
	for _, l := range list {
		left[replication.Name(l.Office)] = l.Since
	}
	return left, err
}

func putNotAsked(t *store.Tx, left map[replication.Name]int64) error {
	list := []notAsked{}
	for _, name := range sorting.Keys(left) {
		list = append(list, notAsked{string(name), left[name]})
	}
	return lifecycle.PutSetting(t, regainName, list)
}

// askEverybody notes that all are to be asked what they keep since a time.
func askEverybody(t *store.Tx, since int64) error {
	left, err := notAskedYet(t)
	if err != nil {
		return err
	}
	left[everybody] = since
	return putNotAsked(t, left)
}

// Jobs ask every office on the list until it has told everything, and everybody once it shows that this office has
// lost something.
func (rg *Recoverer) Jobs() []job.Job {
	if rg.round.first == nil {
		return nil
	}
	var asking sync.WaitGroup
	start := func(ctx context.Context) error {
		asking.Go(func() { rg.letActsGoOn(ctx) })
		return nil
	}
	// Those it deals with have turns of their own: they are the most likely to know something.
	near, others := make(chan struct{}, regainAtOnce), make(chan struct{}, regainAtOnce)
	ask := func(ctx context.Context) error {
		err := rg.beginRegain(ctx)
		for name, a := range rg.round.begin() {
			turns := others
			if a.near {
				turns = near
			}
			asking.Go(func() { rg.regainUntilTold(ctx, name, a, turns) })
		}
		rg.round.release()
		return err
	}
	more := func() <-chan struct{} { return rg.round.more }
	return []job.Job{{Name: "repair/dossiers", Start: start, Do: ask, Wake: more, Stop: asking.Wait}}
}

func (rg *Recoverer) regainUntilTold(ctx context.Context, from replication.Name, a *asker, turns chan struct{}) {
	turn := func() error {
		turns <- struct{}{}
		defer func() { <-turns }()
		rg.round.rise(a)
		return rg.regainInTurn(ctx, from)
	}
	begun, retry := time.Now(), job.Backoff{First: regainRetry, Max: regainSeldom}
	for pause := retry.First; ctx.Err() == nil; pause = retry.Next(pause) {
		for turn() != nil && time.Since(begun) < regainWait && ctx.Err() == nil {
			time.Sleep(takeAgain) // it may be starting just now, like this one: acts wait so long anyway
		}
		rg.round.heardOut(from)
		if !rg.round.rest(from) {
			return
		}
		select {
		case <-ctx.Done():
		case <-a.wake:
		case <-time.After(pause):
		}
	}
}

// regainInTurn asks one office for a while: one that is slow, or never ends, must not keep the others from being
// asked. What it has told by then is not asked for again.
func (rg *Recoverer) regainInTurn(ctx context.Context, from replication.Name) error {
	ctx, cancel := context.WithTimeout(ctx, regainTurn)
	defer cancel()
	err := rg.regainFrom(ctx, from)
	if err != nil {
		rg.Log.Debug("office not asked yet what it keeps of this one", "peer", from, "err", err)
	}
	return err
}

// regainFrom asks one office, and strikes it off when it has told everything.
func (rg *Recoverer) regainFrom(ctx context.Context, from replication.Name) error {
	since, left := rg.round.remaining()[from]
	if !left {
		return nil
	}
	for l := (&heldList{from: from, since: since}); !l.ended; {
		g, err := rg.gapsIn(ctx, l)
		if err == nil {
			err = rg.fill(ctx, from, g)
		}
		if err != nil {
			return err
		}
	}
	err := rg.Store.Update(ctx, func(t *store.Tx) error {
		left, err := notAskedYet(t)
		if left[from] >= since { // else it is to be asked for more by now
			delete(left, from)
		}
		return errors.Join(err, putNotAsked(t, left))
	})
	if err == nil {
		rg.round.strikeOff(from, since)
	}
	return err
}

// MarkRestored notes that the store was brought back from a backup now: after the start everybody is asked what was
// lost since.
func MarkRestored(t *store.Tx, now time.Time) error {
	return errors.Join(ledger.SetRestored(t, now), askEverybody(t, 0))
}
