package evidence

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
)

// ArchiveLabel is what an office signs an [ArchiveRecord] under. It is also the format's name in the file.
const ArchiveLabel = "motcua archive record v1"

// MaxArchiveRecord bounds the file of a record, in bytes.
const MaxArchiveRecord = 16 << 20

// ArchiveRecord is an office's word that it has written some packages for its archive. It is signed as JSON, so that
// people can read it without this program. It names dossiers by their codes alone.
type ArchiveRecord struct {
	Number     string               `json:"number"` // "2026-1": the first hand-over of dossiers that closed in 2026
	Office     directory.OfficeCode `json:"office"`
	OfficeName string               `json:"office_name"`
	Recipient  string               `json:"recipient"`
	Year       int                  `json:"year"`
	Signed     time.Time            `json:"signed_at"`
	Packages   []ArchivePackage     `json:"packages"`
	// LeftOut are the codes of dossiers that are too damaged to be packed.
	LeftOut []string `json:"left_out,omitempty"`
}

// ArchivePackage is one BagIt bag.
type ArchivePackage struct {
	Name     string `json:"name" cbor:"1,keyasint"`
	Dossiers int    `json:"dossiers" cbor:"2,keyasint"`
	First    string `json:"first_code" cbor:"3,keyasint"`
	Last     string `json:"last_code" cbor:"4,keyasint"`
	Bytes    int64  `json:"bytes" cbor:"5,keyasint"`
	// Digest is the SHA-256 of tagmanifest-sha256.txt, which leads to that of every other file.
	Digest digest.Digest `json:"tagmanifest_sha256" cbor:"6,keyasint"`
	// Incomplete are the codes of dossiers that lack a damaged paper.
	Incomplete []string `json:"incomplete,omitempty" cbor:"7,keyasint,omitempty"`
}

// Totals sums the packages up.
func (r ArchiveRecord) Totals() (dossiers int, bytes int64, incomplete []string) {
	for _, p := range r.Packages {
		dossiers, bytes, incomplete = dossiers+p.Dossiers, bytes+p.Bytes, append(incomplete, p.Incomplete...)
	}
	return dossiers, bytes, incomplete
}

// Sign signs the record.
func (r ArchiveRecord) Sign(key *signed.Key) (signed.Record, error) {
	body, err := json.MarshalIndent(r, "  ", "  ")
	if err != nil {
		return signed.Record{}, fmt.Errorf("sign record of the archive: %w", err)
	}
	return signed.SignOne(key, ArchiveLabel, body)
}

const archiveHead = "{\n  \"format\": \"" + ArchiveLabel + "\",\n"

// ArchiveFile is the file of a signed [ArchiveRecord]: the signed bytes as they are, then the rest of the signature as
// CBOR in Base64.
func ArchiveFile(signed signed.Record) ([]byte, error) {
	body := signed.Body
	signed.Body = nil
	rest, err := cbor.Marshal(signed)
	if err != nil {
		return nil, err
	}
	signature, err := json.Marshal(rest)
	return fmt.Appendf(nil, "%s  \"record\": %s,\n  \"signature\": %s\n}\n", archiveHead, body, signature), err
}

// IsArchiveFile tells whether bytes begin as an [ArchiveFile] does.
func IsArchiveFile(b []byte) bool { return bytes.HasPrefix(b, []byte(archiveHead)) }

// ErrForged is returned for a record that its office has not signed.
var ErrForged = errors.New("the office has not signed this record")

// OpenArchiveFile verifies the file of a record. Revoked is when the signer's key was revoked, zero if it was not.
func (t Tables) OpenArchiveFile(b []byte) (r ArchiveRecord, revoked time.Time, err error) {
	var f struct {
		Record    json.RawMessage
		Signature []byte
	}
	var signed signed.Record
	if len(b) > MaxArchiveRecord || json.Unmarshal(b, &f) != nil || cbor.Unmarshal(f.Signature, &signed) != nil {
		return r, revoked, ErrDamaged
	}
	signed.Body = f.Record
	// Any other layout could show a reader words that nobody has signed.
	if again, err := ArchiveFile(signed); err != nil || !bytes.Equal(again, b) || json.Unmarshal(f.Record, &r) != nil {
		return ArchiveRecord{}, revoked, ErrDamaged
	}
	key, err := t.keys.of(string(r.Office), r.Signed.UnixMilli(), signed.Signer)
	if err == nil {
		err = signed.Verify(key, ArchiveLabel)
	}
	if err != nil {
		return ArchiveRecord{}, revoked, fmt.Errorf("%w: %w", ErrForged, err)
	}
	return r, t.Revoked(signed.Signer), nil
}
