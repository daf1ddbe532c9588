package office

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/act"
	"motcua/node/content"
	"motcua/node/dossier"
	"motcua/node/internal/casework/incharge"
	"motcua/node/ledger"
	"motcua/node/store"
	"motcua/replication"
)

// takeReport takes note of a child chain that has ended, or has news before its end.
func (ar *Arrivals) takeReport(
	ctx context.Context, from string, b content.Report, files []replication.File,
) (ledger.Change, error) {
	kid, child, err := ar.Ledger.VerifyChain(b.Child)
	if err != nil {
		return ledger.Change{}, err
	}
	if child.Office != from && child.Keeper != from || !child.IsChild {
		return ledger.Change{}, content.Refuse("the report is another office's", nil)
	}
	if !child.Ended() && !b.Interim {
		return ledger.Change{}, content.Refuse("the report does not answer the request: its chain has not ended", nil)
	}
	below, _, err := ar.Ledger.VerifyBelow(child, b.Chains)
	if err != nil {
		return ledger.Change{}, err
	}
	h, err := ar.loadAsker(ctx, child)
	if err != nil {
		return ledger.Change{}, err
	}
	h.Brought = append([][]dossier.Signed{kid}, below...)
	asked, _ := ledger.ChildOf(h.State, child.Chain)
	sentOnAtOnce := h.State.IsChild || h.State.Keeper != "" || len(child.Scans) > 0 || asked.Lapsed
	if sentOnAtOnce {
		if err := ar.storeFiles(ctx, ledger.Attachments(h.Brought...), files); err != nil {
			return ledger.Change{}, err
		}
	}
	noted := &ledger.Batch{Held: h}
	err = ar.note(ctx, noted, child)
	c := noted.Change
	if rule, ok := errors.AsType[*dossier.Rule](err); ok {
		return c, ar.refuseReport(h, kid, rule)
	}
	c.Chain, c.Files = h.State.Chain, ledger.Attachments(h.Brought...)
	c.Also(func(t *store.Tx) error {
		return errors.Join(ar.Ledger.PutCopies(t, h.Brought),
			ar.Looks.Put(t, child.Root, b.Looks, writers(h.Brought)...))
	})
	return c, err
}

func (ar *Arrivals) refuseReport(h ledger.Held, kid []dossier.Signed, why *dossier.Rule) error {
	u := &content.Unwelcome{Why: replication.Unwelcome, Note: "the report does not answer the request: " + why.Error()}
	if asked, _ := ledger.ChildOf(h.State, kid[0].Event.Chain); asked.Noted { // a second end: both are kept
		u.Evidence = func(t *store.Tx) error { return ar.Ledger.PutCopy(t, kid) }
	}
	return u
}

// writers are the offices that have written in some chains.
func writers(chains [][]dossier.Signed) (out []string) {
	for _, e := range slices.Concat(chains...) {
		if !slices.Contains(out, e.Event.Office) {
			out = append(out, e.Event.Office)
		}
	}
	return out
}

// loadAsker loads the chain that has asked for a child. It starts the clock if the child has overtaken the receipt.
func (ar *Arrivals) loadAsker(ctx context.Context, child dossier.State) (ledger.Held, error) {
	h, err := ar.Ledger.Load("take report", child.Asker)
	if directory.CodeOf(err) == directory.NotFound {
		return h, ar.notHere()
	}
	asked, ok := ledger.ChildOf(h.State, child.Chain)
	switch {
	case err != nil:
		return h, err
	case !ok:
		return h, ar.Ledger.RefuseUnasked("this office has not asked for it")
	case child.Origin != asked.To:
		return h, content.Refuse("the report does not answer the request: another office was asked", nil)
	case asked.TakenBack():
		return h, content.Refuse("the request was taken back, because it had not arrived", nil)
	case !h.State.OnItsWay():
		return h, nil
	}
	if err := ar.startClock(ctx, child.Root, child.Begun/1000); err != nil {
		return h, err
	}
	return ar.Ledger.Load("take report", child.Asker)
}

// noteHere takes note of a child whose asker is at this office too, as one of them was handed over to it.
func (ar *Arrivals) noteHere(ctx context.Context, c *ledger.Change, child ledger.Held) error {
	ar.Regainer.AwaitChain(ctx, child.State.Asker)
	h, err := ar.loadAsker(ctx, child.State)
	if err != nil {
		return err
	}
	b := &ledger.Batch{Held: *cmp.Or(child.Asker, &h)}
	b.Brought = append([][]dossier.Signed{child.Chain}, child.Brought...)
	err = ar.note(ctx, b, child.State)
	c.Beside(b.Change)
	c.Asker = &b.Held
	return err
}

// note adds what a child, whose chain is the first of b.Brought, changes on the chain that asked for it.
func (ar *Arrivals) note(ctx context.Context, b *ledger.Batch, child dossier.State) error {
	s := b.State
	asked, _ := ledger.ChildOf(s, child.Chain)
	reported := asked.Noted && !asked.Lapsed && (asked.Head == child.End || !child.Ended())
	here := string(ar.Code)
	wrote := s.Office == here && s.Successor == ""
	switch holds := s.Holds(here) || s.Keeper == here && reported; {
	case reported && !amended(b.Brought[0], asked):
		if wrote && s.IsChild && len(b.Brought) > 1 { // it may have been passed up
			return ar.passUp(ctx, b)
		}
		return nil
	case !holds && !s.Ended():
		return ar.heldBy(s.Answers())
	case s.Ended() && s.IsChild && wrote && ar.HasClosed() && reported:
		return ar.passUp(ctx, b)
	case !holds && s.Keeper != "" && reported:
		return &content.Unwelcome{Why: replication.HandedOver, Note: s.Keeper}
	case s.Ended() && (!holds || ar.HasClosed() || !asked.Noted):
		return nil // nobody writes on this chain any more, or waits for the answer
	}
	err := ar.noteProgress(ctx, b, child)
	if err == nil && !reported && incharge.WorksOn(b.Root, child) {
		err = ar.noteInCharge(ctx, b, child)
	}
	if err == nil && child.Ended() && !asked.Lapsed {
		err = ar.noteEnd(ctx, b, child, reported)
	}
	if err != nil {
		ar.Post.drop(b.Change.Sends)
		b.Change = ledger.Change{}
	}
	return err
}

func (ar *Arrivals) noteProgress(ctx context.Context, b *ledger.Batch, child dossier.State) error {
	resume, err := ar.Ledger.Resume(b.Plan.Procedure)
	if err != nil {
		return err
	}
	e, news, err := dossier.NoteProgress(b.State, child, b.Plan, ar.System(), resume)
	if !news {
		return err
	}
	return ar.Acts.Add(ctx, b, e)
}

// noteInCharge records the apology and the scans of the office in charge.
func (ar *Arrivals) noteInCharge(ctx context.Context, b *ledger.Batch, child dossier.State) error {
	for _, theirs := range b.Brought[0] {
		e, noted, err := dossier.NoteInCharge(b.State, child, b.Plan, ar.System(), theirs)
		if noted {
			err = ar.Acts.Add(ctx, b, e)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// noteEnd takes note of a child's report, or of what it has amended since.
func (ar *Arrivals) noteEnd(ctx context.Context, b *ledger.Batch, child dossier.State, reported bool) (err error) {
	var e dossier.Event
	if reported {
		e, err = dossier.NoteAmendment(b.State, child, ar.System())
	} else {
		e, err = dossier.Note(b.State, child, b.Plan, ar.System())
	}
	if err != nil {
		return err
	}
	return ar.Acts.Add(ctx, b, e)
}

// amended tells whether a child whose report was noted has amended a result since its asker last took note.
func amended(kid []dossier.Signed, asked dossier.Child) bool {
	known := cmp.Or(asked.Amendment, asked.Head)
	i := slices.IndexFunc(kid, func(e dossier.Signed) bool { return e.ID() == known }) // -1: it was overtaken
	amends := func(e dossier.Signed) bool { return e.Event.Kind != act.Progressed }
	return i >= 0 && slices.ContainsFunc(kid[i+1:], amends)
}

// passUp sends on what came from below a child, without an event. Nobody writes on a chain that has ended at an
// office which has closed, but a recall from below it must reach the desk that hands the result out.
func (ar *Arrivals) passUp(ctx context.Context, b *ledger.Batch) error {
	_, asker, err := ar.Ledger.ChainHere(b.State.Asker)
	if err != nil {
		return err
	}
	to := directory.OfficeCode(ar.Routes.HeirFor(asker.Answers(), b.Root.Submission, b.Root.Answers()))
	if to == ar.Code {
		return ar.noteHere(ctx, &b.Change, b.Held)
	}
	out, err := ar.Post.reportParcel(ctx, b.Held, string(to))
	b.Change.Sends = []ledger.Outgoing{out}
	return err
}
