package cluster_test

import (
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/mod/modfile"
)

const whatToCheck = `A leader tells Raft that entries are stored before they are (logstore.go). Check in raft that:
  1. a leader stores entries only in dispatchLogs, with State() == Leader, and a follower never with that state;
  2. a term's first entry, barriers and configurations are no LogCommand: they are written at once;
  3. the commit index leaves Raft only by AppendEntriesRequest.LeaderCommitIndex, CommitIndex() and the FSM:
     transport, Cluster.committed and machine.ApplyBatch hold it back. It is not stored with the log;
  4. the future of a command is answered only after the FSM has applied it;
  5. MaxRPCsInFlight 1 turns the pipeline off, which would bypass transport.AppendEntries;
  6. entries are read only by GetLog, and are not changed after StoreLogs;
  7. the stable store has the keys that migration.copyLog names.
And in raft-wal that:
  8. StoreLogs returns after the sync, and GetLog and LastIndex may run beside it;
  9. no method but StoreLog, StoreLogs and GetLog carries entries: it would bypass logStore and sealedLog;
 10. files and their list are as logcheck.go, logopen.go and segment.go read them.
Then run this package's tests with -race and write the version here. In doubt about 1 to 6, serve with --sync-first.`

func TestRaftIsTheOneThatWasRead(t *testing.T) {
	text, err := os.ReadFile("../../../go.mod")
	if err != nil {
		t.Fatal(err)
	}
	mod, err := modfile.Parse("go.mod", text, nil)
	if err != nil {
		t.Fatal(err)
	}
	used := map[string]string{}
	for _, r := range mod.Require {
		used[r.Mod.Path] = r.Mod.Version
	}
	for _, r := range mod.Replace {
		used[r.Old.Path] = r.New.String()
	}
	for name, read := range map[string]string{"raft": "v1.8.0", "raft-wal": "v0.4.1"} {
		if v := used["github.com/hashicorp/"+name]; v != read {
			t.Errorf("%s is %s, and this package relies on the inside of %s.\n%s", name, v, read, whatToCheck)
		}
	}
}

// TestWithSyncFirstRaftHearsOfNothingThatIsNotOnDisk is the counterpart of
// TestNothingIsToldOfAChangeBeforeTheLeaderHasIt, where every log has grown at the same moment.
func TestWithSyncFirstRaftHearsOfNothingThatIsNotOnDisk(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProvince(t, 3)
		p.syncFirst = true
		p.startOnBadDisks()
		l := p.leader()
		p.holds(0)
		before := p.up[l].Status().LastLog
		p.files[l].slow.Store(int64(1500 * time.Millisecond))
		stop := p.writing(p.other(l))
		time.Sleep(time.Second)
		for name, s := range p.up {
			if last := s.Status().LastLog; last != before {
				t.Errorf("the log of %s has grown from %d to %d while the leader syncs", name, before, last)
			}
		}
		p.files[l].slow.Store(0)
		time.Sleep(2 * time.Second)
		p.lose(l)
		time.Sleep(2 * time.Second)
		p.start(l)
		p.holds(stop())
	})
}

// TestAFailedSyncOfTheLogIsTheLast, and what it was to sync is written again before anything follows it.
func TestAFailedSyncOfTheLogIsTheLast(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := onBadDisks(t)
		l := p.leader()
		bad := p.other(l)
		p.holds(0)
		d := p.files[bad]
		d.failSync.Store(true)
		p.propose(l, p.account())
		time.Sleep(time.Second)
		err := p.up[bad].Err()
		if err == nil || !strings.Contains(err.Error(), "write the log") || d.dropped.Load() == 0 {
			t.Errorf("after a failed sync at byte %d: %v", d.dropped.Load(), err)
		}
		p.stop(bad)
		d.failSync.Store(false)
		p.start(bad)
		if at := d.dropped.Load(); at != 0 {
			t.Errorf("it goes on although byte %d of its log is not on the disk", at)
		}
		p.holds(1)
	})
}
