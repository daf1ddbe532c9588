package regain

import (
	"crypto/rand"
	"errors"
	"time"

	"motcua/directory"
	"motcua/node/internal/casework/serial"
	"motcua/node/internal/records/lifecycle"
	"motcua/node/ledger"
	"motcua/node/store"
)

// sheetGap is how many numbers the slips, letters and registers of a year leave out after one loss.
type sheetGap struct {
	Year int    `cbor:"1,keyasint"`
	Size uint32 `cbor:"2,keyasint"`
}

// forgottenGaps are those that a later loss has undone, and that were left once more.
const forgottenGaps store.Book[sheetGap] = "regain/forgotten-gaps"

// skipSheetNumbers leaves out the numbers that may have been given since the last report. It deposits the gap:
// a second rollback to the same disk would else go on where the first did.
func (a *Auditor) skipSheetNumbers(t *store.Tx, now time.Time) error {
	m, err := readBookmark(t)
	if ledger.UnlessDamaged(err) != nil {
		return err
	}
	size, err := serial.Gap(t, m.At, now.UnixMilli())
	if err != nil {
		return err
	}
	gap := sheetGap{Year: now.In(directory.Zone).Year(), Size: size}
	return errors.Join(a.leaveOut(t, gap), lifecycle.Book(forgottenGaps).Deposit(t, rand.Text(), now.UnixMilli(), gap))
}

func (a *Auditor) leaveOut(t *store.Tx, gap sheetGap) error {
	return t.Prints().LeaveOut(string(a.Code), gap.Year, gap.Size)
}

func (a *Auditor) restoreGap(t *store.Tx, name string, gap sheetGap) error {
	if _, left, err := forgottenGaps.Get(t, name); err != nil || left {
		return err
	}
	return errors.Join(a.leaveOut(t, gap), forgottenGaps.Put(t, name, gap))
}
