package dossier

import (
	"encoding/json"
	"errors"
	"fmt"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
)

// ReplyLabel is what a Reply is signed under.
const ReplyLabel = "motcua reply v1"

// Reply is what an applicant hands in to complete a dossier, or his wish to withdraw it. It is signed by the node of
// the portal where he did, under ReplyLabel.
type Reply struct {
	Version uint8         `cbor:"1,keyasint"` // 1
	Chain   digest.Digest `cbor:"2,keyasint"` // root chain
	// ID of the Asked event that it answers; zero for a withdrawal
	Ask     digest.Digest       `cbor:"3,keyasint,omitzero"`
	Portal  string              `cbor:"4,keyasint"`
	At      int64               `cbor:"5,keyasint"` // Unix milliseconds
	Edition uint64              `cbor:"6,keyasint"`
	Account directory.AccountID `cbor:"7,keyasint,omitempty"` // who replied; none at the desk of the office itself
	// Answers is the whole form as it is from now on, a JSON object; empty where no answer was asked for.
	Answers     []byte       `cbor:"8,keyasint,omitempty"`
	Attachments []Attachment `cbor:"9,keyasint,omitempty"`
	Note        string       `cbor:"10,keyasint,omitempty"`
	Withdraw    bool         `cbor:"11,keyasint,omitempty"`
	Revision    *Revision    `cbor:"180,keyasint,omitempty"` // of a correction that nobody has asked for

	Agent string `cbor:"170,keyasint,omitempty"` // who sent it under a mandate, with its code

	// Proof shows the applicant's voucher, at another portal than that of the submission.
	Proof string `cbor:"460,keyasint,omitempty"`

	// Excerpt says that Answers is a part of the form, because the portal did not have the rest.
	Excerpt bool `cbor:"435,keyasint,omitempty"`
}

// SignReply encodes and signs a reply.
func SignReply(key *signed.Key, r Reply) (signed.Record, error) {
	return signValid(key, ReplyLabel, "reply", r)
}

// ReadReply decodes and validates the reply of a record, without checking the signature.
func ReadReply(r signed.Record) (Reply, error) {
	var v Reply
	if err := cbor.UnmarshalVersioned(r.Body, &v, 1); err != nil {
		return v, fmt.Errorf("reply: %w: %w", ErrMalformed, err)
	}
	if v.Version != 1 {
		return v, fmt.Errorf("reply of format %d: %w", v.Version, ErrMalformed)
	}
	if err := v.Validate(); err != nil {
		return v, fmt.Errorf("%w: %w", ErrMalformed, err)
	}
	return v, nil
}

// VerifyReply checks that a reply was signed by the portal it names and returns it.
func VerifyReply(r signed.Record, key KeyOf) (Reply, error) {
	v, err := ReadReply(r)
	if err != nil {
		return v, err
	}
	return v, key.verify(r, ReplyLabel, v.Portal, v.At)
}

// Validate checks form and bounds.
func (r Reply) Validate() error {
	switch {
	case r.Chain.IsZero() || (r.Withdraw || r.Revision != nil) != r.Ask.IsZero():
		return errors.New("reply: to nothing")
	case r.Revision != nil && (r.Withdraw || len(r.Revision.Removed) > maxRemoved):
		return errors.New("reply: a correction that withdraws, or takes back too many papers")
	case r.Excerpt && r.Ask.IsZero():
		return errors.New("reply: an excerpt that nobody has asked for")
	case validNames(r.Agent) != nil:
		return fmt.Errorf("reply: its agent is no text, or over %d bytes", MaxName)
	case r.Withdraw && (len(r.Answers) > 0 || len(r.Attachments) > 0):
		return errors.New("reply: a withdrawal brings nothing")
	case len(r.Answers) > 0 && !json.Valid(r.Answers) || len(r.Answers) > MaxAnswers:
		return fmt.Errorf("reply: answers are no JSON or over %d bytes", MaxAnswers)
	case r.At <= 0 || r.At > MaxAt:
		return errors.New("reply: not dated")
	case r.Account != "" && !accountForm().MatchString(string(r.Account)):
		return errors.New("reply: the applicant's account is no account id")
	}
	return errors.Join(directory.OfficeCode(r.Portal).Validate(), validText("note", r.Note, false),
		validFiles(r.Attachments))
}
