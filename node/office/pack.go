package office

import (
	"context"
	"fmt"
	"io"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/content"
	"motcua/node/dossier"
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
			"office %s has no enrolled node in edition %d, so nothing can be sealed to it; ask the province",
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
	now := pl.StatusIn(next)
	result := now != pl.StatusIn(before) &&
		(now == dossier.StatusDone || pl.StatusIn(before) == dossier.StatusDone || next.Ended()) ||
		next.Reopenings > before.Reopenings
	if !result && next.Code == before.Code && next.Paused() == before.Paused() && next.Due == before.Due &&
		sameBill(pl.Bill(before), pl.Bill(next)) {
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
	body := content.Status{Chain: ledger.Records(content.ForPortal(chain)), Track: tr}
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

// requestParcel carries a root chain, with what earlier children answered, to the office it asks.
func (ps *Post) requestParcel(
	ctx context.Context, root dossier.State, asked dossier.Child, chain []dossier.Signed,
) (ledger.Outgoing, error) {
	body := content.Request{Root: ledger.Records(chain), Child: asked.ID}
	all := [][]dossier.Signed{chain}
	err := ps.Store.View(func(t *store.Tx) error {
		kids, err := ledger.Children(t, root)
		for _, k := range root.Children {
			if kid, ok := kids[k.ID]; ok {
				body.Chains = append(body.Chains, ledger.Records(kid))
				all = append(all, kid)
			}
		}
		return err
	})
	if err != nil {
		return ledger.Outgoing{}, err
	}
	out, err := ps.Pack(ctx, asked.To, root.Chain, content.KindRequest, body, ledger.Attachments(all...))
	out.Key = asked.ID
	return out, err
}

// reportParcel carries a child chain that has ended to its root office, with the looks at the dossier here.
func (ps *Post) reportParcel(
	ctx context.Context, child dossier.State, chain []dossier.Signed,
) (ledger.Outgoing, error) {
	_, root, err := ps.Ledger.ChainHere(child.Root)
	if err != nil {
		return ledger.Outgoing{}, err
	}
	return ps.reportParcelTo(ctx, child, chain, ps.Routes.Addressee(root.Answers()))
}

func (ps *Post) reportParcelTo(
	ctx context.Context, child dossier.State, chain []dossier.Signed, to string,
) (ledger.Outgoing, error) {
	body := content.Report{Child: ledger.Records(chain)}
	err := ps.Store.View(func(t *store.Tx) (err error) {
		body.Looks, err = ledger.ToCarry(ps.Looks.RecordedHere(t, child.Root, child.Former...))
		return err
	})
	if err != nil {
		return ledger.Outgoing{}, err
	}
	return ps.Pack(ctx, to, child.Chain, content.KindReport, body, ledger.Attachments(chain))
}
