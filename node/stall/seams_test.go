package stall

import (
	"testing"

	"motcua/crypto/digest"
	"motcua/node/act"
	"motcua/node/dossier"
)

// past is a dossier that has passed its first points in its first minute.
func past(t *testing.T, n int) *life {
	l := &life{world: newWorld(t)}
	for _, p := range points[:n] {
		p.next(l)
	}
	return l
}

// wantWait fails unless the root has one wait, of a kind, which is raised from a minute on.
func (l *life) wantWait(t *testing.T, k Kind, minute int) {
	t.Helper()
	got := l.ladder.OfChain(l.root, l.plan.Asked(l.root), func(digest.Digest) bool { return true })
	if len(got) != 1 || got[0].Kind != k || got[0].Due[Officer] != l.minutes[minute] {
		t.Errorf("%+v, want %s from %d", got, k, l.minutes[minute])
	}
}

func TestACorrectionBuysTheOfficeNoTime(t *testing.T) {
	l := past(t, 0)
	l.root.Status, l.root.Submission.At = dossier.StatusSubmitted, l.minutes[0]
	l.root.Supplements = []dossier.Supplement{{At: l.minutes[10]}, {At: l.minutes[400], Unasked: true}}
	l.wantWait(t, Unaccepted, 10+480)
}

func TestAStepThatIsTakenBackGetsALittleTime(t *testing.T) {
	l := past(t, 2)
	l.now = 2000
	l.add(dossier.Undo(act.StepUndone, l.root, l.plan, l.by(commune), "check", "Nhầm"))
	l.wantWait(t, Unfinished, 2000+240)
}

func TestAReopenedDossierGetsALittleTime(t *testing.T) {
	l := past(t, 1)
	l.add(dossier.Discontinue(l.root, l.plan, l.by(commune), dossier.Duplicate, "Trùng"))
	l.now = 9000
	l.add(dossier.Reopen(l.root, l.plan, l.by(commune), dossier.Reopened{Reason: "Nhầm", Due: l.root.Due}, nil, nil))
	l.wantWait(t, Unfinished, 9000+240)
}

func TestAStopThatNobodyConfirmsIsRaised(t *testing.T) {
	l := past(t, 3)
	l.now = 100
	l.add(dossier.Discontinue(l.root, l.plan, l.by(commune), dossier.Duplicate, "Trùng"))
	l.wantWait(t, Unstopped, 100+240)
}

func TestAnOpinionDoesNotBeginACheckAnew(t *testing.T) {
	l := past(t, 1)
	l.root.Referrals = []dossier.Referral{{At: l.minutes[5], ClosedAt: l.minutes[300]}}
	l.wantWait(t, Unfinished, 240)
}
