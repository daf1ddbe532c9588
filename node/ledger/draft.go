package ledger

import (
	"motcua/crypto/digest"
	"motcua/node/dossier"
)

// Draft is a submission being written, as the store keeps it. Code is the submission code it will have, so that
// handing it in twice cannot make two.
type Draft struct {
	Version     uint8                `cbor:"1,keyasint"` // 1
	Code        string               `cbor:"2,keyasint"`
	Procedure   string               `cbor:"3,keyasint"`
	ProcVersion uint32               `cbor:"4,keyasint"`
	Office      string               `cbor:"5,keyasint"`
	Answers     []byte               `cbor:"6,keyasint,omitempty"`
	Papers      []dossier.Attachment `cbor:"7,keyasint,omitempty"`
	Reply       *ReplyTo             `cbor:"8,keyasint,omitempty"` // what it answers, if it is no submission
	Delivery    dossier.Delivery     `cbor:"130,keyasint,omitzero"`

	For    *Whom            `cbor:"170,keyasint,omitempty"` // nil: for the account itself
	Reused []dossier.Reused `cbor:"171,keyasint,omitempty"`
}

// ReplyTo is what a draft answers: a question of the office about a dossier.
type ReplyTo struct {
	Chain  digest.Digest  `cbor:"1,keyasint"`
	Ask    digest.Digest  `cbor:"2,keyasint"`
	Code   string         `cbor:"3,keyasint"` // of the dossier or submission
	Wants  []dossier.Want `cbor:"4,keyasint"`
	Until  int64          `cbor:"5,keyasint"` // Unix seconds
	Before []byte         `cbor:"6,keyasint"` // the answers of the form as they were
}

// DraftOwner names a draft as the holder of sealed files.
func DraftOwner(id string) string { return "draft/" + id }
