//go:build e2e

package main

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/dgraph-io/badger/v4"

	"motcua/crypto/testenv"
	"motcua/directory/directorytest"
	"motcua/directory/server"
	"motcua/directory/server/cluster"
)

func (p *provinceIT) restoreAs(name, backup, key string) {
	p.t.Helper()
	p.must("directory", "restore", "--data", p.data(name), "--from", backup, "--recovery-key", key,
		"--name", name, "--addr", p.addr(name))
}

// tableRows are the rows of a stopped server.
func tableRows(t *testing.T, dir string) map[string]string {
	rows := map[string]string{}
	_, err := cluster.Folder{Dir: dir}.Rows(func(k string, v []byte) error { rows[k] = string(v); return nil })
	noError(t, err)
	return rows
}

// clearRows are those of a folder of format 1, read by Badger alone.
func clearRows(t *testing.T, dir string) map[string]string {
	db, err := badger.Open(badger.DefaultOptions(filepath.Join(dir, "tables")).WithReadOnly(true).WithLogger(nil))
	noError(t, err)
	defer db.Close()
	rows, txn := map[string]string{}, db.NewTransaction(false)
	defer txn.Discard()
	it := txn.NewIterator(badger.IteratorOptions{Prefix: []byte("s/")})
	defer it.Close()
	for it.Rewind(); it.Valid(); it.Next() {
		v, err := it.Item().ValueCopy(nil)
		noError(t, err)
		rows[string(it.Item().Key()[2:])] = string(v)
	}
	return rows
}

// TestTheReleasedDirectoryComesUnderAKey with all its rows. It is recovered, backed up and restored by the commands
// and the recovery key of that release, and no account is in clear anywhere on the way.
func TestTheReleasedDirectoryComesUnderAKey(t *testing.T) {
	t.Parallel()
	p := newProvinceIT(t)
	testenv.Unpack(t, "f54de65-demo.tar.zst", p.dir, "data/dir-1", "data/dir-2", "data/recovery-demo")
	p.dir = filepath.Join(p.dir, "data")
	inClear := func() []string { return directorytest.InClear(t, p.dir, "congdan", "mc.dien-an", "$argon2") }
	if found := inClear(); len(found) != 4 {
		t.Fatalf("the release has accounts in the tables and logs of both; found in %v", found)
	}
	before := clearRows(t, p.data("dir-2"))
	if after := tableRows(t, p.data("dir-2")); len(before) == 0 || !maps.Equal(before, after) {
		t.Errorf("the rows differ: %d before, %d after", len(before), len(after))
	}

	data, key, apart := p.data("dir-1"), p.data("recovery-demo/genesis.recovery"), p.data("apart.key")
	recovery := []string{"directory", "recover", "--data", data, "--recovery-key", key, "--yes-i-lost-the-majority"}
	p.must(recovery...)
	noError(t, os.Rename(filepath.Join(data, cluster.KeyFile), apart))
	p.refused("--key-file", "directory", "serve", "--data", data, "--listen", p.addr("dir-1"))
	p.serve("dir-1", "--key-file", apart, "--sync-first")
	p.until("dir-1", "as it was told", func(s server.Status) bool { return votes(1)(s) && s.KeyApart && s.SyncFirst })
	p.refused("another process has this folder", recovery...)
	p.must("directory", "backup", "--data", data, p.data("backup"))
	p.kill("dir-1")
	noError(t, os.Remove(apart))

	p.restoreAs("dir-7", p.data("backup"), key)
	p.serve("dir-7")
	p.until("dir-7", "alone", votes(1))
	if out := p.must("guardian", "list", "--data", p.data("dir-7")); strings.Contains(out, "no key") {
		t.Errorf("restored, with no node in reach: %s", out)
	}
	p.must("account", "show", "--data", p.data("dir-7"), "congdan")
	p.kill("dir-7")
	if found := inClear(); len(found) > 0 {
		t.Errorf("accounts in clear: %v", found)
	}
}

// TestBackupsOfEachFormatRestore. Release 0.1 founded their province for this test, and wrote format 1.
func TestBackupsOfEachFormatRestore(t *testing.T) {
	p := newProvinceIT(t)
	for name, file := range map[string]string{"dir-7": "format-1.backup", "dir-8": "format-2.backup"} {
		p.restoreAs(name, "testdata/directory/"+file, "testdata/directory/genesis.recovery")
		there := false
		for _, row := range tableRows(t, p.data(name)) {
			there = there || strings.Contains(row, "taikhoanthu")
		}
		if found := directorytest.InClear(t, p.data(name), "taikhoanthu"); !there || len(found) > 0 {
			t.Errorf("%s: the account is there: %v, and in clear in %v", file, there, found)
		}
	}
}
