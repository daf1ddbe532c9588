package web

import (
	"strings"
	"testing"

	"motcua/node/form"
)

const (
	groomCard = "056094000444||Lê Văn Hùng|09091994|Nam|Diên Khánh, Khánh Hòa|10052021"
	brideCard = "056197000445||Trịnh Thị Yến|10101997|Nữ|Diên Khánh, Khánh Hòa|11062022"
)

func TestEachPersonsFieldTakesACard(t *testing.T) {
	t.Parallel()
	p, b := wardAlone(t)
	for i, scan := range [][]string{
		{"form-wife.paper.number", brideCard},
		{"form-wife.name", brideCard},
		{"form-wife.paper.number", "056100000999" + brideCard}, // behind a number that stood there
		{"identity", brideCard},
		{"name", "Lê Văn Hùng" + brideCard},
	} {
		b.get(counterPath).enter("identity", groomCard, "q", marriageCode).holds("has-identity", "")
		b.enter(scan...).omits("Chưa xác nhận giấy tờ nào").holds("has-identity", "true")
		b.holds("form-wife.name", "Trịnh Thị Yến", "form-husband.name", "Lê Văn Hùng")
		b.confirms("twice", "true").stores()

		answers := p.nodes[firstWard].roots()[i].Submission.Answers
		for id, want := range map[string]string{
			"wife.paper.number": "056197000445", "wife.born": "1997-10-10", "wife.paper.issued": "2022-06-11",
			"husband.paper.number": "056094000444", "husband.born": "1994-09-09",
		} {
			if got := form.At(answers, id); !strings.Contains(got, want) {
				t.Errorf("scanned into %s: %s = %q, want %q", scan[0], id, got, want)
			}
		}
		if got := strings.Count(string(answers), "Việt Nam"); got != 2 {
			t.Errorf("scanned into %s: %d nationalities in %s", scan[0], got, answers)
		}
	}

	b.get(counterPath).enter("identity", haiCard, "q", "1.000656").enter("form-deceased.name", sauCard[:45])
	b.says("bị thiếu").holds("form-deceased.name", "").enter("form-deceased.name", sauCard)
	b.holds("form-deceased.paper.number", "056150000777", "was-focus", "form-death.day")
	b.enter("form-deceased.paper.number", "056150000778").sees("đã bị xóa khỏi tờ khai").holds("form-deceased.born", "")
}

func TestNothingAtTheCounterVanishesUnannounced(t *testing.T) {
	t.Parallel()
	_, n := officialProvince(t)
	b := n.officer(t, "xa").get(counterPath)
	const changed = "Đã đổi thủ tục"
	b.enter("identity", haiCard).enter("identity", sauCard).sees("Đã thay Nguyễn Văn Hải")
	b.enter("q", statusCode).enter("q", marriageCode).omits(changed).enter("q", statusCode).omits(changed)
	b.enter("form-person.name", "Lê Thị Bảy").sees("đã bị xóa khỏi tờ khai")

	b.enter("q", "9.999999").says("Không có thủ tục").enter("q", statusCode).omits(changed)
	b.holds("form-person.name", "Lê Thị Bảy").enter("q", funeral).sees(changed)
}

func TestNoDocumentsIsATickOfItsOwn(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.enter("identity", haiCard, "q", funeral)
	for range 3 {
		b.enter("pressed", "enter").sees("Chưa xác nhận giấy tờ nào", "Đủ giấy tờ bắt buộc: tiếp nhận").omits(firstCode)
	}
	b.enter("no-papers", "true", "look", "stay").sees("Tiếp nhận, không có giấy tờ")
	b.enter("confirm", "store").sees(firstCode) // as the button posts without a script
	if papers := p.nodes[commune].roots()[0].Submission.Intake.Papers; len(papers) != 0 {
		t.Errorf("recorded %+v", papers)
	}
}
