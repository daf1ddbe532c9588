package portal

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/base/atom"
	"motcua/node/base/i18n"
	"motcua/node/casework/filing"
	"motcua/node/casework/slip"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// open serves the link that a confirmation gives to keep.
func (h *guestPages) open(c *site.Request) error {
	link := c.R.URL.Query()
	if !link.Has("secret") {
		return c.Redirect(strings.TrimSuffix("/track?"+c.R.URL.RawQuery, "?"))
	}

	h.auth.Greet(c)
	return h.openBy(c, url.Values{"code": link["code"], "secret": link["secret"]})
}

// keepLink is the address that opens a dossier in any browser.
func keepLink(c *site.Request, code, secret string) string {
	return c.Base() + "/open?" + url.Values{"code": {code}, "secret": {secret}}.Encode()
}

func (h *guestPages) openDo(c *site.Request) error {
	h.auth.Greet(c)
	v, err := c.Post()
	if err != nil {
		return err
	}
	return h.openBy(c, v)
}

// openBy opens the draft or dossier of a code, or says why it does not.
func (h *guestPages) openBy(c *site.Request, v url.Values) error {
	code, typed := site.Typed(v, "code"), cmp.Or(site.Typed(v, "secret"), site.Typed(v, "phone"))
	proof, faults := typedProof(c.Lang, v)
	if len(faults) > 0 {
		return askCode(c, code, typed, faults)
	}

	refused := site.Guess(c, h.limiter, site.PhoneOrSecret, proof.Code, func() error {
		return h.find(c, proof, v.Get("once"))
	})
	return h.sayRefusal(c, code, typed, refused)
}

// sayRefusal asks for the code again, and says why it has opened nothing. It does nothing for nil.
func (h *guestPages) sayRefusal(c *site.Request, code, typed string, refused error) error {
	faults, err := OpenFault(c.Lang, refused)
	if len(faults) == 0 {
		return err
	}

	if at := centrePortal(c, h.guests.Portal); at != "" && directory.CodeOf(refused) == directory.NoLeader {
		faults = append(faults, ui.FaultAt(c.Lang, "", "open.at_centre", at)...)
	}
	return askCode(c, code, typed, faults)
}

// typedProof reads either code of a dossier, with the telephone number or the secret of the slip. The field of the
// number takes the secret too.
func typedProof(l i18n.Lang, v url.Values) (filing.Proof, []ui.Problem) {
	code, valid := dossier.NormalCode(signedqr.CodeIn(site.Typed(v, "code")))
	p := filing.Proof{Code: code, Phone: directory.NormalPhone(v.Get("phone"))}
	if !directory.ValidPhone(p.Phone) {
		p.Phone = ""
	}

	secret := site.TypedCode(v, "secret")
	if p.Phone == "" {
		secret = cmp.Or(secret, site.TypedCode(v, "phone"))
	}
	if slip.IsSecret(secret) {
		p.Secret = secret
	}

	return p, slices.Concat(
		site.FaultIf(!valid, "code", l.T("fault.code")),
		site.FaultIf(p.Phone == "" && p.Secret == "", "last", l.T("open.no_proof")))
}

// opening is a proof that waits for its one-time code.
type opening struct {
	proof  filing.Proof
	guest  directory.Account
	ticket string

	sender string                       // the other office that has sent the code; "" for this one
	told   *atom.Pointer[filing.Opened] // what the sender has told for the right code
}

// opened is what a proof opens. It is never an account's own: a telephone number would be a way round its sign-in.
func (h *guestPages) opened(c *site.Request, proof filing.Proof) (filing.Opened, error) {
	found, err := h.guests.Open(c.R.Context(), proof, "")
	if err == nil && !found.Withheld && !found.Who.Account.IsGuest() {
		return filing.Opened{}, filing.ErrNeedsSecret
	}
	return found, err
}

// find judges a proof, and sends a one-time code unless the browser is known to be that person's.
func (h *guestPages) find(c *site.Request, proof filing.Proof, once string) error {
	found, err := h.opened(c, proof)
	if err != nil {
		return err
	}
	guest := h.guests.AsCitizen(found.Who).Account
	visitor, _ := h.auth.Guest(c)
	who, signedIn := h.auth.SignedIn(c)
	known := visitor.Has(proof, found) || signedIn && who.Proved() && who.Identity == guest.Identity
	if known && !found.Withheld || !h.guests.NeedsCode(c.R.Context(), found) {
		return h.redirectToOpened(c, proof, found)
	}
	if err := h.guests.CheckCode(found); err != nil {
		return err
	}

	o := opening{proof: proof, guest: guest, told: new(atom.Pointer[filing.Opened])}
	if found.Withheld {
		o.sender = found.Office
	}
	o.ticket, err = h.codes.Once(c, once+proof.Code, func(ctx context.Context) (string, error) {
		if o.sender != "" {
			return h.guests.SendCode(ctx, c.Lang, o.sender, proof)
		}
		return h.codes.Codes.AskToOpen(ctx, c.Lang, guest, proof.Code)
	})
	if err != nil {
		return err
	}
	return c.Redirect("/open/code/" + h.openings.Put(o))
}

// confirm asks for the one-time code.
func (h *guestPages) confirm(c *site.Request) error {
	h.auth.Greet(c)
	v, err := site.PostedForm(c)
	if err != nil {
		return err
	}
	o, ok := h.openings.Get(c.R.PathValue("ticket"))
	if !ok {
		return c.Redirect("/track")
	}
	var faults []ui.Problem
	if v != nil {
		refused := site.Guess(c, h.limiter, site.OneTimeCode, o.proof.Code, func() error {
			return h.takeCode(c, o, v)
		})
		if faults, err = OpenFault(c.Lang, refused); len(faults) == 0 {
			return err
		}
	}
	return c.AskForm(OpenConfirm(c.Lang, o.proof.Code, site.TypedAll(v)), faults)
}

func (h *guestPages) takeCode(c *site.Request, o opening, v url.Values) error {
	_, err := h.codes.Repeats.Once(c.R.Context(), "open/"+c.PostID(), func() (string, error) {
		code, last := site.Typed(v, "code"), site.Typed(v, "last")
		if o.sender == "" {
			return "", h.codes.Codes.Open(o.guest, o.ticket, code, last)
		}

		found, err := h.guests.OpenByCode(c.R.Context(), o.sender, o.proof, o.ticket, code, last)
		if err == nil {
			atom.Store(o.told, &found)
		}
		return "", err
	})
	if errors.Is(err, account.ErrWrongCode) {
		return errors.Join(directory.Errorf("open", directory.Denied, "a wrong try"), err)
	}
	if err != nil {
		return err
	}
	if found := atom.Load(o.told); found != nil {
		return h.redirectToOpened(c, o.proof, *found)
	}

	found, err := h.opened(c, o.proof) // it may have moved meanwhile
	if err != nil {
		return err
	}
	if found.Withheld || o.sender != "" { // the code is not of the office that answers
		return account.ErrOldCode
	}
	return h.redirectToOpened(c, o.proof, found)
}

// redirectToOpened leads to what a proof opens, and to nothing else of that guest. It goes into the account that is
// signed in, if that is the same person's.
func (h *guestPages) redirectToOpened(c *site.Request, proof filing.Proof, found filing.Opened) error {
	ctx, at, guest := c.R.Context(), "/dossiers/"+proof.Code, h.guests.AsCitizen(found.Who)
	if found.Draft != "" {
		defer site.ChargeQuota(c, h.auth.Quota, guest.Account)()
		id, err := h.mover.Bring(c.R.Context(), guest, found.Office, found.Draft)
		if found.Draft, at = id, "/drafts/"+id; err != nil {
			return err
		}
	}
	who, signedIn := h.auth.SignedIn(c)
	if signedIn && who.Identity == guest.Identity && c.R.Method == http.MethodPost {
		if _, err := h.auth.ClaimVisit(c, who.Account); err != nil {
			return err
		}
		// The secret opens its dossier also where that cannot be moved into the account.
		err := h.guests.ClaimOpened(ctx, proof, found, who)
		if err == nil || !slip.Is(guest.ID) {
			return c.RedirectDone("/dossiers", site.ClaimNotice(err))
		}
	}
	visit, _ := h.auth.Guest(c)
	token, err := h.guests.Admit(ctx, visit, proof, found)
	if err == nil && token != "" {
		err = h.replaceVisit(c, token)
	}
	if err != nil {
		return err
	}
	return c.Redirect(at)
}

// TypedCodeAndPhone reads the proof of a draft.
func TypedCodeAndPhone(l i18n.Lang, v url.Values) (filing.Proof, []ui.Problem) {
	code, _ := dossier.NormalCode(site.TypedCode(v, "code"))
	code, err := dossier.ParseSubmissionCode(code)
	p := filing.Proof{Code: code, Phone: directory.NormalPhone(v.Get("phone"))}
	return p, slices.Concat(site.FaultIf(err != nil, "code", l.T("open.bad_code")),
		site.FaultIf(!directory.ValidPhone(p.Phone), "phone", l.T("fault.phone")))
}

// OpenFault words why a draft or dossier is not opened; the error is one that has no such words.
func OpenFault(l i18n.Lang, err error) ([]ui.Problem, error) {
	key := map[directory.Code]string{
		directory.Denied: "open.no_fit", directory.NoLeader: "open.cut", directory.Exhausted: "open.too_many",
		directory.Conflict: "open.sent",
	}[directory.CodeOf(err)]
	for cause, words := range map[error]string{
		filing.ErrUnreadable: "open.unreadable", account.ErrNotSent: "open.not_sent", account.ErrManyCodes: "code.many",
		account.ErrWrongCode: "open.wrong", account.ErrOldCode: "code.old",
		filing.ErrNeedsSecret: "open.needs_secret", site.ErrSlowDown: "fault.too_many",
	} {
		if errors.Is(err, cause) {
			key = words
		}
	}
	if key == "" {
		return nil, err
	}
	return ui.FaultAt(l, "", key), nil
}
