package wordimport

import (
	"cmp"
	"slices"
	"strings"
)

// mergeRepeats asks once for what the paper repeats: by an "@" id, or by the same note or prompt.
func mergeRepeats(items []*item) []*item {
	const mostNames = 10
	first := map[string]*item{}
	for _, repeats := range []bool{false, true} { // a blank with a label of its own is the one to ask
		for _, q := range items {
			if q.Mark == LeftOut || q.repeats != repeats || q.Column || q.Options != nil {
				continue
			}
			names := []string{q.ID, q.same}
			if namePrefix().MatchString(q.Label) {
				names = append(names, strings.TrimSpace(key(withoutNamePrefix(q.Label))))
			}
			for _, name := range names {
				if name != "" && first[name] == nil {
					first[name] = cmp.Or(first[q.ID], q)
				}
			}
		}
	}
	names := slices.DeleteFunc(askedSingly(items), func(q *item) bool {
		return q.repeats || q.Options != nil || !namePrefix().MatchString(q.Label) || !isParty(q.Label)
	})
	names = names[:min(len(names), mostNames)]
	merged := map[*item]bool{}
	for _, q := range items {
		into := first[q.ID]
		if q.repeats && (q.Mark != LeftOut || q.Why == Letterhead) {
			into = first[q.same]
			if full := spelledOut(cmp.Or(into, q), names); full != nil {
				into = full
			}
		}
		if into != nil && into != q && !merged[into] {
			into.Ties = append(into.Ties, q.Ties...)
			merged[q] = true
		}
	}
	return slices.DeleteFunc(items, func(q *item) bool { return merged[q] })
}

// spelledOut finds the first name of a form, if it alone says at more or less length what a note or prompt says.
func spelledOut(q *item, names []*item) *item {
	fits := func(name *item) bool {
		own, other := key(q.Label), key(name.Label)
		return wordCount(name.Label) > 2 && (strings.HasPrefix(own, other) || strings.HasPrefix(other, own))
	}
	if !q.repeats || superiors.in(q.Label) || len(names) == 0 || !fits(names[0]) ||
		slices.ContainsFunc(names[1:], fits) {
		return nil
	}
	return names[0]
}
