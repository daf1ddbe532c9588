package httpclient

import (
	"errors"
	"net/netip"
	"net/url"
)

// CheckURL refuses an address to which no secret and no payer may be sent.
func CheckURL(address string) error {
	u, err := url.Parse(address)
	if err != nil || u.Host == "" || u.User != nil {
		return errors.New("want an address such as https://lgsp.example.vn/adapter, without a password")
	}
	if host, _ := netip.ParseAddr(u.Hostname()); u.Scheme != "https" && (u.Scheme != "http" || !host.IsLoopback()) {
		return errors.New("want https; plain http is for 127.0.0.1 only")
	}
	return nil
}
