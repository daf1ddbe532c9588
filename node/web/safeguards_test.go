package web

import (
	"context"
	"errors"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/i18n"
	"motcua/node/casework/dualcontrol"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/testkit/officetest"
	"motcua/node/web/middleware"
)

const (
	waitsForSecond = "cần cán bộ thứ hai"
	bankPage       = "/vi/desk/fee-account"
)

// hire makes an account with some roles in the commune.
func (p *province) hire(login string, roles ...directory.Role) {
	p.staff(login, commune)
	a := p.Accounts[login]
	a.Grants = nil
	for _, r := range roles {
		a.Grants = append(a.Grants, directory.Grant{Office: commune, Role: r})
	}
	a.Version++
	p.putAccount(a)
	p.nodes[commune].Accounts.RefreshStaff(p.t.Context())
}

// smallestOffice has a head, and a clerk who is also the admin. Its province has no policy.
func smallestOffice(t *testing.T) (p *province, n *node, admin, head *browser) {
	p = newProvince(t).byDefault()
	p.portal = "https://xa.example"
	p.hire("lan", directory.DeskOfficer, directory.Specialist, directory.Admin)
	p.hire("vinh", directory.Signatory)
	n = p.nodes[commune]
	return p, n, n.officer(t, "lan"), n.officer(t, "vinh")
}

func (b *browser) typesBank(number string) *browser {
	return b.get(bankPage).fill("/fee-account", "bank", "970436", "number", number, "holder", "DO VAN QUAN")
}

func (n *node) actedAlone(t *testing.T, want int) {
	t.Helper()
	if got := officetest.MustOf(dualcontrol.CountAlone(n.Store, n.Now())); got != want {
		t.Errorf("the province is told of %d actions alone, want %d", got, want)
	}
}

func TestWhatMovesMoneyOrDataWaitsForASignatory(t *testing.T) {
	t.Parallel()
	for page, c := range map[string]struct {
		typed        []string
		shown, saved string // to the signatory; afterwards
		list         string
	}{
		"/desk/fee-account": {
			[]string{"bank", "970436", "number", "0123456789", "holder", "DO VAN QUAN"}, "0123456789", "0123456789", bankPage,
		},
		"/desk/keys/make": {
			[]string{"name", "Thống kê", "purpose", "Lập sổ", "personal", "all", "fields", "true"},
			"Thống kê – Lập sổ", "Thống kê", "/vi/desk/keys",
		},
		"/desk/tools": {
			[]string{"name", "Bản đồ", "addresses", "https://tool.invalid/", "for", "staff"},
			"https://tool.invalid/", "tool.invalid", "/vi/desk/tools",
		},
		"/desk/receipts/setup": {
			[]string{"provider", "viettel", "tax_code", "0000000000", "address", "Khánh Hòa", "letters", "AA", "used", "0"},
			"Viettel", "0000000000", "/vi/desk/receipts/setup",
		},
	} {
		t.Run(page, func(t *testing.T) {
			t.Parallel()
			p, n, admin, head := smallestOffice(t)
			p.hire("made", directory.DeskOfficer)
			isSaved := func() bool { return strings.Contains(n.officer(t, "lan").get(c.list).body, c.saved) }

			admin.get("/vi"+page).fill(page, c.typed...).says(waitsForSecond, "Cán bộ vinh")
			n.officer(t, "made").get(confirmationsPage).sees("Nothing waits")
			if isSaved() {
				t.Error("it is saved without the signatory")
			}

			head.get(confirmationsPage).sees(c.shown).fill(confirmationsPage)
			admin.fill(page).sees()
			if !isSaved() {
				t.Error("it is not saved after the confirmation")
			}
			n.actedAlone(t, 0)
		})
	}
}

func TestAKeyReachesNoFurtherThanItsApprover(t *testing.T) {
	t.Parallel()
	p, n, admin, head := smallestOffice(t)
	a := p.Accounts["vinh"]
	a.Grants[0].Fields = []string{"civil_status"}
	a.Grants[0].Valid.To = n.Today().AddDays(400)
	a.Version++
	p.putAccount(a)
	n.Accounts.RefreshStaff(t.Context())
	asks := func(typed ...string) *browser {
		return admin.get("/vi/desk/keys/make").fill("/make", append(typed, "name", "Sổ", "purpose", "Lập sổ")...)
	}

	asks("fields", "true").says("không ai duyệt được")
	asks("field-civil_status", "true", "until", i18n.VI.Day(n.Today().AddDays(401))).says("không ai duyệt được")
	asks("field-civil_status", "true").says(waitsForSecond)
	head.get(confirmationsPage).fill(confirmationsPage)
	id := admin.fill("/make").first(`motcua_(\w+)_\w{48}`)
	asks("field-civil_status", "true").says(waitsForSecond) // a confirmation serves one key

	hook := store.Webhook{Key: id, URL: "https://program.invalid/in"}
	if rule, _ := errors.AsType[*dossier.Rule](n.Webhooks.Set(t.Context(), hook, "now")); rule == nil {
		t.Fatal("a webhook is set without the signatory")
	}
	for range 2 { // the second key waits too
		head.get(confirmationsPage).sees("program.invalid").fill(confirmationsPage)
		p.Now = p.Now.Add(time.Second)
		if n.Webhooks.Set(t.Context(), hook, "now") == nil {
			return
		}
	}
	t.Error("the webhook is refused after the confirmation")
}

func TestAnAdminGainsNothingByRemovingTheSignatory(t *testing.T) {
	t.Parallel()
	for way, remove := range map[string]func(context.Context, *account.Staff, directory.Account, directory.Account) error{
		"disabled": func(ctx context.Context, s *account.Staff, admin, head directory.Account) error {
			return s.SetDisabled(ctx, admin, head.ID, true, "nghỉ")
		},
		"without role": func(ctx context.Context, s *account.Staff, admin, head directory.Account) error {
			return s.Grant(ctx, admin, head.ID, nil, head.Grants, "nghỉ")
		},
		"barred": func(ctx context.Context, s *account.Staff, admin, head directory.Account) error {
			return s.SetBarred(ctx, admin, head.ID, true)
		},
	} {
		t.Run(way, func(t *testing.T) {
			t.Parallel()
			p, n, _, _ := smallestOffice(t)
			must(t, remove(t.Context(), &n.Staff, p.Accounts["lan"], p.Accounts["vinh"]))

			p.Now = p.Now.AddDate(0, 0, 29)
			n.officer(t, "lan").typesBank("0123456789").says("25/12/2026")
			p.Now = p.Now.AddDate(0, 0, 1)
			n.officer(t, "lan").typesBank("0123456789").sees()
			n.actedAlone(t, 1)
		})
	}
}

// changesMeans is a correction of money that takes two officers.
func (b *browser) changesMeans(n *node) *browser {
	all := n.roots()[0].Bill.Payments
	page := "/vi/desk/receipts/" + all[len(all)-1].ID.String() + "/replace"
	return b.get(page).fill("/replace", "means", "2", "reason", "Ghi nhầm")
}

func TestAClerkWhoseHeadHasLeftActsAloneOnRecord(t *testing.T) {
	t.Parallel()
	p, lan := certifyingIn(newProvince(t).byDefault())
	p.opensBooks()
	n := p.nodes[commune]
	lan.enter("identity", haiCard, "p1-paper", "Học bạ", "p1-pages", "2", "p1-copies", "5").enter()
	p.setLine(commune, true)
	p.hire("lan", directory.DeskOfficer, directory.Admin)
	must(t, n.Staff.SetDisabled(t.Context(), p.Accounts["lan"], p.Accounts["vinh"].ID, true, "nghỉ"))

	n.officer(t, "lan").changesMeans(n).sees().omits(waitsForSecond)
	n.actedAlone(t, 1)

	p.hire("next", directory.Signatory)
	n.officer(t, "next").get(confirmationsPage).sees("did alone", "Cán bộ lan", "Refund").fill(confirmationsPage)
	n.actedAlone(t, 0)
}

func TestTwoPeopleRefundAfterAMonthOffline(t *testing.T) {
	t.Parallel()
	p, lan := certifyingIn(newProvince(t).byDefault())
	p.opensBooks()
	n := p.nodes[commune]
	p.setLine(commune, true)
	p.hire("lan", directory.DeskOfficer)
	p.setLine(commune, false)
	lan.get(certifyPath).enter("identity", haiCard, "p1-paper", "Học bạ", "p1-pages", "2", "p1-copies", "5").enter()

	p.Now = p.Now.AddDate(0, 1, 0)
	lan, vinh := n.triesDesk(t, "lan", password), n.triesDesk(t, "vinh", password)
	for _, pair := range [][2]*browser{{lan, vinh}, {vinh, lan}} {
		pair[0].get("/en/desk").isAt("/en/desk/resume").confirmedBy(pair[1])
	}

	lan.changesMeans(n).says(waitsForSecond)
	vinh.get(confirmationsPage).fill(confirmationsPage)
	lan.fill("/replace").sees().omits(waitsForSecond)
	n.actedAlone(t, 0)
}

func TestALeaderNeedsASecondFactorAtAPublicAddress(t *testing.T) {
	t.Parallel()
	p, n, admin, head := smallestOffice(t)
	p.hire("hoa", directory.DeskOfficer)
	proxied := httptest.NewServer(middleware.BehindProxy(n.pages(), slog.New(slog.DiscardHandler)))
	defer proxied.Close()
	opens := func(b *browser, from string) *browser {
		r, err := http.NewRequestWithContext(t.Context(), http.MethodGet, proxied.URL+"/vi/desk", nil)
		must(t, err)
		r.Header.Set("X-Forwarded-For", from)
		return b.do(r)
	}

	opens(n.officer(t, "hoa"), "203.0.113.7").sees("Hôm nay")
	for _, leader := range []*browser{admin, head} {
		opens(leader, "192.168.1.7").sees("Hôm nay")
		opens(leader, "203.0.113.7").isAt("/vi/desk/account/factors/add").sees("địa chỉ Internet")
		p.whileDirectoryIsDown(func() { opens(leader, "203.0.113.7").says("chưa thêm được") })
	}
}

func TestASignatorySeesOnlyTheLastRequestAndMayDeclineIt(t *testing.T) {
	t.Parallel()
	_, _, admin, head := smallestOffice(t)
	admin.typesBank("9999999999").says(waitsForSecond)
	admin.typesBank("0123456789").says(waitsForSecond)

	head.get(confirmationsPage).sees("0123456789").omits("9999999999")
	head.fill(confirmationsPage, "decline", "yes").sees().omits("0123456789")
	admin.typesBank("0123456789").says(waitsForSecond)
}

func TestTheHeadReviewsTheAccountsThatAnAdminMakes(t *testing.T) {
	t.Parallel()
	_, _, admin, head := smallestOffice(t)
	admin.get("/vi/desk/colleagues").fill("/desk/colleagues", "name", "Trần Văn Ảo", "role", "desk").sees("In 1 thư")

	head.get("/vi/desk").sees("Tài khoản cán bộ mới")
	head.get(confirmationsPage).sees("Trần Văn Ảo").fill(confirmationsPage).get("/vi/desk").omits("Tài khoản cán bộ mới")
}
