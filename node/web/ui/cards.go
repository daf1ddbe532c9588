package ui

import (
	"motcua/directory"
	"motcua/node/base/i18n"
)

// Cards is a page of short entries under headings, without a form.
type Cards struct {
	Heading, Lead, Back string
	Warnings            []string
	Buttons             []Link // the first is the main one
	Sections            []CardSection
	Pages               Pager
}

// CardSection is a list of cards. One without cards says Empty, or is left out if that is "".
type CardSection struct {
	Title, Empty string
	Cards        []Card
}

// Card is one entry. All but its Title may be zero.
type Card struct {
	Title, URL, Code string
	Tag              Tag
	Lines            []string
	Advice           string
	Links            []Link
}

func (Cards) PageFile() string             { return "cards" }
func (p Cards) PageTitle(i18n.Lang) string { return p.Heading }

// PersonFields ask who somebody else is. Browsers must not fill in the user's own details.
func PersonFields(l i18n.Lang, v map[string]string, organisation bool) []Field {
	out := []Field{
		{Name: "name", Label: l.T("whom.name"), Hint: l.T("whom.name_hint"), Kind: TextField, Value: v["name"],
			MaxBytes: directory.MaxAccountName, Auto: "off"},
		{Name: "identity", Label: l.T("whom.identity"), Kind: TextField, Value: v["identity"], Width: "m", Auto: "off"},
	}
	if organisation {
		out[0].Label, out[0].Hint, out[1].Label = l.T("whom.organisation"), "", l.T("whom.tax_code")
		return out
	}
	return append(out, countryField(l, v["country"]))
}
