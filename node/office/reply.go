package office

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/directory"
	"motcua/node/casework/slip"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
	"motcua/node/store/quota"
	"motcua/replication"
)

// An applicant replies at any portal. What he hands in is a draft until he sends it; then it is signed there and goes
// to the office that answers for the dossier, as a submission does.

// StartReply begins the reply to what the applicant is asked for, and returns its draft's id. There is one draft for
// each question, and another after each refusal.
func (dr *Drafts) StartReply(ctx context.Context, c env.Citizen, code string) (string, error) {
	v, err := dr.Portal.MyDossier(ctx, c, code)
	if err != nil {
		return "", err
	}
	if v.Ask.ID.IsZero() {
		return "", directory.Errorf("reply", directory.Conflict,
			"the office asks for nothing, or has its reply already")
	}
	id, sent, err := dr.currentAttempt(c, v.Chain, v.Ask.ID, replyDraft(v.Ask.ID))
	if err != nil || sent {
		return id, err
	}
	d := ledger.Draft{
		Version: 1, Code: v.Alias, Procedure: v.Procedure.Code, ProcVersion: v.Procedure.Version,
		Office: string(v.Office.Code), Answers: v.Answers, Case: v.Terms.Chosen(),
		Reply: &ledger.ReplyTo{
			Chain: v.Chain, Ask: v.Ask.ID, Code: cmp.Or(v.Code, v.Alias), Wants: v.Ask.Wants,
			Until: v.Ask.Until.Time().Unix(), Before: v.Answers,
		},
	}
	if v.LacksForm() {
		d.Answers, d.Reply.Before = v.Excerpt, v.Excerpt
		d.Reply.Excerpt = true
	}
	if v.Filer != nil {
		d.For = &ledger.Whom{Subject: v.Applicant, Filer: *v.Filer}
	}
	if err := quota.Draft(ctx, id); err != nil {
		return "", err
	}
	return id, dr.Store.Update(ctx, func(t *store.Tx) error {
		if _, _, err := ledger.GetDraft(t, c, id); err == nil || directory.CodeOf(err) == directory.Newer {
			return err // it is begun already, and must not be replaced
		}
		return dr.putDraft(t, c, id, d)
	})
}

func replyDraft(ask digest.Digest) string { return ask.String()[:32] }

// currentAttempt returns the draft of a reply, and whether it was sent. A draft is sent only once, so a refused one
// gets a successor. Ask is zero for a correction; first is the id of the first draft.
func (dr *Drafts) currentAttempt(c env.Citizen, chain, ask digest.Digest, first string) (string, bool, error) {
	last, next := "", first
	for {
		_, _, sent, err := dr.Submitted(c, next)
		if err != nil {
			return "", false, err
		}
		if !sent {
			break
		}
		last, next = next, replyDraft(digest.Of([]byte(next)))
	}
	if last == "" {
		return first, false, nil
	}

	replies, err := dr.repliesSent(c, chain)
	replies = slices.DeleteFunc(replies, func(r ledger.SentReply) bool { return r.Withdraw || r.Ask != ask })
	if len(replies) > 0 && replies[len(replies)-1].Refused {
		return next, false, err
	}
	return last, true, err
}

// ReplyStands tells whether an applicant has sent a reply from this portal that the office has not refused.
func (dr *Drafts) ReplyStands(c env.Citizen, chain, ask digest.Digest) (bool, error) {
	_, sent, err := dr.currentAttempt(c, chain, ask, replyDraft(ask))
	return sent, err
}

// submitReply sends the reply that a draft holds and returns the code of its dossier.
func (dr *Drafts) submitReply(
	ctx context.Context, c env.Citizen, id string, d ledger.Draft, token string,
) (string, error) {
	r := dossier.Reply{
		Version: 1, Chain: d.Reply.Chain, Ask: d.Reply.Ask, Portal: string(dr.Code), At: dr.Now().UnixMilli(),
		Edition: dr.Directory.Number(),
		Account: c.ID, Agent: c.Agent.Signature(), Attachments: titled(d.Reply.Wants, d.Papers), Note: d.Reply.Note,
	}
	if string(d.Answers) != string(d.Reply.Before) {
		r.Answers, r.Excerpt = d.Answers, d.Reply.Excerpt
	}
	if d.Reply.Corrects() {
		r.Revision = &dossier.Revision{Before: digest.Of(d.Reply.Before), Removed: d.Reply.Removed}
	}
	if len(r.Answers)+len(r.Attachments)+len(r.Note)+len(d.Reply.Removed) == 0 {
		return "", directory.Errorf("reply", directory.Invalid, "nothing has been supplied yet")
	}
	return dr.sendReply(ctx, r, d.Office, token, replied+d.Reply.Code, func(t *store.Tx) error {
		if err := sameDraft(t, c, id, d); err != nil {
			return err
		}
		return ledger.DropDraft(t, id, d)
	})
}

// Withdraw ends a dossier or submission at its applicant's wish, as soon as its office has heard of it.
func (dr *Drafts) Withdraw(ctx context.Context, c env.Citizen, code, reason, token string) error {
	token = ledger.ActToken("withdraw", token)
	_, err := dr.Ledger.OnlyOnce(token, func() (string, error) {
		v, err := dr.Portal.MyDossier(ctx, c, code)
		if err != nil {
			return "", err
		}
		if v.Chain.IsZero() {
			return "", directory.Errorf("withdraw", directory.NoLeader,
				"office %s cannot be reached now; try again later, or ask at its desk", v.Office.Code)
		}
		sent, err := dr.repliesSent(c, v.Chain)
		if err != nil {
			return "", err
		}
		waits := slices.ContainsFunc(sent, func(s ledger.SentReply) bool { return s.Withdraw && !s.Settled })
		if !v.Withdrawable() || waits {
			return "", directory.Errorf("withdraw", directory.Conflict,
				"the dossier cannot be withdrawn now, or is being withdrawn already")
		}
		r := dossier.Reply{
			Version: 1, Chain: v.Chain, Portal: string(dr.Code), At: dr.Now().UnixMilli(),
			Edition: dr.Directory.Number(), Account: c.ID, Agent: c.Agent.Signature(),
			Note: env.Visible(reason), Withdraw: true,
		}
		return dr.sendReply(ctx, r, string(v.Office.Code), token, "done", nil)
	})
	return err
}

// sendReply signs a reply and brings it to the office that answers for the dossier, which may be this one.
func (dr *Drafts) sendReply(
	ctx context.Context, r dossier.Reply, to, token, answer string, extra func(*store.Tx) error,
) (string, error) {
	if err := dr.Clock.Vouch(time.UnixMilli(r.At)); err != nil {
		return "", err
	}
	proof, err := dr.guard.ProveDeed(ctx, deedOf(r), to)
	if err != nil {
		return "", err
	}
	r.Proof = proof
	signed, err := dossier.SignReply(dr.Key(), r)
	if err != nil {
		return "", err
	}
	ch, err := dr.replyTo(ctx, signed, r, to)
	if err != nil {
		return "", plainly(err)
	}
	if !r.Withdraw {
		quota.Record(ctx, r.Chain, signed.ID())
	}
	ch.Token, ch.Answer = token, answer
	follow := ch.Extra
	ch.Extra = extra
	ch.Also(follow)
	return dr.Post.Commit(ctx, ch)
}

func deedOf(r dossier.Reply) vouched.Deed {
	return vouched.Deed{Account: r.Account, Portal: r.Portal, Chain: r.Chain, At: r.At}
}

// replyTo is what a reply does here: the parcel to another office, or its effect.
func (dr *Drafts) replyTo(
	ctx context.Context, signed signed.Record, r dossier.Reply, to string,
) (ledger.Change, error) {
	if to == string(dr.Code) {
		return dr.takeReply(ctx, to, message.Reply{Reply: signed})
	}
	if err := quota.Parcel(ctx, r.Chain, signed.ID(), r.Attachments); err != nil {
		return ledger.Change{}, err
	}
	out, err := dr.replyParcel(ctx, signed, r, to)
	return ledger.Change{
		Chain: r.Chain, Files: r.Attachments, Sends: []ledger.Outgoing{out},
		Extra: func(t *store.Tx) error { return ledger.KeepReply(t, r.Chain, signed) },
	}, err
}

func (dr *Drafts) replyParcel(
	ctx context.Context, signed signed.Record, r dossier.Reply, to string,
) (ledger.Outgoing, error) {
	out, err := dr.Post.Pack(ctx, to, r.Chain, message.KindReply, message.Reply{Reply: signed}, r.Attachments)
	out.Key = signed.ID()
	return out, err
}

// plainly is the rule behind a refusal of what was done here, for the person who did it.
func plainly(err error) error {
	if u, ok := errors.AsType[*message.Unwelcome](err); ok && u.Rule != nil {
		return u.Rule
	}
	return err
}

// takeReply takes in what an applicant has replied. One that has been taken changes nothing more.
func (dr *Drafts) takeReply(ctx context.Context, from string, b message.Reply) (ledger.Change, error) {
	v, err := dossier.VerifyReply(b.Reply, dr.KeyOf)
	switch {
	case err != nil:
		return ledger.Change{}, message.UnlessLater("the reply does not verify", err)
	case v.Portal != from:
		return ledger.Change{}, message.Refuse("the reply is of another portal", nil)
	}
	h, err := dr.Ledger.LoadOpen("take reply", v.Chain)
	if directory.CodeOf(err) == directory.NotFound && dr.Now().Sub(env.Millis(v.At)) < parcelLife {
		return ledger.Change{},
			errors.New("no such dossier here yet: a small parcel overtakes the large one of its submission")
	}
	if directory.CodeOf(err) == directory.NotFound {
		return ledger.Change{}, dr.Arrivals.notHere()
	}
	rule, forbidden := errors.AsType[*dossier.Rule](err)
	switch {
	case forbidden: // a submission to another office
		return ledger.Change{}, &message.Unwelcome{Why: replication.Unwelcome, Note: rule.Error(), Rule: rule}
	case err != nil:
		return ledger.Change{}, err
	case slices.ContainsFunc(h.Chain, func(e dossier.Signed) bool { return replyIn(e) == b.Reply.ID() }):
		return ledger.Change{Chain: v.Chain}, nil
	case !h.State.Holds(string(dr.Code)):
		return ledger.Change{}, dr.Arrivals.heldBy(h.State.Answers())
	}
	if err := dr.isApplicant(ctx, v.Account, &h); err != nil {
		return ledger.Change{}, err
	}
	if err := dr.guard.CheckDeed(ctx, deedOf(v), v.Proof, h); errors.Is(err, directory.ErrVoucher) {
		return ledger.Change{}, message.Refuse("the directory has not confirmed the applicant's sign-in", nil)
	} else if err != nil {
		return ledger.Change{}, err
	}
	if from != string(dr.Code) && from != h.State.Submission.Portal &&
		!dr.Asker.Admit(replication.Name(from), v.Account) {
		return ledger.Change{}, directory.Errorf("take reply", directory.Exhausted,
			"office %s speaks for more than %d people within an hour", from, peer.MaxAskedFor)
	}
	var e dossier.Event
	if v.Withdraw {
		e, err = dossier.Withdraw(h.State, h.Plan, dr.System(), "", &b.Reply)
	} else if v.Revision != nil {
		e, err = dossier.Revise(h.State, b.Reply, dr.System())
	} else {
		e, err = dr.Acts.complete(h, b.Reply, dr.System(), leftOpen(h.State, b.Reply))
	}
	if rule, ok := errors.AsType[*dossier.Rule](err); ok { // the office has moved on since
		return ledger.Change{}, &message.Unwelcome{Why: replication.Unwelcome, Note: rule.Error(), Rule: rule}
	}
	if err != nil {
		return ledger.Change{}, err
	}

	batch := &ledger.Batch{Held: h}
	if err := dr.Acts.Add(ctx, batch, e); err != nil {
		return ledger.Change{}, err
	}
	if err := dr.Acts.priceAgain(ctx, batch, dr.System(), h.State); err != nil {
		return ledger.Change{}, err
	}

	if lackedDocument(&batch.Held) { // the parcel that takes the files further is packed before the commit
		err = ledger.StoreFiles(ctx, v.Attachments)
	}
	if err == nil {
		err = dr.Acts.followSupplement(ctx, batch, h.State)
	}
	if err != nil {
		dr.Post.drop(batch.Change.Sends)
		return ledger.Change{}, err
	}

	batch.Change.Files = slices.Concat(v.Attachments, ledger.Attachments(h.Begun))
	return batch.Change, nil
}

// replyIn is the ID of the reply in an event, zero for none.
func replyIn(e dossier.Signed) digest.Digest {
	if r, ok := dossier.ReplyOf(e); ok {
		return r.ID()
	}
	return digest.Digest{}
}

// isApplicant refuses a reply of somebody else. An account that was merged into his is his: then the directory tells,
// where this node has not heard.
func (dr *Drafts) isApplicant(ctx context.Context, id directory.AccountID, h *ledger.Held) error {
	of := h.State.Submission.Applicant.Account
	if id != "" && (id == of || id == slip.Holder(h.Chain, &h.State)) {
		return nil
	}
	a, err := dr.Accounts.Account(ctx, id)
	switch {
	case err == nil && of != "" && a.Is(of):
		return nil
	case err != nil && directory.CodeOf(err) != directory.NotFound:
		return err // not now
	}
	return message.Refuse("the reply is of somebody else than the applicant", nil)
}

// repliesSent lists what an applicant has sent from here about a dossier, the last one last.
func (dr *Drafts) repliesSent(c env.Citizen, chain digest.Digest) (out []ledger.SentReply, err error) {
	err = dr.Store.View(func(t *store.Tx) error {
		all, err := ledger.RepliesOf(t, chain)
		for _, r := range all {
			v, errRead := dossier.ReadReply(r)
			if errRead != nil || !c.Is(v.Account) {
				err = errors.Join(err, errRead)
				continue
			}
			p, ok, errSent := ledger.LastSent(t, message.KindReply, r.ID())
			err = errors.Join(err, ledger.UnlessDamaged(errSent))
			out = append(out, ledger.SentReply{
				At: env.Millis(v.At), Ask: v.Ask, Withdraw: v.Withdraw, Settled: ok && !p.Waits(),
				Refused: ok && p.Outcome == replication.Refused,
			})
		}
		return err
	})
	return out, err
}

// LostReply is the last thing that an applicant has sent from here about a dossier, if its office did not take it;
// false otherwise.
func (dr *Drafts) LostReply(c env.Citizen, chain digest.Digest) (ledger.SentReply, bool, error) {
	sent, err := dr.repliesSent(c, chain)
	if err != nil || len(sent) == 0 || !sent[len(sent)-1].Refused {
		return ledger.SentReply{}, false, err
	}
	return sent[len(sent)-1], true, nil
}

// replyAnew packs the reply that a parcel carries anew.
func (dr *Drafts) replyAnew(ctx context.Context, w store.Waiting) (ledger.Outgoing, error) {
	signed, r, err := dr.replyOf(w)
	if err != nil {
		return ledger.Outgoing{}, err
	}
	return dr.replyParcel(ctx, signed, r, dr.Post.nowTo(ctx, w))
}

// replyOf is the reply that a parcel carries.
func (dr *Drafts) replyOf(w store.Waiting) (stored signed.Record, v dossier.Reply, err error) {
	var found *signed.Record
	err = dr.Store.View(func(t *store.Tx) error {
		all, err := ledger.RepliesOf(t, w.About)
		for _, r := range all {
			id, ok, errGet := t.Get(ledger.SentName(message.KindReply, r.ID()))
			if err = errors.Join(err, errGet); ok && string(id) == string(w.ID[:]) {
				found = &r
			}
		}
		return err
	})
	if err == nil && found == nil {
		err = directory.Errorf("send again", directory.NotFound,
			"parcel %s carries no reply that is known here", w.ID.Short())
	}
	if err != nil {
		return stored, v, err
	}
	v, err = dossier.ReadReply(*found)
	return *found, v, err
}
