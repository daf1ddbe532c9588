package indicator

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
)

// An item is stored as bytes whose order lets a period be read without the years after it: by the stretch of time in
// which it was settled, and within it by when it began. Append only: another form begins with another byte.
const (
	packedDossier = 1
	packedRequest = 2
	packedHead    = 1 + 4 + 3*8 + 4 + 2 + 4 // before the code of the procedure
	beforeLimit   = 0                       // ends that code, where a limit follows

	stretch = 31 // bits of the milliseconds in a stretch: 25 days
)

// Pack is the stored form of an item.
func (i Item) Pack() []byte {
	b := make([]byte, 0, packedHead+len(i.Procedure))
	b = begin(b, i.Asked, i.Settled)
	for _, t := range []int64{i.Begun, i.Settled, i.Due} {
		b = binary.BigEndian.AppendUint64(b, uint64(t))
	}
	b = binary.BigEndian.AppendUint32(b, uint32(i.Worked/time.Minute))
	b = binary.BigEndian.AppendUint16(b, uint16(i.Marks))
	b = binary.BigEndian.AppendUint32(b, i.Version)
	b = append(b, i.Procedure...)
	if i.Limit.Unit != "" {
		b = binary.BigEndian.AppendUint16(append(b, beforeLimit), i.Limit.Amount)
		b = append(b, i.Limit.Unit...)
	}
	return b
}

// begin is how the items begin that were settled in the same stretch as one.
func begin(b []byte, asked bool, settled int64) []byte {
	kind := byte(packedDossier)
	if asked {
		kind = packedRequest
	}
	return binary.BigEndian.AppendUint32(append(b, kind), uint32(settled>>stretch))
}

// First is what all stored items of a kind begin with, and where those begin that can count in the period.
func (p Period) First(asked bool) (kind, from []byte) {
	from = begin(nil, asked, p.From)
	return from[:1], from
}

// Beyond is where to read on behind a stored item that began after the period, as all that follow in its stretch; nil
// for another.
func (p Period) Beyond(b []byte) []byte {
	if len(b) < packedHead || int64(binary.BigEndian.Uint64(b[5:])) < p.Until {
		return nil
	}
	next := append([]byte(nil), b[:5]...)
	for i := len(next) - 1; i >= 0; i-- {
		if next[i]++; next[i] != 0 {
			break
		}
	}
	return next
}

// Unpack reads the stored form.
func Unpack(b []byte) (i Item, err error) {
	if len(b) < packedHead || b[0] != packedDossier && b[0] != packedRequest {
		return i, fmt.Errorf("stored figures of %d bytes: %w: install the version that wrote them or a later one",
			len(b), cbor.ErrNewer)
	}

	var limit directory.Limit
	code, rest, _ := bytes.Cut(b[packedHead:], []byte{beforeLimit})
	if len(rest) > 2 {
		limit = directory.Limit{Amount: binary.BigEndian.Uint16(rest), Unit: directory.TimeUnit(rest[2:])}
	} else {
		code = b[packedHead:]
	}

	number := func(at int) int64 { return int64(binary.BigEndian.Uint64(b[at:])) }
	return Item{
		Asked: b[0] == packedRequest, Begun: number(5), Settled: number(13), Due: number(21),
		Worked:  time.Duration(binary.BigEndian.Uint32(b[29:])) * time.Minute,
		Marks:   Mark(binary.BigEndian.Uint16(b[33:])),
		Version: binary.BigEndian.Uint32(b[35:]), Procedure: string(code), Limit: limit,
	}, nil
}
