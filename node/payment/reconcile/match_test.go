//go:build e2e

// These tests are quick to run but slow to build: for a test inside this package, Go compiles office again.

package reconcile

import (
	"slices"
	"strings"
	"testing"
)

func FuzzAReferenceIsFoundInWhatBanksWrite(f *testing.F) {
	const one = "H32.22327-261125-0001"
	find := finderOf("H32.22327")
	for text, want := range map[string]string{
		"HS223272611250001": one,
		"MBVCB.7712.hs223272611250001.CT tu 0123 toi 4567": one,
		"nop phi HS2232726112 50001 0905111222":            one,
		"IBFTHS223272611250001FT26329":                     one,
		"lệ phí H32.22327-261125-0001 (HS223272611250001)": one,
		"H32223272611250001":                               one,
		"HS2232726112500012":                               one + "2",
		"HS223272611250001 HS223272611250002":              one + " H32.22327-261125-0002",
		"IBFTHS223272611250001ZCMFT26329":                  one,
		"HS223272611250001 khai sinh":                      one,
		"HS223272611250001 Zalopay":                        one,
		"HS223272611250001CM":                              one,
		"HS223272611250001CT tu 0123":                      one,
		"HS223272611250002ZC":                              "",
		"HS223272611250001CK":                              one,
		"HS223272611250001VCB nop phi":                     one,
		"HS223272611250002ZCA":                             "",
		"HS223272611250002ZAM":                             "",
		"hs223272611250002 zcm":                            "",
		"HS22327 261125 0002 1ZCM":                         "",
		"HS22327261125000":                                 "",
		"HS223332611250001":                                "",
	} {
		f.Add(text)
		if got := strings.Join(codesOf(find(text)), " "); got != want {
			f.Errorf("%q names %q, want %q", text, got, want)
		}
	}

	// Where the slip had check letters, only these book by themselves.
	for text, want := range map[string]string{
		"IBFTHS223272611250001ZCMFT26329": one,
		"hs223272611250001 zcm":           one,
		"HS223272611250001":               "",
		"HS223272611250001CK":             "",
		"HS223272611250002CM":             "",
		"HS223272611250002ZCM":            "",
	} {
		f.Add(text)
		checked := slices.DeleteFunc(find(text), func(m mention) bool { return !m.isChecked() })
		if got := strings.Join(codesOf(checked), " "); got != want {
			f.Errorf("%q books for %q, want %q", text, got, want)
		}
	}

	f.Fuzz(func(t *testing.T, text string) {
		if !slices.Contains(codesOf(find(text+" HS223272611250001,"+text)), one) {
			t.Error("the text hides the reference")
		}
	})
}
