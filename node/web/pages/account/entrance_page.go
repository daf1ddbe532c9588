package account

import (
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/web/ui"
)

// What a desk does for the holder of a card.
const (
	CardProve = "prove" // the account is theirs, and they can sign in
	CardReset = "reset" // it is theirs, and they cannot
	CardOpen  = "open"  // they have none
)

// FindByCard asks a desk officer for the number on a card.
func FindByCard(l i18n.Lang, v map[string]string) ui.Ways {
	return ui.Ways{Heading: l.T("card.title"), Text: l.T("card.lead"), Parts: []ui.Way{{
		Button: l.T("card.find"), Fields: []ui.Field{
			{Name: "identity", Label: l.T("counter.identity"), Hint: l.T("card.passport"), Kind: ui.TextField,
				Value: v["identity"], Auto: "off", Focus: true},
			{Name: "login", Label: l.T("register.login"), Hint: l.T("card.login"), Kind: ui.TextField,
				Value: v["login"], Auto: "off", Width: "m", Optional: true},
		},
	}}}
}

// CardHolder shows the account that was found, the zero account for none, and asks what to do.
func CardHolder(l i18n.Lang, a directory.Account, v map[string]string) ui.Ways {
	found, choices := ui.Way{Text: l.T("card.none")}, []string{CardOpen}
	if a.ID != "" {
		choices = []string{CardReset, CardProve, CardOpen}
		found = ui.Way{Title: l.T("card.found"), Text: l.T("card.ask"), Rows: ui.Rows(l,
			"register.name", a.Name,
			"register.login", a.Login,
			"register.phone", "… "+a.PhoneEnd(),
			"proof.title", ui.ProofWords(l, a))}
	}
	if a.Identity != "" && a.Identity != v["identity"] {
		found.Warning = l.T("card.other_number", a.Identity)
	}
	do := ui.Field{Name: "do", Label: l.T("card.what"), Kind: ui.RadioField}
	for _, c := range choices {
		do.Options = append(do.Options, ui.Option{
			Value: c, Label: l.T("card.do." + c), Hint: l.T("card.hint." + c), Chosen: v["do"] == c || a.ID == "",
		})
	}
	seen := ui.Field{Name: "seen", Label: l.T("card.seen"), Kind: ui.RadioField}
	for _, w := range []string{string(directory.ByDesk), string(directory.ByChip)} {
		seen.Options = append(seen.Options, ui.Option{Value: w, Label: l.T("card.seen." + w), Chosen: v["seen"] == w})
	}
	form := ui.Way{
		Hidden: []ui.Row{
			{Label: "identity", Value: v["identity"]}, {Label: "login", Value: v["login"]},
			{Label: "found", Value: string(a.ID)},
		},
		Button: l.T("card.go"), Fields: []ui.Field{CardName(l, v["name"]), do, {
			Name: "phone", Label: l.T("card.phone"), Kind: ui.TelField, Value: v["phone"], Auto: "off", Width: "m",
			Optional: true,
		}, seen},
	}
	return ui.Ways{
		Heading: l.T("card.title"), Text: l.T("card.number", v["identity"]), Back: "/" + string(l) + "/desk/identity",
		Parts: []ui.Way{found, form},
	}
}

// CardName asks for the name on a card.
func CardName(l i18n.Lang, name string) ui.Field {
	return ui.Field{Name: "name", Label: l.T("card.name"), Kind: ui.TextField, Value: name, Auto: "off", Max: 100,
		MaxBytes: directory.MaxAccountName}
}

// Tools lists an office's tools and adds one. Made is what the last one added must be told, shown once.
func Tools(l i18n.Lang, issuer string, list []ui.WayItem, made []ui.Row, v map[string]string) ui.Ways {
	p := ui.Ways{Heading: l.T("tools.title"), Text: l.T("tools.lead")}
	if issuer == "" {
		p.Parts = []ui.Way{{Warning: l.T("tools.no_portal")}}
		return p
	}
	settings := ui.Way{Title: l.T("tools.settings"), Rows: append([]ui.Row{{Label: "issuer", Value: issuer}}, made...)}
	if made != nil {
		settings.Warning = l.T("tools.once")
	}
	known := ui.Way{Title: l.T("tools.known"), Items: list}
	if list == nil {
		known.Text = l.T("tools.none")
	}
	p.Parts = []ui.Way{settings, known, {Title: l.T("tools.add"), Button: l.T("tools.add"), Fields: []ui.Field{
		{Name: "name", Label: l.T("tools.name"), Kind: ui.TextField, Value: v["name"], Auto: "off"},
		{Name: "addresses", Label: l.T("tools.addresses"), Hint: l.T("tools.addresses_hint"), Kind: ui.AreaField,
			Value: v["addresses"]},
		{Name: "for", Label: l.T("tools.for"), Kind: ui.RadioField, Options: []ui.Option{
			{Value: "staff", Label: l.T("tools.staff"), Chosen: v["for"] != "public"},
			{Value: "public", Label: l.T("tools.public"), Chosen: v["for"] == "public"},
		}},
	}}}
	return p
}
