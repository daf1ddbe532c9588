// Package feekind splits payments by kind of fee, and sums them for the accountant. It is pure.
package feekind

import (
	"fmt"
	"strconv"
	"strings"

	"motcua/node/base/i18n"
	"motcua/node/base/lazy"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
)

// Split is what a payment has paid, with a line for each fee: its amount and its name. It is stored.
type Split string

// Of is the split with these items.
func Of(items []dossier.Charge) (s Split) {
	for _, c := range items {
		s += Split(fmt.Sprintln(c.Amount, oneLine(c.Name)))
	}
	return s
}

func oneLine(name string) string { return strings.Join(strings.Fields(name), " ") }

// nameless matches the name of a fee that does not say what it is for.
var nameless = lazy.Regexp(`(?m)^\d+ (Phí|Lệ phí|Phí, lệ phí)( \(nếu có\))?$`)

// In adds a field of work to the names that say nothing without it.
func (s Split) In(field string) Split {
	field = oneLine(field)
	if field == "" {
		return s
	}
	return Split(nameless().ReplaceAllStringFunc(string(s), func(line string) string { return line + " – " + field }))
}

// Sums are đồng by the name of the fee.
type Sums map[string]int64

// Add adds a payment, or a refund if its sum is below 0. What the split does not explain gets a name of its own, so
// that the kinds always add up to the takings.
func (all Sums) Add(s Split, sum int64) {
	for line := range strings.Lines(string(s)) {
		digits, name, _ := strings.Cut(strings.TrimSpace(line), " ")
		amount, _ := strconv.ParseInt(digits, 10, 64) // see Of
		part := max(-amount, min(amount, sum))
		all[name] += part
		sum -= part
	}
	if sum != 0 {
		all[i18n.VI.T("takings.no_kind")] += sum
	}
}

// Names are those of the kinds, in order.
func (all Sums) Names() []string { return sorting.Keys(all) }
