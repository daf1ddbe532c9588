package selfaudit

import (
	"context"
	"encoding/json"
	"errors"

	"motcua/node/ledger"
	"motcua/node/store"
)

// reports has two rows of JSON. The summary stands apart, because a page reads it at every visit.
const reports store.Book[[]byte] = "selfaudit/last"

const (
	reportRow  = "report"
	summaryRow = "summary"
)

// lastAudit is what the next audit builds on.
type lastAudit struct {
	Number   uint64   `json:"number"` // counts the stored audits
	Bookmark bookmark `json:"bookmark"`
	Report   Report   `json:"report"`
}

// Last returns the last report, the zero Report before the first.
func (a Auditor) Last() (Report, error) {
	last, err := readLast(a.Store)
	return last.Report, err
}

// Summary is that of the last report.
func (a Auditor) Summary() (s Summary, err error) {
	err = a.Store.View(func(t *store.Tx) error { return readRow(t, summaryRow, &s) })
	return s, err
}

func readLast(s *store.Store) (last lastAudit, err error) {
	err = s.View(func(t *store.Tx) error { return readRow(t, reportRow, &last) })
	return last, err
}

// save stores an audit. One of changes is dropped if another audit was stored meanwhile, which may have found more.
func (a Auditor) save(ctx context.Context, builtOn, next lastAudit) error {
	return a.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		var stored lastAudit
		if err := readRow(t, reportRow, &stored); err != nil {
			return err
		}
		if builtOn.Number != 0 && builtOn.Number != stored.Number {
			return nil
		}
		next.Number = stored.Number + 1
		return errors.Join(putRow(t, reportRow, next), putRow(t, summaryRow, next.Report.Summary))
	})
}

// readRow takes a damaged row for none: the next audit replaces it.
func readRow(t *store.Tx, name string, v any) error {
	b, stored, err := reports.Get(t, name)
	if err != nil || !stored {
		return ledger.UnlessDamaged(err)
	}
	return json.Unmarshal(b, v)
}

func putRow(t *store.Tx, name string, v any) error {
	b, err := json.Marshal(v)
	if err != nil {
		return err
	}
	return reports.Put(t, name, b)
}
