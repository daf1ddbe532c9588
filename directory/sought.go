package directory

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"
)

// Sought counts the searches of one month for words that found nothing. It says nothing of who sought, or on which
// day.
type Sought struct {
	Words string `cbor:"1,keyasint" json:"words"`
	Month uint32 `cbor:"2,keyasint" json:"month"` // yyyymm
	Times uint32 `cbor:"3,keyasint" json:"times"`
}

// The bounds of what one office tells.
const (
	MaxSought      = 200
	MaxSoughtBytes = 60 // of one phrase
	MaxSoughtTimes = 1_000_000
)

// SoughtWords tells whether a phrase may be counted: letters and spaces within bounds, so no number and no address.
func SoughtWords(s string) bool {
	other := func(r rune) bool { return r != ' ' && !unicode.IsLetter(r) }
	return s != "" && len(s) <= MaxSoughtBytes && !strings.ContainsFunc(s, other)
}

// ValidSought checks what an office tells. Its error does not repeat the words.
func ValidSought(all []Sought) error {
	if len(all) > MaxSought {
		return fmt.Errorf("%d phrases sought, at most %d", len(all), MaxSought)
	}
	for i, s := range all {
		if !SoughtWords(s.Words) || s.Times == 0 || s.Times > MaxSoughtTimes || s.Month%100 < 1 || s.Month%100 > 12 {
			return fmt.Errorf("phrase sought %d: not letters alone, too long, or without month or count", i+1)
		}
	}
	return nil
}

// SoughtMonths returns the two months that are counted on a date: the one before, and its own.
func SoughtMonths(on Date) (last, this uint32) {
	year, month, _ := on.Time().Date()
	this = uint32(year*100 + int(month))
	if month == 1 {
		return uint32((year-1)*100 + 12), this
	}
	return this - 1, this
}

// SumSought adds up the counts of the two months by their words, the most sought first. Month is the later one.
func SumSought(all []Sought, on Date) []Sought {
	last, _ := SoughtMonths(on)
	sums, at := []Sought{}, map[string]int{}
	for _, s := range all {
		switch i, ok := at[s.Words]; {
		case s.Month < last:
		case ok:
			sums[i].Times, sums[i].Month = min(sums[i].Times+s.Times, MaxSoughtTimes), max(sums[i].Month, s.Month)
		default:
			at[s.Words], sums = len(sums), append(sums, s)
		}
	}
	slices.SortFunc(sums, func(a, b Sought) int {
		return cmp.Or(cmp.Compare(b.Times, a.Times), cmp.Compare(a.Words, b.Words))
	})
	return sums
}
