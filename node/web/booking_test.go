package web

import (
	"fmt"
	"net/http"
	"path"
	"slices"
	"strconv"
	"testing"
	"time"

	"motcua/directory"
)

// timesOf is the page with the commune's times on a day of November 2026.
func timesOf(day int) string {
	return fmt.Sprintf("/vi/appointments?office=%s&day=2026-11-%d", commune, day)
}

func timeAt(day, hour int) string {
	return strconv.FormatInt(time.Date(2026, 11, day, hour, 0, 0, 0, directory.Zone).UnixMilli(), 10)
}

// books sends the form of an appointment that the page shows for a day.
func (b *browser) books(day, hour int, typed ...string) *browser {
	b.t.Helper()
	return b.fill(fmt.Sprintf("day=2026-11-%d", day), append(typed, "at", timeAt(day, hour))...)
}

func (b *browser) offersAppointments() *browser {
	b.t.Helper()
	return b.get("/vi/desk/hall/appointments").fill("/appointments", "on", "yes").sees("Đã lưu")
}

func withAppointments(t *testing.T) (p *province, clerk *browser) {
	p = newProvince(t)
	p.staff("xa", commune)
	p.putAccount(withRole(p.Accounts["xa"], directory.Grant{Office: commune, Role: directory.Admin}))
	return p, p.nodes[commune].officer(t, "xa").offersAppointments()
}

func TestAppointmentsAreOffUntilAnAdminTurnsThemOn(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.putAccount(withRole(p.Accounts["xa"], directory.Grant{Office: commune, Role: directory.Admin}))
	p.staff("dat", commune)
	n, procedure := p.nodes[commune], "/vi/procedures/"+funeral
	guest := n.browser(t).get("/vi/appointments").sees("không nhận lịch hẹn").get(procedure).omits("Đặt lịch hẹn")
	n.officer(t, "dat").get("/vi/desk/hall/appointments").stuck(http.StatusForbidden)

	admin := n.officer(t, "xa").get("/vi/desk/settings").link("/hall/appointments")
	admin.fill("/appointments", "on", "yes", "minutes", "3").says("từ 10 đến 120").offersAppointments()
	guest.get(procedure).link("/appointments").sees("Ngày còn chỗ", "26/11/2026").omits("28/11/2026")
}

func TestAGuestBooksMovesAndCancelsAtAnotherPortal(t *testing.T) {
	t.Parallel()
	p, clerk := withAppointments(t)
	clerk.get("/vi/desk/hall/lines").fill("/hall/lines", "line-0", "Hộ tịch", "line-1", "Đất đai").sees()
	guest, rival := p.nodes[district].browser(t).get(timesOf(26)), p.nodes[commune].browser(t).get(timesOf(26))

	guest.books(26, 8, "name", "Lê Thị Sáu", "phone", "12").says("Chọn việc cần làm", "Nhập số điện thoại")
	guest.books(26, 8, "phone", "090 500 1234", "line", "1").sees("Đã đặt", "08:00, thứ Năm", "Đất đai", "Lê Thị Sáu")
	code := path.Base(guest.omits("0905001234").path)
	rival.books(26, 8, "name", "Trần Ba", "phone", "0905009999", "line", "0").says("không còn trống")

	elsewhere := p.nodes[island].browser(t).get("/vi/appointments").link("/find")
	elsewhere.fill("/find", "code", "LH-1").says("Không có lịch hẹn nào mang mã này").fill("/find", "code", code)
	stale := guest.link("/cancel").form("/cancel")
	elsewhere.link("/move").link("day=2026-11-27").books(27, 9).sees("09:00, thứ Sáu")
	guest.send(stale, "", nil).says("đã được đổi").fill("/cancel").sees("Đã hủy").omits("Đổi giờ hẹn")
	rival.books(26, 8).sees("Đã đặt", "Trần Ba")
}

func TestAPortalSaysThatTheOfficeIsUnreachable(t *testing.T) {
	t.Parallel()
	p, clerk := withAppointments(t)
	guest := p.nodes[district].browser(t).get(timesOf(26))
	p.setLine(commune, false)
	p.nodes[district].browser(t).get(timesOf(26)).stuck(http.StatusServiceUnavailable, "không liên lạc được")
	guest.books(26, 8, "name", "Lê Thị Sáu", "phone", "0905001234").stuck(http.StatusServiceUnavailable, "chưa rõ")
	clerk.get("/vi/desk/appointments/new?day=2026-11-26").books(26, 9, "name", "Trần Ba", "phone", "0905009999").sees()

	p.setLine(commune, true)
	p.later(time.Minute)
	again := guest.form("day=2026-11-26")
	first := guest.send(again, "", nil).sees("Đã đặt", "Lê Thị Sáu").path
	guest.send(again, "", nil).isAt(first)
}

func TestACitizenFindsTheirAppointmentWithoutItsCode(t *testing.T) {
	t.Parallel()
	p, _ := withAppointments(t)
	hai := p.nodes[district].registered(t, "hai").get(timesOf(26)).books(26, 8).sees("Nguyễn Văn Hải")
	own := hai.path
	hai.get(timesOf(27)).sees("Lịch của ông/bà: 08:00").link("/appointments/LH").isAt(own)
	p.nodes[commune].portalOf(t, "hai").get("/vi/account/data").sees("Lịch hẹn", "26/11/2026 08:00")
}

func TestOneAddressCannotBookEveryTime(t *testing.T) {
	t.Parallel()
	p, _ := withAppointments(t)
	guest := p.nodes[commune].browser(t)
	for i, hour := range []int{7, 8, 9, 10, 11, 14} {
		guest.get(timesOf(26)).books(26, hour, "name", "Trần Ba", "phone", fmt.Sprint("090500999", i)).sees("Đã đặt")
	}
	guest.get(timesOf(26)).books(26, 15, "name", "Trần Ba", "phone", "0905001234").stuck(http.StatusTooManyRequests)
}

func TestAppointmentsBecomeTicketsAtTheDeskAndTheKiosk(t *testing.T) {
	t.Parallel()
	p, clerk := withAppointments(t)
	clerk.link("/appointments/new").books(25, 10, "name", "Lê Thị Sáu", "phone", "0905001234").sees("0905001234")
	clerk.get("/vi/desk/appointments/new").books(25, 11, "name", "Trần Ba", "phone", "0905009999").sees()
	kiosk := p.nodes[commune].officer(t, "xa").get("/vi/desk/hall").fill("/hall/kiosk")
	kiosk.fill("/hall/take", "line", "0").sees("A001")

	clerk.get("/vi/desk/appointments").sees("Trần Ba").fill("/appointments", "q", "le thi sau").omits("Trần Ba")
	clerk.link("/appointments/LH").fill(path.Base(clerk.path)).sees("Đã đến, số A002")
	kiosk.get("/vi/hall/take").link("/hall/arrive").fill("/arrive", "phone", "0905000000").says("không có lịch hẹn")
	kiosk.fill("/arrive", "phone", "090 500 9999").sees("A003", "từ 11:00")
	p.nodes[commune].browser(t).get("/vi/hall/arrive").isAt("/vi/hall")

	p.setClock(time.Date(2026, 11, 25, 10, 0, 0, 0, directory.Zone))
	caller := p.nodes[commune].officer(t, "xa").get("/vi/desk/hall?counter=1")
	for _, want := range []string{"A002", "A001", "A003"} {
		caller.fill("counter=1", "act", "next").sees(want)
	}
}

func TestALaterHolidayLosesNoAppointment(t *testing.T) {
	t.Parallel()
	p, clerk := withAppointments(t)
	guest := p.nodes[district].browser(t).get(timesOf(26)).books(26, 8, "name", "Lê Thị Sáu", "phone", "0905001234")
	clerk.get("/vi/desk/appointments").omits("Cần gọi báo")

	p.declareDayOff("2026-11-26")
	clerk.get("/vi/desk/appointments").link("day=clashes").sees("Lê Thị Sáu", "0905001234")
	guest.get(guest.path).sees("không còn làm việc").link("/move").link("day=2026-11-27").books(27, 8).sees("Đã đặt")
	clerk.get("/vi/desk/appointments").omits("Cần gọi báo")
}

func TestAnOfficeClosesOneDayAndOpensItAgain(t *testing.T) {
	t.Parallel()
	p, clerk := withAppointments(t)
	guest := p.nodes[district].browser(t).get(timesOf(26)).books(26, 8, "name", "Lê Thị Sáu", "phone", "0905001234")
	own := guest.path
	clerk.get("/vi/desk/appointments").omits("Cần gọi báo")

	closes := func(days string) *browser {
		return clerk.get("/vi/desk/hall/appointments").fill("/appointments", "closed", days)
	}
	closes("26/11/2026, 31/11/2026").says("31/11/2026")
	closes("26/11/2025").says("từ hôm nay trở đi")
	closes("26/11/2026; 30/11/2026").sees("Cần gọi báo").link("day=clashes").sees("Lê Thị Sáu", "0905001234")
	clerk.get("/vi/desk/hall/appointments").fill("/appointments", "places", "2").sees("Cần gọi báo")
	guest.get(own).sees("không còn làm việc").get(timesOf(27)).sees("27/11/2026").omits("26/11/2026")
	guest.omits("30/11/2026")

	closes("").sees().omits("Cần gọi báo")
	guest.get(own).sees("Đã đặt")
}

func TestWhoCancelsAnothersAppointmentIsNamedAndTellsThem(t *testing.T) {
	t.Parallel()
	p, clerk := withAppointments(t)
	hai := p.nodes[district].registered(t, "hai").get(timesOf(26)).books(26, 8).sees("Đã đặt")
	atDesk, officer := "/vi/desk/appointments/"+path.Base(hai.path), p.Accounts["xa"].Name
	clerk.get("/vi/desk/appointments").omits("Cần gọi báo")

	clerk.get(atDesk).link("/cancel").sees("Báo việc hủy lịch cho Nguyễn Văn Hải").fill("/cancel", "told", "no")
	clerk.get("/vi/desk/appointments").link("day=clashes").sees("Nguyễn Văn Hải", "Đã hủy")
	hai.get(timesOf(27)).sees("– Đã hủy").link("/appointments/LH").sees("Cơ quan đã hủy", "Công chức đã hủy "+officer)

	clerk.get(atDesk).fill("/cancel").sees("Công chức đã hủy " + officer).omits("Đã gọi báo")
	clerk.get("/vi/desk/appointments").omits("Cần gọi báo")

	hai.get(timesOf(27)).books(27, 8).link("/cancel").fill("/cancel").sees("Đã hủy").omits("Công chức đã hủy")
	clerk.get("/vi/desk/appointments").omits("Cần gọi báo")
}

func TestTwoBookingsOfOneTelephoneGetTwoTickets(t *testing.T) {
	t.Parallel()
	p, clerk := withAppointments(t)
	for hour, name := range map[int]string{10: "Lê Văn Chồng", 11: "Trần Thị Vợ"} {
		clerk.get("/vi/desk/appointments/new").books(25, hour, "name", name, "phone", "0905111222").sees()
	}

	kiosk := p.nodes[commune].officer(t, "xa").get("/vi/desk/hall").fill("/hall/kiosk")
	his := kiosk.get("/vi/hall/arrive").form("/arrive")
	for range 2 { // a double tap
		kiosk.send(his, "", nil, "phone", "0905111222").sees("A001", "từ 10:00")
	}
	kiosk.get("/vi/hall/arrive").fill("/arrive", "phone", "0905111222").sees("A002", "từ 11:00")
	kiosk.get("/vi/hall/arrive").fill("/arrive", "phone", "0905111222").sees("A001")
}

func (p *province) declareDayOff(day directory.Date) {
	p.publish(func() {
		days := &p.full.Calendar
		days.Version++
		days.Years = slices.Clone(days.Years)
		year := &days.Years[slices.IndexFunc(days.Years, func(y directory.CalendarYear) bool { return y.Year == 2026 })]
		off := directory.DayOff{Date: day, Name: directory.Text{VI: "Nghỉ bão", EN: "Storm"}}
		year.Off = append(slices.Clone(year.Off), off)
	})
}

func TestABookingIsAmongWhatWaitsForHer(t *testing.T) {
	t.Parallel()
	p, _ := withAppointments(t)
	hai := p.nodes[district].registered(t, "hai.nguyen")
	at := hai.get(timesOf(26)).books(26, 8).sees("Đã đặt").path

	hai.get("/vi/dossiers").sees("08:00", "Vĩnh Hòa").link(at).link("/cancel").fill("/cancel").sees()
	hai.get("/vi/dossiers").omits("08:00")
}
