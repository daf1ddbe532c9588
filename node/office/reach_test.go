package office_test

import (
	"context"
	"io"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/store/peer"
	"motcua/node/testkit/officetest"
	"motcua/replication"
)

// mute is a line that, when cut, says nothing until whoever asks has waited long enough.
type mute struct {
	servers
	n     *officetest.Node
	asked atomic.Int32 // questions that went out
}

func (m *mute) wait(ctx context.Context) {
	m.asked.Add(1)
	if m.n.Province.Cut[m.n.Code] {
		<-ctx.Done()
	}
}

func (m *mute) SignIn(
	ctx context.Context, login string, derive func(context.Context, string) (string, error),
) (directory.Account, error) {
	m.wait(ctx)
	return m.servers.SignIn(ctx, login, derive)
}

func (m *mute) Prove(ctx context.Context, code, lastFour string) (bool, error) {
	m.wait(ctx)
	return m.servers.Prove(ctx, code, lastFour)
}

func (m *mute) Lookup(ctx context.Context, code string) (directory.Track, error) {
	m.wait(ctx)
	return m.servers.Lookup(ctx, code)
}

func (m *mute) Mine(ctx context.Context, id directory.AccountID) ([]directory.Track, error) {
	m.wait(ctx)
	return m.servers.Mine(ctx, id)
}

// mutePeers is the same line to other offices.
type mutePeers struct {
	*mute
	peer.Peers
}

func (m mutePeers) Ask(ctx context.Context, to replication.Name, q peer.Question) (peer.Answer, io.ReadCloser, error) {
	m.wait(ctx)
	return m.Peers.Ask(ctx, to, q)
}

// atOnce and waiting tell how long a page took.
const (
	atOnce  = 0
	waiting = env.AskTime
)

// TestOnePageWaits: with the line cut, one page waits, and no longer than for one answer; those after it do not, until
// the silence is over or a word has come.
func TestOnePageWaits(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		p := officetest.NewProvince(t)
		ctx, n := t.Context(), p.Offices[bien]
		c := p.Citizen("anh")
		code := p.Accepted(handed(p, c))
		m := &mute{servers: p.Calls(n.Code), n: n}
		useCalls(n, m)
		n.Asker.Peers = mutePeers{m, n.Asker.Peers}
		pages := map[string]func() error{
			"dossiers": func() error { _, _, err := n.Portal.MyDossiers(ctx, c); return err },
			"dossier":  func() error { _, err := n.Portal.MyDossier(p.As(c), c, code); return err },
			"track":    func() error { _, err := n.Portal.Track(ctx, code, "4567"); return err },
			"unknown":  func() error { _, err := n.Portal.Track(ctx, "H32.22327-261125-0099", "4567"); return err },
			"sign in":  func() error { _, err := n.Accounts.Authenticate(ctx, "anh", "sóng vỗ bờ 1", false); return err },
		}
		takes := func(page string, want time.Duration) {
			t.Helper()
			begun, asked := time.Now(), m.asked.Load()
			err := pages[page]()
			if got := time.Since(begun); got != want || page == "unknown" && directory.CodeOf(err) == "" ||
				page != "unknown" && err != nil {
				t.Errorf("%s took %v, want %v: %v", page, got, want, err)
			}
			if want == atOnce && p.Cut[bien] && m.asked.Load() != asked {
				t.Errorf("%s asked though nobody answers", page)
			}
		}
		for first := range pages {
			p.Cut[bien] = true
			n.Reach.Heard()
			takes(first, waiting)
			if first == "sign in" {
				takes("dossier", env.HurriedTime) // the office was not asked before
			}
			for next := range pages {
				if first == "dossier" {
					break // the office is silent, the directory may not be
				}
				takes(next, atOnce)
			}
			time.Sleep(env.Silence)
			takes(first, waiting)
			p.Cut[bien] = false
			n.Reach.Heard()
			for next := range pages {
				takes(next, atOnce)
			}
			if v, err := n.Portal.MyDossier(p.As(c), c, code); err != nil || !v.Fresh ||
				v.Status != dossier.StatusAccepted {
				t.Errorf("with the line back: %+v %v", v.Freshness, err)
			}
		}
	})
}

// handed is a submission of another portal that has come to xa.
func handed(p *officetest.Province, c env.Citizen) (alias string) {
	alias = p.Submit(bien, c)
	p.Carry()
	return alias
}

func TestASilentOfficeIsNotWaitedForWhileOthersAnswer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		r, away := officetest.NewProvince(t).Offices[bien].Reach, replication.Name(xa)
		fail := func(who replication.Name) {
			q, _ := r.Begin(who)
			time.Sleep(env.AskTime)
			r.End(t.Context(), q, context.DeadlineExceeded)
		}
		fail(away)
		r.HeardFrom("H32.1")
		if err := r.Consult(t.Context(), func(context.Context) error { return nil }); err != nil || !r.IsSilent(away) {
			t.Errorf("it is waited for again after words of others: %v", err)
		}
		if r.HeardFrom(away); r.IsSilent(away) {
			t.Error("it is silent after its own word")
		}
		fail(away)
		fail(env.TheDirectory)
		if r.HeardFrom("H32.1"); r.IsSilent(away) || r.IsSilent(env.TheDirectory) {
			t.Error("the silence outlasts the cut of this node's line")
		}
	})
}
