package certification

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/env"
)

// remarks has a row for each, by chain, entry and time. So those of two offices both survive a merger and its undo.
const remarks = store.Book[certentry.Remark]("certify/remarks")

// maxRemarks bounds those of one entry. The last is kept for a recall.
const maxRemarks = 200

func isFull(e certentry.Entry) bool { return len(e.Remarks) >= maxRemarks-1 }

func remarkKey(e certentry.Entry, r certentry.Remark) string {
	return fmt.Sprintf("%s#%012x%s", ecopyKey(e), r.At, r.Kind)
}

// addRemark writes a remark.
func addRemark(t *store.Tx, e *certentry.Entry, r certentry.Remark) error {
	t = t.Inherited(string(e.From))
	n := len(e.Remarks)
	if isFull(*e) && r.Kind != certentry.Recalled {
		return refusal(RuleEntry, "certify.too_many", maxRemarks)
	}
	if n > 0 {
		r.At = max(r.At, e.Remarks[n-1].At+1)
	}
	e.Remarks = append(slices.Clip(e.Remarks), r)
	return errors.Join(remarks.Put(t, remarkKey(*e, r), r), logChange(t, *e))
}

// Numbered returns an entry with a provider's receipts in the place of collection codes, also in its remarks.
// The result is for reading: never store or sign it.
func Numbered(t *store.Tx, e certentry.Entry) certentry.Entry {
	e.Receipt = payment.WithNumbers(t, e.Chain, e.Receipt)
	e.Remarks = slices.Clone(e.Remarks)
	for i, r := range e.Remarks {
		if r.Kind == certentry.Repriced {
			e.Remarks[i].Text = payment.WithNumbers(t, e.Chain, r.Text)
		}
	}
	return e
}

// Numbered is [Numbered] in a transaction of its own. The codes stay if the store cannot be read.
func (b *Books) Numbered(e certentry.Entry) certentry.Entry {
	_ = b.Store.View(func(t *store.Tx) error {
		e = Numbered(t, e)
		return nil
	})
	return e
}

// ReceiptWords words an entry's receipts for a reader: a collection code is called by its name.
func ReceiptWords(l i18n.Lang, receipts string) string {
	return strings.ReplaceAll(receipts, receipt.CollectionSeries+" ", l.T("bl.collection", ""))
}

// RemarksOf puts the remarks of an entry into words.
func RemarksOf(l i18n.Lang, e certentry.Entry) (out []string) {
	for _, r := range e.Remarks {
		facts := []any{l.Date(env.Millis(r.At)), r.By, r.Text}
		switch r.Kind {
		case certentry.Repriced:
			facts = []any{facts[0], l.Money(r.Fee), cmp.Or(ReceiptWords(l, r.Text), l.T("certify.no_receipt"))}
		case certentry.Corrected:
			facts = []any{facts[0], r.By, r.Was.Label(), r.Now.Label(), r.Text}
		}
		key := "certify.remark." + string(r.Kind)
		if r.Kind == certentry.Recalled && e.Kind != certentry.Copy {
			key = "certify.remark.declined"
		}
		out = append(out, l.T(key, facts...))
	}
	return out
}

// FollowCorrection notes a corrected applicant beside the entries that name that person, and corrects what is only
// prepared. Call it in the transaction that corrects the dossier.
func (b *Books) FollowCorrection(t *store.Tx, chain digest.Digest, c dossier.Correction) error {
	r := certentry.Remark{
		Kind: certentry.Corrected, At: c.At, By: c.By, Text: c.Reason,
		Was: certentry.Person{Name: c.Was.Applicant.Name, Identity: c.Was.Applicant.Identity},
		Now: certentry.Person{Name: c.Now.Applicant.Name, Identity: c.Now.Applicant.Identity},
	}
	if r.Was == r.Now {
		return nil
	}
	entries, err := EntriesOf(t, chain)
	if err != nil {
		return err
	}
	for _, e := range entries {
		before := e.Corrected()
		same := slices.Equal(before.Everybody(), before.Correcting(r.Was, r.Now).Everybody())
		if same || e.From != "" && !b.isKeeper(e.From) {
			continue
		}
		if err := addRemark(t, &e, r); err != nil {
			return err
		}
	}
	typed, err := preparedOf(t, chain)
	if err != nil || len(typed) == 0 {
		return err
	}
	for i, e := range typed {
		typed[i] = e.Correcting(r.Was, r.Now)
	}
	return Prepare(t, chain, typed)
}
