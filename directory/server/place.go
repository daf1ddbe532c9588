package server

import (
	"context"
	"net"
	"net/netip"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/replication"
	"motcua/replication/gossip"
)

// move has the server be reached at the address that it was started with.
func (s *membership) move() error {
	if s.addr == "" {
		return nil
	}
	moved := s.self
	moved.Addr = s.addr
	if err := validCard(moved); err != nil {
		return err
	}
	s.self = moved
	return nil
}

// tellPlace has the tables say where this server is.
func (s *membership) tellPlace(ctx context.Context) error {
	if s.addr == "" || s.placed {
		return nil
	}
	all, err := readLocal(s.store, s.servers)
	if err != nil {
		return err
	}
	if m, ok := directory.MemberNamed(membersOf(all), s.self.Name); ok && m.Addr != s.addr {
		_, err = s.store.change(ctx, &command.Relocate{Name: s.self.Name, Addr: s.addr})
	}
	if directory.CodeOf(err) == directory.Conflict {
		s.log.Error("the directory refused this server's address: start it with another --addr", "addr", s.addr, "err", err)
		err = nil
	}
	s.placed = err == nil
	return err
}

// astray tells whether the address at which others look for this server cannot be its own. One that it was started
// with is taken for right, as a router may pass on what comes there; a name is looked up by others, who may see
// another network.
func (s *Server) astray() bool {
	local, ok := s.link.Addr().(*net.UDPAddr)
	host, port, err := net.SplitHostPort(s.member.self.Addr)
	if s.cfg.Addr != "" || !ok || err != nil {
		return false
	}
	if port != strconv.Itoa(local.Port) {
		return true
	}
	ip, err := netip.ParseAddr(host)
	if err != nil {
		return false
	}
	if !local.IP.IsUnspecified() {
		return !local.IP.Equal(ip.AsSlice())
	}
	own, err := net.InterfaceAddrs()
	return err == nil && !slices.ContainsFunc(own, func(a net.Addr) bool {
		n, ok := a.(*net.IPNet)
		return ok && n.IP.Equal(ip.AsSlice())
	})
}

// seeds are the peers that ought to be there: the other servers, and where no office has come, the offices. They may
// all be looking for a server that has moved.
func (s *Server) seeds() (out []gossip.Seed) {
	servers := s.member.members()
	for _, m := range servers {
		if m.Name != s.member.self.Name {
			out = append(out, gossip.Seed{Name: replication.Name(m.Name), Addr: m.Addr})
		}
	}
	for _, name := range s.link.Connected() {
		if _, server := directory.MemberNamed(servers, string(name)); !server {
			return out
		}
	}
	return append(out, s.roster.offices()...)
}

// offices are the nodes in use.
func (r *roster) offices() (out []gossip.Seed) {
	n := r.names.Load()
	for name, p := range n.peers {
		if !n.servers[name] && p.Revoked.IsZero() && p.Addr != "" {
			out = append(out, gossip.Seed{Name: name, Addr: p.Addr})
		}
	}
	return out
}
