package store

import (
	"bytes"

	"motcua/crypto/digest"
	"motcua/directory/normalize"
)

// Rows, and all that finds them (lists, words, figures), are derived from dossiers. How they are made has a number,
// which the store keeps: 1 is what release 0.1 wrote. A program that makes them otherwise has a higher number,
// and makes them anew beside the old ones, which answer until the new ones are whole: see rebuild.go.

// generation is such a number. Append only.
type generation uint8

const (
	// firstRows has lists of buckets by due date, and words as normalize.Words makes them.
	firstRows generation = 1
	// countedRows has lists by kind of work, with their numbers, and words as normalize.AlikeWords makes them.
	// No release has written the number 2.
	countedRows generation = 3

	newestRows = countedRows
)

// standing says which rows answer, and what is being done about the others.
type standing struct {
	Number   generation    `cbor:"1,keyasint"`           // those that answer
	Building generation    `cbor:"2,keyasint,omitempty"` // those that are being made, 0 for none
	After    digest.Digest `cbor:"3,keyasint,omitzero"`  // the last chain that they have
	Old      generation    `cbor:"4,keyasint,omitempty"` // those that are being removed, 0 for none
}

// table begins the keys of a table of derived rows. Those of release 0.1 stand beside all other tables.
func (g generation) table(t table) key {
	if g == firstRows {
		return t.key()
	}
	return key{byte(tDerived), byte(g), byte(t)}
}

func (g generation) row(chain digest.Digest) key { return g.table(tRow).id(chain) }

// standing reads it once in a transaction. A store without a word of it has rows of release 0.1, or none.
func (rs Rows) standing() (standing, error) {
	if rs.tx.rows.Number != 0 {
		return rs.tx.rows, nil
	}
	s, known, err := load[standing](rs.tx, tStanding.key())
	if err == nil && !known {
		s.Number = newestRows
		err = rs.tx.scan(tRow.key(), nil, func(key) (bool, error) { s.Number = firstRows; return false, nil })
	}
	if err == nil {
		rs.tx.rows = s
	}
	return s, err
}

func (rs Rows) putStanding(s standing) error {
	rs.tx.rows = s
	return rs.tx.put(tStanding.key(), s)
}

// enter stores a row among those of a generation and keeps their lists in step.
func (rs Rows) enter(g generation, r Row) error {
	r.Respelt = g != firstRows && normalize.Respell(r.Applicant) != r.Applicant
	old, existed, err := load[Row](rs.tx, g.row(r.Chain))
	if err != nil {
		return rs.tx.fail(err)
	}
	now, counts := g.list(r, listed{}), map[string]int{}
	fresh := now.entries()
	now.count(counts, 1)
	if existed {
		before := g.list(old, now)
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
	return rs.tx.put(g.row(r.Chain), r)
}

// mark is the value of an index entry: the key says everything.
var mark = []byte{format}

// listed is a row with what its index keys are made of.
type listed struct {
	Row
	g           generation
	places      []place
	name, plain []string // the applicant's words as they find the row, and as Terms has them
}

// list prepares a row for its keys. It takes the words of another state of the row, where they are the same.
func (g generation) list(r Row, other listed) listed {
	l := listed{Row: r, g: g, places: places(r), name: other.name, plain: other.plain}
	if other.g != g || other.Applicant != r.Applicant || other.Own() != r.Own() || other.Respelt != r.Respelt {
		l.name, l.plain = g.nameOf(r), normalize.Words(r.Applicant)
	}
	return l
}

func (g generation) entries(r Row) map[string]bool { return g.list(r, listed{}).entries() }

// entries are the index keys of a row.
func (l listed) entries() map[string]bool {
	g, r, out := l.g, l.Row, make(map[string]bool, len(l.places)+len(l.Terms)+1)
	if g == firstRows {
		firstEntries(r, out)
	} else {
		for _, p := range l.places {
			out[string(p.key(g))] = true
		}
		for _, k := range l.wordKeys() {
			out[string(k)] = true
		}
	}
	if len(r.Figure) > 0 {
		out[string(append(g.table(tRowFigure), r.Figure...).id(r.Chain))] = true
	}
	return out
}

// firstEntries are those of release 0.1, but for figures.
func firstEntries(r Row, out map[string]bool) {
	if r.Grave != nil {
		return
	}
	out[string(tRowNewest.key().late(r.Updated).id(r.Chain))] = true
	if r.Bucket != "" {
		out[string(tRowBucket.named(r.Bucket).time(r.Due).id(r.Chain))] = true
	}
	if r.Account != "" {
		out[string(tRowAccount.named(r.Account).late(r.Updated).id(r.Chain))] = true
	}
	for _, w := range r.Terms {
		if w != "" && len(w) <= maxWord {
			out[string(tRowTerm.named(w).late(r.Updated).id(r.Chain))] = true
		}
	}
}

// has tells whether a row has an entry: one that was deleted and came back is stale.
func (g generation) has(r Row, k key) bool {
	if g == firstRows {
		return g.entries(r)[string(k)]
	}
	for _, p := range places(r) {
		if bytes.Equal(p.key(g), k) {
			return true
		}
	}
	return false
}
