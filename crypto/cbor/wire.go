// Package cbor is the serialisation of everything that is signed, stored or sent. The encoding is core-deterministic
// CBOR (RFC 8949), with structs as maps with integer keys. The package is pure.
//
// A value has exactly one encoding, and Unmarshal accepts no other. It refuses unknown or repeated keys, indefinite
// lengths, tags, floats that are longer than needed, and trailing bytes. So the digest of the bytes identifies the
// value.
//
// A format grows by optional keys (omitempty). A reader stops at a key that it does not know, because it must not act
// on half of a legal record. The error is then ErrNewer. It does not mean that the bytes are bad: an upgraded program
// reads them.
package cbor

import (
	"bytes"
	"errors"
	"fmt"
	"reflect"

	"github.com/fxamacker/cbor/v2"
)

// ErrMalformed is wrapped by every decoding error.
var ErrMalformed = errors.New("malformed bytes")

// ErrNewer is wrapped, beside ErrMalformed, by the error for bytes that would be good but for keys or a format number
// that this program does not know. Ask for it first: what a newer version wrote must not be refused for good.
var ErrNewer = errors.New("written by a newer version: upgrade to read it")

// Raw is an encoded value kept as its exact bytes.
type Raw = cbor.RawMessage

// The bounds of what Unmarshal accepts. A message that needs more is split by its protocol.
const (
	maxNesting  = 24
	maxElements = 131072
	maxPairs    = 1024
)

var (
	enc = must(encOptions().EncMode())
	dec = must(decOptions(cbor.ExtraDecErrorUnknownField).DecMode())
	// lax passes over unknown keys. It only looks at bytes that dec did not take.
	lax = must(decOptions(cbor.ExtraDecErrorNone).DecMode())
)

func decOptions(extra cbor.ExtraDecErrorCond) cbor.DecOptions {
	return cbor.DecOptions{
		DupMapKey:         cbor.DupMapKeyEnforcedAPF,
		IndefLength:       cbor.IndefLengthForbidden,
		TagsMd:            cbor.TagsForbidden,
		ExtraReturnErrors: extra,
		UTF8:              cbor.UTF8RejectInvalid,
		MaxNestedLevels:   maxNesting,
		MaxArrayElements:  maxElements,
		MaxMapPairs:       maxPairs,
	}
}

func encOptions() cbor.EncOptions {
	o := cbor.CoreDetEncOptions()
	o.TagsMd = cbor.TagsForbidden
	o.NilContainers = cbor.NilContainerAsEmpty
	return o
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err) // constant options: a fault shows at start, in every test
	}
	return v
}

// Marshal returns the one encoding of v. It fails on values that have none (channels, functions, tags).
func Marshal(v any) ([]byte, error) {
	b, err := enc.Marshal(v)
	if err != nil {
		return nil, fmt.Errorf("encode %T: %w", v, err)
	}
	return b, nil
}

// Append is Marshal behind the bytes of b.
func Append(b []byte, v any) ([]byte, error) {
	out := tail(b)
	if err := enc.NewEncoder(&out).Encode(v); err != nil {
		return nil, fmt.Errorf("encode %T: %w", v, err)
	}
	return out, nil
}

// tail grows by what is written to it.
type tail []byte

func (t *tail) Write(b []byte) (int, error) {
	*t = append(*t, b...)
	return len(b), nil
}

// Unmarshal decodes b into v, accepting only what Marshal would write for v.
func Unmarshal(b []byte, v any) error {
	if err := UnmarshalKept(b, v); err != nil {
		return err
	}
	left := expected(b)
	if err := enc.NewEncoder(&left).Encode(v); err != nil || len(left) > 0 {
		return fmt.Errorf("decode %T: %w: not the deterministic form", v, ErrMalformed)
	}
	return nil
}

// expected takes only the bytes that it begins with, and is then what is left of them.
type expected []byte

func (e *expected) Write(b []byte) (int, error) {
	rest, ok := bytes.CutPrefix(*e, b)
	if !ok {
		return 0, ErrMalformed
	}
	*e = rest
	return len(b), nil
}

// UnmarshalKept is Unmarshal for bytes that Marshal has made and that lay since where nobody else writes, such as the
// rows of a table. It takes half the time: that the form is the deterministic one is not looked at again. Keys that
// are not known stop it just the same.
func UnmarshalKept(b []byte, v any) error {
	err := dec.Unmarshal(b, v)
	if _, unknown := errors.AsType[*cbor.UnknownFieldError](err); unknown && grown(b, v) {
		return fmt.Errorf("decode %T: %w: %w: %v", v, ErrNewer, ErrMalformed, err)
	}
	if err != nil {
		return fmt.Errorf("decode %T: %w: %v", v, ErrMalformed, err)
	}
	return nil
}

// UnmarshalVersioned is Unmarshal for a struct whose key 1 is the number of its format. A number above newest is
// ErrNewer, whatever else the bytes hold: a later format may give another type to a key.
func UnmarshalVersioned(b []byte, v any, newest uint64) error {
	const smallMap, small = 0xa0, 24 // below 24, a length or a number is a part of its first byte
	if len(b) > 2 && b[0]-smallMap < small && b[1] == 1 && b[2] < small && uint64(b[2]) <= newest {
		return Unmarshal(b, v)
	}
	var head struct {
		Version uint64 `cbor:"1,keyasint"`
	}
	if lax.Unmarshal(b, &head) == nil && head.Version > newest {
		return fmt.Errorf("decode %T: format %d, this version reads up to %d: %w: %w", v, head.Version, newest,
			ErrNewer, ErrMalformed)
	}
	return Unmarshal(b, v)
}

// The most values that stand in what strangers send: some, and one more for so many bytes.
const (
	fewValues     = 1 << 14
	bytesPerValue = 64
)

// Dense tells whether bytes hold more values than signed records do, which have kilobytes of signatures. An empty map
// takes one byte, and decoded hundreds: whoever reads what anybody may send asks this first. Nothing is allocated.
func Dense(b []byte) bool {
	for left := fewValues + len(b)/bytesPerValue; len(b) > 0; left-- {
		if left == 0 {
			return true
		}
		major, info, size := b[0]>>5, b[0]&31, uint64(0)
		if b = b[1:]; info < 24 {
			size = uint64(info)
		} else {
			n := 1 << (info - 24)
			if info > 27 || len(b) < n {
				return false // malformed, which the decoder says before it allocates
			}
			for _, c := range b[:n] {
				size = size<<8 | uint64(c)
			}
			b = b[n:]
		}
		if major == 2 || major == 3 { // bytes and text
			b = b[min(size, uint64(len(b))):]
		}
	}
	return false
}

// grown tells whether unknown keys are all that is wrong with b: the known ones fit v, and the form is the
// deterministic one.
func grown(b []byte, v any) bool {
	var all any
	if lax.Unmarshal(b, reflect.New(reflect.TypeOf(v).Elem()).Interface()) != nil || lax.Unmarshal(b, &all) != nil {
		return false
	}
	again, err := enc.Marshal(all)
	return err == nil && bytes.Equal(b, again)
}
