package ui

import (
	"slices"

	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
)

// RegisterFields are the questions for a new account, with the values typed before. A password is never shown again.
func RegisterFields(l i18n.Lang, v map[string]string) []Field {
	who := []Field{
		{Name: "name", Label: l.T("register.name"), Hint: l.T("register.name_hint"), Kind: TextField,
			Value: v["name"], Max: 100, MaxBytes: directory.MaxAccountName, Auto: "name"},
		{Name: "identity", Label: l.T("register.identity"), Hint: l.T("register.identity_hint"), Kind: TextField,
			Value: v["identity"], Width: "m"},
		countryField(l, v["country"]),
	}
	access := []Field{
		LoginField(l, v["login"]),
		{Name: "password", Label: l.T("register.password"), Hint: l.T("register.password_hint"), Kind: PassField,
			Auto: "new-password", Width: "m"},
	}
	access[0].Optional, access[0].Hint = true, l.T("register.login_free")+" "+access[0].Hint
	return slices.Concat(who, ContactFields(l, v["phone"], v["email"], v["address"]), access)
}

// countryField asks which country issued a passport. Browsers must not fill in the country of the address.
func countryField(l i18n.Lang, chosen string) Field {
	f := Field{Name: "country", Label: l.T("register.country"), Hint: l.T("register.country_hint"), Kind: SelectField,
		Auto: "off", Optional: true}
	for _, code := range i18n.Countries() {
		Offer(&f, code, l.Country(code), chosen)
	}
	normalize.Sort(f.Options, func(o Option) string { return o.Label })
	return f
}

// ContactFields ask how somebody is reached.
func ContactFields(l i18n.Lang, phone, email, address string) []Field {
	return []Field{
		{Name: "phone", Label: l.T("register.phone"), Hint: l.T("register.phone_hint"), Kind: TelField,
			Value: phone, Auto: "tel", Width: "m"},
		{Name: "email", Label: l.T("register.email"), Kind: EmailField, Value: email, Auto: "email", Optional: true},
		{Name: "address", Label: l.T("register.address"), Kind: TextField,
			Value: address, Max: 200, MaxBytes: dossier.MaxName, Auto: "street-address", Optional: true},
	}
}

// LoginField asks for a login.
func LoginField(l i18n.Lang, login string) Field {
	return Field{Name: "login", Label: l.T("register.login"), Hint: l.T("register.login_hint"), Kind: TextField,
		Value: login, Max: 64, Auto: "username", Width: "m"}
}

// NewPassword asks for a new password twice.
func NewPassword(l i18n.Lang) []Field {
	return []Field{
		{Name: "new", Label: l.T("password.new"), Hint: l.T("register.password_hint"), Kind: PassField,
			Auto: "new-password", Width: "m"},
		{Name: "again", Label: l.T("password.again"), Kind: PassField, Auto: "new-password", Width: "m"},
	}
}

// DecisionField asks for the number of a decision or a reason; the label is a key of package i18n.
func DecisionField(l i18n.Lang, label, value string) Field {
	return Field{Name: "reason", Label: l.T(label), Kind: TextField, Value: value, Max: 160,
		MaxBytes: directory.MaxReason, Auto: "off"}
}
