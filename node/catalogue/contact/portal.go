package contact

import (
	"cmp"
	"strings"

	"motcua/directory"
	"motcua/node/account/entrypoint"
	"motcua/node/document/letterhead"
	"motcua/node/store/env"
)

// Portal decides which web address stands in an office's messages and prints. The first of these counts: the
// province's published address, the centre's portal, the office's own. The last two count only if people can open them
// from home.
type Portal struct{ province, centre, own string }

// PortalOf returns today's Portal for an office whose own address is given.
func PortalOf(here *env.Env, own string) Portal {
	table, _ := here.Catalogue.Annex(entrypoint.Annex, here.Today())
	p := Portal{province: entrypoint.AddressIn(table), own: reachable(own)}
	if p.province == "" && here.CentrePortal != nil {
		p.centre = reachable(here.CentrePortal())
	}
	return p
}

func reachable(address string) string { return letterhead.Reachable(strings.TrimSuffix(address, "/")) }

// Address has no path. It is "" where there is none to give.
func (p Portal) Address() string { return cmp.Or(p.province, p.centre, p.own) }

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
		return p.Page(path + "?" + entrypoint.AtOffice + "=" + string(office))
	}
	return Portal{own: p.own}.Page(path) // unlike a front server, the centre leads to no other office
}
