package office

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/correction/replacement"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/incharge"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
	"motcua/replication"
)

// AddScan adds a paper whose file is sealed already. Package attachment prepares it.
func (ac *Acts) AddScan(
	ctx context.Context, actor directory.Account, chain digest.Digest, in dossier.Scanned, token string,
) error {
	decide := func(h ledger.Held, a dossier.Act) (dossier.Event, error) {
		if why := ac.Desk.FeeClosed(action.Scanned, h.State); why != nil {
			return dossier.Event{}, why
		}
		if h.State.IsChild && incharge.WorksOn(h.Root, h.State) {
			return dossier.AddScanInCharge(h.Root, h.State, h.Plan, a, in)
		}
		return dossier.AddScan(h.State, h.Plan, a, in)
	}
	return ac.perform(ctx, actor, action.Scanned, chain, token, decide)
}

// Strike takes a scan out of the papers of a dossier.
func (ac *Acts) Strike(
	ctx context.Context, actor directory.Account, chain digest.Digest, in dossier.Struck, token string,
) error {
	decide := func(h ledger.Held, a dossier.Act) (dossier.Event, error) {
		if why := ac.Desk.FeeClosed(action.Struck, h.State); why != nil {
			return dossier.Event{}, why
		}
		return dossier.Strike(h.State, h.Plan, a, in)
	}
	return ac.perform(ctx, actor, action.Struck, chain, token, decide)
}

// followScan tells the offices that work on child chains of a message, or of papers that were just added or struck
// out. Those that have done their part hear of a correction too. The office in charge hears of the fee.
func (ps *Post) followScan(ctx context.Context, c *ledger.Change, root dossier.State, chain []dossier.Signed) error {
	k := chain[len(chain)-1].Event.Kind
	toAll := concernsAll(chain[len(chain)-1].Event)
	byOfficer := chain[len(chain)-1].Event.Actor.Account != ""
	counterApologised := k == action.Extended && byOfficer && root.Submission.ForAnother() != ""
	counterCharged := k.OfFee() && root.Submission.ForAnother() != ""
	always := k.OfPapers() || k.OfMessages() || k.Corrects() || toAll || counterApologised || counterCharged
	request, open := root.Open()
	whollyAway := open && !request.Parallel
	if !always && (k != action.Supplemented || whollyAway) {
		return nil
	}
	var kids [][]dossier.Signed
	if toAll && len(root.Children) > 0 {
		var err error
		if kids, err = chainsBelow(ps, root); err != nil {
			return err
		}
	}
	if k == action.Rectified && len(root.Children) > 0 {
		// A part may have been handed over to this office.
		c.Also(func(t *store.Tx) error { return replacement.MarkParts(t, root) })
	}
	for _, asked := range toTell(root, chain) {
		if err := ps.sendScan(ctx, c, asked, chain, kids); err != nil {
			return err
		}
	}
	return nil
}

// chainsBelow are the chains of a dossier's children that are here. They go with a correction: an office that has done
// its part learns from the root chain which of them have ended, and its evidence must have those ends.
// Brought are chains that are not stored yet.
func chainsBelow(ps *Post, s dossier.State, brought ...[]dossier.Signed) (kids [][]dossier.Signed, err error) {
	return lifecycle.View(ps.Store, func(t *store.Tx) ([][]dossier.Signed, error) {
		return ledger.Below(t, s, brought...)
	})
}

// concernsAll tells whether offices that have done their part hear of an event too.
func concernsAll(e dossier.Event) bool { return e.Kind == action.Rectified || dossier.AsksOriginal(e) }

// toTell are the requests of a chain whose offices are sent a root chain that has just grown.
func toTell(asker dossier.State, root []dossier.Signed) []dossier.Child {
	switch {
	case concernsAll(root[len(root)-1].Event):
		return slices.DeleteFunc(slices.Clone(asker.Children), dossier.Child.TakenBack)
	case asker.IsChild && asker.Ended():
		return nil
	}
	return dossier.Pending(asker)
}

func (ps *Post) sendScan(
	ctx context.Context, c *ledger.Change, asked dossier.Child, chain []dossier.Signed, kids [][]dossier.Signed,
) error {
	last := chain[len(chain)-1]
	root, err := dossier.Replay(chain)
	if err != nil {
		return err
	}
	to, files := ps.Routes.HeirFor(asked.To, root.Submission, root.Answers()), dossier.AttachmentsOf(last)
	if to == string(ps.Code) || asked.Noted && to != asked.To { // a successor may never get a part that has ended
		return nil
	}
	// Earlier scans may have come too late for the hand-over, and a root that works on has gained other files.
	if to != asked.To || asked.Noted || asked.Parallel || asked.Consults() || asked.Asker != last.Event.Chain ||
		len(kids) > 0 {
		files = ledger.Attachments(append([][]dossier.Signed{chain}, kids...)...)
	}
	out, err := ps.scansParcel(ctx, to, asked, chain, kids, files)
	if (to != asked.To || asked.Noted) && directory.CodeOf(err) == directory.NotFound {
		return nil // the successor has no node yet; the next scan brings this one along
	}
	if err == nil {
		c.Sends = append(c.Sends, out)
	}
	return err
}

func (ps *Post) scansParcel(
	ctx context.Context, to string, asked dossier.Child, chain []dossier.Signed, kids [][]dossier.Signed,
	files []dossier.Attachment,
) (ledger.Outgoing, error) {
	body := message.Request{Root: ledger.Records(chain), Child: asked.ID, Chains: recordsOf(kids)}
	out, err := ps.Pack(ctx, to, chain[0].Event.Chain, message.KindScans, body, files)
	out.Key = asked.ID
	return out, err
}

// scansAnew packs all papers for an office that was sent scans, since nobody knows which of them it still has.
func (ps *Post) scansAnew(ctx context.Context, to string, h ledger.Held) (ledger.Outgoing, error) {
	d, err := ps.Ledger.ReadTree("send again", h.State.Chain)
	if err != nil {
		return ledger.Outgoing{}, err
	}
	var kids [][]dossier.Signed
	if len(h.State.Corrections) > 0 || h.State.Submission.Delivery.Original {
		if kids, err = chainsBelow(ps, h.State); err != nil {
			return ledger.Outgoing{}, err
		}
	}
	files := ledger.Attachments(append([][]dossier.Signed{h.Chain}, kids...)...)
	for _, c := range slices.Backward(d.Requests()) {
		if !c.TakenBack() && ps.Routes.MayHold(to, c.To, d.Root.Code) {
			return ps.scansParcel(ctx, to, c, h.Chain, kids, files)
		}
	}
	return ledger.Outgoing{}, directory.Errorf("send again", directory.NotFound, "office %s was not asked", to)
}

// errOvertook makes a parcel come again later. A copy of a chain is stored only when all its files are here.
var errOvertook = errors.New("the request or an earlier scan of this dossier is still on its way here")

// takeScans brings the copy of a root chain up to date, for which this office was asked to work.
func (ar *Arrivals) takeScans(
	ctx context.Context, from string, b message.Request, brought []replication.File,
) (ledger.Change, error) {
	chain, root, err := ar.Ledger.VerifyChain(b.Root)
	if err != nil {
		return ledger.Change{}, err
	}
	asked, err := ar.scannedFor(from, chain, root, b.Child)
	if err == nil {
		err = ar.Store.View(func(t *store.Tx) error { _, err := t.Rows().Get(asked.ID); return err })
	}
	if errors.Is(err, store.ErrNotFound) {
		err = errOvertook
	}
	if err != nil {
		return ledger.Change{}, err
	}
	kids, _, err := ar.Ledger.VerifyBelow(root, b.Chains)
	if err != nil {
		return ledger.Change{}, err
	}
	c := ledger.Change{Chain: root.Chain, Extra: func(t *store.Tx) error {
		return errors.Join(ar.putRoot(t, chain, root), ar.Ledger.PutCopies(t, kids))
	}}
	if c.Files, err = ar.newFiles(ctx, chain, brought); err == nil {
		c.Files = append(c.Files, ledger.Attachments(kids...)...)
		err = ar.passScansOn(ctx, &c, asked.ID, chain, kids, brought)
	}
	if err == nil {
		err = ar.followCase(ctx, &c, chain, root, asked)
	}
	return c, err
}

// putRoot brings the copy of a root chain up to date, and the rows of its dossier if they follow from it.
func (ar *Arrivals) putRoot(t *store.Tx, chain []dossier.Signed, root dossier.State) error {
	if len(root.Corrections) == 0 && !root.Submission.Delivery.Original {
		return ar.Ledger.PutCopy(t, chain)
	}
	_, before, err := ledger.ReadChain(t, root.Chain)
	if err := cmp.Or(ledger.UnlessNotFound(err), ar.Ledger.PutCopy(t, chain)); err != nil {
		return err
	}
	if len(root.Corrections) > len(before.Corrections) {
		if err := replacement.MarkParts(t, root); err != nil {
			return err
		}
	}
	return ar.Ledger.Relist(t, root.Chain)
}

// scannedFor is the request that scans are sent for, if their sender has made it of this office.
func (ar *Arrivals) scannedFor(
	from string, chain []dossier.Signed, root dossier.State, child digest.Digest,
) (dossier.Child, error) {
	asked, asker, err := ar.Ledger.RequestHere(root, child)
	if err != nil {
		return asked, err // a nested request may still come, also from the root's office, which can have a part too
	}
	byAsker := ledger.Wrote(chain, from) || asker.Office == from ||
		ar.Routes.HeirFor(asker.Office, root.Submission, root.Answers()) == from
	forUs := asked.To == string(ar.Code) || ar.Taker.TookOver()
	if !byAsker || !forUs {
		err = message.Refuse("the scans are of another office or for another office", nil)
	}
	return asked, err
}

// passScansOn sends scans to the offices that this office's child chain has asked in its turn.
func (ar *Arrivals) passScansOn(
	ctx context.Context, c *ledger.Change, child digest.Digest, root []dossier.Signed, kids [][]dossier.Signed,
	brought []replication.File,
) error {
	_, own, err := ar.Ledger.ChainHere(child)
	if err != nil || !own.Holds(string(ar.Code)) {
		return ledger.UnlessNotFound(err)
	}
	err = ar.storeFiles(ctx, c.Files, brought)
	for _, asked := range toTell(own, root) {
		if err == nil {
			err = ar.Post.sendScan(ctx, c, asked, root, kids)
		}
	}
	return err
}

// newFiles are the files of the events that the copy of a chain lacks. Each must be here or in the parcel.
func (ar *Arrivals) newFiles(
	ctx context.Context, chain []dossier.Signed, brought []replication.File,
) ([]dossier.Attachment, error) {
	known, _, err := ar.Ledger.ChainHere(chain[0].Event.Chain)
	if err != nil {
		return nil, err
	}
	files := ledger.Attachments(chain[min(len(known), len(chain)):])
	for _, a := range files {
		held, err := ar.Blobs.Has(ctx, a.Blob)
		if err != nil {
			return nil, err
		}
		if !held && !slices.ContainsFunc(brought, func(f replication.File) bool { return f.Digest == a.Blob }) {
			return nil, errOvertook
		}
	}
	return files, nil
}
