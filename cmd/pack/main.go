// Command pack builds the installation packages of motcua. Run it in a clone of the repository: go run ./cmd/pack
// --out FOLDER.
//
// It needs Go, git and a shell. One commit and one version of Go give the same bytes: no file carries the clock, the
// user or a path of the machine. See deploy/manual/province/packages.md.
package main

import (
	"cmp"
	"debug/buildinfo"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/mod/semver"

	"motcua/crypto/digest"
)

const allTargets = "linux-amd64,linux-arm64,windows-amd64"

type options struct{ source, out, targets, program, version string }

func main() {
	var o options
	flag.StringVar(&o.out, "out", "", "`folder` to make for the packages")
	flag.StringVar(&o.source, "source", ".", "`folder` of the repository")
	flag.StringVar(&o.targets, "targets", allTargets, "`platforms` to build for")
	flag.StringVar(&o.program, "program", "", "pack this ready `file`, and build nothing")
	flag.StringVar(&o.version, "version", "", "`version` for a trial package (default: the one that git gives)")
	if flag.Parse(); o.out == "" || flag.NArg() > 0 {
		flag.Usage()
		os.Exit(2)
	}
	sums, err := pack(o)
	if err != nil {
		fmt.Fprintln(os.Stderr, "pack:", err)
		os.Exit(1)
	}
	fmt.Print(sums)
}

// pack returns the checksums. It writes them last: a folder that has them is whole.
func pack(o options) (string, error) {
	if entries, _ := os.ReadDir(o.out); len(entries) > 0 {
		return "", fmt.Errorf("%s is not empty; name another folder", o.out)
	}
	programs, err := o.programs()
	if err != nil {
		return "", err
	}
	from, err := readSource(o.source)
	if err != nil {
		return "", err
	}
	all := files{"release/VERSION": text(programs[0].version + "\n")}
	for _, p := range programs {
		if err := p.addPackages(all, from); err != nil {
			return "", err
		}
	}
	sums := ""
	for _, name := range all.names() {
		path := filepath.Join(o.out, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return "", err
		}
		if err := os.WriteFile(path, all[name].body, 0o644); err != nil {
			return "", err
		}
		sums += fmt.Sprintf("%s  %s\n", digest.Of(all[name].body), name)
	}
	return sums, os.WriteFile(filepath.Join(o.out, "SHA256SUMS"), []byte(sums), 0o644)
}

// program is motcua for one platform.
type program struct {
	file
	system, arch, version string
	time                  time.Time // of its commit
}

func (o options) programs() (all []program, err error) {
	if o.program != "" {
		p, err := readProgram(o.program, o.version)
		return []program{p}, err
	}
	targets := strings.Split(o.targets, ",")
	for _, target := range targets {
		if !slices.Contains(strings.Split(allTargets, ","), target) {
			return nil, fmt.Errorf("no target %q; there are %s", target, allTargets)
		}
	}
	scratch, err := os.MkdirTemp("", "motcua-pack-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(scratch)
	for _, target := range targets {
		fmt.Fprintln(os.Stderr, "building", target)
		path := filepath.Join(scratch, target)
		if err := build(o.source, target, path); err != nil {
			return nil, err
		}
		p, err := readProgram(path, o.version)
		if err != nil {
			return nil, err
		}
		all = append(all, p)
	}
	return all, nil
}

func build(source, target, path string) error {
	system, arch, _ := strings.Cut(target, "-")
	cmd := exec.Command("sh", filepath.Join(source, "deploy/build"), path)
	cmd.Env = append(os.Environ(), "GOOS="+system, "GOARCH="+arch)
	if out, err := cmd.CombinedOutput(); err != nil {
		return fmt.Errorf("build %s: %w\n%s", target, err, out)
	}
	return nil
}

func readProgram(path, version string) (p program, err error) {
	info, err := buildinfo.ReadFile(path)
	if err != nil {
		return p, err
	}
	settings := map[string]string{}
	for _, s := range info.Settings {
		settings[s.Key] = s.Value
	}
	p = program{system: settings["GOOS"], arch: settings["GOARCH"], version: cmp.Or(version, info.Main.Version)}
	switch {
	case info.Path != "motcua/cmd/motcua" || !strings.Contains(allTargets+",", p.system+"-"+p.arch+","):
		return p, fmt.Errorf("%s is not motcua for one of %s", path, allTargets)
	case !semver.IsValid(p.version):
		return p, fmt.Errorf("version %q: build in a clone of the repository, or give --version v1.2.0", p.version)
	}
	var errTime error
	p.time, errTime = time.Parse(time.RFC3339, cmp.Or(settings["vcs.time"], "2026-01-01T00:00:00Z"))
	p.mode = 0o755
	p.body, err = os.ReadFile(path)
	return p, errors.Join(err, errTime)
}
