package destruction

import (
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/tombstone"
)

// scopeMark follows the office in the ID of an order that has a scope.
const scopeMark = "~"

// Scope is the other office that has entered an order, "" for this one. Its Year then holds only the dossiers in which
// that office had a part, and the books inherited from it.
func (o Order) Scope() directory.OfficeCode {
	office, _, scoped := strings.Cut(o.ID, scopeMark)
	if !scoped {
		return ""
	}
	return directory.OfficeCode(office)
}

// scopedTo gives an order a scope, unless it has one.
func (o Order) scopedTo(office directory.OfficeCode) Order {
	if o.Scope() == "" {
		o.ID = string(office) + scopeMark + o.ID
	}
	return o
}

// packYears reads the orders for whole years. Every successor gets them: they hold the books that it inherits.
func (s *Service) packYears(t *store.Tx, row store.Row) (out []Order, _ []dossier.Attachment, err error) {
	if !row.Chain.IsZero() {
		return nil, nil, nil
	}
	all, err := inForce(t)
	for _, o := range all {
		if o.Year != 0 {
			o.Codes = nil // they go with their dossiers
			out = append(out, o.scopedTo(s.Code))
		}
	}
	return out, nil, err
}

// takeYear stores such an order once, so that it stays lifted.
func (s *Service) takeYear(t *store.Tx, _ digest.Digest, o Order) error {
	if _, known, err := orders.Get(t, o.ID); known || err != nil {
		return err
	}
	s.surveys.forget()
	return errors.Join(orders.Put(t, o.ID, o), depositOrder(t, "entered", o))
}

// firstHolding finds the first of some orders that holds a dossier.
func (s *Service) firstHolding(t *store.Tx, all []Order, r store.Row) (Order, bool, error) {
	for _, o := range all {
		inYear := o.spans(r) || o.Year == yearOf(r.Updated)
		if o.names(r) || inYear && o.Scope() == "" {
			return o, true, nil
		}
		if !inYear {
			continue
		}
		if offices, err := s.concerned(t, r.Chain, []directory.OfficeCode{o.Scope()}); len(offices) > 0 || err != nil {
			return o, true, err
		}
	}
	return Order{}, false, nil
}

// concerned returns those of some offices that had a dossier or a part of it. Of a damaged dossier that may be any.
func (s *Service) concerned(
	t *store.Tx, chain digest.Digest, among []directory.OfficeCode,
) ([]directory.OfficeCode, error) {
	if len(among) == 0 {
		return nil, nil
	}
	d, err := s.Ledger.ReadInvolvement(t, t.Feed().RootOf(chain))
	if errors.Is(err, store.ErrDamaged) {
		return among, nil
	}
	if err != nil {
		return nil, ledger.UnlessNotFound(err)
	}
	noPart := func(office directory.OfficeCode) bool { return !s.hadPart(d.Tree, string(office)) }
	return slices.DeleteFunc(slices.Clone(among), noPart), nil
}

func (s *Service) hadPart(d ledger.Tree, office string) bool {
	code := d.Root.Code
	handedOn := s.Routes.MayHold(office, d.Root.Office, code) && s.Routes.MayHold(string(s.Code), office, code)
	asked := func(c dossier.Child) bool { return s.Routes.MayHold(office, c.To, code) }
	return ledger.Wrote(d.Chain, office) || handedOn || slices.ContainsFunc(d.Requests(), asked)
}

// HoldsCopy tells whether an order of this office keeps its copy of a dossier that another office has destroyed. No
// order keeps what it has only as the applicant's portal. After a loss of data, copies stay until the orders are back.
func (s *Service) HoldsCopy(t *store.Tx, root store.Row) (bool, error) {
	if status, err := tombstone.StatusIn(t); err != nil || !status.CaughtUp() {
		return true, err
	}
	all, err := inForce(t)
	if err != nil || len(all) == 0 {
		return false, err
	}
	if err := s.Ledger.RequirePart(t, root); ledger.UnlessDamaged(err) != nil {
		return false, ledger.UnlessNotFound(err)
	}
	parts, err := ledger.RequestsUnder(t, root)
	if ledger.UnlessDamaged(err) != nil {
		return false, err
	}
	for _, r := range append(parts, root) {
		if _, held, err := s.firstHolding(t, all, r); held || err != nil {
			return held, err
		}
	}
	return false, nil
}
