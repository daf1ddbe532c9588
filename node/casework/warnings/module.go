package warnings

import (
	"math"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/warning"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
	"motcua/node/store/module"
)

// Module declares the records, and the checks that need nothing but dossiers.
func Module(here *env.Env) module.Module {
	c := checks{here}
	return module.Module{
		Name: "warned",
		Warnings: []warning.Check{
			whileOpen(c.otherCase), whileOpen(feesOfOtherCases), c.outdatedBill,
			whileOpen(c.ofOthers), whileOpen(c.missingDocuments), whileOpen(c.twoNames), c.twoNamesOfEntry,
			whileOpen(birthYears), whileOpen(c.ofRoles), whileOpen(c.unnamed), whileOpen(c.unsureAddress),
			whileOpen(c.typedName),
		},
		Tables: []lifecycle.Table{{
			Place:   lifecycle.Book(records),
			Title:   directory.Text{VI: "Nhật ký cảnh báo của hồ sơ", EN: "Records of dossiers' warnings"},
			Owner:   lifecycle.AnyDossier(lifecycle.BySegment(0)),
			Persons: lifecycle.OfDossier,
			Kept:    lifecycle.WithOwner,
			Merger:  lifecycle.Joined("warnings", pack, put),
			Loss: lifecycle.Lost(directory.Text{
				VI: "Không cần nhập lại. Cảnh báo còn hiệu lực vẫn hiện ở trang hồ sơ.",
				EN: "Enter nothing again. The dossier's page shows the warnings that still hold.",
			}),
		}},
	}
}

func pack(t *store.Tx, row store.Row) ([]Record, []dossier.Attachment, error) {
	all, err := records.List(t, row.Chain.String(), math.MaxInt)
	return all, nil, err
}
