package server_test

import (
	"context"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/client"
)

func TestPeopleSignInByTheirNumbers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, _, b := twoOffices(t)
		for _, name := range []string{"056090000001", "0905 000 001"} {
			var params string
			r := b.askByHand(client.Request{Op: client.OpParams, Body: fine[[]byte](t)(cbor.Marshal(name))})
			if err := cbor.Unmarshal(r.Body, &params); err != nil {
				t.Fatal(err)
			}
			entry := client.Entry{SignIn: client.SignIn{Login: name, Verifier: params + goodSum}}
			r = b.askByHand(client.Request{Op: client.OpEnter, Body: fine[[]byte](t)(cbor.Marshal(entry))})
			if r.Failure != nil {
				t.Errorf("%s: %v", name, r.Failure)
			}
		}
	})
}

func TestEveryTryAtASharedTelephoneCounts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, a, _ := twoOffices(t)
		second := citizen("second")
		second.Phone, second.Verifier = "0905000001", verifierOf("bmV3")
		fine[directory.Account](t)(a.Register(t.Context(), second))
		time.Sleep(time.Second) // until every server knows
		derive := func(_ context.Context, params string) (string, error) { return params + "bmV3", nil }
		var err error
		for i := 0; i < 60 && err == nil; i++ {
			_, err = a.Enter(t.Context(), second.Phone, client.Device{}, derive)
		}
		denied(t, "sixty tries", directory.Exhausted, err)
		a.by("056090000001", goodSum)
	})
}
