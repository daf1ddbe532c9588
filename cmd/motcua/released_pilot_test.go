//go:build e2e && linux

package main

import (
	"crypto/sha256"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"testing"

	"motcua/crypto/testenv"
)

// restoreReleasedPilot checks a ward's records in the data folder that a release wrote. Then it restores the release's
// pilot from its kit and backups, and checks them there. The check gets the folder with the release's documents.
//
// Such a pilot knows its backups as /proc/self/cwd/backups, and serves on the ports that it was set up with.
func restoreReleasedPilot(t *testing.T, commit, ward string, hasRecords func(a apiReader, dir string)) *plainPilot {
	p := newPilot(t)
	testenv.Unpack(t, commit+"-pilot.tar.zst", p.dir)
	testenv.Unpack(t, commit+"-papers.tar.zst", p.dir)

	t.Run("the ward's folder", func(t *testing.T) {
		data := filepath.Join(p.dir, "data/host", ward)
		addr := "127.0.0.1:" + itoa(p.base)
		background(t, "node", "serve", "--data", data, "--listen", addr, "--http", addr)

		hasRecords(newAPIReader(t, data, http.DefaultClient, "http://"+addr), p.dir)
		fine(t, "node", "audit", "--data", data)
	})

	p.servePatiently(p.restoring()...)
	hasRecords(p.apiOf(ward), p.dir)
	firstMatch(t, "Nguyễn Thị Hoa", p.output("account", "show", "--data", p.directoryData(), "quantri"))
	return p
}

// apiOf reads an office's API with a key that it makes.
func (p *plainPilot) apiOf(office string) apiReader {
	p.t.Helper()
	return newAPIReader(p.t, p.nodeData(office), p.httpClient(), p.portalOf(office))
}

// signedIn signs in on a page of an office.
func (p *plainPilot) signedIn(office, page, login, password string) *formFiller {
	b := newFormFiller(p.t, "")
	b.portal = p.portalOf(office)
	b.client.Transport = p.httpClient().Transport
	return b.get(page).fill("/sign-in", "login", login, "password", password)
}

// servesFile waits for a file with a SHA-256 sum: a restored node fetches its files while it serves.
func (a apiReader) servesFile(path, want string) {
	a.t.Helper()
	eventually(a.t, func() error {
		if got := fmt.Sprintf("%x", sha256.Sum256(a.get(path))); got != want {
			return fmt.Errorf("SHA-256 of %s = %s, want %s", path, got, want)
		}
		return nil
	})
}

// servesCopy waits for the bytes of a local file.
func (a apiReader) servesCopy(path, original string) {
	a.t.Helper()
	want, err := os.ReadFile(original)
	noError(a.t, err)
	a.servesFile(path, fmt.Sprintf("%x", sha256.Sum256(want)))
}
