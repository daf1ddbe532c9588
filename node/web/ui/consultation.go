package ui

// Liaison is what a dossier's page says of the work with other offices and outside bodies.
type Liaison struct {
	Notices   []LiaisonNotice
	Parts     []Step // the results of a dossier that has several
	Exchanges []Step // who was asked what, and the answers
}

// LiaisonNotice is what holds a dossier up: a question to this office, a financial duty, a public posting.
type LiaisonNotice struct {
	Title string
	Lines []string
}
