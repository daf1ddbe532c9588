package main

import (
	"bufio"
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/directorycmd"
	"motcua/crypto/escrow"
	"motcua/directory/server"
)

// newCeremony makes a key for backups with the words of a command line, and returns the folder.
func newCeremony(t *testing.T, words ...string) string {
	t.Helper()
	_, secret, err := server.NewRecoveryKey()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	key, out := filepath.Join(dir, "genesis.recovery"), filepath.Join(dir, "ceremony")
	if err := os.WriteFile(key, secret, 0o600); err != nil {
		t.Fatal(err)
	}
	worked(t, append([]string{"recovery", "init", "--recovery-key", key, "--shares", "3", "--threshold", "2", "--out",
		out}, words...)...)
	return out
}

var sheetLine = regexp.MustCompile(`</span>([0-9A-Z-]{14})</li>`)

// sheetLines are the lines that stand on a share's sheet.
func sheetLines(t *testing.T, dir, name string) (lines []string) {
	t.Helper()
	b, err := os.ReadFile(filepath.Join(dir, name))
	if err != nil {
		t.Fatal(err)
	}
	for _, m := range sheetLine.FindAllSubmatch(b, -1) {
		lines = append(lines, string(m[1]))
	}
	if len(lines) != escrow.PaperLines {
		t.Fatalf("%s has %d lines of a share", name, len(lines))
	}
	return lines
}

// TestSharesFromPaper: what is typed from two sheets into a file opens backups; a line that is wrong is named.
func TestSharesFromPaper(t *testing.T) {
	dir := newCeremony(t, "--holders", "Nguyễn Văn An, Sở Tư pháp; Trần <b>Bích</b>;Lê  Hòa ")
	for name, want := range map[string]string{"share-1.html": "Nguyễn Văn An, Sở Tư pháp",
		"share-2.html": "Trần &lt;b&gt;Bích", "share-3.txt": "# Lê Hòa\n"} {
		if b, err := os.ReadFile(filepath.Join(dir, name)); err != nil || !strings.Contains(string(b), want) {
			t.Errorf("%s does not say %q: %v", name, want, err)
		}
	}
	one, three := sheetLines(t, dir, "share-1.html"), sheetLines(t, dir, "share-3.html")
	typed1, typed3 := filepath.Join(dir, "typed-1"), filepath.Join(dir, "typed-3")
	write := func(path string, lines []string) {
		t.Helper()
		if err := os.WriteFile(path, []byte(strings.ToLower(strings.Join(lines, "\n"))), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write(typed1, one)
	write(typed3, three)
	if out := worked(t, "recovery", "check", typed1, typed3); !strings.Contains(out, "These shares open backups") {
		t.Error(out)
	}
	three[4] = three[3]
	write(typed3, three)
	failed(t, "line 5 is mistyped", "recovery", "check", typed1, typed3)
}

func TestHoldersAreAsManyAsShares(t *testing.T) {
	code, _, errs := typed(t, "recovery", "init", "--recovery-key", "x", "--out", "y", "--holders", "An; Bình")
	if code != 2 || !strings.Contains(errs, "names 2 officials, and there are 5 shares") {
		t.Errorf("exit %d, %s", code, errs)
	}
}

// TestTypeShare: on a terminal a wrong line is asked for again, and a QR reader's one line is enough.
func TestTypeShare(t *testing.T) {
	dir := newCeremony(t)
	lines := sheetLines(t, dir, "share-2.html")
	share, err := directorycmd.ReadShare(cli.Stdio{}, nil, filepath.Join(dir, "share-2.txt"))
	if err != nil {
		t.Fatal(err)
	}
	slip := strings.Replace(lines[2], lines[2][:1], map[bool]string{true: "8", false: "7"}[lines[2][0] == '7'], 1)
	for what, text := range map[string]string{
		"by hand": strings.Join(append(append([]string{lines[0], "", lines[1]}, slip), lines[2:]...), "\n"),
		"by QR":   share.String() + "\n",
	} {
		var out bytes.Buffer
		got, err := directorycmd.TypeShare(&out, bufio.NewReader(strings.NewReader(text)))
		if err != nil || got.String() != share.String() {
			t.Errorf("%s: %v, %v", what, got, err)
		}
		if again := strings.Contains(out.String(), "line 3 is mistyped"); again != (what == "by hand") ||
			!strings.Contains(out.String(), "Share 2 of 3 is whole") {
			t.Errorf("%s: it says %s", what, &out)
		}
	}
	if _, err := directorycmd.TypeShare(&bytes.Buffer{}, bufio.NewReader(strings.NewReader(lines[0]))); err == nil ||
		!strings.Contains(err.Error(), "1 of 7 lines") {
		t.Errorf("cut short: %v", err)
	}
}

// TestSharesOfTwoKeys: one official who brings the share of a former key is told so, also where too few are there to
// open anything.
func TestSharesOfTwoKeys(t *testing.T) {
	one, other := newCeremony(t, "--shares", "5", "--threshold", "3"), newCeremony(t, "--shares", "5", "--threshold", "3")
	failed(t, "share does not fit: number 2 is of the key", "recovery", "check", filepath.Join(one, "share-1.txt"),
		filepath.Join(other, "share-2.txt"))
	failed(t, "two different shares", "recovery", "check", filepath.Join(one, "share-1.txt"), forged(t, one))
}

// forged is a share that has the number of another and is not the same.
func forged(t *testing.T, dir string) string {
	t.Helper()
	s, err := directorycmd.ReadShare(cli.Stdio{}, nil, filepath.Join(dir, "share-1.txt"))
	if err != nil {
		t.Fatal(err)
	}
	s.Y = bytes.Repeat([]byte{7}, len(s.Y))
	path := filepath.Join(dir, "forged.txt")
	if err := os.WriteFile(path, []byte(s.String()), 0o600); err != nil {
		t.Fatal(err)
	}
	return path
}

// failed runs a command line in this process. It must fail and say why.
func failed(t *testing.T, why string, line ...string) {
	t.Helper()
	if code, _, errs := typed(t, line...); code != 1 || !strings.Contains(errs, why) {
		t.Errorf("motcua %s: exit %d, %q; want exit 1 and %q", strings.Join(line, " "), code, errs, why)
	}
}
