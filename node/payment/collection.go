package payment

import (
	"cmp"
	"context"
	"crypto/rand"
	"encoding/binary"
	"errors"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/label"
	"motcua/node/payment/receipt"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Where a provider numbers the receipts, a payment is stored under a collection code: see [receipt.Part]. This file
// stores such payments and has what people do about them. order.go asks the provider.

// FieldRule is a refusal with the name of the field that it is about. It wraps the rule.
type FieldRule struct {
	*dossier.Rule
	Field string
}

func (f *FieldRule) Unwrap() error { return f.Rule }

func wrong(field, key string, args ...any) error {
	return &FieldRule{label.Refusal(dossier.RuleReceipt, key, args...), field}
}

// queued is a payment whose receipts need something. It holds no personal data.
type queued struct {
	Ref     receipt.Ref        `cbor:"1,keyasint"`
	At      int64              `cbor:"2,keyasint"`           // of the payment, Unix milliseconds
	Waiting []receipt.Provider `cbor:"3,keyasint,omitempty"` // of each receipt that waits for its number
	Held    int                `cbor:"4,keyasint,omitempty"` // receipts with a trouble
	Left    int                `cbor:"5,keyasint,omitempty"` // receipts that stand, of a payment that was taken back
}

// queuedOf tells what the receipts of a payment need, false for nothing.
func queuedOf(r receipt.Receipt) (queued, bool) {
	q := queued{Ref: r.Ref, At: r.At}
	for _, p := range r.Parts {
		switch {
		case r.CancelledAt > 0 && p.Stands():
			q.Left++
		case p.Trouble != "":
			q.Held++
		case p.IsAwaited():
			q.Waiting = append(q.Waiting, p.Provider)
		}
	}
	return q, len(q.Waiting)+q.Held+q.Left > 0
}

// putCollection stores a payment's receipts, and tells the exports of their numbers.
func putCollection(t *store.Tx, r receipt.Receipt) error {
	before, _, _ := receipts.Get(t, r.Ref.String()) // one that cannot be read has shown no number
	return errors.Join(noteNumbers(t, before, r), receipts.Put(t, r.Ref.String(), r))
}

// freeCollectionCode draws a code of eight digits. It is not counted, so a restored node need not skip any.
func freeCollectionCode(t *store.Tx, taken []payment) (receipt.Ref, error) {
	const least = 10_000_000
	for {
		var b [4]byte
		rand.Read(b[:])
		ref := receipt.Ref{Series: receipt.CollectionSeries}
		ref.Number = least + binary.BigEndian.Uint32(b[:])%(receipt.MaxNumber-least)
		if free, err := isFreeCode(t, ref, taken); free || err != nil {
			return ref, err
		}
	}
}

// collect stores a payment for a provider. Typed is a receipt that was made for all of it, zero for none.
func (tl *Service) collect(t *store.Tx, r receipt.Receipt, provider receipt.Provider, typed receipt.Ref) error {
	r.Parts = receipt.PartsOf(r.Payment, r.Items, provider)
	if typed.Number > 0 {
		r.Parts = r.Parts[:1]
		r.Parts[0].Items = r.Items
		if err := tl.setNumber(t, r, &r.Parts[0], receipt.Issued{Ref: typed, At: r.At, By: r.Cashier}); err != nil {
			return err
		}
	}
	return putCollection(t, r)
}

// withdraw ends the wait for the receipts of a payment that was taken back. Where a provider may have issued one,
// it is asked first.
func withdraw(t *store.Tx, r receipt.Receipt) error {
	loss, err := ledger.LastLoss(t)
	for i, p := range r.Parts {
		if !p.IsAwaited() {
			continue
		}
		mayExist := p.SentAt > 0 || loss > r.At && p.Provider.IsOnline()
		r.Parts[i].Withdrawn, r.Parts[i].Trouble, r.Parts[i].Detail = !mayExist, "", ""
	}
	return errors.Join(err, putCollection(t, r))
}

// providerNumberName begins with the number, by which people search.
func providerNumberName(ref receipt.Ref) string { return ref.Digits() + " " + ref.Series }

// holderOf finds the payment and the part that have a provider's number. The index is -1 for none.
func holderOf(t *store.Tx, number receipt.Ref) (receipt.Receipt, int, error) {
	ref, ok, err := byNumber.Get(t, providerNumberName(number))
	if !ok {
		return receipt.Receipt{}, -1, err
	}
	r, _, err := receipts.Get(t, ref.String())
	return r, slices.IndexFunc(r.Parts, func(p receipt.Part) bool { return p.Issued.Ref == number }), err
}

// setNumber gives a part of r a typed number, unless a receipt of another visit has it. The caller stores r.
func (tl *Service) setNumber(t *store.Tx, r receipt.Receipt, p *receipt.Part, is receipt.Issued) error {
	holder, i, err := holderOf(t, is.Ref)
	if err != nil {
		return err
	}
	held := i >= 0 && holder.Parts[i].Key != p.Key
	shared := held && mayShare(t, holder, r, is.Ref)
	if held && !shared {
		if err := releaseNumber(t, holder, i, r); err != nil {
			return err
		}
	}
	if code, err := dossierWithNumber(t, is.Ref, string(tl.Code)); code != "" || err != nil {
		return cmp.Or(err, wrong("number", "bl.number_used", is.Ref.String(), code))
	}
	if p.IsIssued() {
		p.Mistyped = append(p.Mistyped, p.Issued)
		if p.Trouble != receipt.Doubled { // then the number is another payment's
			err = giveUpNumber(t, r, p.Issued.Ref)
		}
	}
	err = errors.Join(err, countInSeries(t, is.Ref, p.Issued.Ref))
	p.Issued, p.SentAt, p.Trouble, p.Detail, p.Replaces = is, 0, "", "", receipt.Ref{}
	if shared {
		return err
	}
	return errors.Join(err, byNumber.Put(t, providerNumberName(is.Ref), r.Ref))
}

// releaseNumber takes a number from its holder for the payment r, or refuses. Only a typed number of another payment
// that was taken back is free: that payment was recorded wrongly, and its receipt may be right.
func releaseNumber(t *store.Tx, holder receipt.Receipt, i int, r receipt.Receipt) error {
	p := &holder.Parts[i]
	if holder.CancelledAt == 0 || holder.Ref == r.Ref || p.Issued.By == "" || !p.Stands() {
		return wrong("number", "bl.number_used", p.Issued.Ref.String(), holder.Code)
	}
	for _, other := range sharing(t, holder, p.Issued.Ref) {
		if other.CancelledAt == 0 {
			return wrong("number", "bl.number_used", p.Issued.Ref.String(), other.Code)
		}
	}

	p.Mistyped, p.Issued, p.Withdrawn = append(p.Mistyped, p.Issued), receipt.Issued{}, true
	return putCollection(t, holder)
}

// dossierWithNumber returns the code of a dossier whose standing payment names a receipt in its event, "" for none.
func dossierWithNumber(t *store.Tx, ref receipt.Ref, office string) (string, error) {
	chains, err := t.Rows().ByReceipt(ref.Digits(), office)
	named := dossier.Paid{Series: ref.Series, Number: ref.Digits()}
	for _, chain := range chains {
		_, s, err := ledger.ReadChain(t, chain)
		has := slices.ContainsFunc(s.Bill.Payments, func(p dossier.Payment) bool {
			return p.Back == 0 && p.Office == office && p.SameReceipt(named)
		})
		if has {
			return s.Code, nil
		}
		if err = ledger.UnlessDamaged(err); err != nil {
			return "", err
		}
	}
	return "", err
}

var (
	anySeries    = lazy.Regexp(`^[0-9A-Z][0-9A-Z/.-]{1,24}$`)
	providerCode = lazy.Regexp(`^[0-9A-Za-z._-]{0,100}$`)
)

// typedRef checks the series and number of a provider's receipt for a payment of a day.
func typedRef(series, number string, paid, today directory.Date) (receipt.Ref, error) {
	series, number = strings.ToUpper(input.Plain(series)), input.Plain(number)
	n, err := strconv.ParseUint(number, 10, 32)
	_, legal := receipt.RefOf(dossier.Paid{Series: series, Number: "1"})
	switch {
	case !anySeries().MatchString(series) || series == receipt.CollectionSeries || !legal && paid >= receipt.Mandatory:
		return receipt.Ref{}, wrong("series", "bl.bad_series", receipt.SeriesOn("27TAA", today))
	case series != receipt.SeriesOn(series, paid) && series != receipt.SeriesOn(series, today):
		return receipt.Ref{}, wrong("series", "bl.bad_year", receipt.SeriesOn(series, today))
	case err != nil || n == 0 || n > receipt.MaxNumber:
		return receipt.Ref{}, wrong("number", "bl.bad_number")
	}
	return receipt.Ref{Series: series, Number: uint32(n)}, nil
}

// editCollection changes the receipts of a payment, as a cashier who may see its dossier.
func (rs *Receipts) editCollection(ctx context.Context, actor directory.Account, payment string,
	edit func(t *store.Tx, r *receipt.Receipt, now receipt.Provider) error) error {
	if err := rs.requireCashier("change receipt", actor); err != nil {
		return err
	}
	found, err := rs.AtDesk(ctx, actor, payment)
	if err != nil {
		return err
	}
	defer rs.orders.Send()
	return rs.Store.Update(ctx, func(t *store.Tx) error {
		r, _, errReceipt := receipts.Get(t, found.Ref.String())
		setup, _, err := setups.Get(t, "")
		if err = cmp.Or(errReceipt, err); err != nil || !r.AtProvider() || r.Payment != found.Payment {
			return cmp.Or(err, errNotKept())
		}
		if r.Issuer.TaxCode == "" { // the money was taken before receipts were set up
			r.Issuer = cmp.Or(setup.Issuer.Party, r.Issuer)
		}
		if err := edit(t, &r, setup.Provider); err != nil {
			return err
		}
		return putCollection(t, r)
	})
}

// editPart is editCollection for the receipt with a key.
func (rs *Receipts) editPart(ctx context.Context, actor directory.Account, payment, key string,
	edit func(t *store.Tx, r receipt.Receipt, p *receipt.Part, now receipt.Provider) error) error {
	return rs.editCollection(ctx, actor, payment, func(t *store.Tx, r *receipt.Receipt, now receipt.Provider) error {
		i := slices.IndexFunc(r.Parts, func(p receipt.Part) bool { return p.Key == key })
		if i < 0 {
			return errNotKept()
		}
		return edit(t, *r, &r.Parts[i], now)
	})
}

// TypedNumber is a provider's receipt as a clerk has typed it. Code is its lookup code, and may be empty.
type TypedNumber struct{ Series, Number, Code string }

// maxCorrections bounds how often the number of one receipt is typed anew.
const maxCorrections = 20

// MayType tells whether a clerk may give or correct the number of a receipt, where the office's provider is now.
func MayType(p receipt.Part, now receipt.Provider) bool {
	underWay := p.SentAt > 0 && p.Provider == now
	return p.IsByHand(now) && !underWay || p.IsIssued() && p.Issued.By != ""
}

// TypeNumber records the receipt that a clerk has made at the provider, or corrects what was typed. The key names one
// of the payment's receipts. A refusal is a [*FieldRule].
func (rs *Receipts) TypeNumber(
	ctx context.Context, actor directory.Account, payment, key string, in TypedNumber,
) error {
	edit := func(t *store.Tx, r receipt.Receipt, p *receipt.Part, now receipt.Provider) error {
		ref, err := typedRef(in.Series, in.Number, r.Day(), rs.Today())
		is := receipt.Issued{Ref: ref, Code: input.Plain(in.Code), At: rs.Now().UnixMilli(), By: actor.Name}
		switch {
		case !MayType(*p, now):
			return wrong("number", "bl.not_by_hand")
		case err != nil:
			return err
		case !providerCode().MatchString(is.Code):
			return wrong("code", "bl.bad_code")
		case p.Issued.Ref == ref && p.Issued.Code == is.Code && p.Trouble == "":
			return nil // the form was sent twice
		case len(p.Mistyped) >= maxCorrections:
			return wrong("number", "bl.corrected_often", maxCorrections)
		}
		if err := rs.setNumber(t, r, p, is); err != nil {
			return err
		}
		return t.Set(seriesName(actor.ID), []byte(ref.Series))
	}
	return rs.editPart(ctx, actor, payment, key, edit)
}

// MayRetry tells whether a person may hand a receipt to the office's provider.
func MayRetry(p receipt.Part, now receipt.Provider) bool { return now.IsOnline() && p.IsByHand(now) }

// Retry has the receipts of a payment ordered that wait for a person. Payer takes the place of the one that they
// name, unless it has no name. A refusal is a [*FieldRule].
func (rs *Receipts) Retry(ctx context.Context, actor directory.Account, payment string, payer receipt.Party) error {
	return rs.editCollection(ctx, actor, payment, func(_ *store.Tx, r *receipt.Receipt, now receipt.Provider) error {
		if payer.Name != "" && payer != r.Payer {
			fixed := func(p receipt.Part) bool { return p.IsIssued() || p.SentAt > 0 }
			if slices.ContainsFunc(r.Parts, fixed) {
				return wrong("payer", "bl.payer_fixed")
			}
			if r.Payer = payer; payer.Validate() != nil {
				return wrong("tax_code", "till.bad_payer")
			}
		}
		for i, p := range r.Parts {
			if MayRetry(p, now) {
				p.Provider, p.Trouble, p.Detail, p.Tries, p.RetriedAt = now, "", "", 0, rs.Now().UnixMilli()
				r.Parts[i] = p
			}
		}
		return nil
	})
}

// Explain records what was done about a receipt that stands although its payment was taken back. The law provides
// for no cancelling, so the node asks the provider for none.
func (rs *Receipts) Explain(ctx context.Context, actor directory.Account, payment, key, note string) error {
	note = input.Line(note)
	edit := func(_ *store.Tx, r receipt.Receipt, p *receipt.Part, _ receipt.Provider) error {
		switch {
		case note == "" || note != receipt.Clip(note, receipt.MaxText):
			return wrong("note", "bl.bad_text")
		case note == p.Note: // the form was sent twice
		case r.CancelledAt == 0 || !p.Stands():
			return wrong("note", "bl.nothing_to_explain")
		default:
			p.Note, p.NoteBy, p.Trouble = note, actor.Name, ""
		}
		return nil
	}
	return rs.editPart(ctx, actor, payment, key, edit)
}

// Pending lists the payments whose receipts need something, oldest first, as far as an officer may see their dossiers.
// Those that need a person come first.
func (rs *Receipts) Pending(actor directory.Account, most int) (out []receipt.Receipt, err error) {
	if err := rs.RequireStaff("receipts", actor); err != nil {
		return nil, err
	}
	err = rs.Store.View(func(t *store.Tx) error {
		all, err := queue.List(t, "", maxListed)
		sorting.SortStableFunc(all, func(a, b queued) int { return min(b.Held+b.Left, 1) - min(a.Held+a.Left, 1) })
		var refs []receipt.Ref
		for _, q := range all[:min(len(all), most)] {
			refs = append(refs, q.Ref)
		}
		if err == nil {
			out, err = rs.visible(t, actor, refs)
		}
		return err
	})
	return out, err
}

// Collected returns the provider's receipts of a payment, false if it has no collection code or another office keeps
// it. The caller checks who may see the dossier.
func (tl *Service) Collected(payment digest.Digest) (r receipt.Receipt, ok bool) {
	// What cannot be read is shown by its collection code. Package scrub reports damage.
	_ = tl.Store.View(func(t *store.Tx) (err error) { r, _, err = locate(t, byPayment, payment.String()); return err })
	return r, r.AtProvider()
}

// Numbered returns a payment with the series and numbers that a provider has given it, once it has given all. The
// result is for reading: its Number may list two.
func (tl *Service) Numbered(p dossier.Payment) dossier.Paid {
	if _, ok := receipt.CollectionOf(p.Paid); !ok {
		return p.Paid
	}
	r, _ := tl.Collected(p.ID)
	return numbered(p.Paid, r)
}

func numbered(p dossier.Paid, r receipt.Receipt) dossier.Paid {
	all := r.Numbers()
	if len(all) == 0 || r.IsAwaited() {
		return p
	}
	p.Series, p.Number = all[0].Series, all[0].Digits()
	for _, ref := range all[1:] {
		p.Number += ", " + strings.TrimPrefix(ref.String(), p.Series+" ")
	}
	return p
}

// ByProviderNumber returns the chains with a receipt to which a provider has given a number, in any series.
func ByProviderNumber(t *store.Tx, number string) (chains []digest.Digest, _ error) {
	n, err := strconv.ParseUint(number, 10, 32)
	if err != nil {
		return nil, nil
	}
	books, err := t.WithInherited()
	for _, t := range books {
		refs, errList := byNumber.List(t, providerNumberName(receipt.Ref{Number: uint32(n)}), maxListed)
		for _, ref := range refs {
			if r, ok, _ := receipts.Get(t, ref.String()); ok {
				chains = append(chains, chainsOn(t, r, uint32(n))...)
			}
		}
		err = errors.Join(err, errList)
	}
	return chains, err
}

func highestName(series string) string { return numberPrefix + "series/" + series }

// countInSeries remembers the highest number of a series, which all clerks of the office share. A correction of that
// number may lower it.
func countInSeries(t *store.Tx, given, replaced receipt.Ref) error {
	stored, _, err := t.Get(highestName(given.Series))
	highest, _ := strconv.ParseUint(string(stored), 10, 32) // 0 before the first
	corrected := replaced == receipt.Ref{Series: given.Series, Number: uint32(highest)}
	if err != nil || given.Number <= uint32(highest) && !corrected {
		return err
	}
	return t.Set(highestName(given.Series), []byte(given.Digits()))
}
