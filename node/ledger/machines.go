package ledger

import (
	"bytes"
	"encoding/binary"
	"time"

	"motcua/node/store"
)

// lostMachinesName is among the settings that package regain declares.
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

// gapsOfMachine is how far a restored machine can have come, in gaps. It leaves one at its start, may leave another
// when it first reaches the directory, and gives fewer numbers than a third has.
const gapsOfMachine = 3

// GapsAfterLoss is how many times a series leaves its usual gap after a loss: once, and more for each restored machine
// that was lost in turn. The series was last written at a time in Unix milliseconds. Machines of the day before that
// count too, because their successor may not have left all its gaps by then.
func GapsAfterLoss(t *store.Tx, written int64) (uint32, error) {
	all, _, err := t.Get(lostMachinesName)
	since := time.UnixMilli(written).Add(-24 * time.Hour).Unix()
	lost := uint32(0)
	for ; len(all) >= 8; all = all[8:] {
		if int64(binary.BigEndian.Uint64(all)) >= since {
			lost++
		}
	}
	return 1 + gapsOfMachine*(max(lost, 1)-1), UnlessDamaged(err)
}
