// Package evidence defines the audit file in which outsiders get a dossier. Anybody can check it without a network,
// and without trusting the office that made it. It is pure.
//
// # What is in the file
//
//   - The signed events of the dossier's chains, as far as the office that made the file holds them. They contain the
//     submission, and name every paper and result by its digest. The papers themselves are files of their own.
//   - The directory's edition, signed by a majority of its servers. It says whose keys are whose, and since when.
//     The files in a package for the archive leave it out: they share one beside them.
//   - The successions that lead from the province's charter to those servers.
//   - The office's statement of where each chain ended when the file was made. So nobody can cut events off at the
//     end.
//   - The place of each event in its node's log, and a directory server's statement of when it saw that log. So an
//     event that was dated back is noticed.
//
// A slim proof has, in place of the chains, only the event that gave one result: who decided, when, with which reason,
// and the digest of the file. It names no applicant, answer or paper. A signed PDF needs neither: see [CheckSigned].
//
// # What it promises
//
// [Read] takes bytes from strangers, and bounds them. [Evidence.Check] trusts only what it can trace to the province's
// fingerprint, which the reader gets elsewhere. Without a fingerprint the file vouches only for itself, and the report
// says so. A record may be signed correctly, and still come from a stolen key or bear a wrong date. The report calls
// that a doubt: it is neither good nor forged.
//
// # Limits
//
// It cannot know what happened after the file was made. What another office did is dated by that office, between the
// request and its report. Only one directory server attests that an event existed by a certain time. An office that
// has such a server's key can date an event back.
//
// The events hold the keys of the sealed papers. Whoever has the file and the papers' ciphertext can read them. So
// give the file only to those who may read the dossier.
package evidence

import (
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/crypto/translog"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/node/dossier/status"
)

// Label is what an office signs its Statement under.
const Label = "motcua evidence v1"

// Extension is that of the files' names.
const Extension = ".motcua"

// The bounds of what is read.
const (
	MaxSize   = edition.MaxSigned + 8<<20 // bytes of a file
	maxChains = 65                        // the root and as many children as a route has steps
	maxEvents = 4096                      // of a chain
	maxSeen   = 4096                      // heads of the log
)

// Evidence is the content of a file.
type Evidence struct {
	Version uint8             `cbor:"1,keyasint"` // 1
	Charter directory.Charter `cbor:"2,keyasint"`
	Edition []byte            `cbor:"3,keyasint"` // as edition.Receive reads it: whole, with every succession
	// Chains are the root chain and those of its children in the order in which they were asked for. There is none of
	// a submission that nobody has accepted or refused: it stands alone.
	Chains     [][]signed.Record `cbor:"4,keyasint"`
	Submission *signed.Record    `cbor:"5,keyasint,omitempty"`
	Statement  signed.Record     `cbor:"6,keyasint"` // Statement
	// Entries are the events in the log of the Statement that no server of the directory had seen yet; Seen are those
	// that one had.
	Entries []Entry `cbor:"7,keyasint,omitempty"`
	Seen    []Seen  `cbor:"8,keyasint,omitempty"`
	// Retired are the dossier's version of its procedure, and the courses of its day, where they have left the
	// editions. The edition proves them by their digests, or through the earlier part of a list, which is here too.
	Retired [][]byte `cbor:"9,keyasint,omitempty"`
	// Result is the one event of a slim proof, which has neither chains nor a submission.
	Result *signed.Record `cbor:"55,keyasint,omitempty"`
}

// Statement is the word of the office that made the file.
type Statement struct {
	Version    uint8                `cbor:"1,keyasint"` // 1
	Genesis    digest.Digest        `cbor:"2,keyasint"`
	Office     directory.OfficeCode `cbor:"3,keyasint"`
	At         int64                `cbor:"4,keyasint"` // Unix milliseconds
	Ends       []End                `cbor:"5,keyasint"` // of the chains, in their order
	Submission digest.Digest        `cbor:"6,keyasint,omitzero"`
	Log        translog.Head        `cbor:"7,keyasint"`
	Slim       *Slim                `cbor:"55,keyasint,omitempty"`
	Borrowed   []Borrowed           `cbor:"8,keyasint,omitempty"`
	// Behind says that the file may lack a recall by the office, which has lost data.
	Behind bool `cbor:"9,keyasint,omitempty"`
	// Local says that the dossier's procedure is one that an office has entered. The key makes release 0.5 ask for its
	// upgrade: without it, that release would call the submission altered.
	Local bool `cbor:"980,keyasint,omitempty"`
	// Books is the phase of a certification that is unsigned or void; else "". The key makes release 0.6 ask for its
	// upgrade: without it, that release would call the dossier returned.
	Books status.Phase `cbor:"981,keyasint,omitempty"`
}

// Borrowed names an event of the office that was dated while its own clock was wrong: by the time that an officer had
// confirmed, or by the province's where Officer is "".
type Borrowed struct {
	Event   digest.Digest `cbor:"1,keyasint"`
	Officer string        `cbor:"2,keyasint,omitempty"`
}

// End is where a chain ended.
type End struct {
	Chain  digest.Digest `cbor:"1,keyasint"`
	Length uint64        `cbor:"2,keyasint"`
	Head   digest.Digest `cbor:"3,keyasint"` // ID of its last event
}

// Entry is the place of an event in a log.
type Entry struct {
	Event digest.Digest  `cbor:"1,keyasint"`
	Place translog.Entry `cbor:"2,keyasint"`
}

// Seen is the head of the log as a server of the directory has seen it, with the events in it that none had seen
// before.
type Seen struct {
	Head    signed.Record `cbor:"1,keyasint"` // directory.Seen
	Entries []Entry       `cbor:"2,keyasint"`
}

// magic begins every file; the length of the content, 8 bytes big-endian, and its digest follow.
const magic = "motcua evidence\n"

const headSize = len(magic) + 8 + digest.Size

// The errors of Read, and ErrEdition of Check. One for a file of a newer format wraps cbor.ErrNewer.
var (
	ErrForeign = errors.New("this is no evidence of a dossier")
	ErrShort   = errors.New("the file is not whole: its end is missing")
	ErrDamaged = errors.New("the file is damaged")
	ErrEdition = errors.New("the edition that the reader has is not of this province, or forged")
)

// ErrNoEdition is returned for evidence without an edition, where the reader has none either.
var ErrNoEdition = errors.New("the evidence is from a package, whose file of keys is needed")

// Encode returns the bytes of the file. It fails where Read would.
func (e *Evidence) Encode() ([]byte, error) {
	if err := e.validate(); err != nil {
		return nil, fmt.Errorf("write evidence: %w", err)
	}
	b, err := cbor.Marshal(e)
	if err != nil {
		return nil, fmt.Errorf("write evidence: %w", err)
	}
	if len(b) > MaxSize-headSize {
		return nil, fmt.Errorf("write evidence: %d bytes, at most %d", len(b), MaxSize-headSize)
	}
	d := digest.Of(b)
	out := binary.BigEndian.AppendUint64([]byte(magic), uint64(len(b)))
	return append(append(out, d[:]...), b...), nil
}

// Is tells whether bytes begin as evidence does.
func Is(b []byte) bool { return bytes.HasPrefix(b, []byte(magic)) }

// Read reads what Encode returns. It checks no signature: see [Evidence.Check].
func Read(b []byte) (*Evidence, error) {
	if !Is(b) {
		return nil, ErrForeign
	}
	if len(b) < headSize {
		return nil, ErrShort
	}
	size, sum, body := binary.BigEndian.Uint64(b[len(magic):]), digest.Digest(b[len(magic)+8:headSize]), b[headSize:]
	switch {
	case size > uint64(MaxSize-headSize):
		return nil, ErrDamaged
	case uint64(len(body)) < size:
		return nil, fmt.Errorf("%w (%d of %d bytes are there)", ErrShort, len(body), size)
	case uint64(len(body)) > size || digest.Of(body) != sum:
		return nil, ErrDamaged
	}
	if cbor.Dense(body) {
		return nil, fmt.Errorf("%w: it holds more values than signed events have", ErrDamaged)
	}
	e := new(Evidence)
	if err := cbor.UnmarshalVersioned(body, e, 1); err != nil {
		return nil, fmt.Errorf("%w: %w", ErrDamaged, err)
	}
	return e, e.validate()
}

// validate checks the bounds.
func (e *Evidence) validate() error {
	ok := e.Version == 1 && len(e.Chains) <= maxChains && len(e.Seen) <= maxSeen && len(e.Entries) <= maxEvents
	ok = ok && (len(e.Chains) == 0) == (e.Submission != nil || e.Result != nil)
	ok = ok && (e.Result == nil || e.Submission == nil && !dense(*e.Result))
	for _, c := range e.Chains {
		ok = ok && len(c) > 0 && len(c) <= maxEvents && !slices.ContainsFunc(c, dense)
	}
	ok = ok && !dense(e.Statement) && (e.Submission == nil || !dense(*e.Submission))
	for _, s := range e.Seen {
		ok = ok && len(s.Entries) <= maxEvents
	}
	if !ok {
		return fmt.Errorf("%w: its parts do not fit together", ErrDamaged)
	}
	return nil
}

// dense looks into a record that is read before its signature is checked.
func dense(r signed.Record) bool { return cbor.Dense(r.Body) }

// Sign makes the statement of the office that holds the key, and enters it.
func (e *Evidence) Sign(key *signed.Key, s Statement) error {
	s.Version, s.Genesis = 1, e.Charter.Genesis
	b, err := cbor.Marshal(s)
	if err != nil {
		return fmt.Errorf("sign evidence: %w", err)
	}
	e.Statement, err = signed.SignOne(key, Label, b)
	return err
}
