package web

import (
	"path"
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/document/layout"
	"motcua/node/dossier"
)

const letterCode = "H32.22651-261125-0001"

// sendsByLetter receives a dossier that the department of home affairs decides, and writes to it.
func (b *browser) sendsByLetter() string {
	b.t.Helper()
	at := b.takesIn(1, "1.010775")
	b.mainAction(at).fill("/step").link("/refer").fill("/refer")
	return at
}

func decisionAbout(t *testing.T, whom string) []byte {
	file, err := layout.PDF(layout.Sheet{Title: "Quyết định: " + whom}, layout.A4)
	must(t, err)
	return file
}

// correctsAnswer sends the form that corrects an answer, with a readable decision about somebody.
func (b *browser) correctsAnswer(at, verdict, about string) *browser {
	b.t.Helper()
	form := b.get(at).link("/correct_answer").form("/correct_answer")
	scan := decisionAbout(b.t, about)
	return b.attach(form, "777.pdf", scan, "verdict", verdict, "reason", "Theo 777", "why", "Bấm nhầm")
}

func TestAnAnswerWithSomebodyElsesDecisionWarns(t *testing.T) {
	t.Parallel()
	const warns = "không có tên ai trong hồ sơ"
	_, b := wardAlone(t)
	at := b.sendsByLetter()
	b.mainAction(at).sees("Phải có tệp nếu Sở Nội vụ").omits("tệp văn bản (không bắt buộc)").omits(warns)
	b.attach(b.form("/answer"), "other.pdf", decisionAbout(t, "Phan Thị Khác"), "verdict", "1")
	b.says(warns).omits("Đã có kết quả")
	b.fill("/answer").sees("Đã có kết quả", "other.pdf", "Cảnh báo khi ghi nhận trả lời")
	if b.mainAction(at).form("/return").values.Get("warnings-shown") == "" {
		t.Error("the hand-over does not warn")
	}
	b.correctsAnswer(at, "1", letterCode).sees("Đã có kết quả", "777.pdf")
	if b.mainAction(at).form("/return").values.Get("warnings-shown") != "" {
		t.Error("the right file warns")
	}
}

func TestAWrongVerdictIsCorrectedWithoutASecondLetter(t *testing.T) {
	t.Parallel()
	p, b := wardAlone(t)
	at := b.sendsByLetter()
	b.get(at).omits("Sửa trả lời đã ghi")
	b.mainAction(at).answersWithFile("3").sees("Chuyển bằng giấy đến", "Sửa trả lời đã ghi")
	b.correctsAnswer(at, "2", letterCode).sees("Ghi nhầm, đã sửa").omits("Chuyển bằng giấy đến")

	b.link("/correct_answer").fill("/correct_answer", "verdict", "1", "reason", "Thiếu tệp", "why", "Nhầm")
	b.get(at).omits("Thiếu tệp").omits("Mở lại hồ sơ, hẹn trả") // a refused correction leaves nothing
	for _, c := range []struct {
		verdict string
		outcome dossier.Outcome
		results int
	}{{"1", dossier.Approved, 1}, {"2", dossier.Rejected, 0}, {"3", 0, 0}, {"1", dossier.Approved, 1}} {
		b.correctsAnswer(at, c.verdict, letterCode).sees()
		chain, err := digest.Parse(path.Base(at))
		must(t, err)
		h, err := p.nodes[firstWard].Ledger.Load("test", chain)
		must(t, err)
		if h.State.Outcome != c.outcome {
			t.Errorf("verdict %s: outcome = %v, want %v", c.verdict, h.State.Outcome, c.outcome)
		}
		recalled := func(is dossier.Issue) bool { return !is.Amended.IsZero() }
		valid := slices.DeleteFunc(slices.Clone(h.State.Issues), recalled)
		if len(valid) != c.results {
			t.Errorf("verdict %s: valid results = %d, want %d", c.verdict, len(valid), c.results)
		}
	}
	b.seeksInBox("261125-0001.2/PC").omits(letterCode)

	p.setLine(firstWard, true)
	p.staff("clerk", firstWard)
	p.Accounts["clerk"].Grants[2].Role = directory.Specialist
	clerk := p.nodes[firstWard].officer(t, "clerk")
	clerk.get(at).sees(letterCode).omits("Sửa trả lời đã ghi")
	form := b.get(at + "/correct_answer").form("/correct_answer")
	form.values.Set("once", clerk.get(at+"/return").form("/return").values.Get("once"))
	clerk.send(form, "", nil, "verdict", "2", "reason", "Tự sửa", "why", "Nhầm").says("Chỉ hủy được bước")
	b.get(at).omits("Tự sửa")
	b.mainAction(at).fill("/return").get(at).sees("Đã trả kết quả").omits("Sửa trả lời đã ghi")
}

func TestACorrectedObjectionDoesNotWarn(t *testing.T) {
	t.Parallel()
	_, b := wardAlone(t)
	at := b.takesIn(1, "1.010775")
	b.get(at+"/refer").fill("/refer", "body", "Công an xã", "note", "Xác minh", "until", "26/11/2026")
	b.link("/answer").sees("tệp văn bản (không bắt buộc)").answersWithFile("2")
	if b.mainAction(at).form("/step").values.Get("warnings-shown") == "" {
		t.Error("the objection does not warn")
	}
	if b.correctsAnswer(at, "1", letterCode).mainAction(at).form("/step").values.Get("warnings-shown") != "" {
		t.Error("the corrected objection warns")
	}
}
