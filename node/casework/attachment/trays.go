package attachment

import (
	"context"
	"io"
	"maps"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/incharge"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Trays keeps a [Tray] for each officer and dossier.
type Trays struct {
	*env.Env
	Ledger    *ledger.Ledger
	Holdings  *Holdings
	Folder    *Folder
	Addresses Addresses
	Acts      interface {
		AddScan(ctx context.Context, a directory.Account, chain digest.Digest, in dossier.Scanned, token string) error
	}
	Rights interface {
		ActOn(directory.Account, ...directory.Work) dossier.Act
		NameWhoMay(error, action.Kind, ...directory.Work) error
		RequireSight(op string, a directory.Account, procedure string, version uint32) error
	}

	pages pageCache

	mu    sync.Mutex
	trays map[trayKey]*Tray
	links map[digest.Digest]*Link // by the digest of the token
}

type trayKey struct {
	officer directory.AccountID
	chain   digest.Digest
	loose   bool
}

// trayLife is how long a tray is kept after it was last shown. Sealed files that no dossier names stay as long.
const trayLife = time.Hour

func (ts *Trays) decoder() decoder {
	return decoder{open: ts.open, pool: &ts.Blobs.Heavy, pageCache: &ts.pages}
}

func (ts *Trays) open(ctx context.Context, a dossier.Attachment) (io.ReadCloser, error) {
	return ts.Blobs.Open(ctx, a.Blob, a.Key)
}

// Open returns the actor's tray for a dossier, or the rule that forbids scanning for it.
func (ts *Trays) Open(actor directory.Account, chain digest.Digest) (*Tray, error) {
	const op = "scan"
	if err := ts.RequireStaff(op, actor); err != nil {
		return nil, err
	}
	h, err := ts.Ledger.Load(op, chain)
	if err != nil {
		return nil, err
	}
	if err := ts.Rights.RequireSight(op, actor, h.State.Procedure, h.State.ProcVersion); err != nil {
		return nil, err
	}
	works := account.WorksFor(action.Scanned, h.Plan, h.State)
	by := ts.Rights.ActOn(actor, works...)
	why := dossier.MayScan(h.State, h.Plan, by)
	if h.State.IsChild && incharge.WorksOn(h.Root, h.State) {
		why = dossier.MayInCharge(action.Scanned, h.Root, h.State, h.Plan, by)
	}
	if why != nil {
		return nil, ts.Rights.NameWhoMay(why, action.Scanned, works...)
	}
	return ts.tray(trayKey{officer: actor.ID, chain: chain}, h.Root.Submission.Applicant.Identity), nil
}

// tray finds or makes a tray, and forgets those that were not used for long.
func (ts *Trays) tray(key trayKey, identity string) *Tray {
	ts.mu.Lock()
	defer ts.mu.Unlock()
	now := ts.Now()
	maps.DeleteFunc(ts.trays, func(_ trayKey, t *Tray) bool { return now.Sub(t.shown) >= trayLife })
	if ts.trays == nil {
		ts.trays = map[trayKey]*Tray{}
	}
	if ts.trays[key] == nil {
		ts.trays[key] = &Tray{room: ts, chain: key.chain, identity: identity, shown: now}
	}
	return ts.trays[key]
}
