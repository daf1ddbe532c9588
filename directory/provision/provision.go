package provision

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strings"
	"time"

	"motcua/crypto/ca"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/settings"
	"motcua/directory/state"
	"motcua/replication"
	"motcua/replication/transport"
)

// Service is that of one server. All fields are required.
type Service struct {
	Link    *transport.Transport
	Look    func(func(state.Reader) error) error // reads this server's tables
	Propose func(context.Context, command.Command) error
	Allow   func(office string) bool // false for one that asks too often
	Now     func() time.Time
	Log     *slog.Logger

	crowd crowd
}

// Secret is what POST /secret takes. It answers with the reference.
type Secret struct {
	Server string `json:"server"`
	Value  []byte `json:"value"`
}

// Deposit keeps a secret and returns its reference. Nobody gets it before published settings refer to it.
func (g *Service) Deposit(ctx context.Context, q Secret) (string, error) {
	s := settings.Service{Server: q.Server, Secret: settings.ReferencePrefix + rand.Text()}
	return s.Secret, g.Propose(ctx, &command.Deposit{Name: s.Deposit(), Value: q.Value})
}

// NewAuthority makes an authority for a domain and returns its certificate. It signs nothing before that is published.
func (g *Service) NewAuthority(ctx context.Context, domain string) (string, error) {
	root, key, err := ca.NewRoot(domain, g.Now())
	if err != nil {
		return "", directory.Errorf("make authority", directory.Invalid, "%v", err)
	}
	return root, g.Propose(ctx, &command.Deposit{Name: keyDeposit(root), Value: key})
}

func keyDeposit(root string) string { return "authority/" + digest.Of([]byte(root)).String() }

func hostDeposit(host string) string { return "host/" + host }

func (g *Service) deposited(name string) (value []byte, err error) {
	err = g.Look(func(r state.Reader) (err error) { value, err = state.Deposited(r, name); return err })
	return value, err
}

func (g *Service) answer(ctx context.Context, from replication.Name, q Request) ([]byte, error) {
	if !g.Allow(string(from)) || len(q.Hosts) > MaxHosts {
		return nil, errors.New("this office asks too often, or for too many names")
	}
	var annexes []directory.Annex
	if err := g.Look(func(r state.Reader) (err error) { annexes, err = state.Annexes(r); return err }); err != nil {
		return nil, err
	}
	today := directory.DateOf(g.Now())
	settings := settings.In(directory.AnnexOn(annexes, settings.Annex, today))
	if len(q.Hosts) == 0 {
		return g.secret(settings, q.Secret)
	}
	for _, host := range q.Hosts {
		if host == provinceHost(annexes, today) {
			return nil, fmt.Errorf("%q is the address of the whole province: choose another --portal", host)
		}
		if err := g.claim(ctx, directory.OfficeCode(from), host); err != nil {
			return nil, err
		}
	}
	if q.Key == nil {
		return nil, nil
	}
	return g.certify(settings, from, q)
}

// provinceHost is the host in the annex of package node/account/entrypoint.
func provinceHost(annexes []directory.Annex, today directory.Date) string {
	var body struct{ Address string }
	if a, ok := directory.AnnexOn(annexes, "address", today); !ok || json.Unmarshal(a.Body, &body) != nil {
		return ""
	}
	return settings.Host(body.Address)
}

// Mail returns the province's mail server, and its password if it needs one.
func (g *Service) Mail() (m settings.Mail, password []byte, err error) {
	err = g.Look(func(r state.Reader) error {
		annexes, err := state.Annexes(r)
		m = settings.In(directory.AnnexOn(annexes, settings.Annex, directory.DateOf(g.Now()))).Mail
		return err
	})
	if err == nil && m.Secret != "" {
		password, err = g.deposited(m.Deposit())
	}
	return m, password, err
}

func (g *Service) secret(s settings.Settings, name string) ([]byte, error) {
	if name != s.Mail.Deposit() && name != s.SMS.Deposit() {
		return nil, errors.New("the settings in force do not refer to that secret")
	}
	value, err := g.deposited(name)
	if err == nil && value == nil {
		err = errors.New("no secret is deposited for that server: the province gives it with motcua settings set")
	}
	return value, err
}

func (g *Service) certify(s settings.Settings, office replication.Name, q Request) ([]byte, error) {
	root, err := ca.ParseRoot(s.Authority)
	if err != nil {
		return nil, err
	}
	key, err := g.deposited(keyDeposit(s.Authority))
	if err != nil {
		return nil, err
	}
	der, err := root.Issue(key, q.Key, string(office), q.Hosts, g.Now())
	if err == nil {
		g.Log.Info("certificate issued", "peer", office, "hosts", q.Hosts)
	}
	return der, err
}

func serves(n directory.Node, host string) bool {
	return n.Revoked == 0 && n.Retired == 0 && host != "" && settings.Host(n.Portal) == host
}

// holder is the office that a name belongs to, "" for none.
func (g *Service) holder(host string) (office directory.OfficeCode, err error) {
	err = g.Look(func(r state.Reader) error {
		code, err := state.Deposited(r, hostDeposit(host))
		if code == nil {
			return err
		}
		n, _, err := state.NodeOf(r, directory.OfficeCode(code))
		if serves(n, host) {
			office = n.Office
		}
		return err
	})
	return office, err
}

// claim gives an office a name that no other portal has. IP addresses belong to nobody: many offices use the same.
func (g *Service) claim(ctx context.Context, office directory.OfficeCode, host string) error {
	if holder, err := g.holder(host); err != nil || holder == office || net.ParseIP(host) != nil {
		return err
	}
	var nodes []directory.Node
	if err := g.Look(func(r state.Reader) (err error) { nodes, err = state.Nodes(r); return err }); err != nil {
		return err
	}
	own, above := false, false
	for _, n := range nodes {
		if serves(n, host) && n.Office != office {
			return fmt.Errorf("%s is the portal of %s: each office needs a name of its own in --portal", host, n.Office)
		}
		own = own || serves(n, host)
		_, domain, _ := strings.Cut(settings.Host(n.Portal), ".")
		above = above || n.Office == office && domain == host
	}

	// An office redirects from its former names and from its domain. It holds neither, so another may take them.
	last, err := g.deposited(hostDeposit(host))
	isAlias := !own && (above || string(last) == string(office))
	if err != nil || isAlias {
		return err
	}
	if !own {
		return fmt.Errorf("the directory does not know %.100q as this office's portal yet", host)
	}
	return g.Propose(ctx, &command.Deposit{Name: hostDeposit(host), Value: []byte(office)})
}
