package certentry

import "motcua/node/dossier/status"

// State is what the books say of a dossier that has ended at the counter. The API returns it.
type State string

// The states. A dossier without entries has none.
const (
	Unsigned  State = "unsigned" // an entry waits for its signer
	Certified State = "signed"
	Void      State = "void" // all entries are struck out or recalled

	Unknown State = "unknown" // the dossier was handed over, and its entries are not here
)

// Phase is the one that a dossier in this state has instead of "returned", "" for none.
func (s State) Phase() status.Phase {
	switch s {
	case Unsigned:
		return status.Uncertified
	case Void:
		return status.Void
	case Unknown:
		return status.Untold
	default:
		return ""
	}
}

// Uncertified reports whether a dossier in this state is known to lack a valid certification, although it has ended.
func Uncertified(s State) bool { return s == Unsigned || s == Void }

// Progress sums up the entries of a dossier.
type Progress struct {
	State   State
	Signers []string
	At      int64    // of the last signature, or when the last entry was made void; Unix milliseconds
	Lines   []string // one for each entry, in the words of the book
}
