package ledger

import (
	"slices"

	"motcua/node/dossier"
	"motcua/node/internal/casework/status"
	"motcua/node/internal/certification/certbook"
	"motcua/node/store"
)

// RowSummary says where the chain of a row stands. A view.Line adds what the books of certification say.
func RowSummary(r *store.Row) status.Summary {
	x, _ := extraOf(*r) // [RowBill] reports what cannot be read
	return status.FromRecord(recordOf(r, x))
}

func recordOf(r *store.Row, x Extra) status.Record {
	writer := r.Root
	if r.Kind == store.RowChild {
		writer = "" // its Holder is the office that was asked
	}
	return status.Record{
		Code: dossier.Status(r.Status), Office: writer, Holder: r.Holder, Due: r.Due,
		Unsigned: r.Unsigned, Withheld: r.Withheld, ChangedTo: x.ChangedTo, GoesOn: x.GoesOn, Exact: x.Summary,
	}
}

// putSummary makes a row tell a summary. It packs the extra of the row, and so comes after the row's Holder is set.
func putSummary(r *store.Row, x Extra, s status.Summary) {
	r.Status = string(s.Code)
	r.Due = s.Due

	x.ChangedTo = s.ChangedTo()
	x.GoesOn = s.Next.Note
	x.Summary = recordOf(r, x).Beyond(s)
	r.Extra = x.Pack()
}

// Summary says where the whole dossier stands, as far as this node holds it.
func (d Tree) Summary() status.Summary {
	return status.Of(&d.Root, &d.Plan).WithResults(&d.Root, &d.Plan, d.Issues())
}

// WithBooks adds to the summary of a root chain what this office's books of certification say.
func (l *Ledger) WithBooks(s *dossier.State, summary status.Summary) status.Summary {
	if l.Books == nil || !s.Served {
		return summary
	}
	return summary.WithBooks(l.Books.ProgressOf(s.Chain, s.Procedure).State, string(l.Code))
}

// progressIn is what the books say of a root chain; nothing unless it has ended at the counter.
func (l *Ledger) progressIn(t *store.Tx, s *dossier.State) (certbook.Progress, error) {
	if l.Books == nil || !s.Served {
		return certbook.Progress{}, nil
	}
	return l.Books.ProgressIn(t, s.Chain)
}

// summaryOf is [Tree.Summary] for a root chain that is about to be stored with the brought chains. It reads the chains
// below only where a result was corrected or recalled.
func (l *Ledger) summaryOf(s *dossier.State, pl *dossier.Plan, brought [][]dossier.Signed) status.Summary {
	summary := status.Of(s, pl)
	if !summary.Phase.StepsDone() || !hasAmendment(s) {
		return summary
	}

	tree := Tree{Root: *s, Plan: *pl}
	err := l.Store.View(func(t *store.Tx) (err error) {
		tree.Kids, err = Children(t, *s, brought...)
		return err
	})
	if err != nil {
		l.Log.Error("a dossier is listed without the results of other offices", "chain", s.Chain.Short(), "err", err)
	}
	return tree.Summary()
}

// hasAmendment tells whether a result was corrected or recalled, on a root chain or below it.
func hasAmendment(s *dossier.State) bool {
	below := func(c dossier.Child) bool { return !c.Amendment.IsZero() }
	own := func(is dossier.Issue) bool { return !is.Amended.IsZero() }
	return slices.ContainsFunc(s.Children, below) || slices.ContainsFunc(s.Issues, own)
}

// renewSummary corrects a row that release 0.5 has left as ready, although its results are recalled, unsigned or on
// their way to another desk.
func (l *Ledger) renewSummary(t *store.Tx, row *store.Row, s *dossier.State) (err error) {
	if row.Bucket != string(BucketReturn) || !hasAmendment(s) && !dossier.PaperTravels(s) {
		return nil
	}

	tree := Tree{Root: *s, Plan: l.planToCount(*s)}
	if tree.Kids, err = Children(t, *s); err != nil {
		return err
	}
	summary := tree.Summary()
	extra, err := extraOf(*row)
	if err != nil || summary == RowSummary(row) {
		return err
	}

	putSummary(row, extra, summary)
	return t.Rows().Put(*row)
}
