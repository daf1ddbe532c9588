package directory

import (
	"slices"

	"motcua/crypto/digest"
)

// The roles of the province. Whoever has one is a steward. Its grant names the office at whose node the steward signs
// in, and opens no dossier there.
const (
	Editor         Role = "editor"    // procedures and annexes
	Registrar      Role = "registrar" // offices and levels
	CalendarKeeper Role = "calendar"  // working days
	Operator       Role = "operator"  // machines, and the accounts of all but stewards
)

// ProvinceRoles are the roles of stewards.
func ProvinceRoles() []Role { return []Role{Editor, Registrar, CalendarKeeper, Operator} }

// OfProvince tells whether the grant is of a steward's role.
func (g Grant) OfProvince() bool { return slices.Contains(ProvinceRoles(), g.Role) }

// IsSteward tells whether the account has a role of the province, of whatever date.
func (a Account) IsSteward() bool { return slices.ContainsFunc(a.Grants, Grant.OfProvince) }

// StewardRoles are the roles of the province that the account has on a day at an office; for "" at any.
func (a Account) StewardRoles(office OfficeCode, on Date) []Role {
	return slices.DeleteFunc(ProvinceRoles(), func(r Role) bool {
		return a.Disabled || !slices.ContainsFunc(a.Grants, func(g Grant) bool {
			return g.Role == r && (office == "" || g.Office == office) && g.Valid.Contains(on)
		})
	})
}

// Signoff is who did something for the province, and when. Without an account it was done on a server itself.
type Signoff struct {
	Account AccountID `cbor:"1,keyasint,omitempty" json:"account,omitempty"`
	Name    string    `cbor:"2,keyasint,omitempty" json:"name,omitempty"`
	At      int64     `cbor:"3,keyasint" json:"at"` // Unix milliseconds
	// Machine is the label of the steward's own machine, "" for the pages.
	Machine string `cbor:"4,keyasint,omitempty" json:"machine,omitempty"`
}

// Machine is a steward's own computer, from which commands are taken in the steward's name.
type Machine struct {
	Key     digest.Digest `cbor:"1,keyasint" json:"key"` // the id of its TLS key
	Account AccountID     `cbor:"2,keyasint" json:"account"`
	Login   string        `cbor:"3,keyasint" json:"login"` // when it was admitted
	Label   string        `cbor:"4,keyasint" json:"label"`
	Until   Date          `cbor:"5,keyasint" json:"until"`
	Revoked bool          `cbor:"6,keyasint,omitempty" json:"revoked,omitempty"`
	// Through is the office on whose node's word it was admitted, "" for a server.
	Through OfficeCode `cbor:"7,keyasint,omitempty" json:"through,omitempty"`
}

// Trusted tells whether the machine may ask on a day.
func (m Machine) Trusted(on Date) bool { return !m.Revoked && on <= m.Until }

// Bounds of stewards' work.
const (
	MachineDays  = 365 // for which a machine is admitted
	MaxMachines  = 5   // trusted ones of a steward
	MaxProposals = 20  // of a steward, that wait
)

// ProposalState is how far a proposal has come. Append only.
type ProposalState string

// The states of a proposal.
const (
	ProposalWaits     ProposalState = "waiting"
	ProposalPublished ProposalState = "published"
	ProposalReturned  ProposalState = "returned" // by a second person, or taken back by its author
)

// Proposal is a change of the public tables that waits for a second steward, or has waited. Its content never changes.
type Proposal struct {
	ID    string `cbor:"1,keyasint" json:"id"`
	Role  Role   `cbor:"2,keyasint" json:"role"`
	Title string `cbor:"3,keyasint" json:"title"`
	Terms Terms  `cbor:"4,keyasint" json:"terms"`
	// Until is the last day on which it can be approved without changing the past; "" for any.
	Until Date `cbor:"5,keyasint,omitempty" json:"until,omitempty"`
	// Parts counts its commands. Stored of them have come, and Done are in force.
	Parts  uint32        `cbor:"6,keyasint" json:"parts"`
	Stored uint32        `cbor:"7,keyasint,omitempty" json:"stored"`
	Done   uint32        `cbor:"8,keyasint,omitempty" json:"done"`
	State  ProposalState `cbor:"9,keyasint,omitempty" json:"state"`
	Author Signoff       `cbor:"10,keyasint,omitzero" json:"author"`
	Second Signoff       `cbor:"11,keyasint,omitzero" json:"second,omitzero"`
	Reason string        `cbor:"12,keyasint,omitempty" json:"reason,omitempty"` // why it was returned
}

// Lapsed tells whether it is too late to approve the proposal.
func (p Proposal) Lapsed(on Date) bool { return p.Done == 0 && p.Until != "" && on > p.Until }

// Operation is a line of the journal: something that needed no second person.
type Operation struct {
	By   Signoff `cbor:"1,keyasint" json:"by"`
	Kind uint16  `cbor:"2,keyasint" json:"kind"` // of its command
	// About is the code of an office, the id of an account, or a login and the label of a machine.
	About string `cbor:"3,keyasint,omitempty" json:"about,omitempty"`
	// Command is set for what was typed on a server. By then names the user of the shell, and the server as its machine.
	Command string `cbor:"4,keyasint,omitempty" json:"command,omitempty"`
	// Login is who had signed in before sudo or su, by the word of the command itself.
	Login string `cbor:"5,keyasint,omitempty" json:"login,omitempty"`
	// Unsure tells that the command broke off, and may have had no effect.
	Unsure bool `cbor:"6,keyasint,omitempty" json:"unsure,omitempty"`
}
