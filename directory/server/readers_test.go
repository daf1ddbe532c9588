package server_test

import (
	"net/http"
	"strings"
	"testing"
	"testing/synctest"

	"motcua/directory"
	"motcua/directory/server"
)

func TestBranchesWaitForANodeThatIsNotKnownToReadThem(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := found(t, 3)
		must[server.Published](w, "dir-1", http.MethodPost, "/publish", publication())
		w.join(commune, 1)

		branches := server.Publication{Annexes: []directory.Annex{{Name: directory.BranchesAnnex, Body: []byte("{}")}}}
		_, _, said := askAdmin[server.Published](w, "dir-1", http.MethodPost, "/publish", branches)
		if !strings.Contains(said, "wait for the nodes of "+string(commune)) {
			t.Errorf("answer = %q, want a refusal that names the node", said)
		}
	})
}
