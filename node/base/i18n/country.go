package i18n

import (
	"cmp"
	_ "embed"
	"strings"
	"sync"

	"motcua/directory"
)

// countries has a line for each: its code, and its names in Vietnamese and English, with tabs between. The names are
// those of the Unicode CLDR. A test makes the file from x/text, whose names in all languages would take 2.5 MB.
//
//go:embed countries.tsv
var countries string

// Countries lists the countries and territories of ISO 3166-1 by their three-letter codes.
func Countries() (codes []string) {
	for line := range strings.Lines(countries) {
		codes = append(codes, line[:3])
	}
	return codes
}

var countryNames = sync.OnceValue(func() map[string]directory.Text {
	names := map[string]directory.Text{}
	for line := range strings.Lines(countries) {
		cells := strings.Split(strings.TrimSpace(line), "\t")
		names[cells[0]] = directory.Text{VI: cells[1], EN: cells[2]}
	}
	return names
})

// Country names the country of a three-letter code. An unknown code stands for itself.
func (l Lang) Country(code string) string { return cmp.Or(countryNames()[code].In(string(l)), code) }

// Identity writes the identity of an account: a passport with its country, any other number as it is.
func (l Lang) Identity(identity string) string {
	if country, number, ok := directory.ParsePassport(identity); ok {
		return l.T("identity.passport", number, l.Country(country))
	}
	return identity
}
