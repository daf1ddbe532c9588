//go:build e2e

package main

import (
	"os"
	"path/filepath"
	"testing"

	"motcua/node/server/update"
)

// signedRelease makes a key from a recovery key, and with it signs a release whose program has the size of a real one.
func signedRelease(t *testing.T, recovery, number, version string) (dir string) {
	dir, key := t.TempDir(), filepath.Join(t.TempDir(), "release.key")
	noError(t, os.WriteFile(filepath.Join(dir, "VERSION"), []byte(version), 0o600),
		os.WriteFile(filepath.Join(dir, update.Platform+".gz"), make([]byte, 24<<20), 0o600))
	fine(t, "release", "key", "--recovery-key", recovery, "--number", number, "--out", key)
	fine(t, "release", "sign", "--key", key, dir)
	return dir
}

func TestTwoEditorsOfferAndWithdrawWhatTheProvinceHasSigned(t *testing.T) {
	t.Parallel()
	p := newKeptProvince(t)
	root, recovery := terminal{t: t, dir: p.data}, filepath.Join(p.dir, "genesis.recovery")
	first, second := root.appoints("hoa", "editor"), root.appoints("nam", "editor")
	offer := "release offer --first H32.22736 --decision 14/KH --yes --from " + string(comingDay()) + " "
	approve := func(id string) { second.says(0, "", "proposal approve --yes "+id) }

	other := filepath.Join(t.TempDir(), "genesis")
	fine(t, "directory", "found", "--out", other, "--province", "Khánh Hòa", "--prefix", "H32", p.data+"/dir-1.card")
	first.says(1, "not signed with this province's key", offer+signedRelease(t, other+".recovery", "1", "v90.0.0"))

	signed := signedRelease(t, recovery, "2", "v90.0.0")
	first.says(0, "H32.22736", offer+"--dry-run "+signed)
	id := first.proposes(offer + signed)
	root.says(0, "No version is on offer", "release status")
	approve(id)
	awaitWords(t, "v90.0.0 is taken from", p.onNode("node", "update")...)

	approve(first.proposes("release withdraw --decision 15/KH --yes"))
	awaitWords(t, "nothing later is offered", p.onNode("node", "update")...)

	approve(first.proposes(offer + signedRelease(t, recovery, "1", "v91.0.0")))
	awaitWords(t, "which key 2 has replaced", p.onNode("node", "update")...)
	refused(t, "which key 2 has replaced", p.onNode("node", "update", "now")...)
}
