//go:build e2e

package main

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// startTour runs the tour until it has printed a phrase. It returns what was printed, and the rest of the output.
func startTour(t *testing.T, dir string, port int, phrase string) (*exec.Cmd, string, io.Reader) {
	t.Helper()
	cmd := program(t, "demo", "--tour", "--data", dir, "--port", itoa(port))
	out, err := cmd.StdoutPipe()
	noError(t, err)
	cmd.Stderr = cmd.Stdout
	noError(t, cmd.Start())
	t.Cleanup(func() { cmd.Process.Kill() })

	said := readUntil(t, out, phrase)
	if !strings.Contains(said, phrase) {
		t.Fatalf("the tour never said %q:\n%s", phrase, said)
	}
	return cmd, said, out
}

func TestTheTourStartsAndStops(t *testing.T) {
	t.Setenv("TMPDIR", shortTemp(t)) // other terminals find only this demo
	port := freePorts(t)
	tour, _, rest := startTour(t, shortTemp(t), port, "is ready")

	b := newBrowser(t)
	b.open("http://127.0.0.1:" + itoa(port+7))
	b.open(b.eval(`document.getElementById('portal-dien-khanh').origin`) + "/en")
	b.sees("Diên Khánh")

	noError(t, tour.Process.Signal(os.Interrupt))
	last, _ := io.ReadAll(rest)
	if err := tour.Wait(); err != nil {
		t.Errorf("after Ctrl-C: %v\n%s", err, last)
	}
}

func TestATourIsEndedWhileItStarts(t *testing.T) {
	t.Setenv("TMPDIR", shortTemp(t)) // other terminals find only this demo
	dir, port := shortTemp(t), freePorts(t)
	fails := func(phrase string, line ...string) {
		t.Helper()
		if code, out := ran(t, line...); code != 1 || !strings.Contains(out, phrase) {
			t.Errorf("%v: exit %d, want 1 and %q\n%s", line, code, phrase, out)
		}
	}

	killed, said, _ := startTour(t, dir, port, "Working through")
	first, _, _ := strings.Cut(said, "\n")
	if !strings.HasSuffix(first, " http://127.0.0.1:"+itoa(port+7)) {
		t.Errorf("first line = %q, want the address of the page", first)
	}
	if strings.Contains(said, "ready") || strings.Contains(said, "localhost") {
		t.Errorf("a script takes this for a tour that is ready:\n%s", said)
	}
	fails("still starting", "demo", "status", "--json")
	fails("still starting", "demo", "cut", "--data", dir, "dien-khanh")
	fails("a demo is running in it", "demo", "--tour", "--data", dir, "--port", itoa(port))
	_, second := ran(t, "demo", "--tour", "--data", shortTemp(t), "--port", itoa(port))
	if !strings.Contains(second, "addresses in use") || strings.Contains(second, "http://") {
		t.Errorf("a second tour on the same ports must refuse, and name no page:\n%s", second)
	}
	noError(t, killed.Process.Kill())
	killed.Wait()

	// The half-made folder is emptied only if it holds nothing else.
	notes := filepath.Join(dir, "notes.txt")
	noError(t, os.WriteFile(notes, nil, 0o600))
	fails("it holds other files", "demo", "--tour", "--data", dir, "--port", itoa(port))
	noError(t, os.Remove(notes))

	interrupted, _, rest := startTour(t, dir, port, "Working through")
	noError(t, interrupted.Process.Signal(os.Interrupt))
	last, _ := io.ReadAll(rest)
	interrupted.Wait()
	if !strings.Contains(string(last), "interrupted before it was ready") {
		t.Errorf("after Ctrl-C: %s", last)
	}
	if left, _ := os.ReadDir(dir); len(left) > 0 {
		t.Errorf("after Ctrl-C the folder holds %v", left)
	}
}
