package results_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/breach"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/account/apikey"
	"motcua/node/records/destruction/erasure"
	"motcua/node/records/privacy"
	"motcua/node/store"
	"motcua/node/store/ledger"
	. "motcua/node/testkit/officetest"
)

// assess asks about today, unless the query has days.
func assess(n *Node, q breach.Query) breach.Report {
	if q.By = "Lê Văn Nam"; q.From == "" {
		q.From, q.To = n.Today(), n.Today()
	}
	return MustOf(n.Exposure.Assess(n.Province.T.Context(), q))
}

// exposedDossiers has a line for each dossier of each person.
func exposedDossiers(r breach.Report) string {
	var out []string
	for _, p := range r.Persons {
		for _, x := range p.Items {
			if x.Kind == breach.Dossier {
				out = append(out, fmt.Sprintf("%s %s: %s%v", p.Name, p.Phone, x.Why, x.Purposes))
			}
		}
	}
	return strings.Join(out, "\n")
}

func is(t *testing.T, what string, r breach.Report, want ...string) {
	t.Helper()
	if got := exposedDossiers(r); got != strings.Join(want, "\n") {
		t.Errorf("%s:\n%s", what, got)
	}
}

const ofAnh, ofSau = "Nguyễn Thị Ánh 0901234567: ", "Trần Thị Sáu 0905123456: "

func TestWhatStaffAndKeysCouldSeeIsToldFromWhatTheySaw(t *testing.T) {
	p, ctx := NewProvince(t).WithFields(), t.Context()
	n := p.Offices[Commune]
	_, _, h, _ := p.UnderWay()
	first := n.Today()
	p.Now = p.Now.Add(24 * time.Hour)
	birth := n.ReceivesBirth()
	field := func(code string) string { x, _ := n.Catalogue.Current(code, first); return x.Field }
	all := p.Staff("all", Commune, directory.Specialist)
	births := OnlyIn(p.Staff("births", Commune, directory.Specialist), directory.Specialist, field("1.001193"))
	Must(t, n.Store.Update(ctx, func(t *store.Tx) error { t.Accounts().Put(all); return t.Accounts().Put(births) }))
	MustOf(n.Desk.Dossier(ctx, all, birth.Chain))

	const roles = "in a field of the account's roles"
	is(t, "all fields", assess(n, breach.Query{Account: "ALL"}), ofSau+roles+"[work]", ofAnh+roles+"[]")
	is(t, "before", assess(n, breach.Query{Account: "all", From: first, To: first}), ofAnh+roles+"[]")
	is(t, "one field", assess(n, breach.Query{Account: "births"}), ofSau+roles+"[]")
	if r := assess(n, breach.Query{Account: "births", AnyField: true}); !strings.Contains(exposedDossiers(r), ofAnh) {
		t.Errorf("any field: %s", exposedDossiers(r))
	}

	id, _ := n.ReadingKey(apikey.PersonalName)
	reader := n.Keys.Reader(MustOf(n.Keys.Find(id)))
	Must(t, n.Looks.RecordList(ctx, reader, n.Looks.AtDesk(ledger.LookList), []digest.Digest{h.State.Chain}))
	is(t, "a key", assess(n, breach.Query{Key: id}), ofAnh+"in a field of the key[list]", ofSau+"in a field of the key[]")
	is(t, "before it was made", assess(n, breach.Query{Key: id, From: first, To: first}))
	blind, _ := n.ReadingKey(apikey.PersonalNone)
	is(t, "a key that sees nobody", assess(n, breach.Query{Key: blind}))

	for _, q := range []breach.Query{{Account: "typo"}, {Key: "typo"}, {Machine: "H32.0"}, {}} {
		q.From, q.To, q.By = first, first, "x"
		if _, err := n.Exposure.Assess(ctx, q); err == nil {
			t.Errorf("%+v: no persons, in place of an error", q)
		}
	}
	v := MustOf(n.Desk.Dossier(ctx, all, h.State.Chain))
	if runs := MustOf(n.Exposure.Runs()); len(runs) != 7 || !strings.Contains(fmt.Sprint(v.LookLog), "Lê Văn Nam") {
		t.Errorf("recorded: %v, %v", runs, v.LookLog)
	}
}

func TestAMachineIsAssessedOnItselfAndByItsNeighbours(t *testing.T) {
	p, ctx := NewProvince(t).WithFields(), t.Context()
	c, _, _ := p.Returned()
	commune, island := p.Offices[Commune], p.Offices[Island]
	commune.ReceivesBirth()

	const own = "the office answers for it[]"
	is(t, "root", assess(commune, breach.Query{Machine: Commune}), ofAnh+own, ofSau+own)
	is(t, "consulted", assess(p.Offices[District], breach.Query{Machine: District}),
		ofAnh+"held as a consulted or deciding office[]")
	r := assess(island, breach.Query{Machine: Island})
	if is(t, "portal", r, ofAnh+"held as its portal[]"); r.Persons[0].Items[0].Kind != breach.Account {
		t.Errorf("the cached account: %+v", r.Persons)
	}

	is(t, "gone portal", assess(commune, breach.Query{Machine: Island}), ofAnh+"held as its portal[]")
	is(t, "gone office", assess(commune, breach.Query{Machine: District}), ofAnh+"held as an office that worked on it[]")
	card := privacy.Card{Identity: "056150000123", Name: "Trần Thị Sáu"}
	who := MustOf(island.Personal.AtDesk(p.AtDesk(Island), p.Officer(Island), card, privacy.View))
	who.Account = c.Account // its tracks lead to the commune
	MustOf(island.Personal.Survey(p.AtDesk(Island), who))
	is(t, "what it fetched", assess(commune, breach.Query{Machine: Island}),
		ofSau+"it was looked at[rights]", ofAnh+"held as its portal[]")

	MustOf(island.Portal.MyDossier(ctx, c, MustOf(island.Personal.Survey(ctx, privacy.Own(c))).Dossiers[0].Code))
	is(t, "an id without a copy", assess(commune, breach.Query{Account: "2yx6pwskytxfdhmj"}))
	is(t, "a citizen", assess(commune, breach.Query{Account: string(c.ID)}), ofAnh+"in the account[applicant]")
}

func TestADestroyedDossierIsNeitherListedNorCalledDamaged(t *testing.T) {
	p := NewProvince(t)
	gone, n := p.MarkedDossier("Gonemark", "056199000001"), p.Offices[Commune]
	decision := erasure.Decision{Number: "1/QĐ-TH", Proposer: "Văn thư", Approvers: []string{"Chủ tịch", "Phó chủ tịch"}}
	MustOf(n.Eraser.Destroy(t.Context(), decision, []digest.Digest{gone.Chain}, nil))
	if r := assess(n, breach.Query{Machine: Commune}); exposedDossiers(r) != "" || len(r.Unnamed) > 0 {
		t.Errorf("%s, %+v", exposedDossiers(r), r.Unnamed)
	}
}

func TestTheListOfResidentsCouldBeSeen(t *testing.T) {
	p, ctx := NewProvince(t), t.Context()
	for _, x := range khanhhoa.TwoTiers.Procedures() {
		if x.Code == "1.014027" { // the social pension
			p.Procedures = append(p.Procedures, x)
		}
	}
	n, all := p.Offices[Commune], p.Staff("all", Commune, directory.Specialist)
	other := OnlyIn(p.Staff("other", Commune, directory.Specialist), directory.Specialist, "another field")
	Must(t, n.Store.Update(ctx, func(t *store.Tx) error { t.Accounts().Put(all); return t.Accounts().Put(other) }))
	MustOf(n.Outreach.Bring(ctx, all, []byte("Họ và tên,Ngày sinh,CCCD,Điện thoại\n"+
		"Lê Văn Hải,03/04/1985,056085000002,\nVõ Thị Lành,02/11/1951,056151000102,0905000102\n")))
	before := breach.Query{Machine: Commune, From: n.Today().AddDays(-1), To: n.Today().AddDays(-1)}
	for q, want := range map[breach.Query]string{
		{Machine: Commune}: "Lê Văn Hải ;Võ Thị Lành 0905000102;", {Account: "all"}: "Võ Thị Lành 0905000102;",
		{Account: "other"}: "", before: "",
	} {
		r, got := assess(n, q), ""
		for _, x := range r.Persons {
			if x.Items[0].Kind == breach.Resident {
				got += x.Name + " " + x.Phone + ";"
			}
		}
		if got != want || strings.Contains(fmt.Sprint(r.Unknown), "list of residents (2 rows)") != (q == before) {
			t.Errorf("%+v: %q, %q", q, got, r.Unknown)
		}
	}
}
