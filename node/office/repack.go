package office

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"math"
	"slices"

	"motcua/crypto/digest"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/node/backup/recovery"
	"motcua/node/casework/slip"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/replication"
)

// A parcel that is signed by keys which are no longer trusted, or sealed to keys which its recipient has no longer,
// never arrives: one of the two machines was lost, and another is in its place. Then what it carries is packed anew
// under the keys of now. Should the old one have arrived after all, the new one changes nothing: what it tells is
// known.
//
// So is a parcel whose chunks are gone. A backup has the outbox but not the spool, and an old disk that takes its
// backup keeps its keys.

// repack packs such parcels anew, however many wait. One that cannot be does not keep the others from it.
func (ps *Post) repack(ctx context.Context) error {
	out := ps.Store.Outbox()
	peers, err := out.Peers(ctx)
	spooled := map[digest.Digest]bool{}
	defer func() { ps.spooled = spooled }()

	for _, to := range peers {
		waiting, fault := out.Queue(ctx, to, math.MaxInt)
		err = cmp.Or(err, fault)
		for _, q := range waiting {
			if ctx.Err() != nil {
				return ctx.Err()
			}
			spooled[q.ID] = ps.spooled[q.ID] || ps.isSpooled(q.ID)
			err = cmp.Or(err, ps.repackOne(ctx, q.ID, spooled[q.ID]))
		}
	}
	return err
}

// isSpooled is false if the spool has nothing of a parcel.
func (ps *Post) isSpooled(id digest.Digest) bool {
	_, err := ps.Spool.Chunk(id, 0)
	return !errors.Is(err, fs.ErrNotExist)
}

func (ps *Post) repackOne(ctx context.Context, id digest.Digest, spooled bool) error {
	w, old := store.Waiting{ID: id}, replication.Parcel{}
	err := ps.Store.View(func(t *store.Tx) (err error) {
		if w.Outgoing, err = t.Parcels().Outgoing(id); err == nil {
			old, err = t.Parcels().Get(id)
		}
		return ledger.UnlessDamaged(err) // then it bears no key of ours, and counts as stranded
	})
	if err != nil || !w.Waits() {
		return err
	}
	to := ps.nowTo(ctx, w)
	if to == string(w.To) && spooled && !ps.stranded(old) {
		return nil
	}
	if to == string(ps.Code) && followsDossier(w.Kind) {
		_, err := ps.Arrivals.sendOn(ctx, old, func(t *store.Tx) (bool, error) {
			return true, t.Parcels().Supersede(w.ID, w.ID)
		}, string(ps.Code))
		if directory.CodeOf(err) == directory.Conflict {
			return nil // its dossier is still on its way here
		}
		return err
	}
	out, err := ps.packAnew(ctx, w)
	if directory.CodeOf(err) == directory.NotFound {
		return nil // its recipient has no node now, or what it carried is known to be known
	}
	if err != nil {
		return fmt.Errorf("parcel %s: %w", w.ID.Short(), err)
	}
	ps.Log.Info("parcel packed anew", "parcel", w.ID.Short(), "anew", out.Parcel.ID().Short(), "to", w.To)
	_, err = ps.Commit(ctx, ledger.Change{
		Sends: []ledger.Outgoing{out},
		Extra: func(t *store.Tx) error { return t.Parcels().Supersede(w.ID, out.Parcel.ID()) },
	})
	if err == nil {
		err = ps.Spool.Drop(w.ID)
	}
	return err
}

// followsDossier tells whether a parcel of a kind is for whoever has the dossier by now.
func followsDossier(kind string) bool {
	return kind == message.KindReport.String() || kind == message.KindReply.String()
}

// nowTo is whom a parcel that waits is for by now: a report or reply may be for who took over from its addressee.
func (ps *Post) nowTo(ctx context.Context, w store.Waiting) string {
	switch gone := ps.Routes.IsGone(string(w.To)); {
	case gone && w.Kind == message.KindMessage.String():
		return ps.messageTo(ctx, w)
	case !gone || !followsDossier(w.Kind):
		return string(w.To)
	}
	h, err := ps.Ledger.Load("send again", w.About)
	if err != nil { // a third portal has no copy of the dossier
		return ps.Routes.Addressee(string(w.To))
	}
	return ps.answersNow(ctx, h.Root, h.Root)
}

// stranded tells whether a parcel cannot arrive as it is, and might if it were packed anew: under our keys of now,
// or with what a newer edition says of the recipient's.
func (ps *Post) stranded(p replication.Parcel) bool {
	ours := slices.ContainsFunc(ps.Ring.All(), func(id *machinekey.Private) bool {
		return id.Sign.Public().ID() == p.Record.Signer
	})
	if !ours {
		return true
	}
	a, ok := ps.Store.Attempt(p.ID())
	told := ok && (a.Reason == replication.Reason(replication.OtherKey) ||
		a.Reason == replication.Reason(replication.SenderRevoked))
	return told && p.Manifest.Edition < ps.Directory.Number()
}

// packAnew packs what a parcel carries, as it is now.
func (ps *Post) packAnew(ctx context.Context, w store.Waiting) (ledger.Outgoing, error) {
	switch w.Kind {
	case message.KindSubmission.String():
		return ps.submissionAnew(ctx, w)
	case message.KindMessage.String():
		return ps.messageAnew(ctx, w)
	case message.KindEnded.String():
		return ps.Giver.EndedParcel(ctx, string(w.To), w.About)
	case message.KindReply.String():
		return ps.Drafts.replyAnew(ctx, w)
	}
	h, err := ps.Ledger.Load("send again", w.About)
	if err != nil {
		return ledger.Outgoing{}, err
	}
	switch w.Kind {
	case message.KindScans.String():
		return ps.scansAnew(ctx, string(w.To), h)
	case message.KindHandOver.String():
		return ps.handOverAnew(ctx, h.Chain)
	case message.KindReport.String():
		_, asker, err := ps.Ledger.RequestHere(h.Root, h.State.Chain)
		if err != nil {
			return ledger.Outgoing{}, err
		}
		return ps.reportParcel(ctx, h, ps.answersNow(ctx, asker, h.Root))
	case message.KindStatus.String():
		outs, err := ps.StatusParcel(ctx, h.State, h.Plan, h.Chain)
		if err == nil && len(outs) == 0 {
			err = directory.Errorf("send again", directory.NotFound, "the portal is no more")
		}
		if err != nil {
			return ledger.Outgoing{}, err
		}
		return outs[0], nil
	}
	asked, err := ps.askedBy(h.State, w.ID)
	if err != nil {
		return ledger.Outgoing{}, err
	}
	return ps.requestParcel(ctx, h.State, asked, h.Chain)
}

// asHandedOver is a chain up to this office's last event. The copy here may have later events of the successor.
func (ps *Post) asHandedOver(chain []dossier.Signed) ([]dossier.Signed, dossier.State, error) {
	for len(chain) > 1 && chain[len(chain)-1].Event.Office != string(ps.Code) {
		chain = chain[:len(chain)-1]
	}
	s, err := dossier.Replay(chain)
	return chain, s, err
}

func (ps *Post) handOverAnew(ctx context.Context, chain []dossier.Signed) (ledger.Outgoing, error) {
	chain, s, err := ps.asHandedOver(chain)
	if err != nil {
		return ledger.Outgoing{}, err
	}
	return ps.Giver.Parcel(ctx, s, chain)
}

// askedBy is the request that a parcel carries.
func (ps *Post) askedBy(root dossier.State, parcel digest.Digest) (asked dossier.Child, err error) {
	found := false
	err = ps.Store.View(func(t *store.Tx) error {
		for _, c := range root.Children {
			id, ok, err := t.Get(ledger.SentName(message.KindRequest, c.ID))
			if err != nil {
				return err
			}
			if ok && string(id) == string(parcel[:]) {
				asked, found = c, true
			}
		}
		return nil
	})
	if err == nil && !found {
		err = directory.Errorf("send again", directory.NotFound,
			"parcel %s carries no request of the dossier", parcel.Short())
	}
	return asked, err
}

func (ps *Post) submissionAnew(ctx context.Context, w store.Waiting) (ledger.Outgoing, error) {
	var s dossier.Submission
	var body message.Submission
	err := ps.Store.View(func(t *store.Tx) (err error) {
		if body.Submission, err = t.Submission(w.About); err == nil {
			s, err = dossier.ReadSubmission(body.Submission)
		}
		return err
	})
	if err != nil {
		return ledger.Outgoing{}, env.AsNotFound("send again", err)
	}
	if body.Secret, err = slip.Issue(ctx, ps.Env, w.About, 0); err != nil {
		return ledger.Outgoing{}, err
	}
	return ps.Pack(ctx, s.Office, w.About, message.KindSubmission, body, s.Attachments)
}

// answersNow is whom to report to about a dossier. Where several have taken over from an office whose machine is no
// more, the directory knows which of them has it.
func (ps *Post) answersNow(ctx context.Context, asker, root dossier.State) string {
	was := asker.Answers()
	to := ps.Routes.AddresseeOf(asker, root)
	if to != was || !ps.Routes.IsGone(was) {
		return to
	}
	var tr directory.Track
	err := ps.Reach.Consult(ctx, func(ctx context.Context) (err error) {
		tr, err = ps.Finder.Lookup(ctx, asker.Code)
		return err
	})
	if f, _ := ps.Directory.Office(directory.OfficeCode(was)); err == nil && ps.Routes.TookOver(f, tr.Root) {
		return string(tr.Root)
	}
	return to
}

// SendAnew sends what parcels carried that an office had taken and has lost since. Asked again, it sends nothing more.
func (ps *Post) SendAnew(ctx context.Context, to string, parcels []digest.Digest) error {
	if len(parcels) > recovery.MaxAnew {
		return directory.Errorf("send anew", directory.Invalid, "%d parcels, at most %d at once",
			len(parcels), recovery.MaxAnew)
	}
	for _, id := range parcels {
		var w store.Waiting
		err := ps.Store.View(func(t *store.Tx) (err error) {
			w.ID = id
			w.Outgoing, err = t.Parcels().Outgoing(id)
			return err
		})
		if errors.Is(err, store.ErrNotFound) || err == nil && (string(w.To) != to || !ledger.Acknowledged(w.Outgoing)) {
			continue
		}
		if err == nil {
			err = ps.sendOneAnew(ctx, w)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

func (ps *Post) sendOneAnew(ctx context.Context, w store.Waiting) error {
	if w.Kind == message.KindStatus.String() {
		if h, err := ps.Ledger.Load("send again", w.About); err == nil && h.State.Answers() != string(ps.Code) {
			return nil // a portal takes a status only from the office that has the dossier
		}
	}
	token := ledger.ActToken("anew", w.ID.String())
	_, err := ps.Ledger.OnlyOnce(token, func() (string, error) {
		out, err := ps.packLost(ctx, w)
		if err != nil {
			return "", err
		}
		ps.Log.Info("parcel sent anew: its recipient has lost it", "parcel", w.ID.Short(), "anew",
			out.Parcel.ID().Short(), "to", w.To)
		return ps.Commit(ctx, ledger.Change{Token: token, Sends: []ledger.Outgoing{out}})
	})
	if directory.CodeOf(err) == directory.NotFound {
		return nil // what it carried is of no use any more
	}
	return err
}

// packLost packs a parcel for the office that has lost it. That office needs a report for its own copy even if it has
// handed the dossier over. If the report is news, it refuses it and names its successor.
func (ps *Post) packLost(ctx context.Context, w store.Waiting) (ledger.Outgoing, error) {
	if w.Kind != message.KindReport.String() {
		return ps.packAnew(ctx, w)
	}
	h, err := ps.Ledger.Load("send again", w.About)
	if err != nil {
		return ledger.Outgoing{}, err
	}
	return ps.reportParcel(ctx, h, string(w.To))
}
