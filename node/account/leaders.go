package account

import (
	"fmt"
	"slices"
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// LeaderGapDays is how long an office remembers that it has lost a signatory or an admin. Whoever was put out of the
// way has noticed it by then.
const LeaderGapDays = 30

// leaders are the office's signatories and admins by the last roster, under the rule TwoPersons. Keys are append only.
type leaders struct {
	IDs  []directory.AccountID `cbor:"1,keyasint,omitempty"`
	Left int64                 `cbor:"2,keyasint,omitempty"` // when a roster last lacked one, Unix seconds
}

const storedLeaders = store.Book[leaders]("people/leaders") // one row, named ""

func (rt *Rights) leadersAmong(staff []directory.Account) (ids []directory.AccountID) {
	for _, a := range staff {
		if !a.MustChange && (rt.IsAdmin(a) || a.HasOwn(rt.Code, directory.Signatory, rt.Today())) {
			ids = append(ids, a.ID)
		}
	}
	return ids
}

// next returns the row for the leaders of a moment.
func (l leaders) next(ids []directory.AccountID, now time.Time) leaders {
	hasLeft := func(id directory.AccountID) bool { return !slices.Contains(ids, id) }
	if slices.ContainsFunc(l.IDs, hasLeft) {
		l.Left = now.Unix()
	}
	l.IDs = ids
	return l
}

func (rt *Rights) keepLeaders(t *store.Tx, staff []directory.Account) error {
	old, _, err := storedLeaders.Get(t, "")
	if ledger.UnlessDamaged(err) != nil {
		return err
	}

	next := old.next(rt.leadersAmong(staff), rt.Now())
	if err == nil && slices.Equal(next.IDs, old.IDs) {
		return nil
	}
	return storedLeaders.Put(t, "", next)
}

// LeaderGapEnd returns the first day that is [LeaderGapDays] after the office has last lost a signatory or an admin.
// It is "" if that day has come.
func (rt *Rights) LeaderGapEnd() (directory.Date, error) {
	staff, err := rt.Staff()
	if err != nil {
		return "", fmt.Errorf("read the staff: %w", err)
	}

	kept, err := lifecycle.Get(rt.Store, storedLeaders, "")
	if ledger.UnlessDamaged(err) != nil {
		return "", fmt.Errorf("read the office's leaders: %w", err)
	}

	left := kept.next(rt.leadersAmong(staff), rt.Now()).Left // a copy may be later than the last roster
	if end := directory.DateOf(time.Unix(left, 0)).AddDays(LeaderGapDays); end > rt.Today() {
		return end, nil
	}
	return "", nil
}
