package web

import (
	"context"
	"errors"
	"net/http"
	"net/netip"
	"regexp"
	"strconv"

	"motcua/crypto/digest"
	"motcua/node/blob"
	"motcua/node/page"
	"motcua/node/papers"
	"motcua/node/session"
)

var phonePath = regexp.MustCompile(`^/([a-z]{2}/phone/[A-Z0-9]*|static/[a-z0-9-]+\.(css|js)|favicon\.svg)$`)

// PhonesOnly serves the page that takes pictures and nothing else, so that it can be offered over plain HTTP where
// desk and portal are not.
func PhonesOnly(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !phonePath.MatchString(r.URL.EscapedPath()) {
			http.NotFound(w, r)
			return
		}
		next.ServeHTTP(w, r)
	})
}

func addressOf(c *call) netip.Addr {
	a, _ := netip.ParseAddr(c.address())
	return a.Unmap().WithZone("")
}

func (h *scanPages) phoneCode(c *call, l *papers.Link) *page.PhoneCode {
	if l == nil {
		return nil
	}
	scheme := "http://"
	if c.r.TLS != nil {
		scheme = "https://"
	}
	at, reachable := h.trays.Addresses.ForPhone(scheme + c.r.Host)
	out := &page.PhoneCode{URL: at + c.base() + "/phone/" + l.Token, Until: l.Until}
	if qr, err := page.NewQR(out.URL); err == nil && reachable {
		out.QR = &qr
	}
	return out
}

// mayStillScan is what a phone's link lives by: the session in which it was opened, and its officer's right to scan.
func mayStillScan(gt *gate, trays *papers.Trays, s session.Session, chain digest.Digest) func() bool {
	return func() bool {
		a, ok := gt.current(context.Background(), s)
		if !ok {
			return false
		}
		_, err := trays.Open(a, chain)
		return err == nil
	}
}

// linked lets in a phone whose link is open.
func (h *scanPages) linked(do func(*call, *papers.Link) error) handler {
	return func(c *call) error {
		l, err := h.trays.Link(c.r.PathValue("token"), addressOf(c))
		if err == nil {
			err = do(c, l)
		}
		c.drain()
		switch {
		case errors.Is(err, papers.ErrNoLink):
			return c.showAs(http.StatusGone, page.Phone{Over: c.l.T("phone.over")})
		case errors.Is(err, papers.ErrOutside):
			return c.showAs(http.StatusForbidden, page.Phone{Over: c.l.T("phone.outside")})
		}
		return err
	}
}

func phonePage(c *call, l *papers.Link) error { return showPhone(c, l, nil) }

func phoneFinished(c *call) error { return c.show(page.Phone{Over: c.l.T("phone.finished")}) }

func showPhone(c *call, l *papers.Link, faults []page.Problem) error {
	out := page.Phone{
		Form: page.Form{Once: newOnce(), Problems: faults}, Action: c.base() + "/phone/" + l.Token,
		Script: page.PapersScript().Path, Until: l.Until,
	}
	for i, p := range l.Pages() {
		out.Pages = append(out.Pages, page.ScanPage{ID: p.ID, N: i + 1, Flaw: flawTag(c.l, p.Flaw)})
		if p.Flaw.Grave() {
			out.Finding = c.l.T(flawWords[p.Flaw].finding, strconv.Itoa(i+1))
		}
	}
	c.w.Header().Set("Content-Security-Policy", scripted)
	return c.show(out)
}

// phoneDo needs no token: a picture that is in the tray is not added again.
func phoneDo(c *call, l *papers.Link) error {
	v, next, err := scanUploads(c)
	if err != nil {
		return err
	}
	ctx := forStaff(c.r.Context())
	faults, err := addUploads(c, next, func(u *blob.Upload) error { return l.Add(ctx, u.Body) })
	l.Remove(v.Get("remove"))
	switch {
	case err != nil:
		return err
	case len(faults) > 0:
		c.drain()
		return showPhone(c, l, faults)
	case v.Has("finish"):
		l.Close()
		return c.see("/phone/")
	}
	return c.see("/phone/" + l.Token)
}
