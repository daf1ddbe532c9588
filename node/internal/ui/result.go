package ui

import "motcua/node/evidence"

// FileStanding is what a file of a dossier is worth.
type FileStanding struct {
	evidence.ToldSigned
	Warning string // why it is void, or was not checked
	Proof   string // the address of a result's slim proof, "" for none
}
