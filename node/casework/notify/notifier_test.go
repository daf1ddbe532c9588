package notify

import (
	"testing"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/mail"
)

func TestAResultIsAnnouncedWhenItsSheetIsSigned(t *testing.T) {
	route := []directory.Step{{ID: "decide", Kind: directory.StepDecide}, {ID: "return", Kind: directory.StepReturn}}
	plan := dossier.Plan{Procedure: directory.Procedure{Route: route}, Places: []string{"A", "A"}}
	accepted := dossier.State{Length: 1, Office: "A", Code: "A-1", Status: dossier.StatusAccepted}
	approved := func(status dossier.Status, unsigned bool) dossier.State {
		s := accepted
		s.Status, s.Done, s.Outcome = status, "decide", dossier.Approved
		s.Issues = []dossier.Issue{{Ref: "R", Step: "decide", Unsigned: unsigned}}
		return s
	}
	const decided, returned = dossier.StatusDecided, dossier.StatusReturned

	for name, c := range map[string]struct {
		before, next dossier.State
		kind         action.Kind
		want         mail.News
	}{
		"with a key":    {accepted, approved(decided, false), action.Decided, mail.Ready},
		"without a key": {accepted, approved(decided, true), action.Decided, mail.None},
		"confirmed":     {approved(decided, true), approved(decided, false), action.HandSigned, mail.Ready},
		"scanned later": {approved(decided, false), approved(decided, false), action.HandSigned, mail.None},
		"a replacement": {approved(returned, true), approved(returned, false), action.HandSigned, mail.Ready},
	} {
		if got := newsOf(c.before, c.next, plan, dossier.Event{Kind: c.kind}); got != c.want {
			t.Errorf("%s: news = %v, want %v", name, got, c.want)
		}
	}
}
