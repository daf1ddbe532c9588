package main

import (
	"bytes"
	"debug/buildinfo"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
)

// licencesFile is the name of the libraries' licences in a package.
const licencesFile = "THIRD-PARTY-LICENSES"

// fontLicence is that of the font which the main program carries.
const fontLicence = "node/document/layout/font/LICENSE"

// licenceName matches the files whose text a library wants passed on.
var licenceName = regexp.MustCompile(`(?i)^(licen[cs]e|copying|copyright|notice|patents)([-._].*)?$`)

const licencesHead = `This program contains the Go standard library and the modules below, under their own licences.
The source of each is at https://pkg.go.dev/MODULE@VERSION, unchanged.
`

// module is one that a program links, in the module cache.
type module struct{ Path, Version, Dir string }

// licences joins the licences of all that a program links. It fails for a module without one.
func (p program) licences(source files) (file, error) {
	modules, err := linkedModules(p.body)
	if err != nil {
		return file{}, fmt.Errorf("find the libraries of %s: %w", p.name, err)
	}

	all := bytes.NewBufferString(licencesHead)
	for _, m := range modules {
		if err := m.writeLicences(all); err != nil {
			return file{}, fmt.Errorf("licence of %s: %w", m.Path, err)
		}
	}
	if p.name == mainProgram {
		fmt.Fprintf(all, "\n======== the font of printed documents\n\n%s", source[fontLicence].body)
	}
	return plain(all.Bytes()), nil
}

func linkedModules(program []byte) ([]module, error) {
	info, err := buildinfo.Read(bytes.NewReader(program))
	if err != nil {
		return nil, err
	}
	root, err := exec.Command("go", "env", "GOROOT").Output()
	if err != nil {
		return nil, fmt.Errorf("go env: %w", err)
	}
	all := []module{{"std", info.GoVersion, strings.TrimSpace(string(root))}}
	if len(info.Deps) == 0 {
		return all, nil
	}

	download := exec.Command("go", "mod", "download", "-json")
	download.Dir = os.TempDir() // outside a module, it changes no go.sum
	for _, d := range info.Deps {
		download.Args = append(download.Args, d.Path+"@"+d.Version)
	}
	out, err := download.Output()
	if err != nil {
		return nil, fmt.Errorf("go mod download: %w", err)
	}
	for list := json.NewDecoder(bytes.NewReader(out)); list.More(); {
		var m module
		if err := list.Decode(&m); err != nil {
			return nil, err
		}
		all = append(all, m)
	}
	return all, nil
}

func (m module) writeLicences(to *bytes.Buffer) error {
	entries, err := os.ReadDir(m.Dir)
	if err != nil {
		return err
	}

	found := false
	for _, e := range entries {
		if e.IsDir() || !licenceName.MatchString(e.Name()) || strings.HasSuffix(e.Name(), ".go") {
			continue
		}
		text, err := os.ReadFile(filepath.Join(m.Dir, e.Name()))
		if err != nil {
			return err
		}
		fmt.Fprintf(to, "\n======== %s %s: %s\n\n%s", m.Path, m.Version, e.Name(), text)
		found = true
	}
	if !found {
		return errors.New("its folder has none")
	}
	return nil
}
