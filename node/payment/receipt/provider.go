package receipt

import (
	"encoding/base32"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/dossier"
)

// A provider numbers a receipt after the payment, but the signed event of a payment must name one at once. So the
// event carries a collection code (mã thu), which is no receipt's number. The [Receipt] of that code has a [Part] for
// each receipt that the provider is to issue.

// Provider is who numbers an office's receipts.
type Provider string

// The providers.
const (
	Own     Provider = ""      // the node itself
	Typed   Provider = "typed" // any provider: clerks make the receipts there, and type their numbers
	VNPT    Provider = "vnpt"
	Viettel Provider = "viettel"
)

// IsOnline tells whether the node itself asks the provider for receipts.
func (p Provider) IsOnline() bool { return p == VNPT || p == Viettel }

// Words name a provider.
func (p Provider) Words(l i18n.Lang) string {
	switch p {
	case VNPT:
		return "VNPT"
	case Viettel:
		return "Viettel"
	}
	return l.T("bl.any_provider")
}

// CollectionSeries stands in the place of a series before a collection code.
const CollectionSeries = "MA-THU"

// CollectionOf reads the collection code of a payment, false if it names a receipt.
func CollectionOf(p dossier.Paid) (Ref, bool) {
	n, err := strconv.ParseUint(p.Number, 10, 32)
	return Ref{p.Series, uint32(n)}, err == nil && p.Series == CollectionSeries
}

// NameWords says "receipt" or "collection code" before what [dossier.Paid.Receipt] returns.
func NameWords(l i18n.Lang, name string) string {
	if code, ok := strings.CutPrefix(name, CollectionSeries+" "); ok {
		return l.T("bl.collection", code)
	}
	return l.T("fee.receipt", name)
}

// SeriesOn moves a series of the legal form to the year of a day. Any other series stays as it is.
func SeriesOn(s string, on directory.Date) string {
	if !series.MatchString(s) {
		return s
	}
	return Issuer{Letters: s[3:]}.Series(on)
}

// Trouble is why a receipt is not issued.
type Trouble string

// The troubles. The first four concern all receipts, which go on by themselves once it is over. The others hold one
// receipt until a person acts.
const (
	NoLine      Trouble = "line"
	BadAccount  Trouble = "account"
	BadSeries   Trouble = "series"
	Busy        Trouble = "busy"
	BadData     Trouble = "data"     // the provider refuses this receipt
	Failing     Trouble = "failing"  // many attempts at this receipt have failed
	Restored    Trouble = "restored" // data were lost since the payment: a receipt may have been made by hand
	Replacement Trouble = "replace"  // it replaces a receipt that the node has not ordered from this provider
	Doubled     Trouble = "doubled"  // its number was typed, and the provider has given it to another payment
)

// Words say what is wrong and what to do.
func (t Trouble) Words(l i18n.Lang, p Provider) string {
	return l.T(map[Trouble]string{
		NoLine: "bl.trouble_line", BadAccount: "bl.trouble_account", BadSeries: "bl.trouble_series",
		Busy: "bl.trouble_busy", BadData: "bl.trouble_data", Failing: "bl.trouble_failing",
		Restored: "bl.trouble_restored", Replacement: "bl.trouble_replace", Doubled: "bl.trouble_doubled",
	}[t], p.Words(l))
}

// Issued is a receipt as its provider has numbered it.
type Issued struct {
	Ref    Ref    `cbor:"1,keyasint"`
	Code   string `cbor:"2,keyasint,omitempty"` // opens it at the provider
	Portal string `cbor:"3,keyasint,omitempty"` // where that code is typed
	At     int64  `cbor:"4,keyasint"`           // when the node learned the number, Unix milliseconds
	By     string `cbor:"5,keyasint,omitempty"` // who typed it; "" if the provider answered it
}

// Part is one receipt of a provider: for the phí of a payment, or for its lệ phí.
type Part struct {
	Key      string           `cbor:"1,keyasint"` // by which the provider knows a repeated order
	Levy     bool             `cbor:"2,keyasint,omitempty"`
	Items    []dossier.Charge `cbor:"3,keyasint"`
	Provider Provider         `cbor:"4,keyasint"`

	// SentAt is the time of an order whose outcome is not known, 0 for none. The provider may have issued the receipt.
	SentAt    int64   `cbor:"5,keyasint,omitempty"`
	Tries     int     `cbor:"6,keyasint,omitempty"`
	Trouble   Trouble `cbor:"7,keyasint,omitempty"`
	Detail    string  `cbor:"8,keyasint,omitempty"` // the provider's own words
	RetriedAt int64   `cbor:"9,keyasint,omitempty"` // when a person last had it tried again

	Issued     Issued   `cbor:"10,keyasint,omitzero"`
	Mistyped   []Issued `cbor:"11,keyasint,omitempty"` // what was typed before
	Withdrawn  bool     `cbor:"12,keyasint,omitempty"` // the payment was taken back before any receipt was issued
	Replaces   Ref      `cbor:"13,keyasint,omitzero"`
	ReplacedBy Ref      `cbor:"14,keyasint,omitzero"`
	// Note says what was done about the receipt after its payment was taken back, and NoteBy who says so.
	Note   string `cbor:"15,keyasint,omitempty"`
	NoteBy string `cbor:"16,keyasint,omitempty"`
}

// keyLength is that of a [Part.Key], in letters of base 32: 80 bits. At VNPT a payer types it.
const keyLength = 16

// PartsOf splits the items of a payment into phí and lệ phí, by how their names begin. The same payment always gives
// the same keys, also on a node that was restored.
func PartsOf(payment digest.Digest, items []dossier.Charge, p Provider) (out []Part) {
	for _, it := range items {
		levy := strings.HasPrefix(normalize.Fold(it.Name), "le phi")
		i := slices.IndexFunc(out, func(p Part) bool { return p.Levy == levy })
		if i < 0 {
			sum := digest.Of(strconv.AppendBool(append(payment[:], "receipt of levy "...), levy))
			key := base32.StdEncoding.EncodeToString(sum[:])[:keyLength]
			i, out = len(out), append(out, Part{Key: key, Levy: levy, Provider: p})
		}
		out[i].Items = append(out[i].Items, it)
	}
	return out
}

// Amount is the sum of the items, in đồng.
func (p Part) Amount() (sum uint64) {
	for _, it := range p.Items {
		sum += it.Amount
	}
	return sum
}

// Fees names the items.
func (p Part) Fees() string {
	var names []string
	for _, it := range p.Items {
		names = append(names, it.Name)
	}
	return strings.Join(names, "; ")
}

// IsIssued tells whether the receipt's number is known.
func (p Part) IsIssued() bool { return p.Issued.Ref.Number > 0 }

// IsAwaited tells whether a number is still to come.
func (p Part) IsAwaited() bool { return !p.IsIssued() && !p.Withdrawn }

// Stands tells whether the receipt is issued, and nothing is recorded that takes its place.
func (p Part) Stands() bool { return p.IsIssued() && p.ReplacedBy.Number == 0 && p.Note == "" }

// IsByHand tells whether it is for a person to give the number. Now is the office's present provider.
func (p Part) IsByHand(now Provider) bool {
	return p.IsAwaited() && (p.Trouble != "" || p.Provider != now || !now.IsOnline())
}

// State says in short what a payer may rely on.
func (p Part) State(l i18n.Lang) string {
	switch {
	case p.IsIssued() && p.Trouble == Doubled:
		return l.T("bl.state_doubted", p.Issued.Ref.String())
	case p.ReplacedBy.Number > 0:
		return l.T("bl.state_replaced", p.Issued.Ref.String(), p.ReplacedBy.String())
	case p.IsIssued() && p.Replaces.Number > 0:
		return l.T("bl.state_replacing", p.Issued.Ref.String(), p.Replaces.String())
	case p.IsIssued():
		return l.T("bl.state_issued", p.Issued.Ref.Series, p.Issued.Ref.Digits())
	case p.Withdrawn:
		return l.T("bl.state_withdrawn")
	case p.Trouble != "":
		return l.T("bl.state_held")
	}
	return l.T("bl.state_awaited")
}

// Lookup says how the receipt is found at its provider, "" if that is not known.
func (p Part) Lookup(l i18n.Lang) string {
	switch {
	case p.Issued.Code == "":
		return ""
	case p.Issued.Portal == "":
		return l.T("bl.code_of", p.Provider.Words(l), p.Issued.Code)
	}
	return l.T("bl.code_of", p.Issued.Portal, p.Issued.Code)
}

// AtProvider tells whether Ref is a collection code, and the receipts are the Parts.
func (r Receipt) AtProvider() bool { return r.Ref.Series == CollectionSeries }

// IsAwaited tells whether a provider's number is still to come.
func (r Receipt) IsAwaited() bool { return slices.ContainsFunc(r.Parts, Part.IsAwaited) }

// Numbers lists the receipts that a provider has issued.
func (r Receipt) Numbers() (out []Ref) {
	for _, p := range r.Parts {
		if p.IsIssued() {
			out = append(out, p.Issued.Ref)
		}
	}
	return out
}
