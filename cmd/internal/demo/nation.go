package demo

import (
	"cmp"
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"net/netip"
	"os"
	"path/filepath"
	"slices"
	"time"

	"motcua/directory/catalogue/khanhhoa"
	"motcua/node/integration/national"
	"motcua/node/integration/national/bridge"
	"motcua/node/mail"
	"motcua/node/payment/reconcile"
	"motcua/node/server"
	"motcua/node/testkit/mock/nationmock"
	"motcua/node/testkit/mock/paymock"
)

// Nation is a mock of the nation that serves on the loopback address.
type Nation struct {
	*nationmock.Nation
	URL, SecretFile string
	Platform        *paymock.Platform
	Banks           *paymock.Banks

	server *http.Server
	kept   string
}

// OpenNation starts a mock with the province's catalogue. A folder keeps its secret, and its dossiers after Close.
func OpenNation(dir string, port int, c nationmock.Config) (_ *Nation, err error) {
	if dir, err = filepath.Abs(dir); err != nil {
		return nil, err
	}
	n := &Nation{SecretFile: filepath.Join(dir, "secret"), kept: filepath.Join(dir, "nation.json")}
	if c.Secret, err = mail.ReadSecret(n.SecretFile); errors.Is(err, fs.ErrNotExist) {
		c.Secret = rand.Text()
		err = cmp.Or(os.MkdirAll(dir, 0o700), os.WriteFile(n.SecretFile, []byte(c.Secret+"\n"), 0o600))
	}
	if c.Offices == nil {
		c.Offices, c.Procedures, c.Fields = khanhhoa.Offices(), khanhhoa.Procedures(), khanhhoa.Fields()
	}
	n.Nation = nationmock.New(c)
	if err = cmp.Or(err, n.Load(n.kept)); err != nil {
		return nil, err
	}
	l, err := net.Listen("tcp", address(port))
	if err != nil {
		return nil, err
	}
	n.URL, n.server = "http://"+l.Addr().String(), &http.Server{Handler: n, ReadHeaderTimeout: 10 * time.Second}
	if err := n.mountIdentity(c.Secret, c.Now); err != nil {
		return nil, errors.Join(err, l.Close())
	}
	n.mountMoney(c.Secret, c.Now)
	go n.server.Serve(l) // until Close
	return n, nil
}

// mountMoney adds the payment platform, SePay and Casso. They keep nothing after Close.
func (n *Nation) mountMoney(secret string, now func() time.Time) {
	n.Platform, n.Banks = &paymock.Platform{Secret: secret, Now: now}, &paymock.Banks{Secret: secret, Now: now}
	n.Mount("/platform/", n.Platform)
	n.Mount("/sepay/", n.Banks)
	n.Mount("/casso/", n.Banks)
}

// Close stops the mock and keeps what it holds.
func (n *Nation) Close() error { return errors.Join(n.server.Close(), n.Save(n.kept)) }

// openNation opens the mock on the port before the first office's, or on any if that is taken.
func (d *Demo) openNation() (err error) {
	c := nationmock.Config{Procedures: d.Plan.State.Procedures(), Fields: d.Plan.State.Fields(), Now: d.now}
	home, _, _ := d.Plan.Home() // the mock's page offers it first, and it has dossiers of a ministry from the start
	for _, o := range d.Plan.State.Offices() {
		if o.Code == home {
			c.Offices = slices.Insert(c.Offices, 0, o)
		} else if d.procs[string(o.Code)] != nil {
			c.Offices = append(c.Offices, o)
		}
	}
	first, _ := netip.ParseAddrPort(d.Plan.Offices[0].Addr)
	if d.Nation, err = OpenNation(d.folder("nation"), int(first.Port())-1, c); err != nil {
		d.Nation, err = OpenNation(d.folder("nation"), 0, c)
	}
	if err != nil {
		return fmt.Errorf("nation of the demo: %w", err)
	}
	if d.founding {
		d.Nation.Ministry(string(home), national.Dossier{Applicant: "Người nộp thử 1", State: national.Processing})
		d.Nation.Ministry(string(home), national.Dossier{Applicant: "Người nộp thử 2", State: national.Done})
	}
	return nil
}

// joinNation connects every office to the bank, and the one that has the role to the nation.
func (d *Demo) joinNation(ctx context.Context) error {
	n := d.Nation
	s := server.BridgeSettings{Patience: 5 * time.Second,
		URL: n.URL + nationmock.AdapterPath, Secret: n.SecretFile, PushSecret: n.SecretFile, Mailbox: "on"}
	return each(d.officeNames(), func(office string) error {
		bank := reconcile.Gateway{URL: n.URL + nationmock.BankPath, Secret: n.SecretFile}
		if err := d.post(ctx, office, "/bank", bank, nil); err != nil {
			return err
		}

		var now bridge.Differences
		err := d.post(ctx, office, "/bridge", server.BridgeOrder{}, &now)
		if err != nil || now.Bridge != office {
			return err
		}
		i := slices.IndexFunc(d.Plan.Offices, func(o OfficePlan) bool { return string(o.Code) == office })
		n.PushTo(d.Plan.Offices[i].Portal(), nil)
		return d.post(ctx, office, "/bridge", server.BridgeOrder{Connect: &s}, nil)
	})
}
