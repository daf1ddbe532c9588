package ui

import (
	"strings"

	"motcua/node/dossier/evidence"
)

// FileStanding is what a file of a dossier is worth.
type FileStanding struct {
	evidence.ToldSigned
	Warning string // why it is void, or was not checked
	Proof   string // the address of a result's slim proof, "" for none
	Checks  bool   // the portal can verify it
}

// Print offers a sheet by its addresses: as PDF for A4, and for a roll and as a page where it has those.
type Print struct {
	Label, Hint    string
	A4, Roll, Page string
	DOCX           string // of a form that is printed into its original
}

// DOCXLabel is the label without the format of the other link.
func (p Print) DOCXLabel() string { return strings.TrimSuffix(p.Label, " (PDF)") }
