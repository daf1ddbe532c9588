package account

import (
	"net/url"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// PasswordFields ask for the present password and a new one, twice.
func PasswordFields(l i18n.Lang) []ui.Field {
	return append([]ui.Field{{Name: "old", Label: l.T("password.old"), Kind: ui.PassField, Auto: "current-password",
		Width: "m"}}, ui.NewPassword(l)...)
}

// ResetFields ask for a login, a code and a new password, twice.
func ResetFields(l i18n.Lang, login string) []ui.Field {
	code := ui.CodeField(l, "reset.code", "")
	code.Mode = ""
	return append([]ui.Field{*ui.Named(ui.SignInFields(l, login), "login"), code}, ui.NewPassword(l)...)
}

func periodFields(l i18n.Lang, v url.Values, optional bool) []ui.Field {
	return []ui.Field{
		{Name: "from", Label: l.T("delegation.from"), Hint: l.T("delegation.day"), Kind: ui.DateField,
			Value: v.Get("from"), Auto: "off", Width: "s", Optional: optional},
		{Name: "until", Label: l.T("delegation.to"), Hint: l.T("delegation.day"), Kind: ui.DateField,
			Value: v.Get("until"), Auto: "off", Width: "s", Optional: optional},
	}
}

// DelegationFields ask whom, which role, in which field, from when to when, and by which decision.
func DelegationFields(l i18n.Lang, v url.Values, who, what, fields []ui.Option) []ui.Field {
	out := []ui.Field{
		{Name: "to", Label: l.T("delegation.who"), Kind: ui.SelectField, Options: who},
		{Name: "grant", Label: l.T("delegation.what"), Kind: ui.RadioField, Options: what},
		{Name: "field", Label: l.T("delegation.field"), Hint: l.T("delegation.whole"), Kind: ui.SelectField,
			Options: fields, Optional: true},
	}
	return append(append(out, periodFields(l, v, false)...), ui.DecisionField(l, "delegation.reason", v.Get("reason")))
}

// GrantFields ask for a role with its fields, step and days.
func GrantFields(l i18n.Lang, v url.Values, fields []ui.Option) []ui.Field {
	role := ui.Field{Name: "role", Label: l.T("delegation.what"), Kind: ui.RadioField}
	for _, r := range []directory.Role{directory.DeskOfficer, directory.Specialist, directory.Signatory} {
		option := ui.Option{Value: string(r), Label: l.Role(r), Chosen: string(r) == v.Get("role")}
		if r == directory.Signatory {
			option.Hint = l.T("appoint.hint")
		}
		role.Options = append(role.Options, option)
	}
	step := ui.Field{
		Name: "step", Label: l.T("staff.steps"), Hint: l.T("staff.all_steps"), Kind: ui.SelectField, Optional: true,
	}
	for _, s := range []directory.StepKind{directory.StepAccept, directory.StepCheck, directory.StepReturn} {
		step.Options = append(step.Options, ui.Option{
			Value: string(s), Label: i18n.Upper(l.T("grant." + string(s))), Chosen: string(s) == v.Get("step"),
		})
	}
	field := ui.Field{
		Name: "field", Label: l.T("search.field"), Hint: l.T("delegation.all"), Kind: ui.TicksField, Options: fields,
		Optional: true,
	}
	return append([]ui.Field{role, field, step}, periodFields(l, v, true)...)
}

// LabelField asks for a name to know a device by.
func LabelField(l i18n.Lang, value string) ui.Field {
	return ui.Field{Name: "label", Label: l.T("add_totp.label"), Kind: ui.TextField, Value: value, Max: 60,
		MaxBytes: directory.MaxFactorLabel, Auto: "off", Width: "m"}
}
