package web

import (
	"log/slog"
	"net/http"
	"net/http/httptest"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/testkit/officetest"
	"motcua/node/web/middleware"
)

// officeWithRules has an admin, quan.tri, and a clerk, hoa.
func officeWithRules(t *testing.T, rules directory.SecurityRules) (*province, *node) {
	p := newProvince(t)
	p.admin("quan.tri", commune)
	p.staff("hoa", commune)
	p.full.Policy.Rules = &rules

	n := p.nodes[commune]
	n.Accounts.RefreshStaff(t.Context())
	return p, n
}

func (n *node) triesDesk(t *testing.T, login, secret string) *browser {
	return n.browser(t).get("/vi/desk").fill("/desk/sign-in", "login", login, "password", secret)
}

func (p *province) whileDirectoryIsDown(do func()) {
	p.Locked(func() { p.full.DirectoryDown = true })
	do()
	p.Locked(func() { p.full.DirectoryDown = false })
}

func TestAnAdminWakesADormantAccount(t *testing.T) {
	t.Parallel()
	p, n := officeWithRules(t, directory.SecurityRules{DormantDays: 14})
	p.admin("pho", commune)
	p.staff("lan", commune)
	n.Accounts.RefreshStaff(t.Context())

	p.later(8 * 24 * time.Hour)
	n.officer(t, "lan")
	p.later(8 * 24 * time.Hour)
	n.officer(t, "lan")

	hoa := n.triesDesk(t, "hoa", password).says("hơn 14 ngày", "nhờ quản trị viên")
	p.whileDirectoryIsDown(func() { hoa.get("/vi/desk").sees("Hôm nay") })
	hoa.get("/vi/desk").says("hơn 14 ngày")

	// Both admins were away. The first comes in, and the second then needs the first.
	admin := n.officer(t, "quan.tri")
	second := n.triesDesk(t, "pho", password).says("hơn 14 ngày")
	p.whileDirectoryIsDown(func() { second.get("/vi/desk/staff/id-pho/wake").fill("/wake") })
	second.get("/vi/desk").says("hơn 14 ngày")

	admin.get("/vi/desk/staff").sees("lâu không dùng").link("id-hoa").link("/wake").fill("/wake").sees("Đã mở lại")
	hoa.get("/vi/desk").sees("Hôm nay")
}

func TestPastTheOfflineLimitColleaguesConfirmEachOther(t *testing.T) {
	t.Parallel()
	const day, list, waits = 24 * time.Hour, "/vi/desk/list", "/vi/desk/resume"
	p, n := officeWithRules(t, directory.SecurityRules{OfflineDays: 3})
	p.staff("lan", commune)
	n.Accounts.RefreshStaff(t.Context())
	n.browser(t).get("/vi/register").fill("/register",
		"name", "Lê Văn Tám", "identity", "056090001234", "phone", "0905817264", "password", password)
	citizen := func() *browser { return n.browser(t).get("/vi/sign-in").signInAs("056090001234") }

	p.Locked(func() { p.Cut[commune] = true })
	p.whileDirectoryIsDown(func() {
		p.later(2 * day)
		n.triesDesk(t, "hoa", password).get(list).isAt(list)
		citizen().sees("Lê Văn Tám")

		p.later(2 * day)
		citizen().says("gián đoạn quá lâu")
		n.triesDesk(t, "quan.tri", password).get("/vi/desk/staff").isAt("/vi/desk/staff")
		hoa := n.triesDesk(t, "hoa", password).sees("quá số ngày cho phép")
		hoa.fill("/resume").get(list).isAt(waits)

		lan := n.triesDesk(t, "lan", password).isAt(waits)
		lan.link("/confirmations").fill("/confirmations").get(list).isAt(waits)
		hoa.fill("/resume").get(list).isAt(list)
		p.journalHas(t, "event=confirm_offline outcome=ok account=id-lan")

		p.later(4 * day)
		n.triesDesk(t, "hoa", password).isAt(waits)
	})

	p.Locked(func() { p.Cut[commune] = false })
	n.triesDesk(t, "hoa", password).get(list).isAt(list)
}

func TestTheOfflineLimitSparesWhoHasNoColleague(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("hoa", commune)
	p.full.Policy.Rules = &directory.SecurityRules{OfflineDays: 1}
	n := p.nodes[commune]
	n.Accounts.RefreshStaff(t.Context())

	p.Locked(func() { p.Cut[commune] = true })
	p.later(72 * time.Hour)
	n.officer(t, "hoa").get("/vi/desk/list").isAt("/vi/desk/list")
}

func TestAnAdminBarsAnAccountOffline(t *testing.T) {
	t.Parallel()
	p, n := officeWithRules(t, directory.SecurityRules{})
	hoa, admin := n.officer(t, "hoa"), n.officer(t, "quan.tri")
	do := func(action string) *browser { return admin.get("/vi/desk/staff/id-hoa").link(action).fill(action) }

	p.Locked(func() { p.Cut[commune] = true })
	do("/bar").sees("Bị chặn tại cơ quan này")
	hoa.get("/vi/desk").form("/desk/sign-in")
	admin.get("/vi/desk/staff/id-quan.tri/bar").fill("/bar").get("/vi/desk").sees("bị chặn nhưng chưa khóa")

	p.Locked(func() { p.Cut[commune] = false })
	n.Accounts.RefreshStaff(t.Context())
	n.triesDesk(t, "hoa", password).says("đã bị khóa")
	do("/unbar")
	hoa.get("/vi/desk").form("/desk/sign-in")
	n.officer(t, "hoa")

	// Province IT ends a bar by disabling and enabling the account.
	do("/bar")
	for _, disabled := range []bool{true, false} {
		a := p.Accounts["hoa"]
		a.Disabled = disabled
		a.Version++
		p.putAccount(a)
		n.Accounts.RefreshStaff(t.Context())
	}
	n.officer(t, "hoa")
}

func TestPasswordsFollowThePolicy(t *testing.T) {
	t.Parallel()
	p, n := officeWithRules(t, directory.SecurityRules{PasswordLength: 18, PasswordDays: 7, PasswordHistory: 2})
	const first, second, third = password + " 1", password + " 2", password + " 3"
	change := func(b *browser, old, next string) *browser {
		return b.get("/vi/desk/account/password").fill("/password", "old", old, "new", next, "again", next)
	}

	for _, login := range []string{"hoa", "quan.tri"} {
		b := n.triesDesk(t, login, password).sees("mật khẩu dài hơn")
		change(b, password, password+"1").get("/vi/desk").sees("ít nhất 18 ký tự")
		change(b, password, first).get("/vi/desk/list").isAt("/vi/desk/list")
	}
	n.Accounts.RefreshStaff(t.Context())

	p.later(8 * 24 * time.Hour)
	n.triesDesk(t, "hoa", first).get("/vi/desk/list").isAt("/vi/desk/list")
	admin := n.triesDesk(t, "quan.tri", first).sees("sau 7 ngày")
	p.whileDirectoryIsDown(func() { admin.get("/vi/desk/list").isAt("/vi/desk/list") })

	change(admin, first, second)
	change(admin, second, first).says("đã dùng gần đây")
	change(admin, second, third)
	change(admin, third, first).sees("Đã đổi mật khẩu")
}

const weakRefusal = "Mật khẩu này dễ đoán"

func TestWeakPasswordsAreRefusedWhereverTheyAreChosen(t *testing.T) {
	t.Parallel()
	_, n := officeWithRules(t, directory.SecurityRules{})

	admin := n.officer(t, "quan.tri").get("/vi/desk/account/password")
	for _, weak := range []string{"quan.tri@123456", "california", "Camranh@123456"} {
		admin.fill("/password", "old", password, "new", weak, "again", weak).says(weakRefusal)
	}

	b := n.browser(t)
	b.get("/en/reset").fill("/reset", "login", "quan.tri", "code", "ABCD", "new", "1234567890", "again", "1234567890").
		says("This password is easy to guess")
	b.get("/vi/register").fill("/register",
		"name", "Lê Văn Tám", "identity", "056090001234", "phone", "0905817264", "password", "0905817264").says(weakRefusal)
}

func TestAnExistingWeakPasswordWorksUntilThePolicySetsALength(t *testing.T) {
	t.Parallel()
	p, n := officeWithRules(t, directory.SecurityRules{})
	const weak = "1234567890"
	a := p.Accounts["hoa"]
	a.Verifier = officetest.MustOf(passwords.Hash(t.Context(), weak))
	a.Version++
	p.putAccount(a)
	n.Accounts.RefreshStaff(t.Context())
	n.triesDesk(t, "hoa", weak).get("/vi/desk/list").isAt("/vi/desk/list")

	p.Locked(func() { p.full.Policy.Rules = &directory.SecurityRules{PasswordLength: 10} })
	n.Accounts.RefreshStaff(t.Context())
	clerk := n.triesDesk(t, "hoa", weak).sees(weakRefusal)
	clerk.fill("/password", "old", weak, "new", password, "again", password).get("/vi/desk/list").isAt("/vi/desk/list")
}

func TestStaffAreToldOfAVoidPassword(t *testing.T) {
	t.Parallel()
	p, n := officeWithRules(t, directory.SecurityRules{})
	a := p.Accounts["hoa"]
	a.Verifier = "none"
	a.Version++
	p.putAccount(a)
	n.Accounts.RefreshStaff(t.Context())

	p.Locked(func() { p.Cut[commune] = true }) // the fake directory has no decoy for such an account
	n.triesDesk(t, "hoa", password).says("xin mã đặt lại mật khẩu")
}

func TestTheDeskOpensFromItsNetworks(t *testing.T) {
	t.Parallel()
	p, n := officeWithRules(t, directory.SecurityRules{Networks: []directory.DeskNetwork{
		{Prefix: "192.0.2.0/24"}, {Office: commune, Prefix: "10.1.0.0/16"}, {Office: district, Prefix: "10.2.0.0/16"},
	}})
	proxied := httptest.NewServer(middleware.BehindProxy(n.pages(), slog.New(slog.DiscardHandler)))
	defer proxied.Close()

	opens := func(b *browser, path, from string, want bool) {
		t.Helper()
		r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, proxied.URL+path, nil)
		must(t, err)
		r.Header.Set("X-Forwarded-For", from)
		if got := b.do(r).status == http.StatusOK; got != want {
			t.Errorf("%s from %s opens = %v, want %v", path, from, got, want)
		} else if !want {
			b.says(from, "bộ phận kỹ thuật của tỉnh")
		}
	}

	clerk, admin, stranger := n.officer(t, "hoa"), n.officer(t, "quan.tri"), n.browser(t)
	opens(clerk, "/vi/desk", "192.0.2.7", true)
	opens(clerk, "/vi/desk", "10.1.0.7", true)
	opens(clerk, "/vi/desk", "10.2.0.7", false)
	opens(admin, "/vi/desk", "10.2.0.7", true)
	opens(admin, "/vi/desk", "203.0.113.7", false)
	opens(stranger, "/vi/desk/sign-in", "203.0.113.7", false)
	opens(stranger, "/vi/sign-in", "203.0.113.7", true)
	p.whileDirectoryIsDown(func() {
		opens(clerk, "/vi/desk", "10.2.0.7", true)
		opens(clerk, "/vi/desk", "203.0.113.7", false)
	})
}

func TestAFirstPasswordExpires(t *testing.T) {
	t.Parallel()
	const day, expired = 24 * time.Hour, "phải được đổi trong 14 ngày"
	p, n := officeWithRules(t, directory.SecurityRules{})
	a := p.Accounts["hoa"]
	a.MustChange = true
	a.Version++
	p.putAccount(a)
	n.Accounts.RefreshStaff(t.Context())

	p.later(13 * day)
	n.triesDesk(t, "hoa", password).isAt("/vi/desk/account/password")

	p.later(2 * day)
	n.Accounts.RefreshStaff(t.Context())
	hoa := n.triesDesk(t, "hoa", password).says(expired)
	hoa.get("/vi/desk/account/password").says(expired)
	p.whileDirectoryIsDown(func() { hoa.get("/vi/desk").sees("Hôm nay") }) // nobody could give her a code

	const chosen = "gió lùa khe 1"
	p.staff("lan", commune)
	n.Accounts.RefreshStaff(t.Context())
	lan := n.officer(t, "lan")
	issued := n.officer(t, "quan.tri").get("/vi/desk/staff/id-hoa/reset").fill("/reset").confirmedBy(lan)
	code := codeText.FindString(issued.text())
	hoa.get("/vi/desk/reset").fill("/reset", "login", "hoa", "code", code, "new", chosen, "again", chosen)
	n.triesDesk(t, "hoa", chosen).sees("Hôm nay")
}
