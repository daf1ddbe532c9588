package web

import "motcua/node/internal/site"

type (
	// Node is what the pages need of the node beside its office. Every field but Jobs must be set.
	Node = site.Node
	// Edition is what the directory's tables say of themselves and of the whole province.
	Edition = site.Edition
	// OfficeTables are the tables of offices, their levels and their nodes.
	OfficeTables = site.OfficeTables
	// ProcedureTables are the tables of the catalogue.
	ProcedureTables = site.ProcedureTables
	// Signer signs and verifies sessions.
	Signer = site.Signer
	// Line tells whom the node can reach.
	Line = site.Line
	// Sticks carry parcels between offices by hand.
	Sticks = site.Sticks
)
