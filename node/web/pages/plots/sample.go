package plots

import (
	"net/url"
	"strconv"
	"time"

	"motcua/directory"
	"motcua/node/dossier/land"
	"motcua/node/result/certification/plots"
	"motcua/node/store/peer/pointerset"
	"motcua/node/web/sampler"
	"motcua/node/web/ui"
)

var (
	samplePlot = land.Plot{Serial: "CS 123456", Book: "CH01234", Parcel: "12", Sheet: "5", Commune: "xã Vĩnh Lương"}
	sampleStop = plots.Act{
		Number: "15/2026/QĐ-BPKCTT", Day: "2026-10-12", Issuer: "Tòa án nhân dân khu vực 1 - Khánh Hòa",
	}
)

func sampleWording(s *sampler.Sampler) wording {
	wards := []string{"Bắc Nha Trang", "Nha Trang", "Tây Nha Trang", "Nam Nha Trang", "Ninh Hòa"}
	return wording{s.Lang, []land.Plot{samplePlot}, func(code directory.OfficeCode, _ directory.Date) string {
		n, _ := strconv.Atoi(string(code))
		ward := wards[n%len(wards)]
		return s.Say("Ủy ban nhân dân phường "+ward, "People’s Committee of "+ward+" Ward")
	}}
}

// SampleWarning is a warning of a stop notice and a transaction, with two offices behind.
func SampleWarning(s *sampler.Sampler) Warning {
	sale := plots.Act{Number: "214/2026", Day: "2026-11-02", Kind: directory.Text{
		VI: "Hợp đồng chuyển nhượng quyền sử dụng đất", EN: "Transfer of the right to use land",
	}}
	lifted := plots.Act{Number: "88/QĐ-THADS", Day: "2025-09-03", Issuer: "Thi hành án dân sự tỉnh Khánh Hòa"}
	return sampleWording(s).warning(plots.Findings{
		Found: []plots.Finding{
			{Act: sampleStop, Office: "0", Holds: true}, {Act: sale, Office: "1", By: plots.ByParcel},
			{Act: lifted, Office: "0", By: plots.ByBook, Lifted: s.Now.AddDate(0, -8, 0)},
		},
		Current: 63, AsOf: s.Now,
		Behind: []pointerset.Behind{{Office: "2"}, {Office: "3", AsOf: s.Now.Add(-5 * time.Hour)}},
	})
}

// Samples adds the feature's pages in each of their states.
func Samples(s *sampler.Sampler) {
	lookupSamples(s)
	stopSamples(s)
}

func lookupSamples(s *sampler.Sampler) {
	l, form := s.Lang, ui.Form{Once: "sample"}
	s.AddDesk("plots-lookup", lookupPage(l, land.Plot{}, form))
	wrong := ui.Form{Once: "sample", Problems: ui.FaultAt(l, "parcel", "plots.fault.parcel")}
	s.AddDesk("plots-lookup-wrong", lookupPage(l, land.Plot{Parcel: "12, 13", Commune: "Vĩnh Lương"}, wrong))

	page := lookupPage(l, samplePlot, form)
	page.Warning = SampleWarning(s)
	s.AddDesk("plots-found", page)
	page.Warning = sampleWording(s).warning(plots.Findings{Current: 65, AsOf: s.Now})
	s.AddDesk("plots-nothing", page)
	page.Warning = unchecked(l, l.T("plots.too_many", l.Number(plots.MaxLooks)))
	s.AddDesk("plots-unchecked", page)
	cut := plots.Findings{Current: 1, AsOf: s.Now, Unplaced: []string{"xã Phước Diêm, huyện Ninh Phước"}}
	for i := range 64 {
		asOf := s.Now.Add(-26*time.Hour + time.Duration(i)*20*time.Second)
		cut.Behind = append(cut.Behind, pointerset.Behind{Office: directory.OfficeCode(strconv.Itoa(i)), AsOf: asOf})
	}
	page.Warning = sampleWording(s).warning(cut)
	s.Cut("plots-cut", ui.Desk, page)

	by := plots.Stamp{Name: "Trần Thị Bích Ngọc", At: s.Now.UnixMilli()}
	look := plots.Look{By: by, Plots: []land.Plot{samplePlot}}
	s.AddDesk("plots-looks", looksPage(l, l.Date(s.Now), []plots.Look{look, look}, nil))
}

func stopSamples(s *sampler.Sampler) {
	l, by := s.Lang, plots.Stamp{Name: "Trần Thị Bích Ngọc", At: s.Now.UnixMilli()}
	second := land.Plot{Parcel: "47", Sheet: "21", Commune: "phường Bắc Nha Trang"}
	held := plots.Stop{Act: sampleStop, Holds: true,
		ID: "H32.22327/1", Plots: []land.Plot{samplePlot, second}, Entered: by,
		Reason: "Cấm chuyển dịch quyền về tài sản đang tranh chấp"}
	lifted := held
	lifted.Holds, lifted.Lifted, lifted.Ground, lifted.Lifter = false, s.Now, "Quyết định 21/2026/QĐ-HBPKCTT", by
	lost := plots.Stop{Act: sampleStop, Holds: true, ID: "H32.22327/2"}
	s.AddDesk("plots-stops-none", stopsPage(l, "", nil, true))
	s.AddDesk("plots-stops", stopsPage(l, "", []plots.Stop{held, lost, lifted}, true))

	office := sampleWording(s).office("0", "")
	page := stopPage(l, held, office)
	page.Once, page.Sections = "sample", append(page.Sections, liftSection(l, held.ID, "", nil))
	s.AddDesk("plots-stop", page)
	s.AddDesk("plots-stop-lifted", stopPage(l, lifted, office))
	s.AddDesk("plots-stop-lost", stopPage(l, lost, office))

	s.AddDesk("plots-enter", stopForm(l, nil, ui.Form{Once: "sample"}))
	typed := url.Values{"issuer": {sampleStop.Issuer}, "plot1-serial": {"CS 123456"}, "plot2-serial": {"CS"}}
	s.AddDesk("plots-enter-wrong", stopForm(l, typed, ui.Form{Once: "sample", Problems: []ui.Problem{
		{Field: "day", Text: l.T("plots.fault.day")}, {Field: "plot2-serial", Text: l.T("plots.fault.serial")},
	}}))
}
