package privacy

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/casework/offer"
	"motcua/node/records/privacy"
	"motcua/node/web/present"
	"motcua/node/web/ui"
)

// outreach lists the person's rows in lists of residents, and then their offers and refusals.
func (w wording) outreach(v privacy.Survey) (out []ui.Way) {
	offers := ui.Way{Title: w.T("rights.kind.offers")}
	for _, h := range v.Holdings {
		at := w.heldAt([]directory.OfficeCode{h.Office})
		if r := h.Outreach.Row; r != nil {
			out = append(out, ui.Way{
				Title: w.T("rights.kind.residents"), Rows: w.residentRows(*r),
				Text: sentences(at, w.T("rights.resident_until", w.Day(r.Brought), w.Day(r.Until))),
			})
		}
		if s := h.Outreach.Stop; s != nil {
			name := w.T("rights.stop")
			if s.Dead {
				name = w.T("rights.stop_dead")
			}
			offers.Items = append(offers.Items, ui.WayItem{
				Name: name, Note: sentences(w.Day(s.Day), at, w.T("rights.stop_until", w.Day(s.Until))),
			})
		}
		for _, o := range slices.Backward(h.Outreach.Offers) {
			offers.Items = append(offers.Items, w.offer(o, at))
		}
	}
	if offers.Items != nil {
		out = append(out, offers)
	}
	return out
}

func (w wording) offer(o offer.HeldOffer, heldAt string) ui.WayItem {
	var asked, answer string
	if o.Way != "" {
		asked = i18n.Address(w.T("rights.way."+string(o.Way)), w.Day(o.Day), o.By)
	}
	if o.Answer != "" {
		answer = i18n.Address(w.T("rights.answer."+string(o.Answer)), o.Decision, w.Day(o.Answered), o.Noter)
	}
	return ui.WayItem{
		Name: cmp.Or(o.Name.In(string(w.Lang)), w.T("offers.gone_rule")),
		Note: sentences(asked, answer, heldAt, w.T("rights.offer_until", w.Day(o.Until))),
	}
}

func (w wording) residentRows(r offer.HeldRow) []ui.Row {
	born := strings.Split(r.Born, "-") // it may lack the day and the month
	slices.Reverse(born)
	var facts []string
	for _, f := range r.Facts {
		facts = append(facts, i18n.Upper(w.T("offers.fact."+f)))
	}
	var sex string
	if r.Sex != "" {
		sex = w.T("rights.sex." + r.Sex)
	}
	return present.FilledRows(w.Lang,
		"offers.column.name", r.Name, "offers.column.number", r.Identity,
		"offers.column.born", strings.Join(born, "/"), "offers.column.sex", sex,
		"offers.column.ethnicity", r.Ethnicity, "offers.column.address", r.Address, "offers.column.phone", r.Phone,
		"offers.column.status", sentences(facts...), "offers.column.died", present.OptionalDay(w.Lang, r.Died))
}
