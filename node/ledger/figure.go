package ledger

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory/card"
	"motcua/node/act"
	"motcua/node/dossier"
	"motcua/node/internal/casework/status"
	"motcua/node/internal/catalogue/terms"
	"motcua/node/report"
	"motcua/node/store"
)

// figureOf is what statistics count a root chain of this office by, nil for one that they leave out. Brought are the
// dossier's chains that are about to be stored.
func (l *Ledger) figureOf(s dossier.State, pl dossier.Plan, brought [][]dossier.Signed) (figure []byte) {
	err := l.Store.View(func(t *store.Tx) (err error) {
		figure, err = l.measure(t, s, pl, brought)
		return err
	})
	if err != nil {
		l.Log.Error("a dossier is counted by its root chain alone", "chain", s.Chain.Short(), "err", err)
	}
	return figure
}

// measure is figureOf in a transaction. With an error, the figure lacks what could not be read.
func (l *Ledger) measure(t *store.Tx, s dossier.State, pl dossier.Plan, brought [][]dossier.Signed) ([]byte, error) {
	s.Keeper = "" // it counts where it ended
	days, err := l.Days()
	if err != nil || s.Code == "" || status.Ending(&s) == status.ProcedureChanged || !s.Holds(string(l.Code)) {
		return nil, nil
	}

	counted, errBooks := l.AsCounted(t, s, &pl)
	item := report.OfDossier(counted, pl, days)

	online := s.Submission.Channel() == dossier.Online
	if !online && len(s.Children) == 0 {
		return item.Pack(), errBooks
	}

	paper, err := paperIn(t, &s, brought)
	if len(s.Children) > 0 && (paper.result || paper.letter) {
		item.Marks |= report.ByLetter
	}
	if online && err == nil && l.needsNoVisit(&s, &pl, paper) {
		item.Marks |= report.NoVisit
	}
	return item.Pack(), errors.Join(errBooks, err)
}

// AsCounted returns a root chain as statistics, exports and the National Portal judge it: with what the books of
// certification say, and with the date of settlement that release 0.5 has counted, so that past periods stay.
func (l *Ledger) AsCounted(t *store.Tx, s dossier.State, pl *dossier.Plan) (dossier.State, error) {
	byChain := s
	books, err := l.progressIn(t, &s)
	if err != nil {
		return s, err
	}
	if s.Served {
		s = status.Certified(s, books.State.Phase(), books.At)
	}

	solved, ready := status.SolvedAt(&s, pl), dossier.ReadyAt(byChain)
	if solved == status.Never || solved == ready && !s.Served {
		return s, nil
	}

	row, _ := t.Rows().Get(s.Chain) // without a row, nothing was counted
	stored, err := report.Unpack(row.Figure)
	if err != nil || stored.Settled == report.Never {
		return s, nil
	}

	entriesGone := books.At == 0 // their book is destroyed, or was never kept here
	if s.Served && (stored.Settled == ready || entriesGone) {
		return status.Certified(byChain, books.State.Phase(), stored.Settled), nil
	}
	if stored.Settled == ready {
		s.Issues = nil
	}
	return s, nil
}

// paper is what the chains of a dossier have on paper.
type paper struct {
	result     bool // is signed by hand
	letter     bool // to another office or a body, or a memo that is signed by hand
	supplement bool // was brought to the desk
}

func paperIn(t *store.Tx, s *dossier.State, brought [][]dossier.Signed) (found paper, err error) {
	var events []dossier.Signed
	if i := slices.IndexFunc(brought, func(c []dossier.Signed) bool { return c[0].Event.Chain == s.Chain }); i >= 0 {
		events = brought[i]
	} else if events, _, err = ReadChain(t, s.Chain); UnlessNotFound(err) != nil {
		return found, err
	}

	below, err := Below(t, *s, brought...)
	for _, e := range slices.Concat(append(below, events)...) {
		found.letter = found.letter || e.Event.Kind == act.Referred
		found.supplement = found.supplement || e.Event.Kind == act.Supplemented && e.Event.Actor.Account != ""
		for _, file := range dossier.AttachmentsOf(e) {
			found.result = found.result || file.OnPaper()
			found.letter = found.letter || file.Requirement == dossier.MemoPrint
		}
	}
	return found, err
}

// needsNoVisit tells whether nobody has come, or will have to, for a dossier that was filed online. It is false where
// the catalogue does not say.
func (l *Ledger) needsNoVisit(s *dossier.State, pl *dossier.Plan, paper paper) bool {
	wish := dossier.DeliveryOf(*s)
	way := cmp.Or(s.Method, wish.Method)
	paidCash := slices.ContainsFunc(s.Bill.Payments, func(p dossier.Payment) bool {
		return p.Means == dossier.Cash && p.Back == 0
	})
	if way == dossier.AtDesk || paidCash || paper.supplement {
		return false
	}

	delivery := l.Routes.Terms(pl.Procedure, terms.Recorded(*s)).Delivery
	if delivery.InPerson.VI != "" || l.Routes.Cards().Of(pl.Procedure).Online != card.Whole {
		return false
	}

	delivered := s.Method != ""
	mustCollect := !delivery.Allows(wish) || way == dossier.Electronic && paper.result
	return delivered || !mustCollect
}

// Recount makes the figure and the track of a dossier follow what is stored beside its root chain. Call it in the
// transaction that changes the dossier's entries in the books. It passes over a dossier that is not here.
func (l *Ledger) Recount(t *store.Tx, root digest.Digest) error {
	if err := UnlessGone(l.recount(t.Inherited(""), root)); err != nil {
		return fmt.Errorf("count dossier %s again: %w", root.Short(), err)
	}
	return nil
}

func (l *Ledger) recount(t *store.Tx, root digest.Digest) error {
	row, err := t.Rows().Get(root)
	if err != nil || row.Kind != store.RowRoot {
		return err
	}
	_, s, err := ReadChain(t, root)
	if err != nil {
		return err
	}

	if err := l.renewSummary(t, &row, &s); err != nil {
		return err
	}
	moved, errFigure := l.renewFigure(t, row, &s)
	told, err := l.renewTrack(t, row, &s)
	if moved || told {
		t.Feed().AddChanged(root)
	}
	return errors.Join(errFigure, err)
}

// renewFigure tells whether the dossier is settled otherwise than its row said. If not, the row keeps its dates,
// whatever has become of the calendar.
func (l *Ledger) renewFigure(t *store.Tx, row store.Row, s *dossier.State) (moved bool, err error) {
	if len(row.Figure) == 0 {
		return false, nil
	}
	figure, err := l.measure(t, *s, l.planToCount(*s), nil)
	if err != nil || figure == nil {
		return false, err
	}
	stored, err := report.Unpack(row.Figure)
	if err != nil {
		return false, err
	}

	current, _ := report.Unpack(figure) // it was just packed
	moved = current.Settled != stored.Settled || (current.Marks^stored.Marks)&report.Stopped != 0
	if moved {
		row.Updated = max(row.Updated, l.Now().UnixMilli()) // so the self-audit knows why a signed month differs
	} else {
		stored.Marks |= current.Marks & (report.NoVisit | report.ByLetter)
		figure = stored.Pack()
	}
	if bytes.Equal(figure, row.Figure) {
		return false, nil
	}

	row.Figure = figure
	if err := t.Rows().Put(row); err != nil || l.Charges == nil {
		return moved, err
	}
	return moved, l.Charges.Recounted(t, row.Chain, l.Now())
}

// renewTrack tells whether the directory is to be told another state. The track keeps its time, which is that of the
// chain: a restored office compares the two.
func (l *Ledger) renewTrack(t *store.Tx, row store.Row, s *dossier.State) (bool, error) {
	mayDiffer := s.Served || row.Bucket == string(BucketReturn)
	keeper, err := l.KeeperOf(t, row)
	if err != nil || !mayDiffer || keeper != string(l.Code) {
		return false, err
	}
	books, err := l.progressIn(t, s)
	if err != nil {
		return false, err
	}
	tracks, err := t.Tracks().From(s.Code, 1)
	if err != nil || len(tracks) == 0 {
		return false, err
	}

	track, state := tracks[0], string(RowSummary(&row).WithBooks(books.State.Phase(), keeper).ForDirectory())
	if track.Code != s.Code || track.State == state {
		return false, nil
	}
	track.State = state
	return true, t.Tracks().Queue(track)
}

// planToCount is the plan of a root chain. Where an office of its route is gone, the steps still tell what is done.
func (l *Ledger) planToCount(s dossier.State) dossier.Plan {
	pl, err := l.Routes.PlanOf(s)
	if err != nil {
		p, _ := l.Catalogue.Procedure(s.Procedure, s.ProcVersion)
		return dossier.Plan{Procedure: terms.Adjust(p, s.Submission.Filer, s.Case)}
	}
	return pl
}
