// Package resolve completes a parsed command line: it finds the data folder that was left out, and turns the names of
// offices into their codes. It goes by a command's words and by the kinds of its flags, so a command needs no code
// for either. It changes nothing but flags and arguments.
package resolve

import (
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"motcua/cmd/internal/cli"
)

var (
	// ownFolders are the first words whose --data need not be a server's folder.
	ownFolders = []string{"demo", "mock", "bench", "setup", "join", "doctor", "restore"}

	// mustName are the commands that make, replace or wipe a folder. They get none by default.
	mustName = []string{
		"node enrol", "node restore", "node wipe", "node update trial", "node update from",
		"directory init", "directory restore", "directory recover", "engineer init", "engineer join",
	}

	// needNoServer are the commands that do other work without --data. They do not take the installed folder.
	needNoServer = []string{
		"catalogue lint", "catalogue import", "catalogue law", "catalogue act", "catalogue search", "movein lint",
	}

	// inPlaceOfData are flags with which a command needs no server.
	inPlaceOfData = map[string]string{
		"catalogue diff": "against", "catalogue export": "state", "node notices templates": "sms-provider",
	}

	// looks are the last words of commands that change nothing.
	looks = []string{"status", "doctor", "list", "show", "history", "trace", "preview", "diff", "uses", "wait"}
)

// Folder sets a command's --data where it is left out: to MOTCUA_DATA, or else to the folder of the service that is
// installed under root. Unless the command only looks, Folder says on w which folder that is.
func Folder(w io.Writer, c *cli.Command, args []string, root string) error {
	data, words := c.Flags.Lookup("data"), strings.Fields(c.Name)
	drill := c.Name == "node restore" && c.Given("verify") && c.Flags.Lookup("verify").Value.String() == "true"
	if data == nil || c.Given("data") || data.DefValue != "" || slices.Contains(ownFolders, words[0]) ||
		slices.Contains(mustName, c.Name) && !drill || namesDemo(c) || c.Given(inPlaceOfData[c.Name]) {
		return nil
	}
	dir, using := cli.Setting("MOTCUA_DATA"), "Using %s, the folder of MOTCUA_DATA."
	if dir == "" && !slices.Contains(needNoServer, c.Name) {
		found := slices.DeleteFunc(servers(words[0], data.Usage, args), func(name string) bool {
			return !installed(filepath.Join(root, name))
		})
		if len(found) > 1 && words[0] != "bundle" { // as released, that means the node
			return cli.Usagef("%s: this machine has a node and a directory server; choose with --data %s or --data %s",
				c.Name, filepath.Join(root, found[0]), filepath.Join(root, found[1]))
		}
		if len(found) > 0 {
			dir, using = filepath.Join(root, found[0]), "Using %s, the folder of the installed service."
		}
	}
	if dir == "" {
		return nil
	}
	if !slices.Contains(looks, words[len(words)-1]) {
		c.Lang().Sayf(w, using, dir)
	}
	return c.Flags.Set("data", dir)
}

// namesDemo tells whether --office names a node in place of --data.
func namesDemo(c *cli.Command) bool {
	return c.Given("office") && strings.Contains(c.Flags.Lookup("office").Usage, "instead of --data")
}

// servers returns the services that a command may ask, by its first word and the usage of its --data.
func servers(first, usage string, args []string) []string {
	node, directory := strings.Contains(usage, "node"), strings.Contains(usage, "directory")
	switch {
	case first == "movein":
		node = slices.Contains(args, "dossiers")
		directory = !node
	case first == "node" || first == "directory" || first == "host" && !directory:
		return []string{first}
	}
	switch {
	case node == directory:
		return []string{"node", "directory"}
	case node:
		return []string{"node"}
	}
	return []string{"directory"}
}

// installed tells whether a server lives in a folder. One that this user may not open counts: the command then says
// as whom to run it.
func installed(dir string) bool {
	marks := []string{"identity.pem", "standby"}
	if filepath.Base(dir) == "host" { // it has no identity of its own
		marks = []string{"run"}
	}
	return slices.ContainsFunc(marks, func(mark string) bool {
		_, err := os.Stat(filepath.Join(dir, mark))
		return err == nil || errors.Is(err, fs.ErrPermission)
	})
}
