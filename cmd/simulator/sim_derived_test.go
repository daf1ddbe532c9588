package simulator_test

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"math"
	"os"
	"sync"
	"testing"

	"motcua/node/office"
	"motcua/node/store"
)

// checkDerived makes all rows, tracks and indexes again, and wants the stored bytes. It follows each upheaval at once.
func (t *turn) checkDerived() {
	t.checkNoRepairs()
	for _, code := range t.running() {
		o := t.node(code)
		for _, index := range o.LifeCycles.Indexes() {
			wrong, _, err := index.Compare(t.t.Context(), o.Store)
			if len(wrong) > 0 || err != nil {
				t.fail("at %s, the entries of %v are not those of their rows: %v", code, wrong, err)
			}
		}

		wrong, err := firstMislisted(o)
		t.fatal(err)
		if wrong != nil {
			t.fail("at %s, a row or its track does not follow from its chain:\n%s", code, t.describeRelisting(o, *wrong))
		}
	}
}

func firstMislisted(o *office.Office) (wrong *store.Row, err error) {
	err = o.Store.View(func(tx *store.Tx) error {
		rows, _, err := tx.Rows().Newest("", math.MaxInt16)
		for _, row := range rows {
			if row.Grave != nil {
				continue
			}
			if differs, err := o.Ledger.Mislisted(tx, row); differs || err != nil {
				wrong = &row
				return err
			}
		}
		return err
	})
	return wrong, err
}

// describeRelisting shows a row and its track before and after Relist. It stores nothing.
func (t *turn) describeRelisting(o *office.Office, row store.Row) (words string) {
	describe := func(tx *store.Tx) string {
		row, _ := tx.Rows().Get(row.Chain)
		track, _ := tx.Tracks().From(row.Code, 1)
		return fmt.Sprintf("%+v %+v", row, track)
	}

	_ = o.Store.Update(t.t.Context(), func(tx *store.Tx) error {
		stored := describe(tx)
		err := o.Ledger.Relist(tx, row.Chain)
		words = fmt.Sprintf("stored %s\nwant   %s\nerror  %v", stored, describe(tx), err)
		return errors.New("rolled back")
	})
	return words
}

const repairWords = "entries of indexes are made again"

func TestTheSimulatorKnowsTheWordsOfARepair(t *testing.T) {
	job, err := os.ReadFile("../../node/records/selfaudit/indexes.go")
	if !bytes.Contains(job, []byte(repairWords)) {
		t.Errorf("the job does not log %q, so no story would notice a repair: %v", repairWords, err)
	}
}

// repairLog keeps what the job records/indexes logs of a repair. No story damages a store, so a repair hides a
// fault, unless it follows an upgrade.
type repairLog struct {
	mu    sync.Mutex
	lines []string
}

func (r *repairLog) Write(line []byte) (int, error) {
	if bytes.Contains(line, []byte(repairWords)) {
		r.mu.Lock()
		defer r.mu.Unlock()
		r.lines = append(r.lines, string(line))
	}
	return len(line), nil
}

// alsoTo has a machine's log written to w too.
func alsoTo(w io.Writer, log *slog.Logger, machine string) *slog.Logger {
	copied := slog.NewTextHandler(w, nil).WithAttrs([]slog.Attr{slog.String("machine", machine)})
	return slog.New(slog.NewMultiHandler(log.Handler(), copied))
}

func (t *turn) checkNoRepairs() {
	t.repairs.mu.Lock()
	defer t.repairs.mu.Unlock()
	if len(t.repairs.lines) > 0 {
		t.fail("a job has repaired what no damage explains: %q", t.repairs.lines)
	}
}
