package casework_test

import (
	"testing"

	"motcua/node/audit"
	"motcua/node/letter"
	ot "motcua/node/office/officetest"
)

// A dossier that was settled before it was moved in is not in the month of its code. Its receipt accuses nobody.
func TestWhatWasMovedInIsFoundInThePublishedMonths(t *testing.T) {
	p, n, order := prepared(t)
	p.Chart()
	ctx := t.Context()
	codes := ot.MustOf(n.Mover.Move(ctx, order))
	p.Now = p.Now.AddDate(0, 0, 20)
	ot.Must(t, n.Public.Sign(ctx))
	check := func(earlier string) audit.Result {
		receipt := letter.Which{Kind: letter.Receipt}
		sheet := ot.MustOf(n.Press.Sheet(ctx, p.Officer(n.Code), n.ChainOf(codes[earlier]), receipt))
		claim := ot.MustOf(audit.FromReceipt(ot.MustOf(n.Checker.Check(ctx, []byte(sheet.QR)))))
		return ot.MustOf(n.Public.Check(claim))
	}
	for earlier, month := range map[string]audit.Month{ready: 202611, refused: 202611, inProgress: 202612} {
		if r := check(earlier); r.Verdict != audit.Right || r.Lines[0].Month != month {
			t.Errorf("%s: %+v", earlier, r)
		}
	}
	p.Now = p.Now.AddDate(0, 0, 1)
	ot.Miscount(t, n.Office, 202611, ot.LeavingOut(codes[ready]))
	if r := check(ready); r.Verdict != audit.Wrong {
		t.Errorf("left out: %+v", r)
	}
}
