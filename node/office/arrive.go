package office

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/base/clock"
	"motcua/node/casework/slip"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/store/module"
	"motcua/node/store/peer"
	"motcua/node/store/quota"
	"motcua/replication"
)

// Arrivals decides what the parcels of other offices change here.
type Arrivals struct {
	*env.Env
	Topics map[string]ledger.Reader // of the office's own services
	added  *module.Set              // see [Office.Declare]
	asker  *peer.Asker

	Acts     *Acts
	Drafts   *Drafts
	Ledger   *ledger.Ledger
	Looks    *ledger.Looks
	Post     *Post
	Quota    *quota.Quota
	Notifier interface {
		Notices(dossier.State, dossier.State, dossier.Plan, dossier.Event) []store.Notice
	}
	Regainer interface {
		AwaitChain(context.Context, digest.Digest)
		CatchUp(context.Context, digest.Digest) error
		AwaitOffice(context.Context, replication.Name)
		IsComplete() bool
	}
	Taker interface {
		TakeEnded(from string, b message.HandOver, files []replication.File) (ledger.Change, error)
		Take(ctx context.Context, from string, b message.HandOver) (ledger.Change, error)
		TookOver() bool
	}
}

// judge decides what a content does. The error is an *message.Unwelcome for what can never be taken; any other means
// "not now".
func (ar *Arrivals) judge(ctx context.Context, p replication.Parcel, c replication.Content) (ledger.Change, error) {
	body, err := message.Decode(c.Body)
	if err != nil {
		return ledger.Change{}, message.Unreadable(err)
	}
	from := string(p.Manifest.From)
	store := func(files []dossier.Attachment) error { return ar.storeFiles(ctx, files, c.Files) }
	switch body.Kind {
	case message.KindSubmission:
		return judged(ctx, ar, body, from, c.Files, func(from string, b message.Submission) (ledger.Change, error) {
			return ar.takeSubmission(ctx, p.ID(), from, b)
		})
	case message.KindRequest:
		return judged(ctx, ar, body, from, c.Files, ar.takeRequest)
	case message.KindMessage:
		return judged(ctx, ar, body, from, c.Files, func(from string, m message.Message) (ledger.Change, error) {
			change, err := ar.takeMessage(ledger.WithParcelFiles(ctx, store), from, m)
			return change, ar.refuseIfLost(err, p.Manifest.Created)
		})
	case message.KindScans:
		return judged(ctx, ar, body, from, c.Files, func(from string, b message.Request) (ledger.Change, error) {
			return ar.takeScans(ctx, from, b, c.Files)
		})
	case message.KindHandOver:
		return judged(ctx, ar, body, from, c.Files, func(from string, b message.HandOver) (ledger.Change, error) {
			return ar.Taker.Take(ctx, from, b)
		})
	case message.KindEnded:
		return judged(ctx, ar, body, from, c.Files, func(from string, b message.HandOver) (ledger.Change, error) {
			return ar.Taker.TakeEnded(from, b, c.Files)
		})
	case message.KindReply:
		return judged(ctx, ar, body, from, c.Files, func(from string, b message.Reply) (ledger.Change, error) {
			return ar.takeReply(ledger.WithParcelFiles(ctx, store), p.ID(), from, b)
		})
	case message.KindReport:
		return judged(ctx, ar, body, from, c.Files, func(from string, b message.Report) (ledger.Change, error) {
			return ar.takeReport(ctx, from, b, c.Files)
		})
	}
	return judged(ctx, ar, body, from, c.Files, func(from string, b message.Status) (ledger.Change, error) {
		return ar.takeStatus(ctx, from, b)
	})
}

// judged reads the body, lets f judge it and stores the files that belong to it.
func judged[T any](
	ctx context.Context, ar *Arrivals, c message.Envelope, from string, files []replication.File,
	f func(string, T) (ledger.Change, error),
) (ledger.Change, error) {
	b, err := message.BodyOf[T](c)
	if err != nil {
		return ledger.Change{}, message.Unreadable(err)
	}
	ch, err := f(from, b)
	if err != nil {
		return ledger.Change{}, err
	}
	if err := ar.storeFiles(ctx, ch.Files, files); err != nil {
		ar.Post.drop(ch.Sends)
		return ledger.Change{}, err
	}
	return ch, nil
}

// storeFiles stores the sealed files that attachments name.
func (ar *Arrivals) storeFiles(ctx context.Context, want []dossier.Attachment, have []replication.File) error {
	byName := map[digest.Digest]replication.File{}
	for _, f := range have {
		byName[f.Digest] = f
	}
	for _, a := range want {
		if held, err := ar.Blobs.Has(ctx, a.Blob); err != nil || held {
			if err != nil {
				return err
			}
			continue
		}
		f, ok := byName[a.Blob]
		if !ok || f.Size != a.Sealed {
			return message.Refuse("a file that the dossier names is not in the parcel", nil)
		}
		if err := ar.storeFile(ctx, f); err != nil {
			return err
		}
	}
	return nil
}

func (ar *Arrivals) storeFile(ctx context.Context, f replication.File) error {
	r, err := f.Open()
	if err != nil {
		return err
	}
	defer r.Close()
	return ar.Blobs.PutSealed(ctx, r, f.Digest, f.Size)
}

// takeSubmission takes in a submission handed in at another portal.
func (ar *Arrivals) takeSubmission(
	ctx context.Context, parcel digest.Digest, from string, b message.Submission,
) (ledger.Change, error) {
	s, err := dossier.VerifySubmission(b.Submission, ar.KeyOf)
	switch {
	case err != nil:
		return ledger.Change{}, message.UnlessLater("the submission does not verify", err)
	case s.Portal != from || s.Office != string(ar.Code):
		return ledger.Change{}, message.Refuse("the submission is of another portal or for another office", nil)
	}
	ch, who := ar.Arrive(b.Submission, s), s.Applicant
	if s.Filer != nil {
		who = s.Filer.Person
	}
	if slip.IsSecret(b.Secret) {
		ch.Also(func(t *store.Tx) error { return slip.Add(t, ch.Chain, b.Secret) })
	}

	payer := quota.PayerOf(directory.Account{ID: s.Applicant.Account, Identity: who.Identity, Phone: who.Phone}, "")
	err = ar.Quota.Arrive(ctx, parcel, payer, &ch)
	return ch, err
}

// takeReply takes in a reply from another portal. A withdrawal needs no room.
func (ar *Arrivals) takeReply(
	ctx context.Context, parcel digest.Digest, from string, b message.Reply,
) (ledger.Change, error) {
	ch, err := ar.Drafts.takeReply(ctx, from, b)
	if err != nil {
		return ch, err
	}
	r, err := dossier.ReadReply(b.Reply)
	if err == nil && !r.Withdraw && len(ch.Events) > 0 {
		err = ar.Quota.Arrive(ctx, parcel, quota.PayerOf(directory.Account{ID: r.Account}, ""), &ch)
	}
	if err != nil {
		ar.Post.drop(ch.Sends)
	}
	return ch, err
}

// Arrive is how every submission arrives at the office in charge, from its own portal too. That office reports it by
// its own clock: a portal whose clock is fast would else outdate what the office says next.
func (ar *Arrivals) Arrive(r signed.Record, s dossier.Submission) ledger.Change {
	tr := ledger.SubmittedTrack(s)
	if s.Office == string(ar.Code) {
		tr.Root, tr.AsOf = ar.Code, ar.Now().UnixMilli()
	}
	return ledger.Change{
		Chain: r.ID(), Files: s.Attachments, Reports: true,
		Extra: func(t *store.Tx) error {
			if _, err := t.Rows().Get(r.ID()); err == nil {
				return nil // known already, perhaps accepted: nothing may be set back
			}
			return errors.Join(t.Tracks().Queue(tr), t.PutSubmission(r), ar.Ledger.Relist(t, r.ID()))
		},
	}
}

// takeRequest takes in a dossier in which a chain asks this office.
func (ar *Arrivals) takeRequest(from string, b message.Request) (ledger.Change, error) {
	chain, root, err := ar.Ledger.VerifyChain(b.Root)
	if err != nil {
		return ledger.Change{}, err
	}
	kids, tree, err := ar.Ledger.VerifyBelow(root, b.Chains)
	if err != nil {
		return ledger.Change{}, err
	}
	asked, asker := tree.Request(b.Child)
	hasAsked := asker.Office == from || slices.Contains(asker.Former, from) // a lost request comes again after a merger
	if asked.To != string(ar.Code) || !hasAsked || root.IsChild {
		return ledger.Change{}, message.Refuse("the request is of another office or for another office", nil)
	}
	pl, err := ar.Routes.PlanOf(root)
	if err != nil {
		return ledger.Change{}, err // not in our edition yet
	}
	copies := append([][]dossier.Signed{chain}, kids...)
	c := ledger.Change{
		Chain: root.Chain, Files: ledger.Attachments(copies...),
		Extra: func(t *store.Tx) error { return ar.storeRequest(t, root.Chain, asked.ID, copies) },
	}
	sentOn := asked.ID == root.Children[0].ID && asked.Untouched() && root.ArrivedAt == 0
	if root.OnItsWay() && !asker.IsChild || sentOn && atOwnCounter(ar.Env, root.Origin, root.Submission) {
		return ar.beginOnArrival(c, root, asked, pl)
	}
	return c, nil
}

// storeRequest stores the copies and puts the request on the desk, unless it is there or in hand already.
func (ar *Arrivals) storeRequest(t *store.Tx, root, request digest.Digest, copies [][]dossier.Signed) error {
	if err := ar.Ledger.PutCopies(t, copies); err != nil {
		return err
	}
	return ar.Ledger.Relist(t, request, func(r *store.Row) {
		if r.Kind == 0 {
			r.Parent = root
		}
	})
}

// takeStatus takes in what became of a submission that was handed in here.
func (ar *Arrivals) takeStatus(ctx context.Context, from string, b message.Status) (ledger.Change, error) {
	chain, root, err := ar.Ledger.VerifyChain(b.Chain)
	if err != nil {
		return ledger.Change{}, err
	}
	if len(chain) != len(message.ForPortal(chain)) || !ar.mayTellStatus(from, root, b.Track) || root.IsChild ||
		root.Submission.Portal != string(ar.Code) {
		return ledger.Change{}, message.Refuse("the status is of another office or for another portal", nil)
	}
	if err := ar.validStatus(root, b.Track); err != nil {
		return ledger.Change{}, err
	}
	if err := custody.ConfirmHanded(ctx, ar.asker, from, root.Office, root.Chain); err != nil {
		return ledger.Change{}, err
	}
	if b.Bill != nil {
		if err := b.Bill.Validate(); errors.Is(err, cbor.ErrNewer) {
			return ledger.Change{}, err
		} else if err != nil {
			return ledger.Change{}, message.Refuse("the status has a malformed bill", err)
		}
	}
	return ledger.Change{
		Chain: root.Chain, Extra: func(t *store.Tx) error { return ar.storeStatus(t, root, chain, b.Track, b.Bill) },
	}, nil
}

// mayTellStatus tells whether an office answers for a dossier. No event names the successor that keeps an ended one.
func (ar *Arrivals) mayTellStatus(from string, root dossier.State, tr directory.Track) bool {
	keeps := status.MayHaveEnded(dossier.Status(tr.State)) && ar.Routes.MayHold(from, root.Office, root.Code)
	return string(tr.Root) == from && (root.Office == from || keeps)
}

// statusAhead is how far ahead a status may be dated before it waits. One act with a clock that was believed by
// mistake puts all later statuses of its dossier so far ahead, for their times only order them.
const statusAhead = clock.LongestStop

// rootStatus tells whether this version knows a status of a root chain.
func rootStatus(code string) bool {
	phase := status.Phase(code)
	return phase.Known() && phase != status.Requested && phase != status.Reported
}

// validStatus checks that a track is of the chain it came with, and of a form that lists can show.
func (ar *Arrivals) validStatus(root dossier.State, tr directory.Track) error {
	code := cmp.Or(root.Code, root.Submission.Code)
	switch {
	case tr.Code != code || tr.Holder.Validate() != nil || tr.Due < 0 || tr.AsOf < root.Begun:
		return message.Refuse("the status does not fit its dossier", nil)
	case !rootStatus(tr.State):
		return fmt.Errorf("status %.40q is not known to this version: %w", tr.State, cbor.ErrNewer)
	case tr.AsOf > ar.Now().Add(statusAhead).UnixMilli():
		return fmt.Errorf("the status is dated months ahead: the clock of office %s or of this one is wrong",
			root.Office)
	}
	return nil
}

func (ar *Arrivals) storeStatus(
	t *store.Tx, root dossier.State, chain []dossier.Signed, tr directory.Track, bill *dossier.Bill,
) error {
	row, err := t.Rows().Get(root.Chain)
	if errors.Is(err, store.ErrNotFound) {
		// The submission was committed here before it was sent, and lost since: it is in the chain, signed by this
		// office.
		row, err = ar.Ledger.SubmissionRow(root.Chain, root.Submission), nil
	}
	if err != nil {
		return err
	}
	if err := ar.Ledger.PutCopy(t, chain); err != nil {
		return err
	}
	if row.Kind == store.RowRoot && row.Updated >= tr.AsOf {
		return nil // an older word than what is known
	}
	if string(tr.Root) != root.Office { // a successor's word takes no dossier away from this office
		if keeper, err := ar.Ledger.KeeperOf(t, row); err != nil || keeper == string(ar.Code) {
			return err
		}
	}
	return ar.Ledger.Relist(t, root.Chain, func(r *store.Row) { *r = ledger.PortalRow(row, root, tr, bill) })
}
