package standby

import (
	"errors"
	"io"
	"time"

	"motcua/crypto/digest"
	"motcua/replication/transport"
)

// protocol begins with a hello of the follower and a welcome of the primary. The hello's purpose says what follows.
const protocol = "standby/1"

// The measures of the protocol.
const (
	every      = time.Second      // between two rounds, and between two heartbeats
	answerTime = 10 * time.Second // for a message that is due
	stallTime  = 2 * time.Minute  // for a part of a body: the primary may be counting its rows
	leaseTime  = 15 * time.Second
	fenceTime  = leaseTime + 5*time.Second // that a forced takeover waits
	pauseTime  = 30 * time.Second          // the longest that a hand-over may hold the office up
	partSize   = 256 << 10
	maxMessage = 2 * partSize
	atOnce     = 128 // files in one request or part
)

// purpose is that of a stream. Append only.
type purpose uint8

const (
	toJoin    purpose = 1
	toFollow  purpose = 2 // requests follow, each with its answer
	toBeat    purpose = 3 // heartbeats follow, each answered by a lag
	toConfirm purpose = 4 // the follower has recorded that the office is its own
)

type hello struct {
	Purpose purpose `cbor:"1,keyasint"`
	Secret  []byte  `cbor:"2,keyasint,omitempty"` // of the invitation
	// Addr is where the follower will serve. It is repeated with toFollow, or a primary of release 0.7 never bars.
	Addr string `cbor:"3,keyasint,omitempty"`
}

// welcome also answers a request for the office.
type welcome struct {
	Refusal string `cbor:"1,keyasint,omitempty"`
	Term    int64  `cbor:"2,keyasint,omitempty"`
	// Left is when the office left for this follower, in Unix seconds; 0 while it has not.
	Left int64 `cbor:"3,keyasint,omitempty"`
}

type heartbeat struct {
	Signed uint64        `cbor:"1,keyasint"` // records in the office's log
	Key    digest.Digest `cbor:"2,keyasint"` // the office's TLS key, which may change
}

// want is the kind of a request. Append only.
type want uint8

const (
	wantRows   want = 1 // answered by a rowsHead and a body
	wantList   want = 2 // by parts with Files
	wantFiles  want = 3 // by a body for each
	wantPapers want = 4 // by a body for each
	wantPause  want = 5 // by a welcome, once the primary acknowledges nothing more
	wantOffice want = 6 // by a welcome
)

type request struct {
	Want want     `cbor:"1,keyasint"`
	From position `cbor:"2,keyasint,omitzero"`
	// Thorough asks for the number of all rows, or for a list with the folders that are seldom looked through.
	Thorough bool            `cbor:"3,keyasint,omitempty"`
	Files    []string        `cbor:"4,keyasint,omitempty"`
	Papers   []digest.Digest `cbor:"5,keyasint,omitempty"`
}

// position is a version of the primary's database. Versions of different generations cannot be compared.
type position struct {
	Generation string `cbor:"1,keyasint" json:"generation"`
	Version    uint64 `cbor:"2,keyasint" json:"version"`
}

// rowsHead says what the body is. With neither flag it has the changes since the position that was asked for.
type rowsHead struct {
	Unchanged bool `cbor:"1,keyasint,omitempty"` // no body follows
	Whole     bool `cbor:"2,keyasint,omitempty"`
}

// part is a piece of a body. The last one says what there is to say about the whole.
type part struct {
	Bytes   []byte   `cbor:"1,keyasint,omitempty"`
	Files   []file   `cbor:"2,keyasint,omitempty"`
	Last    bool     `cbor:"3,keyasint,omitempty"`
	Missing bool     `cbor:"4,keyasint,omitempty"` // the primary has no such file
	Until   position `cbor:"5,keyasint,omitzero"`
	Rows    int      `cbor:"6,keyasint,omitempty"` // in the whole database, if that was asked for
	Size    int64    `cbor:"7,keyasint,omitempty"` // of a paper, in a first part without bytes
}

// bodyWriter sends bytes as parts.
type bodyWriter struct{ s *transport.Stream }

func (w bodyWriter) Write(b []byte) (n int, err error) {
	for n < len(b) && err == nil {
		size := min(len(b)-n, partSize)
		err = w.s.Send(part{Bytes: b[n : n+size]})
		n += size
	}
	return n, err
}

// body reads parts up to the last, which it keeps.
type body struct {
	s *transport.Stream
	part
}

func (b *body) next() error {
	b.part = part{}
	err := b.s.Receive(&b.part, maxMessage)
	if errors.Is(err, io.EOF) {
		return io.ErrUnexpectedEOF
	}
	return err
}

func (b *body) Read(p []byte) (int, error) {
	for len(b.Bytes) == 0 {
		if b.Last {
			return 0, io.EOF
		}
		if err := b.next(); err != nil {
			return 0, err
		}
	}
	n := copy(p, b.Bytes)
	b.Bytes = b.Bytes[n:]
	return n, nil
}

// finish reads what a reader has left.
func (b *body) finish() error {
	_, err := io.Copy(io.Discard, b)
	return err
}
