package directory

import (
	"fmt"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/crypto/translog"
)

// SeenLabel is what a server of the directory signs a Seen under.
const SeenLabel = "motcua seen v1"

// Seen is the word of a server of the directory that it was shown the head of a node's log at a time: what is in that
// log was signed no later. The server learns nothing of what it is.
type Seen struct {
	Version uint8         `cbor:"1,keyasint"` // 1
	Genesis digest.Digest `cbor:"2,keyasint"`
	Office  OfficeCode    `cbor:"3,keyasint"`
	Log     translog.Head `cbor:"4,keyasint"`
	At      int64         `cbor:"5,keyasint"` // Unix milliseconds of the server's clock
}

// SignSeen makes the word of the server that holds the key.
func SignSeen(key *signed.Key, s Seen) (signed.Record, error) {
	b, err := cbor.Marshal(s)
	if err != nil {
		return signed.Record{}, err
	}
	return signed.SignOne(key, SeenLabel, b)
}

// ReadSeen reads the word of a server, without checking who has signed it.
func ReadSeen(r signed.Record) (Seen, error) {
	var s Seen
	if err := cbor.UnmarshalVersioned(r.Body, &s, 1); err != nil {
		return s, fmt.Errorf("word of a server: %w", err)
	}
	if s.Version != 1 || s.At <= 0 || s.Log.Size == 0 {
		return s, fmt.Errorf("word of a server: %w", cbor.ErrMalformed)
	}
	return s, s.Office.Validate()
}
