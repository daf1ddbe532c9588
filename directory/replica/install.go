package replica

import (
	"fmt"
	"io"

	"motcua/directory/edition"
)

// Install verifies an edition's bytes, in any form that edition.Receive reads, and takes it into use. An edition that
// is not newer is refused with edition.ErrOld; see there for the other refusals. After edition.ErrBase and
// edition.ErrStep the whole edition is to be asked for. Once it returns nil the edition is on disk, and the
// successions of the members that it brought.
func (r *Replica) Install(b []byte) error {
	r.mu.Lock()
	defer r.mu.Unlock()
	if err := r.install(b); err != nil {
		return fmt.Errorf("install edition: %w", err)
	}
	return nil
}

// verified is an edition that may follow the one in use. If it has the same catalogue, it lacks body and procedures.
type verified struct {
	edition.Amendment
	sameCatalogue *catalogue
}

func (r *Replica) verify(v *view, b []byte) (next verified, err error) {
	var amends bool
	_ = r.withBody(v.stored, func(base *io.SectionReader) error { // without the file, Accept tells what is to be done
		next.Amendment, amends = edition.Amend(b, v.held(), base, v.stored.procedures, r.trust)
		return nil
	})
	if amends {
		next.sameCatalogue = v.catalogue
		return next, nil
	}

	base := func() ([]byte, error) { return r.readBody(v.stored) }
	next.Signed, next.Edition, next.Step, next.Trust, err = edition.Accept(b, v.held(), base, r.trust)
	if err != nil {
		return next, err
	}
	next.Span, err = edition.SpanOf(next.Edition, next.Signed.Body)
	return next, err
}

func (r *Replica) install(b []byte) error {
	v := r.now.Load()
	in, err := r.verify(v, b)
	if err != nil {
		return err
	}

	if err := r.keepIfLost(v, in.Edition); err != nil {
		return err
	}
	next, err := r.view(in.Edition, in.sameCatalogue)
	if err != nil {
		return err
	}
	chain := extend(r.chain, in.Signed.Chain, r.trust.Epoch, in.Trust.Epoch)
	next.signed = edition.Signed{Cosignatures: in.Signed.Cosignatures, Chain: chain, Epoch: in.Signed.Epoch}
	next.digest = in.Trust.Digest
	if next.contradicts(v) {
		next.contradicted = append([]byte{}, r.Bytes()...)
	}

	if in.sameCatalogue == nil {
		if err := r.keepRetiring(v.catalogue, next.catalogue); err != nil {
			return fmt.Errorf("keep the versions that retire: %w", err)
		}
	}
	if in.Trust.Epoch != r.trust.Epoch {
		if err := writeChain(r.dir, chain); err != nil {
			return err
		}
		// A crash here leaves a chain that is ahead of the edition: the next Open reads the edition by its own epoch.
	}
	if next.stored, err = r.keep(v, &in); err != nil {
		return err
	}

	// A crash here leaves the new edition on disk, which the next Open takes into use.
	next.stored.procedures = in.Span
	r.chain, r.trust, r.steps = chain, in.Trust, nextSteps(r.steps, in.Step)
	r.now.Store(next)
	r.dropLost(next)
	r.announce()
	if len(next.stored.steps) == 0 {
		writeSteps(r.dir, r.steps)
	}
	return nil
}

// keep writes what an edition has changed since the one in use, or else the whole.
func (r *Replica) keep(v *view, in *verified) (stored, error) {
	after, kept, err := r.keepChange(v.stored, in.Signed, in.Step)
	if kept || err != nil {
		return after, err
	}

	whole := in.Signed
	if whole.Body == nil {
		base, err := r.readBody(v.stored)
		if err != nil {
			return after, fmt.Errorf("%w: %w", edition.ErrBase, err)
		}
		if whole, err = in.Signed.Delta(in.Step).Apply(v.held(), base); err != nil {
			return after, err
		}
	}
	return r.keepWhole(whole)
}
