package office

import (
	"context"
	"errors"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/backup/recovery"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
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
		if !asked.TakenBack() {
			err = errors.Join(err, ps.resendRequest(ctx, h, asked))
		}
	}
	if h.State.IsChild && h.State.Ended() {
		err = errors.Join(err, ps.resendReport(ctx, h))
	}
	return err
}

func (ps *Post) resendRequest(ctx context.Context, h ledger.Held, asked dossier.Child) error {
	if asked.To == string(ps.Code) && !asked.Noted { // a merger has brought the chain that asked here
		list := func(t *store.Tx) error { return ps.Arrivals.storeRequest(t, h.Root.Chain, asked.ID, nil) }
		return ps.Store.Update(ctx, list)
	}
	if ps.mayReopen(asked.To) {
		return recovery.ErrRecipientClosed
	}
	return ps.sendUnlessNoted(ctx, asked.To, message.KindRequest, asked.ID, func() (ledger.Outgoing, error) {
		return ps.requestParcel(ctx, h.State, asked, h.Chain)
	})
}

// resendReport sends a report where it went before, if that is known. A successor gets it with the hand-over.
func (ps *Post) resendReport(ctx context.Context, h ledger.Held) error {
	events, asker, err := ps.Ledger.ChainHere(h.State.Asker)
	if err != nil {
		return err
	}
	to := notedBy(events, h.State.Head)
	if to == "" || ps.Routes.IsGone(to) {
		to = ps.answersNow(ctx, asker, h.Root)
	}
	if ps.mayReopen(to) {
		return recovery.ErrRecipientClosed
	}
	return ps.sendUnlessNoted(ctx, to, message.KindReport, h.State.Chain, func() (ledger.Outgoing, error) {
		return ps.reportParcel(ctx, h, to)
	})
}

// notedBy is the office that has taken note of a child up to an event, "" for none.
func notedBy(asker []dossier.Signed, head digest.Digest) string {
	for _, e := range asker {
		if e.Event.Kind != action.Progressed && dossier.FactsOf(e.Event).Follows == head {
			return e.Event.Office
		}
	}
	return ""
}

func (ps *Post) mayReopen(office string) bool {
	return !ps.Routes.IsOpen(directory.OfficeCode(office)) && !ps.Routes.IsGone(office)
}

// resendSubmission is resend for what was handed in at this portal, and has no chain yet.
func (ps *Post) resendSubmission(ctx context.Context, id digest.Digest) error {
	s, err := lifecycle.View(ps.Store, func(t *store.Tx) (dossier.Submission, error) {
		return ledger.SubmissionOf(t, id)
	})
	if err != nil {
		return err
	}
	return ps.sendUnlessNoted(ctx, s.Office, message.KindSubmission, id, func() (ledger.Outgoing, error) {
		return ps.submissionAnew(ctx, store.Waiting{About: id})
	})
}

func (ps *Post) sendUnlessNoted(
	ctx context.Context, to string, kind message.Kind, key digest.Digest, pack func() (ledger.Outgoing, error),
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
