package status_test

import (
	"testing"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/headline"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
)

func TestTheHeadlineOfASheet(t *testing.T) {
	const approved, rejected = dossier.Approved, dossier.Rejected
	owes := &dossier.Bill{Said: true, Items: []dossier.Charge{{Amount: 40_000}}}
	now := time.Date(2027, 1, 5, 3, 0, 0, 0, time.UTC)
	tomorrow := overview.SecondsOf(now.AddDate(0, 0, 1))

	twoParts := []overview.Part{{Part: dossier.Part{Step: "birth", Ready: true}}, {Part: dossier.Part{Step: "card"}}}
	rejects := func(step string) []overview.Event {
		return []overview.Event{{Kind: action.Decided, StepID: step, Outcome: rejected}}
	}
	amended := func(corrected bool) []overview.File {
		return []overview.File{{Amended: dossier.Amendment{At: 1, Corrected: corrected}}}
	}
	posted := func(post status.Post) *status.Summary {
		return &status.Summary{Phase: status.Returned, Code: dossier.StatusReturned, Post: post}
	}

	for name, c := range map[string]struct {
		sheet overview.Overview
		want  headline.Kind
	}{
		"at another office":   {overview.Overview{Status: "waiting", Due: tomorrow}, headline.InProgress},
		"owes":                {overview.Overview{Status: "accepted", Due: tomorrow, Bill: owes}, headline.Pay},
		"asked, and owes":     {overview.Overview{Status: "supplement", Due: tomorrow, Bill: owes}, headline.Send},
		"approved, unsigned":  {overview.Overview{Status: "decided", Due: tomorrow, Outcome: approved}, headline.InProgress},
		"rejected, unsigned":  {overview.Overview{Status: "decided", Outcome: rejected, Bill: owes}, headline.InProgress},
		"granted, and owes":   {overview.Overview{Status: "done", Outcome: approved, Bill: owes}, headline.Pay},
		"rejected, and owes":  {overview.Overview{Status: "done", Outcome: rejected, Bill: owes}, headline.NotGranted},
		"not known, and owes": {overview.Overview{Status: "done", Bill: owes}, headline.Result},
		"refused at intake":   {overview.Overview{Status: "refused", Bill: owes}, headline.NotAccepted},

		"one part rejected": {
			overview.Overview{Status: "done", Outcome: approved, Parts: twoParts, History: rejects("card")},
			headline.PartlyGranted,
		},
		"the only result is a notice": {
			overview.Overview{Status: "done", Outcome: rejected, Parts: twoParts, History: rejects("birth")},
			headline.NotGranted,
		},
		"recalled after the return": {
			overview.Overview{Status: "returned", Returned: 1, Outcome: approved, Results: amended(false)}, headline.Recalled,
		},
		"corrected after the return": {
			overview.Overview{Status: "returned", Returned: 1, Outcome: approved, Results: amended(true)}, headline.Granted,
		},
		"in the post": {overview.Overview{Exact: posted(status.InThePost), Outcome: approved}, headline.Granted},
		"came back":   {overview.Overview{Exact: posted(status.CameBack), Outcome: approved}, headline.Undelivered},
		"lost":        {overview.Overview{Exact: posted("lost"), Outcome: approved}, headline.Undelivered},
	} {
		got := headline.Of(headline.FactsOf(&c.sheet), now)
		if got.Kind != c.want {
			t.Errorf("%s: kind = %d (%s), want %d", name, got.Kind, got.In(i18n.EN), c.want)
		}
		if (got.Tone == i18n.Good) != (c.want == headline.Granted) {
			t.Errorf("%s: tone = %s, and only a grant is green", name, got.Tone)
		}
	}
}
