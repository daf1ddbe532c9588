package message

import (
	"errors"
	"fmt"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/overview"
)

// Kind is what a parcel carries. Append only; never reuse a number.
type Kind uint8

// The kinds of contents. The files of a parcel are sealed files: ciphertext whose keys are in the events.
const (
	KindSubmission Kind = 1 // Submission, with the papers
	KindRequest    Kind = 2 // Request, with papers and results
	KindReport     Kind = 3 // Report, with the child's results
	KindStatus     Kind = 4 // Status, no files
	KindHandOver   Kind = 5 // HandOver, with papers and results
	KindEnded      Kind = 6 // HandOver of a chain that has ended, with the papers and results that are there
	KindReply      Kind = 7 // Reply, with the papers
	KindScans      Kind = 8 // Request that was sent before, with the scans and corrections since
	KindMessage    Kind = 9 // Message, with the files that its body names
)

// String is the name under which the outbox stores the kind.
func (k Kind) String() string {
	switch k {
	case KindSubmission:
		return "submission"
	case KindRequest:
		return "request"
	case KindReport:
		return "report"
	case KindStatus:
		return "status"
	case KindHandOver:
		return "hand_over"
	case KindEnded:
		return "ended"
	case KindReply:
		return "reply"
	case KindScans:
		return "scans"
	case KindMessage:
		return "message"
	}
	return fmt.Sprintf("kind %d", uint8(k))
}

// Envelope is the body of every parcel between offices.
type Envelope struct {
	Version uint8    `cbor:"1,keyasint"` // 1
	Kind    Kind     `cbor:"2,keyasint"`
	Body    cbor.Raw `cbor:"3,keyasint"`
}

// Message is what a room of one office tells the same room of another. A node waits for its upgrade with a topic
// that it does not know.
type Message struct {
	Topic string   `cbor:"1,keyasint"`
	Body  cbor.Raw `cbor:"2,keyasint"`
}

// Submission brings a submission to the office in charge.
type Submission struct {
	Submission signed.Record `cbor:"1,keyasint"`
	Secret     string        `cbor:"2,keyasint,omitempty"` // opens the dossier: see package slip
}

// Reply brings what an applicant has replied at another portal to the office that answers for the dossier.
type Reply struct {
	Reply signed.Record `cbor:"1,keyasint"`
}

// Request brings a root chain to an office it asks. Child is the open request. Chains are those of earlier
// children, so that the asked office sees what was decided.
type Request struct {
	Root   []signed.Record   `cbor:"1,keyasint"`
	Child  digest.Digest     `cbor:"2,keyasint"`
	Chains [][]signed.Record `cbor:"3,keyasint,omitempty"`
	// Nested says that children have asked too. The key makes an older node wait for its upgrade.
	Nested bool `cbor:"110,keyasint,omitempty"`
}

// Report brings a child chain to the office that asked for it, with the looks at the dossier that the asked office
// has recorded, so that the applicant sees them too.
type Report struct {
	Child []signed.Record `cbor:"1,keyasint"`
	Looks []overview.Look `cbor:"2,keyasint,omitempty"`
	// Chains are those below the child, each behind its asker.
	Chains [][]signed.Record `cbor:"110,keyasint,omitempty"`
	// Interim says that the child has not ended: see dossier.Progress. The key makes an older node wait.
	Interim bool `cbor:"111,keyasint,omitempty"`
}

// Status tells the portal where a submission was handed in what became of it. Chain is the root chain up to the
// acceptance or refusal, mostly its first event, or up to what came later of a taking, a question to the applicant or
// his reply.
type Status struct {
	Chain []signed.Record `cbor:"1,keyasint"`
	Track directory.Track `cbor:"2,keyasint"`
	// Bill is what is owed and paid, nil until an officer has said or taken something.
	Bill *dossier.Bill `cbor:"3,keyasint,omitempty"`
}

// HandOver brings a chain that its office has handed over to the one that takes it over, whole, with the rest of its
// dossier as the former office holds it: the root chain of a child, the chains of the children beside it, and the
// looks.
type HandOver struct {
	Chain  []signed.Record   `cbor:"1,keyasint"` // its last event is the hand-over, or its end
	Root   []signed.Record   `cbor:"2,keyasint,omitempty"`
	Chains [][]signed.Record `cbor:"3,keyasint,omitempty"`
	Looks  []overview.Look   `cbor:"4,keyasint,omitempty"`
	// Lost are the files of an unfinished dossier that the former office does not have.
	Lost []digest.Digest `cbor:"5,keyasint,omitempty"`
}

// The bounds of a chain inside a parcel.
const (
	MaxEvents = 4096
	MaxChains = 1024 // ample: one refused has no writer when it was handed over
)

var errContent = errors.New("malformed content")

// Encode wraps a body.
func Encode(k Kind, body any) ([]byte, error) {
	raw, err := cbor.Marshal(body)
	if err != nil {
		return nil, err
	}
	return cbor.Marshal(Envelope{Version: 1, Kind: k, Body: raw})
}

// Decode reads the envelope. What a later version wrote is cbor.ErrNewer: it is asked for again.
func Decode(b []byte) (Envelope, error) {
	var c Envelope
	if err := cbor.UnmarshalVersioned(b, &c, 1); err != nil {
		return c, fmt.Errorf("%w: %w", errContent, err)
	}
	if c.Version != 1 || c.Kind < KindSubmission {
		return c, fmt.Errorf("%w: format %d, kind %d", errContent, c.Version, c.Kind)
	}
	if c.Kind > KindMessage {
		return c, fmt.Errorf("content of kind %d, this version knows kinds 1 to %d: %w",
			c.Kind, KindMessage, cbor.ErrNewer)
	}
	return c, nil
}

// BodyOf reads the body of a content.
func BodyOf[T any](c Envelope) (T, error) {
	var v T
	if err := cbor.Unmarshal(c.Body, &v); err != nil {
		return v, fmt.Errorf("%w: %w", errContent, err)
	}
	return v, nil
}

// ForPortal is the part of a root chain that shows which office answers for it, under which code, and what its
// applicant was asked for. It goes no further: notes, decisions and the keys of results are no business of a portal.
func ForPortal(chain []dossier.Signed) []dossier.Signed {
	for i := len(chain) - 1; i > 0; i-- {
		if action.Of(chain[i].Event.Kind).Portal {
			return chain[:i+1]
		}
	}
	return chain[:1]
}
