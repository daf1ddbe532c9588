package state

import (
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory/edition"
)

// stepSlots is how many steps from one edition to the next are kept, in a ring.
const stepSlots = 1024

// stepHead describes a step that is kept. The step lies beside it in pieces.
type stepHead struct {
	Number uint64        `cbor:"1,keyasint"`
	Base   uint64        `cbor:"2,keyasint"`
	Size   uint64        `cbor:"3,keyasint"` // of its bytes
	Digest digest.Digest `cbor:"4,keyasint"` // of its bytes
}

func stepKey(number uint64) string { return fmt.Sprintf("delta/%d", number%stepSlots) }

func stepPiecesKey(number uint64) string { return BulkPrefix + stepKey(number) }

// keepStep keeps what the edition cut now has changed, and returns the digest of its body. Where the change cannot be
// told, or is too much, nothing is kept: readers of earlier editions then take the whole.
func (t editionTable) keepStep(prev Head, number uint64, body []byte) (digest.Digest, error) {
	base, err := bodyOf(t, prev)
	if err != nil || len(base) == 0 {
		return digest.Of(body), err
	}

	step := edition.NewStep(prev.Number, base, number, body)
	if step.BaseBody != prev.Digest { // the base is damaged
		return step.Body, nil
	}
	return step.Body, t.putStep(step)
}

func (t editionTable) putStep(step edition.Step) error {
	b, fits, err := step.Encode()
	if err != nil || !fits {
		return err
	}
	h := stepHead{Number: step.Number, Base: step.Base, Size: uint64(len(b)), Digest: digest.Of(b)}
	setPieces(t, stepPiecesKey(step.Number), b)
	return put(t, stepKey(step.Number), h)
}

// StepFrom returns what has changed from the edition that a reader holds to a later one, false if that is not known
// any more or would be more than edition.MaxStep bytes.
func StepFrom(r Reader, held edition.Held, to Head) (s edition.Step, known bool, err error) {
	var heads []stepHead // newest first
	size := uint64(0)
	for number := to.Number; number > held.Number; number = heads[len(heads)-1].Base {
		h, ok, err := get[stepHead](r, stepKey(number))
		if size += h.Size; err != nil || !ok || h.Number != number || size > edition.MaxStep || len(heads) >= stepSlots {
			return s, false, err
		}
		heads = append(heads, h)
	}
	for i, head := range slices.Backward(heads) {
		next, ok, err := stepOf(r, head)
		if err != nil || !ok {
			return s, false, err
		}
		if i == len(heads)-1 {
			s, ok = next, next.Base == held.Number && next.BaseBody == held.Body
		} else {
			s, ok = s.Then(next)
		}
		if !ok {
			return s, false, nil
		}
	}
	return s, len(heads) > 0 && s.Body == to.Digest, nil
}

// stepOf reads a step; false if it is missing or damaged.
func stepOf(r Reader, h stepHead) (s edition.Step, ok bool, err error) {
	b, err := readPieces(r, stepPiecesKey(h.Number), h.Size)
	if err != nil || digest.Of(b) != h.Digest {
		return s, false, err
	}
	s, err = edition.ReadStep(b)
	return s, err == nil, nil // one that a later version wrote is of no use here
}
