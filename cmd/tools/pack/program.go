package main

import (
	"cmp"
	"debug/buildinfo"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"golang.org/x/mod/semver"

	"motcua/cmd/internal/version"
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

// readProgram reads a built program. A trial version replaces its own.
func readProgram(path, trialVersion string) (p program, err error) {
	info, err := buildinfo.ReadFile(path)
	if err != nil {
		return p, err
	}
	settings := map[string]string{}
	for _, s := range info.Settings {
		settings[s.Key] = s.Value
	}

	p = program{name: strings.TrimPrefix(info.Path, "motcua/cmd/"), system: settings["GOOS"], arch: settings["GOARCH"]}
	switch {
	case p.name == signingProgram && (settings["CGO_ENABLED"] != "1" || compilers[p.platform()] == ""):
		return p, fmt.Errorf("%s can load no token's driver on Linux; make it with deploy/build FILE %s", path, p.name)
	case p.name != mainProgram && p.name != signingProgram || !strings.Contains(allTargets+",", p.platform()+","):
		return p, fmt.Errorf("%s is not motcua for one of %s", path, allTargets)
	}

	if p.path, err = filepath.Abs(path); err != nil {
		return p, err
	}
	p.mode = 0o755
	if p.body, err = os.ReadFile(path); err != nil {
		return p, err
	}

	origin := version.Of(version.NumberIn(p.body), info)
	p.time = cmp.Or(origin.Time, timeWithoutGit)
	if p.version, err = packageVersion(origin, trialVersion); err != nil {
		return p, fmt.Errorf("%s: %w", path, err)
	}
	return p, nil
}

// timeWithoutGit dates the files of a program that knows no commit.
var timeWithoutGit = time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC)

// packageVersion returns the trial version if there is one, and otherwise that of the build.
func packageVersion(origin version.Build, trialVersion string) (string, error) {
	if err := origin.CheckTag(); err != nil && trialVersion == "" {
		return "", fmt.Errorf("%w; correct the tag, or the number in cmd/internal/version", err)
	}

	version := cmp.Or(trialVersion, origin.Version())
	if !semver.IsValid(version) {
		return "", fmt.Errorf("version %q: give one like --version v1.2.0", version)
	}
	return version, nil
}
