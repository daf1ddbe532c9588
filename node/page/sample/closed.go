package sample

import "motcua/node/page"

// sampleClosed are the pages of an office that has closed.
func sampleClosed(s *sampler) {
	f := s.frame(page.Portal, "")
	next := page.Successor{
		Name:    s.t("Ủy ban nhân dân phường Bắc Nha Trang", "People’s Committee of Bắc Nha Trang Ward"),
		Address: "Đường 2 Tháng 4, Nha Trang", Phone: "0258 372 7002", Portal: "/x",
	}
	f.Office.Phone, f.Office.Address, f.Office.Hours = "", "", ""
	f.Office.Closed = &page.Closed{Name: f.Office.Name, Since: "2026-11-01", Successors: []page.Successor{next}}
	s.put("closed-home", f, page.Home{Common: sampleServices(s)})
	s.put("closed-kiosk", f, page.Kiosk{})
	f.Office.Closed = &page.Closed{Name: f.Office.Name, Since: "2026-11-01"}
	s.put("closed-for-good", f, page.Home{Common: sampleServices(s)})
}
