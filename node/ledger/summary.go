package ledger

import (
	"context"
	"errors"
	"maps"
	"slices"

	"motcua/crypto/digest"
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
	return status.Of(status.Facts{
		Root: &d.Root, Plan: &d.Plan, Results: d.Issues(), Books: d.books.State.Phase(), Office: d.here,
	})
}

// WithBooks adds to the summary of a root chain what this office's books of certification say.
func (l *Ledger) WithBooks(s *dossier.State, summary status.Summary) status.Summary {
	if l.Books == nil || !s.Served {
		return summary
	}
	return summary.WithBooks(l.Books.ProgressOf(s.Chain, s.Procedure).State.Phase(), string(l.Code))
}

// progressIn is what the books say of a root chain; nothing unless it has ended at the counter.
func (l *Ledger) progressIn(t *store.Tx, s *dossier.State) (certbook.Progress, error) {
	if l.Books == nil || !s.Served {
		return certbook.Progress{}, nil
	}
	return l.Books.ProgressIn(t.Inherited(""), s.Chain)
}

// summaryOf is [Tree.Summary] for a root chain that is about to be stored with the brought chains.
func (l *Ledger) summaryOf(s *dossier.State, pl *dossier.Plan, brought [][]dossier.Signed) status.Summary {
	summary := status.OfChain(s, pl)
	if !summary.Phase.StepsDone() {
		return summary
	}

	err := l.Store.View(func(t *store.Tx) error {
		tree, amended, err := l.treeOfResults(t, s, pl, brought...)
		if amended {
			summary = tree.Summary()
		}
		return err
	})
	if err != nil {
		l.Log.Error("a dossier is listed without the results of other offices", "chain", s.Chain.Short(), "err", err)
	}
	return summary
}

// treeOfResults reads as much of a tree as [Tree.Summary] needs, and tells whether a result may be corrected or
// recalled. After a loss of data, the chains may lack that: see [Recalled].
func (l *Ledger) treeOfResults(
	t *store.Tx, s *dossier.State, pl *dossier.Plan, brought ...[]dossier.Signed,
) (tree Tree, amended bool, err error) {
	tree = Tree{Root: *s, Plan: *pl}
	tree.Kids, err = Children(t, *s, brought...)
	loss, _ := LastLoss(t) // the self-audit reports what cannot be read
	if err != nil || loss == 0 {
		return tree, tree.hasAmendment(), err
	}

	stored, _, err := ReadChain(t, s.Chain)
	chains := slices.Concat(slices.Collect(maps.Values(tree.Kids)), brought, [][]dossier.Signed{stored})
	recalled, errRecalled := RecalledIn(t, l.Premises, s.Code, chains...)
	tree.Recalled = recalled
	return tree, len(recalled) > 0 || tree.hasAmendment(), errors.Join(UnlessNotFound(err), errRecalled)
}

// hasAmendment tells whether a chain of the tree has corrected or recalled a result, also before its report.
func (d Tree) hasAmendment() bool {
	amends := func(e dossier.Signed) bool { return e.Event.Kind.Amends() }
	for _, kid := range d.Kids {
		if slices.ContainsFunc(kid, amends) {
			return true
		}
	}

	below := func(c dossier.Child) bool { return !c.Amendment.IsZero() }
	own := func(is dossier.Issue) bool { return !is.Amended.IsZero() }
	return slices.ContainsFunc(d.Root.Children, below) || slices.ContainsFunc(d.Root.Issues, own)
}

// RecountReady is for when recalls have come back after a loss of data: what they concern is not ready to return.
func (l *Ledger) RecountReady(ctx context.Context) error {
	rows, err := l.Store.LiveRows(string(BucketReturn))

	var roots []digest.Digest
	for _, r := range rows {
		roots = append(roots, r.Chain)
	}
	return UnlessDamaged(errors.Join(err, l.recountAll(ctx, roots)))
}

// renewSummary corrects a row that release 0.5 or a loss of data has left as ready, although its results are recalled,
// unsigned or on their way to another desk.
func (l *Ledger) renewSummary(t *store.Tx, row *store.Row, s *dossier.State) error {
	if row.Bucket != string(BucketReturn) {
		return nil
	}

	tree, amended, err := l.treeOfResults(t, s, new(l.planToCount(*s)))
	if err != nil || !amended && !dossier.PaperTravels(s) {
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
