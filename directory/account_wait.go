package directory

import "time"

// RecoveryWait is how long a password or an identity number that rests on one office's word holds only there.
const RecoveryWait = 72 * time.Hour

// Wait confines something to one office for a time. The zero Wait confines nothing.
type Wait struct {
	Office OfficeCode `cbor:"1,keyasint" json:"office"`
	Until  int64      `cbor:"2,keyasint" json:"until"` // Unix seconds
}

// Runs tells whether the wait has not ended.
func (w Wait) Runs(now time.Time) bool { return w.Until != 0 && now.Unix() < w.Until }

// Excludes tells whether an office must still wait.
func (w Wait) Excludes(office OfficeCode, now time.Time) bool {
	return w.Runs(now) && office != w.Office
}

// SeenAt returns the account as an office may rely on it: a number that waits is only claimed there.
func (a Account) SeenAt(office OfficeCode, now time.Time) Account {
	if a.Proofs.NumberWait.Excludes(office, now) {
		a.Proofs.Identity = ""
	}
	return a
}
