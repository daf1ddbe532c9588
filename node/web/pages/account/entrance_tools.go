package account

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
	"motcua/node/account/oidc"
	"motcua/node/account/session"
	"motcua/node/account/sso"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// issuerPath is where this office is a provider of OpenID Connect, below its portal.
const issuerPath = "/oidc"

// toolPages open the office's other tools with an account, and let its admin say which there are.
type toolPages struct {
	door     *frontPages
	auth     *site.Auth
	made     *session.Shelf[[]ui.Row] // id and secret, until they are shown
	provider *oidc.Provider[session.Session]
	tools    *sso.Tools
}

func newToolPages(tools *sso.Tools, door *frontPages, auth *site.Auth) *toolPages {
	h := new(toolPages) // the provider calls back
	*h = toolPages{
		door: door, auth: auth, made: session.NewShelf[[]ui.Row](tools.Now, time.Hour), tools: tools,
		provider: &oidc.Provider[session.Session]{
			Now: tools.Now, Issuer: h.issuer, Key: tools.Key, Client: tools.Client, Scopes: sso.Scopes(), Ask: h.ask,
			Claims: h.claims,
		},
	}
	return h
}

func (h *toolPages) issuer() string {
	if portal := h.door.portal(); portal != "" {
		return portal + issuerPath
	}
	return ""
}

func (h *toolPages) ask(w http.ResponseWriter, r *http.Request, ticket string, q oidc.Request) {
	base := "/vi"
	if strings.HasPrefix(r.FormValue("ui_locales"), "en") {
		base = "/en"
	}
	if t, _ := h.tools.Get(q.Client); !t.Public {
		base += "/desk"
	}
	http.Redirect(w, r, base+"/tools/open/"+ticket, http.StatusSeeOther)
}

func (h *toolPages) claims(q oidc.Request, s session.Session) map[string]any {
	a, ok := h.auth.Current(context.Background(), s)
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
func (h *toolPages) signedIn(c *site.Request, q oidc.Request) bool {
	s, ok := h.auth.Session(c)
	if !ok || h.auth.Locked(c, s) {
		return false
	}
	c.Session = s
	a, ok := h.auth.Prolong(c, s)
	return ok && h.auth.Stage(c, a) == site.StageNone && s.Issued >= q.NotBefore.Unix() && h.claims(q, s) != nil
}

func (h *toolPages) open(c *site.Request) error {
	q, _ := h.provider.Pending(c.R.PathValue("ticket"))
	t, ok := h.tools.Get(q.Client)
	switch {
	case !ok || t.Public != (c.Site == ui.Portal):
		p := ui.NewTrouble(c.Lang, http.StatusNotFound)
		p.What, p.Do = c.Lang.T("tools.old"), c.Lang.T("tools.old_do")
		return &site.Refusal{Code: http.StatusNotFound, Page: p}
	case q.Silent && !h.signedIn(c, q):
		return goTo(c, h.provider.Refuse(q, "login_required"))
	case q.Silent && t.Public:
		return goTo(c, h.provider.Refuse(q, "consent_required"))
	}
	admit := h.auth.Staff
	if t.Public {
		admit = h.auth.Self
	}
	return admit(site.StageNone, func(c *site.Request, a directory.Account) error {
		switch {
		case c.Session.Issued < q.NotBefore.Unix():
			return c.SendToSignIn(signInPath(c))
		case t.Public:
			return h.consent(c, a, t, q)
		}
		return leaveFor(c, t, h.provider.Grant(q, c.Session))
	})(c)
}

func (h *toolPages) consent(c *site.Request, a directory.Account, t sso.Tool, q oidc.Request) error {
	claims, rows := h.tools.Claims(q, a), []ui.Row(nil)
	for _, told := range [][2]string{
		{"name", "register.name"}, {"preferred_username", "register.login"}, {oidc.NumberClaim, "register.identity"},
		{"phone_number", "register.phone"}, {"email", "register.email"}, {"sub", "link.pass_code"},
	} {
		if value, ok := claims[told[0]]; ok {
			rows = append(rows, ui.Row{Label: c.Lang.T(told[1]), Value: fmt.Sprint(value)})
		}
	}
	p := site.EntranceOf(c).Consent(t.Name, rows)
	if c.R.Method != http.MethodPost {
		return showWays(c, p)
	}
	switch v, err := c.Post(); {
	case err != nil:
		return err
	case v.Get("allow") == "yes":
		return leaveFor(c, t, h.provider.Grant(q, c.Session))
	case v.Get("allow") == "no":
		return leaveFor(c, t, h.provider.Refuse(q, "access_denied"))
	}
	return showWays(c, p, faultAt(c, "allow", "card.choose")...)
}

// leaveFor sends the browser to a tool. After one of our forms, the pages' policy forbids a redirect to another site;
// so a browser that may come from one gets a page that goes on by itself.
func leaveFor(c *site.Request, t sso.Tool, address string) error {
	from, err := url.Parse(c.R.Referer())
	fromTool := err == nil && from.Host != "" && from.Host != c.R.Host
	if fromTool || c.R.Header.Get("Upgrade-Insecure-Requests") == "" { // browsers send it with every page
		return goTo(c, address)
	}
	c.W.Header().Set("Refresh", "0; url="+address)
	return showWays(c, site.EntranceOf(c).Leave(t.Name, address))
}

func (h *toolPages) page(c *site.Request, admin directory.Account, v url.Values) (ui.Ways, error) {
	all, err := h.tools.List(admin)
	if err != nil {
		return ui.Ways{}, err
	}
	var list []ui.WayItem
	for _, t := range all {
		audience := c.Lang.T("tools.staff")
		if t.Public {
			audience = c.Lang.T("tools.public")
		}
		list = append(list, ui.WayItem{
			Name: t.Name, Do: c.Link("/desk/tools/remove/"+t.ID, "remove.do"),
			Note: c.Lang.T("tools.line", audience, t.ID, strings.Join(t.Addresses, ", "), t.By,
				c.Lang.Date(time.Unix(t.At, 0))),
		})
	}
	made, _ := h.made.Take(c.Param("made"))
	c.ShowsSecret = made != nil
	return Tools(c.Lang, h.issuer(), list, made, site.TypedAll(v)), nil
}

func (h *toolPages) list(c *site.Request, admin directory.Account) error {
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	p, err := h.page(c, admin, v)
	if err != nil {
		return err
	}
	if v == nil {
		return showWays(c, p)
	}
	t := sso.Tool{
		Name: site.Typed(v, "name"), Addresses: strings.Fields(site.Multiline(v, "addresses")),
		Public: v.Get("for") == "public",
	}
	if faults := slices.Concat(
		site.FaultIf(t.Name == "" || utf8.RuneCountInString(t.Name) > sso.MaxName, "name",
			c.Lang.T("tools.bad_name", sso.MaxName)),
		site.FaultIf(!sso.ValidAddresses(t.Addresses), "addresses", c.Lang.T("tools.bad_addresses", sso.MaxAddresses)),
	); len(faults) > 0 {
		return showWays(c, p, faults...)
	}

	id, secret, err := h.tools.Add(c.R.Context(), admin, t)
	if waits := site.RefusedAt(c, err, ""); waits != nil {
		return showWays(c, p, waits...)
	}
	if err != nil {
		return refusedWays(c, p, "", err)
	}
	made := h.made.Put([]ui.Row{{Label: "client_id", Value: id}, {Label: "client_secret", Value: secret}})
	return c.Redirect("/desk/tools?made=" + made)
}

func (h *toolPages) remove(c *site.Request, admin directory.Account) error {
	all, _ := h.tools.List(admin) // none for who is no admin
	i := slices.IndexFunc(all, func(t sso.Tool) bool { return t.ID == c.R.PathValue("tool") })
	if i < 0 {
		return c.Redirect("/desk/tools")
	}
	t := all[i]
	p := ui.Ask{
		Heading: c.Lang.T("tools.remove"), Text: c.Lang.T("tools.remove_text", t.Name), Danger: true,
		Button: c.Lang.T("tools.remove"), Back: c.Base() + "/desk/tools",
	}
	return askToRemove(c, p, "tool_gone", func() error { return h.tools.Remove(c.R.Context(), admin, t.ID) })
}
