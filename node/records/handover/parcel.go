package handover

import (
	"context"
	"errors"
	"slices"

	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
)

// begun is the chain of a row. That of a submission which nobody has accepted, and of a request which nobody has taken
// in hand, is begun to be handed over.
func (g *Giver) begun(
	act dossier.Act, closing dossier.Closing, row store.Row,
) (h ledger.Held, events []dossier.Signed, err error) {
	var e dossier.Event
	switch has, errHead := g.Ledger.HasChain(row.Chain); {
	case errHead != nil:
		return h, nil, errHead
	case has:
		h, err = g.Ledger.Load("hand over", row.Chain)
		return h, nil, err
	case row.Kind == store.RowSubmission:
		h.Row = row
		e, err = g.Ledger.EntryEvent(act, closing, row.Chain)
	default:
		h, e, err = g.receivedFor(act, closing, row)
	}
	if err != nil {
		return h, nil, err
	}
	signed, next, err := g.Ledger.Sign(dossier.State{}, e)
	h.State, h.Chain = next, []dossier.Signed{signed}
	return h, h.Chain, err
}

// receivedFor begins the chain of a request.
func (g *Giver) receivedFor(
	act dossier.Act, closing dossier.Closing, row store.Row,
) (h ledger.Held, e dossier.Event, err error) {
	h.Row = row
	if _, h.Root, err = g.Ledger.ChainHere(row.Parent); err != nil {
		return h, e, env.AsNotFound("hand over", err)
	}
	if h.Plan, err = g.Routes.PlanOf(h.Root); err != nil {
		return h, e, err
	}
	_, asker, err := g.Ledger.RequestHere(h.Root, row.Chain)
	if err == nil {
		e, err = dossier.ReceiveForSuccessor(asker, row.Chain, act, closing)
	}
	return h, e, err
}

// Parcel carries a chain that is handed over to the office that takes it over. A lost file does not keep it at an
// office where nobody can act.
func (g *Giver) Parcel(ctx context.Context, s dossier.State, chain []dossier.Signed) (ledger.Outgoing, error) {
	body, files, err := g.withItsDossier(s, chain)
	if err != nil {
		return ledger.Outgoing{}, err
	}
	here, err := g.present(ctx, files)
	if err != nil {
		return ledger.Outgoing{}, err
	}
	for _, f := range files {
		if !slices.ContainsFunc(here, func(a dossier.Attachment) bool { return a.Blob == f.Blob }) {
			body.Lost = append(body.Lost, f.Blob)
		}
	}
	return g.Post.Pack(ctx, s.Successor, s.Chain, message.KindHandOver, body, here)
}

// withItsDossier is a chain with the rest of its dossier, and the files of all.
func (g *Giver) withItsDossier(
	s dossier.State, chain []dossier.Signed,
) (body message.HandOver, files []dossier.Attachment, err error) {
	body.Chain = ledger.Records(chain)
	all := [][]dossier.Signed{chain}
	err = g.Store.View(func(t *store.Tx) (err error) {
		root := s
		if s.IsChild {
			var copied []dossier.Signed
			if copied, root, err = ledger.ReadChain(t, s.Root); err != nil {
				return err
			}
			body.Root, all = ledger.Records(copied), append(all, copied)
			body.Looks, err = ledger.ToCarry(g.Looks.RecordedHere(t, s.Root, s.Former...))
		} else {
			body.Looks, err = ledger.ToCarry(ledger.LooksAt(t, s.Chain))
		}
		kids, errKids := ledger.Children(t, root)
		for _, c := range dossier.Requests(root, kids) {
			if kid, ok := kids[c.ID]; ok && c.ID != s.Chain {
				body.Chains, all = append(body.Chains, ledger.Records(kid)), append(all, kid)
			}
		}
		return errors.Join(err, errKids)
	})
	return body, ledger.Attachments(all...), err
}
