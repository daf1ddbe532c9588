// Package migration turns the data of any release into today's. A node runs it before any service starts, so all other
// code knows one format. A restored folder, a standby that takes over and the trial of an update open in the same way.
//
// Signed bytes and waiting transfers are never migrated: their readers stay.
//
// To change what is stored, append a step, and raise the version of package store. A step must do no harm when it is
// repeated, and must need neither the network nor a sure clock.
package migration

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"motcua/node/office"
	"motcua/node/store"
)

// reportEvery is how often a long step says how far it is.
const reportEvery = 5 * time.Second

// Run does the steps that the data of an office lack. Dir is its data folder. After a power cut, it goes on with the
// step that was under way.
func Run(ctx context.Context, o *office.Office, dir string) error {
	done, err := o.Store.Migrated()
	if err != nil {
		return fmt.Errorf("migrate the data: %w", err)
	}
	return runFrom(ctx, o, dir, done)
}

// Late lets take bring the rows of a backup into an office that works, and then does the steps that the backup lacked.
func Late(ctx context.Context, o *office.Office, dir string, backup *store.Store, take func() error) error {
	done, err := backup.Migrated()
	if err == nil {
		err = backup.MoveFirstRows(ctx, func(int) {})
	}
	if err == nil && done < len(steps) { // first, so that a start after a crash does them
		err = o.Store.SetMigrated(ctx, done)
	}
	if err != nil {
		return fmt.Errorf("migrate the backup: %w", err)
	}

	if err := take(); err != nil {
		return err
	}
	return runFrom(ctx, o, dir, done)
}

func runFrom(ctx context.Context, o *office.Office, dir string, done int) error {
	if done > len(steps) {
		return fmt.Errorf("the data are %w: install the version that wrote them, or a later one", store.ErrNewer)
	}
	log, err := logOf(o)
	if err == nil {
		ctx, err = o.Store.BeginMigration(ctx)
	}
	if err != nil {
		return fmt.Errorf("migrate the data: %w", err)
	}

	for i := done; i < len(steps); i++ {
		d := &data{Office: o, dir: dir, reported: time.Now()}
		d.log = log.With("step", fmt.Sprintf("%d/%d", i+1, len(steps)), "what", steps[i].name)
		d.log.Info("the data are being migrated")

		err := steps[i].do(ctx, d)
		if err == nil {
			err = o.Store.SetMigrated(ctx, i+1)
		}
		if errors.Is(err, store.ErrFenced) { // the office has left this machine, whose data are only read
			return nil
		}
		if err != nil {
			return fmt.Errorf("migrate %s, step %d of %d: %w", steps[i].name, i+1, len(steps), err)
		}
	}
	return nil
}

// logOf is silent for a new office, which has nothing to migrate.
func logOf(o *office.Office) (log *slog.Logger, err error) {
	log = o.Log
	err = o.Store.View(func(t *store.Tx) error {
		head, err := t.LogHead()
		if head.Size == 0 {
			log = slog.New(slog.DiscardHandler)
		}
		return err
	})
	return log, err
}

// data are what one step works on.
type data struct {
	*office.Office
	dir string

	log      *slog.Logger
	dossiers int
	reported time.Time
}

// progress counts the dossiers that a step has done.
func (d *data) progress(dossiers int) {
	d.dossiers += dossiers
	if time.Since(d.reported) >= reportEvery {
		d.log.Info("the migration goes on", "dossiers", d.dossiers)
		d.reported = time.Now()
	}
}
