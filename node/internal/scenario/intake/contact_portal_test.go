package intake_test

import (
	"testing"

	"motcua/directory"
	"motcua/node/internal/catalogue/contact"
)

type publishedPortal string

func (p publishedPortal) Annex(string, directory.Date) (directory.Annex, bool) {
	return directory.Annex{Body: []byte(`{"address": "` + p + `"}`)}, true
}

func TestTheProvincesAddressComesFirst(t *testing.T) {
	for _, c := range []struct{ province, own, want string }{
		{"", "https://192.168.1.2", ""},
		{"", "https://xa.example.vn/", "https://xa.example.vn/vi/receipts"},
		{"https://tinh.example.vn", "https://xa.example.vn", "https://tinh.example.vn/vi/receipts?at=A"},
		{"http://127.0.0.1:8070", "", "http://127.0.0.1:8070/vi/receipts?at=A"},
	} {
		portal := contact.PortalOn(publishedPortal(c.province), "2027-01-04", c.own)
		if got := portal.PageAt("A", "/vi/receipts"); got != c.want {
			t.Errorf("link of %q and %q = %q, want %q", c.province, c.own, got, c.want)
		}
	}
}
