package payment

import (
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/result/certification"
	"motcua/node/web/present"
	"motcua/node/web/ui"
)

// BalanceRows say what is due, what was paid, and what changes hands.
func BalanceRows(l i18n.Lang, b certification.Balance) []ui.Row {
	rows := present.FilledRows(l,
		"settle.due", l.Money(b.Due),
		"settle.paid", l.Money(b.Bill.Received()))
	if b.Difference() > 0 {
		rows = append(rows, ui.Row{Label: l.T("settle.take"), Value: l.Money(uint64(b.Difference()))})
	}
	back := map[dossier.Means]uint64{}
	for _, r := range b.Refunds() {
		back[r.Payment.Means] += r.Amount
	}
	if n := back[dossier.Cash]; n > 0 {
		rows = append(rows, ui.Row{Label: l.T("settle.back_cash"), Value: l.Money(n)})
	}
	if n := back[dossier.Transfer]; n > 0 {
		rows = append(rows, ui.Row{Label: l.T("settle.back_transfer"), Value: l.Money(n)})
	}
	return rows
}
