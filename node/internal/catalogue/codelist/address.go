package codelist

import (
	"slices"
	"strings"
)

// maxTail is how many parts of an address may name its commune: commune, district, province and country.
const maxTail = 4

// SplitAddress takes an address, whose parts have commas between them, apart into street and commune. The commune is
// its present name where the address can mean no other. It is the address's own words for a commune that was split or
// has namesakes: somebody must pick one. An address that names no commune is all street.
func (l *List) SplitAddress(address string) (street, commune string) {
	parts := strings.Split(address, ",")
	for i := max(0, len(parts)-maxTail); i < len(parts); i++ {
		tail := strings.TrimSpace(strings.Join(parts[i:], ","))
		q, ok := newQuery(tail)
		if !ok {
			continue
		}
		// "Nha Trang, Khánh Hòa" may be the former city as well as the ward.
		if slices.ContainsFunc(l.index().areas, func(a *area) bool { return a.named(q.key) }) {
			break
		}
		if !slices.ContainsFunc(l.beginning(q), q.places) {
			continue
		}
		if e, sure := l.Resolve(tail); sure {
			tail = e.Name.VI
		}
		return strings.TrimSpace(strings.Join(parts[:i], ",")), tail
	}
	return strings.TrimSpace(address), ""
}

// places reports whether the query is a name with its kind or an area. A name alone may be that of a street.
func (q query) places(n name) bool {
	rest, _, withKind, ok := n.cut(q.key)
	return ok && n.in.named(rest) && (withKind || rest != "")
}
