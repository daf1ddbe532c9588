package web

import (
	"testing"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/casework/query"
	"motcua/node/dossier/overview"
	"motcua/node/web/present"
	"motcua/node/web/site"
)

func TestAnAskedOfficesDateIsNotExplainedByTheDossiers(t *testing.T) {
	first := time.Unix(1_800_000_000, 0)
	later := first.AddDate(0, 0, 7)
	c := &site.Request{Lang: i18n.EN, Now: func() time.Time { return first }}

	v := query.Dossier{IsChild: true, Moves: []overview.Move{{At: first, Was: first, Due: later, Reason: "storm"}},
		Arrived: 1}
	v.Explanation.Due = first

	v.Due = overview.SecondsOf(first.AddDate(0, 0, -3))
	if got := present.DueOf(c, v).Lines; len(got) != 0 {
		t.Errorf("a date of its own is explained by %q", got)
	}

	v.Due = overview.SecondsOf(later)
	if got := present.DueMoves(c.Lang, v); len(got) != 2 {
		t.Errorf("the dossier's date is explained by %q, want the arrival and the extension", got)
	}
}

func TestARequestStaysDueWhileTheApplicantIsAsked(t *testing.T) {
	now := time.Unix(1_800_000_000, 0)
	c := &site.Request{Lang: i18n.EN, Now: func() time.Time { return now }}

	v := query.Dossier{IsChild: true,
		Accepted: 1}
	v.Ask.ID[0] = 1
	v.Due = overview.SecondsOf(now.AddDate(0, 0, 3))

	if present.DueOf(c, v) == nil {
		t.Error("the request has no due date")
	}
	if got := present.WantedOf(c, v).Clock; got != "" {
		t.Errorf("the asked office reads %q", got)
	}
}
