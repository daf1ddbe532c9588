package entrypoint

import (
	"cmp"
	"context"
	"crypto/rand"
	"net/http"
	"net/url"
	"slices"

	"motcua/node/base/atom"
)

const (
	doorCookie = "motcua-front"
	maxVisited = 30
)

// visitor is all that a door knows of a browser. It is in that browser's cookie, and ends with the browser.
type visitor struct {
	secret, token string
	offices       []string // that have the session, the last first
}

func visitorOf(r *http.Request) visitor {
	var v url.Values
	if k, err := r.Cookie(doorCookie); err == nil {
		v, _ = url.ParseQuery(k.Value)
	}
	return visitor{cmp.Or(v.Get("s"), rand.Text()), v.Get("t"), v["o"][:min(len(v["o"]), maxVisited)]}
}

func (v *visitor) cookie(secure bool) *http.Cookie {
	return &http.Cookie{
		Name: doorCookie, Value: url.Values{"s": {v.secret}, "t": {v.token}, "o": v.offices}.Encode(), Path: "/",
		HttpOnly: true, SameSite: http.SameSiteLaxMode, Secure: secure,
	}
}

func (v *visitor) hasBeenAt(p Portal) bool { return slices.Contains(v.offices, string(p.Office)) }

func (v *visitor) visit(p Portal) {
	code := string(p.Office)
	v.offices = append([]string{code}, slices.DeleteFunc(v.offices, func(s string) bool { return s == code })...)
}

// holders are the offices that have a visitor's session.
func (d *Door) holders(v *visitor) []Portal {
	return slices.DeleteFunc(slices.Clone(*atom.Load(&d.portals)), func(p Portal) bool { return !v.hasBeenAt(p) })
}

// ask lends the session to an office. All holders are asked whether it was ended: the door may have been down then.
func (d *Door) ask(r *http.Request, v *visitor, to Portal) string {
	trip := r.FormValue("trip")
	back := url.Values{"trip": {trip}, "challenge": {challengeOf(v.secret)}}
	if v.token != "" {
		v.visit(to)
	}
	var all loan
	for _, l := range each(d.holders(v), func(p Portal) loan {
		form := url.Values{"token": {v.token}}
		if p == to {
			form.Set("trip", trip)
		}
		l, _ := call[loan](r.Context(), p.Address+"/front/lend", form) // an office that is down keeps nobody out
		return l
	}) {
		all = loan{cmp.Or(all.Code, l.Code), all.Ended || l.Ended}
	}
	if all.Ended {
		d.end(r.Context(), v)
	} else {
		back.Set("code", all.Code)
	}
	return "/vi" + BackPath + "?" + back.Encode()
}

// keep collects a session. The one before ends: it may be that of the last person at this computer.
func (d *Door) keep(r *http.Request, v *visitor, from Portal) string {
	form := url.Values{"code": {r.FormValue("code")}, "secret": {v.secret}}
	got, err := call[offer](r.Context(), from.Address+"/front/collect", form)
	if err != nil {
		d.log.Warn("session not collected", "office", from.Office, "err", err)
	}
	if got.Token != "" && got.Token != v.token {
		d.end(r.Context(), v)
		v.token = got.Token
		v.visit(from)
	}
	return got.Next
}

// end ends a visitor's session at all its holders, also if the browser does not wait for it.
func (d *Door) end(ctx context.Context, v *visitor) {
	each(d.holders(v), func(p Portal) loan {
		l, err := call[loan](context.WithoutCancel(ctx), p.Address+"/front/end", url.Values{"token": {v.token}})
		if !l.Ended {
			d.log.Warn("session not ended", "office", p.Office, "err", err)
		}
		return l
	})
	v.token, v.offices = "", nil
}
