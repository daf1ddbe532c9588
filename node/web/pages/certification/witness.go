package certification

import (
	"fmt"
	"net/http"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/web/site"
)

// witnessLife is the longest that browsers keep a cookie.
const witnessLife = 400 * 24 * time.Hour

// witnessed shows the books what the browser remembers of them, and gives it their last numbers to remember. The
// cookie names no person, and outlives the session: see [certification.Books.Witness].
func (p *pages) witnessed(serve site.DeskHandler) site.DeskHandler {
	return func(c *site.Request, a directory.Account) error {
		if !p.books.MayRead(a) {
			return serve(c, a)
		}
		name := "certified-" + string(c.Here)
		if kept, err := c.R.Cookie(name); err == nil {
			if err := p.books.Witness(c.R.Context(), a, parseSeen(kept.Value)); err != nil {
				return err
			}
		}
		latest, err := p.books.Latest()
		if err != nil {
			return err
		}
		http.SetCookie(c.W, &http.Cookie{
			Name: name, Value: formatSeen(latest), Path: "/", MaxAge: int(witnessLife / time.Second), HttpOnly: true,
			SameSite: http.SameSiteStrictMode, Secure: c.R.TLS != nil,
		})
		return serve(c, a)
	}
}

func formatSeen(all []certification.Seen) string {
	var parts []string
	for _, s := range all {
		parts = append(parts, fmt.Sprintf("%d.%d.%s", s.Opened, s.At, s.Ref))
	}
	return strings.Join(parts, "_")
}

// parseSeen passes over what it cannot read.
func parseSeen(cookie string) (out []certification.Seen) {
	for _, part := range strings.SplitN(cookie, "_", 2*len(certentry.Books())) {
		var s certification.Seen
		var ref string
		_, err := fmt.Sscanf(part, "%d.%d.%s", &s.Opened, &s.At, &ref)
		ok := false
		if s.Ref, ok = certentry.ParseRef(ref); ok && err == nil {
			out = append(out, s)
		}
	}
	return out
}
