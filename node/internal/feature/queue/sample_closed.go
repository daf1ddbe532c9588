package queue

import (
	"motcua/node/internal/feature/search"
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/sampler"
)

// sampleClosed are the pages of an office that has closed.
func sampleClosed(s *sampler.Sampler) {
	f := s.Frame(ui.Portal, "")
	next := ui.Successor{
		Name:    s.Say("Ủy ban nhân dân phường Bắc Nha Trang", "People’s Committee of Bắc Nha Trang Ward"),
		Address: "Đường 2 Tháng 4, Nha Trang", Phone: "0258 372 7002", Portal: "/x",
	}
	f.Office.Phone, f.Office.Address, f.Office.Hours = "", "", ""
	f.Office.Closed = &ui.Closed{Name: f.Office.Name, Since: "2026-11-01", Successors: []ui.Successor{next}}
	s.Put("closed-home", f, search.Home{Common: sampler.SampleServices(s)})
	s.Put("closed-kiosk", f, Kiosk{})
	f.Office.Closed = &ui.Closed{Name: f.Office.Name, Since: "2026-11-01"}
	s.Put("closed-for-good", f, search.Home{Common: sampler.SampleServices(s)})
}
