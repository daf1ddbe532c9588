package reform

import (
	"slices"

	"motcua/directory"
)

// Preview is what an act on one plan would do. It counts people and names none.
type Preview struct {
	Act Act            `json:"act"`
	On  directory.Date `json:"on"`
	To  directory.Date `json:"to,omitempty"` // of a postponement
	// Replaces tells that the day has a plan already.
	Replaces   bool              `json:"replaces,omitempty"`
	Levels     []LevelEffect     `json:"levels"`
	Offices    []OfficeEffect    `json:"offices"`
	Procedures []ProcedureEffect `json:"procedures"`
	Gaps       []Gap             `json:"gaps"`
	// Names are those of all offices and levels after the act, by code or id.
	Names map[string]directory.Text `json:"names"`
}

// LevelEffect counts the open offices of a level, without the act and with it.
type LevelEffect struct {
	Level  directory.LevelID `json:"level"`
	Before int               `json:"before"`
	After  int               `json:"after"`
}

// Facts are those of an office on one day.
type Facts struct {
	Open    bool                   `json:"open"`
	Name    directory.Text         `json:"name,omitzero"`
	Place   directory.Text         `json:"place,omitzero"`
	Parent  directory.OfficeCode   `json:"parent,omitempty"`
	Contact Contact                `json:"contact,omitzero"`
	To      []directory.OfficeCode `json:"to,omitempty"` // successors, or who gets a part of its area
	Shares  []Share                `json:"shares,omitempty"`
	// Staff counts who goes to each office; "" for nowhere.
	Staff map[directory.OfficeCode]int `json:"staff,omitempty"`
}

// OfficeEffect is an office that the act changes.
type OfficeEffect struct {
	Office   directory.OfficeCode `json:"office"`
	Decision string               `json:"decision"`
	Before   Facts                `json:"before"`
	After    Facts                `json:"after"`
	// Dossiers counts those in progress for which it answers, Asked those that it works on for other offices. Both
	// are as last reported.
	Dossiers int    `json:"dossiers"`
	Asked    int    `json:"asked"`
	Portal   string `json:"portal,omitempty"`
}

// ProcedureEffect is a procedure, or a step of it, that goes to others. From and To are offices or levels; To has ""
// where nobody would do it.
type ProcedureEffect struct {
	Procedure string         `json:"procedure"`
	Name      directory.Text `json:"name"`
	Step      directory.Text `json:"step,omitzero"`
	From      []string       `json:"from"`
	To        []string       `json:"to"`
}

// Gap is something that nobody inherits, or that a person must look after.
type Gap struct {
	Kind GapKind `json:"kind"`
	// About is the code of an office or of a procedure.
	About string `json:"about"`
}

// GapKind says what is missing. Append only.
type GapKind string

// The kinds of gaps.
const (
	NoSuccessor GapKind = "no_successor" // an office closes, and nobody takes over
	NoOffice    GapKind = "no_office"    // nobody would do a procedure, or a step of it
	NoNode      GapKind = "no_node"      // the successor of an office with a node has none
	NoSignatory GapKind = "no_signatory" // nobody would sign at the successor of an office with staff
	Stewards    GapKind = "stewards"     // people of the province sign in at an office that closes
	SameDay     GapKind = "same_day"     // a procedure begins or ends on the day, and does not move with the plan
	Handed      GapKind = "handed"       // dossiers that have left an office do not come back
	Unshared    GapKind = "unshared"     // an office is divided between its equals, and no share says how
	NoAddress   GapKind = "no_address"   // people are sent to a successor that has no address
	OldAddress  GapKind = "old_address"  // an address names the unit above, which closes
)

// Grave tells whether somebody must confirm having seen it.
func (k GapKind) Grave() bool { return k != Unshared && k != NoAddress && k != OldAddress }

// Doubtful tells whether it has a grave gap.
func (p Preview) Doubtful() bool {
	return slices.ContainsFunc(p.Gaps, func(g Gap) bool { return g.Kind.Grave() })
}
