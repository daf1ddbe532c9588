package money

import (
	"slices"

	"motcua/node/dossier/certentry"
	"motcua/node/store/countersign"
)

// Unexplained is how much of an action's refund was neither paid again, nor the fee of an entry that was dropped or
// corrected since the refund before.
func Unexplained(actions []countersign.Action, i int, entries []certentry.Entry) uint64 {
	var since int64
	for _, earlier := range actions[:i] {
		if earlier.Refunded() > 0 {
			since = earlier.First.Event.At
		}
	}

	var explained uint64
	for _, later := range actions[i:] {
		explained = max(explained, later.After.Bill.Received())
	}

	for _, e := range entries {
		sameWork := func(x certentry.Entry) bool {
			return x.Replaces == e.Ref && x.Kind == e.Kind && x.Pages >= e.Pages && x.Copies >= e.Copies &&
				len(x.Persons) >= len(e.Persons)
		}
		struck := e.Struck != nil && e.Struck.At > since && e.Struck.At <= actions[i].First.Event.At
		if struck && !slices.ContainsFunc(entries, sameWork) {
			explained += e.Fee
		}
	}

	paid := actions[i].Before.Bill.Received()
	return paid - min(paid, explained)
}
