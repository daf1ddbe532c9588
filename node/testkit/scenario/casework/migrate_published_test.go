package casework_test

import (
	"testing"

	"motcua/node/dossier/indicator/published"
	"motcua/node/dossier/letter"
	ot "motcua/node/testkit/officetest"
)

// A dossier that was settled before it was moved in is not in the month of its code. Its receipt accuses nobody.
func TestWhatWasMovedInIsFoundInThePublishedMonths(t *testing.T) {
	p, n, order := prepared(t)
	p.Chart()
	ctx := t.Context()
	codes := ot.MustOf(n.Mover.Move(ctx, order))
	p.Now = p.Now.AddDate(0, 0, 20)
	ot.Must(t, n.Public.Sign(ctx))
	check := func(earlier string) published.Result {
		receipt := letter.Which{Kind: letter.Receipt}
		sheet := ot.MustOf(n.Press.Sheet(ctx, p.Officer(n.Code), n.ChainOf(codes[earlier]), receipt))
		claim := ot.MustOf(published.FromReceipt(ot.MustOf(n.Checker.Check(ctx, []byte(sheet.QR)))))
		return ot.MustOf(n.Public.Check(claim))
	}
	for earlier, month := range map[string]published.Month{ready: 202611, refused: 202611, inProgress: 202612} {
		if r := check(earlier); r.Verdict != published.Right || r.Lines[0].Month != month {
			t.Errorf("%s: %+v", earlier, r)
		}
	}
	p.Now = p.Now.AddDate(0, 0, 1)
	ot.Miscount(t, n.Office, 202611, ot.LeavingOut(codes[ready]))
	if r := check(ready); r.Verdict != published.Wrong {
		t.Errorf("left out: %+v", r)
	}
}
