package pilot

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/hostcmd"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/host"
	"motcua/directory"
	"motcua/directory/server"
	"motcua/directory/settings"
	node "motcua/node/server"
)

const domainHelp = "`domain` below which each office gets a name in the DNS (default: the IP address, a port each)"

// invitee is an office that a host is to run.
type invitee struct {
	Token directory.Token `cbor:"1,keyasint" json:"token"`
	Name  string          `cbor:"2,keyasint,omitempty" json:"name,omitempty"` // of its portal; "" without DNS
}

// invite issues tokens for an hour, for offices that have no machine. Of an earlier run it keeps those that were used.
func invite(
	ctx context.Context, tool *adminsocket.Client, codes []directory.OfficeCode, domain string, earlier []invitee,
) (all []invitee, _ error) {
	portals, err := hostcmd.Portals(ctx, tool, domain)
	if err != nil {
		return nil, err
	}
	var issued []server.TokenStatus
	if err := tool.Get(ctx, "/tokens", &issued); err != nil {
		return nil, err
	}
	for _, code := range codes {
		i := slices.IndexFunc(earlier, func(v invitee) bool { return v.Token.Office == code })
		if i >= 0 && isGood(earlier[i].Token, issued) {
			all = append(all, earlier[i])
			continue
		}
		if portals[code] == "" {
			return nil, cli.Errorf(
				"%s is not open, or has a machine: see motcua office list, and motcua node move", code)
		}
		var a server.TokenAnswer
		if err := tool.Post(ctx, "/token", server.TokenRequest{Office: code, Hours: 1}, &a); err != nil {
			return nil, err
		}
		var v invitee
		if v.Token, err = directory.ParseToken(a.Token); err != nil {
			return nil, err
		}
		if domain != "" {
			v.Name = settings.Host(portals[code])
		}
		all = append(all, v)
	}
	return all, nil
}

// isGood tells whether an enrolment has used a token, or has the time to.
func isGood(t directory.Token, issued []server.TokenStatus) bool {
	return slices.ContainsFunc(issued, func(s server.TokenStatus) bool {
		open := s.State == server.TokenOpen && time.Until(s.Expires) > patience
		return s.ID == t.Hash().Short() && (open || s.State == server.TokenUsed)
	})
}

// withoutRole returns the offices in which nobody has a role.
func withoutRole(
	ctx context.Context, tool *adminsocket.Client, codes []directory.OfficeCode, role directory.Role,
) (lacking []directory.OfficeCode, _ error) {
	today := directory.DateOf(time.Now())
	for _, code := range codes {
		var staff server.AccountList
		if err := tool.Get(ctx, "/accounts?office="+url.QueryEscape(string(code)), &staff); err != nil {
			return nil, err
		}
		hasRole := func(a directory.Account) bool { return a.HasOwn(code, role, today) }
		if !slices.ContainsFunc(staff.Accounts, hasRole) {
			lacking = append(lacking, code)
		}
	}
	return lacking, nil
}

// addAdmin makes one account that is the admin of all the offices.
func addAdmin(
	ctx context.Context, tool *adminsocket.Client, of []directory.OfficeCode, login, name, password string,
) error {
	a := directory.Account{Login: login, Name: name}
	for _, code := range of {
		a.Grants = append(a.Grants, directory.Grant{Office: code, Role: directory.Admin})
	}
	return provincecmd.MakeStaffAccount(ctx, tool, a, password)
}

// enrol has this machine's host run some offices, and waits until each has its certificate.
func (m *machine) enrol(ctx context.Context, invited []invitee) error {
	tool, err := adminsocket.NewClient(m.folder(hostService))
	if err != nil {
		return err
	}
	var hosted host.Status
	if err := tool.Get(ctx, "/hosted", &hosted); err != nil {
		return err
	}
	quiet := cli.Stdio{Out: io.Discard, Err: io.Discard}
	if err := hostcmd.Enrol(ctx, quiet, tool, m.enrolments(invited, hosted.Offices)); err != nil {
		return err
	}
	return m.awaitOffices(ctx, invited, checkCertified)
}

func checkCertified(s node.Status) error {
	if s.HTTPS == nil || s.HTTPS.Source == "" {
		return cli.Errorf("%s has no certificate: see motcua doctor", s.Office)
	}
	return nil
}

// hosted returns the offices of this machine's host, if it has one.
func (m *machine) hosted(ctx context.Context) ([]host.Office, error) {
	if !exists(m.folder(hostService)) {
		return nil, nil
	}
	var s host.Status
	err := get(ctx, m.folder(hostService), "/hosted", &s)
	return slices.DeleteFunc(s.Offices, func(o host.Office) bool { return o.State == host.Moved }), err
}

// awaitHosted waits until each office that is meant to run passes a check.
func (m *machine) awaitHosted(ctx context.Context, check func(node.Status) error) error {
	return await(ctx, patience, func() error {
		offices, err := m.hosted(ctx)
		for _, o := range offices {
			if o.State == host.Starting || o.State == host.Failing {
				return notFollowed(string(o.Office))
			}
			if o.State != host.Running {
				continue
			}

			var s node.Status
			if err := get(ctx, m.officeFolder(o.Office), "/status", &s); err != nil {
				return err
			}
			standsBy := s.Standby != nil && s.Standby.Here
			if err := check(s); err != nil && !standsBy {
				return err
			}
		}
		return err
	})
}

// enrolments give each office its portal. Without names, the first has the port of HTTPS, and each other a free one.
func (s machineSettings) enrolments(invited []invitee, hosted []host.Office) (all []host.Enrolment) {
	portals := map[directory.OfficeCode]string{}
	taken := map[int]bool{}
	for _, o := range hosted {
		portals[o.Office] = o.Portal
		taken[portOf(o)] = true
	}
	for _, v := range invited {
		portal := portals[v.Token.Office]
		switch {
		case portal != "":
		case v.Name != "":
			portal = s.namedPortal(v.Name)
		default:
			port := s.freePort(taken)
			taken[port] = true
			portal = portalAt(s.Address, port)
		}
		all = append(all, host.Enrolment{Server: s.Address, Token: v.Token.String(), Portal: portal})
	}
	return all
}

// freePort finds a port for a portal. If none is free, the host says so when the office starts.
func (s machineSettings) freePort(taken map[int]bool) int {
	if !taken[s.httpsPort()] {
		return s.httpsPort()
	}
	port := s.firstOwnPort()
	for port < s.firstOwnPort()+host.MaxOffices && (taken[port] || s.checkPorts(port) != nil) {
		port++
	}
	return port
}

func portalAt(name string, port int) string {
	return "https://" + strings.TrimSuffix(net.JoinHostPort(name, strconv.Itoa(port)), ":443")
}

// awaitOffices waits until each of some hosted offices passes a check.
func (m *machine) awaitOffices(ctx context.Context, invited []invitee, check func(node.Status) error) error {
	for _, v := range invited {
		err := await(ctx, patience, func() error {
			var s node.Status
			if err := get(ctx, m.officeFolder(v.Token.Office), "/status", &s); err != nil {
				return err
			}
			return check(s)
		})
		if err != nil {
			return err
		}
	}
	return nil
}

func (m *machine) listPortals(ctx context.Context, hosted []host.Office) {
	var chart server.Chart
	get(ctx, m.folder(hostService), "/offices", &chart) // while no office answers, the codes do without names
	names := map[directory.OfficeCode]string{}
	for _, o := range chart.Offices {
		names[o.Code] = o.NameOn(directory.DateOf(time.Now())).VI
	}
	for _, o := range hosted {
		fmt.Fprintf(m.std.Out, "%-10s  %-28s  %s\n", o.Office, o.Portal, names[o.Office])
	}
}
