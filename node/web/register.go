package web

import (
	"cmp"
	"net/url"
	"slices"
	"strings"
	"unicode/utf8"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/page"
	"motcua/node/people"
	"motcua/node/session"
	"motcua/node/text"
)

// typedRegistration reads a new account and lists what is wrong with it.
func typedRegistration(l text.Lang, v url.Values) (people.Registration, []page.Problem) {
	identity, badIdentity := typedIdentity(l, v)
	contact, badContact := typedContact(l, v, true)
	in := people.Registration{
		Kind: directory.KindOf(identity), Name: typed(v, "name"), Identity: identity,
		Phone: contact.Phone, Email: contact.Email, Address: contact.Address,
		Login:    cmp.Or(directory.NormalLogin(v.Get("login")), people.MadeUpLogin(v.Get("once")+identity)),
		Password: v.Get("password"),
	}
	length := utf8.RuneCountInString(in.Password)
	return in, slices.Concat(
		page.Overlong(l, page.RegisterFields(l, typedAll(v))...),
		faultIf(in.Name == "", "name", l.T("fault.name")),
		badIdentity,
		badContact,
		faultIf(!directory.ValidLogin(in.Login), "login", l.T("fault.login")),
		faultIf(length < session.MinPassword || length > session.MaxPassword, "password", l.T("fault.password")),
	)
}

func faultIf(wrong bool, field, words string) []page.Problem {
	if !wrong {
		return nil
	}
	return []page.Problem{{Field: field, Text: words}}
}

// typedIdentity reads a personal number, a tax code, or a passport with its country. Who selects Việt Nam beside a
// personal number or tax code still means that number.
func typedIdentity(l text.Lang, v url.Values) (string, []page.Problem) {
	number, country := directory.NormalIdentity(v.Get("identity")), v.Get("country")
	_, _, passport := directory.ParsePassport(number)
	domestic := directory.ValidIdentity(number) && !passport
	digitsAlone := strings.Trim(number, "0123456789-") == "" // a Vietnamese passport begins with a letter
	if country == "" || country == "VNM" && digitsAlone {
		return number, faultIf(!domestic, "identity", l.T("fault.identity"))
	}
	if !slices.Contains(text.Countries(), country) {
		return number, []page.Problem{{Field: "country", Text: l.T("fault.country")}}
	}
	identity := directory.Passport(country, number)
	return identity, faultIf(!directory.ValidIdentity(identity), "identity", l.T("fault.passport"))
}

// typedContact reads how somebody is reached, and checks the forms of telephone number and e-mail address.
func typedContact(l text.Lang, v url.Values, needsPhone bool) (people.Contact, []page.Problem) {
	in := people.Contact{
		Phone:   directory.NormalPhone(v.Get("phone")),
		Email:   directory.NormalEmail(input.Plain(v.Get("email"))),
		Address: typed(v, "address"),
	}
	badEmail := l.T("fault.email")
	if utf8.RuneCountInString(in.Email) != len(in.Email) {
		badEmail = l.T("fault.email_letters")
	}
	return in, slices.Concat(
		faultIf(!directory.ValidPhone(in.Phone) && (in.Phone != "" || needsPhone), "phone", l.T("fault.phone")),
		faultIf(in.Email != "" && !directory.Mailable(in.Email), "email", badEmail),
	)
}
