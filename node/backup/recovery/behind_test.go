package recovery_test

import (
	"context"
	"strconv"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/node/backup/recovery"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/numbering"
	"motcua/node/store/peer"
	"motcua/node/testkit/officetest"
	"motcua/replication"
	"motcua/replication/job"
)

// rises puts an office's disk back to a copy, and has it ask around as after every start, until the test ends.
func rises(n *officetest.Node, kept string) {
	n.Province.T.Helper()
	n.Close()
	n.Dir = kept
	n.Open(n.Code)
	n.Regainer.Offices = func() (out []replication.Name) {
		for c := range n.Province.Offices {
			out = append(out, replication.Name(c))
		}
		return out
	}
	n.Regainer.ExpectAnswers()
	ctx, cancel := context.WithCancel(context.Background())
	done := make(chan struct{})
	go func() { defer close(done); job.Run(ctx, n.Log, n.Regainer.Jobs()...) }()
	n.Province.T.Cleanup(func() { cancel(); <-done })
}

// inVirtualTime is a province whose clock the test sets.
func inVirtualTime(t *testing.T, f func(t *testing.T, p *officetest.Province)) {
	synctest.Test(t, func(t *testing.T) { f(t, officetest.NewProvince(t)) })
}

// settled returns when whoever is in reach has told everything.
func settled() {
	time.Sleep(time.Minute)
	synctest.Wait()
}

func TestOldReceiptsShareOneWaitForTheBackup(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, p *officetest.Province) {
		n := p.Offices[xa]
		rises(n, backup(n))
		settled()
		must(t, n.Store.Update(t.Context(), store.Doubt{Gap: 1}.Put))
		wantWait := func(what string, signed time.Time, want time.Duration) {
			begin := time.Now()
			n.Regainer.AwaitReceipt(t.Context(), signed)
			if got := time.Since(begin); got != want {
				t.Errorf("%s waits %v, want %v", what, got, want)
			}
		}

		old := p.Now.Add(-time.Hour)
		wantWait("a receipt from after the start", p.Now.Add(time.Hour), 0)
		wantWait("an old receipt", old, recovery.RegainLonger)
		wantWait("the next of its bundle", old, 0)

		settled()
		must(t, n.Regainer.Auditor.EndDoubt(t.Context()))
		wantWait("an old receipt once the target has answered", old, 0)
	})
}

func TestJobsThatSignWaitUntilSomebodyHasAnswered(t *testing.T) {
	for then, signs := range map[string]bool{"the target": true, "agrees": true, "differs": false, "a day": true} {
		inVirtualTime(t, func(t *testing.T, p *officetest.Province) {
			a, signed := &p.Offices[xa].Auditor, make(chan bool, 1)
			must(t, a.BeginDoubt(t.Context()))
			runner := job.NewRunner(nil)
			runner.Hold = a.HoldRecords
			sign := func(context.Context) error { signed <- true; return job.ErrDone }
			go runner.Run(t.Context(), job.Job{Name: "test/sign", Do: sign, Records: true})

			settled()
			if len(signed) > 0 {
				t.Fatal("it signs before any answer")
			}
			switch then {
			case "the target":
				must(t, a.EndDoubt(t.Context()))
			case "a day":
				p.Now = p.Now.Add(store.DoubtWait)
			default:
				must(t, a.Answer(t.Context(), "Hoa", numbering.Say(then)))
			}

			time.Sleep(time.Hour)
			if got := len(signed) > 0; got != signs {
				t.Errorf("after %s it signs: %t, want %t", then, got, signs)
			}
		})
	}
}

// TestALateAnswer: the only office that knows more needs 9 seconds for an answer. Where the line is up, an act waits
// for it and forks nothing; where it is cut, nobody waits longer than regainWait.
func TestALateAnswer(t *testing.T) {
	for _, up := range []bool{true, false} {
		inVirtualTime(t, func(t *testing.T, p *officetest.Province) {
			n, officer := p.Offices[xa], p.Officer(xa)
			code := p.Accepted(p.Submit(xa, p.Citizen("anh")))
			chain := n.ChainOf(code)
			kept := backup(n)
			must(t, n.Acts.FinishStep(t.Context(), officer, chain, "", "a"),
				n.Acts.Forward(t.Context(), officer, chain, "", "b"))
			p.Carry()
			p.Line = func(peer.Question) (time.Duration, error) { return 9 * time.Second, nil }
			p.Cut[xa] = !up
			rises(n, kept)
			if up {
				n.Reach.Heard() // the directory
			}
			begin := time.Now()
			err := n.Acts.FinishStep(t.Context(), officer, chain, "", "again")
			waited := time.Since(begin)
			length, forks := n.LengthAt(chain)
			switch {
			case up && (directory.CodeOf(err) != directory.Conflict || length != 3 || forks > 0 ||
				waited > recovery.RegainLonger):
				t.Errorf("after %s: %v, %d events, %d forks", waited, err, length, forks)
			case !up && (err != nil || waited > recovery.RegainWait):
				t.Errorf("with the line cut, after %s: %v", waited, err)
			}
		})
	}
}

// TestManyChainsBehind: taking back all that was lost lasts for minutes. An act on a dossier whose turn has not come
// takes it back first; one on a dossier that lost nothing waits for nobody.
func TestManyChainsBehind(t *testing.T) {
	inVirtualTime(t, func(t *testing.T, p *officetest.Province) {
		n, officer := p.Offices[xa], p.Officer(xa)
		var codes []string
		who := p.Citizen("anh")
		for i := range 12 {
			code, err := n.Acts.Accept(t.Context(), officer, p.Submit(xa, who), strconv.Itoa(i))
			must(t, err)
			codes = append(codes, code)
		}
		kept := backup(n)
		for _, code := range codes[1:] {
			chain := n.ChainOf(code)
			must(t, n.Acts.FinishStep(t.Context(), officer, chain, "", "a"+code),
				n.Acts.Forward(t.Context(), officer, chain, "", "b"+code))
			p.Now = p.Now.Add(time.Second)
		}
		p.Carry()
		p.Line = func(q peer.Question) (time.Duration, error) {
			if q.Kind == peer.AskChain {
				return 4 * time.Second, nil
			}
			return 0, nil
		}
		rises(n, kept)
		time.Sleep(7 * time.Second)
		begin := time.Now()
		must(t, n.Acts.FinishStep(t.Context(), officer, n.ChainOf(codes[0]), "", "again"))
		if waited := time.Since(begin); waited > 0 {
			t.Errorf("it waited for %s", waited)
		}
		chain := n.ChainOf(codes[1]) // the first that was forwarded is told last
		err := n.Acts.FinishStep(t.Context(), officer, chain, "", "once more")
		if length, forks := n.LengthAt(chain); directory.CodeOf(err) != directory.Conflict || length != 3 || forks > 0 {
			t.Errorf("%v, %d events, %d forks", err, length, forks)
		}
		time.Sleep(2 * time.Minute)
		for _, code := range codes {
			p.SameEverywhere(n.ChainOf(code))
		}
	})
}

// TestAParcelOfTheSameSeconds: the root has noted a report and asked again, and forgotten both; the report comes once
// more, as its sender has no receipt, while that office is being asked and another dossier comes back first. The root
// goes on with what it had signed, and notes nothing anew. So it does where the line was cut at the start and that
// office has just come into reach.
func TestAParcelOfTheSameSeconds(t *testing.T) {
	for _, v := range []struct{ answer, cut time.Duration }{{answer: 4 * time.Second},
		{answer: 2 * recovery.TakeAskTime}, {answer: 4 * time.Second, cut: 8 * time.Second}} {
		inVirtualTime(t, func(t *testing.T, p *officetest.Province) {
			p.DecidesTwice = true
			n, district := p.Offices[xa], p.Offices[huyen]
			c, _, h, asked := p.UnderWay()
			p.Carry()
			kept := backup(n)
			p.Decided(asked.ID)
			district.ReceiptsToLose = 1
			p.CarryFrom(huyen)
			must(t, n.Acts.FinishStep(t.Context(), p.Officer(xa), h.State.Chain, "", "y"),
				n.Acts.Forward(t.Context(), p.Officer(xa), h.State.Chain, "", "z"))
			p.CarryFrom(xa)
			before, _ := n.LengthAt(h.State.Chain)
			p.Now = p.Now.Add(time.Minute)
			code, err := n.Acts.Accept(t.Context(), p.Officer(xa), p.Submit(xa, c), "later")
			must(t, err)
			must(t, n.Acts.FinishStep(t.Context(), p.Officer(xa), n.ChainOf(code), "", "later 1"),
				n.Acts.Forward(t.Context(), p.Officer(xa), n.ChainOf(code), "", "later 2"))
			p.CarryFrom(xa)
			heals := time.Now().Add(v.cut)
			p.Line = func(peer.Question) (time.Duration, error) {
				if time.Now().Before(heals) {
					return 0, officetest.ErrLine
				}
				return v.answer, nil
			}
			rises(n, kept)
			n.Reach.Heard()
			time.Sleep(v.cut)
			p.Patient = true
			for range 3 {
				p.CarryFrom(huyen)
				time.Sleep(time.Minute)
			}
			if list, _, err := district.Sendings.Unsettled(); err != nil || len(list) > 0 {
				t.Errorf("%d parcels wait for ever: %v", len(list), err)
			}
			if length, forks := n.LengthAt(h.State.Chain); length != before || forks > 0 {
				t.Errorf("%+v: %d events of %d, %d forks", v, length, before, forks)
			}
			p.SameEverywhere(h.State.Chain)
			_, s, err := n.Ledger.ChainHere(h.State.Chain)
			if next, open := s.Open(); err != nil || !open || next.ID == asked.ID || s.Status != dossier.StatusWaiting {
				t.Errorf("%s %v", s.Status, err)
			}
		})
	}
}

// TestWhoWasDealtWithSince: a portal with which the office dealt only after the copy that its disk was put back to. It
// is asked once a neighbour keeps something that is not here, or the guardian has a newer backup, also where the
// office has worked on for weeks and was started again. That happens once: the next start costs a question to each
// neighbour.
func TestWhoWasDealtWithSince(t *testing.T) {
	for _, neighbour := range []bool{true, false} {
		inVirtualTime(t, func(t *testing.T, p *officetest.Province) {
			p.Enrol(moi)
			n, who := p.Offices[xa], p.Citizen("anh")
			own := p.Submit(xa, who)
			kept, copied := backup(n), p.Now
			p.Now = p.Now.Add(time.Hour)
			alias := p.Submit(bien, who)
			p.Carry()
			if neighbour {
				forwards(p, own, "a")
			}
			rises(n, kept)
			settled()
			if !neighbour {
				if n.Regainer.HasTold(replication.Name(bien)) {
					t.Error("every office was asked, without need")
				}
				p.Now = p.Now.Add(30 * 24 * time.Hour)
				forwards(p, own, "b")
				p.Submit(bien, who) // which is a neighbour from now on, and is asked for the time since
				p.Carry()
				rises(n, n.Dir)
				settled()
				must(t, n.Regainer.PutBack(t.Context(), copied), n.Regainer.PutBack(t.Context(), copied))
				settled()
			}
			p.Carry()
			if _, err := n.Desk.Submission(t.Context(), p.Officer(xa), alias); err != nil {
				t.Errorf("what the portal had sent has not come back: %v", err)
			}
			if !n.Regainer.HasTold(replication.Name(moi)) {
				t.Error("not every office was asked")
			}
			rises(n, n.Dir)
			settled()
			if n.Regainer.HasTold(replication.Name(moi)) || !n.Regainer.HasTold(replication.Name(huyen)) {
				t.Error("after the next start every office is asked again, or none")
			}
		})
	}
}

// forwards has the commune accept a submission and ask the district.
func forwards(p *officetest.Province, alias, token string) {
	p.T.Helper()
	n, officer := p.Offices[xa], p.Officer(xa)
	code, err := n.Acts.Accept(p.T.Context(), officer, alias, token)
	must(p.T, err)
	must(p.T, n.Acts.FinishStep(p.T.Context(), officer, n.ChainOf(code), "", token+"1"),
		n.Acts.Forward(p.T.Context(), officer, n.ChainOf(code), "", token+"2"))
	p.Carry()
}

// TestANeighbourThatStartsToo: after a power cut both offices start, and the one that knows more is there some seconds
// later, or dies once more while it tells. Acts wait for it as long as they wait for anybody, and nothing forks.
func TestANeighbourThatStartsToo(t *testing.T) {
	for _, unasked := range []peer.QuestionKind{peer.AskHeld, peer.AskChain} {
		inVirtualTime(t, func(t *testing.T, p *officetest.Province) {
			n, officer := p.Offices[xa], p.Officer(xa)
			chain := n.ChainOf(p.Accepted(p.Submit(xa, p.Citizen("anh"))))
			kept := backup(n)
			must(t, n.Acts.FinishStep(t.Context(), officer, chain, "", "a"),
				n.Acts.Forward(t.Context(), officer, chain, "", "b"))
			p.Carry()
			up := time.Now().Add(3 * time.Second)
			p.Line = func(q peer.Question) (time.Duration, error) {
				if q.Kind == unasked && time.Now().Before(up) {
					return 0, officetest.ErrLine
				}
				return 0, nil
			}
			rises(n, kept)
			err := n.Acts.FinishStep(t.Context(), officer, chain, "", "again")
			if length, forks := n.LengthAt(chain); directory.CodeOf(err) != directory.Conflict ||
				length != 3 || forks > 0 {
				t.Errorf("without an answer to question %d: %v, %d events, %d forks", unasked, err, length, forks)
			}
		})
	}
}
