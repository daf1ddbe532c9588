package certification

import (
	"strings"
	"time"

	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/result/certification"
	"motcua/node/store"
	"motcua/node/store/countersign"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/web/site"
	"motcua/node/web/ui"
)

// tableWithRefunds is [entryTable] whose remarks also tell what was refunded since each entry was made.
func (p *pages) tableWithRefunds(c *site.Request, lines []certification.Line, mixed bool) ui.Table {
	const remarkColumn = 5
	out := entryTable(c, p.withReceipts(c.Lang, lines), mixed)
	for i, x := range lines {
		out.Rows[i].Cells[remarkColumn].Text = allRemarks(p.books, c.Lang, x.Entry)
	}
	return out
}

// allRemarks are [remarks], and the refunds. The screen and the printed book have the same.
func allRemarks(books *certification.Books, l i18n.Lang, e certentry.Entry) string {
	refunds, err := lifecycle.View(books.Store, func(t *store.Tx) ([]string, error) { return refundWords(t, l, e) })
	if ledger.UnlessGone(err) != nil {
		books.Log.Error("the refunds of an entry are not known", "err", err)
	}
	return strings.Join(append(remarks(l, e), refunds...), "; ")
}

func refundWords(t *store.Tx, l i18n.Lang, e certentry.Entry) (out []string, _ error) {
	row, err := t.Rows().Get(e.Chain)
	if bill, _ := ledger.RowBill(row); err != nil || !countersign.HasRefund(bill) {
		return nil, err
	}

	events, _, err := ledger.ReadChain(t, e.Chain)
	if err != nil {
		return nil, err
	}

	actions, err := countersign.Actions(events)
	for _, a := range actions {
		// An entry that replaces a struck one is made in the same second as that one's refund.
		at := time.UnixMilli(a.First.Event.At)
		if a.Refunded() > 0 && at.Sub(e.Time()) > time.Second {
			out = append(out, l.T("certify.fee_refunded", l.Money(a.Refunded()), l.Date(at), a.Reason()))
		}
	}
	return out, err
}
