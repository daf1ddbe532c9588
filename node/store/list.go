package store

import (
	"bytes"
	"encoding/base64"
	"encoding/binary"
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
)

// Lists show a page of rows at a time and say how many there are. Neither takes longer for there being more: within a list rows stand by the kind of
// work that they ask for, so that what somebody does not work on is not read, and each kind has its numbers by day.

// Cursor is where a list goes on; "" is its start as an argument and its end as an answer. It is safe to show, and stays good while rows change.
type Cursor string

// The lists besides those of buckets.
const (
	ListAll   = "*"
	ListTaken = "~taken" // rows with this term
	ListNews  = "~news"  // rows whose handling has news
	ofAccount = "@"
)

// MarkTaken is the term of rows that ListTaken lists.
const MarkTaken = ListTaken

// ListOf names the list of an applicant's dossiers.
func ListOf(account string) string { return ofAccount + account }

// List says which rows are listed: those of some lists, in one order. Buckets are in the order of due dates, and behind those the rows that have none,
// the longest unchanged first; all other lists begin with the row that was changed last.
type List struct {
	Names []string
	// Sees tells whether rows of a kind of work are listed. Of the row it is given the bucket, kind, procedure, version and step are good. nil lists all.
	Sees func(Row) bool
	// Before leaves out the rows of buckets that are due at that time or later, Unix seconds, or never; 0 leaves out none.
	Before int64
}

// place is where a row stands in a list.
type place struct {
	list, work string
	order      uint64 // smaller first
	chain      digest.Digest
}

// placeTail is the length of what follows list and work in a key: order and chain. Rows of the first release have the same.
const placeTail = 8 + digest.Size

const (
	undated = int64(1) << 41 // rows without a due date come behind those that have one
	day     = 24 * 60 * 60
)

func (p place) key(g generation) key {
	return g.table(tRowPlace).text(p.list).text(p.work).number(p.order).id(p.chain)
}

// places are those of a row.
func places(r Row) []place {
	late := math.MaxUint64 - (uint64(r.Updated) ^ 1<<63)
	seen := workOf(Row{Procedure: r.Procedure, ProcVersion: r.ProcVersion})
	out := []place{{ListAll, seen, late, r.Chain}}
	if r.Bucket != "" {
		due := r.Due
		if due <= 0 {
			due = undated + r.Updated/1000
		}
		out = append(out, place{r.Bucket, workOf(r), uint64(due) ^ 1<<63, r.Chain})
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
func workOf(r Row) string {
	return strings.Join([]string{strconv.Itoa(int(r.Kind)), r.Procedure, strconv.Itoa(int(r.ProcVersion)), r.Step}, "\x01")
}

// workRow is a row of a kind of work.
func workRow(list, work string) Row {
	r := Row{Bucket: list}
	if parts := strings.Split(work, "\x01"); len(parts) == 4 {
		kind, _ := strconv.Atoi(parts[0])
		version, _ := strconv.ParseUint(parts[2], 10, 32)
		r.Kind, r.Procedure, r.ProcVersion, r.Step = RowKind(kind), parts[1], uint32(version), parts[3]
	}
	if list == ListAll || list == ListTaken || strings.HasPrefix(list, ofAccount) {
		r.Bucket = ""
	}
	return r
}

// count adds n for each place of a row to the numbers that change.
func (g generation) count(r Row, counts map[string]int, n int) {
	if g == firstRows {
		return
	}
	for _, p := range places(r) {
		on := uint64(0)
		if p.list == r.Bucket {
			on = (p.order ^ 1<<63) / day
		}
		k := string(g.table(tRowCount).text(p.list).text(p.work).number(on))
		if counts[k] += n; counts[k] == 0 {
			delete(counts, k)
		}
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

// counted is the number of rows of a kind of work that are due on a day, counted from 1970.
type counted struct {
	list, work string
	day        int64
	n          int
}

// counts calls fn with the numbers of what l lists.
func (rs Rows) counts(g generation, l List, fn func(counted) error) error {
	for _, name := range l.Names {
		prefix := g.table(tRowCount).text(name)
		work, sees := "\x00", false
		err := rs.tx.scan(prefix, nil, func(k key) (bool, error) {
			c := counted{list: name, work: string(k[len(prefix) : len(k)-9]), day: int64(binary.BigEndian.Uint64(k[len(k)-8:]))}
			if c.work != work {
				work, sees = c.work, l.Sees == nil || l.Sees(workRow(name, c.work))
			}
			if !sees {
				return true, nil
			}
			n, err := rs.number(k)
			if c.n = n; err == nil {
				err = fn(c)
			}
			return true, err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// Count is how many rows a list has.
func (rs Rows) Count(l List) (int, error) {
	before := l.Before
	if before == 0 {
		before = math.MaxInt64
	}
	ns, err := rs.CountBefore(l, before)
	return ns[0], err
}

// CountBefore is how many rows of a list are due before each of some times, Unix seconds.
func (rs Rows) CountBefore(l List, times ...int64) ([]int, error) {
	out := make([]int, len(times))
	now, err := rs.standing()
	if err != nil {
		return out, err
	}
	if now.Number == firstRows {
		return out, rs.firstCount(l, times, out)
	}
	return out, rs.counts(now.Number, l, func(c counted) error {
		for i, at := range times {
			switch {
			case c.day < at/day:
				out[i] += c.n
			case c.day == at/day: // a part of them
				n, err := rs.countPart(now.Number, c, at)
				if out[i] += n; err != nil {
					return err
				}
			}
		}
		return nil
	})
}

// countPart counts the rows of a day that are due before a time.
func (rs Rows) countPart(g generation, c counted, at int64) (n int, err error) {
	prefix := g.table(tRowPlace).text(c.list).text(c.work)
	end := slices.Clone(prefix).time(at)
	err = rs.tx.scan(prefix, slices.Clone(prefix).time(c.day*day), func(k key) (bool, error) {
		if bytes.Compare(k, end) >= 0 {
			return false, nil
		}
		n++
		return true, nil
	})
	return n, err
}

// List returns at most n rows of a list, from a cursor on.
func (rs Rows) List(l List, from Cursor, n int) (out []Row, next Cursor, err error) {
	now, err := rs.standing()
	if err != nil {
		return nil, "", err
	}
	start, err := from.tail()
	if err != nil {
		return nil, "", err
	}
	ways, err := rs.ways(now.Number, l)
	if err != nil {
		return nil, "", err
	}
	end := []byte(nil)
	if l.Before != 0 {
		end = key{}.time(l.Before)
	}
	err = rs.merge(ways, start, n+1, func(k, tail key) (bool, error) {
		if end != nil && bytes.Compare(tail, end) >= 0 {
			return false, nil
		}
		if len(out) == n {
			next = cursorAt(tail)
			return false, nil
		}
		r, ok, err := load[Row](rs.tx, now.Number.row(digest.Digest(tail[8:placeTail])))
		if ok && now.Number.has(r, k) && (now.Number != firstRows || l.Sees == nil || l.Sees(r)) {
			out = append(out, r)
		}
		return true, err
	})
	return out, next, err
}

// ways are the beginnings of the keys under which the rows of a list stand in order.
func (rs Rows) ways(g generation, l List) (out []key, err error) {
	if g == firstRows {
		for _, name := range l.Names {
			out = append(out, firstList(name))
		}
		return out, nil
	}
	last := counted{work: "\x00"}
	err = rs.counts(g, l, func(c counted) error {
		if c.list != last.list || c.work != last.work {
			last = c
			out = append(out, g.table(tRowPlace).text(c.list).text(c.work))
		}
		return nil
	})
	return out, err
}

// firstList is where the rows of the first release stand in a list.
func firstList(name string) key {
	switch {
	case name == ListAll:
		return tRowNewest.key()
	case name == ListTaken:
		return tRowTerm.named(MarkTaken)
	case strings.HasPrefix(name, ofAccount):
		return tRowAccount.named(strings.TrimPrefix(name, ofAccount))
	}
	return tRowBucket.named(name)
}

// firstCount counts rows of the first release, one by one.
func (rs Rows) firstCount(l List, times []int64, out []int) error {
	for from := Cursor(""); ; {
		rows, next, err := rs.List(l, from, 500)
		if err != nil {
			return err
		}
		for _, r := range rows {
			for i, at := range times {
				if r.Bucket == "" || r.Due < at && r.Due > 0 || at == math.MaxInt64 {
					out[i]++
				}
			}
		}
		if from = next; from == "" {
			return nil
		}
	}
}

// merge calls fn with the keys under several beginnings, and with what follows there, in the order of that, until it returns false. About n are wanted.
func (rs Rows) merge(ways []key, start key, n int, fn func(k, tail key) (more bool, err error)) error {
	share := n/max(1, len(ways)) + 1
	ahead := make([][]key, len(ways))
	read := func(i int, from key) (err error) {
		ahead[i], err = rs.some(ways[i], slices.Concat(ways[i], from), share)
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
			if len(ahead[i]) > 0 && (least < 0 || bytes.Compare(ahead[i][0][len(ways[i]):], ahead[least][0][len(ways[least]):]) < 0) {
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
