package bridge

import (
	"fmt"

	"motcua/crypto/digest"
	"motcua/node/casework/attribution"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// Intake says how the office received a dossier that has ended as [dossier.EnteredElsewhere]. Such a dossier is not
// settled, so reports count its mirror in its place. Times are as in [indicator.Item].
type Intake struct {
	Begun   int64 `cbor:"1,keyasint,omitzero"`
	Due     int64 `cbor:"2,keyasint,omitzero"`
	OnPaper bool  `cbor:"3,keyasint,omitzero"`
}

// CountsAsMirror tells whether [Lists.EachCounted] stands in for one of the office's own dossiers.
func CountsAsMirror(t *store.Tx, chain digest.Digest) (bool, error) {
	row, err := t.Rows().Get(chain)
	if row.Code == "" {
		return false, ledger.UnlessGone(err)
	}
	m, err := linked(t, row.Code)
	if err != nil {
		return false, err
	}

	m, err = m.withIntake(t)
	return m.hasIntake(), err
}

func (m Mirror) hasIntake() bool { return m.Intake != Intake{} }

// withIntake reads the intake from the dossier m.Own as it stands, so that a reopened one counts by itself again.
func (m Mirror) withIntake(t *store.Tx) (Mirror, error) {
	if m.Own == "" {
		return m, nil
	}
	row, err := t.Rows().ByCode(m.Own)
	if ledger.UnlessGone(err) != nil {
		return m, fmt.Errorf("read the dossier of a mirror: %w", err)
	}
	stopped := ledger.RowSummary(&row).Phase.WithoutResult()
	if row.Code == "" || stopped && len(row.Figure) == 0 {
		return m, nil // it ended at a closed office, which has handed its intake over
	}

	m.Intake = Intake{}
	if !stopped {
		return m, nil
	}
	if replaces, err := m.replaces(t, row); !replaces || err != nil {
		return m, err
	}

	own, err := indicator.Unpack(row.Figure)
	m.Intake = Intake{Begun: own.Begun, Due: own.Due, OnPaper: own.Marks&indicator.OnPaper != 0}
	m.Procedure = own.Procedure
	m.Inherited = false // the closed office left it to the dossier
	return m, err
}

// replaces tells whether a stopped dossier went on as this mirror, and is not counted by an office in charge.
func (m Mirror) replaces(t *store.Tx, row store.Row) (bool, error) {
	if e, err := attribution.Of(t, row.Chain); err != nil || e.Office != "" {
		return false, err
	}
	if row.Grave != nil { // the cause was destroyed with the chain
		return m.Settled > 0, nil
	}
	return ledger.RowSummary(&row).Phase == status.Continued, nil
}

// staysInMerger tells whether it goes on counting at an office that closes.
func (m Mirror) staysInMerger() bool { return m.State.Ended() && (m.Settled > 0 || !m.hasIntake()) }
