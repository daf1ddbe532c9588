package web

import (
	"net/http"
	"strings"
	"testing"

	pdffile "motcua/node/document/pdf"
)

const residents = `DANH SÁCH NGƯỜI CAO TUỔI
Họ và tên;Ngày sinh;CCCD;Dân tộc;Địa chỉ
Võ Thị <b>Lành</b>;02/11/1951;56151000102;Kinh;"Thôn An Ninh, xã Diên Khánh, tỉnh Khánh Hòa"
Cao Văn Phú;1950;056050000104;Kinh;"Thôn An Ninh, xã Diên Khánh, tỉnh Khánh Hòa"
Hồ Thị Sen;1939;225001234;Kinh;Thôn An Ninh
`

func TestAnOfferThroughThePages(t *testing.T) {
	t.Parallel()
	p := provinceOf(t, allOffices(), commune)
	p.full.Procedures = procedures2025()
	p.staff("xa", commune)
	n := p.nodes[commune]
	xa := n.officer(t, "xa")
	xa.get("/en/desk/offers").sees("Nobody is due", "There is no list of residents").link("/offers/residents")
	xa.bringList("a.csv", []byte("Tên,Tuổi\nA,80\n")).says("no row of headings")
	xa.attach(xa.form("/preview"), "a.csv", []byte(residents)).
		sees("Nothing is stored yet", "The list has 2 people", "a title above the table", "it cannot be read for sure")
	xa.get("/en/desk/offers").sees("There is no list of residents").link("/offers/residents")
	xa.bringList("a.csv", []byte(residents)).
		sees("The list has 2 people", "1 row needs fixing", "Personal number: it cannot be read for sure")
	blank := xa.get("/en/desk/offers/residents/blank").body
	xa.get("/en/desk/offers/residents").bringList("a.xlsx", []byte(blank)).
		says("no row about a person")

	xa.get("/en/desk/offers").sees("Võ Thị <b>Lành</b>", "Turned 75 on 02/11/2026", "lacks the columns")
	xa.fill("/offers?view=due", "way", "letter").says("Tick at least one")
	xa.get("/en/desk/offers?all=1").fill("/offers?view=due", "way", "letter").sees("2 letters are made").link("/letters/")
	file, err := pdffile.Open([]byte(xa.body))
	must(t, err)
	if pages, err := file.Pages(); len(pages) != 2 {
		t.Errorf("the letters have %d pages: %v", len(pages), err)
	}
	_, all, err := n.Outreach.Items(t.Context(), p.Accounts["xa"])
	must(t, err)
	phu, lanh := all[0], all[1]

	phone := n.browser(t).get("/en/track").fill("/track", "code", strings.ToLower(lanh.Offer.Code))
	at := "/offer/" + lanh.Offer.Code
	if phone.fill(at, "_last", "0104").says("fit no offer"); strings.Contains(phone.body, "Lành") {
		t.Error("the code alone shows her name")
	}
	phone.fill(at, "_last", "0102").sees("Võ Thị <b>Lành</b>", "02/11/1951", "Thôn An Ninh")
	phone.send(phone.forms[len(phone.forms)-1], "", nil, "_do", "never").sees("will send you no offer again")
	phone.fill(at, "_last", "0102").sees("You have chosen to get no offers").fill(at, "_do", "reopen")
	phone.fill(at, "_do", "yes", "collected_by", "self", "payout.way", "cash").says("telephone")
	phone.fill(at, "_do", "whole", "_phone", "0905111222", "declaration", "true").sees("Ethnic")
	yes := phone.form(at)
	phone.send(yes, "", nil, "_do", "yes", "person.residence.street", "Số 12")
	if !strings.HasPrefix(phone.path, "/en/submissions/") {
		t.Fatalf("a yes leads to %s: %s", phone.path, phone.text())
	}
	phone.link("/dossiers/").sees("Số 12")
	phone.send(yes, "", nil).sees("The dossier for this is filed")

	xa.get("/en/desk/offers?q="+phu.Offer.Code).link("/offers/"+phu.ID).sees("Was born in 1950", "Letter made")
	counter := xa.forms[len(xa.forms)-1]
	xa.send(counter, "", nil, "_do", "yes", "collected_by", "self", "payout.way", "cash", "declaration", "true",
		"_filer", "Cao Thị Mai").says("how the relative is related")
	xa.send(counter, "", nil, "_relation", "Con").sees("Cao Văn Phú", "The dossier of the offer is accepted")
	xa.get("/en/desk/offers/figures").sees("2 cases were due, 2 were offered and 0 served")
	if xa.get("/en/desk/offers/letters/" + phu.ID); xa.status != http.StatusNotFound {
		t.Errorf("a letter after the yes: %d", xa.status)
	}
}
