package main

import (
	"cmp"
	"debug/buildinfo"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/mod/semver"
)

// program is motcua or its signing program, for one platform.
type program struct {
	file
	path                        string
	name, system, arch, version string
	time                        time.Time // of its commit
}

func (p program) platform() string { return p.system + "-" + p.arch }

// programs reads the ready programs. Without any, it builds those of the targets in a scratch folder.
func (o options) programs(scratch string) (all []program, err error) {
	paths := o.ready
	if len(paths) == 0 {
		if paths, err = o.buildTargets(scratch); err != nil {
			return nil, err
		}
	}
	for _, path := range paths {
		p, err := readProgram(path, o.version)
		if err != nil {
			return nil, err
		}
		if len(all) > 0 && p.version != all[0].version {
			return nil, fmt.Errorf("%s is %s, and %s is %s; build all from one commit",
				paths[0], all[0].version, path, p.version)
		}
		all = append(all, p)
	}
	return all, nil
}

func (o options) buildTargets(scratch string) (paths []string, err error) {
	targets := strings.Split(o.targets, ",")
	for _, target := range targets {
		if !slices.Contains(strings.Split(allTargets, ","), target) {
			return nil, fmt.Errorf("no target %q; there are %s", target, allTargets)
		}
	}
	for _, target := range targets {
		names := []string{mainProgram}
		if cc := compilers[target]; hasProgram(cc) {
			names = append(names, signingProgram)
		} else if cc != "" {
			fmt.Fprintf(os.Stderr, "%s gets no motcua-signer.deb: install the C compiler %s\n", target, cc)
		}
		for _, name := range names {
			path, err := build(o.source, name, target, scratch)
			if err != nil {
				return nil, err
			}
			paths = append(paths, path)
		}
	}
	return paths, nil
}

// compilers are the C compilers of the signing program. Debian gives a native and a cross compiler the same name.
var compilers = map[string]string{"linux-amd64": "x86_64-linux-gnu-gcc", "linux-arm64": "aarch64-linux-gnu-gcc"}

func hasProgram(name string) bool {
	_, err := exec.LookPath(name)
	return err == nil
}

// build makes a program in a folder, and returns its path.
func build(source, name, target, folder string) (string, error) {
	fmt.Fprintln(os.Stderr, "building", name, "for", target)
	system, arch, _ := strings.Cut(target, "-")
	path := filepath.Join(folder, name+"-"+target)
	cmd := exec.Command("sh", filepath.Join(source, "deploy/build"), path, name)
	cmd.Env = append(os.Environ(), "GOOS="+system, "GOARCH="+arch)
	if name == signingProgram {
		cmd.Env = append(cmd.Env, "CC="+compilers[target])
	}
	if out, err := cmd.CombinedOutput(); err != nil {
		return "", fmt.Errorf("build %s for %s: %w\n%s", name, target, err, out)
	}
	return path, nil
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
	p = program{
		name: strings.TrimPrefix(info.Path, "motcua/cmd/"), system: settings["GOOS"], arch: settings["GOARCH"],
		version: cmp.Or(version, info.Main.Version),
	}
	switch {
	case p.name == signingProgram && (settings["CGO_ENABLED"] != "1" || compilers[p.platform()] == ""):
		return p, fmt.Errorf("%s can load no token's driver on Linux; make it with deploy/build FILE %s", path, p.name)
	case p.name != mainProgram && p.name != signingProgram || !strings.Contains(allTargets+",", p.platform()+","):
		return p, fmt.Errorf("%s is not motcua for one of %s", path, allTargets)
	case !semver.IsValid(p.version):
		return p, fmt.Errorf("version %q: build in a clone of the repository, or give --version v1.2.0", p.version)
	}
	if p.path, err = filepath.Abs(path); err != nil {
		return p, err
	}
	var errTime error
	p.time, errTime = time.Parse(time.RFC3339, cmp.Or(settings["vcs.time"], "2026-01-01T00:00:00Z"))
	p.mode = 0o755
	p.body, err = os.ReadFile(path)
	return p, errors.Join(err, errTime)
}
