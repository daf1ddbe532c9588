package intake_test

import (
	"context"
	"log/slog"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/catalogue/entered"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/procedures"
)

// farEditions have one version, and call fetching while they get it.
type farEditions struct {
	procedures.Editions
	fetching func()
}

func (e farEditions) Procedure(code string, version uint32) (directory.Procedure, bool) {
	e.fetching()
	return directory.Procedure{Code: code, Version: version}, true
}

func (farEditions) Annex(string, directory.Date) (directory.Annex, bool) {
	return directory.Annex{}, false
}

func TestTheOfficeWritesWhileARetiredVersionIsFetched(t *testing.T) {
	s, err := store.Open(t.TempDir(), store.Options{NoMerging: true})
	if err != nil {
		t.Fatal(err)
	}
	defer s.Close()

	row := store.Row{Chain: digest.Of(nil), Kind: store.RowRoot, Procedure: "1.001193", ProcVersion: 1, Bucket: "work"}
	if err := s.Update(t.Context(), func(tx *store.Tx) error { return tx.Rows().Put(row) }); err != nil {
		t.Fatal(err)
	}

	fetched := 0
	editions := farEditions{fetching: func() {
		fetched++
		ctx, cancel := context.WithTimeout(t.Context(), 30*time.Second)
		defer cancel()
		if err := s.Update(ctx, func(tx *store.Tx) error { return tx.Set("desk", nil) }); err != nil {
			t.Errorf("a commit waits for the fetch: %v", err)
		}
	}}
	kept := procedures.NewKept(editions, s, slog.Default(), func() uint64 { return 0 })
	m := entered.Memory{Env: &env.Env{Store: s, Kept: kept, Now: time.Now}}
	if err := m.KeptModule().Jobs()[0].Do(t.Context()); err != nil {
		t.Fatal(err)
	}

	if _, known := kept.Procedure(row.Procedure, row.ProcVersion); !known || fetched != 1 {
		t.Errorf("the version is known: %v, after %d fetches, want 1", known, fetched)
	}
}
