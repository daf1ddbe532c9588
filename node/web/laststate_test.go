package web

import (
	"strings"
	"testing"
)

// callsNothingUndone fails where a page shows a step as to come or in progress, or a date that nobody has told it.
func (b *browser) callsNothingUndone() *browser {
	b.t.Helper()
	for _, wrong := range []string{"step-todo", "step-now", "Chưa thực hiện", "/0001", "/1970", "<dd></dd>"} {
		if strings.Contains(b.body, wrong) {
			b.t.Errorf("%s has %q: %s", b.path, wrong, b.text())
		}
	}
	return b
}

func TestAPageWithOnlyTheLastStateCallsNoStepUndone(t *testing.T) {
	t.Parallel()
	const mine, unknown, unseen = "/vi/dossiers/H32.22327-261125-0001", "Chưa có thông tin tại đây", "có thể đã được"
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("huyen", district)
	hai := p.nodes[island].registered(t, "hai.nguyen")
	code := file(t, hai, "Vĩnh Hòa")
	p.carry()
	xa, huyen := p.nodes[commune].officer(t, "xa"), p.nodes[district].officer(t, "huyen")

	p.setLine(commune, false)
	hai.at(p.nodes[district]).get("/vi/dossiers/" + code).sees("Chưa thực hiện").lacks(unseen)
	p.setLine(commune, true)

	atCommune := xa.get("/vi/desk/submissions/" + code).fill("/accept").path
	xa.link("/step").fill("/step")
	p.carry()
	p.setLine(commune, false)
	hai.at(p.nodes[district]).get(mine).sees("Đang giải quyết", unseen).callsNothingUndone() // the directory's track
	p.setLine(commune, true)
	xa.link("/forward").fill("/forward")
	p.carry()
	atDistrict := huyen.get("/vi/desk").link("/desk/dossiers/").link("/receive").fill("/receive").path
	huyen.sees("Chưa thực hiện").lacks(unknown) // the return waits for this office
	huyen.link("/decide")
	huyen.attach(huyen.form("/decide"), "", nil, "outcome", "rejected", "reason", "Không thuộc diện trợ cấp")
	huyen.link("/report").fill("/report")
	for p.carry() > 0 {
	}
	doesAct(xa.get(atCommune), "/confirm_arrival")
	for p.carry() > 0 {
	}

	p.setLine(commune, false)
	hai.get(mine).sees("Đã có kết quả", unknown, unseen).callsNothingUndone()
	p.setLine(commune, true)
	xa.get(atCommune).lacks(unknown)
	xa.link("/return").fill("/return", "method", "desk")
	p.carry()
	hai.get(mine).lacks(unseen)

	p.setLine(commune, false)
	hai.get(mine).sees("Đã trả kết quả", unseen).callsNothingUndone()
	hai.at(p.nodes[district]).get(mine).isHeaded("Đã trả kết quả").sees(unseen).callsNothingUndone() // by the track
	p.setLine(district, false)
	hai.at(p.nodes[district]).get(mine).sees(unknown, unseen).callsNothingUndone() // the copy of the request
	huyen.get(atDistrict).sees(unknown, unseen, "Lý do Không thuộc diện trợ cấp").callsNothingUndone()
}

func TestATrackTellsARefusal(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	hai := p.nodes[island].registered(t, "hai.nguyen")
	code := file(t, hai, "Vĩnh Hòa")
	p.carry()
	p.nodes[commune].officer(t, "xa").get("/vi/desk/submissions/"+code).link("/refuse").
		fill("/refuse", "reason", "Sai")
	p.carry()
	p.setLine(commune, false)
	hai.at(p.nodes[district]).get("/vi/dossiers/" + code).sees("Từ chối").callsNothingUndone().lacks("Đã xong")
}
