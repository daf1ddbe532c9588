package pilot

import (
	"cmp"
	"context"
	"slices"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/host"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/backuppolicy"
	"motcua/directory/server"
	"motcua/directory/server/s3"
	"motcua/node/office/console"
	node "motcua/node/server"
	"motcua/replication"
)

// takeOtherBackups checks another backup target, or other keys for the bucket.
func (s *setup) takeOtherBackups(ctx context.Context, a answers) error {
	if a.backups != "" && destination(a.backups) != s.Backups {
		if err := s.takeBackups(a.backups, s.m); err != nil {
			return cli.Usagef("--backups: %w", err)
		}
		s.Keys, s.Roots = "", ""
	} else if a.keys == "" || absolute(a.keys) == s.Keys {
		return nil
	}
	if !isBucket(s.Backups) {
		return nil
	}

	s.Roots = cmp.Or(absolute(a.roots), s.Roots)
	if err := s.takeKeys(ctx, a.keys); err != nil {
		return cli.Usagef("--keys: %w", err)
	}
	return nil
}

// isDiskReplaced tells whether --backups names the same folder, on a disk that has no backups. The whole command of
// the first day does not count: a script may repeat it while the disk is not mounted.
func (s *setup) isDiskReplaced(a answers) bool {
	return a.backups != "" && a.offices == "" && !isBucket(s.Backups) && s3.Folder(s.Backups).Present() != nil
}

// moveBackups chooses the plan's target for all offices, and waits until those of this machine have a backup there.
func (s *setup) moveBackups(ctx context.Context) error {
	m := s.m
	policy, err := m.backupPolicy(ctx)
	if err != nil {
		return err
	}
	name := replication.Name("s3:" + digest.Of([]byte(s.Backups)).Short())
	if i := slices.IndexFunc(policy.Stores, func(v backuppolicy.Store) bool { return v.Server == s.Backups }); i >= 0 {
		name = policy.Stores[i].Name
	}

	args := s.terms("--directory", "--url", s.Backups, "--keys", s.Keys, "--roots", s.Roots, string(name))
	if err := m.atDirectory(ctx, "guardian store", args...); err != nil {
		return err
	}
	if err := m.atDirectory(ctx, "guardian choose", s.terms("--all", string(name))...); err != nil {
		return err
	}

	if slices.Contains(policy.All, name) { // an idle office would not notice for minutes that its disk was replaced
		if err := m.place(ctx, host.Placement{Name: m.Address, Restart: true}); err != nil {
			return err
		}
	}
	err = m.awaitHosted(ctx, func(n node.Status) error {
		arrived := n.Backup.Guardian == name && n.Backup.Segments > 0 && m.isKept(ctx, name, n)
		if !arrived && policy.Chosen[directory.OfficeCode(n.Office)] == "" {
			return notFollowed(n.Office)
		}
		return nil
	})
	if err != nil {
		return err
	}

	m.std.Sayf("Write on the printed restore page that the backups are in %s.", s.Backups)
	policy.All = []replication.Name{name}
	return s.leaveFormerStores(ctx, policy.Named())
}

// isKept tells whether a store itself says that it has the backup that an office reports.
func (m *machine) isKept(ctx context.Context, store replication.Name, n node.Status) bool {
	var stores []server.StoreKept
	get(ctx, m.folder(directoryService), "/guardian/stores", &stores) // without an answer, it does not

	for _, s := range stores {
		for _, kept := range s.Kept {
			if s.Name == store && string(kept.Office) == n.Office {
				return kept.Streams > 0 && !n.Backup.Until.Before(kept.Until)
			}
		}
	}
	return false
}

func (m *machine) backupPolicy(ctx context.Context) (backuppolicy.Policy, error) {
	tool, err := adminsocket.NewClient(m.folder(directoryService))
	if err != nil {
		return backuppolicy.Policy{}, err
	}
	today := directory.DateOf(time.Now())
	tables, _, err := console.RecentTables(ctx, tool, today)
	return backuppolicy.In(directory.AnnexOn(tables.Annexes, backuppolicy.Annex, today)), err
}

// leaveFormerStores removes this machine's former disks that are dead. Any other store may hold the only backup of an
// office that is offline or closed, so a person removes it.
func (s *setup) leaveFormerStores(ctx context.Context, chosen []replication.Name) error {
	m := s.m
	m.backUpDirectory(ctx) // the status tells how each store has taken it
	var status server.Status
	if err := get(ctx, m.folder(directoryService), "/status", &status); err != nil {
		return err
	}

	for _, v := range status.Stores {
		switch {
		case slices.Contains(chosen, v.Name):
		case slices.Contains(m.FormerBackups, v.Folder) && s3.Folder(v.Folder).Present() != nil:
			if err := m.atDirectory(ctx, "guardian store", s.terms("--remove", "--unchecked", string(v.Name))...); err != nil {
				return err
			}
			m.std.Sayf("%s cannot be read, and is given up. Erase or destroy its disk.", v.Folder)
		default:
			m.std.Sayf("Keep the former target for 30 days, then run: motcua guardian store --remove %s", v.Name)
		}
	}
	return nil
}
