package web

import (
	"context"
	"net/http"
	"slices"
	"strings"
	"testing"

	"motcua/directory"
	"motcua/directory/admin"
	"motcua/directory/catalogue/khanhhoa"
)

const (
	kiteEntry = "/vi/desk/counter/enter?code=1.099990"
	moneyPage = "/vi/desk/money"
)

// clerkFor signs a desk officer in who is limited to some steps.
func (p *province) clerkFor(login, name string, steps ...string) *browser {
	p.staff(login, firstWard)
	a := p.Accounts[login]
	a.Name = name
	a.Grants = []directory.Grant{{Office: firstWard, Role: directory.DeskOfficer, Steps: steps}}
	p.putAccount(a)
	return p.nodes[firstWard].officer(p.t, login)
}

func TestOnlyWhoMayAcceptChangesAnEntry(t *testing.T) {
	t.Parallel()
	p, _, b := onlyOffice(t, firstWard)
	b.entersKite("national", "1.099990")

	returner := p.clerkFor("tra", "Võ Văn Trả", "return")
	returner.get(kiteEntry).stuck(http.StatusForbidden)
	form := *b.get(kiteEntry).last()
	returner.send(form, "", nil, "amount", "999000").stuck(http.StatusForbidden)
	returner.send(form, "", nil, "forget", "1").stuck(http.StatusForbidden)
	b.get(kiteEntry).holds("amount", "200000")
}

func TestAChangedFeeWaitsForALeader(t *testing.T) {
	t.Parallel()
	p, _, leader := onlyOffice(t, firstWard)
	b := p.clerkFor("nhan", "Lê Thị Nhận", "accept")
	b.entersKite("national", "1.099990").get(kiteEntry).sees("Lê Thị Nhận ghi lần cuối").enter("limit", "5")
	leader.get(moneyPage).omits(kiteName)

	// Putting the fee back hides nothing, and neither does forgetting.
	b.get(kiteEntry).enter("fee", "free", "amount", "")
	b.get(kiteEntry).enter("fee", "fixed", "amount", "200000")
	b.get(kiteEntry).enter("forget", "1")
	b.entersKite("national", "1.099990", "amount", "70000")
	leader.get(moneyPage).sees(kiteName, "Lê Thị Nhận", "bị xóa, cùng mức phí “200.000", "thành “70.000")
	b.get(moneyPage).omits("Xác nhận đã kiểm tra")

	form := *leader.last()
	for _, m := range strings.Split(leader.body, `name="matter" value="`)[1:] {
		id, _, _ := strings.Cut(m, `"`)
		form.values.Add("matter", id)
	}
	if n := len(form.values["matter"]); n != 4 {
		t.Errorf("matters = %d, want 4", n)
	}
	leader.send(form, "", nil, "reason", "Theo quyết định").sees().omits(kiteName)
}

func TestAnOldFormUndoesNoColleaguesChange(t *testing.T) {
	t.Parallel()
	p, _, b := onlyOffice(t, firstWard)
	colleague := p.clerkFor("nhan", "Lê Thị Nhận")
	blank := *b.get("/vi/desk/counter/enter").last()
	b.entersKite("national", "1.099990")

	old := *b.get(kiteEntry).last()
	b.send(old, "", nil, "amount", "60000").send(old, "", nil, "amount", "60000").sees().omits("Chưa lưu")
	colleague.get(kiteEntry).enter("amount", "70000")
	b.send(old, "", nil, "amount", "60000").get(kiteEntry).holds("amount", "70000")
	b.send(old, "", nil, "amount", "65000").says("Chưa lưu", "Lê Thị Nhận").holds("amount", "70000")
	b.send(old, "", nil, "forget", "1").says("Chưa lưu").holds("amount", "70000")
	b.enter("amount", "60000").get(kiteEntry).holds("amount", "60000")

	colleague.get(kiteEntry).enter("forget", "1")
	again := slices.Concat(licenceTerms, []string{"name", kiteName, "field", "civil_status", "national", "1.099990"})
	b.send(blank, "", nil, again...).says("Chưa lưu")
	b.get(kiteEntry).stuck(http.StatusNotFound)
}

// proposingDirectory also has fields and levels, and keeps what is proposed.
type proposingDirectory struct {
	readOnlyDirectory
	orders *[]admin.Order
}

func (d proposingDirectory) Get(ctx context.Context, path string, out any) error {
	if c, ok := out.(*admin.Catalogue); ok {
		c.Fields, c.Levels = khanhhoa.TwoTiers.Fields(), khanhhoa.TwoTiers.Levels()
	}
	if c, ok := out.(*admin.Case); ok {
		c.ID = "1"
	}
	return d.readOnlyDirectory.Get(ctx, path, out)
}

func (d proposingDirectory) Post(_ context.Context, path string, in, out any) error {
	if path == "/proposals" {
		*d.orders = append(*d.orders, in.(admin.Order))
		out.(*directory.Proposal).ID = "1"
	}
	return nil
}

func TestTheDepartmentStaysFromThePageToTheAdoption(t *testing.T) {
	t.Parallel()
	const centre, quarantine, agriculture = "H32.01", "1.002571", "Sở Nông nghiệp và Môi trường"
	p := provinceOf(t, khanhhoa.Offices2025(), firstWard, centre)
	p.full.Procedures, p.Annexes = procedures2025(), annexes2025()
	p.staff("tt", centre)
	p.nodes[centre].browser(t).get("/vi/procedures/" + quarantine).sees(agriculture)

	clerk := p.nodes[centre].officer(t, "tt").get(counterPath).enter("identity", haiCard, "enter", quarantine)
	clerk.enter(licenceTerms...).sees(agriculture)
	clerk.get(clerk.receivesChosen()).sees(agriculture)

	var orders []admin.Order
	b := editorOf(t, p, "bientap")
	p.nodes[firstWard].Centre.As = func(directory.Account) admin.Tool {
		return proposingDirectory{readOnlyDirectory{p}, &orders}
	}
	id := b.get(enteredPage).sees(agriculture).first(`name="legal-([^"]+)"`)
	b.enter("propose-"+id, "true", "legal-"+id, "Luật Thú y").says("Đối tượng").holds("legal-"+id, "Luật Thú y")
	b.enter("propose-"+id, "true", "subjects-"+id, "business").isAt("/vi/desk/province/proposals/1")

	if len(orders) != 1 {
		t.Fatalf("proposals = %d, want 1", len(orders))
	}
	if got := orders[0].Procedures[0].Office; got != "H32.10" {
		t.Errorf("the office in charge = %q, want H32.10", got)
	}
	if got := orders[0].Terms.Decision; got != "1234/QĐ-UBND" {
		t.Errorf("the decision = %q, want that of the entry", got)
	}
}
