package web

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/integration/dataset"
	"motcua/node/result"
	"motcua/node/store/env"
	"motcua/node/testkit/printtest"
)

const (
	alcoholName  = "Cấp Giấy phép bán lẻ rượu"
	alcoholWords = "giấy phép bán lẻ rượu"
	kiteName     = "Cấp phép thả diều đêm"
	enteredPage  = "/vi/desk/province/entered"
)

// licenceTerms are made up.
var licenceTerms = []string{
	"decision", "1234/QĐ-UBND", "result", "Giấy phép", "limit", "10", "unit", "working_day",
	"fee", "fixed", "amount", "200.000",
	"document-0", "Đơn đề nghị cấp phép", "document-0-originals", "1",
	"document-1", "Hợp đồng thuê địa điểm", "document-1-copies", "2",
}

// entersAlcohol searches the listed licence, and enters its terms.
func (b *browser) entersAlcohol(typed ...string) *browser {
	b.t.Helper()
	b.get(counterPath).enter("identity", haiCard).enter("q", alcoholWords).sees("Ghi giấy tờ và thời hạn")
	b.enter("enter", b.first(`name="enter" value="([^"]+)"`)).sees(alcoholName)
	b.holds("limit", "", "unit", "", "fee", "", "document-0", "")
	return b.enter(slices.Concat(licenceTerms, typed)...)
}

// entersKite enters a procedure that the catalogue does not list.
func (b *browser) entersKite(typed ...string) *browser {
	b.t.Helper()
	b.get(counterPath).enter("identity", haiCard, "enter", "unlisted").sees("chưa có trong danh mục")
	return b.enter(slices.Concat(licenceTerms, []string{"name", kiteName, "field", "civil_status"}, typed)...)
}

// receivesChosen confirms the documents of the form at hand, and returns the address of the dossier.
func (b *browser) receivesChosen() string {
	b.t.Helper()
	return b.confirms("pay-means", "0").enter().sees("Đã tiếp nhận").first(`(/vi/desk/dossiers/\w+)`)
}

// slipOf returns the words of a dossier's receipt slip, without blanks.
func (b *browser) slipOf(at string) string {
	b.t.Helper()
	file := []byte(b.get(at).link("/receipt").body)
	printtest.Save(b.t, b.t.Name()+".pdf", file)
	words, err := result.Words(file)
	must(b.t, err)
	return strings.Join(strings.Fields(words), "")
}

func (b *browser) slipSays(at string, words ...string) {
	b.t.Helper()
	slip := b.slipOf(at)
	for _, w := range words {
		if !strings.Contains(slip, strings.ReplaceAll(w, " ", "")) {
			b.t.Errorf("the slip lacks %q: %s", w, slip)
		}
	}
}

func TestAWardReceivesAndReturnsAnAlcoholLicenceOffline(t *testing.T) {
	t.Parallel()
	p, b := wardAlone(t)
	n := p.nodes[firstWard]
	b.entersAlcohol().sees("1234/QĐ-UBND", "200.000", "09/12/2026").holds("identity", haiNumber)
	at := b.receivesChosen()
	b.slipSays(at, alcoholName, "Hợp đồng thuê địa điểm", "10 ngày làm việc", "quyết định công bố: 1234/QĐ-UBND")
	if slip := b.slipOf(at); strings.Contains(slip, "tụcL.") {
		t.Errorf("the slip gives a stand-in as the national code: %s", slip)
	}

	b.get(at).sees("Xin giấy phép bán lẻ rượu", "Thẩm định hồ sơ", "200.000")
	b.get(at+"/draft").proposes("", nil, "outcome", "approved").sees("Đã trình")
	b.get(at+"/review").fill(queuePage).get(handPile).fill(handPile, "all", "shown")
	b.get(at+"/pay").fill("/pay", "means", "1", "series", "AA/26", "number", "0001").sees()
	b.get(at+"/return").fill("/return", "method", "desk").sees("Đã trả kết quả")
	b.resultSays(at, "GIẤY PHÉP", "Nguyễn Văn Hải")

	b.get("/vi/desk/figures?from=1/11/2026&to=30/11/2026").link("/figures?field=").sees(alcoholName)
	evidence := b.get(at).link("/desk/evidence/").body
	check(t, n.browser(t), evidence, "", nil).sees("Hợp lệ", alcoholName, "bước xử lý: Thẩm định hồ sơ")

	file := b.get(at).part(`id="results"`, "</section>").first(`href="(/vi/desk/files/\w+/\w+)"`)
	check(t, n.browser(t), b.get(file+"/proof").body, "", nil).says(alcoholName)

	source := dataset.Source{Env: n.Office.Env, Ledger: &n.Office.Ledger, Looks: &n.Office.Looks}
	_, err := source.Next(t.Context(), dataset.Request{Purpose: dataset.Statistics})
	must(t, err)
}

func TestASecondClerkCorrectsAnEntryAndNoDossierChanges(t *testing.T) {
	t.Parallel()
	p, _, first := onlyOffice(t, firstWard)
	old := first.entersAlcohol().receivesChosen()

	p.staff("hai.xa", firstWard)
	b := p.nodes[firstWard].officer(t, "hai.xa").get(counterPath).enter("identity", sauCard, "q", alcoholWords)
	b.sees("Hợp đồng thuê địa điểm").enter("enter", b.last().values.Get("procedure"))
	b.holds("limit", "10", "amount", "200000", "document-1-copies", "2")
	b.enter("limit", "5", "fee", "by_rule", "amount", "", "document-1", "Giấy chứng nhận kinh doanh")
	b.sees("02/12/2026").holds("name", "Trần Thị Sáu")

	b.slipSays(b.receivesChosen(), "5 ngày làm việc", "Giấy chứng nhận kinh doanh")
	b.slipSays(old, "10 ngày làm việc", "Hợp đồng thuê địa điểm")
	b.get(old).sees("200.000", "09/12/2026")
}

func TestAnEntryIsCheckedAndOnlyOfThisOfficesLevel(t *testing.T) {
	t.Parallel()
	p, _, b := onlyOffice(t, firstWard)
	for words, typed := range map[string][]string{
		"Còn thiếu: Thời hạn":      {"limit", ""},
		"từ 0 đến 999":             {"limit", "1000"},
		"Còn thiếu: Tính bằng":     {"unit", "year"},
		"Còn thiếu: Phí":           {"fee", ""},
		"Ghi số tiền khi":          {"fee", "free"},
		"số bản chính hoặc":        {"document-0-originals", ""},
		"Còn thiếu: Số quyết định": {"decision", "\u200b"},
		"Có nội dung cần sửa":      {"document-0", strings.Repeat("ệ", 300)},
		"Còn thiếu: Lĩnh vực":      {"field", "none"},
		"có dạng 1.001193":         {"national", "L.000001"},
		"đã có thủ tục mang mã":    {"national", birthAlone},
		"mang mã hay tên này":      {"name", alcoholName},
	} {
		b.entersKite(typed...).says(words)
	}

	refused := 0
	for _, l := range khanhhoa.Cards(p.Annexes, "2026-11-25").Listed(p.full.Procedures) {
		if foreign := l.Agency != "" || l.Level != "commune"; foreign && refused < 20 {
			b.get("/vi/desk/counter/enter?code=" + l.Code).stuck(http.StatusNotFound)
			refused++
		}
	}
	if refused == 0 {
		t.Error("no entry of another level or agency was tried")
	}

	b.entersKite().enter("enter", b.last().values.Get("procedure")).enter("forget", "1")
	b.get(counterPath).enter("q", kiteName).omits("1234/QĐ-UBND")
}

func TestAnUnlistedProcedureGivesWayToTheCatalogue(t *testing.T) {
	t.Parallel()
	const code = "1.099990"
	p, _, b := onlyOffice(t, firstWard)
	at := b.entersKite("national", code).receivesChosen()
	b.slipSays(at, kiteName, code)
	b.get(counterPath).enter("q", "tha dieu dem").holds("procedure", code)

	published, _ := p.full.Procedure("1.004873")
	published.Code, published.Name = code, directory.Text{VI: "Cho phép thả diều"}
	p.publish(func() { p.full.Procedures = append(slices.Clone(p.full.Procedures), published) })

	b.get(counterPath).enter("q", code).sees("Cho phép thả diều").omits("1234/QĐ-UBND").holds("procedure", code)
	b.get(at).sees("Hợp đồng thuê địa điểm", "Thẩm định hồ sơ", "200.000")
}

func TestASuccessorGetsEnteredProceduresAndTheirDossiers(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("moi", island)
	old, heir := p.nodes[commune], p.nodes[island]
	b := old.officer(t, "xa")
	at := b.entersKite().receivesChosen()
	b.entersKite("name", "Cho phép đua bò").sees("Cho phép đua bò")

	must(t, old.Figures.Jobs()[0].Do(t.Context()))
	if counts := p.OpenCounts[0]; len(counts) != 1 || directory.ValidCounts(counts) != nil {
		t.Errorf("open dossiers = %+v, want one count that the directory accepts", counts)
	}

	p.Closed = successors{commune: {island}}
	p.later(6 * 24 * time.Hour)
	must(t, old.Giver.OrderHere(t.Context(), island))
	must(t, old.Giver.GiveAll(t.Context()))
	for p.carry() > 0 {
	}

	b = heir.officer(t, "moi")
	b.get("/vi/desk/list?view=taken").sees(kiteName)
	b.get(at+"/draft").proposes("", nil, "outcome", "approved").sees("Đã trình")
	b.get(counterPath).enter("q", "đua bò").sees("Hợp đồng thuê địa điểm")
}

func TestTheCentreEntersADepartmentsProcedure(t *testing.T) {
	t.Parallel()
	const centre, department = "H32.01", "H32.02"
	p := provinceOf(t, khanhhoa.Offices2025(), centre, department)
	p.full.Procedures = procedures2025()
	p.staff("tt", centre)
	p.staff("so", department)

	b := p.nodes[centre].officer(t, "tt").entersKite("level", "department").enter("office", department)
	b.receivesChosen()
	p.carry()

	// A restart forgets what the node has only in memory.
	n := p.nodes[department]
	restarted := env.New(env.Config{Store: n.Store, Catalogue: p.Tables(), Directory: p.Tables(), Now: n.Now})
	rows, err := n.Ledger.InProgress()
	must(t, err)
	if got, ok := restarted.Catalogue.Procedure(rows[0].Procedure, rows[0].ProcVersion); !ok || got.Name.VI != kiteName {
		t.Errorf("the department finds %q, want %q", got.Name.VI, kiteName)
	}
	n.officer(t, "so").get("/vi/desk").link("/desk/dossiers/").sees(kiteName, "Hợp đồng thuê địa điểm")
}

func TestTheEditorAdoptsWhatAnotherOfficeHasEntered(t *testing.T) {
	t.Parallel()
	const code, other = "1.099990", "H32.02"
	p := provinceOf(t, khanhhoa.Offices2025(), firstWard, other)
	p.full.Procedures = procedures2025()
	p.staff("so", other)
	p.nodes[other].officer(t, "so").entersKite().sees("1234/QĐ-UBND")
	b := editorOf(t, p, "bientap")

	p.setLine(other, false)
	b.get(enteredPage).sees("1 trên 2").omits(kiteName)
	p.setLine(other, true)
	p.later(time.Minute)
	b.get(enteredPage).sees("2 trên 2", kiteName, "Hợp đồng thuê địa điểm", "200.000").omits("Nguyễn Văn Hải")

	field := b.first(`name="(code-[^"]+)"`)
	b.enter(field, birthAlone).says("Nhập mã quốc gia")
	draft := b.enter(field, code).sees(code).path
	b.get(draft+"/procedures/"+code).sees(kiteName, "Hợp đồng thuê địa điểm", "Thẩm định hồ sơ")
	b.get(draft+"/procedures/"+code+"/procedures/0").holds("limit", "10")
}

// printSays wants some words in the PDF that is shown.
func (b *browser) printSays(want string) {
	b.t.Helper()
	words, err := result.Words([]byte(b.body))
	must(b.t, err)
	if words = strings.Join(strings.Fields(words), ""); !strings.Contains(words, strings.ReplaceAll(want, " ", "")) {
		b.t.Errorf("the print lacks %q: %s", want, words)
	}
}
