package recovery

import (
	"cmp"
	"context"
	"errors"
	"io"
	"slices"
	"strings"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/store/peer"
	"motcua/replication"
)

// Keeper answers an office that asks what this one keeps of it.
type Keeper struct {
	*env.Env
	Post interface {
		SendAnew(ctx context.Context, to string, parcels []digest.Digest) error
	}
}

// The bounds of an answer.
const (
	heldRows  = 200       // rows of a page
	heldBytes = 256 << 10 // of a chain's records in one answer, one more than these at most
	MaxAnew   = 2 * heldRows
)

// ServeHeld answers an office that asks what is kept of it, or for a chain, a file or parcels that it has lost. The
// reader, if any, is the file's ciphertext; close it.
func (k *Keeper) ServeHeld(
	ctx context.Context, from replication.Name, q peer.Question,
) (a peer.Answer, r io.ReadCloser, err error) {
	switch q.Kind {
	case peer.AskHeld:
		a.Holding, err = k.holding(string(from), q)
	case peer.AskChain:
		err = k.Store.View(func(t *store.Tx) error { return heldChain(t, string(from), q, &a) })
	case peer.AskSealed:
		a.File, r, err = k.heldFile(ctx, string(from), q)
	default:
		err = k.Post.SendAnew(ctx, string(from), q.Parcels)
	}
	return a, r, env.AsNotFound("ask", err)
}

// holding lists what changed since a time.
func (k *Keeper) holding(from string, q peer.Question) (*peer.Holding, error) {
	h, seen := &inventory{}, map[digest.Digest]bool{}
	err := k.Store.View(func(t *store.Tx) error {
		if place, ok := strings.CutPrefix(q.After, inMessages); ok {
			return h.messages(t, from, place, heldRows)
		}
		rows, next, err := t.Rows().Newest(store.Cursor(q.After), heldRows)
		h.Next = string(next)
		for _, row := range rows {
			if err != nil || row.Updated < q.Since {
				h.Next = ""
				break
			}
			root := row.Chain
			if row.Kind == store.RowChild {
				root = row.Parent
				err = errors.Join(h.sent(t, from, message.KindReport, row.Chain),
					h.sent(t, from, message.KindHandOver, row.Chain), h.sent(t, from, message.KindEnded, row.Chain))
			}
			if err == nil && !seen[root] {
				seen[root] = true
				err = ledger.UnlessDamaged(h.tree(t, from, root))
			}
		}
		if err == nil && h.Next == "" { // messages follow on pages of their own
			return h.messages(t, from, ledger.MessagePlace(from, q.Since), 0)
		}
		return err
	})
	return &h.Holding, err
}

// inMessages begins the place of a page of messages. No cursor of rows begins so.
const inMessages = "messages:"

// messages lists the next n messages to an office, and says where the list goes on.
func (h *inventory) messages(t *store.Tx, to, start string, n int) error {
	return ledger.EachMessage(t, to, start, func(place string, id digest.Digest) (bool, error) {
		if n--; n < 0 {
			h.Next = inMessages + place
			return false, nil
		}
		return true, h.sent(t, to, message.KindMessage, id)
	})
}

// inventory gathers what is kept of an office.
type inventory struct{ peer.Holding }

// tree lists what is kept of an office in a dossier, and what it was sent about it.
func (h *inventory) tree(t *store.Tx, from string, root digest.Digest) error {
	for _, k := range []message.Kind{
		message.KindSubmission, message.KindStatus, message.KindHandOver, message.KindEnded,
	} {
		if err := h.sent(t, from, k, root); err != nil {
			return err
		}
	}
	replies, err := ledger.RepliesOf(t, root)
	if err != nil {
		return err
	}
	for _, r := range replies {
		if err := h.sent(t, from, message.KindReply, r.ID()); err != nil {
			return err
		}
	}
	submission, err := ledger.SubmissionOf(t, root)
	if ledger.UnlessGone(err) != nil {
		return err
	}
	if err == nil && submission.Portal == from {
		h.Chains = append(h.Chains, peer.Kept{Chain: root})
	}
	chain, s, err := ledger.ReadChain(t, root)
	if errors.Is(err, store.ErrNotFound) {
		return nil // a submission
	}
	if err != nil {
		return err
	}
	h.keeps(chain, from)
	kids, err := ledger.Children(t, s)
	if err != nil {
		return err
	}
	for _, c := range dossier.Requests(s, kids) {
		if err := h.child(t, from, c); err != nil {
			return err
		}
	}
	return nil
}

func (h *inventory) child(t *store.Tx, from string, c dossier.Child) error {
	chain, _, err := ledger.ReadChain(t, c.ID)
	if err != nil && !errors.Is(err, store.ErrNotFound) {
		return err
	}
	h.keeps(chain, from)
	return errors.Join(h.sent(t, from, message.KindRequest, c.ID), h.sent(t, from, message.KindScans, c.ID))
}

// keeps adds an office's part of a chain, if it has one.
func (h *inventory) keeps(chain []dossier.Signed, office string) {
	if part := ledger.PartOf(chain, office); len(part) > 0 {
		h.Chains = append(h.Chains, peer.Kept{
			Chain: part[0].Event.Chain, Length: uint64(len(part)), Head: part[len(part)-1].ID(),
		})
	}
}

// sent adds the last parcel of a kind about something, if it was sent to an office and taken there.
func (h *inventory) sent(t *store.Tx, to string, k message.Kind, key digest.Digest) error {
	b, ok, err := t.Get(ledger.SentName(k, key))
	if err != nil || !ok || len(b) != digest.Size {
		return err
	}
	out, err := t.Parcels().Outgoing(digest.Digest(b))
	if err == nil && string(out.To) == to && ledger.Acknowledged(out) {
		h.Parcels = append(h.Parcels, digest.Digest(b))
	}
	return err
}

// heldChain answers with the records of a chain from an event on, as many as fit, or with a submission.
func heldChain(t *store.Tx, from string, q peer.Question, a *peer.Answer) error {
	_, may, err := submissionFor(t, from, q.Chain)
	if err != nil {
		return err
	}
	if may {
		r, err := t.Submission(q.Chain)
		a.Submission = &r
		if err != nil {
			return err
		}
	}
	chain, _, err := ledger.ReadChain(t, q.Chain)
	if errors.Is(err, store.ErrNotFound) && a.Submission != nil {
		return nil
	}
	if err != nil {
		return err
	}
	if chain, err = partFor(t, from, chain); err != nil {
		return err
	}
	bytes := 0
	for _, r := range ledger.Records(chain)[min(q.Seq, uint64(len(chain))):] {
		if bytes > heldBytes {
			break
		}
		a.Chain = append(a.Chain, r)
		bytes += len(r.Body) + len(r.Signature)
	}
	return nil
}

// heldFile answers with the ciphertext of a paper or result that a chain of the asking office names.
func (k *Keeper) heldFile(
	ctx context.Context, from string, q peer.Question,
) (head *peer.File, r io.ReadCloser, err error) {
	var files []dossier.Attachment
	err = k.Store.View(func(t *store.Tx) error {
		s, may, err := submissionFor(t, from, q.Chain)
		if err != nil {
			return err
		}
		if may {
			files = s.Attachments
		}
		chain, _, err := ledger.ReadChain(t, q.Chain)
		if err == nil {
			files = append(files, ledger.Attachments(ledger.PartOf(chain, from))...)
		}
		if err != nil && !errors.Is(err, store.ErrNotFound) {
			return err
		}
		told, err := toldOf(t, from, q.Chain)
		files = append(files, ledger.Attachments(told...)...)
		return err
	})
	i := slices.IndexFunc(files, func(a dossier.Attachment) bool { return a.Blob == q.Blob })
	if err == nil && i < 0 {
		err = directory.Errorf("ask", directory.NotFound, "no such file in a chain of office %s", from)
	}
	if err != nil {
		return nil, nil, err
	}
	if r, err = k.Blobs.Raw(ctx, q.Blob); err != nil {
		return nil, nil, err
	}
	return &peer.File{Size: files[i].Sealed}, r, nil
}

// partFor is what an office may have back of a chain: its own part, or else what it was sent.
func partFor(t *store.Tx, office string, chain []dossier.Signed) ([]dossier.Signed, error) {
	if own := ledger.PartOf(chain, office); len(own) > 0 {
		return own, nil
	}
	id := chain[0].Event.Chain
	told, err := toldOf(t, office, id)
	for _, part := range told {
		if len(part) > 0 && part[0].Event.Chain == id {
			return part, nil
		}
	}
	return nil, err
}

// submissionFor returns a submission if an office may have it again: its portal, and an office that has taken it
// from this one.
func submissionFor(t *store.Tx, office string, id digest.Digest) (dossier.Submission, bool, error) {
	s, err := ledger.SubmissionOf(t, id)
	if err != nil || s.Portal == office {
		return s, err == nil, ledger.UnlessGone(err)
	}
	out, sent, err := ledger.LastSent(t, message.KindSubmission, id)
	return s, sent && string(out.To) == office && ledger.Acknowledged(out), ledger.UnlessDamaged(err)
}

// toldOf are the chains of a dossier as another office was told them in parcels that it has taken: it may have them
// again, with their files.
func toldOf(t *store.Tx, office string, root digest.Digest) ([][]dossier.Signed, error) {
	chain, s, err := ledger.ReadChain(t, root)
	if err == nil && s.IsChild {
		root = s.Root
		chain, s, err = ledger.ReadChain(t, root)
	}
	if errors.Is(err, store.ErrNotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	var whole, begun int64 // Unix seconds of the last parcel with all of it, and of that with its beginning
	var unread error
	tell := func(until *int64, k message.Kind, about digest.Digest) {
		out, sent, err := ledger.LastSent(t, k, about)
		unread = cmp.Or(unread, ledger.UnlessDamaged(err))
		if sent && string(out.To) == office && ledger.Acknowledged(out) {
			*until = max(*until, out.Created)
		}
	}
	for _, k := range []message.Kind{message.KindHandOver, message.KindEnded} {
		tell(&whole, k, root)
	}
	tell(&begun, message.KindStatus, root)
	kids, err := ledger.Children(t, s)
	for _, c := range dossier.Requests(s, kids) {
		for _, k := range []message.Kind{
			message.KindRequest, message.KindScans, message.KindReport, message.KindHandOver, message.KindEnded,
		} {
			tell(&whole, k, c.ID)
		}
	}
	told := [][]dossier.Signed{upTo(chain, whole)}
	if begun > whole {
		told[0] = message.ForPortal(upTo(chain, begun))
	}
	for _, kid := range kids {
		told = append(told, upTo(kid, whole))
	}
	return told, cmp.Or(err, unread)
}

// upTo is a chain as it was at a time, Unix seconds: a parcel is made after the event that it tells.
func upTo(chain []dossier.Signed, at int64) []dossier.Signed {
	for i, e := range chain {
		if time.UnixMilli(e.Event.At).Unix() > at {
			return chain[:i]
		}
	}
	return chain
}
