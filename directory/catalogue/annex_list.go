package catalogue

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
)

// diffLists compares two lists of a configuration table. An item that was added, removed or edited is one change,
// wherever it stands. Another order of the items that stay is one more.
func diffLists(path string, old, now []any) (out []AnnexChange) {
	before, after := listItems(old), listItems(now)
	pairEqual(before, after)
	pairEdited(before, after)

	var oldOrder, order []string
	for _, item := range before {
		if item.partner == nil {
			out = append(out, AnnexChange{Path: path, Old: item.text})
			continue
		}
		oldOrder = append(oldOrder, item.label)
		out = append(out, diffJSON(path+"["+item.label+"]", item.value, item.partner.value)...)
	}

	for _, item := range after {
		if item.partner == nil {
			out = append(out, AnnexChange{Path: path, New: item.text})
			continue
		}
		order = append(order, item.partner.label)
	}

	if !slices.Equal(oldOrder, order) {
		out = append(out, AnnexChange{path, jsonText(oldOrder), jsonText(order)})
	}
	return out
}

// listItem is an item of one of two lists that are compared.
type listItem struct {
	value   any
	text    string            // the value as JSON
	members map[string]string // of an object, each as JSON
	name    string            // "" if it has none; several items may share one
	label   string            // tells it from all others of its list
	partner *listItem         // the same item in the other list
}

// listItems names the items: a plain value is its own name, and an object may have one as a member.
func listItems(values []any) (items []*listItem) {
	seen := map[string]int{}
	for _, value := range values {
		item := &listItem{value: value, text: jsonText(value), members: map[string]string{}}
		object, isObject := value.(map[string]any)
		if !isObject {
			item.name = fmt.Sprint(value)
		}
		for key, member := range object {
			item.members[key] = jsonText(member)
		}
		for _, key := range []string{"id", "code", "kind", "name", "procedure", "means", "number"} {
			name, _ := object[key].(string)
			item.name = cmp.Or(item.name, name)
		}

		seen[item.name]++
		item.label = item.name
		if seen[item.name] > 1 || item.name == "" {
			item.label += "#" + strconv.Itoa(seen[item.name])
		}
		items = append(items, item)
	}
	return items
}

func (item *listItem) pairWith(other *listItem) {
	item.partner = other
	other.partner = item
}

// pairEqual pairs the items that have not changed. The lists' common end comes first, so that a copy of an item that
// is added above it does not count as a move.
func pairEqual(before, after []*listItem) {
	i, j := len(before), len(after)
	for i > 0 && j > 0 && before[i-1].text == after[j-1].text {
		i--
		j--
		before[i].pairWith(after[j])
	}

	waiting := map[string][]*listItem{}
	for _, item := range after[:j] {
		waiting[item.text] = append(waiting[item.text], item)
	}
	for _, item := range before[:i] {
		if equal := waiting[item.text]; len(equal) > 0 {
			item.pairWith(equal[0])
			waiting[item.text] = equal[1:]
		}
	}
}

// pairingReach is how far above and below its place, among the changed items of its name, an item is sought.
const pairingReach = 50

// pairEdited pairs the remaining items of one name, the most alike first.
func pairEdited(before, after []*listItem) {
	waiting := map[string][]*listItem{}
	for _, item := range after {
		if item.partner == nil {
			waiting[item.name] = append(waiting[item.name], item)
		}
	}

	type candidate struct {
		old, now *listItem
		distance int
	}
	var candidates []candidate
	places := map[string]int{}
	for _, item := range before {
		if item.partner != nil {
			continue
		}
		place, others := places[item.name], waiting[item.name]
		places[item.name]++
		for j := max(0, place-pairingReach); j < min(len(others), place+pairingReach); j++ {
			if distance, same := item.distanceTo(others[j]); same {
				candidates = append(candidates, candidate{item, others[j], distance})
			}
		}
	}

	slices.SortStableFunc(candidates, func(a, b candidate) int { return a.distance - b.distance })
	for _, c := range candidates {
		if c.old.partner == nil && c.now.partner == nil {
			c.old.pairWith(c.now)
		}
	}
}

// distanceTo counts the members in which two items of one name differ, and tells whether they can be the same item.
// Without a name they must agree in half of their members, or in all but one. If they are for other procedures, they
// must agree in all else, and any item for the same procedures is nearer.
func (item *listItem) distanceTo(other *listItem) (distance int, same bool) {
	kept := 0
	for key, text := range item.members {
		if other.members[key] == text {
			kept++
		}
	}
	edits := max(len(item.members), len(other.members)) - kept
	same = item.name != "" || edits == 1

	if item.members["procedures"] != other.members["procedures"] {
		return edits + len(item.members), same
	}
	return edits, same || kept >= edits
}
