package counter

import (
	"net/url"
	"slices"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/web/pages/payment"
	"motcua/node/web/site"
)

// ofProcedure begin the names of the fields that belong to one procedure, and ofVisit those of the other fields that
// stand only below a procedure.
var (
	ofProcedure = []string{
		"office", "twice", "waived", lacksPrefix, "outcome", "paper-", "has-", "held-", casePrefix,
		payment.FeePrefix, payment.FormPrefix,
	}
	ofVisit = []string{
		"was-procedure", "was-card-tick", "extra-", "subject", "sets", "helper", "return", "reason", "until",
	}
)

// keepWork carries what was typed for a procedure while the search has none, so that a slip there loses nothing.
func (f *visitForm) keepWork() {
	if !f.Values.Has("was-procedure") {
		return
	}

	for _, name := range sorting.Keys(f.Values) {
		begins := func(prefix string) bool { return strings.HasPrefix(name, prefix) }
		if !slices.ContainsFunc(ofProcedure, begins) && !slices.ContainsFunc(ofVisit, begins) {
			continue
		}
		for _, value := range f.Values[name] {
			f.Hide(name, value)
		}
	}
}

// forgetWork drops what belongs to the procedure before, and says so if the officer has entered any of it.
func (f *visitForm) forgetWork() {
	if f.Values.Has("was-procedure") && f.wrong == nil && hasWork(f.Values) {
		f.Tell(i18n.Wait, "counter.work_cleared")
	}
	f.Forget(ofProcedure...)
}

// hasWork tells whether a post has a ticked document, an answer or an amount that the page has not filled in.
func hasWork(posted url.Values) bool {
	filled, _ := url.ParseQuery(posted.Get(filledControl)) // what cannot be read counts as typed
	for name := range posted {
		value := site.Typed(posted, name)
		id, isAnswer := strings.CutPrefix(name, payment.FormPrefix)
		switch {
		case value == "" || name == posted.Get("was-card-tick"):
		case isAnswer && !strings.HasPrefix(id, "_"):
			if !filled.Has(id) || strings.HasSuffix(id, "name") && filled.Get(id) != value {
				return true
			}
		case strings.HasPrefix(name, "has-"), strings.HasPrefix(name, "held-"):
			if value == "true" {
				return true
			}
		case strings.HasPrefix(name, casePrefix), strings.HasPrefix(name, payment.FeePrefix+"fee-"):
			return true
		}
	}
	return false
}
