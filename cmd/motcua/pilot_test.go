//go:build e2e && linux

package main

import (
	"bufio"
	"crypto/tls"
	"crypto/x509"
	"encoding/json"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"motcua/replication/testrun"
)

// Offices of the built-in province.
const (
	nhaTrang    = "H32.22366" // a ward
	dienKhanh   = "H32.22651" // a commune
	homeAffairs = "H32.04"    // the Department of Home Affairs
)

const pilotAdmin = "Lê Hoa"

// pilotServes is the last thing that setup and join print.
const pilotServes = "The servers stop when"

// pilotPorts has long runs, because the portals of a pilot's further offices lie 400 ports above its first port.
var pilotPorts = portRange{first: 11000, length: 420, runs: 18}

// A plainPilot is a province that the real "motcua setup" makes on one machine, as on the manual's first day.
// It has no mock, no signing token and no entered fee. Every test of setup starts from it.
type plainPilot struct {
	t       *testing.T
	offices []string // codes or names
	base    int      // the first port
	release string   // the program of an earlier release, while that is installed

	dir                string // holds the three folders below, and is the servers' working directory
	root, kit, backups string

	stop    func(os.Signal) // ends the servers, and waits for them
	printed string          // by the command that started them

	onSite map[string]string // the portals of offices with their own machines

	chromium     *browser // nil until the first person comes
	pagesChecked int
}

// newPilot chooses the folders and ports of a pilot. It starts nothing.
func newPilot(t *testing.T, offices ...string) *plainPilot {
	dir := shortTemp(t)
	return &plainPilot{
		t: t, offices: offices, base: pilotPorts.free(t),
		dir: dir, root: dir + "/m", kit: dir + "/kit", backups: dir + "/disk",
	}
}

// startPilot sets a pilot up. It serves until the test ends.
func startPilot(t *testing.T, offices ...string) *plainPilot {
	t.Helper()
	p := newPilot(t, offices...)
	p.servePatiently(p.settingUp()...)
	return p
}

// settingUp is the command of the first day. The flags add to its answers, or replace them.
func (p *plainPilot) settingUp(flags ...string) []string {
	return append([]string{
		"setup", "--lang", "en", "--data", p.root, "--port", itoa(p.base), "--kit", p.kit,
		"--offices", strings.Join(p.offices, ", "), "--admin", pilotAdmin,
		"--address", "127.0.0.1", "--backups", p.backups,
	}, flags...)
}

// restarting is the command that starts a stopped pilot.
func (p *plainPilot) restarting() []string {
	return []string{"setup", "serve", "--lang", "en", "--data", p.root}
}

// restoring is the command that brings a lost pilot back.
func (p *plainPilot) restoring(flags ...string) []string {
	return append([]string{"setup", "--lang", "en", "--data", p.root, "--restore", p.kit}, flags...)
}

// joining is the command for another machine.
func (p *plainPilot) joining(folder string, args ...string) []string {
	return append([]string{"join", "--lang", "en", "--data", p.dir + "/" + folder, "--port", itoa(p.base)}, args...)
}

// serve runs a command that ends by serving the pilot, and returns what it has printed until then.
func (p *plainPilot) serve(line ...string) (printed string) {
	p.t.Helper()
	p.printed, p.stop = p.runUntil(pilotServes, line...)
	return p.printed
}

// servePatiently is serve for a busy machine. It repeats a command that has timed out, as the command advises.
func (p *plainPilot) servePatiently(line ...string) {
	p.t.Helper()
	const attempts = 3
	for range attempts {
		p.printed, p.stop = p.launch(pilotServes, line...)
		if strings.Contains(p.printed, pilotServes) {
			return
		}

		p.stop(os.Interrupt)
		p.t.Log(p.printed)
		if !strings.Contains(p.printed, "try again") {
			break
		}
	}
	p.t.Fatal("the pilot does not start")
}

// runUntil starts the program, and returns when it has printed some words.
func (p *plainPilot) runUntil(words string, line ...string) (printed string, stop func(os.Signal)) {
	p.t.Helper()
	printed, stop = p.launch(words, line...)
	if !strings.Contains(printed, words) {
		p.t.Fatalf("it has ended before %q:\n%s", words, printed)
	}
	return printed, stop
}

// launch is runUntil for a program that may end before it prints the words.
func (p *plainPilot) launch(words string, line ...string) (printed string, stop func(os.Signal)) {
	p.t.Helper()
	cmd := exec.Command(p.installed(), line...)
	cmd.Dir = p.dir
	out, err := cmd.StdoutPipe()
	noError(p.t, err)
	cmd.Stderr = cmd.Stdout
	noError(p.t, cmd.Start())

	stop = func(s os.Signal) {
		cmd.Process.Signal(s)
		cmd.Wait()
	}
	p.t.Cleanup(func() { stop(os.Interrupt) })

	lines := bufio.NewScanner(out)
	for !strings.Contains(printed, words) && lines.Scan() {
		printed += lines.Text() + "\n"
	}
	return printed, stop
}

// installed returns the program of the pilot's machine.
func (p *plainPilot) installed() string {
	if p.release != "" {
		return p.release
	}
	return testrun.Motcua(p.t)
}

// These are the data folders of the pilot's servers.
func (p *plainPilot) directoryData() string         { return filepath.Join(p.root, "directory") }
func (p *plainPilot) hostData() string              { return filepath.Join(p.root, "host") }
func (p *plainPilot) nodeData(office string) string { return filepath.Join(p.hostData(), office) }

// authority is the certificate that the manual has people install on each PC.
func (p *plainPilot) authority() string { return filepath.Join(p.kit, "authority.crt") }

// httpClient trusts only the pilot's authority.
func (p *plainPilot) httpClient() *http.Client {
	p.t.Helper()
	root, err := os.ReadFile(p.authority())
	noError(p.t, err)

	trust := &tls.Config{RootCAs: x509.NewCertPool()}
	trust.RootCAs.AppendCertsFromPEM(root)
	return &http.Client{Transport: &http.Transport{TLSClientConfig: trust, DisableKeepAlives: true}}
}

// portalOf returns the address of an office's pages, once they answer.
func (p *plainPilot) portalOf(office string) string {
	p.t.Helper()
	if portal := p.onSite[office]; portal != "" {
		return portal
	}

	var status struct {
		Offices []struct{ Office, Portal string }
	}
	noError(p.t, json.Unmarshal([]byte(p.output("host", "status", "--json", "--data", p.hostData())), &status))

	for _, o := range status.Offices {
		if o.Office == office {
			p.awaitPortal(o.Portal)
			return o.Portal
		}
	}
	p.t.Fatalf("the pilot has no office %s", office)
	return ""
}

// awaitPortal waits until a portal answers with a certificate of the pilot's authority.
func (p *plainPilot) awaitPortal(portal string) {
	p.t.Helper()
	client := p.httpClient()
	eventually(p.t, func() error {
		answer, err := client.Head(portal + "/vi/")
		if err == nil && answer.StatusCode != http.StatusOK {
			return fmt.Errorf("%s answers %s", portal, answer.Status)
		}
		return err
	})
}

// appoint adds an officer's account at the server's shell, and returns its first password.
func (p *plainPilot) appoint(office, roles, name, login string) (password string) {
	p.t.Helper()
	out := p.output("account", "add", "--data", p.directoryData(), "--office", office, "--role", roles,
		"--name", name, login)
	return strings.Fields(out)[0]
}

// recordsAgree fails unless the self-audit of each office finds no difference.
func (p *plainPilot) recordsAgree(offices ...string) {
	p.t.Helper()
	for _, office := range offices {
		firstMatch(p.t, "The records agree", p.output("node", "audit", "--lang", "en", "--data", p.nodeData(office)))
	}
}

// output runs a command that must succeed, and returns its standard output.
func (p *plainPilot) output(line ...string) string {
	p.t.Helper()
	return outputOf(p.t, p.installed(), line...)
}

// firstMatch returns the last group of a pattern's first match, or the whole match if the pattern has no group.
func firstMatch(t *testing.T, pattern, text string) string {
	t.Helper()
	m := regexp.MustCompile(pattern).FindStringSubmatch(text)
	if m == nil {
		t.Fatalf("no %s in:\n%s", pattern, text)
	}
	return m[len(m)-1]
}
