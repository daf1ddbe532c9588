package server_test

import (
	"bytes"
	"context"
	"log/slog"
	"net/http"
	"net/url"
	"regexp"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/directory/command"
	"motcua/directory/server"
)

// by is somebody who signed in at a node.
func (n *node) by(login, sum string) client.By {
	n.w.t.Helper()
	a, err := n.signIn(login, sum)
	if err != nil {
		n.w.t.Fatal(err)
	}
	return client.By{Account: a.ID, Verifier: a.Verifier}
}

// as is the context of a person's requests at a node. Its voucher is signed here, because these verifiers have no
// password.
func (n *node) as(by client.By) context.Context {
	t := n.w.t
	known := client.WithKnown(t.Context(), client.Known{Verifier: by.Verifier})
	a, _ := n.AccountByID(known, by.Account) // whom the office may not know, the directory refuses
	v := directory.Voucher{
		Account: by.Account, Office: n.office, Issued: n.w.now().Unix(), Since: a.Since, Server: "dir-1",
		Expires: n.w.now().Add(time.Hour).Unix(), Local: a.Kind == directory.Staff, Person: directory.PersonOf(a),
	}
	if a.Kind == directory.Staff {
		v.Person = client.OfficerOf(n.office)
	}
	return client.WithVoucher(t.Context(), fine[string](t)(v.Sign(n.w.ids["dir-1"])))
}

func verifierOf(sum string) string { return "$argon2id$v=19$m=19456,t=2,p=1$c2FsdA$" + sum }

func grantOf(o directory.OfficeCode, r directory.Role) directory.Grant {
	return directory.Grant{Office: o, Role: r}
}

func fine[T any](t *testing.T) func(T, error) T {
	t.Helper()
	return func(v T, err error) T {
		t.Helper()
		if err != nil {
			t.Fatal(err)
		}
		return v
	}
}

func TestAPersonChangesTheOwnAccount(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, a, b := twoOffices(t)
		changed := fine[[]directory.Account](t)
		by := a.by("nguyenvana", goodSum)
		stale := b.by("nguyenvana", goodSum)
		phone := "0905000002"
		if got := changed(a.EditAccount(a.as(by), by, command.Profile{Phone: &phone})); got[0].Phone != phone ||
			got[0].Verifier == "" {
			t.Errorf("edited: %v", got)
		}
		if got := changed(a.ChangePassword(a.as(by), by, verifierOf("bmV3"))); got[0].Verifier != verifierOf("bmV3") ||
			got[0].Since == 0 {
			t.Errorf("changed: %v", got)
		}
		_, err := b.ChangePassword(b.as(stale), stale, verifierOf("bmV3ZXI"))
		denied(t, "an office that was shown the old password", directory.Denied, err)
		_, err = b.signIn("nguyenvana", goodSum)
		denied(t, "the old password", directory.Denied, err)
		by = b.by("nguyenvana", "bmV3")
		lines := fine[[]directory.Change](t)(b.History(b.as(by), by))
		if len(lines) != 3 || lines[0].Act != directory.ActPassword || lines[0].By.Office != commune ||
			lines[2].Act != directory.ActMade {
			t.Errorf("history: %+v", lines)
		}
		_, err = b.History(b.as(stale), stale)
		denied(t, "a history for the old password", directory.Denied, err)
		_, err = b.Disable(b.as(by), by, by.Account, "x")
		denied(t, "a citizen who disables", directory.Denied, err)
	})
}

func TestStaffAndTheirOffice(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, a, b := twoOffices(t)
		ctx, changed := t.Context(), fine[[]directory.Account](t)
		w.staff("nam", grantOf(commune, directory.Signatory))
		w.staff("chief", grantOf(commune, directory.Admin))
		nam, chief := a.by("nam", goodSum), a.by("chief", goodSum)
		totp := directory.Factor{ID: "f", Kind: directory.TOTP, Label: "điện thoại", Secret: bytes.Repeat([]byte{7}, 20)}
		codes := []digest.Digest{directory.RecoveryHash(nam.Account, "A")}
		changed(a.AddFactor(a.as(nam), nam, totp, codes))
		changed(a.UseRecovery(a.as(nam), nam, codes[0]))
		changed(a.NewRecovery(a.as(nam), nam, codes))
		d := directory.Delegation{
			ID: "d", From: nam.Account, To: "c-officer", Grant: grantOf(commune, directory.Signatory), Decision: "QĐ 12",
		}
		d.Grant.Valid = directory.Period{From: "1999-12-01", To: "2000-01-31"}
		if got := changed(a.Delegate(a.as(nam), nam, d)); len(got) != 2 || len(got[1].Acting) != 1 || got[1].Verifier == "" {
			t.Errorf("delegated: %v", got)
		}
		roster := fine[client.Roster](t)(a.Roster(ctx, commune))
		for _, x := range roster.Accounts {
			if x.ID == nam.Account && (len(x.Factors) != 1 || x.Factors[0].Secret == nil || len(x.Given) != 1 ||
				x.Recovery == nil) {
				t.Errorf("the own office has %+v", x.Factors)
			}
		}
		if len(roster.Policy.Needs) != 2 || len(roster.Accounts) != 3 {
			t.Errorf("roster of %d, policy %v", len(roster.Accounts), roster.Policy)
		}
		_, err := b.Roster(ctx, commune)
		denied(t, "the roster of another office", directory.Denied, err)
		self := fine[directory.Account](t)(a.AccountByID(ctx, nam.Account))
		if self.Factors[0].Secret != nil || self.Verifier != "" {
			t.Error("secrets are read by an id")
		}
		changed(a.EndDelegation(a.as(chief), chief, nam.Account, "d", "về"))
		changed(a.RemoveFactor(a.as(nam), nam, "f"))
		changed(a.ChangeGrants(a.as(chief), chief, "c-officer",
			[]directory.Grant{grantOf(commune, directory.Specialist)}, nil, "QĐ 1"))
		_, err = a.ChangeGrants(a.as(chief), chief, chief.Account,
			[]directory.Grant{grantOf(commune, directory.DeskOfficer)}, nil, "")
		denied(t, "an admin who grants itself", directory.Denied, err)
		officer := a.by("officer", goodSum)
		changed(a.Disable(a.as(chief), chief, "c-officer", "nghỉ"))
		_, err = a.EditAccount(a.as(officer), officer, command.Profile{Phone: new(string)})
		denied(t, "somebody disabled", directory.Denied, err)
		changed(a.Enable(a.as(chief), chief, "c-officer", "về"))
	})
}

func TestAResetCodeIsGoodOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, a, b := twoOffices(t)
		ctx := t.Context()
		w.staff("chief", grantOf(commune, directory.Admin))
		chief := a.by("chief", goodSum)
		const code = "ABCD-EFGH-JKMN-PQRS"
		got := fine[[]directory.Account](t)(a.IssueReset(a.as(chief), chief, "", "NguyenVanA", code,
			time.Now().Add(time.Hour).Unix()))
		if got[0].Verifier != "" || got[0].Name == "" {
			t.Errorf("the admin at the desk is given %v", got)
		}
		since := string(directory.DateOf(time.Now()))
		list := must[server.AccountList](w, "dir-2", http.MethodGet,
			"/accounts?resets=1&office="+string(commune)+"&since="+since, nil)
		if len(list.Resets) != 1 || list.Resets[0].Account != got[0].ID || list.Resets[0].By != chief.Account {
			t.Errorf("province IT has the list %+v", list.Resets)
		}
		_, err := b.Reset(ctx, "nguyenvana", client.Device{}, "ABCD-EFGH-JKMN-PQRT", verifierOf("bmV3"))
		denied(t, "a wrong code", directory.Denied, err)
		wrong := err.Error()
		_, err = b.Reset(ctx, "nobody", client.Device{}, code, verifierOf("bmV3"))
		if denied(t, "a login nobody has", directory.Denied, err); err.Error() != wrong {
			t.Errorf("a stranger learns which logins there are: %q, %q", err, wrong)
		}
		if _, err := b.Reset(ctx, "nguyenvana", client.Device{}, "abcd efgh jkmn pqrs", verifierOf("bmV3")); err != nil {
			t.Fatal(err)
		}
		_, err = b.Reset(ctx, "nguyenvana", client.Device{}, code, verifierOf("bmV3"))
		denied(t, "the code again", directory.Denied, err)
		stranger, owner := client.Device{Source: [16]byte{1}}, client.Device{Source: [16]byte{2}}
		for range 60 {
			_, err = b.Reset(ctx, "nguyenvana", stranger, "X", verifierOf("bmV4"))
		}
		denied(t, "sixty codes", directory.Exhausted, err)
		fine[[]directory.Account](t)(a.IssueReset(a.as(chief), chief, "", "NguyenVanA", code,
			time.Now().Add(time.Hour).Unix()))
		if _, err := b.Reset(ctx, "nguyenvana", owner, code, verifierOf("b3du")); err != nil {
			t.Errorf("strangers keep the owner out: %v", err)
		}
		b.by("nguyenvana", "b3du")
	})
}

// logBook keeps all that a program logs.
type logBook struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (l *logBook) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.Write(p)
}

// String is everything written so far. Gossip may still write while its last goroutines end.
func (l *logBook) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.b.String()
}

// logger logs everything, also what is for debugging.
func (l *logBook) logger() *slog.Logger {
	return slog.New(slog.NewTextHandler(l, &slog.HandlerOptions{Level: slog.LevelDebug}))
}

// planted are particulars that must be in no log.
var planted = []string{
	"plantedlogin", "plantedlogin2", "Trần Thị Kín", "056090777777", "0905777777", "kin@planted.vn", "12 Đường Kín",
	"JKMNPQRSTVWXYZ23",
	"JKMN-PQRS-TVWX-YZ23", "cGxhbnRlZA", "khoá kín", "lý do kín",
}

// TestNothingInLogsIdentifiesAPerson makes every operation on accounts, right and wrong, and looks through all that
// the servers and the client log.
func TestNothingInLogsIdentifiesAPerson(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var book logBook
		w := newWorld(t, addrOf)
		w.log = book.logger()
		w.startAll()
		must[server.Published](w, "dir-1", http.MethodPost, "/publish", publication())
		a, _ := w.join(commune, 1), w.join(other, 2)
		a.LogTo(book.logger())
		if _, err := a.Staff(t.Context(), ""); directory.CodeOf(err) != directory.Denied {
			t.Errorf("a node's probe = %v, want a refusal", err)
		}
		if strings.Contains(book.String(), "access outcome=refused") {
			t.Error("a node's probe is logged as a security event")
		}
		everyOperation(t, w, a)
		w.stopAll()
		text := book.String()
		if strings.Count(text, "account=") < 20 {
			t.Errorf("the log says little of accounts: this test reads the wrong one:\n%.2000s", text)
		}
		for _, event := range []string{
			"enrol outcome=ok", "sign_in outcome=failed", "access outcome=refused", "edit_account outcome=ok",
		} {
			line := regexp.MustCompile("msg=security event=" + event + ` account=\S+ office=H\S+ source=\d`)
			if !line.MatchString(text) {
				t.Errorf("the log lacks %s", line)
			}
		}
		for _, p := range planted {
			if i := strings.Index(strings.ToLower(text), strings.ToLower(p)); i >= 0 {
				t.Errorf("%q is in the log: …%s…", p, text[max(0, i-200):min(len(text), i+100)])
			}
		}
	})
}

// everyOperation goes through what offices and province IT may do with accounts, and through refusals of each.
func everyOperation(t *testing.T, w *world, a *node) {
	ctx := t.Context()
	c := citizen("plantedlogin")
	c.ID, c.Name, c.Identity, c.Phone, c.Email, c.Address = "c-p", planted[2], planted[3], planted[4],
		planted[5], planted[6]
	c.Verifier = verifierOf("cGxhbnRlZA")
	fine[directory.Account](t)(a.Register(ctx, c))
	again := c
	again.ID = "c-q"
	if _, err := a.Register(ctx, again); directory.CodeOf(err) != directory.Conflict {
		t.Error(err)
	}
	again.Login = "another"
	if _, err := a.Register(ctx, again); directory.CodeOf(err) != directory.Known {
		t.Error(err)
	}
	w.staff("chief", grantOf(commune, directory.Admin))
	w.staff("nam", grantOf(commune, directory.Signatory))
	p, chief, nam := a.by("plantedlogin", "cGxhbnRlZA"), a.by("chief", goodSum), a.by("nam", goodSum)
	for range 30 {
		a.signIn("plantedlogin", "YmFk")
	}
	login, phone := "plantedlogin2", planted[4]
	bad := "x kin@planted.vn"
	calls := []func() (any, error){
		func() (any, error) { return a.EditAccount(a.as(p), p, command.Profile{Login: &login, Phone: &phone}) },
		func() (any, error) { return a.EditAccount(a.as(p), p, command.Profile{Email: &bad}) },
		func() (any, error) { return a.EditAccount(a.as(nam), nam, command.Profile{Login: &login}) },
		func() (any, error) { return a.ChangePassword(a.as(p), p, verifierOf("cGxhbnRlZA")) },
		func() (any, error) {
			return a.ChangePassword(ctx, client.By{Account: "c-p", Verifier: "plantedlogin"}, verifierOf("x"))
		},
		func() (any, error) {
			return a.AddFactor(a.as(nam), nam, directory.Factor{ID: "f", Kind: directory.TOTP, Label: "khoá kín",
				Secret: []byte("JKMNPQRSTVWXYZ23")}, nil)
		},
		func() (any, error) { return a.RemoveFactor(a.as(nam), nam, "f") },
		func() (any, error) { return a.Disable(a.as(chief), chief, nam.Account, "lý do kín") },
		func() (any, error) { return a.Enable(a.as(chief), chief, nam.Account, "lý do kín") },
		func() (any, error) { return a.Disable(a.as(chief), chief, p.Account, "lý do kín") },
		func() (any, error) {
			return a.IssueReset(a.as(chief), chief, "", "plantedlogin2", "JKMN-PQRS-TVWX-YZ23",
				time.Now().Add(time.Hour).Unix())
		},
		func() (any, error) {
			return a.Reset(ctx, "plantedlogin2", client.Device{}, "JKMN-PQRS-TVWX-YZ99", verifierOf("cGxhbnRlZA"))
		},
		func() (any, error) {
			return a.Reset(ctx, "plantedlogin2", client.Device{}, "JKMN-PQRS-TVWX-YZ23", verifierOf("cGxhbnRlZA"))
		},
		func() (any, error) { return a.AccountByID(ctx, p.Account) },
		func() (any, error) { return a.History(a.as(p), p) },
		func() (any, error) { return a.Staff(ctx, commune) },
	}
	for _, call := range calls {
		call() // some are refused, which is logged too
	}
	byProvince(w)
}

// byProvince goes through the admin handler.
func byProvince(w *world) {
	w.t.Helper()
	post := func(path string, q any) {
		askAdmin[any](w, "dir-2", http.MethodPost, path, q)
	}
	name := "Trần Thị Kín"
	for _, who := range []string{"plantedlogin2", "056090777777", "nobody Trần Thị Kín"} {
		askAdmin[any](w, "dir-2", http.MethodGet, "/account?who="+url.QueryEscape(who), nil)
		askAdmin[any](w, "dir-2", http.MethodGet, "/account/history?who="+url.QueryEscape(who), nil)
		post("/account/edit", server.EditRequest{Who: who, Profile: command.Profile{Name: &name}})
		post("/account/close", server.CloseRequest{Who: who, Reason: "lý do kín"})
		post("/account/close", server.CloseRequest{Who: who, Open: true, Reason: "lý do kín"})
		post("/account/reset", server.ResetRequest{Who: who})
		post("/account/merge", server.MergeRequest{Survivor: who, Merged: "nam", Reason: "lý do kín"})
		post("/account/factor/remove", server.FactorRequest{Who: who, Factor: "khoá kín"})
		post("/account/grants", server.GrantsRequest{
			Who: who, Add: []directory.Grant{grantOf(commune, directory.DeskOfficer)}, Reason: "lý do kín",
		})
		post("/account/delegate", server.DelegateRequest{
			From: who, To: "nam", Grant: grantOf(commune, directory.Signatory), Decision: "lý do kín",
		})
	}
}

func TestProvinceITKeepsAccounts(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w, a, _ := twoOffices(t)
		w.staff("nam", grantOf(commune, directory.Signatory))
		fine[directory.Account](t)(a.Register(t.Context(), citizen("twice")))
		post := func(path string, q any) directory.Account {
			t.Helper()
			return must[directory.Account](w, "dir-2", http.MethodPost, path, q)
		}
		login := " Nam.Moi "
		post("/account/edit", server.EditRequest{Who: "nam", Profile: command.Profile{Login: &login}})
		limited := directory.Grant{Office: commune, Role: directory.Specialist, Fields: []string{"land"}}
		if got := post("/account/grants",
			server.GrantsRequest{Who: "nam.moi", Add: []directory.Grant{limited}}); len(got.Grants) != 2 {
			t.Errorf("grants: %v", got.Grants)
		}
		g := grantOf(commune, directory.Signatory)
		g.Valid = directory.Period{From: "2000-01-01", To: "2000-01-31"}
		d := post("/account/delegate", server.DelegateRequest{From: "nam.moi", To: "officer", Grant: g, Decision: "QĐ"})
		if got := post("/account/delegate",
			server.DelegateRequest{From: "nam.moi", ID: d.Given[0].ID, End: "về"}); len(got.Given) != 0 {
			t.Errorf("delegations: %v", got.Given)
		}
		r := must[server.ResetAnswer](w, "dir-2", http.MethodPost, "/account/reset",
			server.ResetRequest{Who: "056090000001", Hours: 2})
		if _, err := a.Reset(t.Context(), "nguyenvana", client.Device{}, r.Code, verifierOf("bmV3")); err != nil {
			t.Errorf("with the code of province IT: %v", err)
		}
		if got := post("/account/merge",
			server.MergeRequest{Survivor: "nguyenvana", Merged: "twice", Reason: "hai lần"}); len(got.Former) != 1 {
			t.Errorf("merged: %v", got.Former)
		}
		list := must[server.AccountList](w, "dir-2", http.MethodGet, "/accounts?office="+string(commune), nil)
		lines := must[[]directory.Change](w, "dir-2", http.MethodGet, "/account/history?who=nam.moi", nil)
		if len(list.Accounts) != 2 || len(lines) != 5 || !lines[0].By.Province() {
			t.Errorf("%d accounts, history %+v", len(list.Accounts), lines)
		}
		p := directory.FactorPolicy{Needs: []directory.FactorNeed{{Role: directory.Signatory, From: "2000-02-01"}}}
		if got := must[directory.FactorPolicy](w, "dir-2", http.MethodPost, "/account/policy",
			p); got.Needs[0] != p.Needs[0] {
			t.Errorf("policy %v", got)
		}
		if _, status, said := askAdmin[any](w, "dir-2", http.MethodPost, "/account/close",
			server.CloseRequest{Who: "nam.moi"}); status != http.StatusBadRequest {
			t.Errorf("no reason: %d %s", status, said)
		}
		if _, status, _ := askAdmin[any](w, "dir-2", http.MethodGet, "/account?who=nobody",
			nil); status != http.StatusNotFound {
			t.Errorf("nobody: %d", status)
		}
	})
}
