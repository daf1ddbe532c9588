package revocation

import (
	"motcua/directory"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the counts of revocations. The directory has them too.
func Module() module.Module {
	return module.Module{Name: "revocation", Tables: []lifecycle.Table{{
		Place:   lifecycle.Book(entries),
		Title:   directory.Text{VI: "Khóa đã thu hồi", EN: "Revoked credentials"},
		Owner:   lifecycle.Office,
		Persons: lifecycle.Staff,
		Kept:    lifecycle.Permanent,
		Merger:  lifecycle.NotNeeded,
		Loss:    lifecycle.Regained,
	}}}
}
