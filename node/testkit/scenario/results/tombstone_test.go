package results_test

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/damage"
	"motcua/node/store/lifecycle"
	"motcua/node/store/tombstone"
	ot "motcua/node/testkit/officetest"
	"motcua/replication/job"
)

const bans store.Book[string] = "test/bans"

// depositStory is a commune with a table of bans.
type depositStory struct {
	*ot.Province
	n       *ot.Node
	refuses string // the name that the table does not take back
}

func beginDeposit(t *testing.T) *depositStory {
	p := ot.NewProvince(t)
	return &depositStory{Province: p, n: p.Offices[ot.Commune]}
}

func (s *depositStory) update(fn func(*store.Tx) error) {
	s.T.Helper()
	s.Now = s.Now.Add(time.Minute)
	ot.Must(s.T, s.n.Store.Update(s.T.Context(), fn))
}

func (s *depositStory) put(t *store.Tx, name, value string) error {
	return errors.Join(bans.Put(t, name, value), lifecycle.Book(bans).Deposit(t, name, s.Now.UnixMilli(), value))
}

func (s *depositStory) set(name, value string) {
	s.update(func(t *store.Tx) error { return s.put(t, name, value) })
}

func (s *depositStory) trySync() error {
	table := lifecycle.Setting(directory.Text{VI: "Cấm", EN: "Bans"}, lifecycle.Book(bans))
	table.Loss = lifecycle.Deposited(func(t *store.Tx, name, value string) error {
		if name == s.refuses {
			return errors.New("refused")
		}
		return bans.Put(t, name, value)
	})
	ot.Must(s.T, s.n.LifeCycles.Declare("test", []lifecycle.Table{table}))
	return s.n.Auditor.Deposits.Sync(s.T.Context())
}

func (s *depositStory) sync() {
	s.T.Helper()
	ot.Must(s.T, s.trySync())
}

func (s *depositStory) values(office string) (all []string) {
	ot.Must(s.T, s.n.Store.View(func(t *store.Tx) (err error) {
		all, err = bans.List(t.Inherited(office), "", 1000)
		return err
	}))
	return all
}

func (s *depositStory) want(status tombstone.Status, values string) {
	s.T.Helper()
	if got := ot.MustOf(tombstone.StatusOf(s.n.Store)); got != status {
		s.T.Errorf("status = %s, want %s", got, status)
	}
	if got := strings.Join(s.values(""), " "); got != values {
		s.T.Errorf("bans = %q, want %q", got, values)
	}
}

func (s *depositStory) wantDeposits(want int) {
	s.T.Helper()
	if got := strings.Count(s.Persons.Dump(), "deposited/"); got != want {
		s.T.Errorf("deposits at the directory = %d, want %d", got, want)
	}
}

func TestTheLatestStatesComeBackToAnOldDiskThatHasWorkedOffline(t *testing.T) {
	s := beginDeposit(t)
	s.set("a", "a-banned")
	rollBack := s.n.DiskImage() // with a queued deposit, and without the key
	s.sync()
	s.set("a", "a-lifted")
	s.set("b", "b-lifted")
	s.set("c", "c-banned")
	s.sync()
	if dump := s.Persons.Dump(); strings.Contains(dump, "banned") || strings.Contains(dump, string(bans)) {
		t.Error("the directory can read a deposit")
	}
	rollBack()
	s.Cut[ot.Commune] = true
	s.set("b", "b-banned")
	if err := s.trySync(); !errors.Is(err, ot.ErrLine) {
		t.Errorf("offline: %v", err)
	}
	s.want(tombstone.Waiting, "a-banned b-banned")
	s.Cut[ot.Commune] = false
	for range 2 {
		s.sync()
		s.want(tombstone.Complete, "a-lifted b-banned c-banned")
		s.wantDeposits(3)
		rollBack()
	}
}

func TestManyFactsComeBackIntoAnInheritedBookOnAnotherMachine(t *testing.T) {
	s := beginDeposit(t)
	s.sync()
	rollBack := s.n.DiskImage()
	s.update(func(t *store.Tx) (err error) {
		for i := range 300 {
			err = errors.Join(err, s.put(t.Inherited("H32.1"), fmt.Sprint(i), "banned"))
		}
		return err
	})
	s.sync()
	s.n.Identity = ot.MustOf(machinekey.Generate())
	rollBack()
	s.want(tombstone.Waiting, "")
	s.sync()
	s.want(tombstone.Complete, "")
	if got := len(s.values("H32.1")); got != 300 {
		t.Errorf("inherited bans = %d, want 300", got)
	}
}

func TestAMachineWithoutTheKeyWaitsForTheAdmin(t *testing.T) {
	s := beginDeposit(t)
	rollBack := s.n.DiskImage()
	s.set("a", "banned")
	s.sync()
	s.n.Identity = ot.MustOf(machinekey.Generate())
	rollBack()
	s.sync()
	s.want(tombstone.Unreadable, "")
	s.update(func(t *store.Tx) error {
		return t.SettleDamage(damage.OldCopy, "deposits", damage.Settlement{At: s.Now, Reason: "entered again"})
	})
	s.n.Reach.SetRecovery(2)
	s.sync()
	s.want(tombstone.Settled, "")
	s.wantDeposits(1)
}

func TestARestoredDirectoryGetsWhatItLacksAndRevivesNothing(t *testing.T) {
	s := beginDeposit(t)
	rollBack := s.n.DiskImage()
	s.set("a", "a-banned")
	s.set("b", "b-banned")
	s.sync()
	restore := s.Persons.Backup()
	s.set("a", "a-lifted")
	s.update(func(t *store.Tx) error {
		return errors.Join(bans.Delete(t, "b"), lifecycle.Book(bans).Withdraw(t, "b"))
	})
	s.sync()
	s.wantDeposits(1)
	restore()
	s.wantDeposits(2)
	s.n.Reach.SetRecovery(2)
	s.sync()
	s.want(tombstone.Complete, "a-lifted")
	s.wantDeposits(1)
	rollBack()
	s.sync()
	s.want(tombstone.Complete, "a-lifted")
}

func TestARefusedFactIsOfferedAgain(t *testing.T) {
	s := beginDeposit(t)
	rollBack := s.n.DiskImage()
	s.set("a", "a")
	s.set("b", "b")
	s.sync()
	rollBack()
	s.refuses = "a"
	if s.trySync() == nil {
		t.Error("the refusal is not reported")
	}
	s.want(tombstone.Waiting, "b")
	s.refuses = ""
	s.sync()
	s.want(tombstone.Complete, "a b")
}

func TestTheJobSendsADepositAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := beginDeposit(t)
		go job.Run(t.Context(), s.n.Log, s.n.Auditor.Deposits.Module().Jobs()...)
		time.Sleep(10 * time.Second)
		s.wantDeposits(0)
		s.set("a", "banned")
		time.Sleep(2 * time.Second)
		s.wantDeposits(1)
	})
}
