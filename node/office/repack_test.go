package office_test

import (
	"errors"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/node/backup/recovery"
	"motcua/node/casework/query"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/replicationtest"
)

// newKeys puts a machine with other keys in the place of an office's, whose folder it has. The old keys are trusted
// for a while yet, so that what they signed verifies.
func newKeys(p *officetest.Province, c directory.OfficeCode) {
	p.T.Helper()
	n := p.Offices[c]
	n.Close()
	id, err := machinekey.Generate()
	must(p.T, err)
	old := n.Identity.Sign.Public().ID()
	n.Identity = id
	p.Book.Add(replication.Name(c), "", id.Public())
	p.Book.RevokeKey(old, p.Now.Add(time.Hour))
	n.Open(c)
}

// TestPackedAnew: a request that waits when its office gets other keys is packed anew under those, once, and takes
// effect once.
func TestPackedAnew(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, _, asked := p.UnderWay()
	newKeys(p, xa)
	n := p.Offices[xa]
	waiting := func() []replication.Parcel {
		return replicationtest.Waiting(t, n.Post.Outbox(), replication.Name(huyen), 10)
	}
	old := waiting()
	if len(old) != 1 {
		t.Fatalf("%d wait", len(old))
	}
	n.Post.Repack(t.Context())
	anew := waiting()
	if len(anew) != 1 || anew[0].ID() == old[0].ID() || anew[0].Record.Signer != n.Identity.Sign.Public().ID() {
		t.Fatalf("packed anew: %v", anew)
	}
	n.Post.Repack(t.Context())
	if again := waiting(); len(again) != 1 || again[0].ID() != anew[0].ID() {
		t.Error("packed anew without need")
	}
	must(t, n.Store.View(func(tx *store.Tx) error {
		out, err := tx.Parcels().Outgoing(old[0].ID())
		if err == nil && (out.Waits() || out.Anew != anew[0].ID()) {
			err = errors.New("the old parcel still waits, or does not say what replaced it")
		}
		return err
	}))
	if _, err := n.Spool.Chunk(old[0].ID(), 0); err == nil {
		t.Error("the chunks of the old parcel are still there")
	}
	p.Carry()
	if line := p.Offices[huyen].Only(ledger.BucketArrived); line.Chain != asked.ID {
		t.Errorf("the district has %v", line)
	}
}

// An old disk that takes its later backup gets the outbox, but not the spool.
func TestAParcelWithoutItsChunksIsPackedAnew(t *testing.T) {
	p := officetest.NewProvince(t)
	_, _, _, asked := p.UnderWay()
	n := p.Offices[xa]
	waiting := func() digest.Digest {
		all := replicationtest.Waiting(t, n.Post.Outbox(), replication.Name(huyen), 10)
		if len(all) != 1 {
			t.Fatalf("parcels that wait = %d, want 1", len(all))
		}
		return all[0].ID()
	}
	old := waiting()
	must(t, n.Spool.Drop(old))

	n.Post.Repack(t.Context())
	anew := waiting()
	if anew == old {
		t.Fatal("the parcel still waits without its chunks")
	}

	n.Post.Repack(t.Context())
	if waiting() != anew {
		t.Error("a parcel that has its chunks was packed anew")
	}

	p.Carry()
	if line := p.Offices[huyen].Only(ledger.BucketArrived); line.Chain != asked.ID {
		t.Errorf("the district has %v", line)
	}
}

// TestPackedAnewBehindManyOthers: a parcel that cannot arrive is found however many wait before it, and whatever is
// wrong with those.
func TestPackedAnewBehindManyOthers(t *testing.T) {
	p := officetest.NewProvince(t)
	n := p.Offices[xa]
	for range query.MaxPage + 1 {
		out, err := n.Post.Pack(t.Context(), string(huyen), digest.Of([]byte("a chain that is not here")),
			message.KindRequest, message.Request{}, nil)
		must(t, err)
		_, err = n.Post.Commit(t.Context(), ledger.Change{Sends: []ledger.Outgoing{out}})
		must(t, err)
	}
	p.Cut[huyen], p.Now = true, p.Now.Add(time.Minute)
	p.UnderWay()
	newKeys(p, xa)
	n.Post.Repack(t.Context())
	signed := 0
	for _, w := range replicationtest.Waiting(t, n.Post.Outbox(), replication.Name(huyen), 2*query.MaxPage) {
		if w.Record.Signer == n.Identity.Sign.Public().ID() {
			signed++
		}
	}
	if signed != 1 {
		t.Errorf("%d parcels are packed anew, want the one whose dossier is here", signed)
	}
}

// TestSealedToKeysThatAreGone: the sender packs anew what its recipient cannot open, once a newer edition may say
// more.
func TestSealedToKeysThatAreGone(t *testing.T) {
	p := officetest.NewProvince(t)
	p.UnderWay()
	n := p.Offices[xa]
	old := replicationtest.Waiting(t, n.Post.Outbox(), replication.Name(huyen), 10)[0]
	n.Post.Outbox().Attempted(t.Context(), old.ID(), p.Now, replication.Reason(replication.OtherKey))
	if n.Post.Stranded(old) {
		t.Error("packed anew for the same keys again: the edition is the one it was packed under")
	}
	old.Manifest.Edition--
	if !n.Post.Stranded(old) {
		t.Error("it would wait for ever")
	}
}

// TestUnaskedAfterARestore: an office that was brought back may have forgotten what it asked for. The answer waits;
// elsewhere it is refused.
func TestUnaskedAfterARestore(t *testing.T) {
	p := officetest.NewProvince(t)
	n := p.Offices[xa]
	if _, ok := errors.AsType[*message.Unwelcome](n.Ledger.RefuseUnasked("nobody asked")); !ok {
		t.Error("it is not refused")
	}
	must(t, n.Store.Update(t.Context(), func(tx *store.Tx) error { return recovery.MarkRestored(tx, p.Now) }))
	if err := n.Ledger.RefuseUnasked("nobody asked"); err == nil {
		t.Error("it is taken")
	} else if _, ok := errors.AsType[*message.Unwelcome](err); ok {
		t.Error("it is refused for good")
	}
	p.Now = p.Now.Add(61 * 24 * time.Hour)
	if _, ok := errors.AsType[*message.Unwelcome](n.Ledger.RefuseUnasked("nobody asked")); !ok {
		t.Error("it waits for ever")
	}
}
