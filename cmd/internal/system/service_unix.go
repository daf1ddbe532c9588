//go:build unix

package system

import (
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
)

// NodeFolder is the data folder of the node's service.
func NodeFolder() string { return "/var/lib/motcua/node" }

// Prepare checks that this user can fill NodeFolder.
func Prepare(context.Context) error {
	const write = 2
	if os.Geteuid() != 0 && syscall.Access("/var/lib/motcua", write) != nil {
		return errors.New("this needs root: type it again with sudo in front, or name a folder with --data")
	}
	return nil
}

// Start has the node run from now on, also after a power cut.
func Start(ctx context.Context) error {
	_, err := os.Stat("/run/systemd/system")
	if err != nil || exec.CommandContext(ctx, "systemctl", "cat", name).Run() != nil {
		return ErrNoManager
	}
	enable := exec.CommandContext(ctx, "systemctl", "enable", "--now", name, "motcua-doctor@node.timer")
	if out, err := enable.CombinedOutput(); err != nil {
		return fmt.Errorf("%s: %w: %s", enable, err, out)
	}
	return nil
}

// Run calls main with a context that ends when the program is told to stop, and returns its exit code.
func Run(main func(context.Context) int) int {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	defer stop()
	return main(ctx)
}

// Become goes on as another program, in the same process. It returns only where that fails.
func Become(_ context.Context, program string, args []string) error {
	return fmt.Errorf("run %s: %w", program, syscall.Exec(program, append([]string{program}, args...), os.Environ()))
}

// Restart begins again as the installed program.
func Restart(ctx context.Context, program string, args []string) error {
	return Become(ctx, program, args)
}
