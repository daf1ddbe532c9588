package pades

import (
	"crypto/x509"
	"slices"

	"golang.org/x/crypto/cryptobyte"
	"golang.org/x/crypto/cryptobyte/asn1"
)

// The tags of ASN.1 that CMS uses.
const (
	tagBoolean  = 0x01
	tagInteger  = 0x02
	tagOctets   = 0x04
	tagNull     = 0x05
	tagOID      = 0x06
	tagSequence = 0x30
	tagSet      = 0x31
	tagZero     = 0xa0 // [0]
	tagOne      = 0xa1 // [1]
	constructed = 0x20
)

// Bounds of what is read.
const (
	maxNesting = 16
	maxParts   = 256
)

// value is a value of ASN.1. Many signers write BER's open lengths, which encoding/asn1 refuses.
// What is missing or malformed is the zero value, whose parts are zero too.
type value struct {
	tag       byte
	raw, body []byte
}

// readValue reads the first value of b.
func readValue(b []byte, depth int) value {
	if len(b) < 2 || b[0] == 0 || b[1] > 0x84 || depth > maxNesting {
		return value{}
	}
	head, size := 2, uint64(b[1])
	if size == 0x80 {
		for at := head; at+2 <= len(b) && b[0]&constructed != 0; {
			if b[at] == 0 && b[at+1] == 0 {
				return value{b[0], b[:at+2], b[head:at]}
			}
			part := readValue(b[at:], depth+1)
			if at += len(part.raw); part.tag == 0 {
				break
			}
		}
		return value{}
	}
	if size > 0x80 {
		head, size = head+int(size&7), 0
		for _, c := range b[2:min(head, len(b))] {
			size = size<<8 | uint64(c)
		}
	}
	if uint64(head)+size > uint64(len(b)) {
		return value{}
	}
	return value{b[0], b[:head+int(size)], b[head:][:size]}
}

func (v value) parts() (out []value) {
	for b := v.body; len(b) > 0 && v.tag&constructed != 0; {
		part := readValue(b, 0)
		if part.tag == 0 || len(out) == maxParts {
			return nil
		}
		out, b = append(out, part), b[len(part.raw):]
	}
	return out
}

// at goes down by the places of parts; -1 is the last.
func (v value) at(path ...int) value {
	for _, i := range path {
		parts := v.parts()
		if i < 0 {
			i += len(parts)
		}
		if i < 0 || i >= len(parts) {
			return value{}
		}
		v = parts[i]
	}
	return v
}

// tagged is the first part with a tag.
func (v value) tagged(tag byte) value {
	for _, part := range v.parts() {
		if part.tag == tag {
			return part
		}
	}
	return value{}
}

// attribute is the value of the attribute of a type, in a set of attributes.
func (v value) attribute(id string) value {
	for _, a := range v.parts() {
		if a.at(0).oid() == id {
			return a.at(1, 0)
		}
	}
	return value{}
}

func (v value) oid() string {
	var id x509.OID
	if v.tag != tagOID || len(v.body) > 32 || id.UnmarshalBinary(v.body) != nil {
		return ""
	}
	return id.String()
}

// octets is the content of a string, which BER may cut into pieces.
func (v value) octets() (out []byte) {
	if v.tag == tagOctets {
		return v.body
	}
	for _, piece := range v.parts() {
		out = append(out, piece.body...)
	}
	return out
}

// der writes a value.
func der(tag byte, parts ...[]byte) []byte {
	var b cryptobyte.Builder
	b.AddASN1(asn1.Tag(tag), func(b *cryptobyte.Builder) { b.AddBytes(slices.Concat(parts...)) })
	return b.BytesOrPanic() // only above 4 GB
}

func sequence(parts ...[]byte) []byte { return der(tagSequence, parts...) }

// oid writes one of this package's constants.
func oid(dotted string) []byte {
	id, _ := x509.ParseOID(dotted)
	b, _ := id.MarshalBinary()
	return der(tagOID, b)
}
