package web

import (
	"net/http"
	"testing"
)

func TestAStopNoticeOnLandThroughThePages(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	p.staff("huyen", district)
	xa, huyen := p.nodes[commune].officer(t, "xa"), p.nodes[district].officer(t, "huyen")
	lookUp := func(typed ...string) *browser { return huyen.get("/en/desk/plots").fill("/desk/plots", typed...) }

	xa.get("/en/desk/plots/stops").sees("No stop notice is entered").link("/stops/new")
	xa.fill("/stops/new", "issuer", "Tòa án <b>1</b>", "number", "15/QĐ", "day", "31/11/2026", "reason", "Tranh chấp",
		"plot1-serial", "CS 123456", "more", "1")
	xa.fill("/stops/new", "plot2-parcel", "12", "plot2-sheet", "5")
	xa.says("Enter the day of the document", "Enter the commune of the plot")
	xa.fill("/stops/new", "day", "20112026", "plot2-commune", "xã Vĩnh Lương")
	xa.sees("Stop notice 15/QĐ", "It holds", "Thửa đất số 12, tờ bản đồ số 5", "Tranh chấp")

	p.setLine(district, false)
	lookUp("serial", "cs123456").sees("the search is not complete", "2 offices are not known")
	p.setLine(district, true)
	lookUp("parcel", "thửa 012", "sheet", "05", "commune", "Bắc Nha Trang").
		sees("1 stop notice is not lifted", "Stop notice of Tòa án <b>1</b>", "15/QĐ", "3 offices are known as of")
	lookUp("serial", "CS 654321").sees("No certified transaction was found")
	lookUp("parcel", "12, 13", "commune", "Vĩnh Lương").says("Enter each parcel by itself")
	huyen.get("/en/desk/plots").link("/plots/looks").sees("CS123456", "parcel 012, sheet 05, Bắc Nha Trang")
	huyen.get("/en/desk/plots/stops").sees("No stop notice is entered")

	xa.get("/en/desk/plots/stops?q=999").sees("No stop notice has all these words")
	xa.get("/en/desk/plots/stops?q=cs123456").link("/stops/" + string(commune))
	xa.fill(xa.path).says("Enter the ground for lifting")
	xa.fill(xa.path, "ground", "21/QĐ").sees("Recorded as lifted on", "21/QĐ", "Lifted by")
	if xa.get("/en/desk/plots/stops/"+string(commune)+"/0").status != http.StatusNotFound {
		t.Errorf("a notice that is not there: %d", xa.status)
	}
}

func TestAStopNoticeAsksAboutAnUnknownCommune(t *testing.T) {
	t.Parallel()
	p := newProvince(t)
	p.staff("xa", commune)
	xa := p.nodes[commune].officer(t, "xa").get("/en/desk/plots/stops/new")
	xa.fill("/stops/new", "issuer", "Tòa án", "number", "15/QĐ", "day", "20/11/2026", "reason", "Tranh chấp",
		"plot1-parcel", "12", "plot1-commune", "phường Bến Nghé, Nha Trang").says("a lookup may miss this notice")
	xa.fill("/stops/new", "plot1-commune", "xã Không Có").says("“xã Không Có” could not be placed")
	xa.fill("/stops/new").sees("It holds", "a search may miss the plot")
}
