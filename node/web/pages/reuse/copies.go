package reuse

import (
	"net/http"
	"net/url"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/casework/reuse"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// copyPages hand certified electronic copies to their owners, at any office.
type copyPages struct {
	auth    *site.Auth
	finder  *reuse.Finder
	limiter *session.Limiter
}

// copyLinks are the downloads of the certified copies of a dossier.
func copyLinks(c *site.Request, d reuse.Past) (out []ui.Link) {
	for _, p := range d.Papers {
		if p.Certified() {
			out = append(out, c.Link("/papers/"+p.Files[0].Blob.String(), "ecopy.download", p.Files[0].Name))
		}
	}
	return out
}

// download sends a copy to the account that it is offered to.
func (h *copyPages) download(c *site.Request, who env.Citizen) error {
	blob, err := c.PathDigest("blob")
	if err != nil {
		return err
	}
	ctx, claim := c.R.Context(), reuse.ClaimOf(who)
	info, body, err := h.finder.Download(ctx, claim, h.finder.Find(ctx, claim), blob)
	if err != nil {
		return err
	}
	defer body.Close()
	return site.SendFile(c, blob, info, body)
}

// pickUp sends a copy to whoever has the two codes of its slip.
func (h *copyPages) pickUp(c *site.Request) error {
	h.auth.Greet(c)
	if c.R.Method != http.MethodPost {
		return askCodes(c, nil, nil)
	}
	v, err := c.Post()
	if err != nil {
		return err
	}
	code, secret := signedqr.CodeIn(site.Typed(v, "code")), site.Typed(v, "secret")
	refuse := func(field, key string) error {
		return askCodes(c, v, ui.FaultAt(c.Lang, field, key))
	}
	switch _, err := dossier.ParseCode(code); {
	case err != nil:
		return refuse("code", "fault.code")
	case secret == "" || len(secret) > maxSecret:
		return refuse("secret", "ecopy.need_code")
	case h.limiter.Ask(c.Address()) > 0:
		return refuse("", "fault.too_many")
	}
	info, body, err := h.finder.PickUp(c.R.Context(), code, secret)
	if err == nil {
		defer body.Close()
		return site.SendFile(c, digest.Of([]byte(code+secret)), info, body)
	}
	if reuse.IsLost(err) {
		return err
	}
	if reuse.IsDestroyed(err) {
		return refuse("", "ecopy.pickup_destroyed")
	}
	switch directory.CodeOf(err) {
	case directory.NotFound:
		return refuse("secret", "ecopy.wrong_code")
	case directory.Conflict:
		return refuse("", "ecopy.not_yet")
	case directory.NoLeader:
		return refuse("", "ecopy.silent")
	}
	return err
}

// maxSecret bounds what is sent to another office as a pick-up code, in bytes.
const maxSecret = 64

func askCodes(c *site.Request, v url.Values, faults []ui.Problem) error {
	field := func(name, label string) ui.Field {
		return ui.Field{Name: name, Label: c.Lang.T(label), Kind: ui.TextField, Value: site.Typed(v, name), Auto: "off"}
	}
	return c.AskForm(ui.Ask{
		Heading: c.Lang.T("ecopy.pickup"), Text: c.Lang.T("ecopy.pickup_lead"), Button: c.Lang.T("ecopy.pickup_do"),
		Fields: []ui.Field{field("code", "ecopy.dossier_code"), field("secret", "ecopy.pickup_code")},
		Help:   c.Lang.T("ecopy.pickup_help"),
	}, faults)
}
