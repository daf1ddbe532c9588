package complaint

import (
	"cmp"
	"net/http"
	"net/url"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account/session"
	"motcua/node/base/i18n"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/oversight/complaint"
	"motcua/node/store/quota"
	"motcua/node/web/pages/account"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

func (h *complaintPages) writeAtPortal(c *site.Request) error {
	who, _ := h.auth.SignedIn(c)
	return h.write(c, who.Account, "")
}

func (h *complaintPages) writeAtDesk(c *site.Request, a directory.Account) error {
	return h.write(c, directory.Account{}, a.Name)
}

// write shows the form of a case, or sends it. The sender may have no account; officer is who types it at a desk.
func (h *complaintPages) write(c *site.Request, sender directory.Account, officer string) error {
	if c.R.Method != http.MethodPost {
		return c.AskForm(h.form(c, h.proposed(c, sender)), nil)
	}
	v, err := c.Post()
	if err != nil {
		return err
	}
	ask := h.form(c, v)
	in, faults := typedFiling(c.Lang, v)
	faults = append(faults, ui.Overlong(c.Lang, ask.Fields...)...)
	if faults != nil {
		return c.AskForm(ask, faults)
	}
	phone, err := h.confirmPhone(c, sender, v, in.Sender.Phone)
	if err != nil || phone == account.PhoneWaits {
		return err
	}
	if officer == "" && h.limiter.Join(c.Address()) > 0 {
		return c.AskForm(ask, ui.FaultAt(c.Lang, "", "fault.too_many"))
	}
	in.Sender.Account, in.Officer, in.Unheard = sender.ID, officer, phone == account.PhoneSkipped
	c.Once(v)                                       // a corrected text is held back, and makes no second complaint
	token := digest.Of([]byte(v.Encode())).String() // the same for each try of the phone's code

	// Complaints have an address's room to themselves, so that no upload keeps one out.
	if officer == "" {
		payer := quota.PayerOf(directory.Account{}, "complaints of "+session.Place(c.Address()))
		ctx, end := h.quota.Begin(c.R.Context(), payer)
		defer end()
		if err := quota.Complaint(ctx, token); err != nil {
			return c.AskForm(ask, ui.FaultAt(c.Lang, "", "quota.complaint"))
		}
	}
	code, err := h.register.File(c.R.Context(), in, token)
	if faults, err = site.FieldFaults(c, err); err != nil {
		return err
	}
	if faults != nil {
		return c.AskForm(ask, faults)
	}
	done := map[account.PhoneState]string{
		account.PhoneConfirmed: "complained_texted", account.PhoneUnsent: "complained_unconfirmed",
		account.PhoneSkipped: "complained_unconfirmed",
	}[phone]
	return c.RedirectDone(complaintsPath+"/"+code, cmp.Or(done, "complained"))
}

// confirmPhone has the sender confirm the number, unless the account has done so or an officer types it.
func (h *complaintPages) confirmPhone(
	c *site.Request, sender directory.Account, v url.Values, phone string,
) (account.PhoneState, error) {
	own, confirmed := sender.Contact(directory.ByPhone)
	switch known := confirmed && own == phone; {
	case known && h.codes.Texts(phone):
		return account.PhoneConfirmed, nil
	case known, c.Site == ui.Desk:
		return account.PhoneUnasked, nil
	}
	return h.codes.ConfirmPhone(c, v, phone)
}

// proposed fills the form with what the address and the account say.
func (h *complaintPages) proposed(c *site.Request, who directory.Account) url.Values {
	q := c.R.URL.Query()
	v := url.Values{
		"code": {site.Typed(q, "code")}, "office": {cmp.Or(q.Get("office"), string(c.Here))},
		"name": {who.Name}, "phone": {who.Phone}, "email": {who.Email}, "address": {who.Address},
	}
	v.Set("about", q.Get("about"))
	if code, err := dossier.ParseCode(v.Get("code")); err == nil && !q.Has("office") {
		v.Set("office", string(h.register.Routes.StandsFor(code.Office)))
	}
	if !q.Has("after") || h.limiter.Ask(c.Address()) > 0 {
		return v
	}
	if k, _, err := h.register.Find(c.R.Context(), q.Get("after")); err == nil {
		o, _ := c.Lookup.Offices.Office(directory.OfficeCode(k.Holder()))
		v.Set("office", string(o.ParentOn(c.Date())))
		v.Set("after", k.Code)
		v.Set("code", k.Dossier)
		v.Set("name", k.Sender.Name)
		if v.Set("kind", string(k.Kind)); k.Kind == complaint.Complaint {
			v.Set("kind", string(complaint.Appeal))
		}
	}
	return v
}

// kindsOffered has the appeal only behind an earlier case.
func kindsOffered(v url.Values) []complaint.Kind {
	if _, _, ok := complaint.ParseCode(v.Get("after")); ok {
		return []complaint.Kind{complaint.Feedback, complaint.Complaint, complaint.Appeal}
	}
	return []complaint.Kind{complaint.Feedback, complaint.Complaint}
}

func (h *complaintPages) form(c *site.Request, v url.Values) ui.Ask {
	l := c.Lang
	kind := ui.Field{Name: "kind", Label: l.T("complaint.what"), Kind: ui.RadioField}
	for _, k := range kindsOffered(v) {
		kind.Options = append(kind.Options, ui.Option{
			Value: string(k), Label: caseKind(l, k), Hint: h.kindHint(c, k), Chosen: v.Get("kind") == string(k),
		})
	}
	line := func(name, label, auto string, kind ui.FieldKind) ui.Field {
		if c.Site == ui.Desk {
			auto = "off"
		}
		return ui.Field{
			Name: name, Label: l.T(label), Kind: kind, Value: v.Get(name), Auto: auto, MaxBytes: dossier.MaxName,
		}
	}
	words, code := caseWordsField(l, v), line("code", "track.code", "off", ui.TextField)
	name := line("name", "register.name", "name", ui.TextField)
	email := line("email", "register.email", "email", ui.EmailField)
	address := line("address", "register.address", "street-address", ui.TextField)
	words.Hint, address.Hint = l.T("complaint.words_hint"), l.T("complaint.address_hint")
	if aboutData(v) {
		words.Hint, words.MaxBytes = "", words.MaxBytes-len(dataHeading())
	}
	name.Section, code.Optional, email.Optional = l.T("complaint.sender"), true, true
	heading, lead := "complaint.write", "complaint.lead"
	if c.Site == ui.Desk {
		heading, lead = "complaint.enter", "complaint.enter_lead"
	}
	out := ui.Ask{
		Heading: l.T(heading), Text: l.T(lead), Button: l.T("complaint.send"),
		Help: l.T("complaint.who_reads"), Hidden: []ui.Row{{Label: "after", Value: v.Get("after")}, account.ConfirmsPhone()},
		Fields: []ui.Field{
			kind, caseOfficeField(c, "", v), code, words,
			name, line("phone", "register.phone", "tel", ui.TelField), email, address,
		},
	}
	if aboutData(v) {
		out.Heading, out.Text, out.Fields = l.T("rights.request_title"), l.T("rights.request_lead"), out.Fields[1:]
		out.Hidden = append(out.Hidden,
			ui.Row{Label: "about", Value: "data"}, ui.Row{Label: "kind", Value: string(complaint.Feedback)})
	}
	return out
}

// aboutData tells whether a form is a request about personal data. It is filed as feedback, under its own heading.
func aboutData(v url.Values) bool { return v.Get("about") == "data" }

// dataHeading begins the text of such a request. The office reads it, so it is in Vietnamese.
func dataHeading() string { return i18n.VI.T("rights.request_title") + ": " }

func typedFiling(l i18n.Lang, v url.Values) (in complaint.Filing, faults []ui.Problem) {
	unless := func(good bool, field, key string) {
		if !good {
			faults = append(faults, ui.Problem{Field: field, Text: l.T(key)})
		}
	}
	who := dossier.Applicant{
		Name: site.Typed(v, "name"), Phone: directory.NormalPhone(site.Typed(v, "phone")),
		Email: directory.NormalEmail(site.Typed(v, "email")), Address: site.Typed(v, "address"),
	}
	in.Kind, in.To, in.Text = complaint.Kind(v.Get("kind")), v.Get("office"), site.Multiline(v, "words")
	in.Earlier, _, _ = complaint.ParseCode(v.Get("after"))
	code, isCode := dossier.NormalCode(signedqr.CodeIn(site.Typed(v, "code")))
	in.Sender, in.Dossier, in.Lang = who, code, l
	unless(slices.Contains(kindsOffered(v), in.Kind), "kind", "complaint.no_kind")
	unless(in.To != "", "office", "fault.office")
	unless(isCode || site.Typed(v, "code") == "", "code", "fault.code")
	unless(in.Text != "", "words", "complaint.no_words")
	unless(who.Name != "", "name", "fault.name")
	unless(who.Phone+who.Email+who.Address != "", "phone", "complaint.no_contact")
	unless(who.Phone == "" || directory.ValidPhone(who.Phone), "phone", "fault.phone")
	unless(who.Email == "" || directory.ValidEmail(who.Email), "email", "fault.email")
	unless(who.Address != "" || in.Kind == complaint.Feedback || in.Kind == "", "address", "complaint.no_address")
	if aboutData(v) {
		in.Text = dataHeading() + in.Text
	}
	return in, faults
}

// complainURL is where one complains about a dossier to an office.
func complainURL(c *site.Request, code string, to directory.OfficeCode) string {
	return c.Base() + complaintsPath + "/new?" + url.Values{"code": {code}, "office": {string(to)}}.Encode()
}
