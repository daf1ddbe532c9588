//go:build e2e && linux

package main

import (
	"context"
	"fmt"
	"maps"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/node/testkit/mock/mailbox"
)

// changing is setup, run again.
func (p *plainPilot) changing(flags ...string) []string {
	return append([]string{"setup", "--lang", "en", "--data", p.root}, flags...)
}

// awaitRedirect asks the pilot at 127.0.0.2, whatever the name is.
func (p *plainPilot) awaitRedirect(from, want string) {
	p.t.Helper()
	way := p.httpClient().Transport.(*http.Transport)
	way.DialContext = func(ctx context.Context, network, addr string) (net.Conn, error) {
		_, port, _ := net.SplitHostPort(addr)
		return new(net.Dialer).DialContext(ctx, network, "127.0.0.2:"+port)
	}

	eventually(p.t, func() error {
		if got, err := redirectOf(way, from); got != want {
			return fmt.Errorf("%s leads to %q, want %q: %v", from, got, want, err)
		}
		return nil
	})
}

func (p *plainPilot) kitFiles() map[string]string {
	names, _ := filepath.Glob(p.kit + "/*.*")
	files := map[string]string{}
	for _, name := range names {
		b, err := os.ReadFile(name)
		noError(p.t, err)
		files[name] = string(b)
	}
	return files
}

func (p *plainPilot) mailsTo(address string) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	noError(p.t, err)
	p.t.Cleanup(func() { l.Close() })
	box := new(mailbox.Box)
	go box.Serve(l)

	fine(p.t, "settings", "set", "--data", p.directoryData(), "--author", "Hoa", "--decision", "1",
		"--mail", "smtp://"+l.Addr().String(), "--from", "{office}@example.vn")
	awaitWords(p.t, "go to "+address, "doctor", "--data", p.root, "--mail-to", address)
}

func TestTheFirstDaysKitRestoresTheLastDaysPilot(t *testing.T) {
	t.Parallel()
	p := newPilot(t, nhaTrang)
	p.servePatiently(p.settingUp("--address", "127.0.0.2")...)
	firstDay := p.kitFiles()

	// The backups move to a bucket, and on to a disk. Neither former target learns what follows.
	_, store := startS3(t, freePorts(t))
	keys := writeText(t, p.dir, "keys", storeID+"\n"+storeSecret+"\n")
	last := p.dir + "/last"
	leave := func(said string) {
		fine(t, "guardian", "store", "--data", p.directoryData(), "--author", "Hoa", "--decision", "1", "--unchecked",
			"--remove", firstMatch(t, `--remove (\S+)`, said))
	}
	leave(p.output(p.changing("--backups", store+"/backups/pilot", "--keys", keys)...))
	leave(p.output(p.changing("--backups", last)...))
	noError(t, os.Remove(keys))

	said := p.output(p.changing("--domain", "motcua.internal:8443", "--trusted-proxies", "127.0.0.9")...)
	named := firstMatch(t, `Sign in at: +(\S+)/en/desk`, said)
	if strings.Contains(said, "quantri") || strings.Contains(said, p.kit) {
		t.Errorf("a change prints the first day's login or kit:\n%s", said)
	}
	p.appoint(nhaTrang, "desk", "Bùi Lan", "lan")
	p.mailsTo("it@example.vn")
	ran(t, "doctor", "--data", p.root, "--accept", "one-machine", "--by", "Hoa", "--reason", "pilot")

	p.stop(os.Interrupt)
	noError(t, os.RemoveAll(p.root), os.Rename(last, last+".away"))
	restore := []string{"restore", "--data", p.root, p.kit}
	refused(t, "later backups went to "+last, restore...)
	noError(t, os.Rename(last+".away", last))

	said = p.serve(restore...)
	firstMatch(t, "from "+last, said)
	fine(t, "account", "show", "--data", p.directoryData(), "lan")
	p.awaitRedirect("https://127.0.0.2:"+itoa(p.base+1)+"/vi/track", named+"/vi/track")
	_, said = ran(t, "doctor", "--data", p.root)
	firstMatch(t, "(?s)accepted by Hoa.*go to it@example.vn", said)

	settings, err := os.ReadFile(p.root + "/setup/machine.json")
	noError(t, err)
	firstMatch(t, `(?s)/last".*"127.0.0.9".*8443`, string(settings))
	if !maps.Equal(p.kitFiles(), firstDay) {
		t.Error("the kit has changed")
	}
}
