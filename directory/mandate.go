package directory

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"motcua/directory/lazy"
)

// Mandate (ủy quyền) lets a person act for another person or for an organisation, at every office, in one matter and
// for a time. The people of an organisation are those who hold its mandates.
type Mandate struct {
	// Code names it. The giver passes it to an agent whose identity is not proved, who takes the mandate up with it.
	Code  string `cbor:"1,keyasint"`
	Giver Party  `cbor:"2,keyasint"`
	Agent Party  `cbor:"3,keyasint"`           // has an Account once it was taken up by its code
	Post  string `cbor:"4,keyasint,omitempty"` // of the agent in the organisation, or the kinship
	// Field or Procedure is the matter; with neither it is every procedure.
	Field     string `cbor:"5,keyasint,omitempty"`
	Procedure string `cbor:"6,keyasint,omitempty"`
	Power     Power  `cbor:"7,keyasint"`
	// Papers lets the agent use the giver's papers and answers from dossiers of other matters.
	Papers bool   `cbor:"8,keyasint,omitempty"`
	Valid  Period `cbor:"9,keyasint"`
	Given  Deed   `cbor:"10,keyasint"`
	Ended  Deed   `cbor:"11,keyasint,omitzero"` // has only At where a proof of the giver's number has ended it
}

// Party is one side of a mandate.
type Party struct {
	Account  AccountID `cbor:"1,keyasint,omitempty"`
	Name     string    `cbor:"2,keyasint"`
	Identity string    `cbor:"3,keyasint"`
}

// Deed says who gave or ended a mandate, where and when.
type Deed struct {
	At      int64      `cbor:"1,keyasint"` // Unix milliseconds of the directory's clock
	Office  OfficeCode `cbor:"2,keyasint"`
	Account AccountID  `cbor:"3,keyasint"`
	Name    string     `cbor:"4,keyasint"`
	// AtDesk says that Account is an officer, who has seen the person with the identity card.
	AtDesk bool `cbor:"5,keyasint,omitempty"`
}

// Power is how much an agent may do. Each includes those before it.
type Power uint8

// The powers. Append only.
const (
	MayFollow  Power = 1 // see dossiers and results
	MayPrepare Power = 2 // write drafts
	MaySend    Power = 3 // hand in, reply and withdraw
	MayManage  Power = 4 // give and end the mandates of an organisation
)

// MaxMandates bounds the mandates that are listed under one identity number. Those that are over give way.
const MaxMandates = 300

var mandateCode = lazy.Regexp(`^UQ(-[0-9A-Z]{4}){3}$`)

// ValidMandateCode tells whether s has the form UQ-XXXX-XXXX-XXXX.
func ValidMandateCode(s string) bool { return mandateCode().MatchString(s) }

// StandInPrefix begins the id under which the dossiers of a mandate lie that a desk has recorded.
const StandInPrefix = "mandate:"

// HasStandIn tells whether the mandate acts in no account of its giver.
func (m Mandate) HasStandIn() bool { return strings.HasPrefix(string(m.Giver.Account), StandInPrefix) }

// InForce tells whether the mandate holds on a day.
func (m Mandate) InForce(on Date) bool { return m.Ended.At == 0 && m.Valid.Contains(on) }

// Over tells whether the mandate was ended, or has run out before a day.
func (m Mandate) Over(on Date) bool { return m.Ended.At != 0 || m.Valid.To < on }

// Covers tells whether a procedure is within the matter.
func (m Mandate) Covers(p Procedure) bool {
	return (m.Field == "" || m.Field == p.Field) && (m.Procedure == "" || m.Procedure == p.Code)
}

// Validate checks form and bounds.
func (m Mandate) Validate() error {
	switch {
	case !ValidMandateCode(m.Code):
		return errors.New("mandate: malformed code")
	case !ValidIdentity(m.Giver.Identity) || !ValidIdentity(m.Agent.Identity) || m.Giver.Identity == m.Agent.Identity:
		return errors.New("mandate: want two different identity numbers")
	case m.Giver.Name == "" || m.Agent.Name == "" || m.Giver.Account == "":
		return errors.New("mandate: a name or the giver's account is missing")
	case m.Power < MayFollow || m.Power > MayManage:
		return fmt.Errorf("mandate: unknown power %d", m.Power)
	case m.Valid.From == "" || m.Valid.To == "":
		return errors.New("mandate: no first or last day")
	}
	return errors.Join(m.Valid.Validate(), m.Given.Validate(), validMandateTexts(
		m.Giver.Name, m.Agent.Name, m.Post, m.Field, m.Procedure, string(m.Giver.Account), string(m.Agent.Account)))
}

// Validate checks form and bounds.
func (d Deed) Validate() error {
	if d.Account == "" {
		return errors.New("mandate: given or ended by nobody")
	}
	return validMandateTexts(string(d.Account), string(d.Office), d.Name)
}

func validMandateTexts(texts ...string) error {
	if slices.ContainsFunc(texts, func(s string) bool { return len(s) > MaxAccountName || !utf8.ValidString(s) }) {
		return fmt.Errorf("mandate: a detail is no text, or over %d bytes", MaxAccountName)
	}
	return nil
}
