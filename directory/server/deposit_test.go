package server_test

import (
	"net/http"
	"testing"
	"testing/synctest"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/server"
)

func TestADepositIsListedToItsOfficeAlone(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := newWorld(t, addrOf)
		w.startAll()
		must[server.Published](w, "dir-1", http.MethodPost, "/publish", publication())
		own := client.Deposits{Client: w.join(commune, 1).Client}
		another := client.Deposits{Client: w.join(other, 2).Client}
		d := directory.Deposit{ID: directory.Tag{7}, Encrypted: make([]byte, directory.MaxDeposit)}
		if err := own.Change(t.Context(), directory.DepositChange{Add: []directory.Deposit{d}}); err != nil {
			t.Fatal(err)
		}
		for asker, want := range map[client.Deposits]int{own: 1, another: 0} {
			page, err := asker.List(t.Context(), directory.DepositQuery{})
			if err != nil || len(page.Deposits) != want {
				t.Errorf("deposits = %d, want %d: %v", len(page.Deposits), want, err)
			}
		}
	})
}
