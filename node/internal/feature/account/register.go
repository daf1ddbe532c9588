package account

import (
	"cmp"
	"net/url"
	"slices"
	"unicode/utf8"

	"motcua/directory"
	"motcua/node/internal/site"
	"motcua/node/internal/ui"
	"motcua/node/people"
	"motcua/node/session"
	"motcua/node/text"
)

// typedRegistration reads a new account and lists what is wrong with it.
func typedRegistration(l text.Lang, v url.Values) (people.Registration, []ui.Problem) {
	identity, badIdentity := site.TypedIdentity(l, v)
	contact, badContact := site.TypedContact(l, v, true)
	in := people.Registration{
		Kind: directory.KindOf(identity), Name: site.Typed(v, "name"), Identity: identity,
		Phone: contact.Phone, Email: contact.Email, Address: contact.Address,
		Login:    cmp.Or(directory.NormalLogin(v.Get("login")), people.MadeUpLogin(v.Get("once")+identity)),
		Password: v.Get("password"),
	}
	length := utf8.RuneCountInString(in.Password)
	return in, slices.Concat(
		ui.Overlong(l, ui.RegisterFields(l, site.TypedAll(v))...),
		site.FaultIf(in.Name == "", "name", l.T("fault.name")),
		badIdentity,
		badContact,
		site.FaultIf(!directory.ValidLogin(in.Login), "login", l.T("fault.login")),
		site.FaultIf(length < session.MinPassword || length > session.MaxPassword, "password", l.T("fault.password")),
	)
}
