package pilot

import (
	"cmp"
	"context"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/system"
	"motcua/directory"
	"motcua/directory/backuppolicy"
	"motcua/directory/input"
	"motcua/directory/server/s3"
	"motcua/directory/settings"
	node "motcua/node/server"
)

const storeName = "s3:main"

// hiddenFolders are those that systemd hides from the services, or that do not outlast a boot.
var hiddenFolders = []string{"/home", "/root", "/run", "/tmp", "/var/tmp", "/dev"}

func isBucket(destination string) bool { return strings.Contains(destination, "://") }

// destination is the URL or the absolute path that a text means.
func destination(text string) string {
	if isBucket(text) {
		return strings.TrimRight(text, "/")
	}
	return absolute(text)
}

// backupFolder is "" for a bucket.
func (p Plan) backupFolder() string {
	if isBucket(p.Backups) {
		return ""
	}
	return p.Backups
}

// dailyFolder is where the directory server writes its own backups.
func (m *machine) dailyFolder() string { return cmp.Or(m.Backups, m.folder("backups")) }

func (p Plan) store() backuppolicy.Store {
	s := backuppolicy.Store{Name: storeName,
		Server: p.Backups,
		Secret: settings.ReferencePrefix}
	return s
}

func (p *Plan) takeBackups(text string, m *machine) error {
	p.Backups = destination(text)
	if isBucket(text) {
		return backuppolicy.Policy{Stores: []backuppolicy.Store{p.store()}}.Validate()
	}
	dir := p.Backups
	switch {
	case !filepath.IsAbs(text) || strings.ContainsAny(filepath.ToSlash(dir), unitSigns):
		return cli.Errorf("want the full path of a folder, as in /srv/backup/motcua")
	case within(dir, m.root) || within(m.root, dir) || within(p.Kit, dir) || within(dir, p.Kit):
		return cli.Errorf("keep the backups apart from the data, and from the kit in %s", p.Kit)
	case m.systemd && !suitsServices(dir):
		return cli.Errorf("the services cannot reach %s: mount the disk at /srv/backup", dir)
	case m.systemd && system.SameDisk(dir, m.root):
		return cli.Errorf("%s is on the same disk as the data: mount a second disk at /srv/backup, or name a bucket", dir)
	case m.systemd && system.SameDisk(dir, p.Kit):
		return cli.Errorf("%s is on the same disk as the kit, which opens the backups: keep them apart", dir)
	case !isEmpty(dir) && !slices.Contains(m.FormerBackups, dir):
		return cli.Errorf("%s is not empty: name another folder, or restore its backups with motcua restore KIT", dir)
	case m.systemd && !m.canGiveAway(dir):
		return cli.Errorf("the services cannot own files in %s, as on exFAT: format that disk as ext4", dir)
	}
	return checkWritable(dir)
}

// unitSigns have a meaning in a service's file.
const unitSigns = "\"\\%$\n\r"

// suitsServices tells whether a service's file can name a folder, and the service can reach it.
func suitsServices(dir string) bool {
	hidden := slices.ContainsFunc(hiddenFolders, func(top string) bool { return within(dir, top) })
	return !hidden && !strings.ContainsAny(dir, unitSigns) && othersMayEnter(filepath.Dir(dir))
}

// canGiveAway is false if a folder's file system does not let the services' user own what root makes there.
func (m *machine) canGiveAway(dir string) bool {
	for !exists(dir) {
		dir = filepath.Dir(dir)
	}
	probe, err := os.MkdirTemp(dir, ".motcua-")
	if err != nil {
		return true // checkWritable says what is wrong
	}
	defer os.Remove(probe)
	return m.makeFolder(probe) == nil
}

// othersMayEnter tells whether every user can pass through a folder, as far as it exists, and those above it.
func othersMayEnter(dir string) bool {
	if info, err := os.Stat(dir); err == nil && info.Mode().Perm()&0o001 == 0 {
		return false
	}
	return dir == filepath.Dir(dir) || othersMayEnter(filepath.Dir(dir))
}

// isEmpty is also true of a missing folder, and of a disk that was just formatted.
func isEmpty(dir string) bool {
	all, err := os.ReadDir(dir)
	if err != nil {
		return errors.Is(err, fs.ErrNotExist)
	}
	return !slices.ContainsFunc(all, func(e os.DirEntry) bool { return e.Name() != "lost+found" })
}

// takeKeys tries the bucket.
func (p *Plan) takeKeys(ctx context.Context, file string) error {
	p.Keys = absolute(file)
	client, err := p.openBucket()
	if err != nil {
		return err
	}
	return client.Try(ctx)
}

func (p Plan) openBucket() (*s3.Bucket, error) {
	b, err := provincecmd.FileStart(p.Keys, 1<<10)
	if err != nil { // the error would repeat a key that was typed in the place of the file
		return nil, cli.Errorf("that file cannot be read: put the keys into a file, and name that")
	}
	keys, err := backuppolicy.ReadKeys(b)
	if err != nil {
		return nil, err
	}
	store := p.store()
	if p.Roots != "" {
		roots, err := provincecmd.FileStart(p.Roots, directory.MaxAnnex)
		if err != nil {
			return nil, err
		}
		store.Roots = string(input.Decode(roots))
	}
	return s3.Open(store, keys)
}

// chooseBackups comes before the offices start, so that their first backups go to the right place.
func (s *setup) chooseBackups(ctx context.Context) error {
	args := s.terms("--directory", "--url", s.Backups)
	if isBucket(s.Backups) {
		args = append(args, "--keys", filepath.Join(s.Kit, kitBucketKeys))
	}
	if s.Roots != "" {
		args = append(args, "--roots", filepath.Join(s.Kit, kitBucketRoots))
	}
	if err := s.m.atDirectory(ctx, "guardian store", append(args, storeName)...); err != nil {
		return err
	}
	return s.m.atDirectory(ctx, "guardian choose", s.terms("--all", storeName)...)
}

// backUpDirectory does so at once: an office's backup is of use only with a directory that has its key.
func (m *machine) backUpDirectory(ctx context.Context) error {
	tool, err := adminsocket.NewClient(m.folder(directoryService))
	if err != nil {
		return err
	}
	return tool.Post(ctx, "/guardian/directory", struct{}{}, nil)
}

func (s *setup) awaitBackups(ctx context.Context) error {
	s.m.keepSettings(ctx)
	if err := s.m.backUpDirectory(ctx); err != nil {
		return err
	}
	return s.m.awaitOffices(ctx, s.Invited, func(n node.Status) error {
		if n.Backup.Until.IsZero() {
			return cli.Errorf("%s has no backup: see motcua doctor", n.Office)
		}
		return nil
	})
}
