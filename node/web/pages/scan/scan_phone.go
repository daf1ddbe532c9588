package scan

import (
	"context"
	"errors"
	"net/http"
	"regexp"
	"strconv"

	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/casework/attachment"
	"motcua/node/store/blob"
	"motcua/node/web/site"
	"motcua/node/web/ui"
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

func (h *scanPages) phoneCode(c *site.Request, l *attachment.Link) *PhoneCode {
	if l == nil {
		return nil
	}
	scheme := "http://"
	if c.R.TLS != nil {
		scheme = "https://"
	}
	at, reachable := h.trays.Addresses.ForPhone(scheme + c.R.Host)
	out := &PhoneCode{URL: at + c.Base() + "/phone/" + l.Token, Until: l.Until}
	if qr, err := ui.NewQR(out.URL); err == nil && reachable {
		out.QR = &qr
	}
	return out
}

// mayStillScan is what a phone's link lives by: the session in which it was opened, and its officer's right to scan.
func mayStillScan(
	gt *site.Auth, s session.Session, open func(directory.Account) (*attachment.Tray, error),
) func() bool {
	return func() bool {
		a, ok := gt.Current(context.Background(), s)
		if !ok {
			return false
		}
		_, err := open(a)
		return err == nil
	}
}

// linked lets in a phone whose link is open.
func (h *scanPages) linked(do func(*site.Request, *attachment.Link) error) site.Handler {
	return func(c *site.Request) error {
		l, err := h.trays.Link(c.R.PathValue("token"), site.AddressOf(c))
		if err == nil {
			err = do(c, l)
		}
		c.Drain()
		switch {
		case errors.Is(err, attachment.ErrNoLink):
			return c.ShowAs(http.StatusGone, Phone{Over: c.Lang.T("phone.over")})
		case errors.Is(err, attachment.ErrOutside):
			return c.ShowAs(http.StatusForbidden, Phone{Over: c.Lang.T("phone.outside")})
		}
		return err
	}
}

func phonePage(c *site.Request, l *attachment.Link) error { return showPhone(c, l, nil) }

func phoneFinished(c *site.Request) error { return c.Show(Phone{Over: c.Lang.T("phone.finished")}) }

func showPhone(c *site.Request, l *attachment.Link, faults []ui.Problem) error {
	out := Phone{
		Form: site.NewForm(faults...), Action: c.Base() + "/phone/" + l.Token,
		Script: PapersScript().Path, Until: l.Until,
	}
	for i, p := range l.Pages() {
		out.Pages = append(out.Pages, ScanPage{ID: p.ID, N: i + 1, Flaw: flawTag(c.Lang, p.Flaw)})
		if p.Flaw.Grave() {
			out.Finding = c.Lang.T(flawWords[p.Flaw].finding, strconv.Itoa(i+1))
		}
	}
	c.W.Header().Set("Content-Security-Policy", site.ScriptPolicy)
	return c.Show(out)
}

// phoneDo needs no token: a picture that is in the tray is not added again.
func phoneDo(c *site.Request, l *attachment.Link) error {
	v, next, err := scanUploads(c)
	if err != nil {
		return err
	}
	ctx := site.ForStaff(c.R.Context())
	faults, err := addUploads(c, next, func(u *blob.Upload) error { return l.Add(ctx, u.Body) })
	l.Remove(v.Get("remove"))
	switch {
	case err != nil:
		return err
	case len(faults) > 0:
		c.Drain()
		return showPhone(c, l, faults)
	case v.Has("finish"):
		l.Close()
		return c.Redirect("/phone/")
	}
	return c.Redirect("/phone/" + l.Token)
}
