package payment

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/document/layout"
	"motcua/node/document/signedqr"
	"motcua/node/dossier"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Facts are the labels and values that page and sheet show of a closing.
func (c Closing) Facts(l i18n.Lang) (out [][2]string) {
	add := func(key, value string) {
		if value != "" {
			out = append(out, [2]string{l.T(key), value})
		}
	}
	dong := func(n int64) string { return l.T("bl.dong", l.Number(n)) }
	add("takings.by", c.By)
	add("cash.entries", strconv.Itoa(len(c.Entries)))
	add("takings.transfers", dong(c.Sum(dossier.Transfer)))
	add("cash.booked", dong(c.Sum(dossier.Cash)))
	if len(c.Twins) > 0 {
		add("cash.repeated", l.T("cash.repeated_in", l.Number(c.Repeated), strings.Join(c.Twins, ", ")))
		add("cash.to_hand_over", dong(c.toHandOver()))
	}
	if sum := c.Sum(dossier.Cash); sum < 0 {
		add("cash.advanced", dong(-sum))
	}
	if c.Number == 0 {
		return out
	}
	add("cash.counted", dong(int64(c.Count.Amount)))
	add("bl.in_words", receipt.InWords(c.Count.Amount))
	add("cash.notes", c.Count.notesWords(l))
	if over := int64(c.Count.Amount) - c.toHandOver(); over > 0 && !c.countsRepeats(c.Count) {
		add("cash.over", dong(over))
	} else if over < 0 && !c.countsRepeats(c.Count) {
		add("cash.short", dong(-over))
	}
	add("cash.reason", c.Count.Reason)
	add("cash.closed_at", l.Time(time.UnixMilli(c.At)))
	add("cash.to", c.To)
	if t := c.Taken; t.At > 0 {
		add("cash.taken", t.By+", "+l.Time(time.UnixMilli(t.At))+", "+dong(int64(t.Count.Amount)))
		add("cash.reason", t.Count.Reason)
	}
	return out
}

func (c Count) notesWords(l i18n.Lang) string {
	var words []string
	for _, value := range Banknotes() {
		if n := c.Notes[value]; n > 0 {
			words = append(words, fmt.Sprintf("%d × %s", n, l.Number(int64(value))))
		}
	}
	return strings.Join(words, "; ")
}

// PDF is the sheet that cashier and receiver sign.
func (ca *Cash) PDF(ctx context.Context, c Closing, paper layout.Paper) ([]byte, error) {
	books := ca.Books(directory.OfficeCode(c.Office))
	name := fmt.Sprintf("cash/%s/%d", c.Name(), c.Taken.At)
	if !books.AreOwn() {
		name += "/" + c.Office
	}
	if len(c.Twins) > 0 {
		name += fmt.Sprintf("/%d", c.Repeated)
	}
	return ca.Press.Keep(ctx, name, paper, func() (layout.Sheet, error) {
		var takings []Taking
		err := books.View(func(t *store.Tx) (err error) {
			takings, _, err = books.takingsIn(t, c.Day, c.Day, anyRow)
			return ledger.UnlessDamaged(err)
		})
		if err != nil {
			return layout.Sheet{}, fmt.Errorf("read the takings of closing %s: %w", c.Name(), err)
		}

		o, _ := ca.Directory.Office(books.Office())
		return signedqr.Put(ca.Key(), c.sheet(o.NameOn(c.Day).VI, takings), signedqr.Claim{
			Kind: "cash", Number: c.Name(), Name: c.By, At: time.UnixMilli(c.At), Amount: c.Count.Amount,
		})
	})
}

func (c Closing) sheet(office string, takings []Taking) layout.Sheet {
	vi := i18n.VI
	s := receipt.Letterhead(office, vi.T("cash.sheet"), c.At)
	s.Number, s.Subtitle = vi.T("cash.number", c.Name()), vi.T("cash.of_day", vi.Day(c.Day))
	table := &layout.Table{Columns: []layout.Column{
		{Head: vi.T("bl.row"), Width: 2, Align: layout.Centre}, {Head: vi.T("takings.receipt"), Width: 6},
		{Head: vi.T("bl.dossier"), Width: 8}, {Head: vi.T("fee.in_cash"), Width: 4, Align: layout.Right},
		{Head: vi.T("takings.transfers"), Width: 5, Align: layout.Right},
	}}
	for i, e := range c.Entries {
		cash, transfer := vi.Number(e.Sum), ""
		if e.Means == dossier.Transfer {
			cash, transfer = transfer, cash
		}
		receiptName := e.Receipt
		if strings.HasPrefix(receiptName, receipt.CollectionSeries+" ") {
			receiptName = receipt.NameWords(vi, receiptName)
		}
		table.Rows = append(table.Rows, []string{strconv.Itoa(i + 1), receiptName, e.Code, cash, transfer})
	}
	s.Blocks = []layout.Block{{Table: table}} // the sums follow it, so that they stand above the signatures
	s.Blocks = append(s.Blocks, c.refundReasons(takings)...)
	s.Blocks = append(s.Blocks, c.byKind(takings))
	for _, f := range c.Facts(vi) {
		s.Blocks = append(s.Blocks, layout.Block{Label: f[0], Text: f[1], Bold: f[0] == vi.T("cash.counted")})
	}
	s.Signs = []layout.Sign{
		{Role: strings.ToUpper(vi.T("cash.giver")), Hint: vi.T("slip.sign"), Name: c.By},
		{Role: strings.ToUpper(vi.T("cash.to")), Hint: vi.T("slip.sign"), Name: cmp.Or(c.Taken.By, c.To)},
	}
	if slices.ContainsFunc(c.Entries, func(e Entry) bool { return e.Sum < 0 }) {
		s.Notes = []string{vi.T("cash.negative")}
	}
	return s
}

// byKind is the table of the sums of each kind of fee.
func (c Closing) byKind(takings []Taking) layout.Block {
	fees := map[digest.Digest]FeeSplit{}
	for _, x := range takings {
		fees[x.Event] = x.Fees
	}
	all, cash := FeeSums{}, FeeSums{}
	for _, e := range c.Entries {
		all.Add(fees[e.Event], e.Sum)
		if e.Means == dossier.Cash {
			cash.Add(fees[e.Event], e.Sum)
		}
	}

	vi := i18n.VI
	table := &layout.Table{Columns: []layout.Column{
		{Head: vi.T("takings.kind"), Width: 12}, {Head: vi.T("takings.all"), Width: 4, Align: layout.Right},
		{Head: vi.T("fee.in_cash"), Width: 4, Align: layout.Right},
		{Head: vi.T("takings.transfers"), Width: 5, Align: layout.Right},
	}}
	for _, name := range all.Names() {
		table.Rows = append(table.Rows, []string{
			name, vi.Number(all[name]), vi.Number(cash[name]), vi.Number(all[name] - cash[name]),
		})
	}
	return layout.Block{Label: vi.T("takings.by_kind"), Table: table}
}

func (c Closing) refundReasons(takings []Taking) (out []layout.Block) {
	for _, x := range takings {
		i := slices.IndexFunc(c.Entries, func(e Entry) bool { return e.Event == x.Event })
		if i >= 0 && x.Reason != "" {
			out = append(out, layout.Block{Label: i18n.VI.T("cash.line_reason", i+1), Text: x.Reason})
		}
	}
	return out
}
