package verdict

import "motcua/directory"

// The rules of offices, levels, catalogue and calendar.
const (
	CalendarInForce       Rule = "calendar_in_force"
	CalendarNotNext       Rule = "calendar_not_next"
	ChangeInForce         Rule = "change_in_force"
	Circle                Rule = "circle"
	ClosesOtherDay        Rule = "closes_other_day"
	DayHasCome            Rule = "day_has_come"
	ForeignOffice         Rule = "foreign_office"
	LaterChange           Rule = "later_change"
	LevelExists           Rule = "level_exists"
	LevelHasActs          Rule = "level_has_acts"
	LevelNotClosable      Rule = "level_not_closable"
	LevelNotOpen          Rule = "level_not_open"
	Malformed             Rule = "malformed"
	More                  Rule = "more"
	NameKept              Rule = "name_kept"
	NoLevel               Rule = "no_level"
	NoLevelInCharge       Rule = "no_level_in_charge"
	NoOfficeInCharge      Rule = "no_office_in_charge"
	NoOffice              Rule = "no_office"
	NoVersion             Rule = "no_version"
	NothingDecided        Rule = "nothing_decided"
	OfficeCodeTaken       Rule = "office_code_taken"
	OfficeHasActs         Rule = "office_has_acts"
	OfficeNotOpen         Rule = "office_not_open"
	OfficeWithoutLevel    Rule = "office_without_level"
	OfficeWithoutParent   Rule = "office_without_parent"
	OpeningStays          Rule = "opening_stays"
	OpensLater            Rule = "opens_later"
	OtherTerms            Rule = "other_terms"
	ParentNotOpen         Rule = "parent_not_open"
	ProcedureWithoutField Rule = "procedure_without_field"
	SameParent            Rule = "same_parent"
	StepWithoutLevel      Rule = "step_without_level"
	StepWithoutOffice     Rule = "step_without_office"
	SuccessorNotOpen      Rule = "successor_not_open"
	TooManyActs           Rule = "too_many_acts"
	UnitTaken             Rule = "unit_taken"
	VersionPublished      Rule = "version_published"
	Withdrawn             Rule = "withdrawn"

	// Revisions.
	DayIsToCome       Rule = "day_is_to_come"
	NeedsCorrection   Rule = "needs_correction"
	NothingForLevel   Rule = "nothing_for_level"
	NothingOnDay      Rule = "nothing_on_day"
	PassesDecision    Rule = "passes_decision"
	PostponedIntoPast Rule = "postponed_into_past"
)

var publicRules = wordings{
	directory.Invalid: {
		ForeignOffice:         "office %s is not of this province, whose codes begin with %s",
		Malformed:             "the command is malformed",
		NoLevelInCharge:       "procedure %s: in charge: no level %q",
		NoOfficeInCharge:      "procedure %s: in charge: no office %s",
		OfficeWithoutLevel:    "office %s: no level %q",
		OfficeWithoutParent:   "office %s: no parent %s",
		ProcedureWithoutField: "procedure %s: no field %q",
		StepWithoutLevel:      "procedure %s: %s: no level %q",
		StepWithoutOffice:     "procedure %s: %s: no office %s",
		SuccessorNotOpen:      "office %s cannot take over from %s: it is not open on %s",
	},
	directory.NotFound: {
		NoLevel:         "there is no level %s",
		NoOffice:        "there is no office %s",
		NoVersion:       "procedure %s has no version %s",
		NothingDecided:  "nothing is to happen to office %s on %s",
		NothingForLevel: "level %s neither begins nor ends on %s: see motcua office level list",
		NothingOnDay:    "no office or level changes on %s: see the days with motcua office list --all and office show",
	},
	directory.Conflict: {
		CalendarInForce:   "calendar version %s is in force: publish version %s",
		CalendarNotNext:   "version %s of the calendar is next, not %s: begin again from the one in force",
		ChangeInForce:     "office %s has had its %s since %s: history keeps it, choose a later day",
		Circle:            "office %s is above itself on %s, or more than %s offices are above it",
		ClosesOtherDay:    "office %s closes after %s: cancel that first, or name that day",
		DayHasCome:        "%s has come: what holds already is changed by a new decision, not cancelled",
		LaterChange:       "office %s has another %s from %s on: cancel that first, or choose a later day",
		LevelExists:       "level %s is or was there: choose another id",
		LevelNotClosable:  "level %s is there from %s to %s: it cannot be closed from %s on",
		LevelNotOpen:      "office %s is of the level %s, which is not there on %s",
		More:              "and %s more",
		NameKept:          "office %s once bore the name %q: history keeps it",
		OfficeHasActs:     "office %s was changed by decisions since: change it with motcua office, which keeps them",
		OfficeNotOpen:     "office %s is not open on %s",
		OpeningStays:      "the opening of %s is not cancelled: close it from the day after",
		OpensLater:        "office %s opens on %s only: close it from a later day on",
		OtherTerms:        "publication %s has other terms: begin a new one",
		ParentNotOpen:     "office %s is under %s, which is not open on %s: move it, or close it",
		PassesDecision:    "%s has another decision between %s and %s: postpone or cancel that one first",
		PostponedIntoPast: "nothing can be moved to %s: choose a day after today",
		SameParent:        "office %s is under %s already",
		UnitTaken:         "offices %s and %s would both have the unit %s on %s",
		VersionPublished:  "procedure %s version %s is published and never changes: publish a new version",
		Withdrawn:         "procedure %s is withdrawn since %s: publish a new version to revive it",

		DayIsToCome:  "%s has not come: take it back with motcua office cancel, or move it with motcua office postpone",
		LevelHasActs: "level %s was changed by decisions since: change it with motcua office level, which keeps them",

		NeedsCorrection: "%s has come: " +
			"undo a mistake with motcua office correct, or change what holds by another decision",
		OfficeCodeTaken: "the code %s is or was an office's, and is never given again: " +
			"choose another, or rename that office",
	},
	directory.Exhausted: {
		TooManyActs: "an office or level keeps %s decisions, and has them",
	},
}
