package ledger

import (
	"encoding/binary"
	"fmt"
	"time"

	"motcua/node/store"
	"motcua/node/store/message"
)

// A machine brought back from a backup does not know what the lost one did last: it may have asked for what is
// answered now. What would else be refused for good waits for a while, with its sender, for people to compare both
// sides.

const (
	RestoredName = "restored"
	restoredWait = 60 * 24 * time.Hour
)

// SetRestored notes when the store was brought back, or found to have lost something.
func SetRestored(t *store.Tx, now time.Time) error {
	store.DepositsOf(t).Wake()
	return t.Set(RestoredName, binary.BigEndian.AppendUint64(nil, uint64(now.Unix())))
}

// RefuseUnasked refuses a report that this office has not asked for, or has it wait on a machine that was brought back
// lately.
func (l *Ledger) RefuseUnasked(note string) error {
	lately := false
	err := l.Store.View(func(t *store.Tx) (err error) { lately, err = l.RestoredLately(t); return err })
	if err != nil {
		return err
	}
	if lately {
		return fmt.Errorf(
			"%s, as far as the backup goes that this office was brought back from: it waits for people to look", note)
	}
	return message.Refuse(note, nil)
}

// RestoredLately tells whether the store was brought back, or found to have lost something, within restoredWait.
func (l *Ledger) RestoredLately(t *store.Tx) (bool, error) {
	at, _, err := t.Get(RestoredName)
	if err != nil || len(at) != 8 {
		return false, err
	}
	return l.Now().Sub(time.Unix(int64(binary.BigEndian.Uint64(at)), 0)) < restoredWait, nil
}

const copiedName = "copied"

// SetCopied notes when the data folder was found to be a copy, which may be an old one.
func SetCopied(t *store.Tx, now time.Time) error {
	return t.Set(copiedName, binary.BigEndian.AppendUint64(nil, uint64(now.Unix())))
}

// LastLoss is the last time of SetRestored or SetCopied, in Unix milliseconds; 0 for never. Whatever the node has
// counted before then may be too low.
func LastLoss(t *store.Tx) (last int64, err error) {
	for _, name := range []string{RestoredName, copiedName} {
		at, _, err := t.Get(name)
		if err != nil {
			return 0, err
		}
		if len(at) == 8 {
			last = max(last, 1000*int64(binary.BigEndian.Uint64(at)))
		}
	}
	return last, nil
}
