package store

import (
	"bytes"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// The money of a desk is found by its day and by its receipts. Both follow from the events alone, which bring them
// along however a chain comes here.

// indexMoney enters an event about a payment.
func (rs Rows) indexMoney(v dossier.Event) error {
	switch v.Kind {
	case action.Paid:
		b, err := dossier.BodyOf[dossier.Paid](v)
		if err != nil {
			return err
		}
		if err := rs.tx.set(receiptKey(b.Number).text(v.Office).id(v.Chain), mark); err != nil {
			return err
		}
	case action.Refunded:
	default:
		return nil
	}
	return rs.tx.set(tMoney.named(v.Office).time(v.At).id(v.Chain), mark)
}

func receiptKey(number string) key { return tMoneyReceipt.named(strings.TrimLeft(number, "0")) }

// MoneyOf returns the chains for which an office has taken money, or given it back, in [from, to), Unix milliseconds;
// each once, the earliest first.
func (rs Rows) MoneyOf(office string, from, to int64) ([]digest.Digest, error) {
	prefix := tMoney.named(office)
	end := tMoney.named(office).time(to)
	return rs.chainsUnder(prefix, tMoney.named(office).time(from), func(k key) bool { return bytes.Compare(k, end) < 0 })
}

// ByReceipt returns the chains with a payment whose receipt has this number, whatever zeros it begins with: those that
// an office has written, of all for "".
func (rs Rows) ByReceipt(number, office string) ([]digest.Digest, error) {
	prefix := receiptKey(number)
	if office != "" {
		prefix = prefix.text(office)
	}
	return rs.chainsUnder(prefix, nil, func(key) bool { return true })
}

// chainsUnder are the chains that end the keys of an index, each once, as long as more says so. It leaves out the
// destroyed ones, whose keys stay until [Store.Erase].
func (rs Rows) chainsUnder(prefix, start key, more func(key) bool) (out []digest.Digest, err error) {
	seen := map[digest.Digest]bool{}
	err = rs.tx.scan(prefix, start, func(k key) (bool, error) {
		if !more(k) {
			return false, nil
		}
		if chain := tail(k); !seen[chain] {
			seen[chain] = true
			if _, destroyed, _ := rs.tx.Grave(chain); !destroyed { // whoever reads a damaged row is told so
				out = append(out, chain)
			}
		}
		return true, nil
	})
	return out, err
}
