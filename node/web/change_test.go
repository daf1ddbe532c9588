package web

import (
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
)

const changedCode = "H32.22327-261125-0002"

// addRightProcedure adds one that is like the funeral allowance, and returns its code.
func (p *province) addRightProcedure() string {
	n := p.nodes[commune]
	right, _ := n.Catalogue.Current(funeral, n.Today())
	right.Code, right.Name = "1.009999", directory.Text{VI: "Trợ cấp đột xuất"}
	p.full.Procedures = append([]directory.Procedure{right}, p.full.Procedures...)
	return right.Code
}

func TestAChangedProcedureKeepsWhatCameToTheCounter(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	n, procedure := p.nodes[commune], p.addRightProcedure()
	b := n.officer(t, "xa").get(counterPath)
	b.enter("identity", haiCard, "for", "another")
	b.enter("filer-identity", sauCard, "right", "related", "relation", "vợ", "q", funeral).confirms().enter()
	wrong := b.link("/desk/dossiers/").path

	p.later(time.Hour)
	b.link("/stop").link("/counter?change=").holds("name", "Nguyễn Văn Hải", "filer-name", "Trần Thị Sáu")
	b.enter("q", funeral).says("Hãy chọn thủ tục đúng")
	b.enter("q", procedure).holds("has-death_record", "true", "relation", "vợ")
	b.enter("email", "khac@vidu.vn").says("không đổi thông tin liên hệ")
	b.enter("email", "", "name", "Lê Khác", "look", "1").enter().says("không đổi chủ hồ sơ")
	if n.roots()[0].Ended() {
		t.Fatal("the dossier has ended before the change is stored")
	}

	sent := *b.enter("name", "Nguyễn Văn Hải", "look", "1").last()
	for range 2 {
		b.send(sent, "", nil).sees("Đã tiếp nhận " + changedCode)
	}
	b.get(wrong).sees("Đã đổi thủ tục", "Xem hồ sơ "+changedCode)
	b.get("/vi/desk/return?dossier="+n.roots()[0].Chain.String()).says("Đã đổi thủ tục", changedCode)
	all := n.roots()
	if len(all) != 2 {
		t.Fatalf("dossiers = %d, want 2", len(all))
	}
	if all[1].Due != all[0].Due {
		t.Errorf("due = %d, want %d", all[1].Due, all[0].Due)
	}

	audit, err := n.SelfAudit().Whole(t.Context())
	must(t, err)
	for _, check := range audit.Checks {
		if len(check.Differences) > 0 {
			t.Errorf("audit of %s: %+v", check.Name, check.Differences)
		}
	}

	n.browser(t).get("/vi/track").fill("/track", "code", firstCode, "last", "0123").sees(changedCode).omits("rút hồ sơ")
}

func TestAChangedProcedureKeepsWhatWasFiledOnline(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	n, procedure := p.nodes[commune], p.addRightProcedure()
	hai := n.registered(t, "hai.nguyen")
	clerk := n.officer(t, "xa").get("/vi/desk/submissions/" + fileWhole(t, hai, "")).fill("/accept")

	scanned, err := n.Blobs.PutPaper(t.Context(), strings.NewReader(string(pdf)+"\n"), 1<<20)
	scanned.Name = "ban quet.pdf"
	must(t, err, n.Acts.AddScan(t.Context(), p.Accounts["xa"], n.roots()[0].Chain, dossier.Scanned{
		File: scanned, Source: dossier.FromFile, Pages: 1, Paper: dossier.Particulars{Title: "Sổ khám", Owner: "Hải"},
	}, ""))

	clerk.link("/counter?change=").enter("q", procedure).sees("to khai.pdf")
	clerk.enter("office", string(island)).enter().sees("Đã tiếp nhận " + changedCode)
	p.carry()
	p.staff("dao", island)
	p.nodes[island].officer(t, "dao").link("/desk/dossiers/").sees(changedCode, "Sổ khám")
	if all := n.roots(); all[1].Due != all[0].Due {
		t.Errorf("due at another office = %d, want %d", all[1].Due, all[0].Due)
	}

	hai.get("/vi/dossiers").sees("Đã đổi thủ tục")
	hai.get("/vi/dossiers/" + firstCode).sees("Đã đổi thủ tục").omits("rút hồ sơ")
	hai.link("/dossiers/"+changedCode).sees("Trợ cấp đột xuất", "to khai.pdf", firstCode)
}
