package web

import (
	"encoding/json"
	"fmt"
	"net/url"
	"strings"
	"testing"
)

type suggested struct{ Value, Name, Note string }

// suggested is what the counter's script gets for something typed.
func (b *browser) suggested(kind, typed string) (out []suggested) {
	b.t.Helper()
	tab := *b
	tab.send(formSeen{action: counterPath + "/suggest", values: url.Values{}}, "", nil, "once", "x", "for", kind,
		"typed", typed)
	must(b.t, json.Unmarshal([]byte(tab.body), &out))
	return out
}

func TestTheCounterSuggestsPersonsAndProcedures(t *testing.T) {
	t.Parallel()
	p, b := atCounter(t)
	b.takesIn(1, funeral, "phone", "0905123456")
	b.takesIn(1, birthAlone)
	p.setLine(commune, true)
	file(t, p.nodes[commune].registered(t, "hai"), "") // his namesake has only declared himself
	for typed, want := range map[string]int{"van ha": 1, "NGUYỄN  Hải": 1, "0905 123 456": 1, "ng": 0, "Lê": 0, "|": 0} {
		if got := b.suggested("known", typed); len(got) != want {
			t.Errorf("%q suggests %v", typed, got)
		}
	}
	known := b.suggested("known", "hai")[0]
	b.get(counterPath).enter("name", "hai", "phone", "0912000000", "known", known.Value).omits("In giấy")
	b.holds("identity", numberOf(1), "name", "Nguyễn Văn Hải", "phone", "0905123456", "card", "")
	for _, typed := range []string{"dang ky ket h", "Đăng ký KẾT", "1.000894", "lấy vợ"} {
		if got := b.suggested("pick", typed); !strings.Contains(fmt.Sprint(got), "1.000894") {
			t.Errorf("%q suggests %v", typed, got)
		}
	}
	for range 3 { // a button never stores, and ticks no paper
		b.enter("pick", "1.000894").holds("procedure", "1.000894").sees("nhấn F2").omits("In giấy")
	}
	b.enter("confirm", "store").sees("In giấy tiếp nhận")
	if len(p.nodes[commune].roots()[2].Submission.Intake.Papers) == 0 {
		t.Error("the main button has confirmed no paper")
	}
}

func TestACertificationHasLimitsAndOnlyACopyIsElectronic(t *testing.T) {
	t.Parallel()
	p, b := certifying(t)
	p.opensBooks()
	b.enter("identity", haiCard).enter("usual", "1").enter("usual", "9").stays()
	b.holds("p1-paper", "Thẻ căn cước", "p2-paper", "Giấy ủy quyền")
	b.enter("p1-pages", "2001", "p1-copies", "501", "p2-kind", "signature", "p2-copies", "1")
	b.says("Số trang: nhập số từ 1 đến 2000", "Số bản: nhập số từ 1 đến 500").lacks(`name="p2-electronic"`)
	b.enter("p1-pages", "2000", "p1-copies", "500", "p2-electronic", "true").holds("p2-electronic", "true").stays()
	b.enter("p2-electronic", "").sees("Chưa lưu")
	b.get(certifyPath+"/deed").enter("sheets", "2001", "copies", "501").says("từ 1 đến 2000", "từ 1 đến 500")
}
