package payment

import (
	"motcua/node/dossier"
	"motcua/node/internal/certification/certify"
	"motcua/node/internal/ui"
	"motcua/node/internal/ui/present"
	"motcua/node/text"
)

// BalanceRows say what is due, what was paid, and what changes hands.
func BalanceRows(l text.Lang, b certify.Balance) []ui.Row {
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
