package pilot

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/system"
	"motcua/replication/job"
	"motcua/replication/storage/disk"
)

const (
	runningFile  = "running.json"
	servingLock  = "serving"  // held by the command that supervises the servers
	changingLock = "changing" // held by a setup that runs beside it
	// steadyTime is for how long a server must have run for its earlier failures to be forgotten.
	steadyTime = 5 * time.Minute
)

var restartWait = job.Backoff{First: time.Second, Max: time.Minute}

// child is a server that this command runs.
type child struct {
	cmd     *exec.Cmd
	input   io.Closer // the server stops when this closes, also if the command is killed
	ended   context.Context
	started time.Time

	failures int       // in a row
	due      time.Time // of its next start; zero until its end is noticed
}

func (c *child) stop() {
	c.input.Close()
	<-c.ended.Done()
}

// isFinal tells whether the server has ended, and no restart can help.
func (c *child) isFinal() bool {
	return c.ended.Err() != nil && c.cmd.ProcessState.ExitCode() == system.ExitFinal
}

func (m *machine) logOf(server string) string { return filepath.Join(m.root, server+".log") }

func (m *machine) endOf(server string) error {
	return cli.Errorf("a server has ended: %s says why", m.logOf(server))
}

func (m *machine) spawn(server string) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}

	cmd := exec.Command(program, m.serveLine(server)...)
	cmd.Stderr = os.Stderr // where the disk has no room for a log
	if log, err := os.OpenFile(m.logOf(server), os.O_WRONLY|os.O_CREATE|os.O_APPEND, 0o600); err == nil {
		defer log.Close()
		cmd.Stderr = log
	}
	cmd.ExtraFiles = []*os.File{m.lock} // so that the next command waits until this server has stopped
	input, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	if err := cmd.Start(); err != nil {
		return err
	}

	ended, end := context.WithCancel(context.Background())
	go func() {
		cmd.Wait() // its log says why
		end()
	}()
	m.children[server] = &child{cmd: cmd, input: input, ended: ended, started: time.Now()}
	return nil
}

// whileServing returns a context that also ends when a child does.
func (m *machine) whileServing(ctx context.Context, server string) (_ context.Context, stop func()) {
	ctx, cancel := context.WithCancelCause(ctx)
	if c := m.children[server]; c != nil {
		context.AfterFunc(c.ended, func() { cancel(m.endOf(server)) })
	}
	return ctx, func() { cancel(nil) }
}

// supervise keeps the servers running as machine.json says, until ctx ends or none of them can run.
func (m *machine) supervise(ctx context.Context) (failed error) {
	if lock, err := disk.Lock(m.lockFolder(servingLock)); err == nil { // a full disk may have no room for it
		defer lock.Close()
	}
	m.std.Sayf("The servers stop when this command does. At each boot, run: motcua setup serve --data %q", m.root)

	ctx, stop := context.WithCancel(ctx)
	defer stop()
	servers := m.servers()
	mayRun := func(server string) bool { return m.children[server] == nil || !m.children[server].isFinal() }
	log := cli.NewLog(m.std.Err, slog.LevelWarn)
	job.Run(ctx, log, job.Every("setup/servers", time.Second, func(context.Context) error {
		var stored machineSettings
		if m.load(machineFile, &stored) == nil && stored.Address != "" {
			m.machineSettings = stored
		}

		var err error
		for _, server := range servers {
			err = errors.Join(err, m.keepRunning(server))
		}
		if !slices.ContainsFunc(servers, mayRun) {
			failed = m.endOf(servers[0])
			stop()
		}
		saveChanged(m.file(runningFile), m.machineSettings) // the next pass tries again
		return err
	}))
	return failed
}

// keepRunning starts a server again whose settings have changed, or that has ended and has waited long enough.
func (m *machine) keepRunning(server string) error {
	c := m.children[server]
	switch {
	case c == nil:
		return m.spawn(server)
	case !slices.Equal(c.cmd.Args[1:], m.serveLine(server)):
		c.stop()
		return m.spawn(server)
	case c.ended.Err() == nil:
	case c.due.IsZero():
		if time.Since(c.started) > steadyTime {
			c.failures = 0
		}
		c.failures++
		c.due = time.Now().Add(restartWait.After(c.failures))
		fmt.Fprintln(m.std.Err, m.std.Lang.Translate(m.endOf(server)))
	case !c.isFinal() && time.Now().After(c.due):
		err := m.spawn(server)
		m.children[server].failures = c.failures
		return err
	}
	return nil
}

func (m *machine) lockFolder(name string) string {
	dir := filepath.Join(m.folder(setupFolder), name)
	os.Mkdir(dir, 0o700) // the lock says what is wrong
	return dir
}

// isSupervised tells whether another command runs the servers, and follows machine.json.
func (m *machine) isSupervised() bool {
	lock, err := disk.Lock(m.file(servingLock).Path)
	if err == nil {
		lock.Close()
	}
	return errors.Is(err, disk.ErrInUse)
}

// awaitSupervisor waits until that command has put the settings in force.
func (m *machine) awaitSupervisor(ctx context.Context) error {
	return await(ctx, patience, func() error {
		if !holds(m.file(runningFile), m.machineSettings) {
			return cli.Errorf("another motcua setup or join runs in %s: stop it first", m.root)
		}
		return nil
	})
}
