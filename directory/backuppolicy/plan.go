package backuppolicy

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"net/netip"
	"net/url"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/replication"
)

// Province is what a plan is made from.
type Province struct {
	Policy  Policy
	Servers []directory.Member
	Nodes   []directory.Node // in use
	Above   func(directory.OfficeCode) directory.OfficeCode
}

// Choice is who may guard one office.
type Choice struct {
	// Guardians has the first choice first, then the servers that stand in for it. It is empty if every machine is on
	// the office's own server.
	Guardians []replication.Name
	Named     bool // the province has named the first
}

// Wanted returns the guardian to which a backup is to move from its present one, or "" if it stays. Moving costs the
// line a whole backup. So one that is at a stand-in stays there, unless the province has named a guardian.
func (c Choice) Wanted(present replication.Name) replication.Name {
	if len(c.Guardians) == 0 || c.Guardians[0] == present || !c.Named && slices.Contains(c.Guardians, present) {
		return ""
	}
	return c.Guardians[0]
}

// Plan has the choice of each office with a node.
type Plan map[directory.OfficeCode]Choice

// Plan gives each office the first of these that fits: the guardian chosen for it, one of those chosen for all, the
// office above, a server of the directory, any other node. A machine on the office's own server never fits. Nor does
// a node that has its share. Offices are served in the order of their enrolment, so a later one displaces nobody.
func (p Province) Plan() Plan {
	s := spreader{policy: p.Policy, hosts: map[replication.Name]string{}, left: map[replication.Name]int64{}}
	var servers, nodes []replication.Name
	for _, m := range p.Servers {
		name := replication.Name(m.Name)
		servers, s.hosts[name] = append(servers, name), hostOf(m.Addr)
	}
	for _, n := range p.Nodes {
		name := replication.Name(n.Office)
		nodes, s.hosts[name], s.left[name] = append(nodes, name), hostOf(n.Addr), cmp.Or(p.Policy.Share, DefaultShare)
	}
	ordered := slices.SortedFunc(slices.Values(p.Nodes), func(a, b directory.Node) int {
		return cmp.Or(cmp.Compare(a.Enrolled, b.Enrolled), cmp.Compare(a.Office, b.Office))
	})
	first := map[directory.OfficeCode]replication.Name{}
	for _, n := range ordered {
		first[n.Office] = s.take(n.Office, p.Policy.Chosen[n.Office])
	}
	plan := Plan{}
	for _, n := range ordered {
		office := n.Office
		name := first[office]
		if name == "" {
			name = s.take(office, shuffled(office, p.Policy.All)...)
		}
		c := Choice{Named: name != ""}
		standIns := slices.DeleteFunc(shuffled(office, servers), func(g replication.Name) bool {
			return g == name || !s.fits(office, g)
		})
		if name == "" {
			name = s.take(office, replication.Name(p.Above(office)))
		}
		if name == "" && len(standIns) == 0 {
			name = s.take(office, shuffled(office, nodes)...)
		}
		if c.Guardians = standIns; name != "" {
			c.Guardians = slices.Insert(standIns, 0, name)
		}
		plan[office] = c
	}
	return plan
}

type spreader struct {
	policy Policy
	hosts  map[replication.Name]string // of all machines
	left   map[replication.Name]int64  // of each node's share
}

func (s spreader) fits(office directory.OfficeCode, g replication.Name) bool {
	if _, isStore := s.policy.Store(g); isStore {
		return true
	}
	host, known := s.hosts[g]
	left, isNode := s.left[g]
	self := replication.Name(office)
	return known && g != self && (host == "" || host != s.hosts[self]) && (!isNode || left > 0)
}

// take returns the first guardian that fits, or "", and counts the office against its share.
func (s spreader) take(office directory.OfficeCode, names ...replication.Name) replication.Name {
	for _, g := range names {
		if !s.fits(office, g) {
			continue
		}
		if _, isNode := s.left[g]; isNode {
			s.left[g]--
		}
		return g
	}
	return ""
}

// shuffled orders names by rendezvous hashing: each office begins with another, and one more name moves few offices.
func shuffled(office directory.OfficeCode, names []replication.Name) []replication.Name {
	weight := func(g replication.Name) []byte {
		sum := sha256.Sum256([]byte(string(office) + "\x00" + string(g)))
		return sum[:]
	}
	return slices.SortedFunc(slices.Values(names), func(a, b replication.Name) int {
		return bytes.Compare(weight(a), weight(b))
	})
}

// hostOf names the server of an address. Loopback names none: only a trial runs there, with all on one machine.
func hostOf(addr string) string {
	host := strings.TrimSuffix(strings.ToLower((&url.URL{Host: addr}).Hostname()), ".")
	if ip, err := netip.ParseAddr(host); err == nil && ip.IsLoopback() || strings.HasSuffix("."+host, ".localhost") {
		return ""
	}
	return host
}
