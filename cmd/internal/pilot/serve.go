package pilot

import (
	"context"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"

	"motcua/cmd/internal/cli"
)

// child is a server that this command runs.
type child struct {
	server string
	input  io.Closer // the server stops when this closes, also if the command is killed
	ended  chan struct{}
}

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
	if slices.ContainsFunc(m.children, func(c *child) bool { return c.server == server }) {
		return nil
	}
	begin := m.spawn
	if m.systemd {
		begin = m.enable
	}
	if err := begin(ctx, server); err != nil {
		return err
	}
	ctx, stop := m.whileServing(ctx)
	defer stop()
	return await(ctx, patience, func() error { return m.ping(ctx, server) })
}

func (m *machine) serveLine(server string) []string {
	line := []string{server, "serve", "--until-eof", "--data", m.folder(server)}
	switch {
	case server == directoryService:
		return append(line, "--listen", m.listen(m.directoryPort()), "--https", "", "--backups", m.dailyFolder())
	case m.Port == 0:
		return append(line, "--listen", m.listen(usualPort+1), "--https", m.listen(443), "--redirect", m.listen(80))
	}
	return append(line, "--listen", m.listen(m.Port+2), "--https", m.listen(m.httpsPort()), "--redirect", "")
}

func (m *machine) logOf(server string) string { return filepath.Join(m.root, server+".log") }

func (m *machine) spawn(_ context.Context, server string) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	log, err := os.OpenFile(m.logOf(server), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600)
	if err != nil {
		return err
	}
	defer log.Close()
	cmd := exec.Command(program, m.serveLine(server)...)
	cmd.Stderr = log
	cmd.ExtraFiles = []*os.File{m.lock} // so that the next command waits until this server has stopped
	input, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}
	c := &child{server: server, input: input, ended: make(chan struct{})}
	m.children = append(m.children, c)
	go func() {
		cmd.Wait() // its log says why
		close(c.ended)
	}()
	return nil
}

// whileServing returns a context that also ends when a child does.
func (m *machine) whileServing(ctx context.Context) (_ context.Context, stop func()) {
	ctx, cancel := context.WithCancelCause(ctx)
	for _, c := range m.children {
		go func() {
			select {
			case <-c.ended:
				cancel(cli.Errorf("a server has ended: %s says why", m.logOf(c.server)))
			case <-ctx.Done():
			}
		}()
	}
	return ctx, func() { cancel(nil) }
}

// stay starts all servers of the machine. Unless systemd has them, it runs them until ctx or one of them ends.
func (m *machine) stay(ctx context.Context) error {
	for _, server := range m.servers() {
		if err := m.start(ctx, server); err != nil {
			return err
		}
	}
	std := m.std
	if m.systemd {
		std.Lang.Sayf(std.Out, "The services run, and start with the machine.")
		return nil
	}
	std.Lang.Sayf(std.Out,
		"The servers stop when this command does. At each boot, run: motcua setup serve --data %q", m.root)
	serving, stop := m.whileServing(ctx)
	defer stop()
	<-serving.Done()
	if ctx.Err() != nil {
		return nil
	}
	return context.Cause(serving)
}

// close stops the children, the last one first, and frees the machine.
func (m *machine) close(ctx context.Context) {
	cli.ExtendGrace(ctx)
	for _, c := range slices.Backward(m.children) {
		c.input.Close()
		<-c.ended
	}
	m.lock.Close()
}
