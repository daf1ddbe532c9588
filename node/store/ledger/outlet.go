package ledger

import (
	"context"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/overview"
	"motcua/node/dossier/terms"
	"motcua/node/store"
	"motcua/node/store/env"
)

// The purposes of the looks that RecordCopies records.
const (
	LookEvents = "events"  // sent to a program
	LookExport = "export_" // written to a database; the purpose of its tables follows
)

// Involvement is a dossier with this office's part in it. Events and tables for programs are made from it.
type Involvement struct {
	// Tree has no looks, and of its plan only the places and the procedure, which is zero if the edition lacks it.
	// A submission without a chain has a Root all the same.
	Tree
	// Since is the first event of the root chain that concerns this office: 0 for its own dossier, else the request
	// or hand-over to it. It is -1 where the node only served as the applicant's portal.
	Since int
}

// ReadInvolvement reads a dossier or submission by its id. It returns store.ErrNotFound for that of a child chain.
func (l *Ledger) ReadInvolvement(t *store.Tx, id digest.Digest) (d Involvement, err error) {
	d.Chain, d.Root, err = ReadChain(t, id)
	switch {
	case errors.Is(err, store.ErrNotFound):
		d.Root, err = BeforeChain(t, id)
	case d.Root.IsChild:
		err = store.ErrNotFound
	case err == nil:
		err = l.readBelowRoot(t, &d.Tree)
	}
	if err != nil {
		return d, err
	}
	d.Plan.Procedure, _ = l.Catalogue.Procedure(d.Root.Procedure, d.Root.ProcVersion)
	d.Plan.Procedure = terms.Adjust(d.Plan.Procedure, d.Root.Submission.Filer, d.Root.Case)
	if !l.isOrSucceeds(d.Root.Submission.Office) {
		d.Since = slices.IndexFunc(d.Chain, func(e dossier.Signed) bool {
			return l.isOrSucceeds(e.Event.Office) || l.isOrSucceeds(dossier.SentTo(e.Event)) ||
				l.askedBelow(d.Tree, dossier.ChildNamed(e.Event))
		})
	}
	if d.Since < 0 {
		// An ended dossier stays with a successor after an undo, and no event says so.
		if row, _ := t.Rows().Get(id); l.AnswersFor(row) {
			d.Since = 0
		}
	}

	d.Plan.Places = l.placesOf(&d.Root)
	return d, nil
}

// placesOf are the offices of the steps, which a summary needs once a dossier has written to others or asked them.
// They are nil before that, and where this node's edition cannot place the steps.
func (l *Ledger) placesOf(root *dossier.State) []string {
	if len(root.Referrals)+len(root.Children) == 0 {
		return nil
	}

	plan, err := l.Routes.PlanOf(*root)
	if err != nil {
		return nil
	}
	return plan.Places
}

// askedBelow tells whether a child, or a chain below it, has asked this office.
func (l *Ledger) askedBelow(d Tree, child digest.Digest) bool {
	kid, _ := dossier.Replay(d.Kids[child]) // zero where it is not here
	return slices.ContainsFunc(dossier.Requests(kid, d.Kids), func(c dossier.Child) bool {
		return l.isOrSucceeds(c.To)
	})
}

// RequirePart returns store.ErrNotFound for a dossier that this node holds only as the applicant's portal.
func (l *Ledger) RequirePart(t *store.Tx, r store.Row) error {
	if here := string(l.Code); r.Root == here || r.Holder == here || r.Kind == store.RowChild || r.Bucket != "" {
		return nil
	}
	if asked, err := RequestsUnder(t, r); err != nil || len(asked) > 0 {
		return err
	}
	d, err := l.ReadInvolvement(t, r.Chain)
	if err == nil && d.Since < 0 {
		return store.ErrNotFound
	}
	return err
}

// RequestsUnder are the rows of what this office was asked to do for the dossier of a root row.
func RequestsUnder(t *store.Tx, root store.Row) ([]store.Row, error) {
	rows, err := t.Rows().ByTerm(strings.ToLower(root.Code), MaxShared)
	return slices.DeleteFunc(rows, func(r store.Row) bool { return r.Parent != root.Chain }), err
}

// PartRow reads the row of a chain in whose dossier this office has a part. Staff and programs open no other.
func (l *Ledger) PartRow(op string, chain digest.Digest) (r store.Row, err error) {
	err = l.Store.View(func(t *store.Tx) error {
		if r, err = t.Rows().Get(chain); err != nil {
			return err
		}
		return l.RequirePart(t, r)
	})
	return r, env.AsNotFound(op, err)
}

// BeforeChain is the state of a stored submission before its first event.
func BeforeChain(t *store.Tx, id digest.Digest) (dossier.State, error) {
	s, err := SubmissionOf(t, id)
	return dossier.State{
		Chain: id, Office: s.Office, At: s.At, Status: dossier.StatusSubmitted,
		Procedure: s.Procedure, ProcVersion: s.ProcVersion, Submission: s,
	}, err
}

// isOrSucceeds tells whether an office is this one, or has closed and was taken over by it.
func (l *Ledger) isOrSucceeds(office string) bool {
	if office == string(l.Code) {
		return true
	}
	f, _ := l.Directory.Office(directory.OfficeCode(office))
	return l.IsClosed(f.Code) && l.Routes.TookOver(f, l.Code)
}

// Changed is when the newest event of a dossier was written, Unix milliseconds.
func (d Tree) Changed() int64 {
	at := d.Root.At
	for _, kid := range d.Kids {
		at = max(at, kid[len(kid)-1].Event.At)
	}
	return at
}

// RecordCopies records, in one commit, that dossiers are about to leave the node. Of by it takes who gets them and
// why; changed has Tree.Changed of each. A dossier that goes to the same recipient again, unchanged, is the same look.
func (ls *Looks) RecordCopies(ctx context.Context, by overview.Look, changed map[digest.Digest]int64) error {
	by.At, by.Office = ls.Now().UnixMilli(), string(ls.Code)
	var fresh []overview.Look
	err := ls.Store.View(func(t *store.Tx) error {
		for chain, at := range changed {
			recent, err := t.Looks(chain, MaxLooks)
			if err != nil {
				return err
			}
			same := func(r overview.Look) bool {
				return r.Account == by.Account && r.Name == by.Name && r.Purpose == by.Purpose &&
					r.Office == by.Office && min(at, by.At)-r.At < lookAgain.Milliseconds()
			}
			if by.Chain = chain; !slices.ContainsFunc(recent, same) {
				fresh = append(fresh, by)
			}
		}
		return nil
	})
	if err != nil || len(fresh) == 0 {
		return err
	}
	return ls.Store.Update(ctx, func(t *store.Tx) (err error) {
		for _, l := range fresh {
			err = errors.Join(err, t.PutLook(l))
		}
		return err
	})
}
