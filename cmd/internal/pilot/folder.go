package pilot

import (
	"cmp"
	"os"
	"path/filepath"
	"slices"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/remoteadmin"
	"motcua/directory/server"
	node "motcua/node/server"
)

// AnyFolderHelp is the usage of --data where [FolderOrDefault] completes it.
const AnyFolderHelp = "`folder` of a machine, a server or an office (default: that of the installed services)"

// FolderOrDefault returns a typed folder, or else MOTCUA_DATA, or else the folder of the package.
func FolderOrDefault(typed string) string {
	return filepath.Clean(cmp.Or(typed, cli.Setting("MOTCUA_DATA"), packageRoot()))
}

// KindOf tells by its files which server a folder is of: "directory", "host", "node", or "" for none.
func KindOf(dir string) string {
	has := func(name string) bool { return exists(filepath.Join(dir, name)) }
	switch {
	case has(server.GenesisFile), has("raft"), remoteadmin.Folder(dir).Exists():
		return directoryService
	case has("enrolment"), node.HasStore(dir), node.StandsBy(dir):
		return nodeService
	case has(hostFile), has("run") && has("LOCK"):
		return hostService
	}
	return ""
}

// IsKit tells whether a folder is a recovery kit, whole or not.
func IsKit(dir string) bool {
	return exists(filepath.Join(dir, kitRecoveryKey)) && exists(filepath.Join(dir, planFile))
}

// ServersIn returns a server's own folder, or those of the servers in a folder. Beside folders with the names that
// setup gives, others count as set aside.
func ServersIn(dir string) ([]string, error) {
	if KindOf(dir) != "" {
		return []string{dir}, nil
	}

	all, err := serversBelow(dir)
	usual := slices.DeleteFunc(slices.Clone(all), func(dir string) bool { return filepath.Base(dir) != KindOf(dir) })
	if len(usual) > 0 {
		return usual, err
	}
	return all, err
}

func serversBelow(dir string) (all []string, _ error) {
	entries, err := os.ReadDir(dir)
	for _, e := range entries {
		if sub := filepath.Join(dir, e.Name()); KindOf(sub) != "" {
			all = append(all, sub)
		}
	}
	return all, err
}

// Made tells whether setup or join has made a server's folder.
func Made(dir string) bool { return exists(filepath.Join(filepath.Dir(absolute(dir)), setupFolder)) }

func isMachine(dir string) bool {
	return absolute(dir) == packageRoot() || exists(filepath.Join(dir, setupFolder))
}

// machineOf leads from a server's folder to that of its machine. Any other folder stays as it is.
func machineOf(dir string) string {
	isServer := slices.Contains([]string{directoryService, hostService, nodeService}, filepath.Base(dir))
	if isServer && isMachine(filepath.Dir(dir)) {
		return filepath.Dir(dir)
	}
	return dir
}

// serverFolder leads from a machine's folder to that of one server. It refuses the folder of another kind of server.
func serverFolder(dir, kind string) (string, error) {
	if root := machineOf(dir); isMachine(root) {
		dir = filepath.Join(root, kind)
	}
	if found := KindOf(dir); found != "" && found != kind {
		return "", cli.Usagef("%s is the folder of another kind of server (%s): name an empty one with --data", dir, found)
	}
	return dir, nil
}
