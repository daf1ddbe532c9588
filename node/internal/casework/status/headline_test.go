package status_test

import (
	"testing"
	"time"

	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/internal/casework/headline"
	"motcua/node/internal/casework/status"
	"motcua/node/sheet"
	"motcua/node/text"
)

func TestTheHeadlineOfASheet(t *testing.T) {
	const approved, rejected = dossier.Approved, dossier.Rejected
	owes := &dossier.Bill{Said: true, Items: []dossier.Charge{{Amount: 40_000}}}
	now := time.Date(2027, 1, 5, 3, 0, 0, 0, time.UTC)
	tomorrow := sheet.SecondsOf(now.AddDate(0, 0, 1))

	twoParts := []sheet.Part{{Part: dossier.Part{Step: "birth", Ready: true}}, {Part: dossier.Part{Step: "card"}}}
	rejects := func(step string) []sheet.Event {
		return []sheet.Event{{Kind: act.Decided, StepID: step, Outcome: rejected}}
	}
	amended := func(corrected bool) []sheet.File {
		return []sheet.File{{Amended: dossier.Amendment{At: 1, Corrected: corrected}}}
	}
	posted := func(post status.Post) *status.Summary {
		return &status.Summary{Phase: status.Returned, Code: dossier.StatusReturned, Post: post}
	}

	for name, c := range map[string]struct {
		sheet sheet.Sheet
		want  headline.Kind
	}{
		"at another office":   {sheet.Sheet{Status: "waiting", Due: tomorrow}, headline.InProgress},
		"owes":                {sheet.Sheet{Status: "accepted", Due: tomorrow, Bill: owes}, headline.Pay},
		"asked, and owes":     {sheet.Sheet{Status: "supplement", Due: tomorrow, Bill: owes}, headline.Send},
		"approved, unsigned":  {sheet.Sheet{Status: "decided", Due: tomorrow, Outcome: approved}, headline.InProgress},
		"rejected, unsigned":  {sheet.Sheet{Status: "decided", Outcome: rejected, Bill: owes}, headline.InProgress},
		"granted, and owes":   {sheet.Sheet{Status: "done", Outcome: approved, Bill: owes}, headline.Pay},
		"rejected, and owes":  {sheet.Sheet{Status: "done", Outcome: rejected, Bill: owes}, headline.NotGranted},
		"not known, and owes": {sheet.Sheet{Status: "done", Bill: owes}, headline.Result},
		"refused at intake":   {sheet.Sheet{Status: "refused", Bill: owes}, headline.NotAccepted},

		"one part rejected": {
			sheet.Sheet{Status: "done", Outcome: approved, Parts: twoParts, History: rejects("card")},
			headline.PartlyGranted,
		},
		"the only result is a notice": {
			sheet.Sheet{Status: "done", Outcome: rejected, Parts: twoParts, History: rejects("birth")},
			headline.NotGranted,
		},
		"recalled after the return": {
			sheet.Sheet{Status: "returned", Returned: 1, Outcome: approved, Results: amended(false)}, headline.Recalled,
		},
		"corrected after the return": {
			sheet.Sheet{Status: "returned", Returned: 1, Outcome: approved, Results: amended(true)}, headline.Granted,
		},
		"in the post": {sheet.Sheet{Exact: posted(status.InThePost), Outcome: approved}, headline.Granted},
		"came back":   {sheet.Sheet{Exact: posted(status.CameBack), Outcome: approved}, headline.Undelivered},
		"lost":        {sheet.Sheet{Exact: posted("lost"), Outcome: approved}, headline.Undelivered},
	} {
		got := headline.Of(headline.FactsOf(&c.sheet), now)
		if got.Kind != c.want {
			t.Errorf("%s: kind = %d (%s), want %d", name, got.Kind, got.In(text.EN), c.want)
		}
		if (got.Tone == text.Good) != (c.want == headline.Granted) {
			t.Errorf("%s: tone = %s, and only a grant is green", name, got.Tone)
		}
	}
}
