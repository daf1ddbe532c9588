package web

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"
	"unicode/utf8"

	"motcua/directory"
	"motcua/node/openid"
	"motcua/node/page"
	"motcua/node/session"
	"motcua/node/sso"
)

// issuerPath is where this office is a provider of OpenID Connect, below its portal.
const issuerPath = "/oidc"

// toolPages open the office's other tools with an account, and let its admin say which there are.
type toolPages struct {
	door     *doorPages
	gate     *gate
	made     *session.Shelf[[]page.Row] // id and secret, until they are shown
	provider *openid.Provider[session.Session]
	repeats  *repeats
	tools    *sso.Tools
}

func newToolPages(tools *sso.Tools, door *doorPages, r *repeats) *toolPages {
	h := &toolPages{
		door: door, gate: door.gate, made: session.NewShelf[[]page.Row](tools.Now, time.Hour), repeats: r, tools: tools,
	}
	h.provider = &openid.Provider[session.Session]{
		Now: tools.Now, Issuer: h.issuer, Key: tools.Key, Client: tools.Client, Scopes: sso.Scopes(), Ask: h.ask,
		Claims: h.claims,
	}
	return h
}

func (h *toolPages) issuer() string {
	if portal := h.door.portal(); portal != "" {
		return portal + issuerPath
	}
	return ""
}

func (h *toolPages) ask(w http.ResponseWriter, r *http.Request, ticket string, q openid.Request) {
	base := "/vi"
	if strings.HasPrefix(r.FormValue("ui_locales"), "en") {
		base = "/en"
	}
	if t, _ := h.tools.Get(q.Client); !t.Public {
		base += "/desk"
	}
	http.Redirect(w, r, base+"/tools/open/"+ticket, http.StatusSeeOther)
}

func (h *toolPages) claims(q openid.Request, s session.Session) map[string]any {
	a, ok := h.gate.current(context.Background(), s)
	claims := h.tools.Claims(q, a)
	if claims == nil || !ok {
		return nil
	}
	if claims["auth_time"] = s.Issued; s.Factor != 0 {
		claims["amr"] = []string{"mfa"}
	}
	return claims
}

// signedIn tells whether a request can be granted without a page.
func (h *toolPages) signedIn(c *call, q openid.Request) bool {
	s, ok := h.gate.session(c)
	if !ok {
		return false
	}
	c.signed = s
	a, ok := h.gate.holds(c, s)
	return ok && h.gate.stage(c, a) == stageNone && s.Issued >= q.NotBefore.Unix() && h.claims(q, s) != nil
}

func (h *toolPages) open(c *call) error {
	q, _ := h.provider.Pending(c.r.PathValue("ticket"))
	t, ok := h.tools.Get(q.Client)
	switch {
	case !ok || t.Public != (c.door == page.Portal):
		p := page.NewTrouble(c.l, http.StatusNotFound)
		p.What, p.Do = c.l.T("tools.old"), c.l.T("tools.old_do")
		return &stop{http.StatusNotFound, p}
	case q.Silent && !h.signedIn(c, q):
		return goTo(c, h.provider.Refuse(q, "login_required"))
	case q.Silent && t.Public:
		return goTo(c, h.provider.Refuse(q, "consent_required"))
	}
	admit := h.gate.person
	if t.Public {
		admit = h.gate.self
	}
	return admit(stageNone, func(c *call, a directory.Account) error {
		switch {
		case c.signed.Issued < q.NotBefore.Unix():
			return c.askWho(signInPath(c))
		case t.Public:
			return h.consent(c, a, t, q)
		}
		return leaveFor(c, t, h.provider.Grant(q, c.signed))
	})(c)
}

func (h *toolPages) consent(c *call, a directory.Account, t sso.Tool, q openid.Request) error {
	claims, rows := h.tools.Claims(q, a), []page.Row(nil)
	for _, told := range [][2]string{
		{"name", "register.name"}, {"preferred_username", "register.login"}, {openid.NumberClaim, "register.identity"},
		{"phone_number", "register.phone"}, {"email", "register.email"}, {"sub", "link.pass_code"},
	} {
		if value, ok := claims[told[0]]; ok {
			rows = append(rows, page.Row{Label: c.l.T(told[1]), Value: fmt.Sprint(value)})
		}
	}
	p := entranceOf(c).Consent(t.Name, rows)
	if c.r.Method != http.MethodPost {
		return showWays(c, p)
	}
	switch v, err := c.post(); {
	case err != nil:
		return err
	case v.Get("allow") == "yes":
		return leaveFor(c, t, h.provider.Grant(q, c.signed))
	case v.Get("allow") == "no":
		return leaveFor(c, t, h.provider.Refuse(q, "access_denied"))
	}
	return showWays(c, p, page.Problem{Field: "allow", Text: c.l.T("card.choose")})
}

// leaveFor sends the browser to a tool. After one of our forms, the pages' policy forbids a redirect to another site;
// so a browser that may come from one gets a page that goes on by itself.
func leaveFor(c *call, t sso.Tool, address string) error {
	from, err := url.Parse(c.r.Referer())
	fromTool := err == nil && from.Host != "" && from.Host != c.r.Host
	if fromTool || c.r.Header.Get("Upgrade-Insecure-Requests") == "" { // browsers send it with every page
		return goTo(c, address)
	}
	c.w.Header().Set("Refresh", "0; url="+address)
	return showWays(c, entranceOf(c).Leave(t.Name, address))
}

func (h *toolPages) page(c *call, admin directory.Account, v url.Values) (page.Ways, error) {
	all, err := h.tools.List(admin)
	if err != nil {
		return page.Ways{}, err
	}
	var list []page.WayItem
	for _, t := range all {
		audience := c.l.T("tools.staff")
		if t.Public {
			audience = c.l.T("tools.public")
		}
		list = append(list, page.WayItem{
			Name: t.Name, Do: page.Link{URL: c.base() + "/desk/tools/remove/" + t.ID, Label: c.l.T("remove.do")},
			Note: c.l.T("tools.line", audience, t.ID, strings.Join(t.Addresses, ", "), t.By,
				c.l.Date(time.Unix(t.At, 0))),
		})
	}
	made, _ := h.made.Take(c.r.URL.Query().Get("made"))
	return page.Tools(c.l, h.issuer(), list, made, typedAll(v)), nil
}

func (h *toolPages) list(c *call, admin directory.Account) (err error) {
	var v url.Values
	if c.r.Method == http.MethodPost {
		if v, err = c.post(); err != nil {
			return err
		}
	}
	p, err := h.page(c, admin, v)
	if err != nil {
		return err
	}
	if v == nil {
		return showWays(c, p)
	}
	t := sso.Tool{
		Name: typed(v, "name"), Addresses: strings.Fields(multiline(v, "addresses")), Public: v.Get("for") == "public",
	}
	if faults := slices.Concat(
		faultIf(t.Name == "" || utf8.RuneCountInString(t.Name) > sso.MaxName, "name",
			c.l.T("tools.bad_name", sso.MaxName)),
		faultIf(!sso.ValidAddresses(t.Addresses), "addresses", c.l.T("tools.bad_addresses", sso.MaxAddresses)),
	); len(faults) > 0 {
		return showWays(c, p, faults...)
	}
	made, err := h.repeats.once(c.r.Context(), "tool/"+c.token(admin, v), func() (string, error) {
		id, secret, err := h.tools.Add(c.r.Context(), admin, t)
		return h.made.Put([]page.Row{{Label: "client_id", Value: id}, {Label: "client_secret", Value: secret}}), err
	})
	if err != nil {
		return refusedWays(c, p, "", err)
	}
	return c.see("/desk/tools?made=" + made)
}

func (h *toolPages) remove(c *call, admin directory.Account) error {
	all, _ := h.tools.List(admin) // none for who is no admin
	i := slices.IndexFunc(all, func(t sso.Tool) bool { return t.ID == c.r.PathValue("tool") })
	if i < 0 {
		return c.see("/desk/tools")
	}
	t := all[i]
	p := page.Ask{
		Heading: c.l.T("tools.remove"), Text: c.l.T("tools.remove_text", t.Name), Danger: true,
		Button: c.l.T("tools.remove"), Back: c.base() + "/desk/tools",
	}
	return askToRemove(c, p, "tool_gone", func() error { return h.tools.Remove(c.r.Context(), admin, t.ID) })
}
