package letter

import (
	"slices"
	"time"

	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
)

// addApology adds the apology of the office in charge, unless the counter has given one. It is a letter at once, so
// that office can print it before the root has taken note.
func (r *reader) addApology(root []dossier.Signed) {
	for _, request := range root {
		if request.Event.Kind != action.Requested || r.count[Extend] > 0 {
			continue
		}
		child := r.children[dossier.ChildNamed(request.Event)]
		i := slices.IndexFunc(child, func(e dossier.Signed) bool { return e.Event.Kind == action.Apologised })
		if i < 0 {
			continue
		}

		apology, f := child[i], dossier.FactsOf(child[i].Event)
		r.length = int(request.Event.Seq) + 1
		for r.length < len(root) && root[r.length].Event.At <= apology.Event.At {
			r.length++
		}
		r.due = time.Unix(f.Was, 0)
		r.add(Extend, apology, f)
		sorting.SortStableFunc(r.letters, func(a, b Letter) int { return a.Length - b.Length })
	}
}
