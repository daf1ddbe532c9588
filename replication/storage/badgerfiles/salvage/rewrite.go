package salvage

import (
	"bufio"
	"encoding/binary"
	"hash/crc32"
	"io"
	"math"
	"strconv"
)

// Survey is what is wrong with the log of a memtable.
type Survey struct {
	Holes []Hole
	// version of the transaction that was under way at a power cut, 0 if there was none: it counts for nothing
	Torn uint64
	last uint64
}

// Damaged tells whether something is lost that had been written whole.
func (s Survey) Damaged() bool { return len(s.Holes) > 0 }

// Survey looks for damage. A hole that was never written, behind which only the rest of one transaction stands, is a
// torn end.
func (l *Log) Survey() (s Survey, err error) {
	var holes []Hole
	var after []uint64 // version of what follows each
	_, err = l.Walk(func(e Entry) error {
		s.last = e.Version()
		for len(after) < len(holes) {
			after = append(after, s.last)
		}
		return nil
	}, func(h Hole) error { holes = append(holes, h); return nil })
	for i, h := range holes {
		if h.Unwritten && after[i] == s.last {
			s.Torn = s.last
		} else {
			s.Holes = append(s.Holes, h)
		}
	}
	return s, err
}

// Rewrite writes all entries of a memtable's log into another, without its holes. iv is new and random; number is that
// of the data key.
func (l *Log) Rewrite(w io.Writer, s Survey, number uint64, iv [12]byte) error {
	out := &writer{Writer: bufio.NewWriter(w), like: *l}
	copy(out.like.iv[:], iv[:])
	out.Write(append(binary.BigEndian.AppendUint64(nil, number), iv[:]...))
	out.at = HeadSize
	open := uint64(0) // the transaction that was begun
	_, err := l.Walk(func(e Entry) error {
		v := e.Version()
		// a mark alone, whose entries were in a hole, ends the log for Badger
		if v == s.Torn || e.Meta&metaEndTxn != 0 && open != v {
			return nil
		}
		if open != 0 && open != v {
			out.end(open) // its own was in a hole
		}
		if open = v; e.Meta&metaInTxn == 0 {
			open = 0
		}
		out.entry(e.Meta, e.Key, e.Value)
		return nil
	}, func(Hole) error { return nil })
	if err != nil {
		return err
	}
	return out.Flush()
}

type writer struct {
	*bufio.Writer
	like Log // of which the encryption is taken
	at   int64
}

func (w *writer) entry(meta byte, key, value []byte) {
	b := []byte{meta, 0}
	b = binary.AppendUvarint(b, uint64(len(key)))
	b = binary.AppendUvarint(b, uint64(len(value)))
	b = append(b, 0)
	head := len(b)
	b = append(append(b, key...), value...)
	w.like.crypt(b[head:], w.at)
	b = binary.BigEndian.AppendUint32(b, crc32.Checksum(b, castagnoli))
	w.Write(b)
	w.at += int64(len(b))
}

// end writes the mark without which Badger drops a transaction.
func (w *writer) end(version uint64) {
	key := binary.BigEndian.AppendUint64([]byte("!badger!txn"), math.MaxUint64-version)
	w.entry(metaEndTxn, key, strconv.AppendUint(nil, version, 10))
}
