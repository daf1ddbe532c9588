package cluster

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"strings"
	"sync"
	"testing"

	"github.com/hashicorp/raft"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/golden"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/directorytest"
	"motcua/directory/server/atrest"
	"motcua/directory/server/tables"
	"motcua/directory/state"
)

var testKey = atrest.Key{1, 2, 3}

func openDB(t testing.TB, dir string) *tables.DB {
	t.Helper()
	db, err := tables.OpenDB(dir, testKey, slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	return db
}

func entry(t testing.TB, index uint64, c command.Command) *raft.Log {
	t.Helper()
	b, err := command.Encode(command.RequestID{byte(index), byte(index >> 8), byte(index >> 16)}, 1_795_000_000_000, c)
	if err != nil {
		t.Fatal(err)
	}
	return &raft.Log{Index: index, Term: 1, Type: raft.LogCommand, Data: b}
}

func publish(i int) *command.Publish {
	return &command.Publish{
		Fields: []directory.Field{{ID: fmt.Sprint("f", i), Name: directory.Text{VI: strings.Repeat("x", 1000)}}},
	}
}

func rows(t testing.TB, db *tables.DB) map[string]string {
	t.Helper()
	out := map[string]string{}
	if err := db.Scan("", func(k string, v []byte) error { out[k] = string(v); return nil }); err != nil {
		t.Fatal(err)
	}
	return out
}

// openMachine is a machine whose tables are closed with the test, or by the test before.
func openMachine(t testing.TB, db *tables.DB) (m *machine, shut func()) {
	t.Helper()
	m, err := newMachine(db)
	if err != nil {
		t.Fatal(err)
	}
	var once sync.Once
	shut = func() {
		once.Do(func() {
			if err := m.close(); err != nil {
				t.Error(err)
			}
		})
	}
	t.Cleanup(shut)
	return m, shut
}

// seen is what a reader of the machine's tables sees.
func seen(t testing.TB, m *machine) map[string]string {
	t.Helper()
	out := map[string]string{}
	err := m.t.Read(func(r state.Reader, _ uint64) error {
		return r.Scan("", func(k string, v []byte) error { out[k] = string(v); return nil })
	})
	if err != nil {
		t.Fatal(err)
	}
	return out
}

func TestALogAppliedAgainChangesNothing(t *testing.T) {
	dir := t.TempDir()
	db := openDB(t, dir)
	m, shut := openMachine(t, db)
	account := directory.Account{ID: "a", Login: "aaa", Kind: directory.Citizen, Name: "An", Verifier: "v"}
	logs := []*raft.Log{
		entry(t, 1, &command.Found{Genesis: directorytest.Genesis(3)}),
		entry(t, 2, &command.PutAccount{Account: account}), // counts how often it is applied
		{Index: 3, Type: raft.LogConfiguration},
	}
	for i := range 600 { // more than fits one commit
		logs = append(logs, entry(t, uint64(i+4), publish(i)))
	}
	const far = state.Window + 2 // the memory of the request at 2 gives way to it
	logs = append(logs, entry(t, far, publish(9999)))
	for i, r := range m.ApplyBatch(logs) {
		if _, err := resultOf(r); logs[i].Type == raft.LogCommand && err != nil {
			t.Fatalf("entry %d: %v", logs[i].Index, err)
		}
	}
	before := seen(t, m)
	if m.applied != far || len(before) < 600 {
		t.Fatalf("tables stand at %d with %d rows", m.applied, len(before))
	}
	shut()
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	db = openDB(t, dir)
	if m, _ = openMachine(t, db); m.applied != far || !maps.Equal(before, rows(t, db)) {
		t.Fatalf("reopened, the tables stand at %d", m.applied)
	}
	m.ApplyBatch(append(logs, entry(t, far+1, publish(10_000))))
	after := seen(t, m)
	if a := string(after["account/a"]); a != before["account/a"] || after["field/f10000"] == "" {
		t.Error("entries that were in the tables were applied again, or the one that was not was not")
	}
}

func TestAnEntryThatCannotBeReadStopsTheServerThere(t *testing.T) {
	db := openDB(t, t.TempDir())
	m, _ := openMachine(t, db)
	later, err := command.Seal(command.RequestID{1}, 1, 999, []byte{0xa0})
	if err != nil {
		t.Fatal(err)
	}
	founded := entry(t, 2, &command.Found{Genesis: directorytest.Genesis(3)})
	m.ApplyBatch([]*raft.Log{founded})
	out := m.ApplyBatch([]*raft.Log{{Index: 3, Type: raft.LogCommand, Data: later}, entry(t, 4, publish(1))})
	for i, r := range out {
		if _, err := resultOf(r); err == nil || directory.CodeOf(m.err) != directory.Newer {
			t.Errorf("entry %d: %v", i+3, err)
		}
	}
	select {
	case <-m.stopped:
	default:
		t.Error("the server is not told to stop")
	}
	if _, ok := seen(t, m)["field/f1"]; ok || m.applied != 2 {
		t.Errorf("it went on beyond the entry: tables stand at %d", m.applied)
	}
	if err := m.view(func(state.Reader, uint64) error { return nil }); err == nil {
		t.Error("it goes on answering")
	}
}

// writtenOut is the snapshot of a small province.
func writtenOut(t testing.TB) ([]byte, map[string]string) {
	t.Helper()
	db := openDB(t, t.TempDir())
	m, shut := openMachine(t, db)
	m.ApplyBatch([]*raft.Log{
		entry(t, 2, &command.Found{Genesis: directorytest.Genesis(1)}), entry(t, 3, &command.CutEdition{Number: 1}),
	})
	var b bytes.Buffer
	noError(t, m.t.Read(func(r state.Reader, index uint64) error {
		_, err := tables.WriteSnapshot(&b, r, index)
		return err
	}))
	shut()
	return b.Bytes(), rows(t, db)
}

func TestFormatsStay(t *testing.T) {
	b, _ := writtenOut(t)
	sum := digest.Of(b)
	body := []byte{0xa1, 1, 7}
	f := directory.Errorf("publish", directory.Conflict, "x")
	marshal := func(v any) []byte {
		b, err := cbor.Marshal(v)
		if err != nil {
			t.Fatal(err)
		}
		return b
	}
	golden.List(t, []golden.Format{
		{Name: "snapshot-digest", Bytes: sum[:]},
		{Name: "snapshot-head", Bytes: b[:len(tables.SnapshotMagic)+8]},
		{Name: "hello", Bytes: marshal(hello{Genesis: sum})},
		{Name: "ask-change", Bytes: marshal(ask{Kind: command.KindCutEdition, Request: command.RequestID{1}, Body: body})},
		{Name: "ask-index", Bytes: marshal(ask{Read: linearizable})},
		{Name: "reply", Bytes: marshal(reply{Result: state.Result{Index: 9, Value: body}})},
		{Name: "reply-failure", Bytes: marshal(reply{Result: state.Result{Index: 9, Failure: f}})},
		{Name: "reply-not-leader", Bytes: marshal(reply{NotLeader: true})},
		{Name: "ask-clock", Bytes: marshal(ask{Read: clock})},
		{Name: "reply-clock", Bytes: marshal(reply{Clock: 1_795_000_000_000})},
	})
}

// TestARestoreThatFailsStopsTheServer, and one after it finds nothing to replace.
func TestARestoreThatFailsStopsTheServer(t *testing.T) {
	m, _ := openMachine(t, openDB(t, t.TempDir()))
	m.ApplyBatch([]*raft.Log{entry(t, 1, &command.Found{Genesis: directorytest.Genesis(1)})})
	for range 2 {
		if err := m.Restore(io.NopCloser(strings.NewReader(tables.SnapshotMagic + "12345678 and no more"))); err == nil {
			t.Error("a snapshot that ends in the middle is restored")
		}
	}
	if err := m.view(func(state.Reader, uint64) error { return nil }); err == nil {
		t.Error("it goes on answering")
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func noError(t testing.TB, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

var quiet = slog.New(slog.DiscardHandler)
