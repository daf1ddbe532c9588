package api

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"motcua/node/account/apikey"
	payments "motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/ledger"
	ot "motcua/node/testkit/officetest"
)

func TestAProgramReadsTheBooks(t *testing.T) {
	p := ot.NewProvince(t)
	n := p.Certifying()
	first, wrong := n.CertifiesCopies("Học bạ"), n.CertifiesCopies("Học ba")
	n.CertifiesCopies("Hộ chiếu")
	ot.Must(t, n.Certification.Strike(t.Context(), p.Officer(n.Code), wrong.Ref, "Sai tên"))
	seeing := func(degree apikey.Personal) *program {
		return newProgram(p, ot.Commune, func(k *apikey.Terms) { k.Personal, k.Roles = degree, nil })
	}
	all, names, none := seeing(apikey.PersonalAll), seeing(apikey.PersonalName), seeing(apikey.PersonalNone)
	none.get("/books/2026-copies").is(200, "state", "open", "next", "4", "total.entries", "2", "months.10.copies", "4",
		"months.10.struck", "1", "signers.0.name", "")
	none.get("/books/2026-copies/entries?limit=2").is(200, "items.1.number", "2", "next_cursor", "3", "items.0.names", "")
	names.get("/books/2026-copies/entries?limit=2&cursor=3").is(200, "items.0.names", "Trần Thị Sáu", "items.0.paper", "",
		"next_cursor", "")
	none.get("/certifications?q=02").is(200, "items.0.id", "2026-copies-2", "items.1", "")
	none.get("/certifications?q=sau").is(403, "code", "personal_data")
	names.get("/certifications?q=056150000123").is(403, "code", "personal_data")
	names.get("/certifications?q=ho+chieu").is(200, "items.0", "")
	names.get("/certifications?q=tran+sau&limit=2&cursor=2026-copies-2").is(200, "items.0.number", "1", "next_cursor", "")
	all.get("/certifications?q="+url.QueryEscape("hộ chiếu")).is(200, "items.0.paper", "Hộ chiếu", "items.1", "")
	all.get("/certifications?q=056+150+000+123&year=2025").is(200, "items.2.number", "1")
	ot.Must(t, n.Store.View(func(tx *store.Tx) error {
		looks := map[string]int{}
		for _, l := range ot.MustOf(ledger.LooksAt(tx, first.Chain)) {
			looks[fmt.Sprint(l.Name, ": ", l.Purpose)]++
		}
		if fmt.Sprint(looks) != "map[Sổ trợ cấp – ghi sổ: list:1 Sổ trợ cấp – ghi sổ: work:1]" {
			t.Errorf("a search by personal number is a look, and so is a list with names: %v", looks)
		}
		return nil
	}))
	all.get("/certifications/2026-copies-2").is(200, "struck_reason", "Sai tên", "persons.0.identity", "056150000123")
	if body := none.get("/certifications/2026-copies-2").is(200).Body.String(); strings.ContainsAny(body, "ọáê") {
		t.Errorf("a key without personal data gets %s", body)
	}
	none.get("/dossiers/"+first.Code).is(200, "certifications.0.cited", "01 quyển số 01/2026-SCT/BS")
	all.post("/certifications/2026-copies-1/strike", `{"reason": "x"}`).is(403)

	builder := newProgram(p, ot.Commune, func(k *apikey.Terms) { k.Fields = []string{"construction"} })
	for path, status := range map[string]int{
		"/books/2026-copies": 200, "/books/2026-x": 400, "/books/2026-copies/entries?cursor=x": 400, "/certifications": 400,
		"/certifications?q=1&cursor=x": 400, "/certifications/2026-copies-9": 404, "/certifications/9": 400,
	} {
		all.get(path).is(status)
		builder.get(path).is(403, "code", "other_field")
	}
}

// paidFor hands in a dossier and takes its fee. It returns the dossier's address.
func (g *program) paidFor(procedure string, fee int) string {
	at := "/dossiers/" + g.post("/dossiers", `{"procedure": "`+procedure+`", "channel": "in_person",
		"applicant": {"name": "Trần Thị Sáu", "identity": "056150000123"}}`).is(201).at("id")
	g.post(at+"/charge", fmt.Sprintf(`{"items": [{"fee": 0, "amount": %d}], "reason": "theo số bản"}`, fee)).is(200)
	g.post(at+"/pay", fmt.Sprintf(`{"amount": %d, "means": "cash"}`, fee)).is(200)
	return at
}

func TestAProgramEntersAndStrikesOut(t *testing.T) {
	p := ot.NewProvince(t)
	p.Certifying()
	g := newProgram(p, ot.Commune)
	papers := func(list string) string {
		return `{"signer": "` + g.get("/books/2026-copies").at("signers.0.id") + `", "papers": [` + list + `]}`
	}
	const paper = `{"title": " Học  bạ", "pages": 1, "copies": 2}`
	at := g.paidFor("2.000815", 4000)
	g.post(at+"/certify", `{"signer": "nobody", "papers": [`+paper+`]}`).is(409, "rule", "certification_signer")
	g.post(at+"/certify", papers(`{"title": "x", "copies": 1, "deed": {"sheets": 1}}`)).is(400, "errors.0.pointer",
		"/papers/0/deed")
	for range 2 {
		g.post(at+"/certify", papers(paper), tokenHeader, "a").is(200, "status", "returned", "certifications.0.number", "1",
			"certifications.0.fee", "4000", "certifications.0.names", "Trần Thị Sáu", "certifications.1", "")
	}
	g.post(at+"/certify", papers(paper)).is(409, "rule", "certification")
	newProgram(p, ot.Commune).post("/certifications/2026-copies-1/strike", `{"reason": "Sai"}`).is(403)
	g.post("/certifications/2026-copies-1/strike", `{"reason": "Sai"}`).is(200, "struck_reason", "Sai")
	g.post(at+"/certify", papers(paper)).is(200, "certifications.1.replaces", "2026-copies-1")

	at = g.paidFor("2.000815", 4000)
	g.post(at+"/serve", `{}`).is(200, "status", "returned")
	g.get(at).is(200, "certifications.0.number", "3")

	sale := func(more string) string {
		return papers(`{"title": "Hợp đồng", "pages": 2, "copies": 3, "persons": [
			{"name": "Sáu", "identity": "056150000123", "way": "signed", "side": "A"},
			{"name": "Ba", "identity": "056080000002", "way": "signed", "side": "B"}],
			"deed": {"sheets": 1, "plots": [{"serial": "CS 123456"}]` + more + `}}`)
	}
	g.post(g.paidFor("2.001035", 50_000)+"/certify", sale("")).is(200, "certifications.0.id", "2026-transactions-1")
	at = g.paidFor("2.001035", 50_000)
	g.post(at+"/certify", sale("")).is(409, "code", "plot_warning")
	g.post(at+"/certify", sale(`, "warned": 1`)).is(200)
	g.get("/certifications/2026-transactions-2").is(200, "deed.warned", "1", "deed.plots.0.serial", "CS 123456")
}

func TestAProgramReadsInheritedBooks(t *testing.T) {
	const former = "?office=" + string(ot.Commune)
	p := ot.NewProvince(t)
	e := p.Certifying().CertifiesCopies("Học bạ")
	p.Merge(ot.Commune, ot.Successor)
	g := newProgram(p, ot.Successor).mandated()
	g.get("/books/2026-copies").is(200, "total.entries", "0")
	g.get("/books/2026-copies"+former).is(200, "total.entries", "1", "state", "closed", "next", "")
	g.get("/books/2026-copies/entries"+former).is(200, "items.0.office", string(ot.Commune))
	g.get("/certifications"+former+"&q=1").is(200, "items.0.code", e.Code)
	g.get("/certifications/2026-copies-1").is(404)
	g.get("/outgoing?office=" + string(ot.District)).is(404)
	g.post("/certifications/2026-copies-1/strike"+former, `{"reason": "Giả"}`).is(200)
	g.get("/books/2026-copies"+former).is(200, "total.struck", "1")
}

func TestAnEntryNamesAProvidersReceipt(t *testing.T) {
	p := ot.NewProvince(t)
	n, officer := p.Certifying(), p.Officer(ot.Commune)
	ot.Must(t, n.Till.SetUpAs(t.Context(), "test", payments.Change{Issuer: ot.Issuer(), Provider: new(receipt.Typed)}))
	n.CertifiesCopies("Học bạ")

	all, _, err := n.Receipts.OfDay(officer, n.Today())
	ot.Must(t, err)
	number := payments.TypedNumber{Series: "26TBB", Number: "7"}
	ot.Must(t, n.Receipts.TypeNumber(t.Context(), officer, all[0].Payment.String(), all[0].Parts[0].Key, number))

	reader := newProgram(p, ot.Commune, func(k *apikey.Terms) { k.Roles = nil })
	reader.get("/books/2026-copies/entries").is(200, "items.0.receipt", "26TBB 00000007")
}
