package published

import (
	"crypto/hmac"
	"crypto/sha512"
	"crypto/subtle"
	"encoding/base32"
	"encoding/binary"
	"fmt"
	"math"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/indicator"
)

// Key finds and opens the entries of one dossier, and nothing else of it. Never log it, nor put it in an address.
type Key [10]byte

// KeyOf returns the key of a dossier. Nobody can guess the id of a chain: it is the digest of a signed submission.
func KeyOf(chain digest.Digest) Key {
	d := digest.Of(append([]byte("motcua entry key v1"), chain[:]...))
	return Key(d[:])
}

// String is the key as the stamp of a receipt has it.
func (k Key) String() string { return base32.StdEncoding.EncodeToString(k[:]) }

// ParseKey reads what String writes, in either case.
func ParseKey(s string) (Key, bool) {
	b, err := base32.StdEncoding.DecodeString(strings.ToUpper(s))
	if err != nil || len(b) != len(Key{}) {
		return Key{}, false
	}
	return Key(b), true
}

// Entry is how one dossier stood at the end of a month. Times are Unix seconds.
type Entry struct {
	Accepted uint32
	Due      uint32 // [Never] while the clock stands
	Settled  uint32 // Never while it is in progress
	Online   bool
	Moves    Moves
	// BySignature tells that Settled waits for a signature by hand. Release 0.5 has counted the last step instead.
	BySignature bool
}

// Never is later than every time of an entry.
const Never = math.MaxUint32

// EntryOf returns the entry of an item in a period. Settled is rounded up, so what was late stays late.
func EntryOf(i indicator.Item, p indicator.Period) Entry {
	e := Entry{Accepted: seconds(i.Begun), Due: seconds(i.Due), Settled: Never, Online: i.Marks&indicator.OnPaper == 0}
	if i.Settled < p.Until {
		e.Settled = seconds(i.Settled + 999)
	}
	return e
}

func seconds(ms int64) uint32 { return uint32(min(max(ms/1000, 0), Never)) }

// State is the pile of an entry where no group is too small.
func (e Entry) State(p indicator.Period) Pile {
	switch {
	case e.Settled != Never && e.Settled > e.Due:
		return Late
	case e.Settled != Never:
		return OnTime
	case int64(e.Due)*1000 < p.Until-1:
		return Overdue
	}
	return InTime
}

// channel is State for the way in which the dossier came.
func (e Entry) channel(p indicator.Period) Pile {
	switch {
	case int64(e.Accepted)*1000 < p.From:
		return Carried
	case e.Online:
		return Online
	}
	return Counter
}

// Moves are the reasons that an office gives for a due date other than the receipt's. An apology is none.
type Moves uint8

// The reasons. Append only.
const (
	Waited    Moves = 1 << iota // the clock stood while the applicant was asked for papers or money
	Outage                      // a system was down
	Reopened                    // the dossier had ended, and was taken up again
	Route                       // another office's part began later, or was given more time
	otherCase                   // the case or the procedure was corrected
)

// MovesOf returns the reasons that the events of a root chain give. They fold to the state.
func MovesOf(chain []dossier.Signed, s dossier.State) (m Moves) {
	if len(s.Stood) > 0 || s.Paused() || len(dossier.Duties(s)) > 0 {
		m |= Waited
	}
	if len(s.Down) > 0 {
		m |= Outage
	}
	if s.Reopenings > 0 {
		m |= Reopened
	}
	corrects := func(e dossier.Signed) bool { return e.Event.Kind == action.CaseCorrected }
	if s.Submission.Changed != nil || slices.ContainsFunc(chain, corrects) {
		m |= otherCase
	}
	due := s.Due
	if s.Extended {
		due = s.PutOff.Due
	}
	for _, e := range chain {
		if m == 0 && len(s.Children) > 0 && e.Event.Kind == action.Accepted && dossier.FactsOf(e.Event).Due < due {
			m |= Route
		}
	}
	return m
}

// The sizes of the parts of an entry, in bytes. Two entries with one tag would take 2⁸⁰ tries.
const (
	tagSize   = 20
	factsSize = 3*4 + 1
)

// The last byte of the facts has these two flags, and the Moves between them.
const (
	flagOnline      = 1
	flagBySignature = 128
)

// secret has the two tags of a dossier in one version of a month, and the pad of its facts. Without the key, nobody
// can link the two tags, nor those of other months and versions.
type secret struct{ state, channel, pad []byte }

func (k Key) secret(s Statement, code string) secret {
	h := hmac.New(sha512.New, k[:])
	fmt.Fprintf(h, "motcua entry v1 %s %s %d %s", s.Office, s.Month, s.At, code)
	b := h.Sum(nil)
	return secret{b[:tagSize:tagSize], b[tagSize : 2*tagSize], b[2*tagSize:][:factsSize]}
}

// seal returns the entry as a pile has it: the tag, and the encrypted facts.
func (s secret) seal(e Entry) []byte {
	b := s.state
	for _, t := range []uint32{e.Accepted, e.Due, e.Settled} {
		b = binary.BigEndian.AppendUint32(b, t)
	}

	flags := byte(e.Moves << 1)
	if e.Online {
		flags |= flagOnline
	}
	if e.BySignature {
		flags |= flagBySignature
	}
	b = append(b, flags)
	subtle.XORBytes(b[tagSize:], b[tagSize:], s.pad)
	return b
}

func (s secret) open(sealed []byte) Entry {
	b := make([]byte, factsSize)
	subtle.XORBytes(b, sealed[tagSize:], s.pad)
	at := func(i int) uint32 { return binary.BigEndian.Uint32(b[4*i:]) }
	flags := b[factsSize-1]
	return Entry{
		Accepted: at(0), Due: at(1), Settled: at(2), Moves: Moves((flags &^ flagBySignature) >> 1),
		Online: flags&flagOnline != 0, BySignature: flags&flagBySignature != 0,
	}
}
