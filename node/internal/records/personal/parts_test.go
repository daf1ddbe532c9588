package personal

import (
	"slices"
	"testing"

	"motcua/crypto/digest"
	"motcua/directory"
)

func TestADossierThatItsOfficeLacksIsNamed(t *testing.T) {
	v := Survey{
		Dossiers: []Dossier{{Line: Line{Code: "accepted", Alias: "filed"}}, {Line: Line{Code: "old copy"}}},
	}
	tracks := []directory.Track{{Code: "filed"}, {Code: "new", Alias: "old copy"}, {Code: "lost"}}
	if v.Unfound = v.unfound(tracks); !slices.Equal(v.Unfound, []string{"lost"}) || v.Complete() {
		t.Errorf("not found: %v", v.Unfound)
	}
	if v.Gaps = []Gap{{Codes: []string{"lost"}}}; v.unfound(tracks) != nil {
		t.Error("a dossier of a silent office is named twice")
	}
}

func TestADownloadIsDividedByWholeDossiers(t *testing.T) {
	parts := func(sizes ...int64) (out []int) {
		var h Holding
		for i, n := range sizes {
			h.Dossiers = append(h.Dossiers, Line{Chain: digest.Digest{byte(i)}, Submitted: Moment(i), Bytes: n})
		}
		for _, d := range dossiersOf([]Holding{h, h}) {
			out = append(out, d.Part)
		}
		return out
	}
	if got := parts(2*MaxPartBytes, MaxPartBytes-1, 1, 1); !slices.Equal(got, []int{1, 2, 2, 3}) {
		t.Errorf("by size: %v", got)
	}
	if got := parts(make([]int64, MaxPartDossiers+1)...); !slices.Equal(got[MaxPartDossiers-1:], []int{1, 2}) {
		t.Errorf("by number: %v", got)
	}
}
