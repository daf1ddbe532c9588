package host

import (
	"context"
	"fmt"
	"maps"
	"net"
	"path/filepath"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/settings"
	"motcua/node/server"
	"motcua/replication/storage/disk"
)

// CertificateFile, in the host's folder, has a chain and its key for all portals.
const CertificateFile = "certificate.pem"

// maxFormer bounds the former names of a server, and the aliases of an office.
const maxFormer = 8

// Placement is what POST /place takes: where the server and its offices are reached. It can be repeated. The offices
// that it changes restart, and those that are stopped follow at their next start.
type Placement struct {
	Name    string                          `json:"name"`
	Portals map[directory.OfficeCode]string `json:"portals,omitempty"`
	Aliases map[directory.OfficeCode]string `json:"aliases,omitempty"` // a further URL that leads to a portal
	// Certificate is the text of [CertificateFile]: "" for none, and nil to leave it as it is.
	Certificate *string `json:"certificate,omitempty"`
	Restart     bool    `json:"restart,omitempty"` // also the offices that it does not change
}

func (h *Host) place(_ context.Context, q Placement) error {
	if err := CheckServer(q.Name); err != nil {
		return err
	}

	h.mu.Lock()
	defer h.mu.Unlock()
	return h.move(q)
}

// move stores a placement in one write, and restarts the offices. The caller holds the lock.
func (h *Host) move(q Placement) error {
	before := h.settings
	s := before
	s.Name = q.Name
	s.Former = remember(s.Former, before.Name, q.Name)
	s.Portals = map[directory.OfficeCode]string{}
	s.Aliases = map[directory.OfficeCode][]string{}
	maps.Copy(s.Portals, before.Portals)
	maps.Copy(s.Aliases, before.Aliases)

	for code, portal := range q.Portals {
		if err := CheckPortalAt(q.Name, portal); err != nil {
			return err
		}
		if o := h.offices[code]; o != nil && o.place.Portal != portal {
			s.Portals[code] = portal
			s.Aliases[code] = remember(s.Aliases[code], o.place.Portal, portal)
		}
	}
	for code, alias := range q.Aliases {
		s.Aliases[code] = remember(s.Aliases[code], alias, "")
	}

	if q.Certificate != nil {
		text := []byte(*q.Certificate)
		if err := disk.WriteFile(filepath.Join(h.cfg.Dir, CertificateFile), text); err != nil {
			return fmt.Errorf("keep the certificate: %w", err)
		}
		s.Certificate = ""
		if len(text) > 0 {
			s.Certificate = digest.Of(text).Short()
		}
	}
	if err := h.save(s); err != nil {
		return err
	}

	// After a crash here, each office takes its place when it starts.
	all := q.Restart || s.Name != before.Name || s.Certificate != before.Certificate
	for code, o := range h.offices {
		if all || s.Portals[code] != before.Portals[code] || !slices.Equal(s.Aliases[code], before.Aliases[code]) {
			h.note(code)
			o.restart()
		}
	}
	return nil
}

// remember returns a list of former names, the latest first, with one more and without the present one.
func remember(list []string, former, present string) []string {
	if !slices.Contains(list, former) {
		list = append([]string{former}, list...)
	}
	list = slices.DeleteFunc(slices.Clone(list), func(name string) bool { return name == "" || name == present })
	return list[:min(len(list), maxFormer)]
}

// HasAddress tells whether an address is one of this machine's own.
func HasAddress(address string) bool { return isFree(joinAddr(address, 0)) }

// watchAddress notes that the machine has its IP address. One that it has never had is a router's, and is not missed.
func (h *Host) watchAddress(context.Context) error {
	h.mu.Lock()
	defer h.mu.Unlock()

	s := h.settings
	if s.Owned == s.Name || net.ParseIP(s.Name) == nil || !HasAddress(s.Name) {
		return nil
	}
	s.Owned = s.Name
	return h.save(s)
}

// aliasOf finds the running office to which a name leads that is no portal's. The caller holds the lock.
func (h *Host) aliasOf(name string) (sockets string, ok bool) {
	hasName := func(url string) bool { return name != "" && settings.Host(url) == name }
	for _, code := range slices.Sorted(maps.Keys(h.settings.Aliases)) {
		if o := h.offices[code]; o != nil && o.pid != 0 && slices.ContainsFunc(h.settings.Aliases[code], hasName) {
			return h.socketsOf(code), !slices.ContainsFunc(h.places(code), func(p server.Place) bool {
				return hasName(p.Portal)
			})
		}
	}
	return "", false
}
