package lifecycle

import (
	"errors"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/store"
)

// Loss says what becomes of rows that were written after the disk image or backup from which a node runs.
type Loss struct {
	Kind LossKind
	// Advice is that of [Lost] or [Loss.AndLost].
	Advice directory.Text
	// Restore is the function of [Deposited], on an encoded value.
	Restore func(t *store.Tx, name string, value []byte) error
}

// LossKind is the kind of a [Loss].
type LossKind string

// The kinds.
const (
	LossRebuilt   LossKind = "rebuilt"
	LossRegained  LossKind = "regained"
	LossDeposited LossKind = "deposited"
	LossLost      LossKind = "lost"
)

var (
	// Rebuilt rows hold nobody's work: a node writes them by itself, and would write them again. Only they do not bar
	// the way back to an earlier version: see [motcua/node/store.Store.Census].
	Rebuilt = Loss{Kind: LossRebuilt}
	// Regained rows come back from other offices or from the directory, or with the records that they belong to.
	Regained = Loss{Kind: LossRegained}
	// LostLog rows tell what happened when. They do not come back, and nobody can enter them again.
	LostLog = Lost(directory.Text{
		VI: "Ghi khoảng thời gian bị thiếu vào biên bản sự cố.",
		EN: "Note the missing period in the incident report.",
	})
)

// Lost rows do not come back. The advice tells the office what to do.
func Lost(advice directory.Text) Loss { return Loss{Kind: LossLost, Advice: advice} }

// Deposited rows forbid something, and come back from the directory. The service calls [store.Place.Deposit] in the
// transaction that makes such a fact.
//
// After a loss, restore gets each forgotten fact, unless the node has a later one of that name. Different names come
// in any order. The transaction has the books that the fact was made in, own or inherited. Restore must be idempotent,
// and deposits nothing. The record that the fact is about may be lost. After an error the fact is offered again, and
// until then the node has not caught up. A [ReadOnly] table gets its facts again after a hand-over has brought rows.
func Deposited[T any](restore func(t *store.Tx, name string, fact T) error) Loss {
	return Loss{Kind: LossDeposited, Restore: func(t *store.Tx, name string, value []byte) error {
		var fact T
		if err := cbor.Unmarshal(value, &fact); err != nil {
			return err
		}
		return restore(t, name, fact)
	}}
}

// AndLost says that the rest of a [Deposited] table does not come back. The advice tells the office what to do.
func (l Loss) AndLost(advice directory.Text) Loss {
	l.Advice = advice
	return l
}

// AwaitsBackup tells whether the disk may be an old image whose backup is still to answer. A job then puts off what
// the backup may show to be done already.
func AwaitsBackup(s *store.Store, now time.Time) bool {
	doubt, err := View(s, store.DoubtOf)
	return err == nil && now.Sub(time.UnixMilli(doubt.Since)).Abs() < store.DoubtWait
}

func (l Loss) validate() error {
	advises := l.Kind == LossLost || l.Advice != directory.Text{}
	return errors.Join(
		require(l.Kind != "", "Loss has no answer"),
		require(l.Kind != LossDeposited || l.Restore != nil, "Deposited needs a function"),
		require(!advises || inBoth(l.Advice), "Loss needs both languages"),
	)
}
