package web

import (
	"net/http"
	"strings"
	"testing"
	"time"

	"motcua/node/testkit/officetest"
)

// paidByTheWrongCard has a clerk scan Sáu's card for Hoa's dossier, take the fee and add a scan. She is on its page.
func paidByTheWrongCard(t *testing.T) (p *province, clerk *browser) {
	p, _, clerk = onlyOffice(t, firstWard)
	must(t, p.nodes[firstWard].Till.SetIssuerAs(t.Context(), "test", officetest.Issuer(), new(uint32)))
	clerk.beginsVisit(sauCard, statusCode)
	clerk.enter("phone", "0905000111", "pay-fee-0", "15.000", "pay-means", "1", "look", "1").stores()
	return p, clerk.get("/vi/desk/dossiers/" + p.nodes[firstWard].roots()[0].Chain.String())
}

func TestADossierInErrorEndsAndTheCounterBeginsAfresh(t *testing.T) {
	t.Parallel()
	p, clerk := paidByTheWrongCard(t)
	n, at := p.nodes[firstWard], clerk.path
	before := n.roots()[0]
	secret := clerk.get("/vi/desk/slips/" + before.Code).first(`([0-9A-Z]{5}-[0-9A-Z]{5})<`)
	visit := n.browser(t).opens(before.Code, secret).sees(sauName)
	p.later(10 * time.Minute)

	clerk.get(at).link("/in_error").enter("reason", "Quét nhầm thẻ").sees("Hồ sơ nhầm đã kết thúc").omits(sauName)
	clerk.enter("identity", hoaCard).holds("procedure", statusCode, "taken-time", "", "taken-payment", "")
	clerk.enter("taken-time", "true", "taken-payment", "true", "pay-fee-0", "15.000", "look", "1").stores()

	wrong, right := n.roots()[0], n.roots()[1]
	if !wrong.IsInError() || wrong.ReceivedAgainAs != right.Code || wrong.Bill.Received() != 0 {
		t.Errorf("in error: %v, followed by %q, bill %+v", wrong.IsInError(), wrong.ReceivedAgainAs, wrong.Bill)
	}
	if right.Due != before.Due || right.Bill.Received() != before.Bill.Received() || before.Bill.Received() == 0 {
		t.Errorf("the right one is due %d with %+v, want %d with %+v", right.Due, right.Bill, before.Due, before.Bill)
	}
	storedAnswersAre(t, right, "person.name", "Lê Thị Hoa")

	own := clerk.get("/vi/desk/slips/" + right.Code).first(`([0-9A-Z]{5}-[0-9A-Z]{5})<`)
	hers := n.browser(t).opens(right.Code, own).sees("Lê Thị Hoa")
	for _, seen := range []string{clerk.text(), hers.text(), string(right.Submission.Answers)} {
		for _, others := range []string{sauName, sauNumber, "0905000111", "1950"} {
			if strings.Contains(seen, others) {
				t.Errorf("%q of the wrong person has gone along: %s", others, seen)
			}
		}
	}

	visit.get("/vi/dossiers/" + before.Code).isRefused(http.StatusNotFound)
	n.browser(t).opens(before.Code, secret).says("Không có hồ sơ nào khớp")
	clerk.get("/vi/desk/counter?after=" + before.Chain.String()).says("đã được tiếp nhận lại")
}

func TestNothingGoesAlongThatTheClerkHasNotChosen(t *testing.T) {
	t.Parallel()
	p, clerk := paidByTheWrongCard(t)
	n := p.nodes[firstWard]
	paid := n.roots()[0].Bill.Received()
	p.later(time.Hour)

	clerk.link("/in_error").enter("reason", "Quét nhầm thẻ").enter("identity", hoaCard).says("cần được hoàn lại")
	clerk.enter("pay-means", "0", "look", "1").stores()

	wrong, right := n.roots()[0], n.roots()[1]
	if wrong.Bill.Received() != paid || right.Bill.Received() != 0 || right.AcceptedAt() != n.Now().UnixMilli() {
		t.Errorf("bills %+v and %+v, received at %d", wrong.Bill, right.Bill, right.AcceptedAt())
	}
}
