package pilot

import (
	"cmp"
	"context"
	"crypto/tls"
	"net"
	"os"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/hostcmd"
	"motcua/cmd/internal/host"
	"motcua/crypto/ca"
	"motcua/directory"
	"motcua/directory/settings"
)

// domainName is the domain without its port.
func (p Plan) domainName() string {
	name, _, _ := strings.Cut(p.Domain, ":")
	return name
}

func isBelow(name, domain string) bool { return strings.HasSuffix("."+name, "."+domain) }

// takeName reads the domain, and where its certificates come from.
func (p *Plan) takeName(a answers) error {
	p.Domain = retyped(p.Domain, strings.ToLower(a.domain))
	p.ACME = cmp.Or(a.acme, p.ACME)
	p.Certificate = absolute(retyped(p.Certificate, a.certificate))
	if p.usesACME() && settings.Host(p.ACME) == "" {
		return cli.Usagef("--acme: want the https address of the authority's directory, or none")
	}

	if p.Domain == "" {
		p.Certificate = ""
		if retyped("", a.acme)+retyped("", a.certificate) != "" {
			return cli.Usagef("--acme and --certificate need --domain")
		}
		return nil
	}
	_, _, err := ca.NewRoot(p.domainName(), time.Now())
	if err == nil {
		err = host.CheckPortal("https://" + p.Domain)
	}
	if err != nil {
		return cli.Usagef("--domain: %w", err)
	}
	_, err = p.readCertificate(nil)
	return err
}

func (p Plan) usesACME() bool { return p.ACME != "" && p.ACME != none }

// hasPublicCertificate tells whether browsers get a certificate that is not of the province's own authority.
func (p Plan) hasPublicCertificate() bool { return p.usesACME() || p.Certificate+p.Proxies != "" }

// readCertificate returns the text of the plan's certificate, if it has one, and checks that it fits some portals.
func (p Plan) readCertificate(portals map[directory.OfficeCode]string) (string, error) {
	if p.Certificate == "" {
		return "", nil
	}
	b, err := os.ReadFile(p.Certificate)
	if err != nil {
		return "", cli.Usagef("--certificate: %w", err)
	}

	pair, err := tls.X509KeyPair(b, b)
	fits := err == nil && time.Now().Before(pair.Leaf.NotAfter) &&
		slices.ContainsFunc(pair.Leaf.DNSNames, func(name string) bool { return isBelow(name, p.domainName()) })
	for _, portal := range portals {
		fits = fits && pair.Leaf.VerifyHostname(settings.Host(portal)) == nil
	}
	if !fits {
		return "", cli.Usagef("--certificate: want one PEM file with a key and its valid chain for *.%s", p.domainName())
	}
	return string(b), nil
}

// placement is where the host is. The bare domain leads to the centre, or else to the first office.
func (p Plan) placement(m *machine) host.Placement {
	q := host.Placement{Name: m.Address}
	if p.Domain != "" && len(p.Offices) > 0 {
		q.Aliases = map[directory.OfficeCode]string{cmp.Or(p.Centre, p.Offices[0]): "https://" + p.domainName()}
	}
	return q
}

func (m *machine) place(ctx context.Context, q host.Placement) error {
	tool, err := adminsocket.NewClient(m.folder(hostService))
	if err != nil {
		return err
	}
	return tool.Post(ctx, "/place", q, nil)
}

// placeNames gives the host's offices their portals by the plan's domain, and their certificates.
func (s *setup) placeNames(ctx context.Context) error {
	offices, err := s.m.hosted(ctx)
	if err != nil {
		return err
	}

	q := s.placement(s.m)
	if s.Domain == "" {
		q.Portals = s.m.portalsByPort(offices)
	} else if q.Portals, err = s.portalsByName(ctx, offices); err != nil {
		return err
	}
	text, err := s.readCertificate(q.Portals)
	if err != nil {
		return err
	}
	q.Certificate = &text
	return s.m.place(ctx, q)
}

// portalsByName keeps the names that are below the domain already.
func (s *setup) portalsByName(ctx context.Context, offices []host.Office) (map[directory.OfficeCode]string, error) {
	tool, err := adminsocket.NewClient(s.m.folder(directoryService))
	if err != nil {
		return nil, err
	}

	portals := map[directory.OfficeCode]string{}
	var renamed []directory.OfficeCode
	for _, o := range offices {
		if _, domain, _ := strings.Cut(settings.Host(o.Portal), "."); domain == s.domainName() {
			portals[o.Office] = s.m.namedPortal(settings.Host(o.Portal))
		} else {
			renamed = append(renamed, o.Office)
		}
	}

	proposed, err := hostcmd.Portals(ctx, tool, s.domainName(), renamed...)
	for _, code := range renamed {
		if name := settings.Host(proposed[code]); name != "" { // a closed office gets none
			portals[code] = s.m.namedPortal(name)
		}
	}
	return portals, err
}

// namedPortal has the port of HTTPS, unless a proxy or a router takes browsers at another.
func (s machineSettings) namedPortal(name string) string {
	return portalAt(name, cmp.Or(s.PublicPort, s.httpsPort()))
}

func (p Plan) publicPort() int {
	_, digits, _ := net.SplitHostPort(p.Domain)
	port, _ := strconv.ParseUint(digits, 10, 16) // 0 without one
	return int(port)
}

// portalsByPort gives each office the port that it has or had, or else a free one.
func (s machineSettings) portalsByPort(offices []host.Office) map[directory.OfficeCode]string {
	portals := map[directory.OfficeCode]string{}
	taken := map[int]bool{}
	give := func(o host.Office, port int) {
		if port != 0 && !taken[port] && portals[o.Office] == "" {
			taken[port] = true
			portals[o.Office] = portalAt(s.Address, port)
		}
	}

	for _, o := range offices {
		give(o, portOf(o))
	}
	for _, o := range offices {
		give(o, s.freePort(taken))
	}
	return portals
}

// portOf returns the port at which an office is or was reached without a name, 0 for none.
func portOf(o host.Office) int {
	port := host.PortOf(o.Portal)
	for _, alias := range o.Aliases {
		port = cmp.Or(port, host.PortOf(alias))
	}
	return port
}
