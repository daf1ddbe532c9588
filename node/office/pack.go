package office

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/record"
	"motcua/directory"
	"motcua/node/content"
	"motcua/node/dossier"
	"motcua/node/internal/casework/status"
	"motcua/node/ledger"
	"motcua/node/store"
	"motcua/replication"
	"motcua/replication/spool"
)

// parcelLife is after which a person is asked what to do with a parcel that has not arrived. It is still delivered.
const parcelLife = 30 * 24 * time.Hour

// Pack makes a parcel for another office, with sealed files. A crash after it leaves an orphan in the spool that a
// sweep removes.
func (ps *Post) Pack(
	ctx context.Context, to string, about digest.Digest, k content.Kind, body any, files []dossier.Attachment,
) (ledger.Outgoing, error) {
	b, err := content.Encode(k, body)
	if err != nil {
		return ledger.Outgoing{}, err
	}
	peer, err := ps.Directory.Resolve(replication.Name(to))
	if err != nil || peer.Keys == nil {
		return ledger.Outgoing{}, directory.Errorf("send "+k.String(), directory.NotFound,
			"office %s has no enrolled node in edition %d, so nothing can be encrypted to it; ask the province",
			to, ps.Directory.Number())
	}
	now := ps.Now()
	d := spool.Draft{
		From: ps.Self(), To: peer.Name, Created: now, Expires: now.Add(parcelLife), Edition: ps.Directory.Number(),
	}
	p, err := ps.Spool.Pack(d, ps.Key(), peer.Keys.Seal, b, ps.sealed(ctx, files))
	if err != nil {
		return ledger.Outgoing{}, fmt.Errorf("send %s: %w", k, err)
	}
	return ledger.Outgoing{Parcel: p, About: about, Kind: k, Key: about}, nil
}

// sealed are the ciphertexts of attachments.
func (ps *Post) sealed(ctx context.Context, as []dossier.Attachment) (out []replication.File) {
	for _, a := range as {
		out = append(out, replication.File{Digest: a.Blob, Size: a.Sealed, Open: func() (io.ReadCloser, error) {
			return ps.Blobs.Raw(ctx, a.Blob)
		}})
	}
	return out
}

// statusChange tells the portal of what concerns the applicant: what he is asked for, that it has come, a later due
// date, what he owes and has paid, a result and the end. It hears of nothing in between.
func (ps *Post) statusChange(
	ctx context.Context, before, next dossier.State, pl dossier.Plan, chain []dossier.Signed,
) ([]ledger.Outgoing, error) {
	was, is := status.Of(&before, &pl).Phase, status.Of(&next, &pl).Phase
	result := is != was && (is == status.Ready || was == status.Ready || is.Ended()) ||
		next.Reopenings > before.Reopenings
	if !result && next.Code == before.Code && next.Paused() == before.Paused() && next.Due == before.Due &&
		dossier.Stands(next) == dossier.Stands(before) && next.Case == before.Case &&
		next.Pause.Ask == before.Pause.Ask && dossier.Revisions(next) == dossier.Revisions(before) &&
		len(next.Corrections) == len(before.Corrections) && sameBill(pl.Bill(before), pl.Bill(next)) {
		return nil, nil
	}
	return ps.StatusParcel(ctx, next, pl, chain)
}

// StatusParcel tells the portal where a submission was handed in what became of it; nothing where that is this office.
func (ps *Post) StatusParcel(
	ctx context.Context, s dossier.State, pl dossier.Plan, chain []dossier.Signed,
) ([]ledger.Outgoing, error) {
	portal := s.Submission.Portal
	if portal == string(ps.Code) {
		return nil, nil
	}
	if p, err := ps.Directory.Resolve(replication.Name(portal)); err != nil || !p.Revoked.IsZero() {
		return nil, nil // the portal is no more: the directory answers its citizens
	}
	tr := ps.Ledger.TrackOf(s, pl)
	tr.Checks = nil
	part := content.ForPortal(chain)
	// An office that has handed the dossier over holds the beginnings of its children. A correction would bring it
	// reports whose chains it lacks, and its evidence would not hold.
	for part[len(part)-1].Event.Kind.Corrects() && ledger.Wrote(chain, portal) {
		part = content.ForPortal(part[:len(part)-1])
	}
	body := content.Status{Chain: ledger.Records(part), Track: tr}
	if ledger.BillIsTold(s) {
		b := ps.Ledger.BillOf(s, pl)
		body.Bill = &b
	}
	out, err := ps.Pack(ctx, portal, s.Chain, content.KindStatus, body, nil)
	if err != nil {
		return nil, err
	}
	return []ledger.Outgoing{out}, nil
}

// followRequest sends the request that the last event of a chain has made, if it has made one.
func (ps *Post) followRequest(ctx context.Context, c *ledger.Change, s dossier.State, chain []dossier.Signed) error {
	if !chain[len(chain)-1].Event.Kind.Asks() {
		return nil
	}
	out, err := ps.requestParcel(ctx, s, s.Children[len(s.Children)-1], chain)
	if err == nil {
		c.Sends = append(c.Sends, out)
	}
	return err
}

// requestParcel carries a dossier, as far as it is here, to an office that one of its chains asks.
func (ps *Post) requestParcel(
	ctx context.Context, asker dossier.State, asked dossier.Child, chain []dossier.Signed, brought ...[]dossier.Signed,
) (ledger.Outgoing, error) {
	top, root := chain, asker
	var kids [][]dossier.Signed
	err := ps.Store.View(func(t *store.Tx) (err error) {
		if asker.IsChild {
			if top, root, err = ledger.ReadChain(t, asker.Root); err != nil {
				return err
			}
		}
		kids, err = ledger.Below(t, root, append(slices.Clip(brought), chain)...)
		return err
	})
	if err != nil {
		return ledger.Outgoing{}, err
	}
	body := content.Request{Root: ledger.Records(top), Child: asked.ID, Chains: recordsOf(kids)}
	body.Nested = slices.ContainsFunc(slices.Concat(kids...), func(e dossier.Signed) bool {
		return e.Event.Kind.Asks()
	})
	files := ledger.Attachments(append([][]dossier.Signed{top}, kids...)...)
	out, err := ps.Pack(ctx, asked.To, asker.Chain, content.KindRequest, body, files)
	out.Key = asked.ID
	return out, err
}

func recordsOf(chains [][]dossier.Signed) (out [][]record.Record) {
	for _, c := range chains {
		out = append(out, ledger.Records(c))
	}
	return out
}

// reportParcel carries a child chain to the office of its asker, with the chains below it and the looks at the
// dossier that their offices have recorded. What a successor has added to the chain is not this office's to report.
func (ps *Post) reportParcel(ctx context.Context, h ledger.Held, to string) (_ ledger.Outgoing, err error) {
	if here := string(ps.Code); h.State.Office != here && h.State.Keeper != here && ledger.Wrote(h.Chain, here) {
		if h.Chain, h.State, err = ps.asHandedOver(h.Chain); err != nil {
			return ledger.Outgoing{}, err
		}
	}
	body := content.Report{Child: ledger.Records(h.Chain), Interim: !h.State.Ended()}
	all := [][]dossier.Signed{h.Chain}
	err = ps.Store.View(func(t *store.Tx) error {
		below, err := ledger.Below(t, h.State, h.Brought...)
		if err != nil {
			return err
		}
		body.Chains, all = recordsOf(below), append(all, below...)
		body.Looks, err = ledger.ToCarry(ps.Looks.RecordedHere(t, h.State.Root, writers(all)...))
		return err
	})
	if err != nil {
		return ledger.Outgoing{}, err
	}
	return ps.Pack(ctx, to, h.State.Chain, content.KindReport, body, ledger.Attachments(all...))
}
