// Package dossieraudit has the self-audit's checks of dossiers: their chains, their codes, the lists that show them,
// and who can act on them. It also rebuilds the lists where they differ.
package dossieraudit

import (
	"motcua/directory"
	"motcua/node/casework/team"
	"motcua/node/records/handover"
	"motcua/node/store/consistency"
	"motcua/node/store/ledger"
	"motcua/node/store/module"
)

// Checks are those of one office. All fields are required.
type Checks struct {
	*ledger.Ledger
	Team  *team.Team
	Giver *handover.Giver
}

// Module declares the checks.
func (c Checks) Module() module.Module {
	return module.Module{Name: "dossieraudit", Audits: []consistency.Check{
		{Name: "chains", Run: c.checkChains, Title: directory.Text{VI: "Nhật ký hồ sơ", EN: "Histories of dossiers"}},
		{Name: "codes", Run: c.checkCodes, Title: directory.Text{VI: "Mã hồ sơ", EN: "Dossier codes"}},
		{Name: "lists", Run: c.checkLists, Title: directory.Text{VI: "Danh sách hồ sơ", EN: "Lists of dossiers"}},
		{Name: "actors", Run: c.checkActors, Title: directory.Text{VI: "Người xử lý", EN: "Who can act"}},
	}}
}
