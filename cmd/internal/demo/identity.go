package demo

import (
	"cmp"
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/netip"
	"time"

	"motcua/directory"
	dirserver "motcua/directory/server"
	"motcua/node/account/entrypoint"
	"motcua/node/account/oidc"
	"motcua/node/server"
	"motcua/node/testkit/mock/identitymock"
)

// The citizen of the demo.
const (
	citizenIdentity = "056190000123"
	citizenName     = "Trần Thị Bích Ngọc"
)

// staffIdentity is the number of the officer with a role at an office, both by their places in the demo's lists.
func staffIdentity(office, role int) string { return fmt.Sprintf("056080900%02d%d", office, role) }

// demoPeople are those whom the mock of the national identity offers.
func demoPeople() []identitymock.Person {
	out := []identitymock.Person{{Identity: citizenIdentity, Name: citizenName, Note: "congdan"}}
	for n, o := range demoOffices {
		for i, r := range demoRoles {
			name := demoName(2*n + r.name)
			out = append(out, identitymock.Person{Identity: staffIdentity(n, i), Name: name, Note: r.prefix + o.slug})
		}
	}
	return out
}

// Identity is how a node signs people in by this mock.
func (n *Nation) Identity() oidc.Service {
	s := oidc.National(n.URL + "/identity")
	s.Client, s.Secret, s.Levels = identitymock.Client, n.SecretFile, []string{identitymock.Level}
	return s
}

func (n *Nation) mountIdentity(secret string, now func() time.Time) error {
	if now == nil {
		now = time.Now
	}
	h, err := identitymock.NewWithClock(n.Identity().Issuer, secret, demoPeople(), now)
	if err == nil {
		n.Mount("/identity/", h)
	}
	return err
}

// nameIdentity has the directory believe the mock's tokens. That of an old folder must raise its level first.
func (d *Demo) nameIdentity(ctx context.Context) error {
	named := dirserver.Publication{Annexes: []directory.Annex{oidc.Annex(d.Nation.Identity())}}
	if err := d.tellDirectory(ctx, "/publish", named, nil); err != nil {
		return fmt.Errorf("name the national identity: %w", err)
	}
	return nil
}

// openEntrance connects every office to the national identity, and opens the province's one address: two ports before
// the first office's, or on any if that is taken and the offices do not know it. Sites without names of their own
// share a host, and with it the citizen's session.
func (d *Demo) openEntrance(ctx context.Context) error {
	var portals []string
	for _, o := range d.Plan.Offices {
		portals = append(portals, o.Portal())
	}
	door, err := entrypoint.NewDoor(portals, d.now, slog.New(slog.DiscardHandler))
	if err != nil {
		return err
	}
	first, _ := netip.ParseAddrPort(d.Plan.Offices[0].Addr)
	l, err := net.Listen("tcp", address(int(first.Port())-2))
	if err != nil && d.Plan.Entrance == "" {
		l, err = net.Listen("tcp", address(0))
	}
	if err != nil {
		return fmt.Errorf("address of the demo: %w", err)
	}
	d.Address, d.letterbox = cmp.Or(d.Plan.Entrance, "http://"+l.Addr().String()), append(d.letterbox, l)
	go door.Serve(l) // it ends with its listener
	return each(d.officeNames(), func(office string) error {
		return d.post(ctx, office, "/identity", server.IdentityChange{Service: new(d.Nation.Identity())}, nil)
	})
}
