package system

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/sys/windows"
	"golang.org/x/sys/windows/svc"
	"golang.org/x/sys/windows/svc/mgr"

	"motcua/directory"
)

const (
	account = `NT SERVICE\` + name // Windows makes it with the service
	maxLog  = 16 << 20
	// asService comes before the arguments of the service, so that the program need not guess who has started it.
	asService = "--as-service"
)

// home is below Program Files: in ProgramData any user could make the folder first.
func home() string { return filepath.Join(os.Getenv("ProgramFiles"), "motcua") }

func installed() string { return filepath.Join(home(), "motcua.exe") }

// NodeFolder is the data folder of the node's service.
func NodeFolder() string { return filepath.Join(home(), "node") }

// Prepare makes NodeFolder, closed to all but the system and its administrators.
func Prepare(ctx context.Context) error {
	if !windows.GetCurrentProcessToken().IsElevated() {
		return errors.New("this needs a terminal that was opened with Run as administrator")
	}
	if self, err := os.Executable(); err != nil || !strings.EqualFold(self, installed()) {
		return fmt.Errorf("copy the program to %s, and run that", installed())
	}
	if err := os.MkdirAll(NodeFolder(), 0o700); err != nil {
		return err
	}
	const system, administrators = "*S-1-5-18:(OI)(CI)F", "*S-1-5-32-544:(OI)(CI)F"
	return run(ctx, "icacls", NodeFolder(), "/inheritance:r", "/grant:r", system, administrators)
}

// Start makes the service, opens its ports, and has the node run from now on, also after a power cut.
func Start(ctx context.Context) error {
	s, err := register()
	if err != nil {
		return fmt.Errorf("make the service %s: %w", name, err)
	}
	defer s.Close()
	restart := []mgr.RecoveryAction{{Type: mgr.ServiceRestart, Delay: 2 * time.Second}}
	if err := s.SetRecoveryActions(restart, 3600); err != nil {
		return fmt.Errorf("have the service %s restart after a failure: %w", name, err)
	}
	const allow = "netsh advfirewall firewall add rule name=motcua dir=in action=allow "
	for _, words := range [][]string{
		{"icacls", NodeFolder(), "/grant", account + ":(OI)(CI)M"},
		strings.Fields(allow + "protocol=TCP localport=80,443,8600"),
		strings.Fields(allow + "protocol=UDP localport=8600"),
	} {
		if err := run(ctx, words...); err != nil {
			return err
		}
	}
	if err := s.Start(); err != nil && !errors.Is(err, windows.ERROR_SERVICE_ALREADY_RUNNING) {
		return fmt.Errorf("start the service %s: %w", name, err)
	}
	return nil
}

// register makes the service. One that is there stays as it is: its admin may have added flags.
func register() (*mgr.Service, error) {
	m, err := mgr.Connect()
	if err != nil {
		return nil, err
	}
	defer m.Disconnect()
	if s, err := m.OpenService(name); !errors.Is(err, windows.ERROR_SERVICE_DOES_NOT_EXIST) {
		return s, err
	}
	config := mgr.Config{DisplayName: name, StartType: mgr.StartAutomatic, ServiceStartName: account}
	return m.CreateService(name, installed(), config,
		asService, "node", "serve", "--data", NodeFolder(), "--listen", ":8600", "--https", ":443", "--redirect", ":80")
}

func exitCode(err error) int {
	if e, ok := errors.AsType[*exec.ExitError](err); ok {
		return e.ExitCode()
	}
	return 0
}

func run(ctx context.Context, words ...string) error {
	cmd := exec.CommandContext(ctx, words[0], words[1:]...)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", cmd, err, out)
	}
	return nil
}

// Run calls main with a context that ends when the program is told to stop, and returns its exit code.
// A service writes to the file "log" in NodeFolder.
func Run(main func(context.Context) int) int {
	if len(os.Args) > 1 && os.Args[1] == asService {
		os.Args = slices.Delete(os.Args, 1, 2)
	} else if is, _ := svc.IsWindowsService(); !is {
		ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
		defer stop()
		return main(ctx)
	}
	path := filepath.Join(NodeFolder(), "log")
	if info, err := os.Stat(path); err == nil && info.Size() > maxLog {
		os.Rename(path, path+".old")
	}
	if log, err := os.OpenFile(path, os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600); err == nil {
		os.Stdout, os.Stderr = log, log
	}
	if err := svc.Run(name, handler(main)); err != nil {
		fmt.Fprintln(os.Stderr, "motcua:", err)
		return 1
	}
	return 0
}

type handler func(context.Context) int

// Execute implements svc.Handler.
func (h handler) Execute(_ []string, orders <-chan svc.ChangeRequest, status chan<- svc.Status) (bool, uint32) {
	ctx, stop := context.WithCancel(context.Background())
	defer stop()
	ended := make(chan int)
	go func() { ended <- h(ctx) }()
	status <- svc.Status{State: svc.Running, Accepts: svc.AcceptStop | svc.AcceptShutdown}
	for {
		select {
		case code := <-ended:
			if code != 0 && code != ExitFinal && ctx.Err() == nil {
				os.Exit(code) // Windows restarts a service whose process ends without having reported its stop
			}
			return false, 0
		case order := <-orders:
			if order.Cmd == svc.Interrogate {
				status <- order.CurrentStatus
				continue
			}
			status <- svc.Status{State: svc.StopPending, WaitHint: 30_000}
			stop()
		}
	}
}

// Become has another program serve, as a child that ends with this process.
func Become(ctx context.Context, program string, args []string) error {
	cmd := exec.CommandContext(ctx, program, append(args, "--until-eof")...)
	in, err := cmd.StdinPipe()
	if err != nil {
		return err
	}
	cmd.Stdout, cmd.Stderr, cmd.Cancel = os.Stdout, os.Stderr, in.Close
	if err = cmd.Run(); exitCode(err) == ExitFinal {
		return directory.ErrFinal
	}
	return err
}

// Restart returns an error, after which Windows starts the service again.
func Restart(context.Context, string, []string) error {
	return errors.New("the node has stopped to change its program; its service starts it again")
}
