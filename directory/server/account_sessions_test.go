package server_test

import (
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/directory/client"
)

func TestTheRightPasswordWithoutARole(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, _, b := twoOffices(t)
		if a, err := b.signIn("officer", goodSum); !client.IsNoRole(err) || a.ID != "" {
			t.Errorf("the right password: %v, %v", a, err)
		}
		if _, err := b.signIn("officer", "YmFk"); err == nil || client.IsNoRole(err) {
			t.Errorf("a wrong password: %v", err)
		}
	})
}

func TestOtherOfficesLearnOfASignOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, a, b := twoOffices(t)
		ctx, by := t.Context(), a.by("nguyenvana", goodSum)
		before := fine[uint64](t)(b.AccountVersion(ctx, by.Account))
		_, err := a.EndSessions(a.as(by), client.By{Account: by.Account, Verifier: verifierOf("YmFk")})
		denied(t, "without the password", directory.Denied, err)
		fine[[]directory.Account](t)(a.EndSessions(a.as(by), by))
		time.Sleep(time.Second) // until every server knows
		after := fine[uint64](t)(b.AccountVersion(ctx, by.Account))
		ctx = client.WithKnown(ctx, client.Known{})
		if got := fine[directory.Account](t)(b.AccountByID(ctx, by.Account)); after != before+1 || got.Since == 0 {
			t.Errorf("version %d, then %d; sessions hold since %d", before, after, got.Since)
		}
		_, err = b.AccountVersion(ctx, "nobody")
		denied(t, "an id that nobody has", directory.NotFound, err)
	})
}
