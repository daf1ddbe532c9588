package ui

import "path"

// Around stands above each page of a dossier: its place in the list that it was opened from, and who else is at it.
type Around struct {
	List     Link   // zero where no list has shown it
	Next     string // address of the next of that list, "" for none
	Previous string // the same of the one before
	Place    string // "3/14"
	Within   Page   // the dossier's own page, inside which the page of an act is shown; nil for none
	Left     Link   // the dossier from which an act has led here
	Viewers  []string

	Warnings Warnings // of the dossier
}

// actKeys are the access keys of frequent acts. Browsers keep D, E and F for themselves, and the viewer has N, P, R,
// T and Z. The templates use J, L, M, S and X.
var actKeys = map[string]string{
	"receive": "A", "step": "B", "forward": "C", "report": "O", "decide": "Q", "return": "K", "ask": "Y", "pay": "V",
	"draft": "U", "review": "U", "note": "G", "assign": "H",
}

// Key is the access key of an act, "" for none.
func (a Act) Key() string { return actKeys[path.Base(a.URL)] }
