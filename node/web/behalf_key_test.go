package web

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account/apikey"
	"motcua/node/testkit/officetest"
	"motcua/node/web/api"
)

func TestBehalfAKeyIsNamedToThePersonAndToWhoeverSigns(t *testing.T) {
	t.Parallel()
	p := provinceOf(t, allOffices(), commune)
	p.full.Procedures = procedures2025()
	p.staff("xa", commune)
	p.admin("admin", commune)
	n := p.nodes[commune]
	sent := n.sendsSMS(t)
	xa := n.officer(t, "xa").get("/en/desk/offers/residents")
	xa.bringList("a.csv", []byte(residents))
	xa.get("/en/desk/offers?all=1").fill("/offers?view=due", "way", "letter")
	_, all, err := n.Outreach.Items(t.Context(), p.Accounts["xa"])
	must(t, err)
	at := "/offer/" + all[1].Offer.Code
	phone := n.browser(t).get("/en"+at).fill(at, "_last", "0102")
	phone.fill(at, "_do", "yes", "_phone", "0905000102", "collected_by", "self", "declaration", "true",
		"payout.way", "cash")
	filed := officetest.MustOf(n.Ledger.LoadUndecided("test", strings.TrimPrefix(phone.path, "/en/submissions/")))
	dossier := "/dossiers/" + filed.Record.ID().String()

	_, secret, err := n.Keys.Make(t.Context(), p.Accounts["admin"], apikey.Terms{
		Name: "Payroll", Purpose: "Chi trả", Personal: apikey.PersonalAll, Until: n.Today().AddDays(90),
		Roles: []directory.Role{directory.DeskOfficer},
	})
	must(t, err)
	handler := api.New(n.Office, nil, nil)
	call := func(action, body string, want int) {
		t.Helper()
		r := httptest.NewRequest(http.MethodPost, api.Base+dossier+action, strings.NewReader(body))
		r.Header.Set("Authorization", "Bearer "+secret)
		r.Header.Set("Content-Type", "application/json")
		r.Header.Set("Idempotency-Key", digest.Of([]byte(body)).String())
		w := httptest.NewRecorder()
		handler.ServeHTTP(w, r)
		if w.Code != want {
			t.Fatalf("%s: status = %d, want %d: %s", body, w.Code, want, w.Body)
		}
		n.doJob(t, "behalf/tell")
	}
	call("/accept", `{}`, http.StatusOK)
	call("/rectify", `{"applicant": {"address": "Xóm Cồn"}, "reason": "Đổi"}`, http.StatusOK)
	call("/rectify", `{"applicant": {"phone": "0911222333"}, "reason": "Đổi", "corrections_seen": 0}`, http.StatusConflict)
	xa.get("/en/desk" + dossier).sees("Cán bộ xa sent, and a program accepted it").lacks("Payroll changed")
	if len(sent) != 0 {
		t.Fatalf("messages = %d before payee or phone has changed", len(sent))
	}

	const payout = `{"way": "account", "holder": "NGUOI KHAC", "number": "123456789", "bank": "Vietcombank"}`
	for _, change := range []struct{ body, warning string }{
		{`"answers": {"payout": ` + payout + `}`, "Payroll changed who is paid"},
		{`"applicant": {"phone": "0911222333"}`, "Payroll changed the phone"},
	} {
		for range 2 { // a repeat tells nobody again
			call("/rectify", `{"reason": "Đổi", `+change.body+`}`, http.StatusOK)
		}
		onlyMessage(t, sent, "84905000102", "Payroll (API)")
		xa.get("/en/desk" + dossier).sees(change.warning)
	}

	// A change of procedure is no way around a correction.
	const refusal = "không đổi nơi nhận tiền"
	right, _ := n.Catalogue.Current(n.roots()[0].Procedure, n.Today())
	right.Code = "1.009999"
	p.full.Procedures = append([]directory.Procedure{right}, p.full.Procedures...)
	xa.get(counterPath+"?change="+filed.Record.ID().String()).enter("q", right.Code).lacks(refusal)
	xa.enter("form-payout.number", "987654321").says(refusal)

	xa.enter("form-payout.number", "123456789", "confirm", "store").stores()
	xa.get("/en/desk/dossiers/" + n.roots()[1].Chain.String()).sees("Payroll changed who is paid")
}
