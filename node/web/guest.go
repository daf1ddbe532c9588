package web

import (
	"cmp"
	"context"
	"errors"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/filing"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/premises"
	"motcua/node/session"
	"motcua/node/text"
	"motcua/node/view"
)

// guestPages let people file without an account, and come back with code and phone.
type guestPages struct {
	gate    *gate
	guests  *filing.Guests
	limiter *session.Limiter
	mover   *filing.Mover

	codes    *codePages
	openings *session.Shelf[opening]
}

// guestCookie names its office, as a desk's does: a visit holds at one node.
func guestCookie(c *call) string { return "motcua-guest-" + string(c.here) }

func setGuestCookie(c *call, token string, life time.Duration) {
	http.SetCookie(c.w, &http.Cookie{
		Name: guestCookie(c), Value: token, Path: "/", MaxAge: int(life / time.Second), HttpOnly: true,
		SameSite: http.SameSiteLaxMode, Secure: c.r.TLS != nil,
	})
}

// guest is who uses the portal without an account.
func (gt *gate) guest(c *call) (filing.Visit, bool) {
	if k, err := c.r.Cookie(guestCookie(c)); err == nil && c.door == page.Portal {
		return gt.guests.Visit(k.Value)
	}
	return filing.Visit{}, false
}

// applicant is citizen for the pages of drafts and dossiers, which let guests in too.
func (gt *gate) applicant(h func(*call, premises.Citizen) error) handler {
	return func(c *call) error {
		who, ok := gt.guest(c)
		if !ok {
			return gt.citizen(h)(c)
		}
		if owner, ok := gt.who(c); ok && owner.Identity == who.Identity { // has signed in at another portal
			if _, err := gt.claimVisit(c, owner.Account); err != nil {
				return err
			}
			return gt.citizen(h)(c)
		}
		c.admit(who.Account, session.Session{Account: who.ID})
		c.guest, c.visit = true, who
		defer chargeQuota(c, gt.quota, who.Account)()
		return h(c, gt.guestOwner(c))
	}
}

// guestOwner returns as whom a guest asks for the draft or dossier of an address.
func (gt *gate) guestOwner(c *call) premises.Citizen {
	switch route := c.r.Pattern; {
	case strings.Contains(route, "/drafts/{id}"):
		return gt.guests.OwnerOfDraft(c.r.Context(), c.visit, c.r.PathValue("id"))
	case strings.Contains(route, "/dossiers/{code}"), strings.Contains(route, "/submissions/{code}"):
		return gt.guests.OwnerOfDossier(c.r.Context(), c.visit, c.r.PathValue("code"))
	}
	return c.visit.Citizen
}

// listOpened returns the dossiers and drafts that a guest has opened by their codes.
func (h *myPages) listOpened(c *call) (dossiers []view.Track, drafts []view.Draft, complete bool, _ error) {
	complete = true
	for _, owner := range c.visit.Others() {
		filed, whole, errFiled := h.portal.MyDossiers(c.r.Context(), owner)
		begun, err := h.drafts.List(c.r.Context(), owner)
		if err = cmp.Or(errFiled, err); err != nil {
			return nil, nil, false, err
		}
		complete = complete && whole
		dossiers = append(dossiers, slices.DeleteFunc(filed, func(t view.Track) bool {
			return !c.visit.HasDossier(owner.ID, cmp.Or(t.Alias, t.Code))
		})...)
		drafts = append(drafts, slices.DeleteFunc(begun, func(d view.Draft) bool {
			return !c.visit.HasDraft(owner.ID, d.ID, d.Alias)
		})...)
	}
	return dossiers, drafts, complete, nil
}

// endVisit ends the visit of a guest, if the browser has one.
func (gt *gate) endVisit(c *call) error {
	k, err := c.r.Cookie(guestCookie(c))
	if err != nil || c.door != page.Portal {
		return nil
	}
	setGuestCookie(c, "", -time.Second)
	return gt.guests.Leave(c.r.Context(), k.Value)
}

// claimVisit puts what a guest has filed into the account that signs in, and returns the notice for that. On a shared
// computer the guest may be somebody else: then the visit just ends.
func (gt *gate) claimVisit(c *call, a directory.Account) (done string, _ error) {
	if guest, ok := gt.guest(c); ok {
		done = claimNotice(gt.guests.ClaimVisit(c.r.Context(), guest, premises.Citizen{Account: a}))
	}
	return done, gt.endVisit(c)
}

func claimNotice(err error) string {
	switch directory.CodeOf(err) {
	case "":
		return "in_account"
	case directory.Conflict:
		return "unclaimed"
	}
	return "claim_later"
}

// guestValues are the details of the guest, if there is one, as their fields show them.
func (gt *gate) guestValues(c *call) map[string]string {
	who, _ := gt.guest(c)
	v := map[string]string{
		"name": who.Name, "identity": who.Identity, "phone": who.Phone, "email": who.Email, "address": who.Address,
	}
	if country, number, ok := directory.ParsePassport(who.Identity); ok {
		v["country"], v["identity"] = country, number
	}
	return v
}

func (h *guestPages) details(c *call) error {
	h.gate.greet(c)
	return askGuest(c, h.gate.guestValues(c), c.next(c.r.URL.Query().Get("next")), nil)
}

func askGuest(c *call, values map[string]string, next string, faults []page.Problem) error {
	out := page.GuestDetails(c.l, values, next)
	out.Form = page.Form{Once: newOnce(), Problems: faults}
	out.Fields, c.path = page.Beside(out.Fields, faults), "/guest?next="+url.QueryEscape(next)
	return c.show(out)
}

// detailsDo begins a visit. Other details are another guest, who gets the drafts and none of the dossiers: so a
// helper's next person cannot open those of the one before.
func (h *guestPages) detailsDo(c *call) error {
	h.gate.greet(c)
	v, err := c.post()
	if err != nil {
		return err
	}
	next := c.next(v.Get("next"))
	person, faults := typedGuest(c.l, v)
	before, visiting := h.gate.guest(c)
	if person.Account = before.ID; person != premises.Details(before.Account) {
		person.Account = ""
	}
	if len(faults) == 0 && person.Account == "" && h.limiter.Join(c.address()) > 0 {
		faults = []page.Problem{{Text: c.l.T("fault.too_many")}}
	}
	if len(faults) > 0 {
		return askGuest(c, typedAll(v), next, faults)
	}
	to := cmp.Or(strings.TrimPrefix(next, c.base()), "/dossiers")
	if person.Account != "" { // nothing has changed, and the visit goes on
		return c.see(to)
	}
	who, token, err := h.guests.Enter(c.r.Context(), person)
	if err == nil {
		err = h.replaceVisit(c, token)
	}
	mended := who.Identity == before.Identity || strings.HasPrefix(next, c.base()+"/drafts/")
	if err == nil && visiting && mended {
		err = h.guests.PassVisit(c.r.Context(), before, who)
	}
	if err != nil {
		return err
	}
	return c.see(to)
}

func typedGuest(l text.Lang, v url.Values) (dossier.Applicant, []page.Problem) {
	identity, badIdentity := typedIdentity(l, v)
	contact, badContact := typedContact(l, v, true)
	who := dossier.Applicant{
		Name: typed(v, "name"), Identity: identity, Phone: contact.Phone, Email: contact.Email,
		Address: contact.Address,
	}
	return who, slices.Concat(page.Overlong(l, page.GuestDetails(l, typedAll(v), "").Fields...),
		faultIf(who.Name == "", "name", l.T("fault.name")), badIdentity, badContact)
}

// replaceVisit gives the browser the token of another visit.
func (h *guestPages) replaceVisit(c *call, token string) error {
	err := h.gate.endVisit(c)
	setGuestCookie(c, token, filing.VisitLife)
	return err
}

func (h *guestPages) open(c *call) error {
	h.gate.greet(c)
	return c.askForm(page.OpenByCode(c.l, typed(c.r.URL.Query(), "code"), ""), nil)
}

func (h *guestPages) openDo(c *call) error {
	h.gate.greet(c)
	v, err := c.post()
	if err != nil {
		return err
	}
	proof, faults := typedCodeAndPhone(c.l, v)
	if len(faults) == 0 && h.limiter.Ask(c.address()) > 0 {
		faults = []page.Problem{{Text: c.l.T("fault.too_many")}}
	}
	if len(faults) == 0 {
		if faults, err = openFault(c.l, h.find(c, proof, v.Get("once"))); len(faults) == 0 {
			return err
		}
	}
	return c.askForm(page.OpenByCode(c.l, typed(v, "code"), typed(v, "phone")), faults)
}

// opening is a proof that waits for its one-time code.
type opening struct {
	proof  filing.Proof
	guest  directory.Account
	ticket string
}

// opened is what a proof opens of a guest.
func (h *guestPages) opened(c *call, proof filing.Proof) (filing.Opened, error) {
	found, err := h.guests.Open(c.r.Context(), proof, "")
	if err == nil && !found.Who.Account.IsGuest() {
		err = &stop{http.StatusConflict, page.InAnAccount(c.l)}
	}
	return found, err
}

// find judges a proof, and sends a one-time code unless the browser is known to be that person's.
func (h *guestPages) find(c *call, proof filing.Proof, once string) error {
	found, err := h.opened(c, proof)
	if err != nil {
		return err
	}
	guest := h.guests.AsCitizen(found.Who).Account
	visitor, _ := h.gate.guest(c)
	who, signedIn := h.gate.who(c)
	known := visitor.Has(proof, found) || signedIn && who.Proved() && who.Identity == guest.Identity
	if known || !h.guests.NeedsCode(c.r.Context(), found) {
		return h.goOn(c, proof, found)
	}
	ticket, err := h.codes.once(c, once+proof.Code, func(ctx context.Context) (string, error) {
		return h.codes.codes.AskToOpen(ctx, c.l, guest, proof.Code)
	})
	if err != nil {
		return err
	}
	return c.see("/open/code/" + h.openings.Put(opening{proof, guest, ticket}))
}

// confirm asks for the one-time code.
func (h *guestPages) confirm(c *call) error {
	h.gate.greet(c)
	v, err := postedForm(c)
	if err != nil {
		return err
	}
	o, ok := h.openings.Get(c.r.PathValue("ticket"))
	if !ok {
		return c.see("/open")
	}
	var faults []page.Problem
	if v != nil {
		if faults, err = openFault(c.l, h.takeCode(c, o, v)); len(faults) == 0 {
			return err
		}
	}
	return c.askForm(page.OpenConfirm(c.l, o.proof.Code, typedAll(v)), faults)
}

func (h *guestPages) takeCode(c *call, o opening, v url.Values) error {
	_, err := h.codes.repeats.once(c.r.Context(), "open/"+o.ticket+v.Get("once"), func() (string, error) {
		return "", h.codes.codes.Open(o.guest, o.ticket, v.Get("code"), typed(v, "last"))
	})
	if err != nil {
		return err
	}
	found, err := h.opened(c, o.proof) // it may have moved meanwhile
	if err != nil {
		return err
	}
	return h.goOn(c, o.proof, found)
}

// goOn leads to what a proof opens, and to nothing else of that guest. It goes into the account that is signed in, if
// that is the same person's.
func (h *guestPages) goOn(c *call, proof filing.Proof, found filing.Opened) error {
	ctx, at, guest := c.r.Context(), "/dossiers/"+proof.Code, h.guests.AsCitizen(found.Who)
	if found.Draft != "" {
		defer chargeQuota(c, h.gate.quota, guest.Account)()
		id, err := h.mover.Bring(c.r.Context(), guest, found.Office, found.Draft)
		if found.Draft, at = id, "/drafts/"+id; err != nil {
			return err
		}
	}
	if who, ok := h.gate.who(c); ok && who.Identity == guest.Identity {
		if _, err := h.gate.claimVisit(c, who.Account); err != nil {
			return err
		}
		return c.seeDone("/dossiers", claimNotice(h.guests.ClaimOpened(ctx, proof, found, who)))
	}
	visit, _ := h.gate.guest(c)
	token, err := h.guests.Admit(ctx, visit, proof, found)
	if err == nil && token != "" {
		err = h.replaceVisit(c, token)
	}
	if err != nil {
		return err
	}
	return c.see(at)
}

func typedCodeAndPhone(l text.Lang, v url.Values) (filing.Proof, []page.Problem) {
	code, _ := dossier.NormalCode(typedCode(v, "code"))
	code, err := dossier.ParseSubmissionCode(code)
	p := filing.Proof{Code: code, Phone: directory.NormalPhone(v.Get("phone"))}
	return p, slices.Concat(faultIf(err != nil, "code", l.T("open.bad_code")),
		faultIf(!directory.ValidPhone(p.Phone), "phone", l.T("fault.phone")))
}

// openFault words why a draft or dossier is not opened; the error is one that has no such words.
func openFault(l text.Lang, err error) ([]page.Problem, error) {
	key := map[directory.Code]string{
		directory.Denied: "open.no_fit", directory.NoLeader: "open.cut", directory.Exhausted: "open.too_many",
		directory.Conflict: "open.sent",
	}[directory.CodeOf(err)]
	for cause, words := range map[error]string{
		filing.ErrUnreadable: "open.unreadable", people.ErrNotSent: "open.not_sent", people.ErrManyCodes: "code.many",
		people.ErrWrongCode: "open.wrong", people.ErrOldCode: "code.old",
	} {
		if errors.Is(err, cause) {
			key = words
		}
	}
	if key == "" {
		return nil, err
	}
	return []page.Problem{{Text: l.T(key)}}, nil
}
