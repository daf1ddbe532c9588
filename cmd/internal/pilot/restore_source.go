package pilot

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"net"
	"os"
	"path/filepath"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/crypto/recovery"
	"motcua/crypto/seal"
	"motcua/directory"
	"motcua/directory/bucket"
	"motcua/directory/folder"
	"motcua/directory/server"
)

// source is what is left of a lost pilot: its kit, and its store.
type source struct {
	Plan
	backups bucket.Backups
	origin  bucket.Origin
	key     *seal.PrivateKey // opens the offices' backups
}

// openSource checks kit and store. It changes nothing.
func openSource(ctx context.Context, kit string, a answers) (*source, error) {
	s := new(source)
	if err := s.readKit(kit); err != nil {
		return nil, cli.Errorf("%s is not a whole recovery kit: %w", kit, err)
	}
	if s.Roots != "" {
		s.Roots = filepath.Join(kit, kitBucketRoots)
	}
	s.Roots = cmp.Or(a.roots, s.Roots)
	s.Keys = cmp.Or(a.keys, filepath.Join(kit, kitBucketKeys))
	s.Backups = destination(cmp.Or(a.backups, s.Backups))
	s.backups.Store = bucket.Folder(s.Backups)
	var err error
	if isBucket(s.Backups) {
		if s.backups.Store, err = s.openBucket(); err != nil {
			return nil, err
		}
	}
	s.origin, err = s.backups.Origin(ctx)
	switch {
	case errors.Is(err, bucket.ErrUnmarked):
		return nil, cli.Errorf("mount the disk so that the backups are in %s, as on the lost machine", s.Backups)
	case errors.Is(err, fs.ErrNotExist):
		return nil, cli.Errorf("%s has no backup of this kit's province", s.Backups)
	case err != nil:
		return nil, cli.Errorf("%s: %w", s.Backups, err)
	case s.origin.Store != s.Backups:
		return nil, cli.Errorf("the province looks for its backups in %s: put them there", s.origin.Store)
	}
	return s, nil
}

func (s *source) readKit(kit string) error {
	if err := (folder.JSONFile{Path: filepath.Join(kit, planFile), Required: true}).Load(&s.Plan); err != nil {
		return err
	}
	s.Kit = kit
	b, err := os.ReadFile(filepath.Join(kit, kitGenesis))
	if err != nil {
		return err
	}
	g, err := directory.ReadGenesis(b)
	if err != nil {
		return err
	}
	s.backups.Genesis = g.Digest()
	if b, err = os.ReadFile(filepath.Join(kit, kitRecoveryKey)); err != nil {
		return err
	}
	key, err := server.ReadRecoveryKey(b)
	if err != nil {
		return err
	}
	if err := server.CheckRecoveryKey(g, key); err != nil {
		return err
	}
	s.key, err = combineShares(os.DirFS(filepath.Join(kit, kitCeremony)))
	return err
}

// combineShares leaves out the shares that cannot be read, as long as enough can.
func combineShares(ceremony fs.FS) (*seal.PrivateKey, error) {
	names, _ := fs.Glob(ceremony, "share-*.txt") // the pattern is well-formed
	var shares []recovery.Share
	for _, name := range names {
		text, _ := fs.ReadFile(ceremony, name)
		if share, err := recovery.ParseShare(string(text)); err == nil {
			shares = append(shares, share)
		}
	}
	return recovery.Combine(shares)
}

// lostServer returns the host:port of the lost machine's directory server, "" if that is not known. After an earlier
// restore the kit's address may be out of date.
func (s *source) lostServer(given string) string {
	for _, name := range []string{s.Address, given} {
		for _, addr := range s.origin.Servers {
			if len(s.origin.Servers) == 1 || hostOf(addr) == name {
				return addr
			}
		}
	}
	return ""
}

func hostOf(addr string) string {
	name, _, _ := net.SplitHostPort(addr)
	return name
}

// checkLost refuses to make a second directory beside one that runs, or may run.
func (s *source) checkLost(ctx context.Context, allLost bool) error {
	if count := len(s.origin.Servers); count > 1 && !allLost {
		return cli.Errorf(`the province has %d servers: see "A host is lost" in `+
			"manual/province/backup-and-recovery.md; if none is left, give --yes-all-servers-are-lost", count)
	}
	dialer := net.Dialer{Timeout: 3 * time.Second}
	for _, addr := range s.origin.Servers {
		if c, err := dialer.DialContext(ctx, "tcp", addr); err == nil {
			c.Close()
			return cli.Errorf("a server still answers at %s: stop it for good first", addr)
		}
	}
	return nil
}

func (s *source) download(ctx context.Context, v bucket.Backup, file string) error {
	r, err := s.backups.Store.Get(ctx, s.backups.Key(v), 0)
	if err != nil {
		return err
	}
	defer r.Close()
	f, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	_, err = io.Copy(f, r)
	return errors.Join(err, f.Close())
}
