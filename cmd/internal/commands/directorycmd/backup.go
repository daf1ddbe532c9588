package directorycmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"net/http"
	"os"
	"path/filepath"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/commands/serving"
	"motcua/directory"
	"motcua/directory/server"
	"motcua/directory/server/cluster"
	"motcua/replication/storage/disk"
	"motcua/replication/storage/keyfile"
)

func directoryBackupCommand() *cli.Command {
	c := cli.New("directory backup", "FILE", "write a backup of the directory, from a running server",
		"motcua directory backup --data /var/lib/motcua/directory /srv/backup/directory-2026-11-24.backup")
	reach := provincecmd.DirectoryFlag(c)
	c.NeedArg("name the file to write")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		tool, err := reach(ctx)
		if err != nil {
			return err
		}
		b, size, err := backUp(ctx, std, tool, args[0])
		if err != nil {
			return err
		}
		fmt.Fprintf(std.Out, "wrote %s: %d bytes, %d rows, edition %d, read back and whole.\n",
			args[0], size, b.Rows, b.Edition)
		if b.Sealed {
			fmt.Fprintln(std.Out, "It is encrypted. Only the province's recovery key opens it: keep the two apart.")
		} else {
			fmt.Fprintln(std.Out, "It is NOT encrypted, and holds all accounts and the servers' secrets.\n"+
				"The server still runs an earlier version: restart it, and make another backup.")
		}
		return nil
	}
	return c
}

// backUp writes a backup, reads it back, and only then gives it its name.
func backUp(
	ctx context.Context, std cli.Stdio, tool *adminsocket.Client, path string,
) (*cluster.BackupSummary, int64, error) {
	if _, err := os.Stat(path); !errors.Is(err, fs.ErrNotExist) {
		return nil, 0, fmt.Errorf("directory backup: %s is there already: name a new file", path)
	}
	from, _, err := tool.Stream(ctx, http.MethodGet, "/backup", "", nil)
	if err != nil {
		return nil, 0, err
	}
	defer from.Close()
	f, err := os.CreateTemp(filepath.Dir(path), ".backup-*") // mode 0600
	if err != nil {
		return nil, 0, fmt.Errorf("directory backup: %w", err)
	}
	defer os.Remove(f.Name())
	size, err := io.Copy(f, &counted{r: from, bar: provincecmd.NewBar(std, "KiB written", 0)})
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return nil, 0, fmt.Errorf("directory backup: %w", disk.Full(err))
	}
	var b cluster.BackupSummary
	err = readThrough(std, f.Name(), func(r io.Reader) (err error) {
		b, err = cluster.CheckBackup(r)
		return err
	})
	if err != nil {
		return nil, 0, fmt.Errorf(
			"directory backup: what was written cannot be read back: %w; try again, or another disk", err)
	}
	return &b, size, errors.Join(os.Rename(f.Name(), path), disk.SyncDir(filepath.Dir(path)))
}

// counted shows how much was read.
type counted struct {
	r   io.Reader
	n   int64
	bar *provincecmd.Bar
}

func (c *counted) Read(b []byte) (int, error) {
	n, err := c.r.Read(b)
	c.n += int64(n)
	c.bar.At(int(c.n >> 10))
	if err != nil {
		c.bar.End()
	}
	return n, err
}

// readThrough has a function read a file, and shows how far it is.
func readThrough(std cli.Stdio, path string, read func(io.Reader) error) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	defer f.Close()
	info, err := f.Stat()
	if err != nil {
		return err
	}
	return read(&counted{r: f, bar: provincecmd.NewBar(std, "KiB read back", int(info.Size()>>10))})
}

// recoveryFlags are what recover and restore have in common.
type recoveryFlags struct{ dir, key, dataKey *string }

func addRecoveryFlags(c *cli.Command, dataKey string) recoveryFlags {
	return recoveryFlags{
		c.Flags.String("data", "", "`folder` of the server"),
		c.Flags.String("recovery-key", "", "`file` of the province's recovery key"),
		c.Flags.String("key-file", "", dataKey),
	}
}

// read opens what a recovery needs.
func (f recoveryFlags) read(std cli.Stdio) (q server.Recovery, err error) {
	q = server.Recovery{Dir: *f.dir, KeyFile: *f.dataKey, Now: time.Now(), Log: serving.NewLog(std, false)}
	if q.Key, err = readRecoveryKey(*f.key); err == nil {
		q.Identity, err = keyfile.Load(serving.IdentityPath(*f.dir))
	}
	return q, err
}

func directoryRestoreCommand() *cli.Command {
	c := cli.New("directory restore", "", "begin a directory anew on one server, from a backup",
		"motcua directory restore --data /var/lib/motcua/directory --from directory.backup --recovery-key "+
			"genesis.recovery --name dir-7 --addr dir-7.example.vn:8600")
	f := addRecoveryFlags(c, dataKeyHelp)
	from := c.Flags.String("from", "", "`file` that directory backup wrote")
	name := c.Flags.String("name", "", "`name` of the new server, one that no server of the province has had")
	addr := c.Flags.String("addr", "", "`host:port` (UDP) at which other machines reach it")
	verify := c.Flags.Bool("verify", false, "only open the backup with the key and read it through; nothing is made")
	c.Run = func(_ context.Context, std cli.Stdio, _ []string) error {
		if *verify {
			return verifyServerBackup(std, *f.key, *from)
		}
		if err := cli.RequireData(c.Name, *f.dir); err != nil {
			return err
		}
		if *from == "" || *f.key == "" || *name == "" || *addr == "" {
			return cli.Usagef("directory restore: give --recovery-key, --name and --addr with the backup (--from)")
		}
		if err := restoreServer(std, f, *from, *name, *addr); err != nil {
			return err
		}
		recordTyped(std, c, *f.dir)
		fmt.Fprintf(std.Out,
			"restored. %s is now the only server of the directory, and none of the earlier ones may ever come back.\n"+
				"Start it with motcua directory serve, then let others join. Nodes go on with what they have. "+
				"They do not know its key yet: give one of them\n"+
				"the next edition (motcua directory edition, motcua node edition install), "+
				"and the others take it from each other.\n", *name)
		fmt.Fprint(std.Out, lostAccess)
		return nil
	}
	return c
}

// lostAccess ends the output of both kinds of recovery.
const lostAccess = `
Nodes file again what they know of the lost period: revoked node keys, closed accounts, ended sessions
and mandates, and their own staff's disabled accounts, lost roles and ended delegations.
Connect them all within 30 days.
These work again until you end them yourself:
  - node keys whose revocation no node had received
  - enrolment tokens that were used or voided, and revoked machines of province staff
  - earlier passwords, where no node knows the later one
  - used reset and recovery codes, removed passkeys and second factors
  - accounts of citizens and businesses that were disabled or merged
  - the staff's access at an office whose node is lost
See "After either recovery" in manual/province/backup-and-recovery.md.
`

// recordTyped has a command at a stopped server stand in the history.
func recordTyped(std cli.Stdio, c *cli.Command, dir string) {
	if err := server.RecordTyped(dir, adminsocket.OwnShell(), c.Name, time.Now()); err != nil {
		fmt.Fprintf(std.Err, "The history will lack this command: %v\n", err)
	}
}

func verifyServerBackup(std cli.Stdio, keyFile, from string) error {
	if keyFile == "" || from == "" {
		return cli.Usagef("directory restore --verify: give --from and --recovery-key")
	}
	made, err := mayRestore(std, keyFile, from)
	if err != nil {
		return fmt.Errorf("verify backup: %w", err)
	}
	fmt.Fprintln(std.Out, "The backup is whole, and this key opens it.")
	fmt.Fprintf(std.Out, "It is of %s, %s ago, and lacks every later change of accounts, offices and catalogue.\n",
		cli.ShortTime(made), serving.InOneUnit(time.Since(made)))
	return nil
}

// restoreServer leaves the folder empty when it fails, as it has found it.
func restoreServer(std cli.Stdio, f recoveryFlags, from, name, addr string) (err error) {
	if left, err := os.ReadDir(*f.dir); err == nil && len(left) > 0 {
		return fmt.Errorf("directory restore: %s is not empty: name an empty folder", *f.dir)
	}
	if _, err := mayRestore(std, *f.key, from); err != nil {
		return fmt.Errorf("directory restore: %w", err)
	}
	defer func() {
		if err != nil {
			err = errors.Join(err, empty(*f.dir))
		}
	}()
	if _, err := initServer(*f.dir, name, addr); err != nil {
		return err
	}
	q, err := f.read(std)
	if err != nil {
		return err
	}
	file, err := os.Open(from)
	if err != nil {
		return err
	}
	defer file.Close()
	_, stop := cli.Busy(std, "restoring")
	defer stop()
	b, err := cluster.ReadBackup(file, q.Key)
	if err != nil {
		return err
	}
	return server.Restore(q, directory.Member{Name: name, Identity: q.Identity.Public(), Addr: addr}, b)
}

// empty removes all that is in a folder.
func empty(dir string) error {
	all, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for _, e := range all {
		err = errors.Join(err, os.RemoveAll(filepath.Join(dir, e.Name())))
	}
	return err
}

// mayRestore reads the whole backup and holds the key against it, before anything is made. It returns its date.
func mayRestore(std cli.Stdio, keyFile, from string) (made time.Time, _ error) {
	key, err := readRecoveryKey(keyFile)
	if err != nil {
		return made, err
	}

	err = readThrough(std, from, func(r io.Reader) error {
		b, err := cluster.ReadBackup(r, key)
		if err != nil {
			return err
		}
		g, err := b.Genesis()
		if err != nil {
			return err
		}
		made = time.UnixMilli(b.Head.Created)
		return cmp.Or(b.Check(), server.CheckRecoveryKey(g, key))
	})
	return made, err
}

const recoverWarning = `directory recover: this makes the server of %s the only one of the directory.
  - Do it only when a majority of the servers is lost for good. If they can be started, start them instead.
  - What they had decided and this server has not got is lost.
  - They can never come back: should they run somewhere, stop them first.
`

func directoryRecoverCommand() *cli.Command {
	c := cli.New("directory recover", "", "go on with one stopped server, when a majority is lost for good",
		"motcua directory recover --data /var/lib/motcua/directory --recovery-key genesis.recovery "+
			"--yes-i-lost-the-majority")
	f := addRecoveryFlags(c, "`file` to write the server's data key to, if that is lost")
	yes := c.Flags.Bool("yes-i-lost-the-majority", false, "you have read what this does, and mean it")
	c.NeedData()
	c.Run = func(_ context.Context, std cli.Stdio, _ []string) error {
		fmt.Fprintf(std.Err, recoverWarning, *f.dir)
		if !*yes || *f.key == "" {
			return cli.Usagef("directory recover: give --recovery-key and --yes-i-lost-the-majority if you mean it")
		}
		q, err := f.read(std)
		if err != nil {
			return err
		}
		if err := server.Recover(q); err != nil {
			return err
		}
		recordTyped(std, c, *f.dir)
		fmt.Fprintln(std.Out, "recovered. Start this server with motcua directory serve, then let others join: "+
			"one server alone must not be left so.")
		fmt.Fprint(std.Out, lostAccess)
		return nil
	}
	return c
}
