package verdict

import "motcua/directory"

// The rules of reforms.
const (
	NoReform        Rule = "no_reform"
	ReformHasCome   Rule = "reform_has_come"
	ReformIsToCome  Rule = "reform_is_to_come"
	ReformDayTaken  Rule = "reform_day_taken"
	ReformUnchanged Rule = "reform_unchanged"
	ReformTooLarge  Rule = "reform_too_large"
	ReformOwns      Rule = "reform_owns"
	ReformOverlaps  Rule = "reform_overlaps"
	ReformOpened    Rule = "reform_opened"
	ReformAnnex     Rule = "reform_annex"
	PostingUnknown  Rule = "posting_unknown"
	PostingRole     Rule = "posting_role"
)

var reformRules = wordings{
	directory.NotFound: {
		NoReform:       "no plan stands for %s: motcua reform status lists them",
		PostingUnknown: "posting %s names nobody who serves at an office that closes on %s",
	},
	directory.Conflict: {
		PostingRole:     "posting %s names the role %s, which that person does not have",
		ReformDayTaken:  "%s has a plan already: put both into one workbook",
		ReformHasCome:   "%s has come: name a later day, or see motcua reform mend and undo",
		ReformIsToCome:  "%s has not come: publish its plan again, or see motcua reform cancel",
		ReformOpened:    "office %s has opened, and keeps its level and unit: open another instead",
		ReformOverlaps:  "office %s closes by another decision: take that back, or leave it out",
		ReformOwns:      "this is part of the plan of %s: see motcua reform --help",
		ReformUnchanged: "this is what is published already: nothing is to be done",
	},
	directory.Denied: {
		ReformAnnex: "the directory writes this configuration table itself: see motcua reform --help",
	},
	directory.Exhausted: {
		ReformTooLarge: "the plans change too much at once: divide them between several days",
	},
}
