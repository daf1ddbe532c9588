package server_test

import (
	"context"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/server"
)

// Each server in turn is cut off from the other two, while the node still reaches it.
func TestNewsComeFromAServerThatCanKnowThem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		for cut := range names {
			w := newWorld(t, addrOf)
			w.startAll()
			must[any](w, "dir-1", "POST", "/publish", publication())
			n := w.join(commune, 1)
			ctx, cancel := context.WithTimeout(t.Context(), time.Minute)
			var changed []directory.AccountID
			heard := func(news client.AccountNews, _ time.Duration) { changed = append(changed, news.Changed...) }
			var following sync.WaitGroup
			following.Go(func() {
				for ; ctx.Err() == nil; time.Sleep(time.Second) {
					_ = n.FollowAccounts(ctx, 0, heard) // as the node's job does
				}
			})
			time.Sleep(10 * time.Second)
			others := slices.Delete(slices.Clone(names), cut, cut+1)
			for _, name := range others {
				w.net.Part(addrOf(names[cut]), addrOf(name))
			}
			time.Sleep(20 * time.Second)
			a := citizen("hoa")
			must[directory.Account](w, others[0], "POST", "/account", server.AccountRequest{Account: a, Verifier: a.Verifier})
			time.Sleep(5 * time.Second)
			cancel()
			if following.Wait(); !slices.Contains(changed, a.ID) {
				t.Errorf("%s is cut off: the node has heard of %v", names[cut], changed)
			}
		}
	})
}
