package results_test

import (
	"errors"
	"testing"

	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/testkit/officetest"
)

// storedEntry returns the bytes of the ward's only entry.
func (w ward) storedEntry() (row []byte) {
	must(w.t, w.Store.View(func(tx *store.Tx) error {
		return w.books().Module().Tables[0].Place.Each(tx, "", func(s store.Stored) (_ bool, err error) {
			row, err = s.Bytes()
			return false, err
		})
	}))
	return row
}

// An old disk gets a strike back from the directory before it meets its backup. That is nobody's change of the entry.
func TestARegainedStrikeIsNoConflictWithTheBackup(t *testing.T) {
	for _, refundsToo := range []bool{false, true} {
		w, ctx := online(t), t.Context()
		w.SetUpReceipts()
		e := w.copyOf("Học bạ")
		e.Persons[0].Honorific = "Bà" // this is stored beside the entry
		e = w.certify(e)[0]
		w.Province.Report()
		rollBack, base := w.DiskImage(), w.storedEntry()

		must(t, w.refundPart(e.Chain, 1000), w.books().Strike(ctx, w.chair, e.Ref, "sai"))
		w.Province.Report()
		theirs := w.storedEntry()

		rollBack()
		w.Node = w.Province.Offices[commune]
		wantFee := e.Fee - 1000
		if refundsToo {
			must(t, w.refundPart(e.Chain, 500))
			wantFee = e.Fee - 500
		}
		w.Province.Report()
		w.reads(2026, 11, "1x")

		table := w.books().Module().Tables[0]
		v := store.Versions{Place: table.Place, Base: base, Ours: w.storedEntry(), Theirs: theirs, Both: true}
		var conflicts bool
		must(t, w.Store.Update(ctx, func(tx *store.Tx) error {
			_, err := table.Rejoin(tx, v)
			if _, conflicts = errors.AsType[lifecycle.Conflict](err); conflicts {
				return nil
			}
			return err
		}))
		equal(t, "a conflict", conflicts, refundsToo)
		equal(t, "fee", officetest.MustOf(w.books().Entry(ctx, w.chair, e.Ref)).Fee, wantFee)
	}
}

// The paper book ended at 40, and the backup has number 41. A minute was lost, not the whole year.
func TestABookThatOnlyTheBackupHasSkipsTheLostTime(t *testing.T) {
	for _, openedAfterALoss := range []bool{false, true} {
		w := newWard(t)
		o := &auditedOffice{Node: w.Node, t: t}
		later := o.forgets(func() {
			if openedAfterALoss {
				must(t, o.Auditor.FoundOld(t.Context()))
			}
			w.open(certentry.Copies, 40).certify(w.copyOf("Học bạ"))
		})

		must(t, o.Auditor.FoundOld(t.Context()))
		equal(t, "conflicts", len(o.takes(later)), 0)

		s := of(w.books().Standing(w.books().Current(certentry.Copies)))
		equal(t, "last", s.Last, 41)
		if gap := s.Safe - s.Last; gap < 200 || gap > 4*202 {
			t.Errorf("opened after a loss %v: gap = %d, want that of a minute", openedAfterALoss, gap)
		}
	}
}
