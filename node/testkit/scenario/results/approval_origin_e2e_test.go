//go:build e2e

package results_test

import (
	"testing"

	"motcua/node/dossier"
	"motcua/node/testkit/printtest"
)

func TestADraftThatWasSentBackShowsTheCorrection(t *testing.T) {
	c := newCommune(t)
	choice := c.proposed()
	must(t, c.Proposals.SendBack(t.Context(), c.head, choice, "Sai tên", ""))
	c.correct(choice.Chain, func(who *dossier.Applicant) { who.Name = "Nguyễn Thị Ảnh Hà" })
	_, seen := c.read(choice.Chain)
	printtest.Says(t, seen, "NGUYỄN THỊ ẢNH HÀ")
}
