package state

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/edition"
)

const (
	retiredPrefix     = "retired-list/" // as editions have it
	retirementsPrefix = "retirements/"
	retiredDayKey     = "meta/retired"
)

// listedDays is for how long editions name a retired row themselves: see [edition.Retired].
const listedDays = 365

// retirement is a row that has retired, and when.
type retirement struct {
	Row edition.RetiredRow `cbor:"1,keyasint"`
	Day directory.Date     `cbor:"2,keyasint"`
}

func retiredBytesKey(id digest.Digest) string { return BulkPrefix + "retired/" + id.String() }

// retire takes rows out of the editions. The tables keep them for ever.
func (t publicTable) retire() error {
	due, err := dueRows(t, t.today())
	if err != nil || len(due) == 0 {
		return err
	}

	for i := range due {
		if err := t.retireRow(&due[i]); err != nil {
			return fmt.Errorf("retire %s: %w", due[i].key, err)
		}
	}
	return errors.Join(put(t, retiredDayKey, t.today()), t.touch())
}

func (t publicTable) retireRow(row *storedRow) error {
	all, _, err := get[[]retirement](t, retirementsPrefix+row.Code)
	if err != nil {
		return err
	}

	id := digest.Of(row.bytes)
	all = append(all, retirement{edition.RetiredRow{Version: row.Version, Valid: row.Valid, Digest: id}, t.today()})
	t.Set(retiredBytesKey(id), row.bytes)
	t.Delete(row.key)
	return errors.Join(put(t, retirementsPrefix+row.Code, all), t.putRetiredList(row.Code, all))
}

// putRetiredList writes what editions say of the retired rows of a code.
func (t publicTable) putRetiredList(code string, all []retirement) (err error) {
	list, longAgo := edition.RetiredList{Code: code}, t.today().AddDays(-listedDays)
	var earlier, last []edition.RetiredRow
	for _, r := range all {
		if r.Day >= longAgo {
			last = append(last, r.Row)
			continue
		}
		earlier = append(earlier, r.Row)
		list.UpTo = max(list.UpTo, r.Row.Version)
	}

	if len(earlier) > 0 {
		b, err := edition.EarlierRow(code, earlier)
		if err != nil {
			return err
		}
		list.Earlier = digest.Of(b)
		t.Set(retiredBytesKey(list.Earlier), b)
	}

	if list.Last, err = cbor.Marshal(last); err != nil {
		return err
	}
	return put(t, retiredPrefix+code, list)
}

// retiredOf returns the retired rows of a code, oldest first. Of a table that was published again for a past day, it
// returns the last.
func retiredOf(r Reader, code string) (rows []edition.RetiredRow, err error) {
	all, _, err := get[[]retirement](r, retirementsPrefix+code)
	for _, one := range slices.Backward(all) {
		rows = append(rows, one.Row)
	}

	byAge := func(a, b edition.RetiredRow) int {
		return cmp.Or(cmp.Compare(a.Version, b.Version), cmp.Compare(a.Valid.From, b.Valid.From))
	}
	slices.SortStableFunc(rows, byAge)
	return slices.CompactFunc(rows, func(a, b edition.RetiredRow) bool { return byAge(a, b) == 0 }), err
}

// retiredLists reads what editions say of the retired rows.
func retiredLists(r Reader) (all edition.Retired, err error) {
	all.Day, _, err = get[directory.Date](r, retiredDayKey)
	if err != nil {
		return all, err
	}

	all.Lists, err = list[edition.RetiredList](r, retiredPrefix)
	return all, err
}

// withRetiredLists adds the row that names the retired rows, once there are any.
func withRetiredLists(r Reader, rows []cbor.Raw) ([]cbor.Raw, error) {
	all, err := retiredLists(r)
	if err != nil || len(all.Lists) == 0 {
		return rows, err
	}

	row, err := all.Row()
	if err != nil {
		return nil, err
	}
	encoded, err := cbor.Marshal(row)
	return append(rows, encoded), err
}

// RetiredBytes returns the retired row of a digest, nil if there is none.
func RetiredBytes(r Reader, id digest.Digest) ([]byte, error) { return r.Get(retiredBytesKey(id)) }

// versionBytes returns a version of a procedure, retired or not. It is nil if that was never published.
func versionBytes(r Reader, code string, version uint32) ([]byte, error) {
	b, err := r.Get(procedureKey(code, version))
	if err != nil || b != nil {
		return b, err
	}

	list, err := retiredOf(r, code)
	for _, retired := range list {
		if retired.Version == version {
			return RetiredBytes(r, retired.Digest)
		}
	}
	return nil, err
}

// withoutRetired leaves out the rows that are published once more after they have retired. They change nothing.
func withoutRetired(r Reader, rows []row) (out []row, err error) {
	for _, w := range rows {
		retired, err := hasRetired(r, w)
		if err != nil {
			return nil, fmt.Errorf("row %s: %w", w.key, err)
		}
		if !retired {
			out = append(out, w)
		}
	}
	return out, nil
}

func hasRetired(r Reader, w row) (bool, error) {
	p, ok := w.value.(directory.Procedure)
	if !ok {
		return false, nil
	}
	list, err := retiredOf(r, p.Code)
	if err != nil || len(list) == 0 {
		return false, err
	}
	if present, err := has(r, w.key); err != nil || present {
		return false, err
	}

	b, err := cbor.Marshal(p)
	id := digest.Of(b)
	return slices.ContainsFunc(list, func(retired edition.RetiredRow) bool { return retired.Digest == id }), err
}
