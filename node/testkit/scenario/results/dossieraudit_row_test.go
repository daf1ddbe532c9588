package results_test

import (
	"testing"

	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

func TestOnlyASubmissionKeepsItsTurnAfterAMessage(t *testing.T) {
	s := dossier.State{Status: dossier.StatusSubmitted, At: 2}
	r := store.Row{Kind: store.RowSubmission, Status: string(s.Status), Bucket: string(ledger.BucketNew), Updated: 1}
	if err := ledger.CheckRow(r, s); err != nil {
		t.Error(err)
	}
	r.Kind = store.RowRoot
	if ledger.CheckRow(r, s) == nil {
		t.Error("a dossier's row may be behind its chain")
	}
}
