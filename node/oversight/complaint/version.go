package complaint

import (
	"cmp"
	"slices"
)

// Compare orders two versions of a case, the earlier first. Mostly one continues the other. They part where an office
// has lost entries and written others: then the version with the latest entry counts.
func Compare(a, b Case) int {
	if _, parted := a.partsFrom(b); parted {
		return cmp.Compare(a.changedAt(), b.changedAt())
	}
	return cmp.Compare(len(a.Entries), len(b.Entries))
}

// partsFrom returns the first entry in whose place another version has a different one.
func (c Case) partsFrom(other Case) (_ Entry, parted bool) {
	for i := range min(len(c.Entries), len(other.Entries)) {
		if c.Entries[i] != other.Entries[i] {
			return c.Entries[i], true
		}
	}
	return Entry{}, false
}

// changedAt is not always the time of the last entry: a sender's word may arrive late.
func (c Case) changedAt() (at int64) {
	for _, e := range c.Entries {
		at = max(at, e.At)
	}
	return at
}

// replaces tells whether a valid case from an office takes the place of another version. An office may write only its
// own entries again, and never the first. A repeated forwarding gives way to the version that has the original.
func (c Case) replaces(old Case, from string) bool {
	if last := old.Arrival(); last.Text == repeatedReason() && c.hasForward(last) && !slices.Contains(c.Entries, last) {
		return c.Entries[0] == old.Entries[0]
	}
	if last := c.Arrival(); last.Text == repeatedReason() && old.hasForward(last) && from == last.Office {
		return false
	}

	if e, parted := old.partsFrom(c); parted && (e.Act == File || e.Office != from) {
		return false
	}
	return Compare(c, old) > 0
}
