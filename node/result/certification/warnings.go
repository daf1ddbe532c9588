package certification

import (
	"cmp"
	"context"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/eligibility"
	"motcua/node/dossier/land"
	"motcua/node/dossier/warning"
)

// The kinds of warnings about an entry.
const (
	StopNotice     warning.Kind = "stop_notice"
	SecondSale     warning.Kind = "second_sale"
	LandOutside    warning.Kind = "land_outside"
	EntryCorrected warning.Kind = "entry_corrected"
	PartyMissing   warning.Kind = "party_missing" // of the contract that is amended
	PartyMinor     warning.Kind = "party_minor"
)

// WarningsOf lists what speaks against an entry, stored or only typed.
func (b *Books) WarningsOf(ctx context.Context, actor directory.Account, e certentry.Entry) warning.List {
	s := warning.Subject{Actor: actor, Entry: &e}
	for _, p := range e.Corrected().Everybody() {
		s.Parties = append(s.Parties, warning.Party{Name: p.Name, Identity: p.Identity})
	}
	return b.Warnings.About(ctx, s)
}

func (b *Books) checks() []warning.Check {
	return []warning.Check{b.checkLand, b.checkParties, b.checkNames, checkCorrected, b.checkAges}
}

// HasLand tells whether an entry names plots.
func HasLand(e certentry.Entry) bool { return e.Deed != nil && len(e.Deed.Plots) > 0 }

func (b *Books) checkLand(_ context.Context, s warning.Subject) (out warning.List, _ error) {
	if s.Entry == nil || !HasLand(*s.Entry) || land.ValidateAll(s.Entry.Deed.Plots) != nil {
		return nil, nil
	}
	e := *s.Entry
	contract, _ := b.ContractOf(e) // checkParties reports the error
	found, err := b.Plots.Known(e.Deed.Plots)
	for _, f := range found {
		cited := Citation{f.Office, f.Number, f.Day}
		switch {
		case f.Holds:
			out = append(out, warning.New(StopNotice, f.Number, i18n.VI.Day(f.Day), f.Issuer))
		case !f.IsStop() && cited != b.cite(e) && cited != b.cite(contract):
			office := b.Ref(string(f.Office), f.Day).Name.VI
			out = append(out, warning.New(SecondSale, f.Number, i18n.VI.Day(f.Day), office, f.Kind.VI))
		}
	}
	for _, plot := range e.Deed.Plots {
		if e.Kind != certentry.Will && b.Plots.LiesOutside(plot) {
			out = append(out, warning.New(LandOutside, plot.Commune))
		}
	}
	return out, err
}

func (b *Books) checkParties(_ context.Context, s warning.Subject) (out warning.List, _ error) {
	if s.Entry == nil {
		return nil, nil
	}
	contract, err := b.ContractOf(*s.Entry)
	party := func(p certentry.Person) string { return cmp.Or(p.For.Code, p.For.Name, p.Identity) }
	for _, p := range contract.Corrected().Persons {
		if !slices.ContainsFunc(s.Entry.Persons, func(x certentry.Person) bool { return party(x) == party(p) }) {
			out = append(out, warning.New(PartyMissing, cmp.Or(p.For.Name, p.Name)))
		}
	}
	return out, err
}

const adultAge = 18

// checkAges finds the parties to a transaction who are surely minors. A personal number gives only the year of birth.
func (b *Books) checkAges(_ context.Context, s warning.Subject) (out warning.List, _ error) {
	if s.Entry == nil || s.Entry.Kind.Book() != certentry.Transactions {
		return nil, nil
	}
	year := cmp.Or(s.Entry.Ref.Year, b.Current(certentry.Transactions).Year)
	for _, p := range s.Entry.Corrected().Persons {
		born, err := strconv.Atoi(eligibility.BirthYear(p.Identity))
		if err == nil && born <= year && year-born < adultAge {
			out = append(out, warning.New(PartyMinor, p.Name, strconv.Itoa(born)))
		}
	}
	return out, nil
}

func checkCorrected(_ context.Context, s warning.Subject) (out warning.List, _ error) {
	if s.Entry == nil {
		return nil, nil
	}
	right := s.Entry.Corrected().Everybody()
	for i, p := range s.Entry.Everybody() {
		if p.Label() != right[i].Label() {
			out = append(out, warning.New(EntryCorrected, p.Label(), right[i].Label()))
		}
	}
	return out, nil
}
