//go:build e2e && long

package main

import (
	"bufio"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"motcua/cmd/tools/winetest"
)

// TestTheTourUnderEmulation starts the Windows program as the README says, and does the six things in a browser.
func TestTheTourUnderEmulation(t *testing.T) {
	dir := shortTemp(t)
	winetest.Fit(t, windowsProgram(t), filepath.Join(dir, "motcua.exe"))
	winetest.Start(t, dir)
	demo := winetest.Command(dir, "wine motcua.exe demo --tour --port "+itoa(freePorts(t))+" 2>&1")
	out, err := demo.StdoutPipe()
	noError(t, err)
	noError(t, demo.Start())
	defer demo.Process.Kill()
	visitTour(t, nil, addressIn(t, out), []tourStep{
		{"follow", visitor.follows}, {"accept", visitor.accepts}, {"sign", visitor.signs}, {"cut", visitor.cutsTheLine},
		{"week", visitor.letsAWeekPass}, {"pension", visitor.offersAPension},
	})

	noError(t, demo.Process.Signal(os.Interrupt)) // Wine makes a Ctrl-C of it
	noError(t, demo.Wait())
}

// windowsProgram builds the program, unless MOTCUA_WINDOWS names it.
func windowsProgram(t *testing.T) string {
	if path := os.Getenv("MOTCUA_WINDOWS"); path != "" {
		return path
	}
	path := filepath.Join(t.TempDir(), "motcua.exe")
	build := exec.Command("../../deploy/build", path)
	build.Env = append(os.Environ(), "GOOS=windows", "GOARCH=amd64")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("build for Windows: %v\n%s", err, out)
	}
	return path
}

// addressIn reads what the tour prints, up to the address of its page.
func addressIn(t *testing.T, out io.Reader) string {
	for lines := bufio.NewScanner(out); lines.Scan(); {
		line := strings.TrimSpace(lines.Text())
		t.Log(line)
		if strings.HasPrefix(line, "http://") {
			return line
		}
	}
	t.Fatal("the tour has ended before it was ready")
	return ""
}
