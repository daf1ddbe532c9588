package stall

import (
	"testing"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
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
	l.wantWaitOf(t, l.root, k, minute)
}

// wantWaitOf is wantWait for any chain.
func (l *life) wantWaitOf(t *testing.T, s dossier.State, k Kind, minute int) {
	t.Helper()
	got := l.ladder.OfChain(s, l.plan.Asked(s), func(digest.Digest) bool { return true })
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
	l.add(dossier.Undo(action.StepUndone, l.root, l.plan, l.by(commune), "check", "Nhầm"))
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

func TestADecisionGetsItsTimeFromTheLastOpinion(t *testing.T) {
	l := past(t, 6)
	l.plan.Procedure.Route[2].Budget = 1
	l.root.Children = append(l.root.Children, dossier.Child{Question: "Ý kiến?", Noted: true, NotedAt: l.minutes[300]})
	l.wantWait(t, Unfinished, 300+120)
}

func TestAReportGetsItsTimeFromTheLastOpinion(t *testing.T) {
	l := past(t, 5)
	l.child.First = "check" // the district has done both checks
	l.child.Referrals = []dossier.Referral{{At: l.minutes[5], ClosedAt: l.minutes[300]}}
	l.wantWaitOf(t, l.child, Unsent, 300+240)
}

func TestAConsultedOfficeHasUntilTheDateOfTheQuestion(t *testing.T) {
	l := past(t, 4)
	l.child.Question = "Ý kiến?"
	l.wantWaitOf(t, l.child, Unanswered, l.partDue)
}

func TestSilenceThatIsConsentIsNotEscalated(t *testing.T) {
	l := past(t, 1)
	l.root.Children = []dossier.Child{{To: district, Question: "Ý kiến?", At: l.minutes[5], Silence: "Điều 1"}}
	l.wantWait(t, Unfinished, 240)
}

func TestASilentTaxOfficeIsEscalatedWhileTheClockStands(t *testing.T) {
	l := past(t, 1)
	letter := dossier.Letter{Body: "Thuế", Due: l.minutes[900] / 1000}
	l.root.Referrals = []dossier.Referral{{Letter: letter, Duty: true, At: l.minutes[5]}}
	l.wantWait(t, Unanswered, 900)
}

func TestAnUnsignedResultIsEscalatedWhenItHoldsUpTheReturn(t *testing.T) {
	l := past(t, 6)
	l.root.Issues = []dossier.Issue{{Unsigned: true}}
	l.wantWait(t, Unfinished, l.due)

	l.root.Done, l.root.DoneAt = "decide", l.minutes[100]
	l.wantWait(t, Unfinished, 100+240)

	// Nobody has to sign a result that was recalled.
	l.root.Issues[0].Amended = dossier.Amendment{At: l.minutes[200]}
	l.wantWait(t, Unfinished, l.due)
}
