package results_test

import (
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/records/privacy"
)

func TestADossierThatItsOfficeLacksIsNamed(t *testing.T) {
	v := privacy.Survey{
		Dossiers: []privacy.Dossier{
			{Code: "accepted", Alias: "filed"}, {Code: "old copy"},
		},
	}
	tracks := []directory.Track{{Code: "filed"}, {Code: "new", Alias: "old copy"}, {Code: "lost"}}
	if v.Unfound = privacy.Unaccounted(v, tracks); !slices.Equal(v.Unfound, []string{"lost"}) || v.Complete() {
		t.Errorf("not found: %v", v.Unfound)
	}
	if v.Gaps = []privacy.Gap{{Codes: []string{"lost"}}}; privacy.Unaccounted(v, tracks) != nil {
		t.Error("a dossier of a silent office is named twice")
	}
}

func TestADownloadIsDividedByWholeDossiers(t *testing.T) {
	parts := func(sizes ...int64) (out []int) {
		var h privacy.Holding
		for i, n := range sizes {
			h.Dossiers = append(h.Dossiers, privacy.Line{
				Chain: digest.Digest{byte(i)}, Submitted: privacy.Moment(i), Bytes: n,
			})
		}
		for _, d := range privacy.DossiersOf([]privacy.Holding{h, h}) {
			out = append(out, d.Part)
		}
		return out
	}
	if got := parts(2*privacy.MaxPartBytes, privacy.MaxPartBytes-1, 1, 1); !slices.Equal(got, []int{1, 2, 2, 3}) {
		t.Errorf("by size: %v", got)
	}
	got := parts(make([]int64, privacy.MaxPartDossiers+1)...)
	if !slices.Equal(got[privacy.MaxPartDossiers-1:], []int{1, 2}) {
		t.Errorf("by number: %v", got)
	}
}
