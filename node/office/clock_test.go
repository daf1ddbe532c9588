package office_test

import (
	"errors"
	"log/slog"
	"path/filepath"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/base/clock"
	"motcua/node/dossier"
	"motcua/node/office"
	"motcua/node/testkit/officetest"
)

// startsWith gives an office a clock whose machine is off since its last record.
func startsWith(p *officetest.Province, n *officetest.Node, off time.Duration) {
	n.Clock = clock.Open(clock.Config{
		Path: filepath.Join(p.T.TempDir(), "clock"), LastRecord: p.Now, Log: slog.New(slog.DiscardHandler),
		Machine: func() time.Time { return p.Now.Add(off) },
	})
	n.Now = n.Clock.Now
}

func TestAClockFarAheadSweepsNoDraft(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n, c := t.Context(), p.Offices[xa], p.Citizen("anh")
	started(p, n, c)
	startsWith(p, n, office.DraftLife+time.Hour)
	for _, want := range []int{1, 0} {
		n.Sweep(ctx)
		if list, err := n.Drafts.List(ctx, c); err != nil || len(list) != want {
			t.Errorf("%d drafts, want %d: %v", len(list), want, err)
		}
		n.Clock = nil // the same time, beyond doubt
	}
}

func TestOneWrongTimeDragsNoLaterAct(t *testing.T) {
	const ahead = 240 * time.Hour
	p := officetest.NewProvince(t)
	ctx, n, officer, c := t.Context(), p.Offices[xa], p.Officer(xa), p.Citizen("anh")
	code := p.Accepted(p.HandedIn(c))
	chain := n.ChainOf(code)
	p.Now = p.Now.Add(ahead)
	must(t, n.Acts.FinishStep(ctx, officer, chain, "", "a"))
	p.Now = p.Now.Add(time.Hour - ahead)
	must(t, n.Acts.Forward(ctx, officer, chain, "", "b"))
	p.Carry()
	p.DecidedAtTheDistrict(code)
	must(t, n.Acts.Return(ctx, officer, chain, dossier.AtDesk, "c"))
	p.Carry()
	p.Report()
	h := officetest.MustOf(n.Ledger.Load("test", chain))
	for i, e := range h.Chain[2:] {
		if at := time.UnixMilli(e.Event.At); at.Sub(p.Now).Abs() > time.Second || e.Event.Back != (i == 0) {
			t.Errorf("event %d is dated %s, back %t", i+2, at, e.Event.Back)
		}
	}
	if line := p.Offices[bien].Lists.Line(p.Offices[bien].Rows()[0]); line.Status != dossier.StatusReturned ||
		line.Updated.After(p.Now) {
		t.Errorf("the portal's copy is %s as of %s", line.Status, line.Updated)
	}
	if tr := p.Tracks[code]; tr.State != string(dossier.StatusReturned) {
		t.Errorf("the directory has %+v", tr)
	}

	type released struct { // an event as release 0.2 reads it
		Version uint8                `cbor:"1,keyasint"`
		Chain   cbor.Raw             `cbor:"2,keyasint"`
		Seq     uint64               `cbor:"3,keyasint"`
		Prev    cbor.Raw             `cbor:"4,keyasint"`
		Office  directory.OfficeCode `cbor:"5,keyasint"`
		At      int64                `cbor:"6,keyasint"`
		Actor   dossier.Actor        `cbor:"7,keyasint"`
		Edition uint64               `cbor:"8,keyasint"`
		Kind    uint64               `cbor:"9,keyasint"`
		Body    cbor.Raw             `cbor:"10,keyasint"`
	}
	for _, e := range h.Chain {
		err := cbor.UnmarshalVersioned(e.Record.Body, new(released), 2)
		if errors.Is(err, cbor.ErrNewer) != e.Event.Back || err != nil && !e.Event.Back {
			t.Errorf("an older node reads event %d: %v", e.Event.Seq, err)
		}
	}
	before := officetest.MustOf(dossier.Replay(h.Chain[:2]))
	silent, needless := h.Chain[2], h.Chain[2]
	silent.Event.Back, needless.Event.At = false, before.At+1
	for _, e := range []dossier.Signed{silent, needless} {
		if _, err := dossier.Apply(before, e); !errors.Is(err, dossier.ErrChain) {
			t.Errorf("at %d, back %t: %v", e.Event.At, e.Event.Back, err)
		}
	}
}
