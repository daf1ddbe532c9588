package cluster

import (
	"bytes"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/dgraph-io/badger/v4"
	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/datadir"
	"motcua/directory/directorytest"
	"motcua/directory/server/atrest"
	"motcua/directory/server/raftlog"
	"motcua/directory/server/tables"
	"motcua/directory/state"
)

const secretLogin = "login-that-nobody-may-read"

func secretAccount() command.Command {
	a := directory.Account{ID: "a", Login: secretLogin, Kind: directory.Citizen, Name: "An", Verifier: "v"}
	return &command.PutAccount{Account: a}
}

// clearFolder writes a folder of format 1 that has an account in every kind of file. Tables and place stand at 2, and
// the log holds 2 and 3.
func clearFolder(t *testing.T) (dir string, want flat) {
	dir, want = t.TempDir(), flat{}
	logs := []*raft.Log{
		entry(t, 1, &command.Found{Genesis: directorytest.Genesis(1)}), entry(t, 2, secretAccount()),
		entry(t, 3, publish(3)),
	}
	for _, l := range logs[:2] {
		noError(t, must(state.Apply(want, l.Index, l.Data)).Err())
	}
	rows, snapshots := filepath.Join(dir, tablesFolder), filepath.Join(dir, logFolder, "snapshots")
	db := must(tables.OpenClear(rows, quiet))
	noError(t, db.Update(func(txn *badger.Txn) error {
		return errors.Join(
			want.Scan("", func(k string, v []byte) error { return txn.Set([]byte("s/"+k), v) }),
			txn.Set([]byte("c/applied"), []byte{7: 2}))
	}))
	var file bytes.Buffer
	must(tables.WriteSnapshot(&file, want, 2))
	p := place{Version: 1, Index: 2, Term: 1, Stands: 2, Received: int64(file.Len()), ServersIndex: 1}
	p.Servers = raft.EncodeConfiguration(voters(directorytest.Genesis(1).Members...))
	noError(t, db.Close(), os.MkdirAll(snapshots, 0o700), datadir.Mark(dir, datadir.ClearServer),
		os.WriteFile(filepath.Join(snapshots, placeFile), must(p.bytes()), 0o600),
		os.WriteFile(filepath.Join(snapshots, receivedFile), file.Bytes(), 0o600),
		os.WriteFile(filepath.Join(snapshots, "sending-1.part"), file.Bytes(), 0o600))
	log, err := raftlog.Open(filepath.Join(dir, logFolder), atrest.NewKey(), raftlog.DiskFiles(), hclog.NewNullLogger())
	noError(t, err)
	w := log.WAL // which does not encrypt
	noError(t, w.StoreLogs(logs[1:]), w.SetUint64([]byte("CurrentTerm"), 5), w.SetUint64([]byte("LastVoteTerm"), 4),
		w.Set([]byte("LastVoteCand"), []byte("dir-2")), w.Close())
	if found := directorytest.InClear(t, dir, secretLogin); len(found) != 4 {
		t.Fatalf("the account is to be in four files, and is in %v", found)
	}
	must(state.Apply(want, 3, logs[2].Data))
	return dir, want
}

// migrated opens what clearFolder wrote, and finds all of it, and none of it in clear.
func migrated(t *testing.T, dir string, want flat) {
	t.Helper()
	o, err := openOffline(Folder{Dir: dir})
	noError(t, err)
	noError(t, o.replay(), o.folder.dropClearDamage())
	if !maps.Equal(seen(t, o.m), want.text(true)) {
		t.Error("the rows are others")
	}
	term, vote := must(o.wal.GetUint64([]byte("LastVoteTerm"))), must(o.wal.Get([]byte("LastVoteCand")))
	if o.term != 5 || term != 4 || string(vote) != "dir-2" || o.places.last().Index != 2 {
		t.Errorf("term %d, voted for %s in %d, place %+v", o.term, vote, term, o.places.last())
	}
	sending, _, _, err := o.places.writeOut()
	noError(t, err)
	if found := directorytest.InClear(t, dir, secretLogin); len(found) > 0 {
		t.Errorf("in clear: %v", found)
	}
	noError(t, sending.Close(), o.closeFiles())
	if left := must(filepath.Glob(filepath.Join(dir, "encrypt*"))); len(left) > 0 {
		t.Errorf("left over: %v", left)
	}
	if err := datadir.Prepare(dir, datadir.ClearServer); directory.CodeOf(err) != directory.Newer {
		t.Errorf("an earlier version is not kept out: %v", err)
	}
}

func TestTheMigrationTakesNoDamagedRows(t *testing.T) {
	dir, want := clearFolder(t)
	directorytest.Alter(t, directorytest.InClear(t, filepath.Join(dir, tablesFolder), secretLogin)[0], func(b []byte) {
		b[bytes.Index(b, []byte(secretLogin))] ^= 1
	})
	migrated(t, dir, want)
}

func TestTheMigrationLeavesAFolderAloneThatAnEarlierVersionRunsIn(t *testing.T) {
	dir, want := clearFolder(t)
	rows := filepath.Join(dir, tablesFolder)
	running := must(tables.OpenClear(rows, quiet))
	if _, err := openOffline(Folder{Dir: dir}); !errors.Is(err, tables.ErrBusy) {
		t.Fatal(err)
	}
	noError(t, running.Close(), datadir.Prepare(dir, datadir.ClearServer))
	migrated(t, dir, want)
}

// TestOnlyTheFoldersKeyOpensIt, wherever that is kept. Without it nothing is touched; the recovery key brings it back.
func TestOnlyTheFoldersKeyOpensIt(t *testing.T) {
	dir, _ := clearFolder(t)
	recovery, stick := directorytest.RecoveryKey(200), t.TempDir()
	inside, spare := filepath.Join(dir, KeyFile), filepath.Join(dir, logFolder, spareFile)
	apart, wrong := filepath.Join(stick, "key"), filepath.Join(stick, "wrong")
	opens := func(f Folder, refusal string) {
		t.Helper()
		f.Dir = dir
		index, err := f.Rows(func(string, []byte) error { return nil })
		if refusal != "" && err != nil && strings.Contains(err.Error(), refusal) {
			return
		}
		if refusal != "" || err != nil || index != 2 {
			t.Fatalf("tables at %d, %v; want %q", index, err, refusal)
		}
	}
	opens(Folder{KeyFile: apart}, "mount its disk")
	opens(Folder{Recovery: recovery}, "")
	directorytest.Alter(t, inside, func(b []byte) { b[3] ^= 0x80 })
	opens(Folder{}, "holds no key")
	opens(Folder{Recovery: recovery}, "")
	noError(t, os.Rename(inside, apart), testKey.Save(wrong))
	opens(Folder{KeyFile: apart}, "")
	opens(Folder{}, "--key-file")
	opens(Folder{KeyFile: wrong}, "another key")
	opens(Folder{KeyFile: wrong, Recovery: recovery}, "another key")

	noError(t, os.Remove(apart))
	opens(Folder{Recovery: directorytest.RecoveryKey(201)}, "another province")
	opens(Folder{Recovery: recovery}, "")
	opens(Folder{Recovery: recovery, KeyFile: apart}, "")

	directorytest.Alter(t, spare, func(b []byte) { b[50] ^= 1 })
	opens(Folder{KeyFile: wrong}, "another key")
	opens(Folder{KeyFile: apart}, "")
	if _, err := (Folder{Dir: dir}).spare(); err != nil || exists(inside) {
		t.Errorf("the spare: %v; the key is on the data disk: %v", err, exists(inside))
	}
}
