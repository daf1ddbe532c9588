package store

import (
	"bytes"

	"motcua/crypto/digest"
	"motcua/directory/normalize"
)

// Rows, and all that finds them (lists, words, figures), are derived from dossiers.

// generation is the second byte of their keys. Release 0.1 kept them under other keys: see [Store.MoveFirstRows].
const generation = 3

// derived begins the keys of a table of derived rows.
func derived(t table) key { return key{byte(tDerived), generation, byte(t)} }

func rowKey(chain digest.Digest) key { return derived(tRow).id(chain) }

// enter stores a row and keeps the lists in step.
func (rs Rows) enter(r Row) error {
	r.Respelt = normalize.Respell(r.Applicant) != r.Applicant
	old, existed, err := load[Row](rs.tx, rowKey(r.Chain))
	if err != nil {
		return rs.tx.fail(err)
	}
	now, counts := listedAs(r, listed{}), map[string]int{}
	fresh := now.entries()
	now.count(counts, 1)
	if existed {
		before := listedAs(old, now)
		before.count(counts, -1)
		for k := range before.entries() {
			if fresh[k] {
				delete(fresh, k)
			} else if err := rs.tx.set(key(k), nil); err != nil {
				return err
			}
		}
	}
	for k := range fresh {
		if err := rs.tx.set(key(k), mark); err != nil {
			return err
		}
	}
	for k, n := range counts {
		if err := rs.add(key(k), n); err != nil {
			return err
		}
	}
	return rs.tx.put(rowKey(r.Chain), r)
}

// mark is the value of an index entry: the key says everything.
var mark = []byte{format}

// listed is a row with what its index keys are made of.
type listed struct {
	Row
	places      []place
	name, plain []string // the applicant's words as they find the row, and as Terms has them
}

// listedAs prepares a row for its keys. It takes the words of another state of the row, where they are the same.
func listedAs(r Row, other listed) listed {
	l := listed{Row: r, places: places(r), name: other.name, plain: other.plain}
	if other.Chain.IsZero() || other.Applicant != r.Applicant || other.Own() != r.Own() || other.Respelt != r.Respelt {
		l.name, l.plain = nameOf(r), normalize.Words(r.Applicant)
	}
	return l
}

func entriesOf(r Row) map[string]bool { return listedAs(r, listed{}).entries() }

// entries are the index keys of a row.
func (l listed) entries() map[string]bool {
	r, out := l.Row, make(map[string]bool, len(l.places)+len(l.Terms)+1)
	for _, p := range l.places {
		out[string(p.key())] = true
	}
	for _, k := range l.wordKeys() {
		out[string(k)] = true
	}
	if len(r.Figure) > 0 {
		out[string(append(derived(tRowFigure), r.Figure...).id(r.Chain))] = true
	}
	return out
}

// hasEntry tells whether a row has an entry: one that was deleted and came back is stale.
func hasEntry(r Row, k key) bool {
	for _, p := range places(r) {
		if bytes.Equal(p.key(), k) {
			return true
		}
	}
	return false
}
