package dossier

import (
	"errors"
	"fmt"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier/action"
	"motcua/node/dossier/localterms"
)

// Labels of the signed formats of this package.
const (
	EventLabel      = "motcua event v1"
	SubmissionLabel = "motcua submission v1"
)

// Actor is who did something. System acts (a report taken in) have Role "system" and no account.
type Actor struct {
	Account directory.AccountID `cbor:"1,keyasint,omitempty"`
	Name    string              `cbor:"2,keyasint,omitempty"`
	Role    string              `cbor:"3,keyasint"`
	// For is on whose behalf, of an act by delegation (ký thay); nil for the actor's own.
	For *Principal `cbor:"4,keyasint,omitempty"`
}

// Principal is on whose behalf somebody acts: the delegation as it stands in the directory, its decision in words, and
// the person whose role it is.
type Principal struct {
	Account    directory.AccountID `cbor:"1,keyasint"`
	Name       string              `cbor:"2,keyasint"`
	Delegation string              `cbor:"3,keyasint"` // its ID
	Decision   string              `cbor:"4,keyasint"` // its number, or the reason
}

// Validate checks form and bounds.
func (p Principal) Validate() error {
	if p.Account == "" || len(p.Account) > 64 || p.Delegation == "" || len(p.Delegation) > 64 ||
		p.Name == "" || len(p.Name) > MaxName || p.Decision == "" || len(p.Decision) > MaxDecision {
		return errors.New("on behalf of nobody, or by no delegation")
	}
	return nil
}

// Event is one signed act. Its bytes are the body of a record signed under EventLabel; its ID is their digest.
type Event struct {
	Version uint8         `cbor:"1,keyasint"` // 1; 2 where the actor acts for somebody else
	Chain   digest.Digest `cbor:"2,keyasint"` // id of the chain, chosen when it starts: see Accepted, Requested
	Seq     uint64        `cbor:"3,keyasint"` // 0 for the first
	Prev    digest.Digest `cbor:"4,keyasint"` // ID of the event before, zero for the first
	Office  string        `cbor:"5,keyasint"` // the one writer of the chain, up to a hand-over
	At      int64         `cbor:"6,keyasint"` // Unix milliseconds of the writer's clock
	Actor   Actor         `cbor:"7,keyasint"`
	Edition uint64        `cbor:"8,keyasint"` // of the directory, that the act was decided under
	Kind    action.Kind   `cbor:"9,keyasint"`
	Body    cbor.Raw      `cbor:"10,keyasint"` // the struct of the Kind, below
	// Back says that At lies before the date of the event before: that one had a wrong clock. The key makes an older
	// node wait for its upgrade.
	Back bool `cbor:"33,keyasint,omitempty"`
	// KeptFor is the office at which the chain ended, where its keeper writes: see [State.Keeper]. The key makes an
	// older node wait for its upgrade.
	KeptFor string `cbor:"34,keyasint,omitempty"`
	// KeptDetails marks a keeper's correction, scan or link. The key makes an older node wait for its upgrade: without
	// it, that node would refuse the event for good.
	KeptDetails bool `cbor:"360,keyasint,omitempty"`
	// PaperAt is the office that has signed by hand a result which this event takes note of. The original is there.
	PaperAt string `cbor:"430,keyasint,omitempty"`
	// AfterLoss gives a result another reference than a lost one that had its place in the chain. It is the time of
	// that one's recall, or of the loss, in Unix milliseconds. The key makes an older node wait for its upgrade.
	AfterLoss int64 `cbor:"520,keyasint,omitempty"`
}

// Attachment is a paper or result kept as a sealed file.
type Attachment struct {
	Blob      digest.Digest `cbor:"1,keyasint"` // of the ciphertext: the name of the sealed file
	Plain     digest.Digest `cbor:"2,keyasint"` // of the plain bytes
	Size      int64         `cbor:"3,keyasint"` // plain bytes
	Sealed    int64         `cbor:"4,keyasint"` // ciphertext bytes
	Name      string        `cbor:"5,keyasint"` // file name as given
	MediaType string        `cbor:"6,keyasint"`
	// Key is the data key of this file. It is inside sealed parcels and the node's sealed store only.
	Key []byte `cbor:"7,keyasint"`
	// Requirement is the id of the requirement it answers; empty for a result, but see [PaperPrint].
	Requirement string `cbor:"8,keyasint,omitempty"`
}

// Applicant is who the dossier is for, as known when it was submitted.
type Applicant struct {
	Account  directory.AccountID `cbor:"1,keyasint,omitempty"`
	Name     string              `cbor:"2,keyasint"`
	Identity string              `cbor:"3,keyasint"`
	Phone    string              `cbor:"4,keyasint"`
	Email    string              `cbor:"5,keyasint,omitempty"`
	Address  string              `cbor:"6,keyasint,omitempty"`
}

// Submission is what an applicant hands in through the portal or at the counter of any office. It is signed by that
// office's node under SubmissionLabel.
type Submission struct {
	Version     uint8        `cbor:"1,keyasint"` // 1
	Code        string       `cbor:"2,keyasint"` // submission code, see NewSubmissionCode
	Procedure   string       `cbor:"3,keyasint"`
	ProcVersion uint32       `cbor:"4,keyasint"`
	Office      string       `cbor:"5,keyasint"` // that accepts it; see ForAnother
	Portal      string       `cbor:"6,keyasint"` // where it was handed in
	At          int64        `cbor:"7,keyasint"` // Unix milliseconds
	Edition     uint64       `cbor:"8,keyasint"`
	Applicant   Applicant    `cbor:"9,keyasint"`
	Answers     []byte       `cbor:"10,keyasint"` // JSON object, validated against the procedure's form
	Attachments []Attachment `cbor:"11,keyasint"`
	Lang        string       `cbor:"12,keyasint"`
	Intake      *Intake      `cbor:"13,keyasint,omitempty"` // of what a counter received
	Delivery    Delivery     `cbor:"130,keyasint,omitzero"` // see DeliveryOf

	Filer  *Filer   `cbor:"170,keyasint,omitempty"` // of what is filed online for another
	Reused []Reused `cbor:"171,keyasint,omitempty"`

	Earlier *Earlier `cbor:"205,keyasint,omitempty"` // of what was moved in

	Changed *Changed `cbor:"360,keyasint,omitempty"` // of what was first received under another procedure

	// Chosen are the answers about the case: the ids of options, by question.
	Chosen map[string]string `cbor:"500,keyasint,omitempty"`

	// Local is the procedure as the office has entered it, where the catalogue does not have it. That of an online
	// filing has no terms: in a [State], those of [Accepted] take its place.
	Local *localterms.Entry `cbor:"980,keyasint,omitempty"`

	// InCharge is the department for which the provincial centre receives an online filing. See ForAnother.
	InCharge string `cbor:"990,keyasint,omitempty"`

	// Checked is set where an account or a later event tells who has checked the applicant. Ask CheckedBy.
	Checked Checker `cbor:"1260,keyasint,omitempty"`

	After *After `cbor:"1261,keyasint,omitempty"` // of what was first received for the wrong person
}

// Accepted starts a root chain, or goes on with one that Submitted has started. The chain's id is the ID of the
// submission record, so a submission can be accepted once only.
type Accepted struct {
	Code       string        `cbor:"1,keyasint"` // official dossier code
	Submission signed.Record `cbor:"2,keyasint"`
	Due        int64         `cbor:"3,keyasint"` // Unix seconds
	// Calendar is the version of the calendar the due date was computed with; Clock the words that explain it
	// can be recomputed from At, the procedure's limit and that calendar.
	Calendar uint32 `cbor:"4,keyasint"`
	// OnArrival says that Due is 0 until [Arrived]. The key makes an older node wait for its upgrade: without it, that
	// node would refuse the event for good.
	OnArrival bool  `cbor:"5,keyasint,omitempty"`
	Case      *Case `cbor:"6,keyasint,omitempty"`

	// ProcVersion is set for a submission that was filed without terms. It is the version of Local, or else one of the
	// catalogue.
	ProcVersion uint32            `cbor:"981,keyasint,omitempty"`
	Local       *localterms.Entry `cbor:"980,keyasint,omitempty"`
}

// Refused ends the chain of a submission that was not accepted, and starts it where Submitted has not.
type Refused struct {
	Submission signed.Record `cbor:"1,keyasint"`
	Reason     string        `cbor:"2,keyasint"`
}

// StepDone ends a check step.
type StepDone struct {
	Step string `cbor:"1,keyasint"`
	Note string `cbor:"2,keyasint,omitempty"`
}

// Requested asks another office for the steps from First to Last of the route. The child chain's id is chosen here:
// the digest of "motcua child v1", the asking chain's id and the number of the request.
type Requested struct {
	Child digest.Digest `cbor:"1,keyasint"`
	To    string        `cbor:"2,keyasint"`
	First string        `cbor:"3,keyasint"` // step ids
	Last  string        `cbor:"4,keyasint"`
	Note  string        `cbor:"5,keyasint,omitempty"`
	// Due is when the answer is expected, Unix seconds: the child's own clock, within the root's.
	Due int64 `cbor:"6,keyasint"`

	Parallel bool `cbor:"110,keyasint,omitempty"` // the route goes on meanwhile
	Nests    bool `cbor:"111,keyasint,omitempty"` // the office asks others for the steps that are not its own
}

// Received starts a child chain. Request is the ID of the Requested event of the root chain; steps and procedure are
// repeated from there, so that a child chain can be read by itself.
type Received struct {
	Root        digest.Digest `cbor:"1,keyasint"` // root chain id
	Request     digest.Digest `cbor:"2,keyasint"`
	Due         int64         `cbor:"3,keyasint"`
	First       string        `cbor:"4,keyasint"`
	Last        string        `cbor:"5,keyasint"`
	Procedure   string        `cbor:"6,keyasint"`
	ProcVersion uint32        `cbor:"7,keyasint"`

	Asker    digest.Digest `cbor:"110,keyasint,omitzero"` // the chain with the request, if that is not the root
	Nests    bool          `cbor:"111,keyasint,omitempty"`
	Question string        `cbor:"112,keyasint,omitempty"` // of a consultation
	Granted  []string      `cbor:"230,keyasint,omitempty"` // as in [Child]
}

// Outcome of a decision. Append only.
type Outcome uint8

// The outcomes.
const (
	Approved Outcome = 1
	Rejected Outcome = 2
)

// Decided ends a decide step.
type Decided struct {
	Step    string       `cbor:"1,keyasint"`
	Outcome Outcome      `cbor:"2,keyasint"`
	Reason  string       `cbor:"3,keyasint,omitempty"` // required for a rejection
	Results []Attachment `cbor:"4,keyasint"`
}

// Reported ends a child chain: all its steps are done.
type Reported struct {
	Note string `cbor:"1,keyasint,omitempty"`
}

// Noted records on the asking chain that the child's chain, up to Head, has arrived and verified.
type Noted struct {
	Child digest.Digest `cbor:"1,keyasint"`
	Head  digest.Digest `cbor:"2,keyasint"` // ID of the child's last event
	// Outcome is that of the child's last decision, 0 if it had none to make.
	Outcome Outcome `cbor:"3,keyasint,omitempty"`
	// Wants is what a child that was sent back misses. Done is the last step that it, or one that was called off, had
	// done by then; "" for none.
	Wants []Want `cbor:"4,keyasint,omitempty"`
	Done  string `cbor:"5,keyasint,omitempty"`
	// CalledOff is why the child ended before its steps were done, where its dossier is being stopped.
	CalledOff Cause `cbor:"130,keyasint,omitempty"`

	Opinion Opinion `cbor:"110,keyasint,omitzero"`  // of a consulted office
	Apart   bool    `cbor:"111,keyasint,omitempty"` // its rejection is of its own partial result alone

	// Again are the steps that are done again, where the child has sent a memorandum back. Done is the one before them.
	Again []string `cbor:"421,keyasint,omitempty"`
}

// Returned ends a root chain.
type Returned struct {
	Method string `cbor:"1,keyasint"` // "desk", "post", "electronic"
	Note   string `cbor:"2,keyasint,omitempty"`
}

// HandedOver ends an office's part of a chain. The event before it is the head that is handed over. It moves neither
// the code nor the due date.
type HandedOver struct {
	To string `cbor:"1,keyasint"` // the office that takes over
	// Decision is the legal decision by which the office closed, and Closed the last day on which it was open, as the
	// directory's edition of the event has them.
	Decision string         `cbor:"2,keyasint"`
	Closed   directory.Date `cbor:"3,keyasint"`
}

// Taken begins the part of the office that a chain was handed over to. The event before it is the hand-over.
type Taken struct {
	From string `cbor:"1,keyasint"`
}

// Submitted starts the root chain of a submission that its office has neither accepted nor refused before it closed.
// It is accepted or refused on this same chain by the office that takes it, and so by one alone.
type Submitted struct {
	Submission signed.Record `cbor:"1,keyasint"`
}

// ErrMalformed is wrapped by every error about bytes that are no event or submission of a version this program
// knows. Where a later version may know it, the error wraps cbor.ErrNewer too: upgrade, and refuse nothing for good.
var ErrMalformed = errors.New("malformed dossier record")

// Signed is an event with the record it was read from.
type Signed struct {
	Record signed.Record
	Event  Event
}

// ID names the event.
func (s Signed) ID() digest.Digest { return s.Record.ID() }

// ReadEvent decodes the event of a record, without checking its signature. An unknown kind or version is an error that
// says so: a legal record is never skipped.
func ReadEvent(r signed.Record) (Signed, error) {
	var e Event
	if err := cbor.UnmarshalVersioned(r.Body, &e, byDelegation); err != nil {
		return Signed{}, fmt.Errorf("event: %w: %w", ErrMalformed, err)
	}
	switch {
	case e.Kind != 0 && !e.Kind.Known():
		return Signed{}, newer("event kind", e.Kind)
	case e.Version != e.format() || e.Kind == 0 || e.Kind != e.wireKind():
		return Signed{}, fmt.Errorf("event of format %d and kind %d: %w", e.Version, e.Kind, ErrMalformed)
	}
	if p := e.Actor.For; p != nil && p.Validate() != nil {
		return Signed{}, fmt.Errorf("event: %w: %w", ErrMalformed, p.Validate())
	}
	e.Kind = e.meantKind()
	return Signed{r, e}, nil
}

// byDelegation is the format of an event that is done for somebody else. Every other one has the format 1, so that
// programs which know no delegations read it.
const byDelegation = 2

// format is the one that an event has.
func (e Event) format() uint8 {
	if e.Actor.For != nil {
		return byDelegation
	}
	return 1
}

// newer is the error for a value of an append-only list that this program does not know.
func newer(what string, value any) error {
	return fmt.Errorf("%s %v is not known to this version: %w: %w", what, value, cbor.ErrNewer, ErrMalformed)
}

// dayOf returns the day of a moment in Unix milliseconds.
func dayOf(ms int64) directory.Date { return directory.DateOf(time.UnixMilli(ms)) }
