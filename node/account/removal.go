package account

import (
	"context"
	"fmt"
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// removalDays is how long an office remembers that its admin has put a signatory aside. She has noticed it by then.
const removalDays = 30

// removal is when that has last happened. Keys are append only.
type removal struct {
	IDs []directory.AccountID `cbor:"1,keyasint,omitempty"` // only in stored rows, and never read
	At  int64                 `cbor:"2,keyasint,omitempty"` // Unix seconds
}

const removals = store.Book[removal]("people/leaders") // one row, named ""

// noteRemoval comes before an admin's change that may keep somebody from signing.
func (s *Staff) noteRemoval(ctx context.Context, id directory.AccountID) error {
	a, err := s.Rights.accountHere(id)
	if err != nil || !a.HasOwn(s.Code, directory.Signatory, s.Today()) {
		return ledger.UnlessNotFound(err)
	}
	return s.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		return removals.Put(t, "", removal{At: s.Now().Unix()})
	})
}

// RemovalEnd returns the day from which on it no longer counts that an admin has ended a signatory's role, or has
// disabled, barred or reset that account. It is "" if that day has come.
func (rt *Rights) RemovalEnd() (directory.Date, error) {
	last, err := lifecycle.Get(rt.Store, removals, "")
	if ledger.UnlessDamaged(err) != nil {
		return "", fmt.Errorf("read the last removal of a signatory: %w", err)
	}

	if end := directory.DateOf(time.Unix(last.At, 0)).AddDays(removalDays); end > rt.Today() {
		return end, nil
	}
	return "", nil
}
