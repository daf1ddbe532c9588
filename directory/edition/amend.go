package edition

import (
	"bytes"
	"cmp"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
)

// emptyArray is the CBOR of a list without elements.
const emptyArray = 0x80

// Span is where the procedures lie in a body: from Start to before End, in bytes.
type Span struct{ Start, End uint32 }

// SpanOf finds the procedures in the body of an edition. The span is empty if there are none.
func SpanOf(e *Edition, body []byte) (Span, error) {
	others := *e
	others.Procedures = nil
	rest, err := cbor.Marshal(&others)
	if err != nil || len(e.Procedures) == 0 {
		return Span{}, err
	}

	start := same(rest, body)
	return Span{Start: uint32(start), End: uint32(start + len(body) - len(rest) + 1)}, nil
}

// Amendment is an edition that has the same procedures as the one before.
type Amendment struct {
	Signed  Signed   // without its body
	Edition *Edition // without its procedures
	Step    Step
	Trust   Trust
	Span    Span
}

// Amend is [Accept] for a delta that leaves the procedures as they are, as nearly all do. It hashes them as they
// stream by from the base, and neither decodes nor holds them. It is false for everything else, and for a delta with
// any fault: Accept then tells what is wrong.
func Amend(b []byte, held Held, base io.ReaderAt, procedures Span, t Trust) (a Amendment, ok bool) {
	b, err := unpackDelta(b)
	if err != nil {
		return a, false
	}
	d, err := readDelta(b)
	if err != nil || d.follows(held) != nil || d.Step.made() != d.Step.Size {
		return a, false
	}
	if a.Span, ok = d.Step.moves(procedures); !ok {
		return a, false
	}

	rest, body, err := readAround(d.Step.Over(base), a.Span)
	if err != nil || body != d.Step.Body {
		return a, false
	}

	a.Step, a.Signed = d.Step, Signed{Body: rest, Cosignatures: d.Cosignatures, Chain: d.Chain, Epoch: d.Epoch}
	a.Edition, a.Trust, err = a.Signed.follow(t, body)
	a.Signed.Body = nil
	return a, err == nil && len(a.Edition.Procedures) == 0
}

// smallDelta bounds what Amend unpacks, in bytes, so that no whole edition is unpacked twice.
const smallDelta = 64 << 10

func unpackDelta(b []byte) ([]byte, error) {
	if len(b) > smallDelta {
		return nil, ErrBase
	}

	b, err := unpack(b)
	if err == nil && !isDelta(b) {
		return nil, ErrBase
	}
	return b, err
}

// moves returns where a span of the base lies in the body that the step makes. It is false unless the step copies the
// span in one piece.
func (s Step) moves(span Span) (Span, bool) {
	for _, m := range stretches(s.Ops) {
		covers := m.insert == nil && m.from <= span.Start && uint64(span.End) <= uint64(m.from)+uint64(m.size)
		if covers && span.Start < span.End {
			start := m.start + span.Start - m.from
			return Span{Start: start, End: start + span.End - span.Start}, true
		}
	}
	return Span{}, false
}

// readAround returns a body with an empty list in the place of a span, and the digest of the whole body.
func readAround(body *io.SectionReader, span Span) (rest []byte, whole digest.Digest, err error) {
	if span.Start > span.End || int64(span.End) > body.Size() {
		return nil, whole, ErrStep
	}

	rest = make([]byte, body.Size()-int64(span.End-span.Start)+1)
	before, after := rest[:span.Start], rest[span.Start+1:]
	rest[span.Start] = emptyArray

	hash := sha256.New()
	hashed := io.TeeReader(body, hash)
	_, errBefore := io.ReadFull(hashed, before)
	_, errSpan := io.CopyN(hash, body, int64(span.End-span.Start))
	_, errAfter := io.ReadFull(hashed, after)
	return rest, digest.Digest(hash.Sum(nil)), errors.Join(errBefore, errSpan, errAfter)
}

// Over returns the body that the step makes of a base, to be read piece by piece. It checks no digest.
func (s Step) Over(base io.ReaderAt) *io.SectionReader {
	return io.NewSectionReader(patched{stretches(s.Ops), base}, 0, int64(min(s.Size, MaxBody)))
}

// patched reads a body from the stretches that it consists of.
type patched struct {
	stretches []stretch
	base      io.ReaderAt
}

// ReadAt implements io.ReaderAt.
func (p patched) ReadAt(b []byte, at int64) (n int, err error) {
	byEnd := func(m stretch, at int64) int { return cmp.Compare(int64(m.start)+int64(m.size)-1, at) }
	first, _ := slices.BinarySearchFunc(p.stretches, at, byEnd)

	for _, m := range p.stretches[first:] {
		skip := at + int64(n) - int64(m.start)
		if n == len(b) || skip < 0 || skip >= int64(m.size) {
			break
		}

		source, from := p.base, int64(m.from)+skip
		if m.insert != nil {
			source, from = bytes.NewReader(m.insert), skip
		}
		part := b[n:][:min(int64(len(b)-n), int64(m.size)-skip)]
		read, err := source.ReadAt(part, from)
		if n += read; read < len(part) {
			return n, fmt.Errorf("%w: %w", ErrBase, err)
		}
	}

	if n < len(b) {
		return n, io.ErrUnexpectedEOF
	}
	return n, nil
}
