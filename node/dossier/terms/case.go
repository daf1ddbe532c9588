package terms

import (
	"cmp"
	"reflect"
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/wizard"
)

// caseOf applies the rules to the answers. It returns nil where they select nothing.
func (d Definition) caseOf(chosen wizard.Answers, longer Longer) *dossier.Case {
	var c dossier.Case
	for _, q := range d.Questions {
		if o, ok := q.Choice(chosen[q.ID]); ok {
			c.Answers = append(c.Answers, dossier.CaseAnswer{ID: q.ID, Option: o.ID, Question: q.Text, Chosen: o.Text})
		}
	}

	c.Limit = d.limitOf("", chosen)
	if longer.Days > 0 {
		c.Place = d.Place(longer.Place).Name
		c.Limit = cmp.Or(c.Limit, d.Procedure.Limit)
		c.Limit.Amount += uint16(longer.Days)
	}

	c.Parts = d.partsOf(chosen)
	for _, step := range sortedKeys(d.Rules.WithoutParts) {
		if holds(d.Rules.WithoutParts[step], chosen) {
			c.WithoutParts = append(c.WithoutParts, step)
		}
	}

	c.Needs, c.RulesOut = d.documentsOf(chosen)
	c.Offices = d.officesOf(chosen[Plot])
	c.Uses = d.uses()
	c.Owes, c.Spared, c.Undecided = d.feesOf(chosen)

	if reflect.ValueOf(c).IsZero() {
		return nil
	}
	return &c
}

// limitOf is the limit of a step's result, or of the whole dossier for "". It is zero where no rule holds.
func (d Definition) limitOf(step string, chosen wizard.Answers) directory.Limit {
	rule, _ := find(d.Rules.Limits, func(r LimitRule) bool { return r.Step == step && holds(r.When, chosen) })
	return rule.Limit
}

func (d Definition) partsOf(chosen wizard.Answers) map[string]directory.Limit {
	parts := map[string]directory.Limit{}
	for _, step := range d.Procedure.Route {
		if limit := d.limitOf(step.ID, chosen); limit.Unit != "" {
			parts[step.ID] = limit
		}
	}

	if len(parts) == 0 {
		return nil
	}
	return parts
}

func (d Definition) documentsOf(chosen wizard.Answers) (needs, rulesOut []string) {
	for _, r := range d.Procedure.Requirements {
		when, conditional := d.Rules.Documents[r.ID]
		without, dispensable := d.Rules.Without[r.ID]
		switch {
		case dispensable && holds(without, chosen):
			rulesOut = append(rulesOut, r.ID)
		case !conditional || !r.Optional:
		case holds(when, chosen):
			needs = append(needs, r.ID)
		case !mayHold(when, chosen):
			rulesOut = append(rulesOut, r.ID)
		}
	}
	return needs, rulesOut
}

func (d Definition) uses() map[string]string {
	if len(d.Rules.Uses) == 0 {
		return nil
	}

	uses := map[string]string{}
	for id, use := range d.Rules.Uses {
		uses[id] = string(use)
	}
	return uses
}

func (d Definition) feesOf(chosen wizard.Answers) (owes, spared, undecided uint64) {
	for i, fee := range d.Procedure.Fees {
		when, conditional := d.Rules.Fees[fee.Name.VI]
		switch {
		case !conditional:
		case holds(when, chosen):
			owes |= 1 << i
		case mayHold(when, chosen):
			undecided |= 1 << i
		default:
			spared |= 1 << i
		}
	}
	return owes, spared, undecided
}

// longerIn finds the rule that adds days in a dossier's place, zero for none.
func (d Definition) longerIn(office, plot string, answers *formAnswers) Longer {
	longer, _ := find(d.Rules.Longer, func(l Longer) bool {
		place := d.Place(l.Place)
		if commune := answers.values(l.Field); len(commune) > 0 && commune[0] != "" {
			return slices.Contains(place.Communes, commune[0])
		}
		if plot != "" && plot != otherCommune {
			return slices.Contains(place.Communes, plot)
		}
		return slices.Contains(place.Offices, office)
	})
	return longer
}

// Place finds a place by its id. It is zero for an unknown one.
func (d Definition) Place(id string) Place {
	place, _ := find(d.Places, func(p Place) bool { return p.ID == id })
	return place
}
