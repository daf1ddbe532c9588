// Package mention does multi-pattern search: it finds the ids and codes of many dossiers in stored keys and values. It
// is pure.
package mention

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"

	"motcua/crypto/digest"
)

// tail is how many bytes a name is looked up by. Shorter codes are not looked for: they would be found anywhere.
const tail = 8

// Set is ids and codes. A search takes time in proportion to the bytes searched, however many they are. The zero value
// is empty.
type Set struct {
	byTail map[uint64][]name
	filter []uint64 // one bit for each hash of a tail
}

type name struct {
	bytes string
	code  bool
}

const filterBits = 22

func slot(tail uint64) (word int, bit uint64) {
	hash := tail * 0x9e3779b97f4a7c15 >> (64 - filterBits)
	return int(hash >> 6), 1 << (hash & 63)
}

func (s *Set) add(n name) {
	if s.byTail == nil {
		s.byTail, s.filter = map[uint64][]name{}, make([]uint64, 1<<filterBits/64)
	}
	end := binary.BigEndian.Uint64([]byte(n.bytes[len(n.bytes)-tail:]))
	word, bit := slot(end)
	s.filter[word] |= bit
	s.byTail[end] = append(s.byTail[end], n)
}

// AddID adds an id: its bytes, its hexadecimal digits and its base64url. The zero id names nothing.
func (s *Set) AddID(id digest.Digest) {
	if id.IsZero() {
		return
	}
	for _, form := range []string{string(id[:]), id.String(), base64.RawURLEncoding.EncodeToString(id[:])} {
		s.add(name{bytes: form})
	}
}

// AddCode adds a code. It is not found as a part of a longer number.
func (s *Set) AddCode(code string) {
	if len(code) >= tail {
		s.add(name{code, true})
	}
}

// In tells whether one of the set stands in some bytes.
func (s *Set) In(b []byte) bool {
	for end := tail; s.filter != nil && end <= len(b); end++ {
		last := binary.BigEndian.Uint64(b[end-tail:])
		if word, bit := slot(last); s.filter[word]&bit == 0 {
			continue
		}
		for _, n := range s.byTail[last] {
			if bytes.HasSuffix(b[:end], []byte(n.bytes)) && (!n.code || apart(b, end-len(n.bytes), end)) {
				return true
			}
		}
	}
	return false
}

// apart tells whether no digit continues b[start:end] on either side.
func apart(b []byte, start, end int) bool {
	digit := func(i int) bool { return i >= 0 && i < len(b) && '0' <= b[i] && b[i] <= '9' }
	return !(digit(start) && digit(start-1)) && !(digit(end-1) && digit(end))
}
