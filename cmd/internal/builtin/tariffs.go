package builtin

import (
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue/tariff"
)

// tariffBook is an annex of tariffs that the province has published. Its lines name fees by their Vietnamese names.
type tariffBook struct {
	tariff.Book
	from    directory.Date
	changed bool
}

// fits tells whether the book still prices what it priced, once the next version holds and [tariffBook.follow] ran.
func (b tariffBook) fits(old, next directory.Procedure, from directory.Date) bool {
	_, renamed := renamedFee(old, next)
	for _, r := range b.Rates {
		ambiguous := r.Fee == "" && len(feeNames(next)) > 1 && slices.Contains(r.Procedures, old.Code)
		if ambiguous || loses(r.Scope, old, next, from) && !renamed {
			return false
		}
	}
	lost := func(r tariff.Relief) bool { return loses(r.Scope, old, next, from) }
	return next.Free() || !slices.ContainsFunc(b.Reliefs, lost)
}

// follow repeats the rates of a fee under its next name. The old ones stay, for the dossiers in progress.
func (b *tariffBook) follow(old, next directory.Procedure, from directory.Date) {
	name, renamed := renamedFee(old, next)
	for _, r := range slices.Clone(b.Rates) {
		if !renamed || !loses(r.Scope, old, next, from) {
			continue
		}
		r.Procedures, r.Fee = []string{next.Code}, name
		there := func(x tariff.Rate) bool {
			return x.Covers(next.Fees[0]) && x.Valid.From == r.Valid.From && slices.Equal(x.Channels, r.Channels) &&
				slices.Contains(x.Procedures, next.Code)
		}
		if !slices.ContainsFunc(b.Rates, there) {
			b.Rates, b.changed = append(b.Rates, r), true
		}
	}
}

// loses tells whether a line that holds on or after a day is about a fee of the old version, and none of the next.
func loses(s tariff.Scope, old, next directory.Procedure, from directory.Date) bool {
	return slices.Contains(s.Procedures, old.Code) && (s.Valid.To == "" || s.Valid.To >= from) &&
		slices.ContainsFunc(old.Fees, s.Covers) && !slices.ContainsFunc(next.Fees, s.Covers)
}

// renamedFee returns the next name of a procedure's fee, if both versions have just one.
func renamedFee(old, next directory.Procedure) (string, bool) {
	if names := feeNames(next); len(names) == 1 && len(feeNames(old)) == 1 {
		return names[0], true
	}
	return "", false
}

func feeNames(p directory.Procedure) (names []string) {
	for _, f := range p.Fees {
		if !slices.Contains(names, f.Name.VI) {
			names = append(names, f.Name.VI)
		}
	}
	return names
}
