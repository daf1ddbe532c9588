package server_test

import (
	"context"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/directory/client"
)

func TestAServerThatCannotKnowSendsNoHeartbeat(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, addrOf)
		w.startAll()
		must[any](w, "dir-1", "POST", "/publish", publication())
		n := w.join(commune, 1)
		ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
		defer cancel()
		var changed []directory.AccountID
		ended := make(chan error)
		go func() {
			ended <- n.FollowAccounts(ctx, 0, func(news client.AccountNews, _ time.Duration) {
				changed = append(changed, news.Changed...)
			})
		}()
		time.Sleep(10 * time.Second)
		a := w.staff("hoa", directory.Grant{Office: commune, Role: directory.DeskOfficer})
		for i, name := range names {
			w.net.Part(addrOf(name), addrOf(names[(i+1)%len(names)]))
		}
		cut := time.Now()
		if err := <-ended; time.Since(cut) > 15*time.Second || !slices.Contains(changed, a.ID) {
			t.Errorf("heard of %v, and for %v after the cut: %v", changed, time.Since(cut), err)
		}
	})
}
