package intake_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"motcua/directory/client"
	"motcua/node/account"
	"motcua/node/testkit/officetest"
)

// news refuses, or sends one word and breaks off.
type news struct {
	account.Logins
	refuses bool
	ended   bool // by the job, at the word
}

func (n *news) FollowAccounts(ctx context.Context, _ uint64, heard func(client.AccountNews, time.Duration)) error {
	if !n.refuses {
		heard(client.AccountNews{}, 0)
	}
	n.ended = ctx.Err() != nil
	return errors.New("no news")
}

func TestTheNewsJobRecoversWithTheFirstWord(t *testing.T) {
	n := officetest.NewProvince(t).Offices[officetest.Commune]
	source := &news{Logins: n.Accounts.Servers.Logins, refuses: true}
	n.Accounts.Servers.Logins = source
	step := n.Accounts.NewsJobs(func(context.Context) bool { return true })[0].Step
	if _, err := step(t.Context()); err == nil {
		t.Fatal("a refusal is no failure")
	}
	source.refuses = false
	if _, err := step(t.Context()); err != nil || !source.ended {
		t.Errorf("after a failure: error %v, ended %v; want a pass that ends well at once", err, source.ended)
	}
	step(t.Context())
	if source.ended {
		t.Error("the next pass does not follow the news")
	}
}
