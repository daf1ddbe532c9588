package report

import (
	"cmp"
	"slices"
)

// Goals are what the province wants of an office, in percent; 0 for no goal.
type Goals struct {
	OnTime, Online, Shorter, Satisfied float64
	Electronic                         float64 // of interlinked dossiers
}

// Goals takes all but Shorter from the index: the share from which the part on that matter gives all its points.
//
// Deprecated: pages show the province's own table of goals.
func (d Definitions) Goals() Goals {
	return Goals{
		OnTime:  d.Index.fullAt(Punctual.String(), Timely.String()),
		Online:  d.Index.fullAt(WhollyOnline.String(), Online.String()),
		Shorter: float64(d.Shorter), Satisfied: d.Index.fullAt(Content),
	}
}

// fullAt is the threshold of the first part that counts one of some numbers; 0 if none does.
func (x Index) fullAt(numbers ...string) float64 {
	for _, g := range x.Groups {
		for _, p := range g.Parts {
			if slices.Contains(numbers, p.Count) {
				return cmp.Or(p.FullAt, 100)
			}
		}
	}
	return 0
}
