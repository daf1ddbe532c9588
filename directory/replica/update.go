package replica

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory/edition"
	"motcua/replication/storage/disk"
)

// stepsFile holds what the last editions before the whole one on disk have changed, for other nodes. It is a cache:
// without it they take whole editions.
const stepsFile = "steps"

// The bounds of the steps that a replica keeps.
const (
	maxSteps      = 64
	maxStepsBytes = 256 << 10
	maxPacked     = 4 // deltas; nearly all readers hold the edition before
)

// steps is the content of the file.
type steps struct {
	Version uint8          `cbor:"1,keyasint"` // 1
	Steps   []edition.Step `cbor:"2,keyasint"`
}

// Held says which edition is in use, for who hands out later ones.
func (r *Replica) Held() edition.Held { return r.now.Load().held() }

// Prev is the digest of the body before that of the edition in use, as that one says.
func (r *Replica) Prev() digest.Digest { return r.now.Load().e.Prev }

func (v *view) held() edition.Held {
	return edition.Held{Number: v.e.Number, Body: v.digest, Epoch: v.e.Epoch}
}

// Update returns the edition in use for a reader that holds another, as edition.Receive reads it; nil if it is not
// newer. Readers that hold the same edition get the same bytes, which must not be changed.
func (r *Replica) Update(held edition.Held) ([]byte, error) {
	v := r.now.Load()
	if v.e.Number <= held.Number {
		return nil, nil
	}
	if b, err := r.packedDelta(v, held); b != nil || err != nil {
		return b, err
	}
	b, err := r.whole(held.Epoch)
	if err != nil {
		return nil, err
	}
	return edition.Pack(b)
}

// packedDelta packs a delta once for all who ask for it. It returns nil where there is none.
func (r *Replica) packedDelta(v *view, held edition.Held) ([]byte, error) {
	v.packing.Lock()
	defer v.packing.Unlock()
	if b, ok := v.packed[held]; ok {
		return b, nil
	}
	b, ok := r.delta(v, held)
	if !ok {
		return nil, nil
	}
	b, err := edition.Pack(b)
	if err != nil {
		return nil, err
	}
	if v.packed == nil || len(v.packed) == maxPacked {
		v.packed = map[edition.Held][]byte{}
	}
	v.packed[held] = b
	return b, nil
}

// Changed is closed when the next edition is installed.
func (r *Replica) Changed() <-chan struct{} { return r.Watch() }

func (r *Replica) delta(v *view, held edition.Held) ([]byte, bool) {
	r.mu.Lock()
	all := r.steps
	r.mu.Unlock()
	var s edition.Step
	found := false
	for _, next := range all {
		if found {
			s, found = s.Then(next)
		} else if next.Base == held.Number && next.BaseBody == held.Body {
			s, found = next, true
		}
	}
	if !found || s.Body != v.digest {
		return nil, false
	}
	signed := v.signed
	signed.Chain = edition.After(signed.Chain, held.Epoch, signed.Epoch)
	b, err := signed.Delta(s).Encode()
	return b, err == nil
}

// whole reads the edition in use from the disk, for a reader that trusts the members of an epoch; nil for none.
func (r *Replica) whole(epoch uint64) ([]byte, error) {
	v := r.now.Load()
	for {
		if v.digest.IsZero() {
			return nil, nil
		}
		body, err := r.body(v)
		if later := r.now.Load(); err != nil && later != v { // replaced while it was read
			v = later
			continue
		}
		if err != nil {
			return nil, err
		}
		s := v.signed
		s.Body, s.Chain = body, edition.After(s.Chain, epoch, s.Epoch)
		return s.Encode()
	}
}

// errDamaged says that the file is not what was installed. What is in memory still is.
var errDamaged = errors.New("the edition on the disk is damaged; the next one replaces it")

// body reads the body of an edition in use from the disk: nearly nobody asks for it, and it is large.
func (r *Replica) body(v *view) ([]byte, error) {
	body, err := r.readBody(v.stored)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errDamaged, err)
	}
	if digest.Of(body) != v.digest {
		return nil, errDamaged
	}
	return body, nil
}

// nextSteps adds what an edition has changed, and forgets the oldest.
func nextSteps(have []edition.Step, step edition.Step) []edition.Step {
	if step.Number == 0 {
		return nil
	}

	all := append(slices.Clip(have), step)
	size := 0
	for i, a := range slices.Backward(all) {
		b, fits, err := a.Encode()
		size += len(b)
		if err != nil || !fits || size > maxStepsBytes || len(all)-i > maxSteps {
			return all[i+1:]
		}
	}
	return all
}

// writeSteps may fail unnoticed: without the steps, a peer is given the whole edition.
func writeSteps(dir string, all []edition.Step) {
	if b, err := cbor.Marshal(steps{Version: 1, Steps: all}); err == nil {
		disk.WriteFile(filepath.Join(dir, stepsFile), b)
	}
}

// readSteps returns the last steps that lead to an edition on disk: those to its whole file, and its changes.
func readSteps(dir string, v *view) []edition.Step {
	whole := v.held()
	if since := v.stored.steps; len(since) > 0 {
		whole = edition.Held{Number: since[0].Base, Body: since[0].BaseBody}
	}

	all := append(readStepsTo(dir, whole), v.stored.steps...)
	return all[max(0, len(all)-maxSteps):]
}

// readStepsTo reads the steps that lead to an edition; none if the file is of another one or cannot be read.
func readStepsTo(dir string, held edition.Held) []edition.Step {
	b, err := os.ReadFile(filepath.Join(dir, stepsFile))
	var s steps
	if err != nil || len(b) > 2*maxStepsBytes || cbor.UnmarshalVersioned(b, &s, 1) != nil || len(s.Steps) == 0 {
		return nil
	}
	at := edition.Held{Number: s.Steps[0].Base, Body: s.Steps[0].BaseBody}
	for _, step := range s.Steps {
		if step.Base != at.Number || step.BaseBody != at.Body {
			return nil
		}
		at = edition.Held{Number: step.Number, Body: step.Body}
	}
	if at.Number != held.Number || at.Body != held.Body {
		return nil
	}
	return s.Steps
}
