package query

import (
	"context"
	"errors"
	"io"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/account/apikey"
	"motcua/node/casework/attachment"
	"motcua/node/casework/notify"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/letter"
	"motcua/node/dossier/localterms"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/status"
	"motcua/node/dossier/terms"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/message"
	"motcua/replication"
)

// Desk shows staff one dossier with its papers and letters, and records each look.
type Desk struct {
	*env.Env
	Ledger     *ledger.Ledger
	Looks      *ledger.Looks
	Sendings   *Sendings
	Sheets     *Sheets
	Signatures attachment.Signatures
	Mender     interface {
		Mark(context.Context, []overview.File) error
		OpenWhole(context.Context, dossier.Attachment) (io.ReadCloser, error)
	}
	Notifier interface {
		ToldOf(*store.Tx, digest.Digest, dossier.Applicant) ([]notify.ToldView, error)
	}
	Rights interface {
		ActOn(directory.Account, ...directory.Work) dossier.Act
		NameRules([]dossier.Action, ...directory.Work) []dossier.Action
		RequireSight(op string, a directory.Account, procedure string, version uint32) error
	}
}

// keptFor is the office at which a chain ended that this one keeps, zero where that is itself.
func (dk *Desk) keptFor(s dossier.State) (r overview.Ref) {
	if s.Office == string(dk.Code) {
		return r
	}
	return dk.Ref(s.Office, directory.DateOf(env.Millis(s.At)))
}

// ownAt is the freshness of what this office answers for.
func ownAt(now time.Time) Freshness { return Freshness{AsOf: now, Fresh: true, Source: FromHolder} }

// Submission shows a submission that waits at this office's desk, by its code, with what may be done.
func (dk *Desk) Submission(ctx context.Context, actor directory.Account, code string) (Dossier, error) {
	if err := dk.RequireStaff("submission", actor); err != nil {
		return Dossier{}, err
	}
	w, err := dk.Ledger.LoadUndecided("submission", code)
	if err != nil {
		return Dossier{}, err
	}
	if err := dk.Rights.RequireSight("submission", actor, w.Procedure, w.ProcVersion); err != nil {
		return Dossier{}, err
	}
	if w.Office != string(dk.Code) && !ledger.Wrote(w.Chain, string(dk.Code)) {
		return Dossier{}, directory.Errorf("submission", directory.Denied, "the submission is for another office")
	}
	if err := dk.Looks.Record(ctx, w.Record.ID(), actor, dk.Looks.AtDesk(ledger.LookIntake)); err != nil {
		return Dossier{}, err
	}
	s := overview.OfSubmission(w.Record.ID(), w.Submission)
	if len(w.Chain) > 0 {
		d, err := dk.Ledger.ReadTree("submission", w.Record.ID())
		if err != nil {
			return Dossier{}, err
		}
		s = dk.Sheets.sheetOf(d)
		s.Office, s.Holder = overview.RefTo(w.State.Answers()), overview.RefTo(w.State.Answers())
	}
	v := dk.Sheets.View(s)
	v.Alias, v.Letters = w.Exact, letter.All(w.Chain, nil)
	v.Lang = w.Submission.Lang
	v.Freshness = ownAt(dk.Now())
	err = dk.Store.View(func(t *store.Tx) (err error) {
		v.Told, err = dk.Notifier.ToldOf(t, v.Chain, dossier.Contact(v.Applicant, v.Filer.Or(v.Intake)))
		return err
	})
	if err != nil {
		return v, err
	}
	pl, err := dk.Routes.PlanNow(w.Submission)
	work := account.Accepting(pl.Procedure)
	if err != nil {
		work = directory.Work{Kind: directory.StepAccept}
	}
	state := w.State
	if state.Length == 0 { // as it is once it is entered, which the first act does
		state = dossier.State{Length: 1, Office: string(dk.Code), Status: dossier.StatusSubmitted}
	}
	v.Allowed = dk.named(actor, dossier.Allowed(state, pl, dk.Rights.ActOn(actor, work)), work)
	dk.allowRectifying(&v, actor, state, v.Procedure)
	if err != nil {
		dk.cannotAccept(&v)
		return v, dk.markLost(ctx, &v)
	}
	hasDate := w.ProcVersion != localterms.Unentered && (w.ForAnother() == "" || w.InCharge != "")
	if due, x, err := dk.Due(dk.Now(), pl.Procedure.Limit); err == nil && hasDate {
		v.Due, v.Explanation = overview.SecondsOf(due), x // if it is accepted now
	}
	return v, dk.markLost(ctx, &v)
}

// Dossier shows a chain of this office's desk: a root chain, or a child chain with the root's copy around it.
func (dk *Desk) Dossier(ctx context.Context, actor directory.Account, chain digest.Digest) (Dossier, error) {
	var v Dossier
	if err := dk.RequireStaff("dossier", actor); err != nil {
		return v, err
	}
	row, err := dk.Ledger.PartRow("dossier", chain)
	if err != nil {
		return v, err
	}
	if row.Kind == store.RowSubmission {
		return dk.Submission(ctx, actor, ledger.LineCode(row))
	}
	if err := dk.Rights.RequireSight("dossier", actor, row.Procedure, row.ProcVersion); err != nil {
		return v, err
	}
	root := chain
	if row.Kind == store.RowChild {
		root = row.Parent
	}
	if err := dk.Looks.Record(ctx, root, actor, dk.Looks.AtDesk(ledger.LookWork)); err != nil {
		return v, err
	}
	d, err := dk.Ledger.ReadTree("dossier", root)
	if err != nil {
		return v, err
	}
	v = dk.Sheets.View(dk.Sheets.sheetOf(d))
	v.Papers = append(v.Papers, SafeNames(overview.Files(d.MemoFiles()))...)
	v.Lang = d.Root.Submission.Lang
	dk.addOwnParts(&v, d)
	for _, e := range d.Entries() {
		file := SafeNames(overview.Files([]dossier.Attachment{e.File}))
		if err := dk.Mender.Mark(ctx, file); err != nil {
			return v, err
		}
		v.Entries = append(v.Entries, Entry{e.Step, e.Register, e.Number, e.Volume, e.Day, e.Reference(), file[0]})
	}
	if row.Kind == store.RowChild {
		err = dk.turnToChild(&v, d, row, actor)
	} else {
		err = dk.addRoot(&v, d, row, actor)
	}
	dk.deliverScans(ctx, &v, d)
	return v, errors.Join(err, dk.addWaiting(&v, actor), dk.markLost(ctx, &v))
}

// addRoot adds what the desk sees of a root chain.
func (dk *Desk) addRoot(v *Dossier, d ledger.Tree, row store.Row, actor directory.Account) (err error) {
	if d.Root, err = dk.Ledger.WithKeeper(d.Root); err != nil {
		return err
	}
	v.Allowed = dk.allowed(actor, d.Root, d.Plan)
	dk.allowAmending(v, actor, d.Root, d.Plan)
	dk.allowRectifying(v, actor, d.Root, d.Plan.Procedure)
	dk.allowEnding(v, actor, d.Root, d.Plan)
	forbidEmptyReturn(v, d)
	if !v.Terms.HasCases {
		v.dropAction(action.CaseCorrected)
	}
	v.Fees = terms.OfDossier(d.Plan, d.Root).Fees
	dk.stepAtHand(v, d.Root, d.Plan)
	dk.addLiaison(v, actor, d.Root, d.Plan)
	v.Letters = letter.All(d.Chain, d.Kids)
	v.OriginalsAt = dossier.OriginalsAt(&d.Root)
	v.Freshness = Freshness{AsOf: changed(row, dk.Now()), Source: FromCopy}
	if row.Root == string(dk.Code) {
		v.Freshness = ownAt(dk.Now())
	}
	if d.Root.Successor == row.Root || d.Root.Ended() && d.Root.Office != row.Root { // it was handed over
		v.Office = dk.Ref(row.Root, dk.Today())
	}
	if d.Root.Ended() && row.Root == string(dk.Code) {
		v.EndedAt = dk.keptFor(d.Root)
	}
	return dk.Store.View(func(t *store.Tx) error {
		for _, c := range d.Root.Children {
			v.Children = append(v.Children, dk.child(t, c, d.Kids[c.ID]))
		}
		told, err := dk.Notifier.ToldOf(t, d.Root.Chain, dossier.Contact(v.Applicant, v.Filer.Or(v.Intake)))
		v.Told = told
		return errors.Join(err, countForks(t, v, d.Root))
	})
}

// countForks counts the contradictions in all the chains of a dossier.
func countForks(t *store.Tx, v *Dossier, root dossier.State) error {
	chains := []digest.Digest{root.Chain}
	for _, c := range root.Children {
		chains = append(chains, c.ID)
	}
	for _, chain := range chains {
		forks, err := t.Forks(chain, ledger.MaxLooks)
		if err != nil {
			return err
		}
		v.Forks += len(forks)
	}
	return nil
}

// child shows a request to another office: when it was asked, and when that office's receipt says it arrived.
func (dk *Desk) child(t *store.Tx, c dossier.Child, kid []dossier.Signed) Child {
	v := Child{
		Chain: c.ID, Office: dk.Ref(c.To, directory.DateOf(env.Millis(c.At))), Status: dossier.StatusRequested,
		Asked: env.Millis(c.At), Due: time.Unix(c.Due, 0),
	}
	if s, err := dossier.Replay(kid); err == nil {
		v.Status = s.Status
	}
	if c.TakenBack() {
		v.Status = dossier.StatusStopped
	}
	out, sent, err := ledger.LastSent(t, message.KindRequest, c.ID)
	if err != nil {
		dk.Log.Error("a request is shown without its receipt", "chain", c.ID.Short(), "err", err)
	}
	if sent && out.Outcome == replication.Delivered {
		v.Acked = time.Unix(out.Settled, 0)
	}
	return v
}

// turnToChild turns the root's view into that of a child chain of this office.
func (dk *Desk) turnToChild(v *Dossier, d ledger.Tree, row store.Row, actor directory.Account) error {
	v.Chain, v.IsChild, v.Due = row.Chain, true, overview.Seconds(row.Due)
	v.Freshness = ownAt(dk.Now())
	asked, asker := d.Request(row.Chain)
	v.Asker, v.Parts = dk.Ref(asker.Answers(), dk.Today()), nil
	v.Duty = dossier.Duty{} // that of the root does not stop a request's clock

	summary := status.OfRequest(asked)
	var child dossier.State
	if kid, ok := d.Kids[row.Chain]; ok {
		var err error
		if child, err = dossier.Replay(kid); err != nil {
			return err
		}
		if child, err = dk.Ledger.WithKeeper(child); err != nil {
			return err
		}
		v.Results = slices.DeleteFunc(v.Results, func(f overview.File) bool {
			_, own := dossier.IssueOf(child.Issues, f.Blob)
			return own
		})
		v.Results = append(v.Results, SafeNames(overview.Results(d.MarkPrints(d.AsKnown(child.Issues))))...)
		v.putDecision(child)

		plan := d.Plan.Asked(child)
		summary = status.OfChain(&child, &plan)
		v.SentBack, v.Cause = summary.Phase == status.SentBack, child.Cause
		if summary.Phase.Replaced() {
			v.Reason = child.Reason
		}
		if child.Ended() && row.Holder == string(dk.Code) {
			v.EndedAt = dk.keptFor(child)
		}
	}
	v.Status, v.Exact = summary.Code, &summary

	if child.Length == 0 {
		works := account.Receiving(d.Plan.Procedure, asked.First)
		why, _ := receiveRule(asker, asked, dk.Rights.ActOn(actor, works...))
		v.Allowed = dk.named(actor, []dossier.Action{{Kind: action.Received, Why: why}}, works...)
	} else {
		pl := d.Plan.Asked(child)
		work := account.WorkAt(pl, child)
		v.Allowed = dk.named(actor, dossier.Allowed(child, pl, dk.Rights.ActOn(actor, work)), work)
		if !ledger.MayReturnMemo(dk.Env, pl, child) {
			v.dropAction(action.MemoReturned)
		}
		dk.allowAmending(v, actor, child, pl)
		dk.allowRectifying(v, actor, child, pl.Procedure)
		dk.stepAtHand(v, child, pl)
		dk.addLiaison(v, actor, child, pl)
		dk.addInCharge(v, actor, d, child)
	}
	return dk.Store.View(func(t *store.Tx) error {
		return countForks(t, v, d.Root)
	})
}

// stepAtHand fills in the step that a chain has come to, and where it is done.
func (dk *Desk) stepAtHand(v *Dossier, s dossier.State, pl dossier.Plan) {
	i, ok := pl.Next(s)
	if !ok || i >= len(v.Steps) {
		return
	}
	step := v.Steps[i]
	if string(step.Office.Code) != pl.Places[i] { // of a child that was handed over
		step.Office = dk.Ref(pl.Places[i], dk.Today())
	}
	v.Next = &step
	if pl.Places[i] != s.Office {
		v.Forward = step.Office
	}
}

// addWaiting adds the parcels about a chain that have not been acknowledged. A program is not shown them.
func (dk *Desk) addWaiting(v *Dossier, actor directory.Account) error {
	if actor.Kind == apikey.Kind {
		return nil
	}
	waiting, err := dk.Store.WaitingAbout(v.Chain)
	if err != nil {
		return err
	}
	return dk.Store.View(func(t *store.Tx) error {
		for _, w := range waiting {
			v.Sending = append(v.Sending, dk.Sendings.sending(t, w))
		}
		return nil
	})
}

// markLost marks the files whose bytes are on this node, and those that it has lost.
func (dk *Desk) markLost(ctx context.Context, v *Dossier) error {
	if err := dk.Store.View(v.readForgotten); err != nil {
		return err
	}
	return errors.Join(dk.Mender.Mark(ctx, v.Papers), dk.Mender.Mark(ctx, v.Results))
}

// SeesChain fails unless the officer may see dossiers of the procedure of a chain.
func (dk *Desk) SeesChain(op string, a directory.Account, chain digest.Digest) error {
	row, err := dk.Ledger.PartRow(op, chain)
	if err != nil {
		return err
	}
	return dk.Rights.RequireSight(op, a, row.Procedure, row.ProcVersion)
}
