package portal

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"motcua/node/account/session"
	"motcua/node/base/i18n"
	"motcua/node/casework/filing"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/web/pages/account"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// guestPages let people file without an account, and come back with a code and its secret.
type guestPages struct {
	auth    *site.Auth
	guests  *filing.Guests
	limiter *session.Limiter
	mover   *filing.Mover

	codes    *account.CodePages
	openings *session.Shelf[opening]
}

// listOpened returns the dossiers and drafts that a guest has opened by their codes.
func (h *myPages) listOpened(c *site.Request) (dossiers []query.Track, drafts []query.Draft, complete bool, _ error) {
	complete = true
	for _, owner := range c.Visit.Others() {
		filed, whole, errFiled := h.portal.MyDossiers(c.R.Context(), owner)
		begun, err := h.drafts.List(c.R.Context(), owner)
		if err = cmp.Or(errFiled, err); err != nil {
			return nil, nil, false, err
		}
		complete = complete && whole
		dossiers = append(dossiers, slices.DeleteFunc(filed, func(t query.Track) bool {
			return !c.Visit.HasDossier(owner.ID, cmp.Or(t.Alias, t.Code))
		})...)
		drafts = append(drafts, slices.DeleteFunc(begun, func(d query.Draft) bool {
			return !c.Visit.HasDraft(owner.ID, d.ID, d.Alias)
		})...)
	}
	return dossiers, drafts, complete, nil
}

func (h *guestPages) details(c *site.Request) error {
	h.auth.Greet(c)
	return askGuest(c, h.auth.GuestValues(c), c.Next(c.Param("next")), nil)
}

func askGuest(c *site.Request, values map[string]string, next string, faults []ui.Problem) error {
	out := GuestDetails(c.Lang, values, next)
	out.Form = site.NewForm(faults...)
	out.Fields, c.OwnPath = ui.Beside(out.Fields, faults), "/guest?next="+url.QueryEscape(next)
	return c.Show(out)
}

// detailsDo begins a visit. Other details are another guest, who gets none of the dossiers, and the drafts only
// if a spelling or a digit was corrected: so a helper's next person has nothing of the one before.
func (h *guestPages) detailsDo(c *site.Request) error {
	h.auth.Greet(c)
	v, err := c.Post()
	if err != nil {
		return err
	}
	next := c.Next(v.Get("next"))
	person, faults := typedGuest(c.Lang, v)
	before, _ := h.auth.Guest(c)
	if before.ByKey {
		before = filing.Visit{}
	}
	if person.Account = before.ID; person != env.Details(before.Account) {
		person.Account = ""
	}
	if len(faults) > 0 {
		return askGuest(c, site.TypedAll(v), next, faults)
	}
	to := cmp.Or(strings.TrimPrefix(next, c.Base()), "/dossiers")
	if person.Account != "" { // nothing has changed, and the visit goes on
		return c.Redirect(to)
	}
	phone := account.PhoneUnasked
	if person.Phone != before.Phone {
		if phone, err = h.codes.ConfirmPhone(c, v, person.Phone); err != nil || phone == account.PhoneWaits {
			return err
		}
	}
	if h.limiter.Join(c.Address()) > 0 {
		return askGuest(c, site.TypedAll(v), next, ui.FaultAt(c.Lang, "", "fault.too_many"))
	}

	who, token, err := h.guests.Enter(c.R.Context(), person)
	if err != nil {
		return err
	}
	if err := h.replaceVisit(c, token); err != nil {
		return err
	}

	if before.ID != "" && dossier.IsSamePerson(env.Details(before.Account), person) {
		if err := h.guests.PassVisit(c.R.Context(), before, who); err != nil {
			return err
		}
	} else if inDraft, ok := strings.CutPrefix(to, "/drafts/"); ok && before.ID != "" {
		id, _, _ := strings.Cut(inDraft, "/")
		return h.beginAfresh(c, before, id)
	}
	return c.RedirectDone(to, map[account.PhoneState]string{
		account.PhoneConfirmed: "phone_confirmed", account.PhoneUnsent: "phone_unsent",
		account.PhoneSkipped: "phone_skipped",
	}[phone])
}

// beginAfresh leads a new guest from the draft of the guest before to the start of its procedure.
func (h *guestPages) beginAfresh(c *site.Request, before filing.Visit, id string) error {
	owner := h.guests.OwnerOfDraft(c.R.Context(), before, id)
	draft, err := h.guests.Drafts.Load(owner, id)
	if err != nil || draft.Procedure == "" {
		return c.RedirectDone("/dossiers", "other_filer")
	}
	return c.RedirectDone("/procedures/"+url.PathEscape(draft.Procedure)+"/start", "other_filer")
}

func typedGuest(l i18n.Lang, v url.Values) (dossier.Applicant, []ui.Problem) {
	identity, badIdentity := site.TypedIdentity(l, v)
	contact, badContact := site.TypedContact(l, v, true)
	who := dossier.Applicant{
		Name: site.Typed(v, "name"), Identity: identity, Phone: contact.Phone, Email: contact.Email,
		Address: contact.Address,
	}
	return who, slices.Concat(ui.Overlong(l, GuestDetails(l, site.TypedAll(v), "").Fields...),
		site.FaultIf(who.Name == "", "name", l.T("fault.name")), badIdentity, badContact)
}

// replaceVisit gives the browser the token of another visit.
func (h *guestPages) replaceVisit(c *site.Request, token string) error {
	err := h.auth.EndVisit(c)
	site.SetGuestCookie(c, token)
	return err
}
