package ui

import (
	"slices"

	"motcua/node/text"
)

// Uploads tells whether the form takes a file.
func (p Ask) Uploads() bool {
	return slices.ContainsFunc(p.Fields, func(f Field) bool { return f.Kind == FileField })
}

// OpenFile asks for the file of a draft.
func OpenFile(l text.Lang) Ask {
	return Ask{
		Heading: l.T("open.file"), Button: l.T("open.do"), Back: "/" + string(l) + "/dossiers",
		Fields: []Field{{Name: "file", Label: l.T("open.file_label"), Hint: l.T("open.file_hint"), Kind: FileField}},
	}
}
