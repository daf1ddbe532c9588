package page

import (
	"motcua/directory"
	"motcua/node/text"
)

// What a desk does for the holder of a card.
const (
	CardProve = "prove" // the account is theirs, and they can sign in
	CardReset = "reset" // it is theirs, and they cannot
	CardOpen  = "open"  // they have none
)

// FindByCard asks a desk officer for the number on a card.
func FindByCard(l text.Lang, v map[string]string) Ways {
	return Ways{Heading: l.T("card.title"), Text: l.T("card.lead"), Parts: []Way{{
		Button: l.T("card.find"), Fields: []Field{
			{Name: "identity", Label: l.T("counter.identity"), Hint: l.T("card.passport"), Kind: TextField,
				Value: v["identity"], Auto: "off", Focus: true},
			{Name: "login", Label: l.T("register.login"), Hint: l.T("card.login"), Kind: TextField,
				Value: v["login"], Auto: "off", Width: "m", Optional: true},
		},
	}}}
}

// CardHolder shows the account that was found, the zero account for none, and asks what to do.
func CardHolder(l text.Lang, a directory.Account, v map[string]string) Ways {
	found, choices := Way{Text: l.T("card.none")}, []string{CardOpen}
	if a.ID != "" {
		choices = []string{CardReset, CardProve, CardOpen}
		found = Way{Title: l.T("card.found"), Text: l.T("card.ask"), Rows: []Row{
			{l.T("register.name"), a.Name}, {l.T("register.login"), a.Login},
			{l.T("register.phone"), "… " + a.Phone[max(0, len(a.Phone)-3):]}, {l.T("proof.title"), ProofWords(l, a)},
		}}
	}
	if a.Identity != "" && a.Identity != v["identity"] {
		found.Warning = l.T("card.other_number", a.Identity)
	}
	do := Field{Name: "do", Label: l.T("card.what"), Kind: RadioField}
	for _, c := range choices {
		do.Options = append(do.Options, Option{
			Value: c, Label: l.T("card.do." + c), Hint: l.T("card.hint." + c), Chosen: v["do"] == c || a.ID == "",
		})
	}
	seen := Field{Name: "seen", Label: l.T("card.seen"), Kind: RadioField}
	for _, w := range []string{string(directory.ByDesk), string(directory.ByChip)} {
		seen.Options = append(seen.Options, Option{Value: w, Label: l.T("card.seen." + w), Chosen: v["seen"] == w})
	}
	form := Way{
		Hidden: []Row{{"identity", v["identity"]}, {"login", v["login"]}, {"found", string(a.ID)}},
		Button: l.T("card.go"), Fields: []Field{CardName(l, v["name"]), do, {
			Name: "phone", Label: l.T("card.phone"), Kind: TelField, Value: v["phone"], Auto: "off", Width: "m",
			Optional: true,
		}, seen},
	}
	return Ways{
		Heading: l.T("card.title"), Text: l.T("card.number", v["identity"]), Back: "/" + string(l) + "/desk/identity",
		Parts: []Way{found, form},
	}
}

// CardName asks for the name on a card.
func CardName(l text.Lang, name string) Field {
	return Field{Name: "name", Label: l.T("card.name"), Kind: TextField, Value: name, Auto: "off", Max: 100,
		MaxBytes: directory.MaxAccountName}
}

// Tools lists an office's tools and adds one. Made is what the last one added must be told, shown once.
func Tools(l text.Lang, issuer string, list []WayItem, made []Row, v map[string]string) Ways {
	p := Ways{Heading: l.T("tools.title"), Text: l.T("tools.lead")}
	if issuer == "" {
		p.Parts = []Way{{Warning: l.T("tools.no_portal")}}
		return p
	}
	settings := Way{Title: l.T("tools.settings"), Rows: append([]Row{{"issuer", issuer}}, made...)}
	if made != nil {
		settings.Warning = l.T("tools.once")
	}
	known := Way{Title: l.T("tools.known"), Items: list}
	if list == nil {
		known.Text = l.T("tools.none")
	}
	p.Parts = []Way{settings, known, {Title: l.T("tools.add"), Button: l.T("tools.add"), Fields: []Field{
		{Name: "name", Label: l.T("tools.name"), Kind: TextField, Value: v["name"], Auto: "off"},
		{Name: "addresses", Label: l.T("tools.addresses"), Hint: l.T("tools.addresses_hint"), Kind: AreaField,
			Value: v["addresses"]},
		{Name: "for", Label: l.T("tools.for"), Kind: RadioField, Options: []Option{
			{Value: "staff", Label: l.T("tools.staff"), Chosen: v["for"] != "public"},
			{Value: "public", Label: l.T("tools.public"), Chosen: v["for"] == "public"},
		}},
	}}}
	return p
}
