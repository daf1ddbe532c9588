package desk

import (
	"net/url"

	"motcua/crypto/digest"
	"motcua/node/casework/query"
	"motcua/node/dossier/action"
	"motcua/node/dossier/incharge"
	"motcua/node/store/ledger"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// Apologises tells whether it is for this office to apologise for the dossier of one of its chains.
func Apologises(l *ledger.Ledger, chain digest.Digest) bool {
	h, err := l.Load("apologise", chain)
	return err == nil && incharge.WorksOn(h.Root, h.State) && !h.Root.Extended && !h.State.Extended
}

// apologyFields ask for one new date and one reason for all ticked dossiers.
func apologyFields(c *site.Request, v url.Values) []ui.Field {
	day := ui.DayField(c.Lang, "until", "act.new_due", v.Get("until"))
	grounds := GroundFields(c, action.Extended, query.Dossier{}, v.Get("standard"))
	return append(append([]ui.Field{day}, grounds...), ui.WhyField(c.Lang, site.Multiline(v, "reason"), grounds != nil))
}

func apologyReason(v url.Values) string { return WithGround(v, site.Multiline(v, "reason")) }

// apologyFaults names what every dossier would be refused for, while the form can still be mended.
func apologyFaults(c *site.Request, v url.Values) []ui.Problem {
	day, faults := site.TypedDay(c.Lang, v, "until")
	if faults == nil && (day < c.Date() || !c.Lookup.WorkingDay()(day)) {
		faults = ui.FaultAt(c.Lang, "until", "work.no_working_day")
	}
	if apologyReason(v) == "" {
		return append(faults, ui.FaultAt(c.Lang, "reason", "fault.reason")...)
	}
	return append(faults, ui.Overlong(c.Lang, ui.WhyField(c.Lang, apologyReason(v), false))...)
}
