package store

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
)

// Lists show a page of rows at a time and say how many there are. Neither takes longer for there being more: within a
// long list rows stand by their kind of work, which is a version of a procedure, and each kind is counted.

// Cursor is where a list goes on; "" is its start as an argument and its end as an answer. It is safe to show, and
// stays good while rows change.
type Cursor string

// The lists besides those of buckets.
const (
	ListAll   = "*"
	ListTaken = "~taken"    // rows with this term
	ListNews  = "~news"     // rows whose handling has news
	ListOwn   = "~own"      // see Row.Own
	byReceipt = "~received" // the rows of ListOwn, the first received first
	ofAccount = "@"
)

// MarkTaken is the term of rows that ListTaken lists.
const MarkTaken = ListTaken

// MarkAbout begins the terms that lists show. [Store.LiveRows] keeps them.
const MarkAbout = "~about "

// ListOf names the list of an applicant's dossiers.
func ListOf(account string) string { return ofAccount + account }

// List says which rows are listed: those of some lists, in one order. Buckets are in the order of due dates, and
// behind those the rows that have none, the longest unchanged first; all other lists begin with the row that was
// changed last.
type List struct {
	Names []string
	// Sees selects among the rows of ListOwn and ListTaken. Of the row that it is given, only procedure and version
	// are set. nil lists all.
	Sees func(Row) bool
}

// place is where a row stands in a list.
type place struct {
	list, work string
	order      uint64 // smaller first
	chain      digest.Digest
}

// placeTail is the length of what follows list and work in a key: order and chain.
const placeTail = 8 + digest.Size

// Urgency orders the rows of a bucket: by due date, and behind those the rows that have none.
func (r Row) Urgency() int64 {
	if r.Due <= 0 {
		return 1<<41 + r.Updated/1000
	}
	return r.Due
}

func (p place) key() key {
	return derived(tRowPlace).text(p.list).text(p.work).number(p.order).id(p.chain)
}

// places are those of a row.
func places(r Row) []place {
	if r.Grave != nil {
		return nil
	}
	late := lateFirst(r.Updated)
	seen := workOf(r)
	out := []place{{ListAll, "", late, r.Chain}}
	if r.Own() {
		out = append(out, place{ListOwn, seen, late, r.Chain})
		out = append(out, place{byReceipt, seen, earlyFirst(r.Received()), r.Chain})
	}
	if r.Bucket != "" {
		out = append(out, place{r.Bucket, "", earlyFirst(r.Urgency()), r.Chain})
	}
	if r.Account != "" && r.Kind != RowChild {
		out = append(out, place{ListOf(r.Account), "", late, r.Chain})
	}
	if r.Handling.News != "" {
		out = append(out, place{ListNews, "", late, r.Chain})
	}
	if slices.Contains(r.Terms, MarkTaken) {
		out = append(out, place{ListTaken, seen, late, r.Chain})
	}
	return out
}

// workOf names a kind of work.
func workOf(r Row) string { return r.Procedure + "\x01" + strconv.Itoa(int(r.ProcVersion)) }

// workRow is a row of a kind of work.
func workRow(work string) Row {
	procedure, number, _ := strings.Cut(work, "\x01")
	version, _ := strconv.ParseUint(number, 10, 32)
	return Row{Procedure: procedure, ProcVersion: uint32(version)}
}

// count adds n for each place and word of a row to the numbers that change.
func (l listed) count(counts map[string]int, n int) {
	add := func(k key) {
		if counts[string(k)] += n; counts[string(k)] == 0 {
			delete(counts, string(k))
		}
	}
	for _, p := range l.places {
		if p.list != byReceipt {
			add(derived(tRowCount).text(p.list).text(p.work))
		}
	}
	for _, w := range l.name {
		add(wordCount(w))
	}
}

// add adds to a number; one that is 0 is not kept.
func (rs Rows) add(k key, n int) error {
	old, err := rs.number(k)
	if err != nil {
		return rs.tx.fail(err)
	}
	if old+n == 0 {
		return rs.tx.set(k, nil)
	}
	return rs.tx.set(k, key{format}.number(uint64(old+n)))
}

func (rs Rows) number(k key) (int, error) {
	b, ok, err := rs.tx.get(k)
	if err != nil || !ok {
		return 0, err
	}
	if len(b) != 9 || b[0] != format {
		return 0, fmt.Errorf("store: a number of %d bytes: %w", len(b), ErrNewer)
	}
	return int(binary.BigEndian.Uint64(b[1:])), nil
}

// kinds calls fn with each kind of work that l lists.
func (rs Rows) kinds(l List, fn func(list, work string) error) error {
	for _, name := range l.Names {
		prefix := derived(tRowCount).text(name)
		err := rs.tx.scan(prefix, nil, func(k key) (bool, error) {
			if work := string(k[len(prefix) : len(k)-1]); l.Sees == nil || l.Sees(workRow(work)) {
				return true, fn(name, work)
			}
			return true, nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// Procedures returns a row for each version of a procedure in ListOwn.
func (rs Rows) Procedures() (out []Row, err error) {
	err = rs.kinds(List{Names: []string{ListOwn}}, func(_, work string) error {
		out = append(out, workRow(work))
		return nil
	})
	return out, err
}

// Count is how many rows a list has.
func (rs Rows) Count(l List) (total int, err error) {
	err = rs.kinds(l, func(list, work string) error {
		n, err := rs.number(derived(tRowCount).text(list).text(work))
		total += n
		return err
	})
	return total, err
}

// ErrTooMany is returned instead of a part of what was asked for.
var ErrTooMany = errors.New("more rows than were asked for")

// ReceivedIn returns the rows of ListOwn that were received from one time until before another, Unix milliseconds, in
// no order. Sees is that of a List. It fails with ErrTooMany where there are more than most.
func (rs Rows) ReceivedIn(sees func(Row) bool, from, end int64, most int) (out []Row, err error) {
	l := List{Names: []string{ListOwn}, Sees: sees}
	var keys []key
	err = rs.kinds(l, func(_, work string) error {
		way := slices.Clip(derived(tRowPlace).text(byReceipt).text(work))
		last := way.time(end)
		return rs.tx.scan(way, way.time(from), func(k key) (bool, error) {
			if bytes.Compare(k, last) >= 0 {
				return false, nil
			}
			if keys = append(keys, k); len(keys) > most {
				return false, ErrTooMany
			}
			return true, nil
		})
	})
	for i := 0; err == nil && i < len(keys); i++ {
		var r Row
		if r, _, err = load[Row](rs.tx, rowKey(tail(keys[i]))); hasEntry(r, keys[i]) {
			out = append(out, r)
		}
	}
	return out, err
}

// List returns at most n rows of a list, from a cursor on.
func (rs Rows) List(l List, from Cursor, n int) (out []Row, next Cursor, err error) {
	start, err := from.tail()
	if err != nil {
		return nil, "", err
	}
	ways, err := rs.ways(l)
	if err != nil {
		return nil, "", err
	}
	own := slices.Contains(l.Names, ListOwn)
	err = rs.merge(ways, start, n+1, func(k, tail key) (bool, error) {
		r, ok, err := load[Row](rs.tx, rowKey(digest.Digest(tail[8:placeTail])))
		if !ok || !hasEntry(r, k) || own && !r.Own() || l.Sees != nil && !l.Sees(r) {
			return true, err
		}
		if len(out) == n {
			next = cursorAt(tail)
			return false, nil
		}
		out = append(out, r)
		return true, nil
	})
	return out, next, err
}

// ways are the beginnings of the keys under which the rows of a list stand in order.
func (rs Rows) ways(l List) (out []key, err error) {
	err = rs.kinds(l, func(list, work string) error {
		out = append(out, derived(tRowPlace).text(list).text(work))
		return nil
	})
	return out, err
}

// merge calls fn with the keys under several beginnings, and with what follows there, in the order of that, until it
// returns false. About n are wanted.
func (rs Rows) merge(ways []key, start key, n int, fn func(k, tail key) (more bool, err error)) error {
	shares := slices.Repeat([]int{n/max(1, len(ways)) + 1}, len(ways))
	ahead := make([][]key, len(ways))
	read := func(i int, from key) (err error) {
		ahead[i], err = rs.some(ways[i], slices.Concat(ways[i], from), shares[i])
		shares[i] = max(shares[i], min(shares[i], 512)*4) // a way that is read again is likely to be read far
		return err
	}
	for i := range ways {
		if err := read(i, start); err != nil {
			return err
		}
	}
	for {
		least := -1
		for i := range ways {
			if len(ahead[i]) > 0 &&
				(least < 0 || bytes.Compare(ahead[i][0][len(ways[i]):], ahead[least][0][len(ways[least]):]) < 0) {
				least = i
			}
		}
		if least < 0 {
			return nil
		}
		k := ahead[least][0]
		tail := k[len(ways[least]):]
		if more, err := fn(k, tail); err != nil || !more {
			return err
		}
		if ahead[least] = ahead[least][1:]; len(ahead[least]) == 0 {
			if err := read(least, append(slices.Clone(tail), 0)); err != nil {
				return err
			}
		}
	}
}

// some are at most n keys under prefix from start on.
func (rs Rows) some(prefix, start key, n int) (out []key, err error) {
	err = rs.tx.scan(prefix, start, func(k key) (bool, error) {
		out = append(out, k)
		return len(out) < n, nil
	})
	return out, err
}

// cursorAt leaves out all but order and chain, so that a cursor tells nobody what was looked for.
func cursorAt(tail key) Cursor { return Cursor(base64.RawURLEncoding.EncodeToString(tail[:placeTail])) }

// CursorOf is a cursor of a list that the caller sorts.
func CursorOf(order int64, chain digest.Digest) Cursor { return cursorAt(key{}.time(order).id(chain)) }

// Place returns what CursorOf was given, zeros for the start.
func (c Cursor) Place() (order int64, chain digest.Digest, err error) {
	k, err := c.tail()
	if len(k) == 0 {
		return 0, chain, err
	}
	return timeIn(k), tail(k), nil
}

// tail is where a cursor stands.
func (c Cursor) tail() (key, error) {
	b, err := base64.RawURLEncoding.DecodeString(string(c))
	if err != nil || len(b) != placeTail && len(b) != 0 {
		return nil, fmt.Errorf("cursor of a list: %w: begin the list again", errors.Join(err, ErrNotFound))
	}
	return b, nil
}

// ByBucket returns at most n rows of a bucket, soonest due first.
func (rs Rows) ByBucket(bucket string, from Cursor, n int) ([]Row, Cursor, error) {
	return rs.List(List{Names: []string{bucket}}, from, n)
}

// ByAccount returns at most n rows of an applicant's account, last changed first.
func (rs Rows) ByAccount(account string, from Cursor, n int) ([]Row, Cursor, error) {
	return rs.List(List{Names: []string{ListOf(account)}}, from, n)
}

// Newest returns at most n rows, last changed first.
func (rs Rows) Newest(from Cursor, n int) ([]Row, Cursor, error) {
	return rs.List(List{Names: []string{ListAll}}, from, n)
}
