package store

import (
	"bytes"
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
)

const (
	maxWord  = 64  // bytes of a word that finds a row
	maxNamed = 700 // bytes of all words of a name, in a key
	// codeSign begins the terms of a row that are no words of its applicant's name.
	codeSign = "="
)

// wordsOf are the words of a name as rows are found by them.
func wordsOf(s string) (out []string) {
	room := maxNamed
	for _, w := range normalize.AlikeWords(s) {
		if room -= len(w) + 1; len(w) <= maxWord && room > 0 {
			out = append(out, w)
		}
	}
	return out
}

// nameOf are the words of a name that find a row. The copy of another office's dossier has none.
func nameOf(r Row) []string {
	if !r.Own() {
		return nil
	}
	out := wordsOf(r.Applicant)
	if r.Respelt {
		own := func(w string) bool { return slices.Contains(out, w) }
		out = append(out, slices.DeleteFunc(wordsOf(normalize.Respell(r.Applicant)), own)...)
	}
	return out
}

func wordCount(w string) key { return derived(tRowCount).text("~word").text(w) }

// wordKeys find a row by the words of its applicant's name and by its codes. Behind the chain stand its procedure and
// the whole name, so that a search for several words reads no row that it does not show.
func (l listed) wordKeys() (out []key) {
	r := l.Row
	about := aboutRow(r, l.name)
	for _, w := range l.name {
		out = append(out, append(derived(tRowTerm).text(w).late(r.Updated).id(r.Chain), about...))
	}
	for _, c := range r.Terms {
		if c != "" && len(c) <= maxWord && !slices.Contains(l.plain, c) {
			out = append(out, derived(tRowTerm).text(codeSign+c).late(r.Updated).id(r.Chain))
		}
	}
	return out
}

// ByTerm returns at most n rows that have a term, the last changed first: a code, or what else PutRow was given.
func (rs Rows) ByTerm(term string, n int) (out []Row, err error) {
	prefix := derived(tRowTerm).text(codeSign + term)
	err = rs.tx.scan(prefix, nil, func(k key) (bool, error) {
		if len(out) == n {
			return false, nil
		}
		r, ok, err := load[Row](rs.tx, rowKey(tail(k)))
		if ok && slices.Contains(r.Terms, term) {
			out = append(out, r)
		}
		return true, err
	})
	return out, err
}

// Search says what names are looked for.
type Search struct {
	// Name holds words of the applicant's name, in any order and without marks if need be. The last may be the
	// beginning of one.
	Name string
	// Sees tells whether the rows of a procedure are found. Of the row it is given the procedure and version are good.
	// nil finds all.
	Sees func(Row) bool
}

// searching is a search under way. It has two parts: rows with the last word itself, then those in which it only
// begins one.
type searching struct {
	Search
	t      *Tx
	words  []string // all but the last, which is in its two spellings in last
	last   []string
	sees   map[string]bool
	byLast bool // the part at hand goes by the last word
}

// searching returns nil for a search without words.
func (rs Rows) searching(s Search) *searching {
	words := wordsOf(s.Name)
	if len(words) == 0 {
		return nil
	}
	out := &searching{
		Search: s, t: rs.tx, words: words[:len(words)-1], last: words[len(words)-1:], sees: map[string]bool{},
	}
	if typed := normalize.Words(s.Name); typed[len(typed)-1] != out.last[0] {
		out.last = append(out.last, typed[len(typed)-1]) // "quy" may become "quyền"
	}
	return out
}

// The parts of what a search finds.
const (
	called  = "a" // the last word is one of the name
	beginsS = "b" // it begins one
)

// Found returns at most n rows that a search finds, from a cursor on: first those whose name has the last word itself,
// in each part the last changed first.
func (rs Rows) Found(s Search, from Cursor, n int) (out []Row, next Cursor, err error) {
	in := rs.searching(s)
	if in == nil {
		return nil, "", nil
	}
	part, rest := called, from
	if from != "" {
		part, rest = string(from[:1]), from[1:]
	}
	if part < called || part > beginsS {
		return nil, "", fmt.Errorf("cursor of a search: %w: begin the search again", ErrNotFound)
	}
	start, err := rest.tail()
	if err != nil {
		return nil, "", err
	}
	for ; err == nil && next == "" && part <= beginsS; part, start = string(part[0]+1), nil {
		err = in.each(part, start, n+1, func(k, tail key) (bool, error) {
			if len(out) == n {
				next = Cursor(part) + cursorAt(tail)
				return false, nil
			}
			r, ok, err := load[Row](rs.tx, rowKey(digest.Digest(tail[8:placeTail])))
			if ok && entriesOf(r)[string(k)] {
				out = append(out, r)
			}
			return true, err
		})
	}
	return out, next, err
}

// maxCounted bounds the entries that CountFound reads: who finds so many looks for something else.
const maxCounted = 4000

// CountFound is how many rows a search finds. Where it stopped counting, whole is false and there may be more.
func (rs Rows) CountFound(s Search) (n int, whole bool, err error) {
	in := rs.searching(s)
	if in == nil {
		return 0, true, nil
	}
	left := maxCounted
	for _, part := range []string{called, beginsS} {
		ways, err := in.ways(part)
		for i := 0; i < len(ways) && err == nil && left > 0; i++ {
			err = rs.tx.scan(ways[i], nil, func(k key) (bool, error) {
				if left--; in.fits(part, ways[i], k[len(ways[i]):]) {
					n++
				}
				return left > 0, nil
			})
		}
		if err != nil || left == 0 {
			return n, false, err
		}
	}
	return n, true, nil
}

// each calls fn with the entries of a part in order, each row's once.
func (s *searching) each(part string, start key, n int, fn func(k, tail key) (bool, error)) error {
	ways, err := s.ways(part)
	if err != nil {
		return err
	}
	return s.t.Rows().merge(ways, start, n, func(k, tail key) (bool, error) {
		if !s.fits(part, k[:len(k)-len(tail)], tail) {
			return true, nil
		}
		return fn(k, tail)
	})
}

// ways are the words whose rows a part looks through: those of the last word, or an earlier one that fewer names have.
func (s *searching) ways(part string) ([]key, error) {
	ways, err := s.lastWays(part)
	if s.byLast = true; err != nil || len(s.words) == 0 {
		return ways, err
	}
	least := 0
	for _, way := range ways {
		n, errCount := s.t.Rows().number(wordCount(string(s.wordOf(way))))
		least, err = least+n, errors.Join(err, errCount)
	}
	for _, w := range s.words {
		n, errCount := s.t.Rows().number(wordCount(w))
		if err = errors.Join(err, errCount); n < least {
			least, ways, s.byLast = n, []key{derived(tRowTerm).text(w)}, false
		}
	}
	return ways, err
}

func (s *searching) wordOf(way key) []byte { return way[len(derived(tRowTerm)) : len(way)-1] }

func (s *searching) lastWays(part string) (out []key, err error) {
	table := derived(tRowTerm)
	if part == called {
		return []key{slices.Clone(table).text(s.last[0])}, nil
	}
	for _, begin := range s.last {
		some, err := s.longer(begin)
		if err != nil {
			return nil, err
		}
		out = append(out, some...)
	}
	sorting.SortFunc(out, slices.Compare)
	return slices.CompactFunc(out, slices.Equal), nil
}

// longer are the other words that begin with what was typed.
func (s *searching) longer(begin string) (out []key, err error) {
	table := derived(tRowTerm)
	err = s.t.skipScan(slices.Concat(table, key(clean(begin))), func(k key) key {
		word := k[:len(table)+bytes.IndexByte(k[len(table):], 0)+1]
		if w := string(s.wordOf(word)); w != s.last[0] {
			out = append(out, word)
		}
		return end(word)
	})
	return out, err
}

// fits tells whether an entry under a word is of a row that is looked for, and the one of its entries in this part
// that counts.
func (s *searching) fits(part string, way, tail key) bool {
	about := tail[placeTail:]
	if len(about) == 0 {
		return false
	}
	about = about[:len(about)-1]
	end := bytes.LastIndexByte(about, 0)
	name := about[end+1:]
	for _, w := range s.words {
		if !hasWord(name, w) {
			return false
		}
	}
	if end < 0 || hasWord(name, s.last[0]) != (part == called) || !s.seesWork(about[:end]) {
		return false
	}
	if part == called {
		return true
	}
	least := s.leastBegun(name)
	return least != nil && (!s.byLast || bytes.Equal(least, s.wordOf(way)))
}

func hasWord(name []byte, word string) bool {
	for len(name) > 0 {
		var w []byte
		if w, name, _ = bytes.Cut(name, []byte{' '}); string(w) == word {
			return true
		}
	}
	return false
}

// leastBegun is the least word of a name that the last word begins, nil for none.
func (s *searching) leastBegun(name []byte) (least []byte) {
	for w := range bytes.FieldsSeq(name) {
		for _, begin := range s.last {
			if bytes.HasPrefix(w, []byte(begin)) && (least == nil || bytes.Compare(w, least) < 0) {
				least = w
			}
		}
	}
	return least
}

func (s *searching) seesWork(work []byte) bool {
	sees, known := s.sees[string(work)]
	if !known {
		sees = s.Sees == nil || s.Sees(workRow(string(work)))
		s.sees[string(work)] = sees
	}
	return sees
}

// aboutRow is the kind of work of a row and the words of its name.
func aboutRow(r Row, name []string) key {
	return key(nil).text(workOf(r)).text(strings.Join(name, " "))
}
