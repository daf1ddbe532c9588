package dossier

import (
	"errors"
	"testing"

	"motcua/node/dossier/action"
)

func init() { sampleBodies[action.Linked] = Linked{Account: "anh", SeenAt: "H32.22327"} }

func TestNoEventMovesAnOnlineDossierToAnotherAccount(t *testing.T) {
	s := State{Submission: Submission{Applicant: Applicant{Account: "anh"}}}
	if _, err := foldLinked(s, Signed{}, Linked{Account: "ba"}); !errors.Is(err, ErrChain) {
		t.Errorf("got %v, want %v", err, ErrChain)
	}
}
