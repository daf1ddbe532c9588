//go:build e2e

package web

import (
	"fmt"
	"maps"
	"regexp"
	"strings"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/directory/input"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store/ledger"
	"motcua/node/testkit/chromium"
	"motcua/node/testkit/scantest"
	"motcua/node/web/present"
)

// officersDay is a day at the commune's counter.
type officersDay struct {
	*keyboard
	p      *province
	each   time.Duration // between two people
	people int           // who have come
	cash   uint64        // đồng that they have paid, as the page told them
}

// TestCounterDay plays an officer's day from 7 to 17 o'clock in Chromium, with the line cut. Twelve people come, or
// 120 with MOTCUA_LONG=1; a third of them for copies.
func TestCounterDay(t *testing.T) {
	total := 12
	if testenv.Long() {
		total = 120
	}
	p := newProvince(t)
	p.later(-2 * time.Hour)
	p.staff("xa", commune)
	p.staff("dao", island)
	p.nodes[commune].makeReceipts()
	p.nodes[commune].Accounts.RefreshStaff(t.Context()) // with the policy: an hour may pass between two people
	d := &officersDay{keyboard: p.nodes[commune].keyboard(t, "xa"), p: p, each: 10 * time.Hour / time.Duration(total)}
	p.setLine(commune, false)

	d.types(d.nextCard() + "\n" + funeral + "\n" + accept).sees("Đã tiếp nhận " + firstCode)
	d.scanByPhone()
	d.unusualOnes()
	for copies := 0; d.people < total; {
		if copies+4 <= (d.people+4)/3 {
			d.fourForCopies()
			copies += 4
			continue
		}
		c := twenty[(d.people*7+d.people/12+3)%len(twenty)]
		d.types(d.nextCard() + "\n" + c.code + "\n" + c.keys).sees("In giấy tiếp nhận")
		d.takeCash()
	}
	d.open("/vi/desk/cash").tabTo("counted").press(fmt.Sprint(d.cash)).tabTo("to").types("Thủ quỹ\n")
	if at := d.eval("location.pathname"); !strings.HasPrefix(at, "/vi/desk/cash/") || p.clock().Hour() != 17 {
		t.Fatalf("%d đồng do not close the day at %s: %s", d.cash, p.clock(), d.eval("document.body.innerText"))
	}
	if p.carry() != 0 || len(p.Tracks) != 0 {
		t.Fatal("something has crossed the cut line")
	}
	p.setLine(commune, true)
	for range 3 {
		p.carry()
	}
	d.checkEvening(total)
}

// nextCard lets the next person come, and returns what the scanner types.
func (d *officersDay) nextCard() string {
	d.p.later(d.each)
	d.people++
	return strings.Replace(haiCard, haiNumber, numberOf(d.people), 1) + "\n"
}

func (d *officersDay) takeCash() {
	for _, m := range regexp.MustCompile(`Đã thu ([\d.]+)`).FindAllStringSubmatch(d.eval("given.innerText"), -1) {
		n, _ := input.Money(m[1])
		d.cash += n
	}
}

func (d *officersDay) scanByPhone() {
	d.reach(`#given [href$="/scan"]`).types("\n").reach("button[value=phone]").types("\n")
	link := regexp.MustCompile(`/vi/phone/\w+`).FindString(d.eval("document.body.innerHTML"))
	phone := d.p.nodes[commune].browser(d.t).get(link)
	for _, side := range []string{"Mat truoc", "Mat sau"} {
		phone.attach(phone.form(link), "image.jpg", scantest.Written(side))
	}
	phone.fill(link, "finish", "true")
	d.open(d.eval("location.pathname")).reach("#save").types("\n").open(counterPath)
}

// unusualOnes are a letter, two authorisations, a dossier for another commune, and the first person once more.
func (d *officersDay) unusualOnes() {
	d.types(d.nextCard()[:12] + "\n").press("Lê Văn Bảy").tabTo("channel").asks(chromium.ArrowRight)
	d.types("\tRB123456789VN\n" + funeral + "\n" + accept).sees("-0002")
	for range 2 {
		d.types(d.nextCard()).tabTo("for").asks(chromium.ArrowRight).tabTo("filer-identity").types(sauCard + "\n")
		d.tabTo("right-number").types("12/UQ\t20112026\n2.001035\n").shot("authorised").
			types(accept).sees("Đã thu 50.000")
		d.takeCash()
	}
	d.types(d.nextCard() + "\n1.014027\n").tabTo("office").press(chromium.ArrowDown).types("\n" + accept)
	d.sees("-0005", "10 ngày làm việc, tính từ khi", "Trường Sa")

	d.nextCard()
	d.types(numberOf(1)+"\n"+funeral+"\n\n").sees("Có thể trùng với hồ sơ "+firstCode, "cơ quan đã có")
	d.shot("duplicate").open(counterPath)
}

func (d *officersDay) fourForCopies() {
	d.open(counterPath + "/copies")
	for range 4 {
		d.types(d.nextCard() + "3\t2\n")
	}
	d.sees("40.000").shot("copies").types("\n").sees("Đã trả kết quả").shot("copies-done")
	d.takeCash()
	d.open(counterPath)
}

// checkEvening finds everything where it belongs, once.
func (d *officersDay) checkEvening(total int) {
	t, p := d.t, d.p
	got, persons := map[string]int{}, map[string]bool{}
	printer := p.nodes[commune].officer(t, "xa")
	for _, s := range p.nodes[commune].roots() {
		in, track := s.Submission.Intake, p.Tracks[s.Code]
		persons[s.Submission.Applicant.Identity] = true
		got["dossiers"]++
		got["tracked with a date"] += present.OneIf(s.Due > 0 && track.Due == s.Due)
		got["handed back"] += present.OneIf(s.Ended())
		got["by post"] += present.OneIf(in.Channel == dossier.Postal && in.PostItem == "RB123456789VN")
		got["authorised"] += present.OneIf(in.Authority.Date == "2026-11-20" && in.Filer.Name == "Trần Thị Sáu")
		got["at the island"] += present.OneIf(track.Holder == island)
		got["đồng"] += int(s.Bill.Received())
		got["receipts"] += present.OneIf(strings.HasPrefix(
			printer.get("/vi/desk/sheets/"+s.Chain.String()+"/receipt").body, "%PDF"))
		for _, scan := range s.ValidScans() {
			got["pages"] += scan.Pages
		}
	}
	there, err := p.nodes[island].Lists.List(t.Context(), p.Accounts["dao"], query.Filter{Bucket: ledger.BucketWork})
	must(t, err)
	got["persons"], got["on the island's desk"], got["parcels left"] = len(persons), there.Total, p.carry()
	n := total - 1 // the duplicate was not received
	want := map[string]int{
		"dossiers": n, "persons": n, "tracked with a date": n, "receipts": n, "handed back": total / 3, "by post": 1,
		"authorised": 2, "at the island": 1, "on the island's desk": 1, "đồng": int(d.cash), "pages": 2,
		"parcels left": 0,
	}
	if t.Log(got); !maps.Equal(got, want) {
		t.Errorf("want %v", want)
	}
}
