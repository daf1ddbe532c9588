package text

import "motcua/node/damage"

// damageKeys are the keys of what a kind of damage is, and of its remedy.
var damageKeys = map[damage.Kind][2]string{
	damage.OldCopy:   {"damage.old_copy", "damage.old_copy_do"},
	damage.Events:    {"damage.events", "damage.events_do"},
	damage.Paper:     {"damage.paper", "damage.paper_do"},
	damage.Signature: {"damage.signature", "damage.signature_do"},
	damage.Code:      {"damage.code", "damage.code_do"},
	damage.Conflict:  {"damage.conflict", "damage.conflict_do"},
	damage.Record:    {"damage.record", "damage.record_do"},
	damage.Database:  {"damage.database", "damage.database_do"},
}

// Damage says what a kind of damage is, and what to do about it. A kind of a later version has general words.
func (l Lang) Damage(k damage.Kind) (what, remedy string) {
	keys, known := damageKeys[k]
	if !known {
		keys = damageKeys[damage.Database]
	}
	return l.T(keys[0]), l.T(keys[1])
}
