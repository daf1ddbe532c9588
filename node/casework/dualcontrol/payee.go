package dualcontrol

import (
	"motcua/node/base/i18n"
	"motcua/node/dossier/form"
)

// Payee says to which bank account or collector a form sends money. It is "" for cash to the applicant, and for a
// form without a payout.
func Payee(f *form.Form, answers []byte) string {
	values := f.Values(answers)
	var parts []string
	add := func(group string, names ...string) {
		for _, name := range names {
			parts = append(parts, values[group+"."+name])
		}
	}
	for _, q := range f.Parts() {
		if q.Block == "payout" || q.ID == "payout" {
			add(q.ID, "holder", "number", "bank")
		}
	}
	add("collector", "name", "identity")
	if values["collected_by"] == "guardian" && values["collector.name"] == "" {
		add("guardian", "name", "identity")
	}
	return i18n.Address(parts...)
}
