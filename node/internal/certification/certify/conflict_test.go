package certify_test

import (
	"testing"

	"motcua/directory"
	"motcua/node/internal/certification/certbook"
	"motcua/node/office/officetest"
)

func TestWhatTwoOfficesDoToOneEntrySurvives(t *testing.T) {
	for _, when := range []string{"while closed", "reopened, before the books are back"} {
		t.Run(when, func(t *testing.T) {
			w, ctx := online(t), t.Context()
			p := w.Province
			refunded := w.certify(w.copyOf("Một"))[0]
			struck := w.certify(w.copyOf("Hai"))[0]
			both := w.certify(w.copyOf("Ba"))[0]
			p.Merge(commune, officetest.Successor)
			next := w.successor(officetest.Successor)
			next.SetUpReceipts()
			kept := officetest.MustOf(next.books().Of(commune))
			must(t, next.refundPart(refunded.Chain, 1000), next.refundPart(both.Chain, 500))
			must(t, kept.Strike(ctx, next.chair, struck.Ref, "sai"))

			if when != "while closed" {
				p.Reopened = map[directory.OfficeCode][]directory.OfficeCode{commune: p.Closed[commune]}
				delete(p.Closed, commune)
			}
			officetest.MustOf(w.books().Confirm(ctx, w.chair, []certbook.Ref{refunded.Ref, struck.Ref}))
			must(t, w.books().Strike(ctx, w.chair, both.Ref, "sai"))
			p.FinishHandOvers()
			if when == "while closed" {
				equal(t, "signed at the keeper", next.holding(refunded.Chain)[0].SignedAt != 0, true)
				equal(t, "the keeper's book", next.tally(commune), 3000)
				p.UndoMerger(commune)
			}

			w.reads(2026, 11, "1 2x 3x")
			e := w.holding(refunded.Chain)[0]
			equal(t, "signed", e.SignedAt != 0, true)
			equal(t, "fee", e.Fee, 3000)
			equal(t, "book", w.tally(""), 3000)
		})
	}
}
