package office

import (
	"context"
	"fmt"
	"io"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/payment/unpaid"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/replication"
	"motcua/replication/spool"
)

// parcelLife is the time after which a person is asked about a transfer that has not arrived. It is still delivered.
const parcelLife = 30 * 24 * time.Hour

// Pack makes a transfer for another office, and puts it into the spool. A crash before the commit that sends it leaves
// an orphan there, which a sweep removes.
func (ps *Post) Pack(
	ctx context.Context, to string, about digest.Digest, kind message.Kind, body any, files []dossier.Attachment,
) (ledger.Outgoing, error) {
	encoded, err := message.Encode(kind, body)
	if err != nil {
		return ledger.Outgoing{}, fmt.Errorf("send %s: %w", kind, err)
	}

	recipient, err := ps.Directory.Resolve(replication.Name(to))
	if err != nil || recipient.Keys == nil {
		return ledger.Outgoing{}, directory.Errorf("send "+kind.String(), directory.NotFound,
			"office %s has no enrolled node in edition %d, so nothing can be encrypted to it; ask the province",
			to, ps.Directory.Number())
	}

	now := ps.Now()
	draft := spool.Draft{
		From: ps.Self(), To: recipient.Name, Created: now, Expires: now.Add(parcelLife), Edition: ps.Directory.Number(),
	}
	parcel, err := ps.Spool.Pack(draft, ps.Key(), recipient.Keys.Seal, encoded, ps.sealed(ctx, files))
	if err != nil {
		return ledger.Outgoing{}, fmt.Errorf("send %s: %w", kind, err)
	}
	return ledger.Outgoing{Parcel: parcel, About: about, Kind: kind, Key: about}, nil
}

// sealed returns the ciphertexts of attachments. They travel as they are stored.
func (ps *Post) sealed(ctx context.Context, attachments []dossier.Attachment) (files []replication.File) {
	for _, attachment := range attachments {
		open := func() (io.ReadCloser, error) { return ps.Blobs.Raw(ctx, attachment.Blob) }
		files = append(files, replication.File{Digest: attachment.Blob, Size: attachment.Sealed, Open: open})
	}
	return files
}

// statusChange returns the transfer that tells the portal of an event, if that event concerns the applicant.
func (ps *Post) statusChange(
	ctx context.Context, before, next dossier.State, plan dossier.Plan, chain []dossier.Signed,
) ([]ledger.Outgoing, error) {
	if !concernsApplicant(&before, &next, &plan) {
		return nil, nil
	}
	return ps.StatusParcel(ctx, next, plan, chain)
}

// concernsApplicant tells whether an event changes what an applicant has, owes or is promised. Steps do not.
func concernsApplicant(before, next *dossier.State, plan *dossier.Plan) bool {
	was, is := status.OfChain(before, plan).Phase, status.OfChain(next, plan).Phase
	result := is != was && (is.ToReturn() || was.ToReturn() || is.Ended())
	reopened := next.Reopenings > before.Reopenings

	accepted := next.Code != before.Code
	request := next.Pause.Ask != before.Pause.Ask
	date := next.Due != before.Due || dossier.Stands(*next) != dossier.Stands(*before)
	revised := dossier.Revisions(*next) != dossier.Revisions(*before)
	corrected := next.Case != before.Case || len(next.Corrections) != len(before.Corrections)
	fee := !sameBill(plan.Bill(*before), plan.Bill(*next))

	return result || reopened || accepted || request || date || revised || corrected || fee
}

// StatusParcel returns the transfer that tells the portal of a submission what became of it. There is none where that
// portal is this office, or is gone: the directory answers its citizens.
func (ps *Post) StatusParcel(
	ctx context.Context, root dossier.State, plan dossier.Plan, chain []dossier.Signed,
) ([]ledger.Outgoing, error) {
	portal := root.Submission.Portal
	if portal == string(ps.Code) {
		return nil, nil
	}
	if node, err := ps.Directory.Resolve(replication.Name(portal)); err != nil || !node.Revoked.IsZero() {
		return nil, nil
	}

	// An office that has handed the dossier over holds the beginnings of its children. A correction would bring it
	// reports whose chains it lacks, and its evidence would not hold.
	told := message.ForPortal(chain)
	for told[len(told)-1].Event.Kind.Corrects() && ledger.Wrote(chain, portal) {
		told = message.ForPortal(told[:len(told)-1])
	}

	body := message.Status{Chain: ledger.Records(told), Track: ps.Ledger.TrackOf(root, plan)}
	body.Track.Checks = nil
	if ledger.BillIsTold(root) {
		bill := unpaid.WithForked(ps.Store, root.Chain, ps.Ledger.BillOf(root, plan))
		body.Bill = &bill
	}

	transfer, err := ps.Pack(ctx, portal, root.Chain, message.KindStatus, body, nil)
	if err != nil {
		return nil, err
	}
	return []ledger.Outgoing{transfer}, nil
}

// followRequest adds to a change the request that the last event of a chain has made, if it has made one.
func (ps *Post) followRequest(
	ctx context.Context, change *ledger.Change, asker dossier.State, chain []dossier.Signed, brought [][]dossier.Signed,
) error {
	if !chain[len(chain)-1].Event.Kind.Asks() {
		return nil
	}

	transfer, err := ps.requestParcel(ctx, asker, asker.Children[len(asker.Children)-1], chain, brought...)
	if err != nil {
		return err
	}
	change.Sends = append(change.Sends, transfer)
	return nil
}

// requestParcel carries a dossier, as far as this node holds it, to an office that one of its chains asks.
func (ps *Post) requestParcel(
	ctx context.Context, asker dossier.State, asked dossier.Child, chain []dossier.Signed, brought ...[]dossier.Signed,
) (ledger.Outgoing, error) {
	rootChain, root := chain, asker
	var children [][]dossier.Signed
	err := ps.Store.View(func(t *store.Tx) (err error) {
		if asker.IsChild {
			if rootChain, root, err = ledger.ReadChain(t, asker.Root); err != nil {
				return err
			}
		}
		children, err = ledger.Below(t, root, append(slices.Clip(brought), chain)...)
		return err
	})
	if err != nil {
		return ledger.Outgoing{}, fmt.Errorf("read the dossier for request %s: %w", asked.ID.Short(), err)
	}

	asks := func(signed dossier.Signed) bool { return signed.Event.Kind.Asks() }
	body := message.Request{
		Root: ledger.Records(rootChain), Child: asked.ID, Chains: recordsOf(children),
		Nested: slices.ContainsFunc(slices.Concat(children...), asks),
	}
	files := ledger.Attachments(append([][]dossier.Signed{rootChain}, children...)...)

	transfer, err := ps.Pack(ctx, asked.To, asker.Chain, message.KindRequest, body, files)
	transfer.Key = asked.ID
	return transfer, err
}

func recordsOf(chains [][]dossier.Signed) (records [][]signed.Record) {
	for _, chain := range chains {
		records = append(records, ledger.Records(chain))
	}
	return records
}

// reportParcel carries a child chain to the office of its asker. The chains below it go along, and so do the access
// logs of their offices. What a successor has added to the chain is left out: that is not this office's to report.
func (ps *Post) reportParcel(ctx context.Context, child ledger.Held, to string) (_ ledger.Outgoing, err error) {
	here := string(ps.Code)
	handedOver := child.State.Office != here && child.State.Keeper != here
	if handedOver && ledger.Wrote(child.Chain, here) {
		if child.Chain, child.State, err = ps.asHandedOver(child.Chain); err != nil {
			return ledger.Outgoing{}, err
		}
	}

	body := message.Report{Child: ledger.Records(child.Chain), Interim: !child.State.Ended()}
	all := [][]dossier.Signed{child.Chain}
	err = ps.Store.View(func(t *store.Tx) error {
		below, err := ledger.Below(t, child.State, child.Brought...)
		if err != nil {
			return err
		}

		all = append(all, below...)
		body.Chains = recordsOf(below)
		body.Looks, err = ledger.ToCarry(ps.Looks.RecordedHere(t, child.State.Root, writers(all)...))
		return err
	})
	if err != nil {
		return ledger.Outgoing{}, fmt.Errorf("read the report of chain %s: %w", child.State.Chain.Short(), err)
	}
	return ps.Pack(ctx, to, child.State.Chain, message.KindReport, body, ledger.Attachments(all...))
}
