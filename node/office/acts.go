package office

import (
	"context"
	"errors"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/act"
	"motcua/node/blob"
	"motcua/node/dossier"
	"motcua/node/internal/casework/centrecopy"
	"motcua/node/internal/casework/papermark"
	"motcua/node/internal/casework/registry"
	"motcua/node/internal/casework/replacement"
	"motcua/node/internal/casework/warned"
	"motcua/node/internal/certification/certify"
	"motcua/node/ledger"
	"motcua/node/notify"
	"motcua/node/people"
	"motcua/node/premises"
	"motcua/node/store"
	"motcua/node/team"
	"motcua/node/till"
)

// Acts are what staff do with dossiers.
type Acts struct {
	*premises.Premises
	Arrivals *Arrivals
	Ledger   *ledger.Ledger
	Post     *Post
	Asker    Releases
	Auditor  interface {
		CodeFor(ctx context.Context, c *ledger.Change, name digest.Digest, submission string) (string, error)
	}
	Desk interface {
		FeeClosed(act.Kind, dossier.State) *dossier.Rule
	}
	Notifier interface {
		Notices(dossier.State, dossier.State, dossier.Plan, dossier.Event) []store.Notice
	}
	Rights interface {
		ActOn(directory.Account, ...directory.Work) dossier.Act
		NameWhoMay(error, act.Kind, ...directory.Work) error
		RequireSight(op string, a directory.Account, procedure string, version uint32) error
	}
	Till interface {
		Drawer() *till.Drawer
	}
	Books interface {
		Serve(ctx context.Context, actor directory.Account, chain digest.Digest, note, token string) error
	}

	team     *team.Team
	contacts *notify.Notifier
	copies   *centrecopy.Service
	entries  *certify.Books // follow the bills of their dossiers
}

// Every act below takes the actor, who must have a role here, and a token of the form it came from: the same token has
// no second effect and gets the same answer. A *dossier.Rule is returned where the law of the dossier forbids the act.

// perform is the shape of every act on a chain of this office.
func (ac *Acts) perform(ctx context.Context, actor directory.Account, k act.Kind, chain digest.Digest, token string,
	decide func(ledger.Held, dossier.Act) (dossier.Event, []dossier.Attachment, error)) error {
	return Batches{ac}.Do(ctx, actor, k, chain, token, func(b *ledger.Batch, a dossier.Act) error {
		e, files, err := decide(b.Held, a)
		if err == nil {
			b.Change, err = ac.following(ctx, b.Held, e)
		}
		b.Change.Files = files
		return err
	})
}

// loadFor loads a chain for a member of staff who may look at it.
func (ac *Acts) loadFor(actor directory.Account, op string, chain digest.Digest) (ledger.Held, error) {
	if err := ac.RequireStaff(op, actor); err != nil {
		return ledger.Held{}, err
	}
	h, err := ac.Ledger.LoadOpen(op, chain)
	if err != nil {
		return h, err
	}
	return h, ac.Rights.RequireSight(op, actor, h.State.Procedure, h.State.ProcVersion)
}

// append signs an event and stores it with everything that follows from it.
func (ac *Acts) append(
	ctx context.Context, h ledger.Held, e dossier.Event, files []dossier.Attachment, token string,
) error {
	c, err := ac.following(ctx, h, e)
	if err != nil {
		return err
	}
	c.Token, c.Answer, c.Files = token, "done", files
	_, err = ac.Post.Commit(ctx, c)
	return err
}

// following signs an event and returns all that follows from it.
func (ac *Acts) following(ctx context.Context, h ledger.Held, e dossier.Event) (ledger.Change, error) {
	if err := reportable(ctx, ac.Asker, h, e.Kind); err != nil {
		return ledger.Change{}, err
	}
	e, err := papermark.Mark(ctx, ac.Blobs, &h.State, e)
	if err != nil {
		return ledger.Change{}, err
	}

	signed, next, err := ac.Ledger.Sign(h.State, e)
	if err != nil {
		return ledger.Change{}, err
	}
	c := ledger.Change{Chain: next.Chain, Events: append(slices.Clip(h.Begun), signed), State: &next}
	recordWarnings, err := warned.FollowEvent(ctx, ac.Ledger, e.Kind, next)
	if err != nil {
		return ledger.Change{}, err
	}
	if len(h.Begun) == 0 {
		c.Expect = h.State.Head
	}
	chain := append(h.Chain[:len(h.Chain):len(h.Chain)], signed)
	if next.IsChild {
		err = ac.followChild(ctx, &c, h, next, chain)
	} else {
		err = ac.followRoot(ctx, &c, h, next, chain)
	}
	if !next.IsChild && replacement.NotesOnlySignature(chain, h.Brought) {
		c.Notices = nil // the applicant has heard of that replacement
	}
	c.Also(recordWarnings)
	if err == nil {
		err = ac.Post.followTakeBack(ctx, &c, next, e)
	}
	if err == nil {
		err = ac.Post.followLateOpinion(ctx, &c, chain, h.Brought)
	}
	if err == nil && next.Keeper != "" {
		err = ac.Post.followKept(ctx, &c, next, chain, h.Brought)
	}
	if err == nil && c.Rows[0].Kind == store.RowSubmission {
		c.Rows[0].Extra = h.Row.Extra // which tells it from another of the same code
		if e.Kind.OfMessages() {      // a submission waits by this time, and a question must not cost it its turn
			c.Rows[0].Updated = h.Row.Updated
		}
	}
	return c, err
}

// followRoot adds row, track and parcels of a root chain that has grown.
func (ac *Acts) followRoot(
	ctx context.Context, c *ledger.Change, h ledger.Held, next dossier.State, chain []dossier.Signed,
) error {
	before, pl := h.State, h.Plan
	row, track := ac.Ledger.Listing(next, pl, append(slices.Clip(h.Brought), chain))
	c.Rows = append(c.Rows, row)
	c.Tracks = append(c.Tracks, track)
	if next.Served { // its entries may be made or signed between here and the commit
		c.Also(func(t *store.Tx) error { return ac.Ledger.Recount(t, row.Chain) })
	}

	registry.Follow(c, before, next, pl)
	c.Also(ac.contacts.Remember(next))
	c.Notices = ac.Notifier.Notices(before, next, pl, chain[len(chain)-1].Event)
	if err := ac.Post.followScan(ctx, c, next, chain); err != nil {
		return err
	}
	if err := ac.Post.followRequest(ctx, c, next, chain); err != nil {
		return err
	}
	out, err := ac.Post.statusChange(ctx, before, next, pl, chain)
	c.Sends = append(c.Sends, out...)
	return err
}

// followChild adds row, request and report of a child chain that has grown.
func (ac *Acts) followChild(
	ctx context.Context, c *ledger.Change, h ledger.Held, next dossier.State, chain []dossier.Signed,
) error {
	_, root, err := ac.Ledger.ChainHere(next.Root)
	if err != nil {
		return err
	}
	asked, asker, err := ac.Ledger.RequestHere(root, next.Chain)
	if err != nil {
		return err
	}
	if asker, err = ac.Ledger.WithKeeper(asker); err != nil {
		return err
	}
	if root, err = ac.Ledger.WithKeeper(root); err != nil {
		return err
	}
	c.Rows = append(c.Rows, ac.Ledger.ChildRow(root, asked, next, h.Plan))
	registry.Follow(c, h.State, next, h.Plan)
	if err := ac.Post.followRequest(ctx, c, next, chain); err != nil {
		return err
	}
	news := h.Plan.HasNews(h.State, next, chain[len(chain)-1].Event.Kind)
	to := ac.Routes.AddresseeOf(asker, root)
	h.State, h.Chain = next, chain
	switch {
	case !news:
		return nil
	case asker.Holds(string(ac.Code)), asker.Keeper == string(ac.Code):
		return ac.Arrivals.noteHere(ctx, c, h)
	case next.Ended() && next.Head != next.End && to == string(ac.Code):
		return nil // a result is amended, and only a copy of the asker has outlived its office
	}
	out, err := ac.Post.reportParcel(ctx, h, to)
	c.Sends = append(c.Sends, out)
	return err
}

// Record does an act for which a person gives one text and no more: see [dossier.Record].
func (ac *Acts) Record(ctx context.Context, actor directory.Account, k act.Kind, chain digest.Digest,
	text, token string) error {
	if k == act.Served { // a certification gets its number in the same commit
		return ac.Books.Serve(ctx, actor, chain, premises.Visible(text), token)
	}
	decide := func(h ledger.Held, a dossier.Act) (dossier.Event, []dossier.Attachment, error) {
		e, err := dossier.Record(k, h.State, h.Plan, a, premises.Visible(text))
		return e, nil, err
	}
	err := ac.perform(ctx, actor, k, chain, token, decide)
	if err != nil && k == act.Reported && ac.reportedByNode(actor, chain) {
		return nil
	}
	return err
}

// reportedByNode tells whether this node has reported a chain by itself, and the actor may see that chain.
func (ac *Acts) reportedByNode(actor directory.Account, chain digest.Digest) bool {
	h, err := ac.loadFor(actor, "report", chain)
	return err == nil && slices.ContainsFunc(h.Chain, func(e dossier.Signed) bool {
		return e.Event.Kind == act.Reported && e.Event.Actor.Role == dossier.SystemRole
	})
}

// FinishStep ends the check step at hand, on a root or child chain.
func (ac *Acts) FinishStep(
	ctx context.Context, actor directory.Account, chain digest.Digest, note, token string,
) error {
	return ac.Record(ctx, actor, act.StepDone, chain, note, token)
}

// Forward asks the office of the step at hand for it, and the offices of the steps that run in parallel to it. The
// requests are in the outbox when it returns.
func (ac *Acts) Forward(ctx context.Context, actor directory.Account, chain digest.Digest, note, token string) error {
	return Batches{ac}.Do(ctx, actor, act.Requested, chain, token, func(b *ledger.Batch, a dossier.Act) error {
		return ac.forward(ctx, b, a, note)
	})
}

func (ac *Acts) forward(ctx context.Context, b *ledger.Batch, a dossier.Act, note string) error {
	for asked := 0; ; asked++ {
		due, err := ac.childDue(b.Held, a.At)
		if err != nil {
			return err
		}
		e, err := dossier.Forward(b.State, b.Plan, a, premises.Visible(note), due)
		if _, refused := errors.AsType[*dossier.Rule](err); refused && asked > 0 {
			return nil // no other office can be asked yet
		}
		if err == nil {
			err = ac.Add(ctx, b, e)
		}
		if err != nil {
			return err
		}
	}
}

// childDue is when the answer to a request is expected: its steps' budget from now on, within the root's due date.
func (ac *Acts) childDue(h ledger.Held, at int64) (int64, error) {
	i, ok := h.Plan.Next(h.State)
	if !ok {
		return h.State.Due, nil
	}
	budget := h.Plan.Time(i, h.Plan.Reach(h.State, i))
	if budget == 0 {
		return h.State.Due, nil
	}
	days, err := ac.Days()
	if err != nil {
		return 0, err
	}
	return min(h.State.Due, days.AddTime(time.UnixMilli(at), budget).Unix()), nil
}

// Receive takes a request of another office in hand: the first event of its child chain.
func (ac *Acts) Receive(ctx context.Context, actor directory.Account, child digest.Digest, token string) error {
	token = ledger.ActToken(act.Of(act.Received).Name, token)
	_, err := ac.Ledger.OnlyOnce(token, func() (string, error) { return "", ac.receive(ctx, actor, child, token) })
	return err
}

func (ac *Acts) receive(ctx context.Context, actor directory.Account, child digest.Digest, token string) error {
	if err := ac.RequireStaff("receive", actor); err != nil {
		return err
	}
	var root dossier.State
	err := ac.Store.View(func(t *store.Tx) error {
		row, err := t.Rows().Get(child)
		if err != nil {
			return err
		}
		_, root, err = ledger.ReadChain(t, row.Parent)
		return err
	})
	if err != nil {
		return premises.AsNotFound("receive", err)
	}
	pl, err := ac.Routes.PlanOf(root)
	if err != nil {
		return err
	}
	if err := ac.Rights.RequireSight("receive", actor, root.Procedure, root.ProcVersion); err != nil {
		return err
	}
	asked, asker, err := ac.Ledger.RequestHere(root, child)
	if err != nil {
		return premises.AsNotFound("receive", err)
	}
	works := people.Receiving(pl.Procedure, asked.First)
	e, err := dossier.Receive(asker, child, ac.Rights.ActOn(actor, works...))
	if err != nil {
		return ac.Rights.NameWhoMay(err, act.Received, works...)
	}
	return ac.append(ctx, ledger.Held{Plan: pl}, e, nil, token)
}

// MaxResult bounds the file of a result, in bytes.
const MaxResult = 50 << 20

// Decide ends the decide step at hand. The result (nil for none) is sealed and kept before the event is signed; a
// crash in between leaves a file that a sweep removes.
func (ac *Acts) Decide(
	ctx context.Context, actor directory.Account, chain digest.Digest, outcome dossier.Outcome, reason string,
	result *blob.Upload, token string,
) error {
	return ac.perform(ctx, actor, act.Decided, chain,
		token, func(h ledger.Held, a dossier.Act) (dossier.Event, []dossier.Attachment, error) {
			d := dossier.Decision{Outcome: outcome, Reason: premises.Visible(reason)}
			if result != nil {
				// Whatever forbids the act for want of a role or step does so before a file is stored.
				if why := reasonAgainst(dossier.Allowed(h.State, h.Plan, a), act.Decided); why != nil {
					return dossier.Event{}, nil, why
				}
				// So does a fault of the reason: the file is still unread when the form is shown again.
				_, err := dossier.Decide(h.State, h.Plan, a, d)
				if rule, ok := errors.AsType[*dossier.Rule](err); ok && rule.Code == dossier.RuleReason {
					return dossier.Event{}, nil, err
				}
				f, err := sealResult(ctx, ac.Blobs, *result)
				if err != nil {
					return dossier.Event{}, nil, err
				}
				d.Results = []dossier.Attachment{f}
			}
			e, err := dossier.Decide(h.State, h.Plan, a, d)
			return e, d.Results, err
		})
}

func reasonAgainst(as []dossier.Action, k act.Kind) error {
	for _, a := range as {
		if a.Kind == k && a.Why != nil {
			return a.Why
		}
	}
	return nil
}

// sealUpload stores a file from a person as a sealed one.
func sealUpload(
	ctx context.Context, blobs *blob.Store, u blob.Upload, requirement string, limit int64,
) (dossier.Attachment, error) {
	f, err := blobs.PutPaper(ctx, u.Body, limit)
	if err != nil {
		return dossier.Attachment{}, err
	}
	f.Name, f.Requirement = premises.FileName(u.Name, f.MediaType), requirement
	return f, nil
}

// Report sends a child chain whose steps are done back to its asker. If the node has done that by itself, Report
// does nothing, and the note is not kept.
func (ac *Acts) Report(ctx context.Context, actor directory.Account, chain digest.Digest, note, token string) error {
	return ac.Record(ctx, actor, act.Reported, chain, note, token)
}

// Return hands the result to the applicant, by "desk", "post" or "electronic". The fee must be settled.
func (ac *Acts) Return(ctx context.Context, actor directory.Account, chain digest.Digest, method, token string) error {
	return ac.ReturnUnpaid(ctx, actor, chain, method, "", token)
}

// ReturnUnpaid is Return for a reason though the fee may not be settled.
func (ac *Acts) ReturnUnpaid(
	ctx context.Context, actor directory.Account, chain digest.Digest, method, reason, token string,
) error {
	return ac.perform(ctx, actor, act.Returned, chain,
		token, func(h ledger.Held, a dossier.Act) (dossier.Event, []dossier.Attachment, error) {
			e, err := dossier.Return(h.State, h.Plan, a, method, premises.Visible(reason))
			if err == nil {
				err = ac.Routes.CheckDelivery(h.State, dossier.Delivery{Method: method})
			}
			if err == nil {
				err = ledger.CheckReturn(ac.Ledger, chain)
			}
			return e, nil, err
		})
}
