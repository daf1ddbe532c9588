package guardian

import "motcua/crypto/record"

// Exchange takes a key that somebody else has, if it holds and is newer, and returns the one in force.
//
// Deprecated: Use [KeyFile.TakeFromPeer], which tells when the key cannot be saved.
func (f *KeyFile) Exchange(theirs *record.Record) *record.Record {
	_ = f.TakeFromPeer(theirs)
	return f.Record()
}
