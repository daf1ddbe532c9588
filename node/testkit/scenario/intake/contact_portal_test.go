package intake_test

import (
	"testing"
	"time"

	"motcua/directory"
	"motcua/node/catalogue/contact"
	"motcua/node/store/env"
)

type publishedPortal struct {
	env.Catalogue
	address string
}

func (p publishedPortal) Annex(string, directory.Date) (directory.Annex, bool) {
	return directory.Annex{Body: []byte(`{"address": "` + p.address + `"}`)}, true
}

func TestTheProvincesAddressComesFirst(t *testing.T) {
	const (
		province = "https://tinh.example.vn"
		centre   = "https://trung-tam.example.vn"
		own      = "https://xa.example.vn"
		private  = "https://192.168.1.2"
	)
	for _, c := range []struct{ province, centre, own, address, receipts string }{
		{"", "", private, "", ""},
		{"", "", own + "/", own, own + "/vi/receipts"},
		{"", private, own, own, own + "/vi/receipts"},
		{"", centre + "/", own, centre, own + "/vi/receipts"},
		{"", centre, private, centre, ""},
		{province, centre, own, province, province + "/vi/receipts?at=A"},
		{"http://127.0.0.1:8070", "", "", "http://127.0.0.1:8070", "http://127.0.0.1:8070/vi/receipts?at=A"},
	} {
		here := &env.Env{
			Catalogue: publishedPortal{address: c.province}, Now: time.Now,
			CentrePortal: func() string { return c.centre },
		}
		portal := contact.PortalOf(here, c.own)
		if got := portal.Address(); got != c.address {
			t.Errorf("%+v: address = %q", c, got)
		}
		if got := portal.PageAt("A", "/vi/receipts"); got != c.receipts {
			t.Errorf("%+v: link to the office's receipts = %q", c, got)
		}
	}
}
