package selfaudit

import (
	"context"
	"encoding/json"
	"errors"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// reports has rows of JSON. Summary and watch stand apart, because a page reads them at every visit.
const reports store.Book[[]byte] = "selfaudit/last"

const (
	reportRow  = "report"
	summaryRow = "summary"
	watchRow   = "watch"
)

// lastAudit is what the next audit builds on.
type lastAudit struct {
	Number   uint64   `json:"number"` // counts the stored audits
	Bookmark bookmark `json:"bookmark"`
	Report   Report   `json:"report"`
	Watch    Watch    `json:"-"`
}

// Watch has the dossiers that an audit has left to be read again: see [consistency.Findings].
type Watch struct {
	At     int64           `json:"at"`     // when that audit began, Unix milliseconds
	Checks []string        `json:"checks"` // that watch any
	Chains []digest.Digest `json:"chains"`
}

// maxWatched bounds a [Watch]. If it is full, its checks read everything.
const maxWatched = 3000

func watchOf(report Report) Watch {
	w := Watch{At: 1000 * report.At}
	for _, r := range report.Checks {
		if len(r.Watched) > 0 {
			w.Checks = append(w.Checks, r.Name)
			w.Chains = append(w.Chains, r.Watched...)
		}
	}
	w.Chains = w.Chains[:min(len(w.Chains), maxWatched)]
	return w
}

// Watch is that of the last report.
func (a Auditor) Watch() (w Watch, err error) {
	err = a.Store.View(func(t *store.Tx) error { return readRow(t, watchRow, &w) })
	return w, err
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
	err = s.View(func(t *store.Tx) error {
		return errors.Join(readRow(t, reportRow, &last), readRow(t, watchRow, &last.Watch))
	})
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
		return errors.Join(putRow(t, reportRow, next), putRow(t, summaryRow, next.Report.Summary),
			putRow(t, watchRow, watchOf(next.Report)))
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
