package ledger

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
)

// lostMachinesName is among the settings that package recovery declares.
const lostMachinesName = "numbers/lost machines"

// SetLostMachines notes when the office's former machines were replaced, in Unix seconds.
func SetLostMachines(t *store.Tx, replaced []int64) error {
	var all []byte
	for _, at := range replaced {
		all = binary.BigEndian.AppendUint64(all, uint64(at))
	}
	if old, _, err := t.Get(lostMachinesName); err == nil && bytes.Equal(old, all) {
		return nil
	}
	return t.Set(lostMachinesName, all)
}

// forgottenLosses are those after which a series has left a gap that a later loss has undone. Names and values are
// their times, in Unix milliseconds.
const forgottenLosses store.Book[int64] = "ledger/forgotten-losses"

// NoteGap tells the directory that a series leaves its gap for the last loss. If that is lost too, the next gap begins
// at the same number, and has to be wider.
func NoteGap(t *store.Tx, series string) error {
	loss, err := LastLoss(t)
	if err != nil || loss == 0 {
		return err
	}
	return lifecycle.Book(forgottenLosses).Deposit(t.Inherited(""), fmt.Sprint(series, "/", loss), loss, loss)
}

// AssumeGap is for data that return to an earlier state together with the directory, which then knows of no gap. Any
// series may have left the one for the last loss.
func AssumeGap(t *store.Tx) error {
	loss, err := LastLoss(t)
	if err != nil || loss == 0 {
		return err
	}
	return forgottenLosses.Put(t, fmt.Sprint(loss), loss)
}

func gapTable() lifecycle.Table {
	return lifecycle.Table{
		Place:   lifecycle.Book(forgottenLosses),
		Title:   directory.Text{VI: "Số đã cấp", EN: "Numbers given"},
		Owner:   lifecycle.Office,
		Persons: lifecycle.Nobody,
		Kept:    lifecycle.Permanent,
		Merger:  lifecycle.NotNeeded,
		Loss: lifecycle.Deposited(func(t *store.Tx, _ string, loss int64) error {
			return forgottenLosses.Put(t, fmt.Sprint(loss), loss)
		}),
	}
}

// gapsOfMachine is how far a restored machine can have come, in gaps. It leaves one at its start, may leave another
// when it first reaches the directory, and gives fewer numbers than a third has.
const gapsOfMachine = 3

// GapsAfterLoss is how many times a series leaves its usual gap after a loss: once, and more for each restored machine
// or disk that was lost in turn. The series was last written at a time in Unix milliseconds. Machines of the day
// before that count too, because their successor may not have left all its gaps by then.
func GapsAfterLoss(t *store.Tx, written int64) (uint32, error) {
	all, _, err := t.Get(lostMachinesName)
	since := time.UnixMilli(written).Add(-24 * time.Hour).Unix()
	lost := uint32(0)
	for ; len(all) >= 8; all = all[8:] {
		if int64(binary.BigEndian.Uint64(all)) >= since {
			lost++
		}
	}
	forgotten := uint32(0)
	errForgotten := forgottenLosses.Each(t.Inherited(""), "", "", func(_ string, loss int64) (bool, error) {
		if loss/1000 >= since {
			forgotten++
		}
		return true, nil
	})
	inTurn := max(lost, 1) - 1 + forgotten
	return 1 + gapsOfMachine*inTurn, errors.Join(UnlessDamaged(err), UnlessDamaged(errForgotten))
}
