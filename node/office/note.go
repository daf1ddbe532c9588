package office

import (
	"cmp"
	"context"
	"errors"
	"slices"

	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/incharge"
	"motcua/node/store"
	"motcua/node/store/custody"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/replication"
)

// takeReport takes note of a child chain that has ended, or has news before its end.
func (ar *Arrivals) takeReport(
	ctx context.Context, from string, report message.Report, files []replication.File,
) (ledger.Change, error) {
	chains, child, err := ar.verifyReport(from, report)
	if err != nil {
		return ledger.Change{}, err
	}
	if err := custody.ConfirmHanded(ctx, ar.asker, from, child.Office, child.Chain); err != nil {
		return ledger.Change{}, err
	}

	asker, err := ar.loadAsker(ctx, child)
	if err != nil {
		return ledger.Change{}, err
	}
	asker.Brought = chains

	request, _ := ledger.ChildOf(asker.State, child.Chain)
	sentOnAtOnce := asker.State.IsChild || asker.State.Keeper != "" || len(child.Scans) > 0 || request.Lapsed
	if sentOnAtOnce || child.MemoReturned { // the parcel that takes the files further is packed before the commit
		if err := ar.storeFiles(ctx, ledger.Attachments(chains...), files); err != nil {
			return ledger.Change{}, err
		}
	}

	batch := &ledger.Batch{Held: asker}
	err = ar.note(ctx, batch, child)
	change := batch.Change
	if rule, ok := errors.AsType[*dossier.Rule](err); ok {
		return change, ar.refuseReport(asker, chains[0], rule)
	}

	change.Chain = asker.State.Chain
	change.Files = ledger.Attachments(chains...)
	change.Also(func(tx *store.Tx) error {
		return errors.Join(
			ar.Ledger.PutCopies(tx, chains),
			ar.Ledger.Relist(tx, child.Root), // a report may change the results without an event of the root
			ar.Looks.Put(tx, child.Root, report.Looks, writers(chains)...),
		)
	})
	return change, err
}

// verifyReport returns the chains of a report, the child's own first, and the state of the child.
func (ar *Arrivals) verifyReport(from string, report message.Report) ([][]dossier.Signed, dossier.State, error) {
	chain, child, err := ar.Ledger.VerifyChain(report.Child)
	if err != nil {
		return nil, child, err
	}

	isSenders := child.Office == from || child.Keeper == from
	if !isSenders || !child.IsChild {
		return nil, child, message.Refuse("the report is another office's", nil)
	}
	if !child.Ended() && !report.Interim {
		return nil, child, message.Refuse("the report does not answer the request: its chain has not ended", nil)
	}

	below, _, err := ar.Ledger.VerifyBelow(child, report.Chains)
	return append([][]dossier.Signed{chain}, below...), child, err
}

// refuseReport words why a report is not taken. A second ending of a child that has reported is kept as evidence.
func (ar *Arrivals) refuseReport(asker ledger.Held, chain []dossier.Signed, why *dossier.Rule) error {
	refusal := &message.Unwelcome{
		Why:  replication.Unwelcome,
		Note: "the report does not answer the request: " + why.Error(),
	}
	if request, _ := ledger.ChildOf(asker.State, chain[0].Event.Chain); request.Noted {
		refusal.Evidence = func(tx *store.Tx) error { return ar.Ledger.PutCopy(tx, chain) }
	}
	return refusal
}

// writers are the offices that have written in some chains.
func writers(chains [][]dossier.Signed) (offices []string) {
	for _, signed := range slices.Concat(chains...) {
		if !slices.Contains(offices, signed.Event.Office) {
			offices = append(offices, signed.Event.Office)
		}
	}
	return offices
}

// loadAsker loads the chain that has asked for a child. It starts the clock if the child has overtaken the receipt.
func (ar *Arrivals) loadAsker(ctx context.Context, child dossier.State) (ledger.Held, error) {
	asker, err := ar.Ledger.Load("take report", child.Asker)
	if directory.CodeOf(err) == directory.NotFound {
		return asker, ar.notHere()
	}
	if err != nil {
		return asker, err
	}

	request, found := ledger.ChildOf(asker.State, child.Chain)
	switch {
	case !found:
		return asker, ar.Ledger.RefuseUnasked("this office has not asked for it")
	case child.Origin != request.To:
		return asker, message.Refuse("the report does not answer the request: another office was asked", nil)
	case request.TakenBack():
		return asker, message.Refuse("the request was taken back, because it had not arrived", nil)
	case !asker.State.OnItsWay():
		return asker, nil
	}

	if err := ar.startClock(ctx, child.Root, child.Begun/1000); err != nil {
		return asker, err
	}
	return ar.Ledger.Load("take report", child.Asker)
}

// noteHere takes note of a child whose asker is at this office too, because one of the two was handed over to it.
func (ar *Arrivals) noteHere(ctx context.Context, change *ledger.Change, child ledger.Held) error {
	ar.Regainer.AwaitChain(ctx, child.State.Asker)
	asker, err := ar.loadAsker(ctx, child.State)
	if err != nil {
		return err
	}

	batch := &ledger.Batch{Held: *cmp.Or(child.Asker, &asker)}
	batch.Brought = append([][]dossier.Signed{child.Chain}, child.Brought...)
	err = ar.note(ctx, batch, child.State)

	change.Beside(batch.Change)
	change.Asker = &batch.Held
	return err
}

// note adds what a child changes on the chain that asked for it. The child's chain is the first of batch.Brought.
func (ar *Arrivals) note(ctx context.Context, batch *ledger.Batch, child dossier.State) error {
	here, asker := string(ar.Code), batch.State
	request, _ := ledger.ChildOf(asker, child.Chain)

	reported := request.Noted && !request.Lapsed && (request.Head == child.End || !child.Ended())
	holds := asker.Holds(here) || asker.Keeper == here && reported
	isOwnChild := asker.IsChild && asker.Office == here && asker.Successor == ""

	switch {
	case reported && !amended(batch.Brought[0], request):
		if isOwnChild && len(batch.Brought) > 1 { // the news may come from further below
			return ar.passUp(ctx, batch)
		}
		return nil
	case !holds && !asker.Ended():
		return ar.heldBy(asker.Answers())
	case asker.Ended() && isOwnChild && ar.HasClosed() && reported:
		return ar.passUp(ctx, batch)
	case !holds && asker.Keeper != "" && reported:
		return &message.Unwelcome{Why: replication.HandedOver, Note: asker.Keeper}
	case asker.Ended() && (!holds || ar.HasClosed() || !request.Noted):
		return nil // nobody writes on this chain any more, or waits for the answer
	}

	err := ar.noteProgress(ctx, batch, child)
	if err == nil && !reported && incharge.WorksOn(batch.Root, child) {
		err = ar.noteInCharge(ctx, batch, child)
	}
	if err == nil && child.Ended() && !request.Lapsed {
		err = ar.noteEnd(ctx, batch, child, reported)
	}

	if err != nil {
		ar.Post.drop(batch.Change.Sends)
		batch.Change = ledger.Change{}
	}
	return err
}

// noteProgress records how far a child has come, and the time in which its clock stood.
func (ar *Arrivals) noteProgress(ctx context.Context, batch *ledger.Batch, child dossier.State) error {
	resume, err := ar.Ledger.Resume(batch.Plan.Procedure)
	if err != nil {
		return err
	}

	event, news, err := dossier.NoteProgress(batch.State, child, batch.Plan, ar.System(), resume)
	if !news {
		return err
	}
	return ar.Acts.Add(ctx, batch, event)
}

// noteInCharge records the apology and the scans of the office in charge.
func (ar *Arrivals) noteInCharge(ctx context.Context, batch *ledger.Batch, child dossier.State) error {
	for _, theirs := range batch.Brought[0] {
		event, noted, err := dossier.NoteInCharge(batch.State, child, batch.Plan, ar.System(), theirs)
		if noted {
			err = ar.Acts.Add(ctx, batch, event)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// noteEnd takes note of a child's report, or of what it has amended since.
func (ar *Arrivals) noteEnd(ctx context.Context, batch *ledger.Batch, child dossier.State, reported bool) error {
	var event dossier.Event
	var err error
	if reported {
		event, err = dossier.NoteAmendment(batch.State, child, ar.System())
	} else {
		event, err = dossier.Note(batch.State, child, batch.Plan, ar.System())
	}
	if err != nil {
		return err
	}

	if err := ar.Acts.Add(ctx, batch, event); err != nil || reported || !child.MemoReturned {
		return err
	}
	return ar.Acts.followReturnedMemo(ctx, batch, child)
}

// amended tells whether a child whose report was noted has amended a result since its asker last took note.
func amended(chain []dossier.Signed, request dossier.Child) bool {
	lastNoted := cmp.Or(request.Amendment, request.Head)
	at := slices.IndexFunc(chain, func(signed dossier.Signed) bool { return signed.ID() == lastNoted })
	if at < 0 {
		return false // a later report has overtaken this one
	}

	amends := func(signed dossier.Signed) bool { return signed.Event.Kind != action.Progressed }
	return slices.ContainsFunc(chain[at+1:], amends)
}

// passUp sends on what came from below a child, without an event. Nobody writes on a chain that has ended at an
// office which has closed, but a recall from below it must reach the desk that hands the result out.
func (ar *Arrivals) passUp(ctx context.Context, batch *ledger.Batch) error {
	_, asker, err := ar.Ledger.ChainHere(batch.State.Asker)
	if err != nil {
		return err
	}

	to := directory.OfficeCode(ar.Routes.HeirFor(asker.Answers(), batch.Root.Submission, batch.Root.Answers()))
	if to == ar.Code {
		return ar.noteHere(ctx, &batch.Change, batch.Held)
	}

	parcel, err := ar.Post.reportParcel(ctx, batch.Held, string(to))
	batch.Change.Sends = []ledger.Outgoing{parcel}
	return err
}
