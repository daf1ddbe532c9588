package office_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"testing"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/golden"
	"motcua/directory"
	"motcua/node/office"
	"motcua/node/store"
)

// hearing is a directory that takes all tracks that wait.
type hearing struct {
	servers
	tracks *int
}

func (h hearing) ReportAll(
	_ context.Context, pending func(string, int) ([]directory.Track, error), sent func([]directory.Track) error,
) error {
	all, err := pending("", 1<<20)
	*h.tracks += len(all)
	return errors.Join(err, sent(all))
}

// TestARecoveredDirectoryIsToldAgain: all tracks, once, also where the node stops on the way.
func TestARecoveredDirectoryIsToldAgain(t *testing.T) {
	st, err := store.Open(t.TempDir(), store.Options{})
	if err != nil {
		t.Fatal(err)
	}
	defer st.Close()
	const count = office.RetellPage + 7
	heard := 0
	start := func() *office.Office {
		return office.Assemble(office.Config{
			Code: xa, Store: st, Calls: callsOf(hearing{tracks: &heard}), Now: time.Now, Log: slog.New(slog.DiscardHandler),
		})
	}
	o := start()
	waiting := func() (all []directory.Track) {
		if err := st.View(func(t *store.Tx) (err error) {
			all,
				err = t.Tracks().Pending("", 2*count)
			return err
		}); err != nil {
			t.Fatal(err)
		}
		return all
	}
	again := func(want int) {
		t.Helper()
		heard = 0
		o.ReportOnce(t.Context())
		if heard != want {
			t.Errorf("%d tracks are told, want %d", heard, want)
		}
	}
	for i := range count {
		tr := directory.Track{
			Code: fmt.Sprintf("%s-261124-%04d", xa, i), Root: xa, Holder: xa, State: "accepted", AsOf: 1,
		}
		if err := st.Update(context.Background(), func(t *store.Tx) error { return t.Tracks().Queue(tr) }); err != nil {
			t.Fatal(err)
		}
	}
	again(count)
	again(0)
	o.Reach.SetRecovery(1000)
	again(count)
	again(0)
	o = start() // the node starts anew
	o.Reach.SetRecovery(1000)
	again(0)
	o.Reach.SetRecovery(2000)
	if err := st.Update(t.Context(), func(t *store.Tx) error {
		_, err := office.RetellPart(t, 2000)
		return err
	}); err != nil {
		t.Fatal(err)
	}
	if n := len(waiting()); n != office.RetellPage {
		t.Errorf("a part has %d", n)
	}
	o = start() // it stopped on the way
	o.Reach.SetRecovery(2000)
	again(count)
	again(0)
	b, err := cbor.Marshal(office.Retold{Recovery: 2000, After: "H32.1-261124-0001", Done: true})
	if err != nil {
		t.Fatal(err)
	}
	golden.Check(t, "retold", b)
}
