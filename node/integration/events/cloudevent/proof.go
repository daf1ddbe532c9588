package cloudevent

import (
	"encoding/json"
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/directory/edition"
)

// Label is what events for programs are signed under.
const Label = "motcua cloudevent v1"

// Proof is a signed.Record as extension attributes. Events that are sent together share a signature.
type Proof struct {
	Body      []byte `json:"proofbody,omitempty" doc:"The signed bytes: this event without its proof."`
	Key       string `json:"proofkey,omitempty" doc:"SHA-256 of the office's public key."`
	Signature []byte `json:"proofsignature,omitempty" doc:"ECDSA P-256 (64 bytes), then ML-DSA-65."`
	Index     uint32 `json:"proofindex,omitempty" doc:"Of this event under the signature. Absent: 0."`
	Size      uint32 `json:"proofsize,omitempty" doc:"How many events are under the signature."`
	Path      []byte `json:"proofpath,omitempty" doc:"The Merkle path of RFC 9162, 32 bytes a hash."`
}

// Sign gives events their proofs.
func Sign(key *signed.Key, events []Event) (err error) {
	if len(events) == 0 {
		return nil
	}
	bodies := make([][]byte, len(events))
	for i, e := range events {
		e.Proof = Proof{}
		if bodies[i], err = json.Marshal(e); err != nil {
			return fmt.Errorf("sign event %s: %w", e.ID, err)
		}
	}
	records, err := signed.Sign(key, Label, bodies...)
	for i, r := range records {
		p := Proof{Body: r.Body, Key: r.Signer.String(), Signature: r.Signature, Index: r.Index, Size: r.Size}
		for _, hash := range r.Path {
			p.Path = append(p.Path, hash[:]...)
		}
		events[i].Proof = p
	}
	return err
}

// Signers says whose keys are whose, as a node hands it out.
type Signers struct {
	Key     []byte `json:"key" doc:"The office's public key of today: a P-256 point (65 bytes), then ML-DSA-65."`
	Charter []byte `json:"charter" doc:"The province's charter in CBOR, which its fingerprint names."`
	Edition []byte `json:"edition" doc:"The directory's signed edition, with the keys of all offices."`
}

// The refusals of events.
var (
	ErrProvince = errors.New("the node is not of the province with this fingerprint")
	ErrSigner   = errors.New("the directory has no such key of this office, or has revoked it")
	ErrForged   = errors.New("the event is not as the office signed it")
)

// Verifier checks the events of one office.
type Verifier struct {
	Office directory.OfficeCode
	Keys   []*signed.PublicKey
}

// Open trusts the keys that the directory of a province has for an office, but not revoked ones.
func (s Signers) Open(province directory.Fingerprint, office directory.OfficeCode) (Verifier, error) {
	v := Verifier{Office: office}
	var charter directory.Charter
	if cbor.Unmarshal(s.Charter, &charter) != nil || charter.Fingerprint() != province {
		return v, ErrProvince
	}
	received, err := edition.Receive(s.Edition, edition.Held{}, func() ([]byte, error) { return nil, edition.ErrBase })
	if err != nil {
		return v, fmt.Errorf("read the directory's edition: %w", err)
	}
	e, err := received.Verify(edition.TrustIn(charter))
	if err != nil {
		return v, fmt.Errorf("check the directory's edition: %w", err)
	}
	for _, n := range e.Nodes {
		if n.Office != office || n.Revoked != 0 {
			continue
		}
		key, err := signed.ParsePublicKey(n.Identity.Sign)
		if err != nil {
			return v, err
		}
		v.Keys = append(v.Keys, key)
	}
	return v, nil
}

// Verify checks an event as it has come, and returns what the office has signed. After ErrSigner, open newer Signers:
// offices renew their keys.
func (v Verifier) Verify(raw []byte) (Event, error) {
	var p Proof
	if json.Unmarshal(raw, &p) != nil || p.Body == nil || len(p.Path)%digest.Size != 0 {
		return Event{}, fmt.Errorf("%w: its proof cannot be read", ErrForged)
	}
	i := slices.IndexFunc(v.Keys, func(k *signed.PublicKey) bool { return k.ID().String() == p.Key })
	if i < 0 {
		return Event{}, fmt.Errorf("office %s: %w", v.Office, ErrSigner)
	}
	r := signed.Record{Body: p.Body, Signer: v.Keys[i].ID(), Signature: p.Signature, Index: p.Index, Size: p.Size}
	for hash := range slices.Chunk(p.Path, digest.Size) {
		r.Path = append(r.Path, digest.Digest(hash))
	}
	if err := r.Verify(v.Keys[i], Label); err != nil {
		return Event{}, fmt.Errorf("%w: %w", ErrForged, err)
	}
	var e Event
	if json.Unmarshal(p.Body, &e) != nil || !repeats(raw, p.Body) ||
		strings.TrimPrefix(e.Source, SourcePrefix) != string(v.Office) {
		return Event{}, ErrForged
	}
	e.Proof = p
	return e, nil
}

// repeats tells whether an event has every signed attribute unchanged. A broker may have added others.
func repeats(raw, signed []byte) bool {
	var outer, inner map[string]any
	if json.Unmarshal(raw, &outer) != nil || json.Unmarshal(signed, &inner) != nil {
		return false
	}
	for name, value := range inner {
		if !reflect.DeepEqual(outer[name], value) {
			return false
		}
	}
	return true
}
