package ledger

import (
	"fmt"
	"time"

	"motcua/crypto/cbor"
	"motcua/node/store"
)

// This file remembers how far the data of the last restore reached.
//
// A node cannot know whether the lost machine worked offline after its last backup. So a restore is no damage report:
// the desk names the period, and the staff compare it with their papers.

// RestorePointSetting is the name under which the point is stored.
const RestorePointSetting = "restore-point"

// RestorePoint is a restore. Work between its two times may be missing.
type RestorePoint struct {
	Until time.Time // the backup had everything up to then
	At    time.Time // when it was restored
}

// stored is a Point in Unix seconds. Keys are append only.
type stored struct {
	Until int64 `cbor:"1,keyasint"`
	At    int64 `cbor:"2,keyasint"`
}

// SetRestorePoint stores a point. One without Until changes nothing: it comes from a restore that is repeated after a
// crash.
func SetRestorePoint(t *store.Tx, p RestorePoint) error {
	if p.Until.IsZero() {
		return nil
	}

	b, err := cbor.Marshal(stored{Until: p.Until.Unix(), At: p.At.Unix()})
	if err != nil {
		return fmt.Errorf("encode restore point: %w", err)
	}
	return t.Set(RestorePointSetting, b)
}

// LastRestorePoint returns the last restore, zero for none.
func LastRestorePoint(s *store.Store) (p RestorePoint, err error) {
	err = s.View(func(t *store.Tx) error {
		b, found, err := t.Get(RestorePointSetting)
		if err != nil || !found {
			return err
		}

		var v stored
		if err := cbor.Unmarshal(b, &v); err != nil {
			return fmt.Errorf("decode restore point: %w", err)
		}
		p = RestorePoint{Until: time.Unix(v.Until, 0), At: time.Unix(v.At, 0)}
		return nil
	})
	return p, err
}
