package reuse

import (
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/store/peer/vouched"
)

// The topics of questions between offices. A file is asked for with peer.AskReused and a [Wish].
const (
	SecretTopic  = "reuse/secret"  // nothing → Secret
	ListTopic    = "reuse/list"    // Claim → []Past
	AnswersTopic = "reuse/answers" // Wish → the values by field
)

// Claim is an office's word about who asks, and for which dossiers.
type Claim struct {
	By       directory.Party       `cbor:"1,keyasint"`           // without Identity
	SignedIn directory.OfficeCode  `cbor:"2,keyasint,omitempty"` // "" for a desk officer
	Accounts []directory.AccountID `cbor:"3,keyasint,omitempty"`
	// Identity and Name are of a person who has proved them, or stands at the desk.
	Identity string `cbor:"4,keyasint,omitempty"`
	Name     string `cbor:"5,keyasint,omitempty"`
	// Field and Procedure are the matter of a mandate, where nothing else may be used.
	Field     string `cbor:"6,keyasint,omitempty"`
	Procedure string `cbor:"7,keyasint,omitempty"`
}

// About says which voucher the claim needs. That of a desk needs none.
func (c *Claim) About() vouched.Subject {
	covers := func(m directory.Mandate) bool {
		return m.Papers || c.Identity == "" && m.Covers(directory.Procedure{Field: c.Field, Code: c.Procedure})
	}
	return vouched.Subject{
		Accounts: c.Accounts, Identity: &c.Identity, Name: c.Name, Mandate: covers,
		Exempt: c.SignedIn == "" && len(c.Accounts) == 0,
	}
}

// ClaimOf is what a citizen or an agent may use.
func ClaimOf(c env.Citizen) Claim {
	out := Claim{
		By: directory.Party{Account: c.Person().ID, Name: c.Person().Name}, SignedIn: c.SignedInAt,
		Accounts: append([]directory.AccountID{c.ID}, c.Former...),
	}
	switch a := c.Agent; {
	case a != nil && !a.Mandate.Papers:
		out.Field, out.Procedure = a.Mandate.Field, a.Mandate.Procedure
	case a != nil && a.GiverProved, a == nil && c.Proved():
		out.Identity, out.Name = c.Identity, c.Name
	}
	return out
}

// ClaimAtDesk is what a desk officer may use, who has seen the person's card and has the person's consent.
func ClaimAtDesk(officer directory.Account, who dossier.Applicant) Claim {
	return Claim{By: directory.Party{Account: officer.ID, Name: officer.Name}, Identity: who.Identity, Name: who.Name}
}

// Past is an earlier dossier, without its files and answers.
type Past struct {
	Office      directory.OfficeCode `cbor:"1,keyasint"`
	Code        string               `cbor:"2,keyasint"`
	Procedure   string               `cbor:"3,keyasint"`
	ProcVersion uint32               `cbor:"4,keyasint"`
	At          int64                `cbor:"5,keyasint"` // Unix milliseconds
	// Subject has name and number. Only the account in which the dossier lies gets the rest, and the Relation.
	Subject  dossier.Applicant `cbor:"6,keyasint"`
	Relation string            `cbor:"7,keyasint,omitempty"`
	Papers   []Paper           `cbor:"8,keyasint,omitempty"`
	Answered []string          `cbor:"9,keyasint,omitempty"`
	// AboutAnother says that its form names another person than the Subject.
	AboutAnother bool `cbor:"10,keyasint,omitempty"`
	// Void are the plain digests of its files that were recalled, corrected or have expired.
	Void  []digest.Digest `cbor:"11,keyasint,omitempty"`
	Filer string          `cbor:"12,keyasint,omitempty"` // the name of who filed for the Subject
}

// Paper is the files that make one paper or result.
type Paper struct {
	Title       directory.Text  `cbor:"1,keyasint"`
	Owner       directory.Party `cbor:"2,keyasint"`
	Requirement string          `cbor:"3,keyasint,omitempty"`
	At          int64           `cbor:"4,keyasint"` // Unix milliseconds: its date, or else when the office got it
	Result      bool            `cbor:"5,keyasint,omitempty"`
	Files       []File          `cbor:"6,keyasint"`
}

// File names a file, without its key.
type File struct {
	Blob  digest.Digest `cbor:"1,keyasint"`
	Plain digest.Digest `cbor:"2,keyasint"`
	Name  string        `cbor:"3,keyasint"`
}

// Wish asks for a file or for answers of one dossier, after the person has agreed.
type Wish struct {
	Claim  Claim         `cbor:"1,keyasint"`
	Code   string        `cbor:"2,keyasint"`
	Blob   digest.Digest `cbor:"3,keyasint,omitzero"`
	Fields []string      `cbor:"4,keyasint,omitempty"`
	// These two are set only for a certified copy, which no node of a release has.
	Download bool   `cbor:"5,keyasint,omitempty"` // the owner saves it, and files nothing
	PickUp   string `cbor:"6,keyasint,omitempty"` // the code of its slip, in the place of Claim and Blob
}

// About is [Claim.About].
func (w *Wish) About() vouched.Subject { return w.Claim.About() }
