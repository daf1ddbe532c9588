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
	"slices"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/crypto/digest"
	"motcua/crypto/encrypt"
	"motcua/crypto/escrow"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/backuppolicy"
	"motcua/directory/datadir"
	"motcua/directory/server"
	"motcua/directory/server/s3"
)

// source is what is left of a lost pilot: its kit, and its stores.
type source struct {
	Plan // the kit's, with the settings of the newest backup
	std  cli.Stdio

	genesis     digest.Digest
	recoveryKey *signed.Key         // opens the directory's backups
	key         *encrypt.PrivateKey // opens the offices' backups

	found  []*find
	newest *find
	kept   kept
}

// openSource checks the kit, and finds the newest backup. It changes nothing.
func openSource(ctx context.Context, std cli.Stdio, kit string, a answers) (*source, error) {
	s := &source{std: std}
	if err := s.readKit(kit); err != nil {
		return nil, cli.Errorf("%s is not a whole recovery kit: %w", kit, err)
	}
	first, err := s.readFirstStore(ctx, a)
	if err != nil {
		return nil, cli.Errorf("%w; if the backups have moved, name their place with --backups", err)
	}
	if err := s.search(ctx, first, a.backups != ""); err != nil {
		return nil, err
	}

	if s.kept, err = keptIn(s.newest.tables); err != nil {
		return nil, err
	}
	if s.kept.network != nil {
		s.kept.network.update(&s.Plan)
	}
	s.Backups = s.target().Server
	return s, nil
}

// readFirstStore reads the store of the flags, or else that of the first day.
func (s *source) readFirstStore(ctx context.Context, a answers) (*find, error) {
	if s.Roots != "" {
		s.Roots = filepath.Join(s.Kit, kitBucketRoots)
	}
	s.Roots = cmp.Or(a.roots, s.Roots)
	s.Keys = cmp.Or(a.keys, filepath.Join(s.Kit, kitBucketKeys))
	s.Backups = destination(cmp.Or(a.backups, s.Backups))
	if !isBucket(s.Backups) {
		return s.readStore(ctx, s.store(), s3.Folder(s.Backups))
	}

	client, err := s.openBucket()
	if err != nil {
		return nil, cli.Errorf("--keys: %w", err)
	}
	return s.readStore(ctx, s.store(), client)
}

// target is the store to which the restored pilot backs up: the chosen one, if that was read.
func (s *source) target() backuppolicy.Store {
	policy := s.newest.policy
	for _, store := range policy.Stores {
		wasRead := slices.ContainsFunc(s.found, func(f *find) bool { return f.store.Server == store.Server })
		if wasRead && slices.Contains(policy.All, store.Name) {
			return store
		}
	}
	return s.newest.store
}

func (s *source) readKit(kit string) error {
	if err := (datadir.JSONFile{Path: filepath.Join(kit, planFile), Required: true}).Load(&s.Plan); err != nil {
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
	s.genesis = g.Digest()
	if b, err = os.ReadFile(filepath.Join(kit, kitRecoveryKey)); err != nil {
		return err
	}
	s.recoveryKey, err = server.ReadRecoveryKey(b)
	if err != nil {
		return err
	}
	if err := server.CheckRecoveryKey(g, s.recoveryKey); err != nil {
		return err
	}
	s.key, err = combineShares(os.DirFS(filepath.Join(kit, kitCeremony)))
	return err
}

// combineShares leaves out the shares that cannot be read, as long as enough can.
func combineShares(ceremony fs.FS) (*encrypt.PrivateKey, error) {
	names, _ := fs.Glob(ceremony, "share-*.txt") // the pattern is well-formed
	var shares []escrow.Share
	for _, name := range names {
		text, _ := fs.ReadFile(ceremony, name)
		if share, err := escrow.ParseShare(string(text)); err == nil {
			shares = append(shares, share)
		}
	}
	return escrow.Combine(shares)
}

// lostServer returns the host:port of the lost machine's directory server, "" if that is not known.
func (s *source) lostServer(given string) string {
	for _, name := range []string{s.Address, given} {
		for _, addr := range s.newest.origin.Servers {
			if len(s.newest.origin.Servers) == 1 || hostOf(addr) == name {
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
	if count := len(s.newest.origin.Servers); count > 1 && !allLost {
		return cli.Errorf(`the province has %d servers: see "A host is lost" in `+
			"manual/province/backup-and-recovery.md; if none is left, give --yes-all-servers-are-lost", count)
	}
	dialer := net.Dialer{Timeout: 3 * time.Second}
	for _, addr := range s.newest.origin.Servers {
		if c, err := dialer.DialContext(ctx, "tcp", addr); err == nil {
			c.Close()
			return cli.Errorf("a server still answers at %s: stop it for good first", addr)
		}
	}
	return nil
}

func (found *find) download(ctx context.Context, file string) error {
	r, err := found.backups.Store.Get(ctx, found.backups.Key(found.backup), 0)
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
