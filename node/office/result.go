package office

import (
	"bytes"
	"context"
	"errors"
	"io"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/workpool"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/result"
	"motcua/node/result/handsign"
	"motcua/node/result/outgoing"
	"motcua/node/store"
	"motcua/node/store/blob"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// Results are the acts that sign, correct and recall results. Actor, token and errors are as with [Acts].
type Results struct {
	Acts     *Acts
	Issuer   *result.Issuer
	Outgoing *outgoing.Register
}

// Given is a result as the signatory gives it: a draft that is signed here, or else a file that stays as it is.
// A draft without a number gets the next of the office's register.
type Given struct {
	Draft *result.Draft
	PIN   string
	File  *blob.Upload
	// Number is printed in File, and is entered in the register; "" for none.
	Number string
}

// typed tells whether the result would be laid out here, from a text.
func (g Given) typed() bool { return g.Draft != nil && len(g.Draft.PDF) == 0 }

// Decide is [Acts.Decide] for a result that may be signed here.
func (rs *Results) Decide(
	ctx context.Context, actor directory.Account, chain digest.Digest, outcome dossier.Outcome, reason string,
	g Given, token string,
) error {
	if !g.numbered() {
		return rs.Acts.Decide(ctx, actor, chain, outcome, reason, g.File, token)
	}
	decide := func(h ledger.Held, a dossier.Act, files []dossier.Attachment) (dossier.Event, error) {
		if outcome == dossier.Approved && g.typed() && h.Plan.EntryAhead(h.State) {
			return dossier.Event{}, result.Imitation("origin.no_imitation", h.Plan.Register.Name)
		}
		d := dossier.Decision{Outcome: outcome, Reason: env.Visible(reason), Results: files}
		return dossier.Decide(h.State, h.Plan, a, d)
	}
	return rs.give(ctx, actor, action.Decided, chain, g, token, ofDecision(outcome), decide)
}

// Correct gives a result in the place of the one that has the file old.
func (rs *Results) Correct(
	ctx context.Context, actor directory.Account, chain, old digest.Digest, reason string, g Given, token string,
) error {
	correct := func(h ledger.Held, a dossier.Act, files []dossier.Attachment) (dossier.Event, error) {
		if is, ok := dossier.IssueOf(h.State.Issues, old); ok && g.typed() && h.Plan.Registers(h.State, is) {
			return dossier.Event{}, result.Imitation("origin.no_imitation", h.Plan.Register.Name)
		}
		return rs.amending(action.Corrected, old, reason)(h, a, files)
	}
	return rs.give(ctx, actor, action.Corrected, chain, g, token, inPlaceOf(old), correct)
}

// Recall takes back the result that has the file old.
func (rs *Results) Recall(
	ctx context.Context, actor directory.Account, chain, old digest.Digest, reason, token string,
) error {
	recall := rs.amending(action.Recalled, old, reason)
	return rs.give(ctx, actor, action.Recalled, chain, Given{}, token, inPlaceOf(old), recall)
}

// ConfirmSigned records that the sheet of a result without a digital signature is signed and stamped. Ref is that of
// its [dossier.Issue]. The scan may be nil.
func (rs *Results) ConfirmSigned(
	ctx context.Context, actor directory.Account, chain digest.Digest, ref string, scan *blob.Upload, token string,
) error {
	return handsign.Service{Drafts: rs.Acts.Post.proposals}.Confirm(ctx, actor, chain, ref, scan, token)
}

// resultEvent makes the event that gives some files.
type resultEvent func(ledger.Held, dossier.Act, []dossier.Attachment) (dossier.Event, error)

func (rs *Results) amending(k action.Kind, old digest.Digest, reason string) resultEvent {
	return func(h ledger.Held, a dossier.Act, files []dossier.Attachment) (dossier.Event, error) {
		if closed := rs.Acts.Desk.FeeClosed(k, h.State); closed != nil {
			return dossier.Event{}, closed
		}
		d := dossier.Decision{Reason: env.Visible(reason), Results: files}
		return dossier.Amend(k, h.State, h.Plan, a, old, d)
	}
}

// give asks the rules before a key is used or a file is stored. If the commit fails, the signed file was shown to
// nobody, and a sweep removes it.
func (rs *Results) give(
	ctx context.Context, actor directory.Account, k action.Kind, chain digest.Digest, g Given, token string,
	from origin, event resultEvent,
) error {
	if g.numbered() {
		unlock, err := rs.Outgoing.Lock(ctx)
		if err != nil {
			return err
		}
		defer unlock()
	}
	return Batches{rs.Acts}.Do(ctx, actor, k, chain, token, func(b *ledger.Batch, a dossier.Act) error {
		e, err := event(b.Held, a, nil)
		rule, _ := errors.AsType[*dossier.Rule](err)
		var files []dossier.Attachment
		var enter func(*store.Tx) error
		if (g.Draft != nil || g.File != nil) && (err == nil || rule != nil && rule.Code == dossier.RuleResult) {
			files = make([]dossier.Attachment, 1)
			if enter, err = rs.number(ctx, actor, b.Held, &g, from); err == nil {
				files[0], err = rs.keep(ctx, actor, b.Held, g)
			}
			if err == nil {
				e, err = event(b.Held, a, files)
			}
		}
		if err == nil {
			b.Change, err = rs.Acts.following(ctx, b.Held, e)
		}
		b.Change.Files = files
		b.Change.Also(enter)
		return err
	})
}

func (rs *Results) keep(
	ctx context.Context, actor directory.Account, h ledger.Held, g Given,
) (dossier.Attachment, error) {
	if g.Draft != nil {
		check := func(*workpool.Turn) error { return g.Draft.CheckFilled() }
		if err := rs.Acts.Blobs.Heavy.DoLarge(ctx, check); err != nil {
			return dossier.Attachment{}, err
		}
		signed, err := rs.Issuer.Sign(ctx, actor, result.CaseOf(h), *g.Draft, g.PIN)
		if err != nil {
			return dossier.Attachment{}, err
		}
		file := blob.Upload{Name: g.Draft.FileName(), Body: bytes.NewReader(signed)}
		return sealUpload(ctx, rs.Acts.Blobs, file, "", MaxResult)
	}
	return sealResult(ctx, rs.Acts.Blobs, *g.File)
}

// sealResult stores a result that comes as a file, unless it has unfilled fields. A sweep removes what it refuses.
func sealResult(ctx context.Context, blobs *blob.Store, u blob.Upload) (dossier.Attachment, error) {
	f, err := sealUpload(ctx, blobs, u, "", MaxResult)
	if err != nil || f.MediaType != blob.PDF && f.MediaType != blob.DOCX {
		return f, err
	}
	open := func() (io.ReadCloser, error) { return blobs.Open(ctx, f.Blob, f.Key) }
	return f, blobs.Heavy.Read(ctx, f.Size, open, func(_ *workpool.Turn, b []byte) error { return result.CheckFilled(b) })
}
