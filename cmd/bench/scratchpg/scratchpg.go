// Package scratchpg runs a temporary PostgreSQL: it starts this machine's server with an empty database, for
// benchmarks and tests. The server listens on loopback only, and requires a password.
package scratchpg

import (
	"bufio"
	"cmp"
	"crypto/rand"
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
)

// ErrMissing means that this machine has no PostgreSQL server.
var ErrMissing = errors.New("no PostgreSQL server is installed: initdb is neither on the PATH nor in " + debianPlace)

const debianPlace = "/usr/lib/postgresql"

// Server is a running PostgreSQL.
type Server struct {
	URL      string // of its database, with user and password
	Password string

	dir     string
	process *exec.Cmd
}

// Start makes a database in a folder of its own below dir, "" for that of temporary files, and serves it. Settings are
// written "name=value". Close the server.
func Start(dir string, settings ...string) (*Server, error) {
	found, _ := filepath.Glob(debianPlace + "/*/bin/initdb")
	onPath, _ := exec.LookPath("initdb")
	initdb := cmp.Or(append([]string{onPath}, found...)...)
	if initdb == "" {
		return nil, ErrMissing
	}
	dir, err := os.MkdirTemp(dir, "motcua-pg-")
	if err != nil {
		return nil, fmt.Errorf("start PostgreSQL: %w", err)
	}
	s := &Server{Password: rand.Text(), dir: dir}
	if err = s.create(initdb); err == nil {
		err = s.serve(filepath.Join(filepath.Dir(initdb), "postgres"), settings)
	}
	if err != nil {
		return nil, errors.Join(fmt.Errorf("start PostgreSQL: %w", err), s.Close())
	}
	return s, nil
}

func (s *Server) command(program string, args ...string) (*exec.Cmd, error) {
	cmd := exec.Command(program, append(args, "-D", "data")...)
	cmd.Dir = s.dir
	return cmd, dropRoot(cmd)
}

func (s *Server) create(initdb string) error {
	if err := os.WriteFile(filepath.Join(s.dir, "password"), []byte(s.Password), 0o644); err != nil {
		return err
	}
	cmd, err := s.command(initdb, "-N", "-U", "motcua", "-A", "scram-sha-256", "--pwfile=password", "-EUTF8",
		"--no-locale")
	if err != nil {
		return err
	}
	switch said, err := cmd.CombinedOutput(); {
	case errors.Is(err, os.ErrPermission):
		return fmt.Errorf("%w; started by root it runs as nobody, who must be able to enter %s", err, s.dir)
	case err != nil:
		return fmt.Errorf("%w: %s", err, said)
	}
	return nil
}

func (s *Server) serve(postgres string, settings []string) error {
	free, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	addr := free.Addr().(*net.TCPAddr)
	s.URL = fmt.Sprintf("postgres://motcua:%s@%s/postgres", s.Password, addr)
	args := []string{"-h", "127.0.0.1", "-k", "", "-p", strconv.Itoa(addr.Port)}
	for _, setting := range settings {
		args = append(args, "-c", setting)
	}
	cmd, err := s.command(postgres, args...)
	if err = errors.Join(err, free.Close()); err != nil {
		return err
	}
	log, err := cmd.StderrPipe()
	if err == nil {
		err = cmd.Start()
	}
	if err != nil {
		return err
	}
	s.process = cmd
	return awaitReady(log)
}

func awaitReady(log io.Reader) error {
	said := ""
	for lines := bufio.NewScanner(log); !strings.Contains(said, "ready to accept"); said += lines.Text() + "\n" {
		if !lines.Scan() {
			return errors.New(said)
		}
	}
	go io.Copy(io.Discard, log)
	return nil
}

// Close stops the server and removes its data.
func (s *Server) Close() error {
	if s.process != nil {
		if s.process.Process.Signal(os.Interrupt) != nil {
			_ = s.process.Process.Kill() // Windows has no signals
		}
		_ = s.process.Wait() // the data go, however it ended
	}
	return os.RemoveAll(s.dir)
}
