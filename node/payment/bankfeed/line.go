package bankfeed

import (
	"encoding/json"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/document/vietqr"
	"motcua/node/dossier"
	"motcua/node/payment/reconcile"
)

// scalar is a JSON text or number, as it was written. Any other value is "".
type scalar string

func (s *scalar) UnmarshalJSON(b []byte) error {
	if b[0] == '-' || b[0] >= '0' && b[0] <= '9' {
		*s = scalar(b)
		return nil
	}
	_ = json.Unmarshal(b, (*string)(s))
	return nil
}

// line is a transaction as either service writes it.
type line struct{ id, account, virtual, amount, when, text, reference scalar }

var amountForm = regexp.MustCompile(`^(\d{1,13})(\.00?)?$`)

// add adds a line to the page if it is money that came in.
func (p *page) add(l line) {
	if strings.HasPrefix(string(l.amount), "-") {
		return
	}
	digits := amountForm.FindStringSubmatch(string(l.amount))
	var amount uint64
	if digits != nil {
		amount, _ = strconv.ParseUint(digits[1], 10, 64)
	}
	at, dated := readTime(string(l.when))
	lacks := ""
	switch {
	case digits == nil || amount > dossier.MaxMoney:
		lacks = "amount"
	case amount == 0:
		return
	case l.id == "" || len(l.id) > 100:
		lacks = "id"
	case l.account == "":
		lacks = "account"
	case !dated:
		lacks = "time"
	}
	if lacks != "" {
		p.flaw = "a transaction has no proper " + lacks
		return
	}
	t := reconcile.Transfer{
		Reference: input.Cut(string(l.reference), 100),
		Source:    vietqr.Number(string(l.account)), ID: string(l.id), Amount: amount, At: at.UnixMilli(),
		Text: input.Cut(string(l.text), 500),
	}
	p.transfers = append(p.transfers, transfer{t, vietqr.Number(string(l.virtual))})
}

// transfer is money that came in. Its Source is the main account even if it was paid to a virtual one. So it is not
// counted again with that account's statement, or when the office changes from one number to the other.
type transfer struct {
	reconcile.Transfer
	virtual string // "" for none
}

// paidTo returns the transfers to some accounts, main or virtual.
func (p page) paidTo(accounts []string) (out []reconcile.Transfer) {
	for _, t := range p.transfers {
		if slices.Contains(accounts, t.Source) || t.virtual != "" && slices.Contains(accounts, t.virtual) {
			out = append(out, t.Transfer)
		}
	}
	return out
}

// readTime takes a time without a zone for that of Viet Nam.
func readTime(s string) (time.Time, bool) {
	for _, form := range []string{time.DateTime, "2006-01-02T15:04:05", time.RFC3339, time.DateOnly} {
		if t, err := time.ParseInLocation(form, s, directory.Zone); err == nil {
			return t, t.Unix() > 0
		}
	}
	return time.Time{}, false
}
