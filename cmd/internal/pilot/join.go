package pilot

import (
	"cmp"
	"context"
	"net"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/enrol"
	"motcua/cmd/internal/host"
	"motcua/directory"
	"motcua/directory/server"
	node "motcua/node/server"
)

func joinCommand(run Runner) *cli.Command {
	c := cli.New("join", "TOKEN", "make this machine a directory server, a host or an office's node, as its token says",
		"motcua join dir-2.token")
	var f machineFlags
	f.add(c)
	first := c.Flags.Bool("enrol", false, "with an invitation: start its offices, which never had a machine")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if len(args) != 1 {
			return cli.Usagef("join: give the token's file, or - to read the token from standard input")
		}
		t, err := readToken(args[0], std.In)
		if err != nil {
			return err
		}
		m, err := f.machine(ctx, std, run)
		if err != nil {
			return err
		}
		if t.Invited != "" && *first {
			return m.joinAsInvited(ctx, t.Invited, func() error {
				return run(ctx, std, []string{"host", "enrol", "--data", m.folder(hostService), args[0]})
			})
		}
		if t.Invited != "" {
			return m.joinAsInvited(ctx, t.Invited, m.askForInvitation)
		}
		if err := m.findAddress(ctx, t); err != nil {
			return err
		}
		switch {
		case t.Server != nil:
			return m.joinAsServer(ctx, *t.Server)
		case t.Office != nil:
			return m.joinAsOffice(ctx, *t.Office)
		}
		return m.withHost(ctx, func() error { return m.addOffices(ctx, t.Hosted) })
	}
	return c
}

// findAddress takes the name that this machine's host has, or else the address by which it reaches the directory.
func (m *machine) findAddress(ctx context.Context, t token) error {
	var hosted host.Status
	if m.Address == "" && get(ctx, m.folder(hostService), "/hosted", &hosted) == nil {
		m.Address = hosted.Name
	}
	for _, s := range t.servers() {
		if m.Address == "" {
			m.Address = enrol.LocalAddress(s.Addr)
		}
	}
	if m.Address == "" {
		return cli.Errorf("this machine has no route to the directory: check its network")
	}
	if err := checkAddress(m.Address, len(t.Hosted) == 0 || t.Hosted[0].Name != ""); err != nil {
		return cli.Usagef("--address %s: %w", m.Address, err)
	}
	return nil
}

func (m *machine) joinAsServer(ctx context.Context, t server.JoinToken) error {
	dir := m.folder(directoryService)
	if m.hasGenesis() && !m.wasWelcomed(t) {
		return cli.Errorf("%s has another server already: use the token on another machine", dir)
	}
	if err := m.open(ctx); err != nil {
		return err
	}
	defer m.close(ctx)
	id, err := m.serverIdentity(ctx, t.Name)
	if err != nil {
		return err
	}
	if !m.hasGenesis() {
		conn, err := net.ListenPacket("udp", m.listen(m.directoryPort())) // so a taken port costs no token
		if err != nil {
			return err
		}
		welcome, err := t.Redeem(ctx, conn, id, m.directoryAddr())
		if err != nil {
			return err
		}
		// After a crash here, the same identity gets its welcome again.
		if err := m.installGenesis(welcome); err != nil {
			return err
		}
	}
	m.std.Sayf("Copying the directory…")
	if err := m.start(ctx, directoryService); err != nil {
		return err
	}
	if err := m.reportServers(ctx); err != nil {
		return err
	}
	return m.stay(ctx)
}

// wasWelcomed tells whether this machine's server is the one of a token.
func (m *machine) wasWelcomed(t server.JoinToken) bool {
	b, _ := os.ReadFile(filepath.Join(m.folder(directoryService), "genesis")) // without it, it is not
	g, w, err := server.ReadWelcome(b)
	return err == nil && w != nil && w.Self.Name == t.Name && g.Digest() == t.Genesis
}

func (m *machine) reportServers(ctx context.Context) error {
	dir := m.folder(directoryService)
	if err := awaitDirectory(ctx, dir); err != nil {
		return err
	}
	var s server.Status
	if err := get(ctx, dir, "/status", &s); err != nil {
		return err
	}
	voters, _ := s.Votes()
	m.std.Sayf("%s has joined. The directory has %d servers.", s.Name, voters)
	if voters == 2 {
		m.std.Sayf("Add the third soon: with two, the directory stops when either fails.")
	}
	return nil
}

// withHost calls next while this machine's host runs. It starts one unless one answers: whoever runs that one goes on
// doing so.
func (m *machine) withHost(ctx context.Context, next func() error) error {
	if m.answers(ctx, hostService) {
		return next()
	}

	if err := m.open(ctx); err != nil {
		return err
	}
	defer m.close(ctx)
	if err := m.start(ctx, hostService); err != nil {
		return err
	}
	if err := next(); err != nil {
		return err
	}
	return m.stay(ctx)
}

// joinAsInvited starts a host and then calls next. An invitation does not say whether its offices are to be restored.
func (m *machine) joinAsInvited(ctx context.Context, name string, next func() error) error {
	m.Address = cmp.Or(m.Address, name)
	if m.Address != name {
		return cli.Errorf("this machine is %s, and the invitation is for %s: take it there", m.Address, name)
	}
	return m.withHost(ctx, next)
}

func (m *machine) askForInvitation() error {
	m.std.Sayf("The host runs. Give the invitation to: motcua restore --data %q", m.folder(hostService))
	m.std.Sayf("For offices that never had a machine, repeat join with --enrol.")
	return nil
}

func (m *machine) addOffices(ctx context.Context, invited []invitee) error {
	m.std.Sayf("Starting the offices…")
	if err := m.enrol(ctx, invited); err != nil {
		return err
	}
	var hosted host.Status
	err := get(ctx, m.folder(hostService), "/hosted", &hosted)
	m.listPortals(ctx, hosted.Offices)
	return err
}

// joinAsOffice enrols an office's own node, and starts it.
func (m *machine) joinAsOffice(ctx context.Context, t directory.Token) error {
	dir := m.folder(nodeService)
	place, err := node.PlaceOf(dir)
	hasServer := m.hasGenesis() || exists(m.folder(hostService))
	if hasServer || err == nil && place.Office != t.Office {
		return cli.Errorf("%s has another server already: use the token on another machine", m.root)
	}
	if err != nil {
		_, err := m.motcua(ctx, "node", "enrol", "--data", dir, "--listen", m.listen(0), "--addr", m.directoryAddr(),
			"--portal", portalAt(m.Address, m.httpsPort()), t.String())
		if err != nil {
			return err
		}
	}
	return m.startOffice(ctx)
}

func (m *machine) startOffice(ctx context.Context) error {
	dir, std := m.folder(nodeService), m.std
	std.In = strings.NewReader("") // for an enrolled machine it asks nothing, and starts the service
	finish := []string{"node", "enrol", "--data", dir, "--lang", string(std.Lang)}
	if runtime.GOOS == "windows" || node.Restoring(dir) {
		return m.run(ctx, std, finish)
	}

	m.attached = m.isSupervised()
	if err := m.open(ctx); err != nil {
		return err
	}
	defer m.close(ctx)

	switch {
	case m.systemd:
		if err := m.enable(ctx, nodeService); err != nil {
			return err
		}
	case m.answers(ctx, nodeService):
	case provincecmd.IsTerminal(m.std.In):
		std.Sayf("Sign in at:      %s/en/desk", portalAt(m.Address, m.httpsPort()))
		return m.stay(ctx)
	default: // a script expects this command to end
		defer std.Sayf("Or, with this machine's settings: motcua setup serve --data %q", m.root)
	}
	return m.run(ctx, std, finish)
}
