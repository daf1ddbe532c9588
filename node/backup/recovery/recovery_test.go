package recovery_test

import (
	"bytes"
	"context"
	"errors"
	"io"
	"path/filepath"
	"strconv"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/backup/recovery"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

// backup keeps a copy of an office's folder as it is now.
func backup(n *officetest.Node) string {
	n.Province.T.Helper()
	kept := filepath.Join(n.Province.T.TempDir(), "kept")
	n.Close()
	must(n.Province.T, replicationtest.Freeze(n.Dir, kept))
	n.Open(n.Code)
	return kept
}

// restore puts an office's disk back to a copy.
func restore(n *officetest.Node, kept string) {
	n.Province.T.Helper()
	n.Close()
	n.Dir = kept
	n.Open(n.Code)
	n.Regainer.Offices = func() []replication.Name {
		return []replication.Name{replication.Name(xa), replication.Name(huyen), replication.Name(bien), "H32.never"}
	}
	must(n.Province.T, n.Regainer.BeginRegain(n.Province.T.Context()))
}

// asksAround has an office ask those in reach what they keep of it.
func asksAround(n *officetest.Node) (silent int) {
	n.Province.T.Helper()
	for name := range n.Regainer.Remaining() {
		if err := n.Regainer.RegainFrom(n.Province.T.Context(), name); err != nil &&
			!errors.Is(err, officetest.ErrLine) {
			n.Province.T.Fatal(err)
		}
	}
	return len(n.Regainer.Remaining())
}

// TestRestoredRootGoesOn: the root's disk is put back to before it had the dossier at all. What the others keep of it
// comes back, with what they had sent, and the dossier goes on to its end without a fork; its code is not given again.
func TestRestoredRootGoesOn(t *testing.T) {
	p := officetest.NewProvince(t)
	n := p.Offices[xa]
	kept := backup(n)
	_, code, h, asked := p.UnderWay()
	p.Carry()
	p.Decided(asked.ID)
	p.Carry()
	restore(n, kept)
	if _, err := n.Ledger.Load("test", h.State.Chain); err == nil {
		t.Fatal("the backup has the dossier already")
	}
	if left := asksAround(n); left > 0 {
		t.Errorf("%d were not asked", left)
	}
	if length, forks := n.LengthAt(h.State.Chain); length != h.State.Length || forks > 0 {
		t.Errorf("%d events of %d, %d forks", length, h.State.Length, forks)
	}
	p.Carry() // the submission and the report, sent anew
	if line := n.Only(ledger.BucketReturn); line.Code != code {
		t.Errorf("to be returned: %+v", line)
	}
	back, err := n.Ledger.Load("test", h.State.Chain)
	must(t, err)
	for _, f := range ledger.Attachments(back.Chain) {
		if held, err := n.Blobs.Has(t.Context(), f.Blob); err != nil || !held {
			t.Errorf("file %s is not here: %v", f.Name, err)
		}
	}
	p.SameEverywhere(h.State.Chain)
	p.SameEverywhere(asked.ID)
	again := p.Submit(xa, p.Citizen("binh"))
	if next, err := n.Acts.Accept(t.Context(), p.Officer(xa), again, "z"); err != nil || next == code {
		t.Errorf("code %s, again %s: %v", code, next, err)
	}
	if sent := p.Carry(); sent > 2 { // statuses to the portal
		t.Errorf("%d parcels more", sent)
	}
}

func TestADateAheadInTheBackupHidesNoLoss(t *testing.T) {
	p := officetest.NewProvince(t)
	n, today := p.Offices[xa], p.Now
	p.Now = today.AddDate(0, 0, 10)
	p.Submit(xa, p.Citizen("binh"))
	p.Now = today
	kept := backup(n)
	_, _, h, _ := p.UnderWay()
	p.Carry()
	restore(n, kept)
	asksAround(n)
	if length, _ := n.LengthAt(h.State.Chain); length != h.State.Length {
		t.Errorf("%d events of %d are back", length, h.State.Length)
	}
}

// TestRestoredChildGoesOn: the asked office's disk is put back to before it was asked; its child chain and its result
// come back.
func TestRestoredChildGoesOn(t *testing.T) {
	p := officetest.NewProvince(t)
	n := p.Offices[huyen]
	kept := backup(n)
	_, _, h, asked := p.UnderWay()
	p.Carry()
	p.Decided(asked.ID)
	p.Carry()
	restore(n, kept)
	asksAround(n)
	p.Carry()
	kid, err := n.Ledger.Load("test", asked.ID)
	if err != nil || !kid.State.Ended() {
		t.Fatalf("%v %v", kid.State.Status, err)
	}
	if held, err := n.Blobs.Has(t.Context(), kid.State.Results[0].Blob); err != nil || !held {
		t.Errorf("the result is not here: %v", err)
	}
	p.CheckEmpty(huyen)
	p.SameEverywhere(h.State.Chain)
	p.SameEverywhere(asked.ID)
}

// TestRestoredPortalGoesOn: what was handed in at a portal comes back from the office in charge, and so does what
// became of it.
func TestRestoredPortalGoesOn(t *testing.T) {
	p := officetest.NewProvince(t)
	n := p.Offices[bien]
	c := p.Citizen("anh")
	kept := backup(n)
	alias := p.Submit(bien, c)
	p.Carry()
	restore(n, kept)
	// else strangers are not asked
	must(t, n.Store.Update(t.Context(), func(tx *store.Tx) error { return recovery.MarkRestored(tx, p.Now) }),
		n.Regainer.BeginRegain(t.Context()))
	if asksAround(n); n.ChainOf(alias) == (digest.Digest{}) {
		t.Error("it is not here")
	}
	p.Accepted(alias)
	p.Carry()
	v, err := n.Portal.MyDossier(t.Context(), c, alias)
	if err != nil || v.Status != dossier.StatusProcessing && v.Status != dossier.StatusAccepted {
		t.Errorf("%s %v", v.Status, err)
	}
}

// fileless is a line that breaks whenever a file crosses it.
type fileless struct{ peer.Peers }

func (f fileless) Ask(ctx context.Context, to replication.Name, q peer.Question) (peer.Answer, io.ReadCloser, error) {
	if q.Kind == peer.AskSealed {
		return peer.Answer{}, nil, officetest.ErrLine
	}
	return f.Peers.Ask(ctx, to, q)
}

// TestFilesComeLater: the machine dies when a chain has come back and its files have not. They are asked for again
// after the next start.
func TestFilesComeLater(t *testing.T) {
	p := officetest.NewProvince(t)
	n := p.Offices[xa]
	kept := backup(n)
	_, _, h, _ := p.UnderWay()
	p.Carry()
	restore(n, kept)
	n.Regainer.Peers = fileless{n.Regainer.Peers}
	if left := asksAround(n); left == 0 {
		t.Error("the district passes for asked")
	}
	paper := h.State.Submission.Attachments[0].Blob
	_, _, err := n.Ledger.ChainHere(h.State.Chain)
	if held, herr := n.Blobs.Has(t.Context(), paper); err != nil || herr != nil || held {
		t.Fatalf("the paper is here: %v: %v %v", held, err, herr)
	}
	restore(n, n.Dir)
	asksAround(n)
	if held, err := n.Blobs.Has(t.Context(), paper); err != nil || !held {
		t.Errorf("the paper was not asked for again: %v", err)
	}
}

// TestRestoredOutOfReach: with nobody in reach the office works on. What it did once more is a fork, which is kept and
// shown when they meet, and nothing is undone.
func TestRestoredOutOfReach(t *testing.T) {
	p := officetest.NewProvince(t)
	n, ctx, officer := p.Offices[xa], t.Context(), p.Officer(xa)
	alias := p.Submit(bien, p.Citizen("anh"))
	p.Carry()
	kept := backup(n)
	code := p.Accepted(alias)
	chain := n.ChainOf(code)
	must(t, n.Acts.FinishStep(ctx, officer, chain, "", "a"), n.Acts.Forward(ctx, officer, chain, "", "b"))
	p.Carry()
	restore(n, kept)
	p.Cut[xa] = true
	if left := asksAround(n); left != 2 {
		t.Fatalf("%d are left to ask, want the district and the portal", left)
	}
	p.Now = p.Now.Add(time.Hour)
	_, err := n.Acts.Accept(ctx, officer, alias, "again")
	must(t, err)
	must(t, n.Acts.FinishStep(ctx, officer, chain, "", "again"))
	before, _ := n.LengthAt(chain)
	n.Close() // what was not asked yet is remembered
	n.Open(xa)
	n.Regainer.Offices = func() []replication.Name { return nil }
	must(t, n.Regainer.BeginRegain(ctx))
	p.Cut[xa] = false
	for range 2 {
		if left := asksAround(n); left > 0 {
			t.Fatal("not asked")
		}
		if length, forks := n.LengthAt(chain); length != before || forks != 1 {
			t.Errorf("%d events of %d, %d forks", length, before, forks)
		}
	}
	if v, err := n.Desk.Dossier(ctx, officer, chain); err != nil || v.Forks != 1 {
		t.Errorf("the page shows %d forks: %v", v.Forks, err)
	}
}

// TestNothingIsToldToOthers: an office gets its own chains, submissions and their files, and those of nobody else.
func TestNothingIsToldToOthers(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, h, _ := p.UnderWay()
	p.Carry()
	ask := func(from, to directory.OfficeCode, q peer.Question) peer.Answer {
		a, r, err := p.Peers(from).Ask(t.Context(), replication.Name(to), q)
		must(t, err)
		if r != nil {
			r.Close()
		}
		return a
	}
	paper := h.State.Submission.Attachments[0].Blob
	for _, q := range []peer.Question{
		{Version: 1, Kind: peer.AskHeld}, {Version: 1, Kind: peer.AskChain, Chain: h.State.Chain},
		{Version: 1, Kind: peer.AskSealed, Chain: h.State.Chain, Blob: paper},
	} {
		if a := ask(xa, huyen, q); a.Error != nil || len(a.Chain) == 0 && a.Holding == nil && a.File == nil {
			t.Errorf("question %d: the root is not told: %+v", q.Kind, a)
		}
		if a := ask(bien, huyen, q); len(a.Chain) > 0 || a.Submission != nil || a.File != nil ||
			a.Holding != nil && len(a.Holding.Chains)+len(a.Holding.Parcels) > 0 {
			t.Errorf("question %d: another is told: %+v", q.Kind, a)
		}
	}
	if a := ask(huyen, xa, peer.Question{Version: 1, Kind: peer.AskAnew,
		Parcels: make([]digest.Digest, recovery.MaxAnew+1)}); directory.CodeOf(a.Error) != directory.Invalid {
		t.Errorf("%+v", a)
	}
}

// TestAFormerOfficeGetsItsOwnPartBack: the district has handed a child chain over, and its disk is put back to before.
// It learns that it has, and nothing of what its successor did with the dossier; a start after which nothing was lost
// takes nothing for lost.
func TestAFormerOfficeGetsItsOwnPartBack(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, _, asked := p.UnderWay()
	p.Carry()
	n, heir := p.Offices[huyen], p.Officer(moi)
	must(t, n.Acts.Receive(t.Context(), p.Officer(huyen), asked.ID, "a"))
	kept := backup(n)
	p.CloseOffices(map[directory.OfficeCode]directory.OfficeCode{huyen: moi})
	p.HandOver(huyen, moi)
	p.Carry()
	result := blob.Upload{Name: "quyết định.pdf", Body: bytes.NewReader(officetest.PDF)}
	must(t, p.Offices[moi].Acts.Decide(t.Context(), heir, asked.ID, dossier.Approved, "", &result, "b"))
	for _, was := range []string{backup(n), kept} {
		restore(n, was)
		n.Regainer.SetRemaining(map[replication.Name]int64{replication.Name(moi): 0})
		asksAround(n)
		chain, s, err := n.Ledger.ChainHere(asked.ID)
		must(t, err)
		if len(chain) != 3 || s.Office != string(moi) || s.Status != dossier.StatusProcessing ||
			len(ledger.Attachments(chain)) > 0 {
			t.Errorf("the former office has %d events, at %s, %s", len(chain), s.Office, s.Status)
		}
		if v := n.Closure(); v.Left != 0 {
			t.Errorf("it lists what is another's by now: %+v", v)
		}
		lately := false
		must(t, n.Store.View(func(t *store.Tx) (err error) { lately, err = n.Ledger.RestoredLately(t); return err }))
		if lately != (was == kept) {
			t.Errorf("something was lost: %v, though it was %v", lately, was == kept)
		}
	}
}

// endless is a peer whose list of what it keeps never ends.
type endless struct{ asked int }

func (e *endless) Ask(context.Context, replication.Name, peer.Question) (peer.Answer, io.ReadCloser, error) {
	e.asked++
	if e.asked > 2*recovery.MaxHeldPages {
		return peer.Answer{}, nil, officetest.ErrLine
	}
	return peer.Answer{Version: 1, Holding: &peer.Holding{Next: strconv.Itoa(e.asked)}}, nil, nil
}

// TestAListThatNeverEnds is given up, and its peer is not struck off.
func TestAListThatNeverEnds(t *testing.T) {
	p := officetest.NewProvince(t)
	n, e := p.Offices[xa], new(endless)
	restore(n, backup(n))
	n.Regainer.Peers = e
	if err := n.Regainer.RegainFrom(t.Context(), replication.Name(huyen)); err == nil ||
		errors.Is(err, officetest.ErrLine) {
		t.Errorf("after %d pages: %v", e.asked, err)
	}
	if _, left := n.Regainer.Remaining()[replication.Name(huyen)]; !left {
		t.Error("it passes for asked")
	}
}

// TestActsWaitForTheFirstRound: an act waits for those that are asked after a start, and not longer than regainWait.
func TestActsWaitForTheFirstRound(t *testing.T) {
	p := officetest.NewProvince(t)
	n := p.Offices[xa]
	n.Regainer.HoldActs()
	alias := p.Submit(xa, p.Citizen("anh"))
	done := make(chan error)
	go func() { _, err := n.Acts.Accept(context.Background(), p.Officer(xa), alias, "a"); done <- err }()
	select {
	case err := <-done:
		t.Fatalf("it did not wait: %v", err)
	default:
	}
	n.Regainer.ReleaseActs()
	must(t, <-done)
}
