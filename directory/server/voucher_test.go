package server_test

import (
	"context"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"net/http"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"golang.org/x/crypto/argon2"

	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/health"
	"motcua/directory/server"
)

const lanPassword, lanNumber = "bien xanh cat trang", "056190000777"

// plainTokens stands in for the national identity: a token is its person's number.
func plainTokens(_ context.Context, _ []byte, t client.Token, _ func() time.Time) (string, string, error) {
	return t.ID, "Lan", nil
}

func cheapVerifier(passes uint32) string {
	sum := argon2.IDKey([]byte(lanPassword), []byte("salt"), passes, 8, 1, 32)
	return fmt.Sprintf("$argon2id$v=19$m=8,t=%d,p=1$c2FsdA$%s", passes, base64.RawStdEncoding.EncodeToString(sum))
}

// vouched is Lan, who has registered and signed in at the first of two offices.
type vouched struct {
	t        *testing.T
	w        *world
	a, b     *node
	by       client.By
	signedIn context.Context
}

func TestTheDirectoryVouches(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, a, b := twoOffices(t)
		lan := citizen("lan")
		lan.Verifier = cheapVerifier(1)
		fine[directory.Account](t)(a.Register(t.Context(), lan))
		claim := client.Claim{Account: lan.ID, Verifier: lan.Verifier, Password: lanPassword}
		signedIn := client.WithVoucher(t.Context(), fine[string](t)(a.Vouch(t.Context(), claim)))

		v := vouched{t, w, a, b, client.By{Account: lan.ID, Verifier: lan.Verifier}, signedIn}
		v.notForAVerifier()
		v.forAPasskey()
		v.forANationalToken()
		v.forAStewardsPassword()
		v.atTheDesk()
		v.untilThePasswordChanges()
	})
}

func TestHealthNamesAnOfficeWithUnusualRequests(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, a, _ := twoOffices(t)
		desk := client.Persons{Client: a.Client}
		w.staff("nam", grantOf(commune, directory.DeskOfficer))
		officer := a.as(a.by("nam", goodSum))
		for i := range directory.ForData.Quota()/2 + 1 {
			fine[[]directory.Account](t)(desk.Declare(officer, directory.ForData, fmt.Sprintf("056091%06d", i)))
			time.Sleep(time.Second)
		}

		var named []directory.OfficeCode
		for _, o := range must[health.Province](w, "dir-1", http.MethodGet, "/health", nil).Offices {
			if slices.ContainsFunc(o.Troubles, func(r health.Rule) bool { return r.Name == "UnusualRequests" }) {
				named = append(named, o.Code)
			}
		}
		if !slices.Equal(named, []directory.OfficeCode{a.office}) {
			t.Errorf("offices with the alarm = %v, want %s", named, a.office)
		}
	})
}

func (v vouched) notForAVerifier() {
	t, ctx, moved := v.t, v.t.Context(), command.Profile{Address: new("Nha Trang")}
	_, err := v.a.Vouch(ctx, client.Claim{Account: v.by.Account, Verifier: v.by.Verifier, Password: v.by.Verifier})
	denied(t, "a voucher for a verifier", directory.Denied, err)
	_, err = v.a.EditAccount(ctx, v.by, moved)
	denied(t, "a change by a verifier", directory.Denied, err)
	_, err = v.a.History(ctx, v.by)
	denied(t, "the history by a verifier", directory.Denied, err)
	_, err = v.a.Mine(ctx, v.by.Account)
	denied(t, "dossiers by an id", directory.Denied, err)

	_, err = v.b.EditAccount(v.signedIn, v.by, moved)
	denied(t, "a change by a visitor's voucher", directory.Denied, err)
	_, err = v.b.Mine(v.signedIn, "c-nguyenvana")
	denied(t, "another's dossiers", directory.Denied, err)

	fine[[]directory.Track](t)(v.b.Mine(v.signedIn, v.by.Account))
	fine[[]directory.Change](t)(v.a.History(v.signedIn, v.by))
	fine[[]directory.Account](t)(v.a.EditAccount(v.signedIn, v.by, moved))

	costly := citizen("costly")
	costly.Verifier = cheapVerifier(4)
	fine[directory.Account](t)(v.a.Register(ctx, costly))
	_, err = v.a.Vouch(ctx, client.Claim{Account: costly.ID, Verifier: costly.Verifier, Password: lanPassword})
	denied(t, "a costly verifier", directory.Denied, err)
}

// passkeyClaim answers the first office's challenge.
func (v vouched) passkeyClaim(key ed25519.PrivateKey, flags byte, age time.Duration) client.Claim {
	text := base64.RawURLEncoding.EncodeToString
	p := client.Passkey{Random: "random", Asked: time.Now().Add(-age).Unix()}
	asked := fmt.Appendf(nil, `{"type":"webauthn.get","challenge":%q}`, text(p.Challenge(v.a.office)))
	host, sum := sha256.Sum256([]byte("localhost")), sha256.Sum256(asked)
	device := append(host[:], flags, 0, 0, 0, 0)
	p.Answer = fmt.Sprintf(`{"id":"a2V5","rawId":"a2V5","type":"public-key","response":`+
		`{"clientDataJSON":%q,"authenticatorData":%q,"signature":%q}}`,
		text(asked), text(device), text(ed25519.Sign(key, slices.Concat(device, sum[:]))))

	claim := client.Claim{Account: v.by.Account, Passkey: &p}
	claim.Nonce, _ = claim.FixedNonce()
	return claim
}

func (v vouched) forAPasskey() {
	const present, verified = 0x01, 0x05
	t, ctx := v.t, v.t.Context()
	public, key, _ := ed25519.GenerateKey(nil)
	_, other, _ := ed25519.GenerateKey(nil)
	add := &command.ChangeAccess{ID: v.by.Account, Add: &directory.Factor{
		ID: "key", Kind: directory.WebAuthn, Credential: []byte("key"), RP: "localhost",
		PublicKey: append([]byte{0xa4, 1, 1, 3, 0x27, 0x20, 6, 0x21, 0x58, 32}, public...), // COSE, Ed25519
	}}
	fine[[]directory.Account](t)(v.a.Change(v.signedIn, v.by, add))

	claim := v.passkeyClaim(key, verified, 0)
	byPasskey := client.WithVoucher(ctx, fine[string](t)(v.a.Vouch(ctx, claim)))
	_, err := v.a.ChangePassword(byPasskey, v.by, cheapVerifier(2))
	denied(t, "a password after a passkey", directory.Denied, err)
	_, err = v.b.Vouch(ctx, claim)
	denied(t, "an answer for another office", directory.Denied, err)

	claim.Nonce[0]++
	for name, c := range map[string]client.Claim{
		"a second session":   claim,
		"another key":        v.passkeyClaim(other, verified, 0),
		"an unverified user": v.passkeyClaim(key, present, 0),
		"an old challenge":   v.passkeyClaim(key, verified, time.Hour),
	} {
		_, err := v.a.Vouch(ctx, c)
		denied(t, name, directory.Denied, err)
	}
	fine[[]directory.Account](t)(v.b.Change(byPasskey, v.by, &command.ChangeAccess{ID: v.by.Account, Remove: "key"}))
}

func (v vouched) forANationalToken() {
	t, ctx := v.t, v.t.Context()
	token := &client.Token{ID: lanNumber, Secret: string(v.a.office) + "/random"}
	prove := func(token *client.Token, number string) error {
		cmd := &command.ProveIdentity{ID: v.by.Account, Way: directory.ByNational, Identity: number, Name: "Lan"}
		_, err := v.a.Change(client.WithToken(v.signedIn, token), v.by, cmd)
		return err
	}
	denied(t, "a service that the province has not named", directory.Denied, prove(token, lanNumber))

	named := server.Publication{Annexes: []directory.Annex{{Name: directory.IdentityAnnex, Body: []byte("[]")}}}
	must[server.Published](v.w, "dir-1", http.MethodPost, "/publish", named)
	time.Sleep(time.Second) // until every server knows
	denied(t, "a proof without a token", directory.Denied, prove(nil, lanNumber))
	denied(t, "another's number", directory.Denied, prove(token, "056190000778"))
	if err := prove(token, lanNumber); err != nil {
		t.Fatal(err)
	}

	claim := client.Claim{Account: v.by.Account, Token: token}
	claim.Nonce, _ = claim.FixedNonce()
	fine[string](t)(v.a.Vouch(ctx, claim))
	_, err := v.b.Vouch(ctx, claim)
	denied(t, "another office's token", directory.Denied, err)

	recovery := command.Recover{ID: v.by.Account, Way: directory.ByNational, Shown: lanNumber, Verifier: v.by.Verifier}
	_, err = v.b.Recover(ctx, recovery)
	denied(t, "a recovery without a token", directory.Denied, err)
}

func (v vouched) atTheDesk() {
	t, ctx := v.t, v.t.Context()
	named := func(name string) context.Context { return client.WithKnown(ctx, client.Known{Name: name}) }
	token := func(number string) context.Context {
		return client.WithToken(named("Mai"), &client.Token{ID: number, Secret: string(v.b.office) + "/random"})
	}
	for _, search := range []struct {
		with string
		ctx  context.Context
		want int
	}{
		{"the name as people type it", named(" LÀN "), 1},
		{"another name", named("Mai"), 0},
		{"the number's national token", token(lanNumber), 1},
		{"another's token", token("056190000778"), 0},
	} {
		if found := fine[[]directory.Account](t)(v.b.Find(search.ctx, lanNumber)); len(found) != search.want {
			t.Errorf("a search with %s finds %d accounts, want %d", search.with, len(found), search.want)
		}
	}

	_, err := v.b.AccountByID(ctx, v.by.Account)
	denied(t, "an account for an older node", directory.Denied, err)
	if a := fine[directory.Account](t)(v.b.AccountByID(named("Lan"), v.by.Account)); a.Name+a.Identity != "" {
		t.Errorf("id and name give %q, %q", a.Name, a.Identity)
	}
}

func (v vouched) forAStewardsPassword() {
	t, ctx := v.t, v.t.Context()
	a := citizen("operator")
	a.Kind, a.Verifier = directory.Staff, cheapVerifier(1)
	a.Grants = []directory.Grant{{Office: v.a.office, Role: directory.Operator}}
	must[directory.Account](v.w, "dir-1", http.MethodPost, "/account",
		server.AccountRequest{Account: a, Verifier: a.Verifier})

	claim := client.Claim{Account: a.ID, Verifier: a.Verifier, Password: lanPassword}
	signedIn := client.WithVoucher(ctx, fine[string](t)(v.a.Vouch(ctx, claim)))
	factor := directory.Factor{ID: "phone", Kind: directory.TOTP, Secret: make([]byte, 20)}
	fine[[]directory.Account](t)(v.a.AddFactor(signedIn, client.By{Account: a.ID, Verifier: a.Verifier}, factor, nil))

	denied(t, "the console by a verifier", directory.Denied, v.a.AsSteward(a).Get(ctx, "/tokens", nil))
	if err := v.a.AsSteward(a).Get(signedIn, "/tokens", nil); err != nil {
		t.Errorf("the console by a voucher: %v", err)
	}
}

func (v vouched) untilThePasswordChanges() {
	fine[[]directory.Account](v.t)(v.a.ChangePassword(v.signedIn, v.by, cheapVerifier(2)))
	_, err := v.a.Mine(v.signedIn, v.by.Account)
	denied(v.t, "a voucher from before", directory.Denied, err)
}

// Release 0.7 reads the annex, and would stop demanding vouchers.
func TestVouchersCannotBeTurnedOff(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := found(t, 1)
		own := server.Publication{Annexes: []directory.Annex{{Name: directory.StrictAnnex, Body: []byte("0")}}}
		_, status, _ := askAdmin[server.Published](w, "dir-1", http.MethodPost, "/publish", own)
		if status == http.StatusOK {
			t.Error("the switch can be published")
		}
	})
}
