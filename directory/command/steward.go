package command

import (
	"errors"
	"fmt"

	"motcua/crypto/digest"
	"motcua/directory"
)

// The kinds of stewards.
const (
	KindPropose       Kind = 190
	KindApprove       Kind = 191
	KindReturn        Kind = 192
	KindOperate       Kind = 193
	KindAdmitMachine  Kind = 194
	KindRevokeMachine Kind = 195
)

// Credential is how a steward has come: signed in at an office, or from a machine. It is zero on a server itself.
type Credential struct {
	By      By            `cbor:"1,keyasint,omitzero"`
	Machine digest.Digest `cbor:"2,keyasint,omitzero"`
}

// Inner is a command within another.
type Inner struct {
	Kind Kind   `cbor:"1,keyasint"`
	Body []byte `cbor:"2,keyasint"`
}

// Wrap checks a command and encodes it.
func Wrap(c Command) (Inner, error) {
	b, err := Body(c)
	return Inner{c.Kind(), b}, err
}

// Open returns the command.
func (i Inner) Open() (Command, error) { return Open(i.Kind, i.Body) }

func (i Inner) validate() error {
	c, err := i.Open()
	if err != nil {
		return err
	}
	if RoleFor(c) == "" {
		return fmt.Errorf("no role of the province may %s like this", i.Kind)
	}
	return Check(c)
}

// RoleFor is the role whose work a command is, "" for none.
func RoleFor(c Command) directory.Role {
	switch c := c.(type) {
	case *Publish:
		if len(c.Levels)+len(c.Offices) == 0 && c.Calendar == nil && c.Publication != nil {
			return directory.Editor
		}
	case *Withdraw:
		return directory.Editor
	case *ChangeOffices, *Reform:
		return directory.Registrar
	case *PublishCalendar:
		return directory.CalendarKeeper
	case *IssueToken, *VoidToken, *Revoke, *MakeAccount, *EditAccount, *ChangeGrants, *Delegate, *CloseAccount,
		*IssueReset, *MergeAccounts, *ChangeFactor:
		return directory.Operator
	}
	return ""
}

// Propose stores one part of a proposal. Parts count from 0 and come in order; a repeat changes nothing.
type Propose struct {
	Who      Credential         `cbor:"1,keyasint"`
	Proposal directory.Proposal `cbor:"2,keyasint"` // up to its Parts
	Part     uint32             `cbor:"3,keyasint"`
	Change   Inner              `cbor:"4,keyasint"`
}

// Approve puts one stored part in force, for a steward other than its author. A repeat changes nothing.
type Approve struct {
	Who  Credential `cbor:"1,keyasint"`
	ID   string     `cbor:"2,keyasint"`
	Part uint32     `cbor:"3,keyasint"`
}

// Return ends a proposal that waits.
type Return struct {
	Who    Credential `cbor:"1,keyasint"`
	ID     string     `cbor:"2,keyasint"`
	Reason string     `cbor:"3,keyasint"`
}

// Operate makes a change in the name of an operator.
type Operate struct {
	Who    Credential `cbor:"1,keyasint"`
	Change Inner      `cbor:"2,keyasint"`
}

// AdmitMachine trusts a steward's machine for [directory.MachineDays] from today.
type AdmitMachine struct {
	Who     Credential          `cbor:"1,keyasint"`
	Key     digest.Digest       `cbor:"2,keyasint"`
	Account directory.AccountID `cbor:"3,keyasint"`
	Label   string              `cbor:"4,keyasint"`
}

// RevokeMachine ends that trust for good.
type RevokeMachine struct {
	Who Credential    `cbor:"1,keyasint"`
	Key digest.Digest `cbor:"2,keyasint"`
}

// Validate checks the head and the change.
func (c *Propose) Validate() error {
	p := c.Proposal
	if !plain(p.ID) || len(p.Title) > directory.MaxNote || c.Part >= p.Parts || p.Parts > MaxParts {
		return errors.New("proposal: malformed id, title or number of parts")
	}
	return errors.Join(p.Terms.Validate(), c.Change.validate())
}

// Validate checks the id.
func (c *Approve) Validate() error {
	if !plain(c.ID) {
		return errors.New("proposal: malformed id")
	}
	return nil
}

// Validate checks id and reason.
func (c *Return) Validate() error {
	if !plain(c.ID) || c.Reason == "" || len(c.Reason) > directory.MaxNote {
		return fmt.Errorf("proposal: want its id, and a reason of at most %d bytes", directory.MaxNote)
	}
	return nil
}

// Validate checks the change.
func (c *Operate) Validate() error { return c.Change.validate() }

// Validate checks key and label.
func (c *AdmitMachine) Validate() error {
	if c.Key.IsZero() || !plain(string(c.Account)) || c.Label == "" || len(c.Label) > directory.MaxFactorLabel {
		return fmt.Errorf("machine: want its key, and a label of at most %d bytes", directory.MaxFactorLabel)
	}
	return nil
}

// Validate checks that a key is named.
func (c *RevokeMachine) Validate() error {
	if c.Key.IsZero() {
		return errors.New("machine: no key")
	}
	return nil
}

// Kind returns KindPropose.
func (*Propose) Kind() Kind { return KindPropose }

// Kind returns KindApprove.
func (*Approve) Kind() Kind { return KindApprove }

// Kind returns KindReturn.
func (*Return) Kind() Kind { return KindReturn }

// Kind returns KindOperate.
func (*Operate) Kind() Kind { return KindOperate }

// Kind returns KindAdmitMachine.
func (*AdmitMachine) Kind() Kind { return KindAdmitMachine }

// Kind returns KindRevokeMachine.
func (*RevokeMachine) Kind() Kind { return KindRevokeMachine }
