//go:build unix

package scratchpg

import (
	"fmt"
	"os"
	"os/exec"
	"os/user"
	"strconv"
	"syscall"
)

// dropRoot has a command of root run as the user nobody, and gives that user its folder. PostgreSQL refuses root.
func dropRoot(cmd *exec.Cmd) error {
	if os.Geteuid() != 0 {
		return nil
	}
	nobody, err := user.Lookup("nobody")
	if err != nil {
		return fmt.Errorf("it does not run as root: %w", err)
	}
	id, err := strconv.Atoi(nobody.Uid)
	if err != nil {
		return err
	}
	cmd.SysProcAttr = &syscall.SysProcAttr{Credential: &syscall.Credential{Uid: uint32(id), Gid: uint32(id)}}
	return os.Chown(cmd.Dir, id, id)
}
