package prefill

import (
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/wizard"
)

// KnownOfPart is [OwnKnown] for the role that a life event gives the account.
func KnownOfPart(part wizard.Part, values map[string]string, owner dossier.Applicant) map[string]string {
	me := Person{Applicant: owner}
	if part.ForAnother() {
		return OwnKnown(part.Form(), values, Person{}, &me)
	}
	return OwnKnown(part.Form(), values, me, nil)
}

// FillPart fills in the role that a life event gives the account, and tells whether that changes any value.
func FillPart(part wizard.Part, values map[string]string, owner dossier.Applicant) bool {
	filled := Fill(part.Form(), values, nil, KnownOfPart(part, values, owner))
	for _, id := range part.OwnNames() {
		if values[id] == "" && !part.Shares(id) {
			values[id] = owner.Name
			filled = true
		}
	}
	return filled
}

// FixedHint shows the answers that follow from the event and are not asked; "" for none.
func FixedHint(l i18n.Lang, part wizard.Part) string {
	var said []string
	for _, row := range part.Fixed() {
		said = append(said, row.Label.In(string(l))+": "+row.Value.In(string(l)))
	}
	if len(said) == 0 {
		return ""
	}
	return l.T("guide.fixed", strings.Join(said, "; "))
}
