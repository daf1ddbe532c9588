package account

import (
	"cmp"
	"net/url"
	"slices"
	"unicode/utf8"

	"motcua/directory"
	"motcua/node/account"
	"motcua/node/account/session"
	"motcua/node/base/i18n"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// typedRegistration reads a new account and lists what is wrong with it.
func typedRegistration(l i18n.Lang, v url.Values) (account.Registration, []ui.Problem) {
	identity, badIdentity := site.TypedIdentity(l, v)
	contact, badContact := site.TypedContact(l, v, true)
	in := account.Registration{
		Kind: directory.KindOf(identity), Name: site.Typed(v, "name"), Identity: identity,
		Phone: contact.Phone, Email: contact.Email, Address: contact.Address,
		Login:    cmp.Or(directory.NormalLogin(v.Get("login")), account.MadeUpLogin(v.Get("once")+identity)),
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
