//go:build e2e

package main

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"
	"testing"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands"
	"motcua/cmd/internal/demo/tour"
	"motcua/crypto/digest"
	"motcua/crypto/testenv"
	node "motcua/node/server"
)

// stopper ends a command when it has printed some words twice.
type stopper struct {
	bytes.Buffer
	words string
	stop  func()
}

func (s *stopper) Write(p []byte) (int, error) {
	n, err := s.Buffer.Write(p)
	if strings.Count(s.String(), s.words) == 2 {
		s.stop()
	}
	return n, err
}

// TestAYearGoesToTheArchive hands over the closed dossiers of a commune of the tour, with a stop in between. The
// Library of Congress's validator and motcua verify accept the packages, and refuse changed ones.
func TestAYearGoesToTheArchive(t *testing.T) {
	validator := testenv.Installed(t, "bagit/bin/bagit.py")
	running, err := tour.Start(t.Context(), tour.Options{
		Dir: shortTemp(t), Port: freePorts(t), Seed: tour.DefaultSeed, Today: tourToday,
	})
	noError(t, err)
	t.Cleanup(running.Close)
	ends := func(exit int, words string, line ...string) string {
		t.Helper()
		got, out, errs := typed(t, line...)
		if got != exit || !strings.Contains(out+errs, words) {
			t.Fatalf("%v: exit %d, want %d and %q\n%s%s", line, got, exit, words, out, errs)
		}
		return out
	}
	archive, disk := []string{"node", "archive", "--data", running.Demo.Folder("dien-khanh")}, t.TempDir()
	years := func() (all node.ArchiveYears) {
		noError(t, json.Unmarshal([]byte(ends(0, "", append(archive, "--json")...)), &all))
		return all
	}
	year := years().Years[0]
	order := append(archive[:4:4], "--year", strconv.Itoa(year.Year), "--to", "Lưu trữ cơ quan", "--size", "4")
	ends(1, "mount the disk", append(order, filepath.Join(disk, "absent"))...)
	ends(2, "give --year", append(archive, disk)...)
	order = append(order, disk)

	ctx, stop := context.WithCancel(t.Context())
	progress := &stopper{words: "read back", stop: stop}
	commands.Run(ctx, cli.Stdio{Out: progress, Err: progress}, order)
	if h := years().HandOvers[0]; h.Packages != 2 || h.Signed != 0 {
		t.Fatalf("after the stop: %+v\n%s", h, progress)
	}
	signed := ends(0, "is signed", order...)
	ends(0, "is left to hand over", order...)
	if now := years().Years[0]; now.HandedOver < year.Dossiers || year.Dossiers < 50 {
		t.Errorf("of %d dossiers: %+v", year.Dossiers, now)
	}

	encrypted := matches(t, disk, "*")[0]
	ends(2, "records open", "verify", encrypted)
	ends(1, "password is wrong", "records", "open", encrypted, t.TempDir())
	folder := opened(t, encrypted, signed)
	bags := matches(t, folder, "*-[0-9][0-9][0-9]")
	validate := exec.Command(validator, append([]string{"--validate", "--quiet"}, bags...)...)
	if out, err := validate.CombinedOutput(); err != nil {
		t.Fatalf("the validator refuses: %v\n%s", err, out)
	}
	var status struct{ Fingerprint string }
	noError(t, json.Unmarshal([]byte(ends(0, "", "node", "status", "--data", archive[3], "--json")), &status))
	verify := []string{"verify", "--lang", "en", "--province", status.Fingerprint}
	ends(0, fmt.Sprintf("Whole: %d packages", len(bags)), append(verify, folder)...)
	ends(0, "without its record", append(verify, bags[0])...)
	paper := matches(t, bags[0], "data/*/papers/*")[0]
	ends(0, "✓", append(verify, filepath.Join(paper, "../../evidence.motcua"), paper)...)

	was := replaceFile(t, paper, func(b []byte) []byte { b[len(b)/2] ^= 1; return b })
	if out, err := exec.Command(validator, "--validate", bags[0]).CombinedOutput(); err == nil ||
		!bytes.Contains(out, []byte(filepath.Base(paper)+" sha256 validation failed")) {
		t.Errorf("the validator takes a changed paper: %v\n%s", err, out)
	}
	ends(1, filepath.Base(paper)+" was changed", append(verify, folder)...)

	// With manifests that fit, only the signatures tell.
	for _, manifest := range []string{"manifest-sha256.txt", "tagmanifest-sha256.txt"} {
		now, err := os.ReadFile(paper)
		noError(t, err)
		paper = filepath.Join(bags[0], manifest)
		was = replaceFile(t, paper, func(b []byte) []byte {
			lines := strings.Replace(string(b), digest.Of(was).String(), digest.Of(now).String(), 1)
			return []byte(lines)
		})
	}
	ends(1, "is not the one that the record names", append(verify, folder)...)
	ends(1, "has a file that its evidence does not name", append(verify, bags[0])...)
	noError(t, os.RemoveAll(bags[0]))
	ends(3, "is not in this folder", append(verify, folder)...)
	noError(t, os.Remove(matches(t, encrypted, "*.age")[0]))
	ends(0, "--replace", order...)
	replaceFile(t, filepath.Join(folder, "record.json"), func(b []byte) []byte {
		return bytes.Replace(b, []byte("Lưu trữ cơ quan"), []byte("Lưu trữ lịch sử"), 1)
	})
	ends(1, "damaged or changed", append(verify, folder)...)

	disk = t.TempDir()
	exported := ends(0, "Password", "node", "export", "--data", archive[3], "--all", disk,
		"--recipient", "A", "--basis", "B")
	if files := matches(t, disk, "*"); len(files) != 1 || filepath.Ext(files[0]) != ".age" {
		t.Errorf("the disk has %v, want one encrypted file", files)
	}
	folder = opened(t, disk, exported)
	for _, pattern := range []string{"README.txt", "tables/*", "dossiers/index.csv", "dossiers/*/evidence.motcua"} {
		matches(t, folder, pattern)
	}
}

// opened decrypts a folder with the password that a command has printed.
func opened(t *testing.T, folder, printed string) string {
	t.Helper()
	_, password, _ := strings.Cut(printed, "Password: ")
	to := t.TempDir()
	var out bytes.Buffer
	std := cli.Stdio{In: strings.NewReader(strings.ToLower(password)), Out: &out, Err: &out}
	if commands.Run(t.Context(), std, []string{"records", "open", folder, to}) != 0 {
		t.Fatal(&out)
	}
	return to
}

func matches(t *testing.T, dir, pattern string) []string {
	t.Helper()
	paths, _ := filepath.Glob(filepath.Join(dir, pattern))
	if len(paths) == 0 {
		t.Fatalf("%s has no %s", dir, pattern)
	}
	return paths
}

// replaceFile changes a file, and returns what it had.
func replaceFile(t *testing.T, path string, change func([]byte) []byte) []byte {
	t.Helper()
	b, err := os.ReadFile(path)
	noError(t, err)
	noError(t, os.WriteFile(path, change(bytes.Clone(b)), 0o600))
	return b
}
