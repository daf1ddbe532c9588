package serving

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"slices"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/system"
)

// FolderWriters are the commands that write into a data folder themselves. All others ask its running server,
// but for the answers of --means, which see to their owner themselves.
var FolderWriters = []string{
	"node enrol", "node restore", "node serve", "node update back", "node update from",
	"directory init", "directory recover", "directory restore", "directory serve",
}

// ForOwner runs a command so that what it leaves in its data folder belongs to that folder's owner, also where it
// fails halfway.
func ForOwner(c *cli.Command, run func() error) error {
	if !slices.Contains(FolderWriters, c.Name) {
		return run()
	}
	dir := c.Flags.Lookup("data").Value.String()
	claim, err := system.OwnerOf(dir)
	if dir == "" || err != nil {
		return run() // it says what is wrong with the folder
	}
	wasThere := Exists(dir)
	err = run()
	// A folder that was there and has no identity was named by mistake, and is left alone.
	if Exists(IdentityPath(dir)) || !wasThere && Exists(dir) {
		err = errors.Join(err, claim.Restore())
	}
	if err == nil || os.Geteuid() != claim.UID {
		return err
	}
	if name := claim.Stray(); name != "" {
		return fmt.Errorf("%w\n%s in the data folder belongs to root; %s", err, name, claim.Remedy())
	}
	return err
}

func Exists(path string) bool {
	_, err := os.Lstat(path)
	return !errors.Is(err, fs.ErrNotExist)
}
