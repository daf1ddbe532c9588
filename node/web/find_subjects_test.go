package web

import (
	"testing"

	"motcua/node/casework/subjects"
	"motcua/node/testkit/mock/trustmock"
)

func TestSearchFindsWhomADossierIsAbout(t *testing.T) {
	t.Parallel()
	p, b := wardAlone(t)
	n := p.nodes[firstWard]
	const code = "H32.22651-261125-0001"
	at := b.takesIn(1, "1.000656", "pay-means", "0", "form-deceased.name", "Huỳnh Văn Thọ",
		"form-deceased.paper.kind", "card", "form-deceased.paper.number", "056045007777")
	n.entersAlone(t, at, "061")
	b.get(at + "/step").fill("/step")
	p.setLine(firstWard, true)
	p.staff("dat", firstWard)
	for i := range p.Accounts["dat"].Grants {
		p.Accounts["dat"].Grants[i].Fields = []string{"land"}
	}
	ofLand := n.officer(t, "dat")
	for range 2 { // before and after it is indexed
		for _, typed := range []string{"huynh van tho", "Thọ", "056045007777", "số 61", "61/2026"} {
			b.seeksInBox(typed).sees(code)
			ofLand.seeksInBox(typed).omits(code)
		}
		b.seeksInBox("Trần Văn Thọ").omits(code)
		must(t, subjects.Index{Store: n.Store}.CatchUp(t.Context()))
	}
	b.get(workList).sees("Huỳnh Văn Thọ", "Người nộp: ").get(returnPath).looksFor("056045007777").omits(code)
	b.looksFor("Huỳnh Văn Thọ").sees(code, "Huỳnh Văn Thọ Đang giải quyết", "Chủ hồ sơ Nguyễn Văn Hải")
	b.get(at+"/rectify").enter("form-deceased.name", "Huỳnh Văn Lộc", "reason", "Nhầm tên").sees()
	b.seeksInBox("Huỳnh Văn Thọ").omits(code).seeksInBox("Huỳnh Văn Lộc").sees(code)
	b.get(workList).sees("Huỳnh Văn Lộc").omits("Huỳnh Văn Thọ")

	b.get(counterPath).enter("identity", code).isAt(at)
}

func TestSearchFindsOutgoingNumbers(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	_, b, paths := p.atDistrict(t, 1)
	b.seeksInBox("1/QD-UBND").omits(firstCode)
	b.get(paths[0]+"/draft").proposes("", nil).link("/review").fill(queuePage, "pin", trustmock.PIN)
	b.seeksInBox("1/QD-UBND").sees(firstCode, "số 01/QĐ-UBND").seeksInBox("01/TB-UBND").omits(firstCode)
}

func TestSearchFindsCertifications(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	b.get(certifyPath).enter("identity", haiCard).enter("p1-paper", "Học bạ", "p1-pages", "2", "p1-copies", "3")
	b.enter().sees("Bản sao: số 01")
	for _, typed := range []string{"01/2026", "số 1", "van hai"} {
		b.seeksInBox(typed).sees("Học bạ").link("/entries/").sees("Học bạ")
	}
	b.seeksInBox("01/2025").omits("Học bạ")
}

func TestSearchFindsAReceiptWithItsSeries(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	const code = "H32.22651-261125-0001"
	at := b.takesIn(1, "1.013225", "pay-means", "0")
	b.seeksInBox("AA/26 2").omits(code)
	b.get(at+"/charge").fill("/charge", "fee-0", "75.000", "reason", "Theo biểu phí")
	b.get(at+"/pay").fill("/pay", "means", "1", "series", "AA/26", "number", "0002").sees("AA/26 0002")
	for _, typed := range []string{"2", "AA/26 2", "aa/26 số 0002"} {
		b.seeksInBox(typed).sees(code)
	}
	b.seeksInBox("AB/26 2").omits(code).seeksInBox("AA/26 3").omits(code)
}

func TestSearchFindsLettersAndAnswers(t *testing.T) {
	t.Parallel()
	p, b := wardAlone(t)
	at := b.sendsByLetter()
	b.seeksInBox("777/QĐ-SNV").omits(letterCode)
	b.mainAction(at).fill("/answer", "verdict", "2", "reason", "Không đủ", "number", "Số 777/QĐ-SNV, ngày 24/11/2026")
	for range 2 { // before and after it is indexed
		for _, typed := range []string{"261125-0001.1/PC", "777/QĐ-SNV", "777/qd-snv"} {
			b.seeksInBox(typed).sees(letterCode)
		}
		b.seeksInBox("778/QĐ-SNV").omits(letterCode)
		must(t, subjects.Index{Store: p.nodes[firstWard].Store}.CatchUp(t.Context()))
	}
}
