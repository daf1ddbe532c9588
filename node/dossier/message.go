package dossier

import (
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier/action"
)

// MessageLabel is what a Message is signed under.
const MessageLabel = "motcua message v1"

// Message is what an applicant and an officer write to each other about a dossier. The node at which it is written
// signs it, and the root chain encloses it. It moves neither status nor clock, and its files are no papers.
type Message struct {
	Version uint8       `cbor:"1,keyasint"` // 1
	Kind    action.Kind `cbor:"2,keyasint"` // of its event; see [action.Kind.OfMessages]
	Code    string      `cbor:"3,keyasint"` // of the submission
	// Chain is the root chain. It is zero where the portal was cut off, and knew the dossier only by its code.
	Chain   digest.Digest       `cbor:"4,keyasint,omitzero"`
	Office  string              `cbor:"5,keyasint"`           // whose node signed it
	At      int64               `cbor:"6,keyasint"`           // when it was written, Unix milliseconds
	Account directory.AccountID `cbor:"7,keyasint,omitempty"` // of the applicant; none of an officer
	Name    string              `cbor:"8,keyasint"`           // of who wrote it; an agent's has the mandate's code
	Text    string              `cbor:"9,keyasint,omitempty"`
	Files   []Attachment        `cbor:"10,keyasint,omitempty"`
	// After is the ID of the same node's previous message, which is recorded first. It is zero if that one is old.
	After digest.Digest `cbor:"11,keyasint,omitzero"`
	// Seen is how many messages of the chain the officer had before their eyes. It answers only those.
	Seen uint16 `cbor:"12,keyasint,omitempty"`

	// Proof shows the applicant's voucher, at another portal than that of the submission.
	Proof string `cbor:"460,keyasint,omitempty"`
}

// Validate checks form and bounds.
func (m Message) Validate() error {
	silent := m.Kind == action.MessageSettled
	switch code, ok := NormalCode(m.Code); {
	case m.Version != 1 || !m.Kind.OfMessages() || !ok || code != m.Code:
		return errors.New("message: of no kind, or about no dossier")
	case m.At <= 0 || m.At > MaxAt || m.Name == "":
		return errors.New("message: not dated, or by nobody")
	case (m.Kind == action.MessageReceived) != accountForm().MatchString(string(m.Account)):
		return errors.New("message: only the applicant's has an account")
	case silent && len(m.Text)+len(m.Files) > 0:
		return errors.New("message: a mark brings nothing")
	}
	return errors.Join(directory.OfficeCode(m.Office).Validate(), validNames(m.Name),
		validText("message", m.Text, !silent), validFiles(m.Files))
}

// SignMessage encodes and signs a message.
func SignMessage(key *signed.Key, m Message) (signed.Record, error) {
	return signValid(key, MessageLabel, "message", m)
}

// ReadMessage decodes and validates the message of a record, without checking the signature.
func ReadMessage(r signed.Record) (m Message, err error) {
	if err = cbor.UnmarshalVersioned(r.Body, &m, 1); err == nil {
		err = m.Validate()
	}
	if err != nil {
		return m, fmt.Errorf("message: %w: %w", ErrMalformed, err)
	}
	return m, nil
}

// VerifyMessage checks that a message was signed by the office it names, and returns it.
func VerifyMessage(r signed.Record, key KeyOf) (Message, error) {
	m, err := ReadMessage(r)
	if err != nil {
		return m, err
	}
	return m, key.verify(r, MessageLabel, m.Office, m.At)
}

// Messaged is the body of the events that record a message.
type Messaged struct {
	Message signed.Record `cbor:"1,keyasint"`
}

// Validate checks form and bounds.
func (b Messaged) Validate() error {
	if len(b.Message.Body) == 0 {
		return errors.New("no message")
	}
	return nil
}

func (b Messaged) facts() Facts {
	m, _ := ReadMessage(b.Message) // Apply has read it
	return Facts{Note: m.Text, By: m.Name}
}

func (b Messaged) files() []Attachment {
	m, _ := ReadMessage(b.Message)
	return m.Files
}

// RecordedMessage is a message as its chain has it.
type RecordedMessage struct {
	Message
	ID digest.Digest // of its record
}

// MayWrite tells whether an officer has a role in which one writes to applicants.
func MayWrite(a Act) bool {
	_, _, ok := a.role(action.Of(action.MessageSent), State{})
	return ok && a.Account != ""
}

// RecordMessage puts a message on its root chain. The caller has checked its signature and who wrote it.
func RecordMessage(s State, a Act, r signed.Record) (Event, error) {
	m, err := ReadMessage(r)
	if err != nil {
		return Event{}, err
	}
	return a.permitted(s, m.Kind, Messaged{r})
}

func foldMessaged(s State, e Signed, b Messaged) (State, error) {
	m, err := ReadMessage(b.Message)
	id, about := b.Message.ID(), m.Code == s.Submission.Code && (m.Chain == s.Chain || m.Chain.IsZero())
	switch {
	case err != nil:
		return s, err
	case s.IsChild || !about || m.Kind != e.Event.Kind || s.HasMessage(id):
		return s, chainError("the message is of another chain or kind, or stands there already")
	}
	m.Seen = uint16(min(int(m.Seen), len(s.Messages)))
	s.Messages = append(slices.Clip(s.Messages), RecordedMessage{m, id})
	return s, nil
}

// HasMessage tells whether the chain has recorded a message.
func (s State) HasMessage(id digest.Digest) bool {
	return slices.ContainsFunc(s.Messages, func(m RecordedMessage) bool { return m.ID == id })
}
