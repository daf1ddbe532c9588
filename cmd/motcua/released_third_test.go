//go:build e2e

package main

import (
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"motcua/crypto/testenv"
)

// TestWhatTheThirdReleaseStoredOpens tries a backup of the directory, a node's folder and a node's backup.
func TestWhatTheThirdReleaseStoredOpens(t *testing.T) {
	t.Parallel()
	p := newProvinceIT(t)
	testenv.Unpack(t, "3e76347d-province.tar.zst", p.dir)
	keys, directory := p.data("data/recovery-demo"), p.data("dir-4")
	p.restoreAs("dir-4", p.data("directory.backup"), filepath.Join(keys, "genesis.recovery"))
	noError(t, os.Rename(p.data("guardian"), filepath.Join(directory, "guardian")))
	p.serve("dir-4")
	p.until("dir-4", "alone", votes(1))
	awaitWords(t, "Trần Thị Bích Ngọc", "account", "show", "--data", directory, "congdan")

	island, addr := p.data("truong-sa"), p.addr("node-5")
	p.must("key", "revoke", "--data", directory, "--reason", "mất máy", "H32.22736")
	token, _, _ := strings.Cut(fine(t, "office", "token", "--data", directory, "H32.22736"), "\n")
	p.must("node", "restore", "--data", island, "--from-guardian", "--addr", addr, token)
	p.must("recovery", "open", "--request", filepath.Join(island, "restore", "request"), "--answer", p.data("answer"),
		"--machine", keysOf(t, directory)[0].Key, filepath.Join(keys, "share-1.txt"), filepath.Join(keys, "share-3.txt"))
	p.must("node", "restore", "--data", island, "--answer", p.data("answer"))
	background(t, "node", "serve", "--data", island, "--listen", addr, "--http", addr)
	newAPIReader(t, island, http.DefaultClient, "http://"+addr).
		shows("/books/2026-copies", `"entries": ?5,`, `"last": ?26,`, `"fees": ?48000\b`)

	department, addr := p.data("data/H32.10"), p.addr("node-6")
	background(t, "node", "serve", "--data", department, "--listen", addr, "--http", addr)
	p.must("directory", "edition", "--data", directory, p.data("edition"))
	p.must("node", "edition", "install", "--data", department, p.data("edition"))
	newAPIReader(t, department, http.DefaultClient, "http://"+addr).
		shows("/dossiers/H32.22651-261225-0002/messages", "Tôi đang giữ bản gốc", "Vũ Anh Khoa")
}
