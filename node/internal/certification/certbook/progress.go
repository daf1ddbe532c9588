package certbook

// State is what the books say of a dossier that has ended at the counter. The API returns it.
type State string

// The states. A dossier without entries has none.
const (
	Unsigned  State = "unsigned" // an entry waits for its signer
	Certified State = "signed"
	Void      State = "void" // all entries are struck out or recalled

	Unknown State = "unknown" // the dossier was handed over, and its entries are not here
)

// LabelKey returns the key of the words that a dossier in this state shows instead of "returned", or "" for none.
func LabelKey(s State) string {
	switch s {
	case Unsigned:
		return "certify.waits"
	case Void:
		return "certify.void"
	case Unknown:
		return "untold.state"
	}
	return ""
}

// Uncertified reports whether a dossier in this state is known to lack a valid certification, although it has ended.
func Uncertified(s State) bool { return s == Unsigned || s == Void }

// Progress sums up the entries of a dossier.
type Progress struct {
	State   State
	Signers []string
	At      int64    // of the last signature, Unix milliseconds
	Lines   []string // one for each entry, in the words of the book
}
