//go:build e2e

package main

import (
	"os/exec"
	"strings"
	"testing"

	"motcua/cmd/bench/scratchpg"
	"motcua/crypto/testenv"
)

// queryRows runs a database's client, and returns what it prints.
func queryRows(t *testing.T, client string, args ...string) string {
	t.Helper()
	out, err := exec.Command(client, args...).CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %s: %v\n%s", client, args[len(args)-1], err, out)
	}
	return strings.TrimSpace(string(out))
}

// exportsABirth exports one field of a running node that has returned the birth registration with a code.
func exportsABirth(t *testing.T, data, code string) {
	testenv.Need(t, "sqlite3")
	db := t.TempDir() + "/ho-tich.db"
	said := fine(t, "node", "export", "--data", data, "--to", db, "--field", "Hộ tịch", "--once", "--json")
	query := "SELECT trang_thai FROM ho_tich_dang_ky_khai_sinh_1_001193 WHERE ma_ho_so = '" + code + "'"
	if got, want := queryRows(t, "sqlite3", db, query), "Đã trả kết quả"; got != want {
		t.Errorf("state of %s = %q, want %q", code, got, want)
	}
	count := queryRows(t, "sqlite3", db, "SELECT count(*) FROM ho_tich")
	if !strings.Contains(said, `"dossiers":`+count+",") {
		t.Errorf("the export says %s, want %s dossiers", said, count)
	}
}

// answersTheManualsQueries runs the queries of deploy/manual/integration/databases.md on the exports of a node.
// Each must find something, in both databases unless its comment names one.
func answersTheManualsQueries(t *testing.T, data string) {
	testenv.Need(t, "sqlite3", "psql")
	postgres, err := scratchpg.Start("", "fsync=off")
	noError(t, err)
	defer postgres.Close()
	sqlite := t.TempDir() + "/thong-ke.db"
	fine(t, "node", "export", "--data", data, "--to", "sqlite:"+sqlite, "--once")
	fine(t, "node", "export", "--data", data, "--to", postgres.URL, "--once")

	finds := func(client string, args ...string) {
		// A misspelt key of to_khai is no error: it leaves the last column null.
		if rows := queryRows(t, client, args...); rows == "" || strings.HasSuffix(rows, "|") {
			t.Errorf("%s finds %q by %s", client, rows, args[len(args)-1])
		}
	}
	for _, m := range inIntegrationPage(t, "databases.md", `(?:-- (\w+) only\n)?(SELECT [^;"]*\sFROM [^;"]*)`) {
		only, query := m[1], m[2]
		if only != "PostgreSQL" {
			finds("sqlite3", sqlite, query)
		}
		if only != "SQLite" {
			finds("psql", "-XAt", "-d", postgres.URL, "-c", query)
		}
	}
}
