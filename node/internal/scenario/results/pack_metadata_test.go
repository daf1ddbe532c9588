package results_test

import (
	"testing"

	"motcua/directory"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/internal/records/archive/pack"
	"motcua/node/internal/records/retention"
	"motcua/node/sheet"
	"motcua/node/view"
)

func TestAnUnsignedCertificationIsNotArchivedAsReturned(t *testing.T) {
	var v view.Dossier
	v.Status = dossier.StatusReturned
	v.Outcome = dossier.Approved
	v.History = []sheet.Event{{Kind: act.Served}}
	v.Steps = []sheet.Step{{Step: directory.Step{Kind: directory.StepDecide}, State: sheet.StepCurrent}}

	if got := pack.MetadataOf(v, retention.Term{}).Outcome; got != "Chờ ký" {
		t.Errorf("outcome = %q, want that it waits for its signer", got)
	}

	v.Decided, v.Returned = 1000, 2000
	if m := pack.MetadataOf(v, retention.Term{}); !m.Decided.IsZero() || !m.Returned.IsZero() {
		t.Errorf("decided at %v and returned at %v, want neither", m.Decided, m.Returned)
	}

	m := pack.MetadataOf(v, retention.Term{Ended: "2026-11-24", Until: "2028-12-31"})
	if m.Closed != "" || m.Retention.Until != "" {
		t.Errorf("closed on %q and kept until %q, want neither", m.Closed, m.Retention.Until)
	}
}
