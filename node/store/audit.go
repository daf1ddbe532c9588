package store

import (
	"maps"

	"motcua/crypto/digest"
	"motcua/directory"
)

// The self-audit compares rows with their indexes and counts, and reads tables that no list shows.

// Chains returns the ids of the next n rows above an id, sorted. Destroyed chains are among them.
func (rs Rows) Chains(after digest.Digest, n int) (out []digest.Digest, err error) {
	keys, err := rs.some(derived(tRow), append(rowKey(after), 0), n)
	for _, k := range keys {
		out = append(out, tail(k))
	}
	return out, err
}

// IsIndexed tells whether a stored row has its entries in all lists, in the search and in the statistics.
func (rs Rows) IsIndexed(r Row) (bool, error) {
	for k := range entriesOf(r) {
		if _, stored, err := rs.tx.get(key(k)); !stored {
			return false, err
		}
	}
	return true, nil
}

// Reindex writes the entries and codes that the row of a chain lacks.
func (rs Rows) Reindex(chain digest.Digest) error { return reenter(rs.tx, chain) }

// IsCounted tells whether the stored counts of a list are those of its rows. It reads the whole list.
func (rs Rows) IsCounted(list string) (bool, error) {
	wrong, err := rs.miscounts(list)
	return len(wrong) == 0, err
}

// Recount corrects the counts of a list.
func (rs Rows) Recount(list string) error {
	wrong, err := rs.miscounts(list)
	if err != nil {
		return err
	}
	for k, lacking := range wrong {
		if err := rs.add(key(k), lacking); err != nil {
			return err
		}
	}
	return nil
}

// miscounts returns what must be added to each wrong count of a list, by the count's key.
func (rs Rows) miscounts(list string) (map[string]int, error) {
	lacking := map[string]int{}
	entries := derived(tRowPlace).text(list)
	err := rs.tx.scan(entries, nil, func(k key) (bool, error) {
		r, stored, err := load[Row](rs.tx, rowKey(tail(k)))
		if stored && hasEntry(r, k) {
			work := k[len(entries) : len(k)-placeTail]
			lacking[string(derived(tRowCount).text(list))+string(work)]++
		}
		return true, err
	})
	if err != nil {
		return nil, err
	}
	err = rs.tx.scan(derived(tRowCount).text(list), nil, func(k key) (bool, error) {
		n, err := rs.number(k)
		lacking[string(k)] -= n
		return true, err
	})
	maps.DeleteFunc(lacking, func(_ string, n int) bool { return n == 0 })
	return lacking, err
}

// From returns at most n tracks, sent or not, in the order of their codes. It begins at a code, or at a part of one.
func (ts Tracks) From(code string, n int) (out []directory.Track, err error) {
	rows, err := collect[trackRow](ts.tx, tTrack.key(), append(tTrack.key(), code...), max(n, 1))
	for _, r := range rows {
		out = append(out, r.Track)
	}
	return out, err
}
