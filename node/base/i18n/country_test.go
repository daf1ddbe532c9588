package i18n

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/language"
	"golang.org/x/text/language/display"

	"motcua/crypto/golden"
	"motcua/directory"
)

func TestEveryCountryHasItsOwnNameAndMakesAnIdentity(t *testing.T) {
	all := Countries()
	for _, l := range Langs() {
		seen := map[string]bool{}
		for _, code := range all {
			name := l.Country(code)
			if name == code || seen[name] || !directory.ValidIdentity(directory.Passport(code, "a 123456")) {
				t.Errorf("%s is %q in %s", code, name, l)
			}
			seen[name] = true
		}
	}
	for _, code := range []string{"VNM", "KOR", "CHN", "RUS", "USA", "GBR", "FRA", "TWN", "HKG", "MMR", "TLS", "SSD"} {
		if !slices.Contains(all, code) {
			t.Errorf("%s is missing", code)
		}
	}
}

func TestAmountsFollowTheLanguage(t *testing.T) {
	if vi, en := VI.Money(24000), EN.Money(24000); vi != "24.000\u00a0₫" || en != "24,000\u00a0₫" {
		t.Errorf("%q and %q", vi, en)
	}
	vietnamese := regexp.MustCompile(`\d\.000\b`)
	for key, p := range phrases() {
		if vietnamese.MatchString(p.en) {
			t.Errorf("%s: %s", key, p.en)
		}
	}
}

// noPassports are regions that package language counts as countries: states that have ended, and places without
// inhabitants.
const noPassports = "AC AN AQ BV CP CS DG EA EZ GS HM IC NT SU TA TF UM UN YU"

func TestCountriesAreThoseOfUnicode(t *testing.T) {
	var table []byte
	for _, r := range language.Supported.Regions() {
		vi, en := display.Vietnamese.Regions().Name(r), display.English.Regions().Name(r)
		if r.IsCountry() && r.Canonicalize() == r && !strings.Contains(noPassports, r.String()) && en != "" {
			table = fmt.Appendf(table, "%s\t%s\t%s\n", r.ISO3(), vi, en)
		}
	}
	golden.Generated(t, "countries.tsv", table)
}
