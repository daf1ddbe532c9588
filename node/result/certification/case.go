package certification

import (
	"cmp"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// Case is what the books have of one dossier.
type Case struct {
	Entries  []certentry.Entry // own and inherited
	Prepared []certentry.Entry // typed when the dossier was received, and not entered yet
	// Elsewhere are its numbers in books that are not here.
	Elsewhere []Citation
	Bar       Bar // "" for none
	// Unnumbered says that it was handed over, and is known to have had no number then.
	Unnumbered bool
	HasDossier bool // false where that is destroyed, or was never here

	bill dossier.Bill
}

// Bar is why this office gives a dossier no number.
type Bar string

// The bars.
const (
	NumberedBefore Bar = "numbered" // by a former office, in its books or on paper
	NotKnownYet    Bar = "unknown"  // the former office has not said whether it gave one
	NotHere        Bar = "not_here" // the dossier is destroyed, or another office answers for it
)

func (bar Bar) refusal() error {
	switch bar {
	case NumberedBefore:
		return refusal(RuleEntry, "certify.numbered_before")
	case NotKnownYet:
		return refusal(RuleEntry, "certify.not_known_yet")
	}
	return refusal(RuleEntry, "certify.not_open")
}

// Citation names an entry in the books of any office. Keys are append only.
type Citation struct {
	Office directory.OfficeCode `cbor:"1,keyasint"`
	Number string               `cbor:"2,keyasint"` // as the formula has it
	Day    directory.Date       `cbor:"3,keyasint"`
}

// handedCase goes with a dossier to its successor, which may never get the books. Keys are append only.
type handedCase struct {
	Numbers   []Citation            `cbor:"1,keyasint,omitempty"`
	Numbered  bool                  `cbor:"2,keyasint,omitempty"` // also on paper
	Prepared  []certentry.Entry     `cbor:"3,keyasint,omitempty"`
	Additions []certentry.Additions `cbor:"4,keyasint,omitempty"` // of Prepared
}

const handedCases = store.Book[handedCase]("certify/handed") // by chain, without Prepared

// CaseOf reads what the books have of a dossier. The caller has checked that the reader may see that dossier.
func (b *Books) CaseOf(chain digest.Digest) (c Case, err error) {
	return lifecycle.View(b.Store, func(t *store.Tx) (Case, error) { return b.caseOf(t, chain) })
}

func (b *Books) caseOf(t *store.Tx, chain digest.Digest) (Case, error) {
	typed, errTyped := preparedOf(t, chain)
	handed, told, errHanded := handedCases.Get(t, chain.String())
	row, errRow := t.Rows().Get(chain)
	entries, err := EntriesOf(t, chain)
	if err = errors.Join(errTyped, errHanded, ledger.UnlessGone(errRow), err); err != nil {
		return Case{}, err
	}
	c := Case{Entries: entries, Prepared: typed, HasDossier: errRow == nil}
	if bill, _ := ledger.RowBill(row); bill != nil { // [Books.Compare] reports a damaged one
		c.bill = *bill
	}
	c.Elsewhere = slices.DeleteFunc(handed.Numbers, func(n Citation) bool {
		return slices.ContainsFunc(entries, func(e certentry.Entry) bool { return b.cite(e) == n })
	})
	kind, certifies := b.kindOf(row.Procedure)
	switch {
	case handed.Numbered || slices.ContainsFunc(entries, func(e certentry.Entry) bool { return e.From != "" }):
		c.Bar = NumberedBefore
	case !c.HasDossier || row.Root != string(b.Code):
		c.Bar = NotHere
	case told:
		c.Unnumbered = true
	case certifies && len(entries) == 0:
		c.Bar, c.Unnumbered, err = b.inFormerBooks(t, chain, kind.Book())
	}
	return c, err
}

func (b *Books) cite(e certentry.Entry) Citation {
	return Citation{cmp.Or(e.From, b.Code), b.NumberOf(e), e.Day()}
}

// inFormerBooks judges a dossier that has no entry here, and of which no former office has said anything. A missing
// entry proves something only in whole books. Where those will never come, work that is not approved goes on.
func (b *Books) inFormerBooks(
	t *store.Tx, chain digest.Digest, book certentry.Book,
) (_ Bar, unnumbered bool, _ error) {
	_, s, err := ledger.ReadChain(t, chain)
	if err != nil || s.Code == "" {
		return "", false, ledger.UnlessGone(err)
	}
	writers := append(slices.Clone(s.Former), s.Office)
	for _, writer := range writers[max(slices.Index(writers, s.Origin), 0):] {
		office := directory.OfficeCode(writer)
		if office == b.Code || !b.wasMerged(office) {
			continue
		}
		whole, errWhole := custody.IsWhole(b.Env, t, office)
		onPaper, err := approvedOnPaper(t.Inherited(writer), s, book)
		switch err = errors.Join(errWhole, err); {
		case err != nil || !whole && (s.Outcome == dossier.Approved || !b.Routes.IsGone(writer)):
			return NotKnownYet, false, err
		case onPaper:
			return NumberedBefore, false, nil
		}
		unnumbered = true
	}
	return "", unnumbered, nil
}

// approvedOnPaper tells whether a dossier was approved while its book was kept on paper.
func approvedOnPaper(t *store.Tx, s dossier.State, book certentry.Book) (bool, error) {
	since, isOpen, err := opened.Get(t, string(book))
	return s.Outcome == dossier.Approved && (!isOpen || s.DecidedAt < since), err
}

func (b *Books) packCase(t *store.Tx, row store.Row) ([]handedCase, []dossier.Attachment, error) {
	kind, certifies := b.kindOf(row.Procedure)
	if !certifies || row.Code == "" || row.Kind == store.RowChild {
		return nil, nil, nil
	}
	c, errCase := b.caseOf(t, row.Chain)
	_, s, errChain := ledger.ReadChain(t, row.Chain)
	onPaper, err := approvedOnPaper(t, s, kind.Book())
	if err = errors.Join(errCase, errChain, err); err != nil || c.Bar == NotKnownYet {
		return nil, nil, err
	}
	out := handedCase{Numbers: c.Elsewhere, Prepared: c.Prepared, Additions: additionsOf(c.Prepared)}
	for _, e := range c.Entries {
		out.Numbers = append(out.Numbers, b.cite(e))
	}
	out.Numbered = len(out.Numbers) > 0 || c.Bar == NumberedBefore || onPaper && !c.Unnumbered
	return []handedCase{out}, nil, nil
}

func takeCase(t *store.Tx, chain digest.Digest, c handedCase) error {
	entered, err := byDossier.List(t, chain.String(), 1)
	if err == nil && len(entered) == 0 && len(c.Prepared) > 0 {
		err = Prepare(t, chain, withAdditions(c.Prepared, c.Additions))
	}
	if err != nil {
		return err
	}
	c.Prepared = nil
	c.Additions = nil
	return handedCases.Put(t, chain.String(), c)
}
