package ledger_test

import (
	"context"
	"errors"
	"syscall"
	"testing"

	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/replication/storage/disk"
)

func openStore(t *testing.T, dir string, o store.Options) *store.Store {
	t.Helper()
	s, err := store.Open(dir, o)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() }) // one whose disk has failed says so again
	return s
}

// sendForm sends the same form each time. If it takes effect, its answer is code.
func sendForm(ctx context.Context, s *store.Store, code string) (string, error) {
	l := ledger.Ledger{Env: &env.Env{Store: s}}
	return l.OnlyOnce("form", func() (string, error) {
		return code, s.Update(ctx, func(tx *store.Tx) error { return tx.SetOnce("form", code) })
	})
}

// TestNoCodeIsGivenForAFailedSync: neither at the first click nor at the second, for a power cut would take it back.
func TestNoCodeIsGivenForAFailedSync(t *testing.T) {
	dir := t.TempDir()
	s := openStore(t, dir, store.Options{})
	mend := disk.Watch(dir, func(string, error) error { return syscall.EIO })
	for _, click := range []string{"first", "second"} {
		if code, err := sendForm(t.Context(), s, click); !errors.Is(err, store.ErrFailed) {
			t.Errorf("the %s click: code %q, error %v", click, code, err)
		}
	}
	mend()
	_ = s.Close() // it tells of the failure
	code, err := sendForm(t.Context(), openStore(t, dir, store.Options{}), "third")
	if code != "first" || err != nil {
		t.Errorf("after a restart: code %q, error %v", code, err)
	}
}

// TestNoCodeIsGivenOnceTheLeaseHasEnded: the standby may have taken the office over while the act was stored.
func TestNoCodeIsGivenOnceTheLeaseHasEnded(t *testing.T) {
	var answers []error // of the fence, to its next questions
	s := openStore(t, t.TempDir(), store.Options{Fence: func(context.Context, bool) (err error) {
		if len(answers) > 0 {
			err, answers = answers[0], answers[1:]
		}
		return err
	}})
	answers = []error{nil, store.ErrFenced}
	if code, err := sendForm(t.Context(), s, "first"); !errors.Is(err, store.ErrFenced) {
		t.Errorf("without a lease: code %q, error %v", code, err)
	}
	if code, err := sendForm(t.Context(), s, "second"); code != "first" || err != nil {
		t.Errorf("with the lease back: code %q, error %v", code, err)
	}
}
