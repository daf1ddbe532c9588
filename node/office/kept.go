package office

import (
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
)

// The keeper of an ended chain tells the office at which it ended of each amendment. That office still shows its copy,
// and is open again after an undo.

const keptTopic = "dossier/amended"

// keptChain is the body of the message. Keys are append only.
type keptChain struct {
	Chain []signed.Record   `cbor:"1,keyasint"`
	Below [][]signed.Record `cbor:"2,keyasint,omitempty"`
	Files []digest.Digest   `cbor:"3,keyasint,omitempty"` // the corrected results and later scans that come with it
}

// followKept adds that message to the change of a chain that this office keeps.
func (ps *Post) followKept(
	ctx context.Context, c *ledger.Change, s dossier.State, chain []dossier.Signed, brought [][]dossier.Signed,
) error {
	if s.Office == string(ps.Code) || ps.Routes.IsGone(s.Office) {
		return nil
	}
	below, err := chainsBelow(ps, s, brought...)
	if err != nil {
		return err
	}
	m := keptChain{Chain: ledger.Records(chain), Below: recordsOf(below)}
	var files []dossier.Attachment
	for _, f := range correctedFiles(append(below, chain)) {
		here, err := ps.Blobs.Has(ctx, f.Blob)
		if err != nil {
			return err
		}
		if here { // a lost file does not hold up a recall
			files = append(files, f)
			m.Files = append(m.Files, f.Blob)
		}
	}
	return ps.Send(ctx, c, s.Office, keptTopic, m, files...)
}

func correctedFiles(chains [][]dossier.Signed) []dossier.Attachment {
	other := func(e dossier.Signed) bool {
		return e.Event.Kind != action.Corrected && e.Event.KeptFor == ""
	}
	return ledger.Attachments(slices.DeleteFunc(slices.Concat(chains...), other))
}

// takeKept brings the copy of a chain that ended here up to date.
func (ar *Arrivals) takeKept(_ context.Context, from string, m keptChain) (c ledger.Change, err error) {
	chain, s, err := ar.Ledger.VerifyChain(m.Chain)
	if err != nil {
		return c, err
	}
	if s.Keeper != from {
		return c, message.Refuse("the chain is kept by another office", nil)
	}
	if s.Office != string(ar.Code) {
		return c, nil // it was sent on from a machine that is no more
	}
	h, err := ar.Ledger.Load("take amendment", s.Chain)
	if directory.CodeOf(err) == directory.NotFound {
		return c, nil // it is destroyed, or lost
	}
	if err != nil || h.State.Length > s.Length || h.State.Head == s.Head {
		return c, err
	}
	if h.State.Keeper == "" || !ar.Routes.MayHold(from, h.State.Keeper, h.Root.Code) {
		return c, ar.Ledger.RefuseUnasked("the chain was not handed to that office")
	}
	below, _, err := ar.Ledger.VerifyBelow(s, m.Below)
	if err != nil {
		return c, err
	}
	all := append(below, chain)
	absent := func(f dossier.Attachment) bool { return !slices.Contains(m.Files, f.Blob) }
	return ledger.Change{
		Chain: s.Chain, Files: slices.DeleteFunc(correctedFiles(all), absent),
		Extra: func(t *store.Tx) error {
			if err := ar.Ledger.PutCopies(t, all); err != nil || len(s.Corrections) == 0 {
				return err
			}
			return ar.Ledger.Relist(t, s.Chain)
		},
	}, nil
}
