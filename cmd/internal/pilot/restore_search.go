package pilot

import (
	"cmp"
	"context"
	"errors"
	"io"
	"io/fs"
	"maps"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/backuppolicy"
	"motcua/directory/server/cluster"
	"motcua/directory/server/s3"
	"motcua/directory/state"
	"motcua/replication/backupserver"
)

// find is the newest whole backup of the directory in one store.
type find struct {
	store   backuppolicy.Store
	backups s3.Backups
	origin  s3.Origin
	backup  s3.Backup
	made    time.Time
	tables  rows
	policy  backuppolicy.Policy
}

// isChosen tells whether the offices' backups went to this store when the backup was made.
func (f *find) isChosen() bool {
	return slices.ContainsFunc(f.policy.Stores, func(s backuppolicy.Store) bool {
		return s.Server == f.store.Server && slices.Contains(f.policy.All, s.Name)
	})
}

func (f *find) outranks(other *find) bool {
	order := cmp.Or(cmp.Compare(f.backup.Epoch, other.backup.Epoch), cmp.Compare(f.backup.Index, other.backup.Index))
	return order > 0 || order == 0 && f.isChosen()
}

// search goes from a backup to the stores that it names, until none has a newer one. It reads each store once. It
// stops at a store to which the backups have moved and which cannot be read, unless a person has named the first.
func (s *source) search(ctx context.Context, first *find, named bool) error {
	s.newest = first
	s.found = []*find{first}
	tried := map[string]error{first.store.Server: nil}
	untried := func(v backuppolicy.Store) bool {
		_, done := tried[v.Server]
		return v.Directory && !done
	}

	for {
		i := slices.IndexFunc(s.newest.policy.Stores, untried)
		if i < 0 {
			break
		}
		store := s.newest.policy.Stores[i]
		next, err := s.follow(ctx, store)
		tried[store.Server] = err
		if err != nil {
			continue
		}

		s.found = append(s.found, next)
		if next.outranks(s.newest) {
			s.newest = next
		}
	}

	for _, store := range s.newest.policy.Stores {
		switch err := tried[store.Server]; {
		case err == nil:
		case named || s.newest.isChosen():
			s.std.Sayf("WARNING: %s cannot be read, and may have a newer backup.", store.Server)
		default:
			return cli.Errorf("the newest backup cannot be found: later backups went to %s: %w; "+
				"if they are lost for good, go back to %s with --backups %s",
				store.Server, err, moment(s.newest.made), s.newest.store.Server)
		}
	}
	return nil
}

// follow reads a store that the newest backup names. That backup has a bucket's keys too.
func (s *source) follow(ctx context.Context, store backuppolicy.Store) (*find, error) {
	if store.IsFolder() {
		return s.readStore(ctx, store, s3.Folder(store.Server))
	}

	deposit, err := state.Deposited(s.newest.tables, store.Deposit())
	if err != nil {
		return nil, err
	}
	keys, err := backuppolicy.ReadKeys(deposit)
	if err != nil {
		return nil, err
	}
	client, err := s3.Open(store, keys)
	if err != nil {
		return nil, err
	}
	return s.readStore(ctx, store, client)
}

// readStore passes over a damaged backup, but never over one that the store fails to send.
func (s *source) readStore(ctx context.Context, store backuppolicy.Store, client backupserver.Bucket) (*find, error) {
	place := store.Server
	backups := s3.Backups{Store: client, Genesis: s.genesis}
	origin, err := backups.Origin(ctx)
	switch {
	case errors.Is(err, s3.ErrUnmarked):
		return nil, cli.Errorf("mount the disk so that the backups are in %s, as on the lost machine", place)
	case errors.Is(err, fs.ErrNotExist):
		return nil, cli.Errorf("%s has no backup of this kit's province", place)
	case err != nil && isBucket(place):
		return nil, cli.Errorf("%w; if the bucket has other keys, give --backups %s --keys FILE", err, place)
	case err != nil:
		return nil, cli.Errorf("%s: %w", place, err)
	case origin.Store != place:
		return nil, cli.Errorf("the province looks for its backups in %s: put them there", origin.Store)
	}
	all, err := backups.List(ctx)
	if err != nil {
		return nil, cli.Errorf("%s: %w", place, err)
	}

	for _, v := range all {
		body, err := client.Get(ctx, backups.Key(v), 0)
		if err != nil {
			return nil, cli.Errorf("%s: %w", place, err)
		}
		f := &find{store: store, backups: backups, origin: origin, backup: v, tables: rows{}}
		transfer := &watchedReader{Reader: body}
		err = s.readBackup(transfer, f)
		body.Close()

		switch {
		case err == nil:
			return f, nil
		case transfer.failed || directory.CodeOf(err) == directory.Newer:
			return nil, cli.Errorf("%s: %w", place, err)
		}
		s.std.Sayf("Passed over %s: it is damaged.", backups.Key(v))
	}
	return nil, cli.Errorf("%s has no backup of this kit's province", place)
}

// readBackup checks a whole backup, and keeps its configuration tables and deposits.
func (s *source) readBackup(r io.Reader, f *find) error {
	b, err := cluster.ReadBackup(r, s.recoveryKey)
	if err != nil {
		return err
	}
	err = b.Scan(func(key string, value []byte) {
		if strings.HasPrefix(key, "annex/") || strings.HasPrefix(key, "deposit/") {
			f.tables[key] = value
		}
	})
	if err != nil {
		return err
	}

	annexes, err := state.Annexes(f.tables)
	f.made = time.UnixMilli(b.Head.Created)
	f.policy = backuppolicy.In(directory.AnnexOn(annexes, backuppolicy.Annex, directory.DateOf(f.made)))
	return err
}

func moment(t time.Time) string { return t.In(directory.Zone).Format("02/01/2006 15:04:05") }

// watchedReader notes that its source has failed.
type watchedReader struct {
	io.Reader
	failed bool
}

func (r *watchedReader) Read(b []byte) (int, error) {
	n, err := r.Reader.Read(b)
	r.failed = r.failed || err != nil && err != io.EOF
	return n, err
}

// rows is a [state.Reader] in memory.
type rows map[string][]byte

func (r rows) Get(key string) ([]byte, error) { return r[key], nil }

func (r rows) Scan(prefix string, f func(string, []byte) error) error {
	for _, key := range slices.Sorted(maps.Keys(r)) {
		if !strings.HasPrefix(key, prefix) {
			continue
		}
		if err := f(key, r[key]); err != nil {
			return err
		}
	}
	return nil
}
