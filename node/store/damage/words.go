package damage

import "motcua/node/base/i18n"

// keysOf are the keys of what a kind of damage is, and of its remedy.
var keysOf = map[Kind][2]string{
	OldCopy:   {"damage.old_copy", "damage.old_copy_do"},
	Events:    {"damage.events", "damage.events_do"},
	Paper:     {"damage.paper", "damage.paper_do"},
	Signature: {"damage.signature", "damage.signature_do"},
	Code:      {"damage.code", "damage.code_do"},
	Conflict:  {"damage.conflict", "damage.conflict_do"},
	Record:    {"damage.record", "damage.record_do"},
	Database:  {"damage.database", "damage.database_do"},
}

// Words says what a kind of damage is, and what to do about it. A kind of a later version has general words.
func (k Kind) Words(l i18n.Lang) (what, remedy string) {
	keys, known := keysOf[k]
	if !known {
		keys = keysOf[Database]
	}
	return l.T(keys[0]), l.T(keys[1])
}
