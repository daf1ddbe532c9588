package cluster

import (
	"errors"
	"io"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/hashicorp/raft"

	"motcua/directory/command"
	"motcua/directory/directorytest"
	"motcua/directory/server/raftlog"
)

// follower is Raft on the folder of a server, and a leader's end of the line to it.
type follower struct {
	t      *testing.T
	leader *raft.InmemTransport
	at     raft.ServerAddress
	places *places
	m      *machine
	log    *logStore
	raft   *raft.Raft
	close  func()
}

// openFollower opens a folder. The log of a new one begins behind entry 3.
func openFollower(t *testing.T, dir string) *follower {
	t.Helper()
	logs := filepath.Join(dir, "raft")
	s, m, shut := openBoth(t, logs, openDB(t, filepath.Join(dir, "tables")))
	if s.last() == nil {
		m.ApplyBatch([]*raft.Log{
			entry(t, 1, &command.Found{Genesis: directorytest.Genesis(1)}), entry(t, 2, publish(2)), entry(t, 3, publish(3)),
		})
		take(t, s, 3, func(k *sink) error { return (&snapshot{m.t, m.applied}).Persist(k) })
	}
	conf := raft.DefaultConfig()
	conf.LocalID, conf.Logger, conf.NoSnapshotRestoreOnStart = "dir-2",
		raftlog.NewLogger(slog.New(slog.DiscardHandler)), true
	conf.TrailingLogs = 2
	w, err := raftlog.Open(logs, testKey, raftlog.DiskFiles(), conf.Logger)
	if err != nil {
		t.Fatal(err)
	}
	f := &follower{t: t, places: s, m: m, log: newLogStore(w, s, m.stop)}
	if err := f.log.fit(); err != nil {
		t.Fatal(err)
	}
	at, line := raft.NewInmemTransportWithTimeout("", time.Minute)
	_, f.leader = raft.NewInmemTransportWithTimeout("", time.Minute)
	f.leader.Connect(at, line)
	r, err := raft.NewRaft(conf, m, f.log, w, s, line)
	if err != nil {
		t.Fatal(err)
	}
	f.raft, f.at, f.close = r, at, func() {
		if err := r.Shutdown().Error(); err != nil {
			t.Error(err)
		}
		w.Close()
		shut()
	}
	return f
}

// send sends the entry behind another, as a leader of term 2 does, and tells whether it was taken.
func (f *follower) send(prev, prevTerm uint64) bool {
	f.t.Helper()
	e := entry(f.t, prev+1, publish(int(prev+1)))
	e.Term = 2
	return f.sendEntry(prevTerm, e)
}

// sendEntry sends an entry, as the leader of its term does, and tells whether it was taken.
func (f *follower) sendEntry(prevTerm uint64, e *raft.Log) bool {
	f.t.Helper()
	return f.sendEntries(&raft.AppendEntriesRequest{
		Term: e.Term, PrevLogEntry: e.Index - 1, PrevLogTerm: prevTerm, Entries: []*raft.Log{e}, LeaderCommitIndex: e.Index,
	}).Success
}

func (f *follower) sendEntries(req *raft.AppendEntriesRequest) (resp raft.AppendEntriesResponse) {
	f.t.Helper()
	req.RPCHeader = raft.RPCHeader{ProtocolVersion: raft.ProtocolVersionMax, ID: []byte("dir-1"), Addr: []byte("dir-1")}
	if err := f.leader.AppendEntries("dir-2", f.at, req, &resp); err != nil {
		f.t.Fatal(err)
	}
	return resp
}

// sendTables sends the follower's own tables as the snapshot of a place.
func (f *follower) sendTables(index, term uint64) {
	f.t.Helper()
	if err := f.trySendTables(max(term, 2), index, term); err != nil {
		f.t.Fatalf("a snapshot at %d: %v", index, err)
	}
}

// trySendTables does so as the leader of a term.
func (f *follower) trySendTables(leads, index, term uint64) error {
	f.t.Helper()
	file, size, _, err := f.places.writeOut()
	if err != nil {
		f.t.Fatal(err)
	}
	defer file.Close()
	req := &raft.InstallSnapshotRequest{
		ProtocolVersion: raft.ProtocolVersionMax, ID: []byte("dir-1"), Addr: []byte("dir-1"),
		SnapshotVersion: raft.SnapshotVersionMax, Term: leads, LastLogIndex: index, LastLogTerm: term, Size: size,
		Configuration: raft.EncodeConfiguration(raft.Configuration{}), ConfigurationIndex: 1,
	}
	var resp raft.InstallSnapshotResponse
	err = f.leader.InstallSnapshot("dir-2", f.at, req, &resp, file)
	if err == nil && !resp.Success {
		err = errors.New("refused")
	}
	return err
}

func (f *follower) holds(first, last uint64) {
	f.t.Helper()
	a, _ := f.log.FirstIndex()
	b, _ := f.log.LastIndex()
	if a != first || b != last {
		f.t.Errorf("the log holds %d to %d, want %d to %d", a, b, first, last)
	}
	for deadline := time.Now().Add(10 * time.Second); ; time.Sleep(time.Millisecond) {
		applied, _, err := f.m.state()
		if err != nil || time.Now().After(deadline) {
			f.t.Fatalf("applied up to %d of %d: %v", applied, last, err)
		}
		if applied == last {
			return
		}
	}
}

// TestAFollowerKeepsWhatItAcknowledgedBehindASnapshot: a leader that missed an answer sends the same again, or all
// tables, and a log that begins right behind its place loses nothing by it.
func TestAFollowerKeepsWhatItAcknowledgedBehindASnapshot(t *testing.T) {
	dir := t.TempDir()
	f := openFollower(t, dir)
	for range 2 {
		if !f.send(3, 1) {
			t.Fatal("the first entry behind the place is refused")
		}
	}
	f.holds(4, 4)
	f.sendTables(3, 1)
	f.holds(4, 4)
	if !f.send(4, 2) {
		t.Error("the second entry is refused")
	}
	f.close()
	f = openFollower(t, dir)
	if !f.send(5, 2) {
		t.Error("started again, it refuses the next entry")
	}
	f.holds(4, 6)
	f.sendTables(9, 2) // far behind, it begins anew
	if !f.send(9, 2) {
		t.Error("the first entry behind another place is refused")
	}
	f.holds(10, 10)
	f.close()
	f = openFollower(t, dir)
	f.holds(10, 10)
	f.close()
}

// TestALogThatGoesAnotherWayIsBegunAnew: what a server has behind the place of another's tables, and the others have
// not, it drops, and starts again if Raft counts on it.
func TestALogThatGoesAnotherWayIsBegunAnew(t *testing.T) {
	next := entry(t, 6, publish(6))
	next.Term = 3
	for last := uint64(4); last < 7; last++ {
		dir := t.TempDir()
		f := openFollower(t, dir)
		for i := uint64(3); i < last; i++ {
			f.send(i, min(i-2, 2))
		}
		f.holds(4, last)
		f.sendTables(5, 3)
		if _, _, err := f.m.state(); errors.Is(err, errBegun) != (last >= 5) {
			t.Errorf("its log ended at %d: %v", last, err)
		} else if err != nil {
			f.close()
			f = openFollower(t, dir)
		}
		if !f.sendEntry(3, next) {
			t.Errorf("its log ended at %d, and it refuses what follows the tables", last)
		}
		f.holds(6, 6)
		f.close()
	}
}

// TestAChangeOfTheServersBehindTablesThatCameIsNotForgotten: a server that counts other majorities than the others may
// lead beside them.
func TestAChangeOfTheServersBehindTablesThatCameIsNotForgotten(t *testing.T) {
	dir := t.TempDir()
	f := openFollower(t, dir)
	f.send(3, 1)
	servers := raft.Configuration{Servers: []raft.Server{{ID: "dir-3", Address: "dir-3"}}}
	f.sendEntry(2, &raft.Log{Index: 5, Term: 2, Type: raft.LogConfiguration, Data: raft.EncodeConfiguration(servers)})
	f.sendTables(3, 1)
	if _, _, err := f.m.state(); !errors.Is(err, errForgotten) {
		t.Errorf("it goes on with %v: %v", f.raft.GetConfiguration().Configuration(), err)
	}
	f.close()
	f = openFollower(t, dir)
	if got := f.raft.GetConfiguration().Configuration(); !slices.Equal(got.Servers, servers.Servers) {
		t.Errorf("started again, it knows %v", got)
	}
	f.close()
}

// TestThePlaceDoesNotGoBack: a snapshot that a server was taking while a newer one came.
func TestThePlaceDoesNotGoBack(t *testing.T) {
	dir := t.TempDir()
	f := openFollower(t, dir)
	f.send(3, 1)
	f.holds(4, 4)
	own, err := f.places.Create(raft.SnapshotVersionMax, 4, 2, raft.Configuration{}, 1, nil)
	if err != nil {
		t.Fatal(err)
	}
	f.sendTables(9, 2)
	own.(*sink).ours(4)
	if err := own.Close(); err == nil || f.places.last().Index != 9 {
		t.Errorf("the place is %d: %v", f.places.last().Index, err)
	}
	f.send(9, 2)
	f.close()
	f = openFollower(t, dir)
	f.holds(10, 10)
	f.close()
}

func TestAFollowerRefusesAnOlderSnapshotAndGoesOn(t *testing.T) {
	dir := t.TempDir()
	f := openFollower(t, dir)
	f.sendTables(9, 2)
	f.send(9, 2)
	if err := f.trySendTables(2, 5, 2); !isOutdated(err) {
		t.Errorf("an older snapshot: %v", err)
	}
	f.close()
	f = openFollower(t, dir)
	f.send(10, 2)
	f.holds(10, 11)
	f.close()
}

func TestALeaderRenewsASnapshotThatIsRefusedAsOutdated(t *testing.T) {
	listen := func() *raft.NetworkTransport {
		line, err := raft.NewTCPTransport("127.0.0.1:0", nil, 1, time.Minute, io.Discard)
		noError(t, err)
		t.Cleanup(func() { line.Close() })
		return line
	}
	for refusal, want := range map[error]bool{errOutdated: true, io.ErrShortWrite: false} {
		follower := listen()
		go func() {
			call := <-follower.Consumer()
			call.Respond(&raft.InstallSnapshotResponse{}, refusal)
		}()
		renewed := false
		leader := raftTransport{
			NetworkTransport: listen(),
			takeSnapshot:     func() { renewed = true },
		}
		err := leader.InstallSnapshot("dir-2", follower.LocalAddr(),
			&raft.InstallSnapshotRequest{}, &raft.InstallSnapshotResponse{}, strings.NewReader(""))
		if err == nil || renewed != want {
			t.Errorf("refused with %q: renewed %t, %v", refusal, renewed, err)
		}
	}
}

// TestBehindTablesThatCameTheLogStillDropsItsEnd: a new leader has another entry there.
func TestBehindTablesThatCameTheLogStillDropsItsEnd(t *testing.T) {
	f := openFollower(t, t.TempDir())
	f.sendTables(9, 2) // to a log that holds nothing
	f.send(9, 2)
	e := entry(t, 10, publish(11))
	e.Term = 3
	if !f.sendEntry(2, e) {
		_, _, err := f.m.state()
		t.Errorf("another entry in the place of the last is refused: %v", err)
	}
	f.holds(10, 10)
	f.close()
}

// TestTablesThatCouldNotBeKeptLeaveTheLogAsItWas: it goes on to drop what a new leader has not.
func TestTablesThatCouldNotBeKeptLeaveTheLogAsItWas(t *testing.T) {
	f := openFollower(t, t.TempDir())
	f.send(3, 1)
	f.send(4, 2)
	f.holds(4, 5)
	path := filepath.Join(f.places.dir, placeFile)
	if err := errors.Join(os.Rename(path, path+".aside"), os.Mkdir(path, 0o700)); err != nil {
		t.Fatal(err)
	}
	if err := f.trySendTables(2, 4, 2); err == nil {
		t.Error("a place was kept where a folder is")
	}
	if err := errors.Join(os.Remove(path), os.Rename(path+".aside", path)); err != nil {
		t.Fatal(err)
	}
	e := entry(t, 5, publish(6))
	e.Term = 3
	if !f.sendEntry(2, e) {
		_, _, err := f.m.state()
		t.Errorf("another entry in the place of the last is refused: %v", err)
	}
	f.close()
}

// TestAReaderWaitsForTheLastCommandBeforeTheLog: what Raft keeps for itself between that and the log moves no tables.
func TestAReaderWaitsForTheLastCommandBeforeTheLog(t *testing.T) {
	f := openFollower(t, t.TempDir())
	defer f.close()
	take(t, f.places, 6, func(k *sink) error { k.ours(3); return nil })
	c := &storage{m: f.m, places: f.places, logs: f.log}
	for commit := uint64(3); commit < 7; commit++ {
		if index, err := c.lastCommand(commit); err != nil || index != 3 {
			t.Errorf("committed up to %d, a reader waits for %d: %v", commit, index, err)
		}
	}
}

// TestAnEntryThatIsGoneIsNotSent: a log may be shortened while a leader reads it.
func TestAnEntryThatIsGoneIsNotSent(t *testing.T) {
	f := openFollower(t, t.TempDir())
	defer f.close()
	var gone raft.Log
	if err := f.log.GetLog(3, &gone); err != nil || gone.Term != 1 {
		t.Fatalf("the place has term %d: %v", gone.Term, err)
	}
	line := raftTransport{fit: func() error { return nil }, onDisk: f.log.onDisk}
	req := &raft.AppendEntriesRequest{Entries: []*raft.Log{entry(t, 2, publish(2)), &gone}}
	if err := line.AppendEntries("dir-3", "dir-3", req, new(raft.AppendEntriesResponse)); !errors.Is(err, errShortened) {
		t.Error(err)
	}
}

// TestARecoveryHoldsToTheTablesThatCame when the server ended before its log was fitted to them.
func TestARecoveryHoldsToTheTablesThatCame(t *testing.T) {
	for _, last := range []uint64{5, 10} { // behind the tables, and beyond them with other entries
		dir := t.TempDir()
		f := openFollower(t, dir)
		for i := uint64(3); i < last; i++ {
			f.send(i, min(i-2, 2))
		}
		f.holds(4, last)
		f.close()
		s, _, shut := openBoth(t, filepath.Join(dir, "raft"), openDB(t, filepath.Join(dir, "tables")))
		sent, _ := writtenOut(t)
		take(t, s, 9, func(k *sink) error {
			_, err := k.Write(sent)
			return err
		})
		shut()
		noError(t, testKey.Save(filepath.Join(dir, KeyFile)))
		o, err := openOffline(Folder{Dir: dir})
		if err != nil {
			t.Fatal(err)
		}
		if err := o.replay(); err != nil {
			t.Error(err)
		}
		if end, err := o.wal.LastIndex(); err != nil || end != 0 || o.stood != 9 {
			t.Errorf("the log ended at %d; the recovery finds it to end at %d, and stands at %d: %v", last, end, o.stood, err)
		}
		if err := o.closeFiles(); err != nil {
			t.Error(err)
		}
	}
}
