package replacement

import (
	"cmp"
	"slices"

	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store/ledger"
)

// NotesOnlySignature tells that the last event of a chain notes no amendment, but that a replacement was signed by
// hand on one of the chains below. In doubt it is false.
func NotesOnlySignature(chain []dossier.Signed, below [][]dossier.Signed) bool {
	last := len(chain) - 1
	if chain[last].Event.Kind != action.AmendmentNoted {
		return false
	}

	note, _ := dossier.BodyOf[dossier.AmendmentNoted](chain[last].Event) // the chain was folded
	before, _ := dossier.Replay(chain[:last])
	asked, _ := ledger.ChildOf(before, note.Child)
	known := cmp.Or(asked.Amendment, asked.Head)

	for _, kid := range below {
		from := slices.IndexFunc(kid, func(e dossier.Signed) bool { return e.ID() == known })
		to := slices.IndexFunc(kid, func(e dossier.Signed) bool { return e.ID() == note.Head })
		if from < 0 || to <= from {
			continue
		}

		for i := from + 1; i <= to; i++ {
			kind := kid[i].Event.Kind
			if kind != action.HandSigned && kind != action.Progressed && !NotesOnlySignature(kid[:i+1], below) {
				return false
			}
		}
		return true
	}
	return false
}
