package apikey

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/account/apikey"
	"motcua/node/base/i18n"
	"motcua/node/integration/events"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// keyPages let the admin make and revoke the keys of programs, and a signatory give them a mandate.
type keyPages struct {
	secrets  *site.Repeats // shown once, by account and key
	keys     *apikey.Keys
	webhooks *events.Webhooks
}

const (
	keysPath      = "/desk/keys"
	interfacePath = "/api/v1"
	keyEndsSoon   = 30 // days
)

var errNoKeyChange = directory.Errorf("change key", directory.Denied, "the account may not do this to a key")

func (h *keyPages) list(c *site.Request, a directory.Account) error {
	all, err := h.keys.List(a)
	if err != nil {
		return err
	}
	out := ProgramKeys{Document: interfacePath + "/openapi.json"}
	var inForce, ended []ProgramKey
	for _, k := range all {
		if !k.InForce(c.Date()) {
			ended = append(ended, h.card(c, a, k))
			continue
		}
		inForce = append(inForce, h.card(c, a, k))
		if out.Made == nil {
			out.Made = h.takeSecret(c, a, k)
		}
	}
	out.Keys, out.Pages = site.Paged(c, keysPath, "page", append(inForce, ended...))
	return c.Show(out)
}

// takeSecret returns the secret of a key that this account has just made, once.
func (h *keyPages) takeSecret(c *site.Request, a directory.Account, k apikey.Key) *KeySecret {
	secret, ok := h.secrets.Take(string(a.ID) + "/" + k.ID)
	if !ok {
		return nil
	}
	own, _ := c.Lookup.Offices.Node(c.Here)
	c.ShowsSecret = true
	return &KeySecret{Name: k.Name, Secret: secret, Address: strings.TrimSuffix(own.Portal, "/") + interfacePath}
}

func (h *keyPages) card(c *site.Request, a directory.Account, k apikey.Key) ProgramKey {
	out := ProgramKey{Name: k.Name, Tag: site.Tag(c.Lang, "keys.in_force", i18n.Good), Rows: h.rows(c, k)}
	switch {
	case k.Revoked != nil:
		out.Tag = site.Tag(c.Lang, "keys.revoked", i18n.Quiet)
		when := keyStamp(c.Lang, *k.Revoked)
		if k.Revoked.Account == "" { // the directory has told it after a restore, and knows no name
			when = c.Lang.Time(time.UnixMilli(k.Revoked.At))
		}
		out.Rows = append(out.Rows, ui.Row{Label: out.Tag.Label, Value: when})
	case !k.InForce(c.Date()):
		out.Tag = site.Tag(c.Lang, "keys.expired", i18n.Quiet)
	case !k.InForce(c.Date().AddDays(keyEndsSoon)):
		out.Tag = site.Tag(c.Lang, "keys.ends_soon", i18n.Wait)
	}
	if w, failure, _ := h.webhooks.Get(k.ID); w.URL != "" && k.InForce(c.Date()) {
		out.Rows = append(out.Rows, WebhookRow(c.Lang, events.Origin(w), failure.Since))
	}
	for _, change := range h.changes(c, a, k) {
		out.Acts = append(out.Acts, ui.Link{
			URL: c.Base() + keysPath + "/" + k.ID + "/" + change, Label: KeyChange(c.Lang, change, "", "").Heading,
		})
	}
	return out
}

func (h *keyPages) rows(c *site.Request, k apikey.Key) []ui.Row {
	var fields []string
	for _, f := range k.Fields {
		fields = append(fields, c.Lookup.FieldName(c, f))
	}
	used, mandate := c.Lang.T("keys.unused"), c.Lang.T("keys.no_mandate")
	if k.Used > 0 {
		used = c.Lang.Time(time.UnixMilli(k.Used))
	}
	if m := k.Mandate; m != nil {
		mandate = keyStamp(c.Lang, m.By) + "\n" + m.Decision
		if !h.keys.Decides(k) {
			mandate += "\n" + c.Lang.T("keys.mandate_lapsed")
		}
	}
	return ui.Rows(c.Lang,
		"keys.purpose", k.Purpose,
		"keys.fields", cmp.Or(strings.Join(fields, "\n"), c.Lang.T("keys.all_fields")),
		"keys.roles", k.RolesIn(c.Lang),
		"keys.personal", k.Personal.In(c.Lang),
		"keys.mandate", mandate,
		"keys.until", c.Lang.Day(k.Until),
		"keys.used", used,
		"keys.begins", k.Prefix(),
		"keys.made", keyStamp(c.Lang, k.Made))
}

func keyStamp(l i18n.Lang, s apikey.Stamp) string {
	return cmp.Or(s.Name, l.T("keys.by_command")) + ", " + l.Time(time.UnixMilli(s.At))
}

// changes are those that the page offers for a key. Package apikey judges them again.
func (h *keyPages) changes(c *site.Request, a directory.Account, k apikey.Key) (out []string) {
	switch m := k.Mandate; {
	case !k.InForce(c.Date()):
		return nil
	case m == nil && h.keys.MayMandate(a, k):
		out = append(out, "mandate")
	case m != nil && (c.Admin || m.By.Account == a.ID):
		out = append(out, "end-mandate")
	}
	if c.Admin {
		out = append(out, "revoke")
	}
	return out
}

func (h *keyPages) makeForm(c *site.Request, _ directory.Account) error {
	inAYear := c.Lang.Day(c.Date().AddDays(365))
	return h.askTerms(c, url.Values{"until": {inAYear}, "roles": {"read"}, "personal": {"none"}}, nil)
}

func (h *keyPages) askTerms(c *site.Request, v url.Values, faults []ui.Problem) error {
	if !c.Admin {
		return errNoKeyChange
	}
	var fields []ui.Option
	for _, f := range c.Lookup.Procedures.Fields(c.Date()) {
		fields = append(fields, ui.Option{Value: f.ID, Label: c.In(f.Name)})
	}
	normalize.Sort(fields, func(o ui.Option) string { return o.Label })
	return c.AskForm(KeyForm(c.Lang, v, fields), faults)
}

var termFaults = map[string]string{
	"name": "keys.bad_name", "purpose": "keys.bad_purpose", "until": "keys.bad_until", "roles": "keys.bad_roles",
	"personal": "keys.bad_personal", "fields": "keys.bad_fields",
}

// typedTerms reads the form. No tick is a fault, so that nobody gives all fields by oversight.
func (h *keyPages) typedTerms(c *site.Request, v url.Values) (t apikey.Terms, faults []ui.Problem) {
	t = apikey.Terms{
		Name: site.Typed(v, "name"), Purpose: site.Typed(v, "purpose"), Personal: apikey.Personal(v.Get("personal")),
	}
	t.Until, _ = site.TypedDay(c.Lang, v, "until")
	for role := range strings.SplitSeq(v.Get("roles"), "-") {
		if role != "read" {
			t.Roles = append(t.Roles, directory.Role(role))
		}
	}
	known := c.Lookup.Procedures.Fields(c.Date())
	for _, f := range known {
		if v.Get("field-"+f.ID) != "" {
			t.Fields = append(t.Fields, f.ID)
		}
	}
	wrong := t.Faults(c.Date(), known)
	if all := v.Get("fields") != ""; all == (len(t.Fields) > 0) {
		wrong = append(wrong, "fields")
	}
	for _, term := range wrong {
		faults = append(faults, ui.Problem{Field: term, Text: c.Lang.T(termFaults[term])})
	}
	return t, faults
}

func (h *keyPages) makeDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	terms, faults := h.typedTerms(c, v)
	if len(faults) > 0 {
		return h.askTerms(c, v, faults)
	}

	c.Once(v)
	k, secret, err := h.keys.Make(c.R.Context(), a, terms)
	if directory.CodeOf(err) == directory.Exhausted {
		return h.askTerms(c, v, ui.FaultAt(c.Lang, "", "keys.too_many"))
	}
	if waits := site.RefusedAt(c, err, ""); waits != nil {
		return h.askTerms(c, v, waits)
	}
	if err != nil {
		return err
	}

	h.secrets.Put(string(a.ID)+"/"+k.ID, secret)
	return c.Redirect(keysPath)
}

func (h *keyPages) changeForm(c *site.Request, a directory.Account) error {
	return h.askChange(c, a, "", nil)
}

func (h *keyPages) askChange(c *site.Request, a directory.Account, decision string, faults []ui.Problem) error {
	all, err := h.keys.List(a)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(all, func(k apikey.Key) bool { return k.ID == c.R.PathValue("id") })
	if i < 0 {
		return site.ErrNotFound
	}
	k, change := all[i], c.R.PathValue("change")
	if !slices.Contains(h.changes(c, a, k), change) {
		return c.Redirect(keysPath)
	}
	return c.AskForm(KeyChange(c.Lang, change, k.Name+" – "+k.Purpose, decision), faults)
}

var keyNotices = map[string]string{"revoke": "key_revoked", "mandate": "delegated", "end-mandate": "undelegated"}

func (h *keyPages) changeDo(c *site.Request, a directory.Account) error {
	v, err := c.Post()
	if err != nil {
		return err
	}
	ctx, id, change := c.R.Context(), c.R.PathValue("id"), c.R.PathValue("change")
	c.Once(v)
	switch change {
	case "revoke":
		err = h.keys.Revoke(ctx, a, id)
	case "mandate":
		err = h.keys.GiveMandate(ctx, a, id, site.Typed(v, "decision"))
	case "end-mandate":
		err = h.keys.EndMandate(ctx, a, id)
	default:
		return site.ErrNotFound
	}
	if directory.CodeOf(err) == directory.Invalid {
		fault := ui.Problem{Field: "decision", Text: c.Lang.T("keys.bad_decision")}
		return h.askChange(c, a, site.Typed(v, "decision"), []ui.Problem{fault})
	}
	if err != nil {
		return err
	}
	return c.RedirectDone(keysPath, keyNotices[change])
}
