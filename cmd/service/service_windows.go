package service

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"path/filepath"
	"strings"

	"golang.org/x/sys/windows"
	"golang.org/x/sys/windows/svc"

	"motcua/directory"
)

const (
	account = `NT SERVICE\` + name // Windows makes it with the service
	maxLog  = 16 << 20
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
	verb := "config"
	if run(ctx, "sc", "query", name) != nil {
		verb = "create"
	}
	line := windows.ComposeCommandLine([]string{
		installed(), "node", "serve", "--data", NodeFolder(), "--listen", ":8600",
		"--https", ":443", "--redirect", ":80",
	})
	allow := strings.Fields("netsh advfirewall firewall add rule name=motcua dir=in action=allow")
	for _, words := range [][]string{
		{"sc", verb, name, "binPath=", line, "start=", "auto", "obj=", account},
		{"sc", "failure", name, "reset=", "3600", "actions=", "restart/2000"},
		{"sc", "failureflag", name, "1"},
		{"icacls", NodeFolder(), "/grant", account + ":(OI)(CI)M"},
		append(allow[:len(allow):len(allow)], "protocol=TCP", "localport=80,443,8600"),
		append(allow, "protocol=UDP", "localport=8600"),
	} {
		if err := run(ctx, words...); err != nil {
			return err
		}
	}
	if err := run(ctx, "sc", "start", name); exitCode(err) != int(windows.ERROR_SERVICE_ALREADY_RUNNING) {
		return err
	}
	return nil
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
	if is, _ := svc.IsWindowsService(); !is {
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
			if code == ExitFinal || ctx.Err() != nil { // any code but 0 would start it again
				code = 0
			}
			return code != 0, uint32(code)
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
