package main

import (
	"bytes"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
)

// completions are the places where Debian's shells look, below /usr/share.
var completions = map[string]string{
	"bash": "bash-completion/completions/motcua",
	"zsh":  "zsh/vendor-completions/_motcua",
	"fish": "fish/vendor_completions.d/motcua.fish",
}

// help returns the shells' completions and the man pages, by their paths below /usr/share. The program writes them.
// They are the same for all platforms, so that of this machine is asked. It is built if it is not among the programs.
func (o options) help(programs []program, scratch string) (_ files, err error) {
	if !slices.ContainsFunc(programs, func(p program) bool { return p.name == mainProgram && p.system == "linux" }) {
		return nil, nil // no package would carry them
	}
	var path string
	i := slices.IndexFunc(programs, func(p program) bool { return p.name == mainProgram && p.platform() == here })
	if i >= 0 {
		path = programs[i].path
	} else if path, err = build(o.source, mainProgram, here, scratch); err != nil {
		return nil, err
	}
	all := files{}
	for shell, name := range completions {
		script, err := ask(path, "completion", shell)
		if err != nil {
			return nil, err
		}
		all[name] = plain(script)
	}
	folder := filepath.Join(scratch, "man1")
	if _, err := ask(path, "manual", "--man", folder); err != nil {
		return nil, err
	}
	pages, err := os.ReadDir(folder)
	a := &archiver{time: programs[0].time, err: err}
	for _, page := range pages {
		b, err := os.ReadFile(filepath.Join(folder, page.Name()))
		a.note(err)
		all["man/man1/"+page.Name()+".gz"] = plain(a.gzip(b))
	}
	return all, a.err
}

// ask runs a program without the builder's settings, and returns what it has printed.
func ask(path string, args ...string) ([]byte, error) {
	var problem bytes.Buffer
	cmd := exec.Command(path, args...)
	cmd.Env, cmd.Stderr = []string{"MOTCUA_LANG=en"}, &problem
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("%s: %w: %s", cmd, err, &problem)
	}
	return out, nil
}
