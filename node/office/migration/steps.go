package migration

import (
	"context"
	"errors"
	"fmt"
	"path/filepath"

	"motcua/directory/datadir"
	"motcua/node/integration/national"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// steps are in the order in which they run. Stores count them, so append only.
var steps = []struct {
	name string
	do   func(context.Context, *data) error
}{
	{"the rows of 0.1", func(ctx context.Context, d *data) error { return d.Store.MoveFirstRows(ctx, d.progress) }},
	{"the figures of 0.1", func(ctx context.Context, d *data) error { return d.Ledger.RenewFirstRows(ctx, d.progress) }},
	{"the mailbox of 0.2", writeMailbox},
	{"the takings of 0.3", func(ctx context.Context, d *data) error { return d.Credits.RebuildTakings(ctx) }},
	{"the versions of procedures", keepVersions},
	{"the refunded transfers", func(ctx context.Context, d *data) error { return d.Credits.ReopenAll(ctx) }},
	{"the lists", func(ctx context.Context, d *data) error { return d.Ledger.RelistAll(ctx, d.progress) }},
	{"the days offline", func(ctx context.Context, d *data) error { return d.Accounts.BeginOfflineLimit(ctx) }},
}

// writeMailbox turns the mailbox on in the settings of a bridge that has only what release 0.2 could set. Releases up
// to 0.7 took it to be on there.
func writeMailbox(_ context.Context, d *data) error {
	file := datadir.JSONFile{Path: filepath.Join(d.dir, national.SettingsFile)}
	var s national.Settings
	var members map[string]any // also those that are not the adapter's
	if errors.Join(file.Load(&s), file.Load(&members)) != nil {
		return nil // the node reports a file that it cannot read, and works without it
	}

	plain := national.Settings{
		URL: s.URL, Secret: s.Secret, User: s.User, Unit: s.Unit, Destination: s.Destination, Auth: s.Auth,
		Integration: s.Integration, Share: s.Share,
	}
	if s.URL == "" || s != plain {
		return nil
	}

	members["mailbox"] = "on"
	return file.Save(members)
}

// keepVersions keeps the versions of procedures that the dossiers use, before those retire from the editions.
func keepVersions(ctx context.Context, d *data) error {
	used, err := lifecycle.View(d.Store, func(t *store.Tx) ([]store.Row, error) { return t.Rows().Procedures() })
	if err != nil || d.Kept == nil {
		return err
	}

	for _, row := range used {
		terms := d.Kept.TermsOf(row.Procedure, row.ProcVersion, d.Today())
		if err := d.Store.Update(ctx, terms.Keep); err != nil {
			return fmt.Errorf("keep version %d of %s: %w", row.ProcVersion, row.Procedure, err)
		}
	}
	return nil
}
