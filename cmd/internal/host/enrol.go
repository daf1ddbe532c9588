package host

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/url"
	"os"
	"regexp"

	"motcua/directory"
	"motcua/node/server"
)

var dnsName = regexp.MustCompile(`^([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\.)*[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?$`)

// CheckServer refuses what is neither a name of the DNS in lower case nor an IP address.
func CheckServer(name string) error {
	if !dnsName.MatchString(name) && net.ParseIP(name) == nil {
		return fmt.Errorf("server %q: want its name in the DNS or its IP address, as in host-1.example.vn", name)
	}
	return nil
}

// CheckPortal refuses a portal that has no name. Offices that share a port are told apart by their names.
func CheckPortal(portal string) error {
	u, err := url.Parse(portal)
	if err != nil || portal != "https://"+u.Host || !dnsName.MatchString(u.Hostname()) ||
		net.ParseIP(u.Hostname()) != nil {
		return fmt.Errorf("portal %q: want https:// and a name in lower case, as in https://dien-tho.example.vn", portal)
	}
	return nil
}

// enrol makes an office's folder. A scan starts it once no enrolment is under way.
func (h *Host) enrol(ctx context.Context, q Enrolment) error {
	r, err := h.arrival(q)
	if err != nil || hasArrived(r.Dir) {
		return err
	}
	err = h.holding(&r, q, func() error { return r.EnrolEmpty(ctx, q.Empty) })
	if _, refused := errors.AsType[*server.BackupError](err); refused {
		return fmt.Errorf("%w; restore it with motcua host replace and motcua restore, "+
			"or start it without its records with motcua host enrol --empty", err)
	}
	if err != nil {
		return err
	}
	return os.RemoveAll(reportFile(r.Dir).Path) // of a restore that was given up
}

// arrival checks an enrolment, and prepares it.
func (h *Host) arrival(q Enrolment) (server.Restoration, error) {
	token, err := directory.ParseToken(q.Token)
	if err != nil {
		return server.Restoration{}, err
	}
	if err := token.Office.Validate(); err != nil {
		return server.Restoration{}, err
	}
	if err := CheckServer(q.Server); err != nil {
		return server.Restoration{}, err
	}
	return server.Restoration{
		Dir: h.folderOf(token.Office), Token: token, Lost: q.With,
		Listen: func() (net.PacketConn, error) { return net.ListenPacket("udp", joinAddr(h.ip, 0)) },
	}, nil
}

func hasArrived(dir string) bool {
	_, err := server.PlaceOf(dir)
	return err == nil && !server.Restoring(dir)
}

// holding gives an arriving office its place, and reserves that while do runs.
func (h *Host) holding(r *server.Restoration, q Enrolment, do func() error) error {
	place, err := h.reserve(r.Token.Office, q)
	if err != nil {
		return err
	}
	defer h.release(r.Token.Office)
	r.Addr = place.Addr
	r.Portal = place.Portal
	return do()
}

// reserve gives an office its port and its name for the time of its enrolment.
func (h *Host) reserve(code directory.OfficeCode, q Enrolment) (p server.Place, err error) {
	h.mu.Lock()
	defer h.mu.Unlock()
	if _, busy := h.reserved[code]; busy {
		return p, fmt.Errorf("another command enrols %s; wait for it", code)
	}
	if s := h.settings; s.Name != q.Server {
		if s.Name != "" && len(h.places("")) > 0 {
			return p, fmt.Errorf("this server is %s, and the invitation is for %s; take it there", s.Name, q.Server)
		}
		s.Name = q.Server
		if err := h.save(s); err != nil {
			return p, err
		}
	}
	if err := h.checkPortal(code, q.Portal); err != nil {
		return p, err
	}
	addr, err := h.addrFor(code, "")
	if err != nil {
		return p, err
	}
	h.reserved[code] = server.Place{Office: code, Addr: addr, Portal: q.Portal}
	return h.reserved[code], nil
}

// release ends a reservation. From here on the office holds its own port and name.
func (h *Host) release(code directory.OfficeCode) {
	h.mu.Lock()
	defer h.mu.Unlock()
	delete(h.reserved, code)
	h.note(code)
}
