// Command pack builds the installation packages of motcua. Run it in a clone of the repository: go run
// ./cmd/tools/pack --out FOLDER.
//
// It needs Go, git and a shell, and a C compiler for the signing program. One commit and the same compilers give the
// same bytes: no file carries the clock, the user or a path of the machine. See deploy/manual/province/packages.md.
package main

import (
	"flag"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"strings"

	"motcua/crypto/digest"
)

const (
	allTargets = "linux-amd64,linux-arm64,windows-amd64"
	here       = runtime.GOOS + "-" + runtime.GOARCH
)

// The programs, by their folders in cmd.
const (
	mainProgram    = "motcua"
	signingProgram = "motcua-signer"
)

type options struct {
	source, out, targets, version string
	ready                         []string // files of programs
}

func main() {
	var o options
	flag.StringVar(&o.out, "out", "", "`folder` to make for the packages")
	flag.StringVar(&o.source, "source", ".", "`folder` of the repository")
	flag.StringVar(&o.targets, "targets", allTargets, "`platforms` to build for")
	flag.Func("program", "pack this ready `file` of motcua or motcua-signer; repeat it for several",
		func(path string) error { o.ready = append(o.ready, path); return nil })
	flag.StringVar(&o.version, "version", "", "`version` for a trial package (default: the program's own)")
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
	scratch, err := os.MkdirTemp("", "motcua-pack-")
	if err != nil {
		return "", err
	}
	defer os.RemoveAll(scratch)
	programs, err := o.programs(scratch)
	if err != nil {
		return "", err
	}
	from, err := readSource(o.source)
	if err != nil {
		return "", err
	}
	help, err := o.help(programs, scratch)
	if err != nil {
		return "", err
	}
	for name, f := range help {
		from["share/"+name] = f
	}
	all := files{"release/VERSION": text(programs[0].version + "\n")}
	for _, p := range programs {
		if err := p.addPackages(all, from); err != nil {
			return "", err
		}
	}
	var sums strings.Builder
	for _, name := range all.names() {
		path := filepath.Join(o.out, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			return "", err
		}
		if err := os.WriteFile(path, all[name].body, 0o644); err != nil {
			return "", err
		}
		sums.WriteString(fmt.Sprintf("%s  %s\n", digest.Of(all[name].body), name))
	}
	return sums.String(), os.WriteFile(filepath.Join(o.out, "SHA256SUMS"), []byte(sums.String()), 0o644)
}
