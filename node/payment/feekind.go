package payment

import (
	"fmt"
	"strconv"
	"strings"

	"motcua/directory/lazy"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
)

// This file splits payments by kind of fee, and sums them for the accountant.

// FeeSplit is what a payment has paid, with a line for each fee: its amount and its name. It is stored.
type FeeSplit string

// SplitOf is the split with these items.
func SplitOf(items []dossier.Charge) (s FeeSplit) {
	for _, c := range items {
		s += FeeSplit(fmt.Sprintln(c.Amount, oneLine(c.Name)))
	}
	return s
}

func oneLine(name string) string { return strings.Join(strings.Fields(name), " ") }

// nameless matches the name of a fee that does not say what it is for.
var nameless = lazy.Regexp(`(?m)^\d+ (Phí|Lệ phí|Phí, lệ phí)( \(nếu có\))?$`)

// In adds a field of work to the names that say nothing without it.
func (s FeeSplit) In(field string) FeeSplit {
	field = oneLine(field)
	if field == "" {
		return s
	}
	return FeeSplit(nameless().ReplaceAllStringFunc(string(s), func(line string) string { return line + " – " + field }))
}

// FeeSums are đồng by the name of the fee.
type FeeSums map[string]int64

// Add adds a payment, or a refund if its sum is below 0. What the split does not explain gets a name of its own, so
// that the kinds always add up to the takings.
func (all FeeSums) Add(s FeeSplit, sum int64) {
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
func (all FeeSums) Names() []string { return sorting.Keys(all) }
