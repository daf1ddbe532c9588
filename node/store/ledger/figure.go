package ledger

import (
	"cmp"
	"maps"
	"slices"

	"motcua/directory/catalogue/summary"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/dossier/certentry"
	"motcua/node/dossier/indicator"
	"motcua/node/dossier/status"
	"motcua/node/dossier/terms"
	"motcua/node/store"
)

// measure is what statistics count a root chain of this office by, nil for one that they leave out. Without a
// calendar it is the stored figure.
func (l *Ledger) measure(d *Tree, stored []byte) []byte {
	s := d.Root
	s.Keeper = "" // it counts where it ended
	if s.Code == "" || status.Ending(&s).Uncounted() || !s.Holds(string(l.Code)) {
		return nil
	}
	days, err := l.Days()
	if err != nil {
		return stored
	}

	item := indicator.OfDossier(asCounted(s, &d.Plan, d.books, stored), d.Plan, days)
	online := s.Submission.Channel() == dossier.Online
	if !online && len(s.Children) == 0 {
		return item.Pack()
	}

	paper := paperIn(d)
	if len(s.Children) > 0 && (paper.result || paper.letter) {
		item.Marks |= indicator.ByLetter
	}
	if online && !d.CameToDesk() && l.needsNoVisit(&s, &d.Plan, paper) {
		item.Marks |= indicator.NoVisit
	}
	return item.Pack()
}

// putFigure gives a listing the figure that was just measured. Without an event it keeps the stored dates, whatever
// has become of the calendar, unless the books have settled the dossier otherwise.
func (l *Ledger) putFigure(to *listing, stored, measured []byte) {
	to.Figure = measured
	was, errStored := indicator.Unpack(stored)
	is, errMeasured := indicator.Unpack(measured)
	if to.hasEvents || errStored != nil || errMeasured != nil {
		return
	}

	to.moved = is.Settled != was.Settled || (is.Marks^was.Marks)&indicator.Stopped != 0
	if to.moved {
		to.Updated = max(to.Updated, l.Now().UnixMilli()) // so the self-audit knows why a signed month differs
		return
	}
	was.Marks |= is.Marks & (indicator.NoVisit | indicator.ByLetter)
	to.Figure = was.Pack()
}

func isUnsettled(figure []byte) bool {
	item, err := indicator.Unpack(figure)
	return err == nil && item.Settled == indicator.Never
}

// AsCounted returns a root chain as statistics, exports and the National Portal judge it: with what the books of
// certification say, and with the date of settlement that release 0.5 has counted, so that past periods stay.
func (l *Ledger) AsCounted(t *store.Tx, s dossier.State, pl *dossier.Plan) (dossier.State, error) {
	books, err := l.progressIn(t, &s)
	if err != nil {
		return s, err
	}

	row, _ := t.Rows().Get(s.Chain) // without a row, nothing was counted
	return asCounted(s, pl, books, row.Figure), nil
}

func asCounted(s dossier.State, pl *dossier.Plan, books certentry.Progress, figure []byte) dossier.State {
	byChain := s
	if s.Served {
		s = status.Certified(s, books.State.Phase(), books.At)
	}

	solved, ready := status.SolvedAt(&s, pl), dossier.ReadyAt(byChain)
	if solved == status.Never || solved == ready && !s.Served {
		return s
	}
	stored, err := indicator.Unpack(figure)
	if err != nil || stored.Settled == indicator.Never {
		return s
	}

	entriesGone := books.At == 0 // their book is destroyed, or was never kept here
	if s.Served && (stored.Settled == ready || entriesGone) {
		return status.Certified(byChain, books.State.Phase(), stored.Settled)
	}
	if stored.Settled == ready {
		s.Issues = nil
	}
	return s
}

// paper is what the chains of a dossier have on paper.
type paper struct {
	result bool // is signed by hand, and no copy takes its place
	letter bool // to another office or a body, or such a memo
}

func paperIn(d *Tree) (found paper) {
	chains := append(slices.Collect(maps.Values(d.Kids)), d.Chain)
	var printed, memoPrinted bool
	for _, e := range slices.Concat(chains...) {
		found.letter = found.letter || e.Event.Kind == action.Referred
		for _, file := range dossier.AttachmentsOf(e) {
			printed = printed || file.OnPaper()
			memoPrinted = memoPrinted || file.Requirement == dossier.MemoPrint
		}
	}

	// The office's copy may have taken the place of a print.
	lacksCopy := func(is dossier.Issue) bool { return slices.ContainsFunc(is.Files, dossier.Attachment.OnPaper) }
	found.result = printed && slices.ContainsFunc(d.Issues(), lacksCopy)
	found.letter = found.letter || memoPrinted && slices.ContainsFunc(MemosInForce(chains), Memo.IsPrint)
	return found
}

// CameToDesk tells whether somebody has come to file, to supplement, to pay cash, or to collect the result.
func (d Tree) CameToDesk() bool {
	channel := d.Root.Submission.Channel()
	filed := channel == dossier.InPerson || channel == dossier.Assisted
	supplemented := slices.ContainsFunc(d.Chain, func(e dossier.Signed) bool {
		return e.Event.Kind == action.Supplemented && e.Event.Actor.Account != ""
	})
	paidCash := slices.ContainsFunc(d.Root.Bill.Payments, func(p dossier.Payment) bool {
		return p.Means == dossier.Cash && p.Back == 0
	})
	return filed || supplemented || paidCash || d.Root.Method == dossier.AtDesk
}

// needsNoVisit tells whether nobody will have to come for a dossier that was filed online. It is false where the
// catalogue does not say.
func (l *Ledger) needsNoVisit(s *dossier.State, pl *dossier.Plan, paper paper) bool {
	wish := dossier.DeliveryOf(*s)
	way := cmp.Or(s.Method, wish.Method)
	if way == dossier.AtDesk {
		return false
	}

	delivery := l.Routes.Terms(pl.Procedure, terms.Recorded(*s)).Delivery
	if delivery.InPerson.VI != "" || l.Routes.Cards().Of(pl.Procedure).Online != summary.Whole {
		return false
	}

	delivery.AgainstCard = false // releases up to 0.7 did not record the check, and their months keep their figures
	delivered := s.Method != ""
	mustCollect := !delivery.Allows(wish) || way == dossier.Electronic && paper.result
	return delivered || !mustCollect
}

// planToList is the plan of a root chain. Where an office of its route is gone, the steps still tell what is done, and
// that is enough for one that has ended.
func (l *Ledger) planToList(s dossier.State) (dossier.Plan, error) {
	pl, err := l.Routes.PlanOf(s)
	if err == nil {
		return pl, nil
	}
	if s.Ended() {
		err = nil
	}

	p, _ := l.Catalogue.Procedure(s.Procedure, s.ProcVersion)
	return dossier.Plan{Procedure: terms.Adjust(p, s.Submission.Filer, s.Case)}, err
}
