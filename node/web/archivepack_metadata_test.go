package web_test

import (
	"testing"

	"motcua/directory"
	"motcua/node/casework/query"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
	"motcua/node/store/retention"
	"motcua/node/web/archivepack"
)

func TestAnUnsignedCertificationIsNotArchivedAsReturned(t *testing.T) {
	var v query.Dossier
	v.Status = dossier.StatusReturned
	v.Outcome = dossier.Approved
	v.History = []overview.Event{{Kind: action.Served}}
	v.Steps = []overview.Step{{Step: directory.Step{Kind: directory.StepDecide}, State: overview.StepCurrent}}

	if got := archivepack.MetadataOf(v, retention.Term{}).Outcome; got != "Chờ ký" {
		t.Errorf("outcome = %q, want that it waits for its signer", got)
	}

	v.Decided, v.Returned = 1000, 2000
	if m := archivepack.MetadataOf(v, retention.Term{}); !m.Decided.IsZero() || !m.Returned.IsZero() {
		t.Errorf("decided at %v and returned at %v, want neither", m.Decided, m.Returned)
	}

	m := archivepack.MetadataOf(v, retention.Term{Ended: "2026-11-24", Until: "2028-12-31"})
	if m.Closed != "" || m.Retention.Until != "" {
		t.Errorf("closed on %q and kept until %q, want neither", m.Closed, m.Retention.Until)
	}
}
