//go:build e2e

package ocr

import (
	"os/exec"
	"testing"

	"golang.org/x/sys/unix"
)

func TestTheRecogniserRunsOnlyWhileNothingElseWould(t *testing.T) {
	cmd := exec.Command("cat")
	in, _ := cmd.StdinPipe()
	if err := startIdle(cmd); err != nil {
		t.Fatal(err)
	}
	defer cmd.Wait()
	defer in.Close()
	if got, err := unix.SchedGetAttr(cmd.Process.Pid, 0); err != nil || got.Policy != unix.SCHED_IDLE {
		t.Errorf("%+v, %v", got, err)
	}
}
