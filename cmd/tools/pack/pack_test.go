//go:build e2e && linux

package main

import (
	"bufio"
	"debug/elf"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"sync"
	"testing"

	"motcua/cmd/internal/version"
	"motcua/crypto/testenv"
	"motcua/replication/testrun"
)

var scratch string

func TestMain(m *testing.M) {
	var err error
	if scratch, err = os.MkdirTemp("", "motcua-pack-"); err != nil {
		panic(err)
	}
	defer os.RemoveAll(scratch)
	m.Run()
}

func contains(t *testing.T, text string, words ...string) {
	t.Helper()
	for _, w := range words {
		if !strings.Contains(text, w) {
			t.Fatalf("%q is missing in:\n%s", w, text)
		}
	}
}

func sh(t *testing.T, dir, script string, args ...string) string {
	t.Helper()
	cmd := exec.Command("sh", append([]string{"-ec", script, "sh"}, args...)...)
	cmd.Dir = dir
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return strings.TrimSpace(string(out))
}

func clone(t *testing.T) string {
	testenv.Need(t, "git")
	dir := t.TempDir()
	sh(t, "", `git clone -q ../../.. "$1"`, dir)
	return dir
}

func testOptions(t *testing.T) options {
	return options{source: "../../..", out: filepath.Join(scratch, "dist"), ready: []string{testrun.Motcua(t)}}
}

var packing struct {
	sync.Once
	err error
}

// packed is the folder of the packages for this machine.
func packed(t *testing.T) string {
	t.Helper()
	o := testOptions(t)
	packing.Do(func() { _, packing.err = pack(o) })
	check(t, packing.err)
	return o.out
}

func TestOtherToolsFindTheProgramInEachPackage(t *testing.T) {
	testenv.Need(t, "dpkg-deb", "skopeo", "jq")
	sh(t, packed(t), "sha256sum -c SHA256SUMS")
	sh(t, t.TempDir(), `
		dpkg-deb -x "$1/motcua.deb" deb; cmp deb/usr/bin/motcua "$2"; test -f deb/usr/lib/sysctl.d/60-motcua.conf
		"$2" completion bash | cmp - deb/usr/share/bash-completion/completions/motcua
		"$2" completion zsh | cmp - deb/usr/share/zsh/vendor-completions/_motcua
		"$2" completion fish | cmp - deb/usr/share/fish/vendor_completions.d/motcua.fish
		"$2" manual --man man1; gunzip deb/usr/share/man/man1/*; diff -r man1 deb/usr/share/man/man1
		grep -q 'hashicorp/raft v' deb/usr/share/doc/motcua/THIRD-PARTY-LICENSES
		grep -q 'Mozilla Public License' deb/usr/share/doc/motcua/THIRD-PARTY-LICENSES
		tar -xf "$1/motcua.tar.gz"; cmp motcua/motcua "$2"; test -x motcua/install; test -x motcua/debian/postinst
		skopeo --insecure-policy copy -q "oci-archive:$1/motcua.oci.tar" dir:image
		tar -xf "image/$(jq -r '.layers[0].digest[7:]' image/manifest.json)"; cmp usr/bin/motcua "$2"
		cmp deb/usr/share/doc/motcua/THIRD-PARTY-LICENSES motcua/THIRD-PARTY-LICENSES
		cmp deb/usr/share/doc/motcua/THIRD-PARTY-LICENSES usr/share/doc/motcua/THIRD-PARTY-LICENSES
		grep -q CERTIFICATE etc/ssl/certs/ca-certificates.crt
		skopeo inspect --config "docker-archive:$1/motcua.oci.tar" | jq -e '.config.User == "8600:8600"'`,
		filepath.Join(packed(t), here), testrun.Motcua(t))
}

func TestThePackagesHaveTheProgramsVersion(t *testing.T) {
	testenv.Need(t, "dpkg-deb", "skopeo", "jq")
	said := sh(t, "", `"$1" version`, testrun.Motcua(t))
	contains(t, said, "motcua v"+version.Number()+".")
	version := strings.TrimSuffix(strings.Fields(said)[1], ",")

	for script, want := range map[string]string{
		`cat ../release/VERSION`:         version,
		`dpkg-deb -f motcua.deb Version`: debianVersion(version),
		`skopeo inspect --config oci-archive:motcua.oci.tar | jq -r '.config.Labels[]'`: version,
	} {
		if got := sh(t, filepath.Join(packed(t), here), script); got != want {
			t.Errorf("%s = %s, want %s", script, got, want)
		}
	}

	trial, err := readProgram(testrun.Motcua(t), "v1.2.0-rc-1")
	check(t, err)
	sh(t, "", `dpkg --compare-versions "$1" lt 1.2.0; dpkg --compare-versions "$1" gt 1.1`, debianVersion(trial.version))
}

func TestDpkgOrdersBuildsAsUpdatesDo(t *testing.T) {
	testenv.Need(t, "dpkg")
	earlier := "0~"
	for _, b := range ascendingBuilds {
		version := debianVersion(b.Version())
		if err := exec.Command("dpkg", "--compare-versions", earlier, "lt", version).Run(); err != nil {
			t.Errorf("%s is not later than %s: %v", version, earlier, err)
		}
		earlier = version
	}
}

func TestTheProgramNeedsNoLibraryOfTheMachine(t *testing.T) {
	f, err := elf.Open(testrun.Motcua(t))
	check(t, err)
	defer f.Close()
	if libraries, err := f.ImportedLibraries(); err != nil || len(libraries) > 0 {
		t.Errorf("it needs %v (%v)", libraries, err)
	}
}

func TestPackagesCarryNothingOfTheMachine(t *testing.T) {
	o, first := testOptions(t), read(t, filepath.Join(packed(t), "SHA256SUMS"))
	if _, err := pack(o); err == nil {
		t.Error("packages were written over")
	}
	o.source, o.out = t.TempDir(), t.TempDir()
	sh(t, "../../..", `umask 077; cp -r --parents deploy LICENSE node/document/layout/font/LICENSE "$1"`, o.source)
	if second, err := pack(o); err != nil || second != first {
		t.Errorf("first\n%sthen (%v)\n%s", first, err, second)
	}
}

func TestUnitsAreHardened(t *testing.T) {
	testenv.Need(t, "systemd-analyze")
	sh(t, "../../../deploy/systemd",
		`for unit in ./*.service; do systemd-analyze security --offline=true --threshold=20 "$unit"; done`)
}

func TestGoInstallGivesTheSameProgram(t *testing.T) {
	source, bin := clone(t), t.TempDir()
	// With the flags of deploy/build, Go finds every package in its cache: the main one contains git's data.
	sh(t, source, `GOBIN="$1" CGO_ENABLED=0 go install \
		-trimpath -buildvcs=auto -gcflags=all=-dwarf=false -ldflags="-s -w" ./cmd/motcua`, bin)
	check(t, os.RemoveAll(source))
	installed := filepath.Join(bin, "motcua")
	const portrait = `"$1" --help; go version -m "$1" | grep -w dep`
	if a, b := sh(t, "", portrait, installed), sh(t, "", portrait, testrun.Motcua(t)); a != b {
		t.Errorf("the last commit installs\n%s\nand the package has\n%s", a, b)
	}

	demo := exec.Command(installed, "demo", "--port", "18600")
	demo.Dir, demo.Env, demo.Stderr = t.TempDir(), []string{"TMPDIR=" + scratch}, t.Output()
	out, err := demo.StdoutPipe()
	check(t, err, demo.Start())
	defer func() { check(t, demo.Process.Signal(os.Interrupt), demo.Wait()) }()
	address := regexp.MustCompile(`http://[\w.]+:\d+`)
	for lines := bufio.NewScanner(out); lines.Scan(); {
		if portal := address.FindString(lines.Text()); portal != "" {
			contains(t, sh(t, "", `curl -fsS --noproxy '*' "$1/vi/"`, portal), "thủ tục")
			return
		}
	}
	t.Error("the demo has named no portal")
}
