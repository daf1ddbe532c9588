package lifecycle

import (
	"errors"

	"motcua/directory"
)

// Loss says what becomes of rows that were written after the disk image or backup from which a node runs.
type Loss struct {
	Kind LossKind
	// Advice is that of [Lost].
	Advice directory.Text
}

// LossKind is the kind of a [Loss].
type LossKind string

// The kinds.
const (
	LossRebuilt  LossKind = "rebuilt"
	LossRegained LossKind = "regained"
	LossLost     LossKind = "lost"
)

var (
	// Rebuilt rows hold nobody's work: a node writes them by itself, and would write them again. Only they do not bar
	// the way back to an earlier version: see [motcua/node/store.Store.Census].
	Rebuilt = Loss{Kind: LossRebuilt}
	// Regained rows come back from other offices or from the directory, or with the records that they belong to.
	Regained = Loss{Kind: LossRegained}
)

// Lost rows do not come back. The advice tells the office what to do.
func Lost(advice directory.Text) Loss { return Loss{Kind: LossLost, Advice: advice} }

func (l Loss) validate() error {
	return errors.Join(
		require(l.Kind != "", "Loss has no answer"),
		require(l.Kind != LossLost || inBoth(l.Advice), "Loss needs both languages"),
	)
}
