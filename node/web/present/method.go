package present

import (
	"net/url"
	"slices"

	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/terms"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// DeskWays are the ways by which a desk may deliver a result. Nothing is sent electronically to somebody who has
// neither an account nor a guest's access.
func DeskWays(v query.Dossier) terms.Delivery {
	filer := v.Filer.Or(v.Intake)
	if v.Applicant.Account != "" || filer != nil && filer.Filer.Account != "" {
		return v.Terms.Delivery
	}
	return v.Terms.Delivery.Without(dossier.Electronic)
}

// CheckMethod refuses an electronic delivery that the form of the desk has not offered.
func CheckMethod(c *site.Request, v query.Dossier, sent url.Values) []ui.Problem {
	way := dossier.Delivery{Method: sent.Get("method")}
	if way.Method != dossier.Electronic || DeskWays(v).Allows(way) {
		return nil
	}
	if v.Terms.Delivery.Allows(way) {
		return ui.FaultAt(c.Lang, "method", "counter.no_account")
	}
	return ui.FaultAt(c.Lang, "method", "delivery.not_online")
}

// MethodField asks by which of the [DeskWays] a result is handed over, and says who must come.
func MethodField(c *site.Request, v query.Dossier, method string) ui.Field {
	allowed := DeskWays(v)
	f := ui.MethodField(c.Lang, method)
	f.Options = slices.DeleteFunc(f.Options, func(o ui.Option) bool {
		return !allowed.Allows(dossier.Delivery{Method: o.Value})
	})
	f.Options[0].Hint = c.In(allowed.Visit()) // the desk is always allowed
	return f
}
