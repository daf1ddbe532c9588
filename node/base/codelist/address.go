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
	street, commune, _ = l.split(address)
	if e, sure := l.Resolve(commune); sure {
		commune = e.Name.VI
	}
	return street, commune
}

// Address puts the present commune and province in the place of abolished ones. Any other address stays as it is.
// So does one whose commune was split or had namesakes: unsure then has its words, and somebody must ask.
func (s *Set) Address(read string) (address, unsure string) {
	communes, _ := s.Named(Communes)
	street, commune, abolished := communes.split(read)
	if !abolished {
		return read, ""
	}

	e, sure := communes.Resolve(commune)
	if !sure {
		return read, commune
	}
	kind, name, _ := strings.Cut(e.Name.VI, " ")
	return strings.TrimPrefix(street+", "+strings.ToLower(kind)+" "+name, ", "), ""
}

// split finds the end of an address that names its commune, and tells whether no present commune is called so.
func (l *List) split(address string) (street, commune string, abolished bool) {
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
		if names := l.beginning(q); slices.ContainsFunc(names, q.places) {
			isPresent := slices.ContainsFunc(names, func(n name) bool { return !n.former && q.places(n) })
			return strings.TrimSpace(strings.Join(parts[:i], ",")), tail, !isPresent
		}
	}
	return strings.TrimSpace(address), "", false
}

// places reports whether the query is a name with its kind or an area. A name alone may be that of a street.
func (q query) places(n name) bool {
	rest, _, withKind, ok := n.cut(q.key)
	return ok && n.in.named(rest) && (withKind || rest != "")
}
