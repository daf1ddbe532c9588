package intake_test

import (
	"errors"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/account/session"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
)

// TestFactorsAreGoodOnce: whoever comes at once with the same code, one is let in; a power cut does not make it good
// again. A copied key and a used recovery code prove nothing.
func TestFactorsAreGoodOnce(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	secret := session.NewSecret()
	codes, hashes := session.NewRecovery("id-cb")
	a := p.Staff("cb", xa, directory.DeskOfficer)
	a.Factors = []directory.Factor{
		{ID: "f1", Kind: directory.TOTP, Secret: secret, Label: "Điện thoại"},
		{ID: "k1", Kind: directory.WebAuthn, Credential: []byte("c"), PublicKey: []byte("p"), RP: "xa", SignCount: 7},
	}
	a.Recovery = hashes
	code, err := totp.GenerateCode(strings.ReplaceAll(session.SecretText(secret), " ", ""), p.Now)
	must(t, err)
	var let atomic.Int32
	var group sync.WaitGroup
	for range 8 {
		group.Go(func() {
			if ok, err := n.SignIns.ShowCode(ctx, a, code); ok && err == nil {
				let.Add(1)
			}
		})
	}
	group.Wait()
	if let.Load() != 1 {
		t.Errorf("%d were let in with one code", let.Load())
	}
	for count, want := range map[uint32]bool{7: false, 6: false, 0: false} {
		if ok, err := n.SignIns.ShowKey(ctx, a, "k1", count); err != nil || ok != want {
			t.Errorf("count %d: %t, %v", count, ok, err)
		}
	}
	if ok, _ := n.SignIns.ShowKey(ctx, a, "k1", 8); !ok {
		t.Error("the key itself was refused")
	}
	if ok, _ := n.SignIns.ShowKey(ctx, a, "f1", 9); ok {
		t.Error("an authenticator passed for a key")
	}
	if ok, _ := n.SignIns.ShowRecovery(ctx, a, codes[0]); !ok {
		t.Error("a recovery code was refused")
	}
	n.Close()
	n.Open(xa)
	if ok, _ := n.SignIns.ShowCode(ctx, a, code); ok {
		t.Error("a code is good again after a power cut")
	}
	if ok, _ := n.SignIns.ShowKey(ctx, a, "k1", 8); ok {
		t.Error("a count is forgotten")
	}
	if ok, _ := n.SignIns.ShowRecovery(ctx, a, codes[0]); ok {
		t.Error("a recovery code is good again")
	}
	views, left, err := n.SignIns.Factors(a)
	if err != nil || left != session.RecoveryCodes-1 || len(views) != 2 || views[0].Used.IsZero() {
		t.Errorf("%+v, %d left, %v", views, left, err)
	}
}

// TestSessionsEnd: one by one, all of them, and with a change of the password.
func TestSessionsEnd(t *testing.T) {
	p := officetest.NewProvince(t)
	ctx, n := t.Context(), p.Offices[xa]
	a := directory.Account{ID: "a1"}
	in := func(nonce byte) session.Session {
		s := session.Session{
			Account: "a1", Nonce: [8]byte{nonce}, Issued: p.Now.Unix(), Expires: p.Now.Add(time.Hour).Unix(),
		}
		must(t, n.SignIns.SignedIn(ctx, a, s, account.Origin{Agent: "Firefox", Place: "10.0.0.1"}))
		return s
	}
	one, two := in(1), in(2)
	must(t, n.SignIns.End(ctx, "a1", account.SignInID(one)))
	must(t, n.SignIns.End(ctx, "a2", account.SignInID(two)))
	if !n.SignIns.Over(a, one) || n.SignIns.Over(a, two) {
		t.Error("the wrong one has ended")
	}
	list, err := n.SignIns.List(a)
	if err != nil || len(list) != 1 || list[0].ID != account.SignInID(two) {
		t.Errorf("%+v, %v", list, err)
	}
	elsewhere := session.Session{Account: "a1", Nonce: [8]byte{9}, Issued: p.Now.Unix() - 1, Expires: two.Expires}
	must(t, n.SignIns.EndAll(ctx, "a1"))
	if !n.SignIns.Over(a, two) || !n.SignIns.Over(a, elsewhere) {
		t.Error("one goes on")
	}
	three := in(3)
	if n.SignIns.Over(a, three) {
		t.Error("the next one is over already")
	}
	a.Since = p.Now.Unix() + 1
	if !n.SignIns.Over(a, three) {
		t.Error("it outlives the password")
	}
	const maxSignIns = 20
	for i := range 3 * maxSignIns {
		in(byte(10 + i))
	}
	if a.Since = 0; !n.SignIns.Over(a, one) {
		t.Error("an ended session is back once it has left the list")
	}

	const signInsKey = 3
	var stored map[int]cbor.Raw
	var kept []cbor.Raw
	must(t, n.Store.View(func(tx *store.Tx) error {
		row, _, err := tx.Get("standing/a1")
		return errors.Join(err, cbor.Unmarshal(row, &stored))
	}))
	must(t, cbor.Unmarshal(stored[signInsKey], &kept))
	if len(kept) > maxSignIns {
		t.Errorf("%d are kept", len(kept))
	}
}
