package state

import (
	"slices"
	"strings"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/edition"
	"motcua/directory/reform"
)

// endedPageDays is for how long editions keep the last version of a withdrawn procedure, whose page people still open.
const endedPageDays = 365

// retireAtOnce bounds the rows of one command, so that they fit a transaction. The rows of a code are never parted.
const retireAtOnce = 500

// storedRow is a procedure or a table as the tables have it.
type storedRow struct {
	key   string
	bytes []byte
	directory.Procedure
}

// RetiringDue tells whether editions hold a row that will not be in force from a day on.
func RetiringDue(r Reader, day directory.Date) (bool, error) {
	rows, err := dueRows(r, day)
	return len(rows) > 0, err
}

// dueRows returns the next rows to retire on a day.
func dueRows(r Reader, day directory.Date) (due []storedRow, err error) {
	withdrawals, err := Withdrawals(r)
	if err != nil {
		return nil, err
	}

	var rows []storedRow // of one code
	judge := func() {
		for i := range rows {
			if isOver(rows, i, withdrawals, day) {
				due = append(due, rows[i])
			}
		}
		rows = nil
	}
	read := func(key string, b []byte) error {
		row := storedRow{key: key, bytes: slices.Clone(b)}
		if err := cbor.UnmarshalKept(b, &row.Procedure); err != nil {
			return err
		}

		if len(rows) > 0 && rows[0].Code != row.Code {
			judge()
		}
		if len(rows) == 0 && len(due) >= retireAtOnce {
			return errEnough
		}
		rows = append(rows, row)
		return nil
	}

	for _, prefix := range []string{"procedure/", "annex/"} {
		if err := ignore(r.Scan(prefix, read), errEnough); err != nil {
			return nil, err
		}
	}
	judge()
	return due, nil
}

// isOver tells whether one of the rows of a code, which are in the order of their keys, is needed on no day from a day
// on.
func isOver(rows []storedRow, i int, withdrawals []directory.Withdrawal, day directory.Date) bool {
	row, later := &rows[i].Procedure, rows[i+1:]
	if table, ok := edition.AnnexIn(*row); ok {
		isReplaced := len(later) > 0 && later[0].Valid.From <= day
		return isReplaced && !staysForEver(table.Name)
	}

	longAgo := day.AddDays(-endedPageDays)
	if slices.ContainsFunc(withdrawals, func(w directory.Withdrawal) bool { return w.Covers(*row, longAgo) }) {
		return true
	}

	// A later version may hold for some time only. This one then holds again.
	for on := max(day, row.Valid.From); row.Valid.Contains(on); {
		k := slices.IndexFunc(later, func(other storedRow) bool { return other.Valid.Contains(on) })
		if k < 0 {
			return false
		}
		if end := later[k].Valid.To; end == "" || strings.HasPrefix(string(end), "9999") {
			break
		}
		on = later[k].Valid.To.AddDays(1)
	}
	return true
}

// staysForEver tells the tables of which evidence is checked against every one that was ever published.
func staysForEver(name string) bool { return name == directory.BranchesAnnex || name == reform.Annex }
