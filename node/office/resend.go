package office

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/content"
	"motcua/node/dossier"
	"motcua/node/ledger"
	"motcua/node/store"
)

// resend sends those requests and the report of an own chain of which this node has no note. A recipient that has
// them changes nothing.
func (ps *Post) resend(ctx context.Context, chain digest.Digest) error {
	h, err := ps.Ledger.Load("send again", chain)
	if directory.CodeOf(err) == directory.NotFound {
		return ps.resendSubmission(ctx, chain)
	}
	if err != nil || h.State.Office != string(ps.Code) || h.State.Answers() != string(ps.Code) {
		return err
	}
	for _, asked := range h.State.Children {
		if asked.TakenBack() {
			continue
		}
		err := ps.sendUnlessNoted(ctx, asked.To, content.KindRequest, asked.ID, func() (ledger.Outgoing, error) {
			return ps.requestParcel(ctx, h.State, asked, h.Chain)
		})
		if err != nil {
			return err
		}
	}
	if !h.State.IsChild || !h.State.Ended() {
		return nil
	}
	_, asker, err := ps.Ledger.RequestHere(h.Root, chain)
	if err != nil {
		return err
	}
	to := ps.answersNow(ctx, asker, h.Root)
	return ps.sendUnlessNoted(ctx, to, content.KindReport, chain, func() (ledger.Outgoing, error) {
		return ps.reportParcel(ctx, h, to)
	})
}

// resendSubmission is resend for what was handed in at this portal, and has no chain yet.
func (ps *Post) resendSubmission(ctx context.Context, id digest.Digest) error {
	var s dossier.Submission
	err := ps.Store.View(func(t *store.Tx) (err error) {
		s, err = ledger.SubmissionOf(t, id)
		return err
	})
	if err != nil {
		return err
	}
	return ps.sendUnlessNoted(ctx, s.Office, content.KindSubmission, id, func() (ledger.Outgoing, error) {
		return ps.submissionAnew(ctx, store.Waiting{Outgoing: store.Outgoing{About: id}})
	})
}

func (ps *Post) sendUnlessNoted(
	ctx context.Context, to string, kind content.Kind, key digest.Digest, pack func() (ledger.Outgoing, error),
) error {
	if to == string(ps.Code) || !ps.Routes.IsOpen(directory.OfficeCode(to)) {
		return nil
	}
	noted := false
	err := ps.Store.View(func(t *store.Tx) (err error) {
		_, noted, err = t.Get(ledger.SentName(kind, key))
		return err
	})
	if err != nil || noted {
		return err
	}
	out, err := pack()
	if err != nil {
		return err
	}
	_, err = ps.Commit(ctx, ledger.Change{Sends: []ledger.Outgoing{out}})
	return err
}
