package server

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"path/filepath"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// CarryNumbers tells a snapshot what numbers a stopped office has given since, before the snapshot takes its place.
// Otherwise only the directory knows of them, and on a pilot that goes back too.
func CarryNumbers(dir, snapshot string, today directory.Date, log *slog.Logger) error {
	place, err := PlaceOf(dir)
	if err != nil {
		return err
	}
	office, options := string(place.Office), store.Options{Log: log, NoMerging: true}

	var last uint32
	later, errLater := store.Open(filepath.Join(dir, storeFolder), options)
	if errLater == nil {
		last, errLater = lifecycle.View(later, func(t *store.Tx) (uint32, error) {
			return t.LastNumber(office, string(today))
		})
		errLater = errors.Join(errLater, later.Close())
	}

	earlier, err := store.Open(filepath.Join(snapshot, storeFolder), options)
	if err != nil {
		return fmt.Errorf("open the snapshot: %w", err)
	}
	err = earlier.UpdateEvenIfFull(context.Background(), func(t *store.Tx) error {
		return errors.Join(t.RaiseNumber(office, string(today), last), ledger.AssumeGap(t))
	})
	return errors.Join(errLater, err, earlier.Close())
}
