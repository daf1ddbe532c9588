package remotesign

import (
	"context"
	"crypto"
	"crypto/rsa"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
	"net/http"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"motcua/node/base/probe"
	"motcua/node/testkit/mock/signmock"
	"motcua/node/testkit/mock/trustmock"
)

const subscriber = "056080001234"

var rsaKey = sync.OnceValue(trustmock.RSA)

type bench struct {
	*signmock.Phone
	name    string
	account Account
}

func (b bench) service() Service {
	if b.name == "MySign" {
		return MySign{b.account}
	}
	return SmartCA{b.account}
}

// withBoth runs a test for each service, in virtual time.
func withBoth(t *testing.T, test func(*testing.T, bench)) {
	for name, path := range map[string]string{"SmartCA": signmock.SmartCAPath, "MySign": signmock.MySignPath} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				key := trustmock.NewAuthority(trustmock.ECDSA(), time.Now).Issue("Đinh Quang Vinh", rsaKey())
				phone := &signmock.Phone{Now: time.Now, Keys: map[string]*trustmock.Key{subscriber: key}}
				test(t, bench{phone, name, Account{
					URL: "http://127.0.0.1" + path, Client: signmock.Client, Secret: signmock.Secret,
					Profile: signmock.Profile, Transport: signmock.Transport{Handler: phone},
				}})
			})
		})
	}
}

func (b bench) ask(t *testing.T, n int) (Request, Transaction) {
	t.Helper()
	keys, err := b.service().Credentials(t.Context(), subscriber)
	if err != nil || len(keys) != 1 || len(keys[0].Chain) != 2 {
		t.Fatal(keys, err)
	}
	r := Request{Subscriber: subscriber, Credential: keys[0].ID, Description: `Ký "đơn" <1> - mã 0042`}
	for i := range n {
		digest := sha256.Sum256([]byte{byte(i)})
		r.Documents = append(r.Documents, Document{strings.Repeat("Hồ sơ H32.22327/", 9), digest[:]})
	}
	transaction, err := b.service().Ask(t.Context(), r)
	if err != nil {
		t.Fatal(err)
	}
	return r, transaction
}

func TestOneConfirmationSignsSixty(t *testing.T) {
	withBoth(t, func(t *testing.T, b bench) {
		r, transaction := b.ask(t, 60)
		if got, err := transaction(t.Context()); got != nil || err != nil {
			t.Fatal("before the confirmation:", got, err)
		}
		want := map[string]string{"SmartCA": r.Description, "MySign": "Ky don 1 - ma 0042"}[b.name]
		if shown := b.Confirm(subscriber); len(shown) != 1 || shown[0] != want {
			t.Errorf("the phone shows %q", shown)
		}
		for _, fault := range []signmock.Fault{signmock.Down, signmock.Busy, signmock.Silent, signmock.LostAnswer} {
			b.SetFault(fault)
			if _, err := transaction(t.Context()); !errors.Is(err, ErrUnreachable) {
				t.Errorf("%s: %v", fault, err)
			}
		}
		b.SetFault(signmock.None)
		b.EndTokens()
		got, err := transaction(t.Context())
		if err != nil || len(got) != 60 {
			t.Fatal(len(got), err)
		}
		for i, d := range r.Documents {
			if rsa.VerifyPKCS1v15(&rsaKey().PublicKey, crypto.SHA256, d.Digest, got[i]) != nil {
				t.Errorf("signature %d is not of its digest", i)
			}
		}
	})
}

func TestDeclinedAndExpired(t *testing.T) {
	withBoth(t, func(t *testing.T, b bench) {
		_, transaction := b.ask(t, 1)
		b.Decline(subscriber)
		if _, err := transaction(t.Context()); !errors.Is(err, ErrDeclined) {
			t.Error(err)
		}
		_, transaction = b.ask(t, 1)
		time.Sleep(time.Hour)
		if _, err := transaction(t.Context()); !errors.Is(err, ErrExpired) {
			t.Error(err)
		}
	})
}

func TestProbe(t *testing.T) {
	withBoth(t, func(t *testing.T, b bench) {
		for _, c := range []struct {
			fault        signmock.Fault
			secret, user string
			want         probe.Verdict
			says         string
		}{
			{signmock.None, signmock.Secret, subscriber, probe.Agrees, "1"},
			{signmock.None, "another secret", subscriber, probe.Differs, "refuses"},
			{signmock.Under200, "another secret", subscriber, probe.Differs, "refuses"},
			{signmock.None, signmock.Secret, subscriber + "9", probe.Differs, "refuses"},
			{signmock.OtherFormat, signmock.Secret, subscriber, probe.Differs, "another format"},
			{signmock.Silent, signmock.Secret, subscriber, probe.Silent, "does not answer"},
			{signmock.None, signmock.Secret, "", probe.Untried, "No official"},
		} {
			b.SetFault(c.fault)
			b.account.Secret = c.secret
			found := Probe(t.Context(), b.service(), c.user)
			if found[0].Verdict != c.want || !strings.Contains(found[0].Says, c.says) {
				t.Errorf("%+v: %+v", c, found[0])
			}
			for _, private := range []string{c.secret, subscriber, "Vinh"} {
				if strings.Contains(fmt.Sprint(found), private) {
					t.Errorf("%+v names %q", found, private)
				}
			}
		}
		if shown := b.Confirm(subscriber); shown != nil {
			t.Errorf("a phone has rung: %q", shown)
		}
	})
}

// FuzzAnswers holds that no answer gives fewer or more signatures than were asked for.
func FuzzAnswers(f *testing.F) {
	f.Add(`{"access_token":"a","status":1,"signatures":["AA==","?"]}`)
	f.Add(`{"status_code":"200","data":{"signatures":[{"doc_id":"a","signature_value":"AA=="}],"user_certificates":[{}]}}`)
	f.Add(`[{"credential_id":"a","cert":{"certificates":[]}}]`)
	f.Fuzz(func(t *testing.T, body string) {
		a := Account{URL: "http://127.0.0.1", Transport: signmock.Transport{
			Handler: http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) { w.Write([]byte(body)) }),
		}}
		ctx := context.Background()
		Probe(ctx, SmartCA{a}, "1")
		Probe(ctx, MySign{a}, "1")
		smart, _ := SmartCA{a}.status(ctx, "t", []string{"a", "b"})
		my, _ := (&mySession{Account: a, token: "t"}).status(ctx, "t", 2)
		if smart != nil && len(smart) != 2 || my != nil && len(my) != 2 {
			t.Error(smart, my)
		}
	})
}

func TestSmartCAOffersOnlyValidCertificates(t *testing.T) {
	key := trustmock.NewAuthority(trustmock.ECDSA(), time.Now).Issue("Đinh Quang Vinh", trustmock.ECDSA())
	service := http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		fmt.Fprintf(w, `{"status_code": 200, "data": {"user_certificates": [
			{"serial_number": "1", "cert_status_code": "REVOKED", "cert_data": %[1]q},
			{"serial_number": "2", "cert_status_code": "VALID", "cert_data": %[1]q}]}}`,
			base64.StdEncoding.EncodeToString(key.Chain[0].Raw))
	})
	s := SmartCA{Account{URL: "http://127.0.0.1", Transport: signmock.Transport{Handler: service}}}
	got, err := s.Credentials(t.Context(), subscriber)
	if err != nil || len(got) != 1 || got[0].ID != "2" {
		t.Errorf("credentials = %v, %v; want the second alone", got, err)
	}
}
