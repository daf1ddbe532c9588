package server_test

import (
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/wire"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
)

func TestOlderNodesGetAccountsWithoutProofs(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, a, b := twoOffices(t)
		by := a.by("nguyenvana", goodSum)
		fine[[]directory.Account](t)(a.Change(t.Context(), by, &command.ProveIdentity{
			ID: by.Account, Way: directory.ByNational, Identity: "056090000001", Name: "Nguyễn Văn A",
		}))
		time.Sleep(time.Second) // until every server knows
		found := fine[[]directory.Account](t)(b.Find(t.Context(), "056090000001"))
		if len(found) != 1 || !found[0].Proved() || found[0].Verifier != "" {
			t.Fatalf("found %v", found)
		}
		for op, question := range map[client.Op]any{
			client.OpPerson: by.Account,
			client.OpEnter:  client.Entry{SignIn: client.SignIn{Login: "nguyenvana", Verifier: by.Verifier}},
		} {
			var got directory.Account
			r := b.askByHand(client.Request{Op: op, Body: fine[[]byte](t)(wire.Marshal(question))})
			if err := wire.Unmarshal(r.Body, &got); err != nil || got.HasProofs() {
				t.Errorf("operation %d: %+v, %v", op, got.Proofs, err)
			}
		}
	})
}
