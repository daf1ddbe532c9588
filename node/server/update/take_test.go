package update

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"errors"
	"os"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/release"
	"motcua/replication/job"
)

// province is a directory with one office. Virtual time begins on 1 January 2000 at 07:00 there.
type province struct {
	*machine
	offer    release.Offer
	packed   bytes.Buffer
	obstacle string
	cut      bool
	signed   func() uint64
	cutUntil time.Time
	now      func() time.Time // the office's time
}

func keyOf(b byte) *signed.Key { return must(signed.NewKey(bytes.Repeat([]byte{b}, signed.SeedSize))) }

func newProvince(t *testing.T) *province {
	p := &province{machine: newMachine(t), signed: func() uint64 { return 1 }, now: time.Now}
	p.offers("v2", keyOf(1), 2)
	return p
}

func (p *province) offers(version string, recovery *signed.Key, number uint32) {
	p.packed.Reset()
	w := gzip.NewWriter(&p.packed)
	w.Write([]byte(version + " 1"))
	w.Close()
	files := map[string]release.File{Platform: {Digest: digest.Of(p.packed.Bytes()), Size: int64(p.packed.Len())}}
	key := must(release.ReadKey(must(release.NewKey(recovery, number, keyOf(9).Seed()))))
	p.offer = release.Offer{
		Version: version, From: "2000-01-01", First: []directory.OfficeCode{"H32.1"}, Nights: 1,
		Signed: must(key.Sign(release.Release{Version: version, Files: files})),
	}
}

func (p *province) Annex(string, directory.Date) (directory.Annex, bool) {
	return directory.Annex{Body: must(json.Marshal(p.offer))}, true
}
func (*province) Offices(directory.Date) []directory.Office {
	return []directory.Office{{Code: "H32.1"}}
}
func (*province) Watch() <-chan struct{} { return nil }

func (p *province) Obstacle(context.Context, release.Offer) (string, error) { return p.obstacle, nil }

func (p *province) Fetch(_ context.Context, _ release.File, path string) error {
	return os.WriteFile(path, p.packed.Bytes(), 0o600)
}

// serves runs the node for some hours, and wants it to stop for a change in the given hour of the day, or never.
func (p *province) serves(hours time.Duration, want string) Status {
	p.Helper()
	ctx, cancel := context.WithTimeout(p.Context(), hours*time.Hour)
	defer cancel()
	taker := New(Config{
		Folder: p.Folder, Program: p.Installed, Version: p.Version, Office: "H32.1", Edition: p, Depot: p,
		Recovery: keyOf(1).Public().Bytes(), Signed: p.signed, Now: p.now, Log: p.Log,
		InReach: func() bool { return !p.cut && time.Now().After(p.cutUntil) },
	})
	got := "never"
	if errors.Is(runTaker(ctx, taker), ErrRestart) {
		got = time.Now().In(directory.Zone).Format("15h")
	}
	if got != want {
		p.Fatalf("it stops at %s, want %s: %+v", got, want, taker.Status())
	}
	return taker.Status()
}

func TestAReleaseIsTakenAtNightAndWithdrawnAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProvince(t)
		p.serves(24, "22h")
		p.starts("v2 a")
		s := p.serves(31*24+12, "never")
		if s.Probation || s.Before != "v1" || must(p.Folder.State()).Snapshot != nil {
			t.Errorf("after a month: %+v", s)
		}
		p.offer.Withdrawn = true
		p.serves(1, "10h")
		p.starts("v1 a")
		if s := p.serves(24, "never"); s.Failure != nil {
			t.Error(s.Failure)
		}
	})
}

func TestTheNextOfferDoesNotBringAWithdrawalBackAsAFailure(t *testing.T) {
	for _, next := range []string{"v2", "v3"} {
		synctest.Test(t, func(t *testing.T) {
			p := newProvince(t)
			p.serves(24, "22h")
			p.starts("v2 a")
			p.offer.Withdrawn = true
			p.serves(1, "22h")
			p.starts("v1 a")
			p.offers(next, keyOf(1), 2)
			p.offer.From = "2000-01-05"
			if s := p.serves(24, "never"); s.Failure != nil || s.Offered != next {
				t.Errorf("%+v", s)
			}
		})
	}
}

func TestAReleaseThatLosesTheDirectoryIsTakenBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProvince(t)
		p.serves(24, "22h")
		p.starts("v2 a")
		p.cut = true
		p.serves(24, "23h")
		p.starts("v1 a")
		if s := p.serves(24, "never"); s.Failure.Offer != p.offer.ID() {
			t.Error(s.Failure)
		}
		p.offer.From = "2000-01-03"
		p.serves(24, "22h")
	})
}

func TestAWrongClockCostsNeitherTheReleaseNorTheWayBack(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProvince(t)
		p.serves(24, "22h")
		p.starts("v2 a")
		told := time.Now().Add(time.Minute)
		p.cutUntil = told.Add(30 * time.Minute)
		p.now = func() time.Time { // the machine's clock is 16 years behind
			if time.Now().Before(told) {
				return time.Now()
			}
			return time.Now().AddDate(16, 0, 0)
		}
		if s := p.serves(48, "never"); s.Probation || must(p.Folder.State()).Snapshot == nil {
			t.Errorf("after two days: %+v, with the snapshot %v", s, must(p.Folder.State()).Snapshot)
		}
	})
}

func TestADamagedProgramGivesWayToTheInstalledOne(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := newProvince(t)
		p.serves(24, "22h")
		p.starts("v2 a")
		put(p.Folder.Path(*must(p.Folder.State()).Running), "noise")
		p.starts("v1 a")
	})
}

func TestWhatKeepsAnOfficeFromARelease(t *testing.T) {
	for _, c := range []struct {
		says   string
		change func(*province)
	}{
		{"not signed", func(p *province) { p.offers("v2", keyOf(2), 2) }},
		{"has replaced", func(p *province) { p.serves(1, "never"); p.offers("v3", keyOf(1), 1) }},
		{"v0 is what was signed", func(p *province) { p.offers("v0", keyOf(1), 2); p.offer.Version = "v2" }},
		{"failed elsewhere", func(p *province) { p.obstacle = "failed elsewhere" }},
		{"", func(p *province) { p.offers("v0", keyOf(1), 2) }},
		{"", func(p *province) { p.offer.Hold, p.offer.First = p.offer.First, []directory.OfficeCode{"H32.2"} }},
		{"", func(p *province) { p.signed = func() uint64 { return uint64(time.Now().Unix()) } }}, // a busy desk
	} {
		synctest.Test(t, func(t *testing.T) {
			p := newProvince(t)
			c.change(p)
			if s := p.serves(41, "never"); !strings.Contains(s.Problem+s.Waits, c.says) {
				t.Errorf("want %q: %+v", c.says, s)
			}
		})
	}
}

// runTaker runs a taker's jobs, and returns as [Taker.AwaitRestart] does.
func runTaker(ctx context.Context, taker *Taker) error {
	var work sync.WaitGroup
	defer work.Wait()
	ctx, stop := context.WithCancel(ctx)
	defer stop()

	work.Go(func() { job.Run(ctx, taker.cfg.Log, taker.Jobs()...) })
	return taker.AwaitRestart(ctx)
}
