package web

import (
	"fmt"
	"path"
	"strings"
	"testing"
	"time"

	"motcua/node/dossier"
	"motcua/node/testkit/mock/nationmock"
)

func TestALateComplaintRisesWithoutItsCode(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("huyen", district)
	sender := p.nodes[island].browser(t).get("/vi/complaints/new").fill("/new",
		"kind", "complaint", "office", string(commune), "words", "Bị từ chối sai", "name", "Hải", "address", "Thôn 1")
	at, _, _ := strings.Cut(sender.path, "?")
	p.carry()
	p.sweepAfter(t, 20*24*time.Hour)
	words := []string{"Vĩnh Hòa chưa xử lý phản ánh, khiếu nại", "Đã báo lên Ủy ban nhân dân thành phố Nha Trang"}
	huyen := p.nodes[district].officer(t, "huyen").link("/desk/raised").sees(words...).omits("Hải")
	huyen.lacks(path.Base(at))
	exports(t, huyen, words[0])
	sender.get(at).sees(words...)
	xa := p.nodes[commune].officer(t, "xa").get("/vi/desk/raised").sees(words...)
	exports(t, xa, words[0])
	xa.get("/vi/desk/raised")
	doesAct(xa.link("/desk/complaints").link("/complaints/PA"), "/take_up").get("/vi/desk/raised").omits(words[0])
	sender.get(at).omits(words[0])
	p.sweepAfter(t, time.Minute)
	huyen.get("/vi/desk/raised").omits(words[0])
}

func TestNobodyIsToldToWaitForADayThatHasPassed(t *testing.T) {
	t.Parallel()
	const wait, late = "cho đến ngày hẹn trả", "Đã qua ngày giờ hẹn trả"
	p := newProvince(t)
	p.staff("xa", commune)
	n := p.nodes[commune]
	hai := n.registered(t, "hai.nguyen")
	alias := file(t, hai, "")
	n.officer(t, "xa").get("/vi/desk/submissions/" + alias).fill("/accept")
	hai.get("/vi/dossiers/" + firstCode).sees(wait).omits(late)

	p.later(20 * 24 * time.Hour)
	n.browser(t).get("/vi/track").fill("/track", "code", firstCode, "last", "3456").sees(late, "xem giấy hẹn").omits(wait)
	hai = n.browser(t).get("/vi/sign-in").fill("/sign-in", "login", "hai.nguyen", "password", password)
	hai.get("/vi/dossiers/" + firstCode).sees(late).omits(wait)

	track := func() *browser { return hai.get("/vi/track").fill("/track", "code", firstCode, "last", "3456") }
	track().sees("Hạn trả kết quả")
	desk := n.officer(t, "xa").get("/vi/desk/list?view=all&scope=all").link("/desk/dossiers/")
	desk.link("/stop").fill("/stop", "cause", "1", "reason", "Không cần nữa", "requester", "Lê An")
	track().sees(firstCode).omits("Hạn trả kết quả").omits("xem giấy hẹn")
}

func TestTheIndexCountsWhatTheNationHas(t *testing.T) {
	t.Parallel()
	const part = "Hồ sơ đồng bộ lên Cổng quốc gia "
	j := joinNation(t)
	receive := func(name string) *browser {
		return j.desk.get(counterPath).enter("name", name, "q", funeral).confirms().enter().
			get("/vi/desk/lead/index")
	}
	receive("Lê Ba").sees(part + "0")
	j.pass()
	j.desk.get("/vi/desk/lead/index").sees(part + "100")
	j.nation.SetFaults(nationmock.Renamed)
	receive("Lê Tư")
	j.pass()
	j.desk.get("/vi/desk/lead/index").sees(part + "50")
	j.setLine(commune, false)
	j.desk.get("/vi/desk/lead/index").sees(part + "Chưa hỏi được")
}

func TestAReopenedDossierGetsTimeAndItsRestDoesNotCount(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	b := receivedAt(t, p, commune, "1.014027")
	at := b.path
	doesAct(b, "/discontinue", "cause", fmt.Sprint(int(dossier.Ordered)), "reason", "Theo quyết định của tòa án")
	p.later(28 * 24 * time.Hour)
	b = doesAct(p.nodes[commune].officer(t, "chu").get(at), "/reopen", "reason", "Được tiếp tục")
	p.sweepAfter(t, time.Hour)
	b.get(at).omits("Đã báo").link("/desk/time/").sees("mở lại 20 ngày không tính vào thời hạn")
}

func TestWhatThePoliceKeepsIsNotLateHere(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	b := doesAct(receivedAt(t, p, commune, "2.000986"), "/step")
	at := doesAct(doesWithFile(b, "/decide", "outcome", "approved"), "/refer").path
	b.get(at + "/refer").fill("/refer")
	p.later(40 * 24 * time.Hour)
	p.nodes[commune].officer(t, "chu").get("/vi/desk/figures/list?cell=late-elsewhere").sees(firstCode)
}

func TestASuspendedComplaintDoesNotRise(t *testing.T) {
	t.Parallel()
	const raised = "chưa xử lý phản ánh, khiếu nại"
	p := newProvince(t)
	p.staff("xa", commune)
	sender := p.nodes[commune].browser(t).get("/vi/complaints/new").fill("/new",
		"kind", "complaint", "office", string(commune), "words", "Bị từ chối sai", "name", "Hải", "address", "Thôn 1")
	at, _, _ := strings.Cut(sender.path, "?")
	xa := func() *browser { return p.nodes[commune].officer(t, "xa").get("/vi/desk/complaints/" + path.Base(at)) }
	doesAct(xa(), "/take_up").link("/suspend").fill("/suspend", "words", "Chờ kết quả giám định")
	p.sweepAfter(t, 40*24*time.Hour)
	sender.get(at).sees("Tạm đình chỉ giải quyết", "được tính tiếp từ ngày").link("/letters/2").showsPDF()
	xa().get("/vi/desk/raised").omits(raised)
	xa().link("/resume").fill("/resume", "words", "Đã có kết quả").omits("được tính tiếp từ ngày")
	p.sweepAfter(t, 45*24*time.Hour)
	xa().get("/vi/desk/raised").sees(raised)
}
