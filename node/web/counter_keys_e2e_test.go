//go:build e2e

package web

import (
	"cmp"
	"slices"
	"testing"

	"motcua/node/dossier"
	"motcua/node/testkit/chromium"
)

// accept is the key that confirms the documents and receives the dossier.
const accept = chromium.F2

// twenty are procedures of a commune, with the keys between choosing each and its code. Half are found
// by words.
var twenty = []struct{ code, words, keys string }{
	{"1.001193", "dang ky khai sinh", accept},
	{"1.000894", "dang ky ket hon", accept},
	{"1.000656", "dang ky khai tu", accept},
	{"1.004873", "tinh trang hon nhan", accept},
	{"1.004837", "giam ho", accept},
	{"2.001019", "di chuc", accept},
	{"1.012812", "tranh chap dat", accept},
	{"1.014027", "huu tri xa hoi", accept},
	{"1.010803", "tho cung liet si", accept},
	{"2.001263", "nuoi con nuoi", accept},
	{"2.000815", "", "3\t2\n" + accept}, // pages and copies
	{"2.000635", "", "2\n" + accept},    // copies
	{"2.000884", "", accept},
	{"1.001731", "", accept},
	{"1.001776", "", "\n\t2" + accept}, // two originals
	{"1.013978", "", accept},
	{"1.011607", "", accept},
	{"1.004859", "", accept},
	{"1.001699", "", accept},
	{"2.001035", "", accept},
}

// TestCounterTwentyProceduresByKeyboard types everything, the identity number too: no scanner helps.
func TestCounterTwentyProceduresByKeyboard(t *testing.T) {
	p := newProvince(t)
	p.staff("xa", commune)
	n := p.nodes[commune]
	n.makeReceipts()
	k := n.keyboard(t, "xa").shot("empty")
	p.setLine(commune, false)
	k.eval("window.onePage = true")
	for round, most := range []int{120, 60} { // new, and then known
		var strokes []int
		for i, c := range twenty {
			k.strokes = 0
			if k.types(numberOf((i+round)%len(twenty)) + "\n"); round == 0 {
				k.types("Nguyễn Thị Hường\t0905123456\tThôn Văn Đăng, Vĩnh Lương\n")
			}
			k.types(cmp.Or(c.words, c.code) + "\n" + c.keys)
			k.sees("Đã tiếp nhận "+dossier.NewCode(commune, n.Today(), uint32(round*len(twenty)+i+1)),
				"In giấy tiếp nhận")
			strokes = append(strokes, k.strokes)
		}
		slices.Sort(strokes)
		median := strokes[len(strokes)/2]
		if t.Logf("keystrokes: median %d, from %d to %d", median, strokes[0], slices.Max(strokes)); median > most {
			t.Errorf("a median of %d keystrokes, want at most %d", median, most)
		}
	}
	if k.eval("window.onePage") != "true" {
		t.Error("the browser has left the page")
	}
	for i, s := range n.roots() {
		want := dossier.Applicant{
			Name: "Nguyễn Thị Hường", Identity: numberOf((i + i/len(twenty)) % len(twenty)), Phone: "0905123456",
			Address: "Thôn Văn Đăng, Vĩnh Lương",
		}
		if s.Procedure != twenty[i%len(twenty)].code || s.Submission.Applicant != want || s.Due == 0 ||
			len(s.Submission.Intake.Papers) == 0 {
			t.Errorf("%s is %s of %+v, due %d", s.Code, s.Procedure, s.Submission.Applicant, s.Due)
		}
	}
	slowAndLostAnswers(k)
	k.SetScripts(false)
	k.open(counterPath).types(numberOf(5) + "\n" + funeral + "\n\n").sees("Chưa xác nhận giấy tờ")
	k.reach(".send > button").types("\n").sees("Đã tiếp nhận H32.22327-261125-0042")
	if all := n.roots(); len(all[len(all)-1].Submission.Intake.Papers) == 0 {
		t.Error("without script, the button has confirmed no paper")
	}
}

// slowAndLostAnswers types ahead of the server, and loses the answer to the last Enter.
func slowAndLostAnswers(k *keyboard) {
	release := k.holdsAnswers()
	k.press(numberOf(3) + "\n\nkhai sinx\bh\n" + chromium.F2 + "\n")
	release()
	k.sees("Làm giấy khai sinh", "nhấn F2").shot("list") // nobody had seen it when F2 was pressed
	k.eval("scrollTo({top: -1, behavior: 'instant'}), document.querySelector('.handed').style.marginTop = '200vh'")
	k.press(chromium.F2).sees("nhấn F2").eval("document.querySelector('.handed').style.marginTop = ''")
	k.eval("document.querySelector('.handed').scrollIntoView({behavior: 'instant'})")
	staysPut := k.StaysPut(chromium.CSS(".send > button"))
	k.press("12|A B\n").sees("Có thẻ khác được quét khi hồ sơ này chưa xong") // the next person's card, too soon
	staysPut("after a warning")
	k.eval(`window.fetch = (...all) => real(...all).then(() => { window.fetch = real; throw "lost" })`)
	k.press(accept).sees("không trả lời")
	staysPut("after a lost answer")
	k.types(accept).sees("Đã tiếp nhận H32.22327-261125-0041").shot("received")
}
