package contact

import (
	"cmp"
	"strings"

	"motcua/directory"
	"motcua/node/front"
	"motcua/node/internal/base/formality"
)

// Tables are the province's configuration tables.
type Tables interface {
	Annex(name string, on directory.Date) (directory.Annex, bool)
}

// Portal decides which web address stands in an office's messages and prints: the province's once it is published,
// else the office's own if people can open it from home.
type Portal struct{ province, own string }

// PortalOn returns the Portal of a day, for an office whose own address is given.
func PortalOn(t Tables, day directory.Date, own string) Portal {
	table, _ := t.Annex(front.Annex, day)
	return Portal{front.AddressIn(table), formality.Reachable(strings.TrimSuffix(own, "/"))}
}

// Address has no path. It is "" where there is none to give.
func (p Portal) Address() string { return cmp.Or(p.province, p.own) }

// Page links to a path that every office answers. It is "" without an address.
func (p Portal) Page(path string) string {
	if p.Address() == "" {
		return ""
	}
	return p.Address() + path
}

// PageAt is Page for a path that only the office itself answers.
func (p Portal) PageAt(office directory.OfficeCode, path string) string {
	if p.province != "" {
		path += "?" + front.AtOffice + "=" + string(office)
	}
	return p.Page(path)
}
