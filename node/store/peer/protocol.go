package peer

import (
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
)

// Protocol is the name under which nodes ask each other: one Question, one Answer, then the bytes of a file.
const Protocol = "dossier/1"

// The bounds of its messages, in bytes.
const (
	MaxQuestion = 16 << 10
	MaxAnswer   = 8 << 20
)

// QuestionKind is what is asked. Append only.
type QuestionKind uint8

// The questions.
const (
	AskTrack QuestionKind = 1 // where is it: proven by Code and LastFour
	AskSheet QuestionKind = 2 // the whole dossier, for its applicant: proven by Behalf
	AskFile  QuestionKind = 3 // a paper or result, for its applicant
	AskLine  QuestionKind = 4 // where is it: proven by Behalf
	// What has the office that asks lost? See package recovery.
	AskHeld   QuestionKind = 5 // what is kept of it, changed since Since, from After on
	AskChain  QuestionKind = 6 // its Chain from the event Seq on, or the submission
	AskSealed QuestionKind = 7 // the ciphertext of a Blob that its Chain names
	AskAnew   QuestionKind = 8 // that Parcels it has lost be sent anew

	// Accounts that a desk has confirmed: see package customer. They use After and Blob, for a node of release 0.1
	// cannot read a question with further fields.
	AskLink      QuestionKind = 24 // the asker's desk has confirmed somebody, whose hint is After
	AskConfirmed QuestionKind = 25 // which account the person has whose key is Blob

	AskDraftFile QuestionKind = 180 // a Blob of the draft whose id is After: proven by Behalf
	AskReused    QuestionKind = 170 // a file of an earlier dossier: the Body of Behalf is a reuse.Wish
	AskOwnFile   QuestionKind = 190 // a file for a person who asks for all their data: the Body of Behalf names both
	AskCopied    QuestionKind = 191 // a result or letter of a Chain, for the copy at the provincial centre
	AskInbox     QuestionKind = 192 // a document of a filing that waits at the centre, for its department

	AskEvidence QuestionKind = 9 // the evidence of a dossier, for its applicant

	AskPrinted QuestionKind = 15 // the PDF of a letter, for its applicant
	AskRecalls QuestionKind = 17 // its corrected and recalled results, unless Blob is the digest of that list
	AskProof   QuestionKind = 18 // the slim proof of the result with a Blob, for its applicant

	// AskTopic is made by [Call]. Its topic is After and its body Behalf.Body, so that release 0.1 can say no.
	AskTopic QuestionKind = 80

	AskRate QuestionKind = 10 // that an Opinion be kept: proven as AskTrack is
)

// Question is asked of the office that answers for a dossier. Who asks is an enrolled node; for whom, it states. Key 5
// was the session itself and is not used again.
type Question struct {
	Version  uint8         `cbor:"1,keyasint"` // 1
	Kind     QuestionKind  `cbor:"2,keyasint"`
	Code     string        `cbor:"3,keyasint"`
	LastFour string        `cbor:"4,keyasint,omitempty"`
	Blob     digest.Digest `cbor:"6,keyasint,omitzero"`
	Behalf   *SignedBehalf `cbor:"7,keyasint,omitempty"`

	Since   int64           `cbor:"8,keyasint,omitempty"` // Unix milliseconds
	After   string          `cbor:"9,keyasint,omitempty"`
	Chain   digest.Digest   `cbor:"10,keyasint,omitzero"`
	Seq     uint64          `cbor:"11,keyasint,omitempty"`
	Parcels []digest.Digest `cbor:"12,keyasint,omitempty"`

	Printed Printed `cbor:"45,keyasint,omitzero"`

	Opinion *Opinion `cbor:"13,keyasint,omitempty"`

	// Proof shows the voucher of the citizen for whom the question is asked.
	Proof string `cbor:"460,keyasint,omitempty"`
}

// Printed names a letter of a dossier, and its paper.
type Printed struct {
	Kind  string `cbor:"1,keyasint"`
	N     int    `cbor:"2,keyasint,omitempty"`
	Paper string `cbor:"3,keyasint"`
}

// Answer is the answer to a question: an error, or what was asked.
type Answer struct {
	Version     uint8              `cbor:"1,keyasint"` // 1
	Error       *directory.Error   `cbor:"2,keyasint,omitempty"`
	Track       *directory.Track   `cbor:"3,keyasint,omitempty"` // without checks
	Procedure   string             `cbor:"4,keyasint,omitempty"` // of the track
	ProcVersion uint32             `cbor:"5,keyasint,omitempty"`
	Sheet       *overview.Overview `cbor:"6,keyasint,omitempty"`
	File        *File              `cbor:"7,keyasint,omitempty"`  // its bytes follow
	Recalls     []byte             `cbor:"55,keyasint,omitempty"` // a list of store.Recall
	Holding     *Holding           `cbor:"8,keyasint,omitempty"`
	Chain       []signed.Record    `cbor:"9,keyasint,omitempty"`
	Submission  *signed.Record     `cbor:"10,keyasint,omitempty"`
	Confirmed   *Confirmed         `cbor:"35,keyasint,omitempty"`
	Body        []byte             `cbor:"80,keyasint,omitempty"` // for AskTopic; a track's fee; a line's headline
	// Corrected is when the dossier of a track was last corrected, Unix milliseconds.
	Corrected int64 `cbor:"340,keyasint,omitempty"`
	// Certification is what the books of certification say of the dossier of a track.
	Certification string `cbor:"341,keyasint,omitempty"`
	// ChangedTo is the code of the dossier that has taken the place of a track's, under the right procedure.
	ChangedTo string `cbor:"360,keyasint,omitempty"`
	// GoesOn says in which other system the dossier of a track goes on.
	GoesOn string `cbor:"605,keyasint,omitempty"`
	// Exact is as in a [status.Record], of the dossier of a track.
	Exact *status.Summary `cbor:"610,keyasint,omitempty"`
}

// AskingAll marks a question for a track, line or sheet. Without the marks, a node of release 0.7 answers less.
func (q Question) AskingAll() Question {
	q.Seq, q.Since, q.Chain, q.After = 1, 1, digest.Digest{1}, "corrections"
	return q
}

// Confirmed is an account whose owner a desk has seen with the identity card.
type Confirmed struct {
	Account directory.AccountID `cbor:"1,keyasint"`
	At      int64               `cbor:"2,keyasint"` // Unix milliseconds
}

// File describes a file that is being read. Its bytes follow the answer, or come from a reader beside it.
type File struct {
	Name      string `cbor:"1,keyasint"`
	MediaType string `cbor:"2,keyasint"`
	Size      int64  `cbor:"3,keyasint"`
}

// Fault is the error in an answer, nil if there is none.
func (a Answer) Fault() error {
	if a.Error == nil {
		return nil
	}
	return a.Error
}
