package national

import (
	"cmp"
	"strconv"

	"motcua/directory/fold"
)

// Record is the entry in the form of the Portal's records that `motcua catalogue import` reads. What it cannot say,
// such as the level and the papers, the import reports to the editor.
func (p Procedure) Record() map[string]any {
	r := object{"code": p.Code, "name": p.Name, "conditions": p.Conditions, "detail": true}
	if len(p.Fields) > 0 {
		r["field"] = p.Fields[0].Name
	}
	methods, results := []object{}, []object{}
	for _, w := range p.Ways {
		for _, t := range w.Terms {
			methods = append(methods, t.method(w.Channel))
		}
	}
	for _, o := range p.Results {
		results = append(results, object{"name": o.Name, "code": o.Code})
	}
	r["methods"], r["results"] = methods, results
	return r
}

func (t Term) method(channel string) object {
	m := object{
		"channel":   cmp.Or(map[string]string{"1": "direct", "2": "online", "3": "postal"}[channel], channel),
		"time_text": t.Amount + " " + t.Unit, "fee_kind": "unstated",
	}
	unit := map[string]string{"ngay lam viec": "working_day", "ngay": "day"}[fold.Fold(t.Unit)]
	if n, err := strconv.Atoi(t.Amount); err == nil && unit != "" {
		m["time_value"], m["time_unit"] = n, unit
	}
	var fees []object
	for _, r := range t.Rates {
		n, err := strconv.ParseUint(r.Amount, 10, 64)
		if err != nil {
			return m
		}
		fees = append(fees, object{"amount": n, "currency": "VND", "note": r.Note})
	}
	if fees != nil {
		m["fee_kind"], m["fees"] = "amount", fees
	}
	return m
}
