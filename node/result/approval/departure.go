package approval

import (
	"cmp"
	"regexp"
	"strings"

	"motcua/node/casework/warnings"
	"motcua/node/catalogue/resulttemplate"
	"motcua/node/dossier/form/meaning"
	"motcua/node/dossier/warning"
)

// The warnings about a draft that departs from its dossier, with their facts.
const (
	otherParty  warning.Kind = warnings.OfDraft + "party"  // what the draft says, and what the dossier says
	otherPayee  warning.Kind = warnings.OfDraft + "payee"  // what the draft says
	otherStatus warning.Kind = warnings.OfDraft + "status" // the marital status in the draft, and that in the form
)

// departureWarnings finds the typed fields that give another person, marital status or payee than the dossier.
// It knows fields by their ids, and the blanks of a template by the field that they are like.
// An account or collector also counts where the dossier has none: nobody else has seen it.
func (ds *Drafts) departureWarnings(c *Case) (found warning.List) {
	in := c.Proposal.Content
	if !in.HasDraft() || in.Typed == "" || c.document.Fields == nil {
		return nil
	}
	f := ds.newFiller(c, in)
	f.say(textField) // notes which fields the chosen options print
	var payee []string
	for i, filed := range c.document.Entries(ds.facts(c), nil) { // a typed name changes what is taken
		e := f.order[i]
		if e.InTemplate() {
			f.need(e)
		}
		if hasFault(*e) || e.Spare || bare(e.Value) == bare(filed.Value) || filed.Value == "" && !f.needed[e] {
			continue
		}
		switch cmp.Or(e.Like, e.ID) {
		case "account", "wallet", "collector_name":
			payee = append(payee, e.Value)
		case "payout", "collector":
			if filed.Value != "" {
				payee = append(payee, cmp.Or(e.Option(e.Value).Label.VI, e.Value))
			}
		case "status":
			if filed.Value != "" && e.Kind == resulttemplate.Choice {
				found = append(found, warning.New(otherStatus, e.Option(e.Value).Label.VI, e.Option(filed.Value).Label.VI))
			}
		default:
			if namesAnother(*e, filed.Value) {
				found = append(found, warning.New(otherParty, e.Value, filed.Value))
			}
		}
	}
	if payee != nil {
		found = append(found, warning.New(otherPayee, strings.Join(payee, "; ")))
	}
	return append(found, birthWarnings(f.entries())...)
}

// namesAnother tells whether a field that differs from the dossier stands for another person.
func namesAnother(e resulttemplate.Entry, filed string) bool {
	id := cmp.Or(e.Like, e.ID)
	if _, isRole := meaning.RoleOf(id); isRole {
		return filed != ""
	}

	switch id {
	case "name":
		return filed != ""
	case "identity", "paper", "passport":
		return numberIn(filed) != "" && numberIn(e.Value) != numberIn(filed)
	}
	return false
}

var longNumber = regexp.MustCompile(`\d{6,}`)

// numberIn finds the number of an identity document among its kind, day and issuer.
func numberIn(s string) string { return longNumber.FindString(strings.Join(strings.Fields(s), "")) }

func birthWarnings(entries []resulttemplate.Entry) warning.List {
	var year, identity string
	for _, e := range entries {
		switch {
		case hasFault(e), bare(e.Value) == "": // or struck out
		case e.ID == "born" && e.Kind == resulttemplate.Past:
			day := e.Say("")
			year = day[strings.LastIndex(day, "/")+1:]
		case e.ID == "identity", e.ID == "paper":
			identity = numberIn(e.Value)
		}
	}
	return warnings.OfBirthYear(year, identity)
}
