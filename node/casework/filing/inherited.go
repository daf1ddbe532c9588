package filing

import (
	"context"
	"errors"
	"fmt"
	"math"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
)

// The drafts of a closed office go to the keeper of its books. The keeper then asks that office to drop its own.

// handedDraft is a draft on that way. Keys are append only.
type handedDraft struct {
	From   string            `cbor:"1,keyasint"`
	Stored store.Draft       `cbor:"2,keyasint"`
	Case   map[string]string `cbor:"3,keyasint,omitempty"`
	Ticks  []string          `cbor:"4,keyasint,omitempty"`
}

// takenDraft is the version that was last taken of such a draft. It keeps a repeat from bringing the draft back.
type takenDraft struct {
	Place    ledger.DraftPlace `cbor:"1,keyasint"`
	Released bool              `cbor:"2,keyasint,omitempty"`
}

const takenDrafts store.Book[takenDraft] = "filing/inherited" // by owner and id

func (d takenDraft) name() string { return string(d.Place.Owner) + "/" + d.Place.ID }

func (p *Pointers) packDrafts(t *store.Tx, row store.Row) (out []handedDraft, files []dossier.Attachment, _ error) {
	if !row.Chain.IsZero() {
		return nil, nil, nil
	}

	all, err := t.Drafts().Old(math.MaxInt64, math.MaxInt)
	for _, listed := range all {
		d, stored, err := ledger.GetDraft(t, owner(directory.AccountID(listed.Account)), listed.ID)
		if err == nil && d.From == nil { // neither a damaged draft, nor a desk's copy
			out = append(out, handedDraft{string(p.Code), stored, d.Case, d.Ticks})
			files = append(files, d.Files()...)
		}
	}
	return out, files, ledger.UnlessDamaged(err)
}

// takeDraft stores a draft, unless its owner has changed, submitted or deleted it here.
func (p *Pointers) takeDraft(t *store.Tx, _ digest.Digest, in handedDraft) error {
	if !custody.Of(p.Env, directory.OfficeCode(in.From)).Has(p.Code) {
		return nil
	}
	var d ledger.Draft
	if err := cbor.Unmarshal(in.Stored.Body, &d); err != nil {
		return fmt.Errorf("read a draft of office %s: %w", in.From, err)
	}
	d.Case, d.Ticks = in.Case, in.Ticks

	id, who := in.Stored.ID, owner(directory.AccountID(in.Stored.Account))
	next := takenDraft{Place: ledger.DraftPlace{Office: in.From, Owner: who.ID, ID: id, Mark: d.Mark()}}
	last, repeated, err := takenDrafts.Get(t, next.name())
	if err != nil {
		return err
	}

	_, missing := t.Drafts().Get(id)
	old, _, _ := ledger.GetDraft(t, who, id) // zero unless it is here
	isFirst := !repeated && errors.Is(missing, store.ErrNotFound)
	isLater := repeated && old.Mark() == last.Place.Mark && next.Place != last.Place
	if !isFirst && !isLater {
		return nil
	}

	p.Wake()
	return errors.Join(
		ledger.HoldFiles(t, id, old.Files(), d.Files()),
		ledger.PutDraft(t, who, id, d, p.Now()),
		t.Drafts().Put(in.Stored), // with the writer and the age that it had
		takenDrafts.Put(t, next.name(), next),
	)
}

// releaseInherited asks closed offices to drop the drafts that are here. One that does not answer is asked next time.
func (p *Pointers) releaseInherited(ctx context.Context) error {
	all, err := lifecycle.List(p.Store, takenDrafts, "", math.MaxInt)

	silent := map[string]bool{}
	for _, d := range all {
		office := d.Place.Office
		if d.Released || silent[office] || p.Routes.IsGone(office) {
			continue
		}
		_, fault := peer.Call[bool](ctx, p.Asker, office, topicRelease, draftQuestion(d.Place))
		if fault != nil && directory.CodeOf(fault) != directory.NotFound {
			silent[office] = true
			continue
		}

		err = errors.Join(err, p.Store.Update(ctx, func(t *store.Tx) error {
			if stored, _, err := takenDrafts.Get(t, d.name()); stored != d {
				return err
			}
			return takenDrafts.Put(t, d.name(), takenDraft{Place: d.Place, Released: true})
		}))
	}
	return err
}
