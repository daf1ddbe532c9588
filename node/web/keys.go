package web

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/fold"
	"motcua/node/apikey"
	"motcua/node/feed"
	"motcua/node/page"
	"motcua/node/text"
)

// keyPages let the admin make and revoke the keys of programs, and a signatory give them a mandate.
type keyPages struct {
	lookup   *lookup
	repeats  *repeats
	secrets  *repeats // shown once, by account and key
	keys     *apikey.Keys
	webhooks *feed.Webhooks
	mandates *apikey.Keys
}

const (
	keysPath      = "/desk/keys"
	interfacePath = "/api/v1"
	keyEndsSoon   = 30 // days
)

var errNoKeyChange = directory.Errorf("change key", directory.Denied, "the account may not do this to a key")

func (h *keyPages) list(c *call, a directory.Account) error {
	all, err := h.keys.List(a)
	if err != nil {
		return err
	}
	out := page.ProgramKeys{Document: interfacePath + "/openapi.json"}
	var inForce, ended []page.ProgramKey
	for _, k := range all {
		if !k.InForce(c.date()) {
			ended = append(ended, h.card(c, a, k))
			continue
		}
		inForce = append(inForce, h.card(c, a, k))
		if out.Made == nil {
			out.Made = h.takeSecret(c, a, k)
		}
	}
	out.Keys, out.Pages = paged(c, keysPath, "page", append(inForce, ended...))
	return c.show(out)
}

// takeSecret returns the secret of a key that this account has just made, once.
func (h *keyPages) takeSecret(c *call, a directory.Account, k apikey.Key) *page.KeySecret {
	secret, ok := h.secrets.take(string(a.ID) + "/" + k.ID)
	if !ok {
		return nil
	}
	own, _ := h.lookup.offices.Node(c.here)
	return &page.KeySecret{Name: k.Name, Secret: secret, Address: strings.TrimSuffix(own.Portal, "/") + interfacePath}
}

func (h *keyPages) card(c *call, a directory.Account, k apikey.Key) page.ProgramKey {
	out := page.ProgramKey{Name: k.Name, Tag: tag(c.l, "keys.in_force", text.Good), Rows: h.rows(c, k)}
	switch {
	case k.Revoked != nil:
		out.Tag = tag(c.l, "keys.revoked", text.Quiet)
		when := keyStamp(c.l, *k.Revoked)
		if k.Revoked.Account == "" { // the directory has told it after a restore, and knows no name
			when = c.l.Time(time.UnixMilli(k.Revoked.At))
		}
		out.Rows = append(out.Rows, page.Row{Label: out.Tag.Label, Value: when})
	case !k.InForce(c.date()):
		out.Tag = tag(c.l, "keys.expired", text.Quiet)
	case !k.InForce(c.date().AddDays(keyEndsSoon)):
		out.Tag = tag(c.l, "keys.ends_soon", text.Wait)
	}
	if w, failure, _ := h.webhooks.Get(k.ID); w.URL != "" && k.InForce(c.date()) {
		out.Rows = append(out.Rows, page.WebhookRow(c.l, feed.Origin(w), failure.Since))
	}
	for _, change := range h.changes(c, a, k) {
		out.Acts = append(out.Acts, page.Link{
			URL: c.base() + keysPath + "/" + k.ID + "/" + change, Label: page.KeyChange(c.l, change, "", "").Heading,
		})
	}
	return out
}

func (h *keyPages) rows(c *call, k apikey.Key) []page.Row {
	var fields, roles []string
	for _, f := range k.Fields {
		fields = append(fields, h.lookup.fieldName(c, f))
	}
	for _, r := range k.Roles {
		roles = append(roles, string(r))
	}
	used, mandate := c.l.T("keys.unused"), c.l.T("keys.no_mandate")
	if k.Used > 0 {
		used = c.l.Time(time.UnixMilli(k.Used))
	}
	if m := k.Mandate; m != nil {
		mandate = keyStamp(c.l, m.By) + "\n" + m.Decision
		if !h.mandates.Decides(k) {
			mandate += "\n" + c.l.T("keys.mandate_lapsed")
		}
	}
	return []page.Row{
		{Label: c.l.T("keys.purpose"), Value: k.Purpose},
		{Label: c.l.T("keys.fields"), Value: cmp.Or(strings.Join(fields, "\n"), c.l.T("keys.all_fields"))},
		{Label: c.l.T("keys.roles"), Value: optionLabel(page.KeyRoles(c.l), cmp.Or(strings.Join(roles, "-"), "read"))},
		{Label: c.l.T("keys.personal"), Value: optionLabel(page.KeyDegrees(c.l), string(k.Personal))},
		{Label: c.l.T("keys.mandate"), Value: mandate},
		{Label: c.l.T("keys.until"), Value: c.l.Day(k.Until)},
		{Label: c.l.T("keys.used"), Value: used},
		{Label: c.l.T("keys.begins"), Value: k.Prefix()},
		{Label: c.l.T("keys.made"), Value: keyStamp(c.l, k.Made)},
	}
}

func keyStamp(l text.Lang, s apikey.Stamp) string {
	return cmp.Or(s.Name, l.T("keys.by_command")) + ", " + l.Time(time.UnixMilli(s.At))
}

func optionLabel(options []page.Option, value string) string {
	for _, o := range options {
		if o.Value == value {
			return o.Label
		}
	}
	return value
}

// changes are those that the page offers for a key. Package apikey judges them again.
func (h *keyPages) changes(c *call, a directory.Account, k apikey.Key) (out []string) {
	switch m := k.Mandate; {
	case !k.InForce(c.date()):
		return nil
	case m == nil && h.mandates.MayMandate(a, k):
		out = append(out, "mandate")
	case m != nil && (c.admin || m.By.Account == a.ID):
		out = append(out, "end-mandate")
	}
	if c.admin {
		out = append(out, "revoke")
	}
	return out
}

func (h *keyPages) makeForm(c *call, _ directory.Account) error {
	inAYear := c.l.Day(c.date().AddDays(365))
	return h.askTerms(c, url.Values{"until": {inAYear}, "roles": {"read"}, "personal": {"none"}}, nil)
}

func (h *keyPages) askTerms(c *call, v url.Values, faults []page.Problem) error {
	if !c.admin {
		return errNoKeyChange
	}
	var fields []page.Option
	for _, f := range h.lookup.procedures.Fields(c.date()) {
		fields = append(fields, page.Option{Value: f.ID, Label: c.in(f.Name)})
	}
	fold.Sort(fields, func(o page.Option) string { return o.Label })
	return c.askForm(page.KeyForm(c.l, v, fields), faults)
}

var termFaults = map[string]string{
	"name": "keys.bad_name", "purpose": "keys.bad_purpose", "until": "keys.bad_until", "roles": "keys.bad_roles",
	"personal": "keys.bad_personal", "fields": "keys.bad_fields",
}

// typedTerms reads the form. No tick is a fault, so that nobody gives all fields by oversight.
func (h *keyPages) typedTerms(c *call, v url.Values) (t apikey.Terms, faults []page.Problem) {
	t = apikey.Terms{Name: typed(v, "name"), Purpose: typed(v, "purpose"), Personal: apikey.Personal(v.Get("personal"))}
	t.Until, _ = typedDay(c.l, v, "until")
	for role := range strings.SplitSeq(v.Get("roles"), "-") {
		if role != "read" {
			t.Roles = append(t.Roles, directory.Role(role))
		}
	}
	known := h.lookup.procedures.Fields(c.date())
	for _, f := range known {
		if v.Get("field-"+f.ID) != "" {
			t.Fields = append(t.Fields, f.ID)
		}
	}
	wrong := t.Faults(c.date(), known)
	if all := v.Get("fields") != ""; all == (len(t.Fields) > 0) {
		wrong = append(wrong, "fields")
	}
	for _, term := range wrong {
		faults = append(faults, page.Problem{Field: term, Text: c.l.T(termFaults[term])})
	}
	return t, faults
}

func (h *keyPages) makeDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	terms, faults := h.typedTerms(c, v)
	if len(faults) > 0 {
		return h.askTerms(c, v, faults)
	}
	_, err = h.repeats.once(c.r.Context(), "key/"+c.token(a, v), func() (string, error) {
		k, secret, err := h.keys.Make(c.r.Context(), a, terms)
		if err == nil {
			h.secrets.put(string(a.ID)+"/"+k.ID, secret)
		}
		return "", err
	})
	if directory.CodeOf(err) == directory.Exhausted {
		return h.askTerms(c, v, []page.Problem{{Text: c.l.T("keys.too_many")}})
	}
	if err != nil {
		return err
	}
	return c.see(keysPath)
}

func (h *keyPages) changeForm(c *call, a directory.Account) error { return h.askChange(c, a, "", nil) }

func (h *keyPages) askChange(c *call, a directory.Account, decision string, faults []page.Problem) error {
	all, err := h.keys.List(a)
	if err != nil {
		return err
	}
	i := slices.IndexFunc(all, func(k apikey.Key) bool { return k.ID == c.r.PathValue("id") })
	if i < 0 {
		return errNotFound
	}
	k, change := all[i], c.r.PathValue("change")
	if !slices.Contains(h.changes(c, a, k), change) {
		return c.see(keysPath)
	}
	return c.askForm(page.KeyChange(c.l, change, k.Name+" – "+k.Purpose, decision), faults)
}

var keyNotices = map[string]string{"revoke": "key_revoked", "mandate": "delegated", "end-mandate": "undelegated"}

func (h *keyPages) changeDo(c *call, a directory.Account) error {
	v, err := c.post()
	if err != nil {
		return err
	}
	ctx, id, change := c.r.Context(), c.r.PathValue("id"), c.r.PathValue("change")
	_, err = h.repeats.once(ctx, change+"/"+id+"/"+c.token(a, v), func() (string, error) {
		switch change {
		case "revoke":
			return "", h.keys.Revoke(ctx, a, id)
		case "mandate":
			return "", h.mandates.GiveMandate(ctx, a, id, typed(v, "decision"))
		case "end-mandate":
			return "", h.mandates.EndMandate(ctx, a, id)
		}
		return "", errNotFound
	})
	if directory.CodeOf(err) == directory.Invalid {
		fault := page.Problem{Field: "decision", Text: c.l.T("keys.bad_decision")}
		return h.askChange(c, a, typed(v, "decision"), []page.Problem{fault})
	}
	if err != nil {
		return err
	}
	return c.seeDone(keysPath, keyNotices[change])
}
