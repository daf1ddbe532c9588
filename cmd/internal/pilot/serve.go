package pilot

import (
	"context"
	"maps"
	"slices"

	"motcua/cmd/internal/cli"
	node "motcua/node/server"
)

func serveCommand(run Runner) *cli.Command {
	c := cli.New("setup serve", "", "run the servers that setup or join has made, on a machine without systemd",
		"motcua setup serve --data /srv/motcua")
	var f machineFlags
	c.Flags.StringVar(&f.root, "data", "", "`folder` that setup or join was given")
	c.Language("vi")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		m, err := f.machine(ctx, std, run)
		if err != nil {
			return err
		}
		if m.Address == "" || len(m.servers()) == 0 {
			return cli.Errorf("%s has no servers: run motcua setup or motcua join first", m.root)
		}
		if err := m.open(ctx); err != nil {
			return err
		}
		defer m.close(ctx)
		return m.stay(ctx)
	}
	return c
}

// servers are those that this machine has.
func (m *machine) servers() (all []string) {
	if m.hasGenesis() {
		all = append(all, directoryService)
	}
	if exists(m.folder(hostService)) {
		all = append(all, hostService)
	}
	if all == nil && exists(m.file(machineFile).Path) && node.Enrolled(m.folder(nodeService)) == nil {
		all = append(all, nodeService)
	}
	return all
}

func (m *machine) answers(ctx context.Context, server string) bool {
	return m.ping(ctx, server) == nil
}

func (m *machine) ping(ctx context.Context, server string) error {
	if server == hostService {
		return get(ctx, m.folder(server), "/hosted", nil)
	}
	return get(ctx, m.folder(server), "/status", nil)
}

// start has a server run, and waits until it answers.
func (m *machine) start(ctx context.Context, server string) error {
	var err error
	switch {
	case m.systemd:
		err = m.enable(ctx, server)
	case m.attached:
		err = m.awaitSupervisor(ctx)
	case m.children[server] == nil:
		err = m.spawn(server)
	}
	if err != nil {
		return err
	}

	ctx, stop := m.whileServing(ctx, server)
	defer stop()
	return await(ctx, patience, func() error { return m.ping(ctx, server) })
}

func (m *machine) serveLine(server string) []string {
	line := []string{server, "serve", "--until-eof", "--data", m.folder(server)}
	if server == directoryService && m.Announce {
		line = append(line, "--addr", m.directoryAddr())
	}
	if server != directoryService && m.Proxies != "" {
		line = append(line, "--trusted-proxies", m.Proxies)
	}

	port, redirect := m.Port+2, ""
	if m.Port == 0 {
		port, redirect = usualPort+1, m.listen(80)
	}
	switch server {
	case directoryService:
		return append(line, "--listen", m.listen(m.directoryPort()), "--https", "", "--backups", m.dailyFolder())
	case nodeService:
		port = m.directoryPort()
		line = append(line, "--http", "127.0.0.1:0")
	}
	return append(line, "--listen", m.listen(port), "--https", m.listen(m.httpsPort()), "--redirect", redirect)
}

// stay starts all servers of the machine. Unless systemd or another command has them, it runs them until ctx ends.
func (m *machine) stay(ctx context.Context) error {
	if m.attached {
		return nil
	}

	for _, server := range m.servers() {
		err := m.start(ctx, server)
		if err != nil && (m.systemd || ctx.Err() != nil) {
			return err
		}
	}
	if m.systemd {
		m.std.Sayf("The services run, and start with the machine.")
		return nil
	}
	return m.supervise(ctx)
}

// close stops the children, the directory last, and frees the machine.
func (m *machine) close(ctx context.Context) {
	cli.ExtendGrace(ctx)
	for _, server := range slices.Backward(slices.Sorted(maps.Keys(m.children))) {
		m.children[server].stop()
	}
	m.lock.Close()
}
