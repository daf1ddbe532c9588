package simulator_test

import "slices"

// warningsView is what speaks against a chain at present, and what did so at its actions.
type warningsView struct {
	Warnings []shownWarning
	Records  []struct {
		Shown    []shownWarning
		NotShown []shownWarning `json:"not_shown"`
	} `json:"warning_records"`
}

type shownWarning struct{ Code, Detail string }

// warningCauses are the actions after which even a correctly filed dossier may have a warning, by its code.
var warningCauses = map[string][]string{
	"draft_outdated":  {"supplemented", "rectified"},
	"draft_more":      {"asked", "rectified", "scanned", "scan_added", "reopened"},
	"entry_changed":   {"supplemented", "rectified"},
	"memorandum_old":  {"supplemented", "rectified"},
	"result_outdated": {"rectified"},
	"result_crossed":  {"rectified"},

	"forwarding_unsigned": {"requested"}, // a plain forwarding, in the place of a memorandum
}

// checkWarnings wants none on a chain of a dossier in which nobody did anything wrong.
func (t *turn) checkWarnings(d *toldDossier, v chainView) {
	if !t.ordinary || !d.isCasework() {
		return
	}
	t.reach.noteAnswer("warnings", d.correct)
	if !d.correct {
		return
	}

	all := v.Warnings
	for _, r := range v.Records {
		all = slices.Concat(all, r.Shown, r.NotShown)
	}

	for _, w := range all {
		isCause := func(a toldAction) bool { return slices.Contains(warningCauses[w.Code], a.event) }
		ownReview := w.Code == "draft_own_review" && v.hasTwoChecksByOne()
		isTyped := w.Code == "typed_name" && d.channel != atCounter
		isOfOthers := w.Code == "not_heard" // it tells of machines that are off, not of the dossier
		if !ownReview && !isTyped && !isOfOthers && !slices.ContainsFunc(d.actions, isCause) {
			t.fail("%s of %s is correct, and %s warns: %v", d.name(), d.procedure, v.at, w)
		}
	}
}

// hasTwoChecksByOne tells whether one officer has finished two steps. The second may be the review of the first.
func (v chainView) hasTwoChecksByOne() bool {
	finished := map[string]bool{}
	for _, line := range v.timeline {
		if line.Event != "step_done" {
			continue
		}
		if finished[line.Actor] {
			return true
		}
		finished[line.Actor] = true
	}
	return false
}
