package law

import (
	"cmp"
	"slices"
	"strings"
	"sync"

	"motcua/directory"
	"motcua/directory/lazy"
)

// Index finds the acts of a book in free text. It remembers each text that it has read, so give it only those of a
// catalogue. It is safe for concurrent use.
type Index struct {
	effects []Effect
	acts    map[number]Act
	known   map[[2]string][]number // by serial and year
	on      map[number][]int       // into effects, by the changed act
	by      []number               // of each effect
	laws    []namedLaw
	home    string // the province of the latest provincial act: a text that names no issuer means this one

	mu   sync.RWMutex
	read map[string][]citation // by the text that cites them
}

// namedLaw is a law that texts may cite by name and year: "Luật Hộ tịch năm 2014".
type namedLaw struct {
	number
	name string // plain
}

// Index prepares the book for reading references.
func (b Book) Index() *Index {
	x := &Index{effects: b.effects(), known: map[[2]string][]number{}, on: map[number][]int{}}
	x.acts = map[number]Act{}
	var latest directory.Date
	for _, a := range b.Acts {
		n := x.note(a.Number)
		x.acts[n] = a
		if a.From >= latest && isProvince(n.issuer) {
			x.home, latest = n.issuer, a.From
		}
		if name := spanOf(a.Title).trim().plain; n.rank() <= 1 && name != "" {
			x.laws = append(x.laws, namedLaw{n, name})
		}
	}
	for i, e := range x.effects {
		n := x.note(e.Number)
		x.effects[i].Title, x.on[n], x.by = x.acts[n].Title, append(x.on[n], i), append(x.by, x.note(e.By))
	}
	return x
}

func (x *Index) note(text string) number {
	n, ok := parseNumber(text)
	if key := [2]string{n.serial, n.year}; ok && !slices.Contains(x.known[key], n) {
		x.known[key] = append(x.known[key], n)
	}
	return n
}

// citation is an act that a text names. It is loose if the text may mean another act of that number.
type citation struct {
	number
	loose   bool
	unknown string // its number, if the book does not know it
}

var (
	// superseded comes before an act that a text names only as the predecessor of its basis.
	superseded = lazy.Regexp(`\b(thay the|thay cho|thay|bai bo|replaces|replacing)( cho)? $`)
	yearAfter  = lazy.Regexp(`^,? \(?(?:nam |ngay \d{1,2}(?: thang |/)\d{1,2}(?: nam |/))?(\d{4})\b`)
)

// cited lists the acts that a text names. The caller must not change the list.
func (x *Index) cited(text string) []citation {
	x.mu.RLock()
	found, known := x.read[text]
	x.mu.RUnlock()
	if known {
		return found
	}

	found = x.findCitations(text)
	x.mu.Lock()
	defer x.mu.Unlock()
	if x.read == nil {
		x.read = map[string][]citation{}
	}
	x.read[text] = found
	return found
}

func (x *Index) findCitations(text string) (out []citation) {
	s := spanOf(text)
	plain := s.plain
	for _, r := range identified(s) {
		if superseded().MatchString(plain[max(r.start-20, 0):r.start]) {
			continue
		}
		fits := x.fitting(r)
		if len(fits) == 0 {
			out = append(out, citation{number: r.number, unknown: r.spelled(s)})
		}
		for _, n := range fits {
			out = append(out, citation{number: n, loose: r.loose || !x.surelySame(n, r.number)})
		}
	}
	for _, l := range x.laws {
		if _, after, ok := strings.Cut(plain, l.name); ok {
			if m := yearAfter().FindStringSubmatch(after); m != nil && m[1] == l.year {
				out = append(out, citation{number: l.number})
			}
		}
	}
	return out
}

// fitting lists the known acts that a reference may mean. One without a sign counts only if a single act fits.
func (x *Index) fitting(r reference) []number {
	fits := slices.DeleteFunc(slices.Clone(x.known[[2]string{r.serial, r.year}]), func(n number) bool {
		return !n.mayBe(r.number) && !(r.loose && (strings.HasPrefix(n.sign, r.sign) || r.sign+n.sign == "nqqh"))
	})
	if r.loose && len(fits) > 1 {
		return nil
	}
	return fits
}

// surelySame tells whether a known act and a cited one that may be the same agree in year and issuer.
func (x *Index) surelySame(known, cited number) bool {
	issuer := cmp.Or(known.issuer, x.home)
	return known.signedIn == cited.signedIn && (issuer == "" || issuer == cmp.Or(cited.issuer, x.home))
}

// hit is an effect on the act that one line of a basis names.
type hit struct {
	effect, line int
	loose        bool
}

// hits lists the effects on a basis, the strongest first. It leaves out:
//   - all but the first end of an act, and the amendments and partial repeals of an act that has ended by today;
//   - amendments and partial repeals by an act that the basis names too: whoever wrote it knew of them.
func (x *Index) hits(basis []string, today directory.Date) (out []hit) {
	named := map[number]bool{}
	for _, line := range basis {
		for _, c := range x.cited(line) {
			named[c.number] = true
		}
	}
	for i, line := range basis {
		for _, c := range x.cited(line) {
			for j, at := range x.on[c.number] {
				e, first := x.effects[at], x.effects[x.on[c.number][0]]
				ended := j > 0 && first.How == Repeals && (e.How == Repeals || first.From <= max(today, e.From))
				known := e.How != Repeals && named[x.by[at]]
				if !ended && !known && !slices.ContainsFunc(out, func(h hit) bool { return h.effect == at }) {
					out = append(out, hit{at, i, c.loose})
				}
			}
		}
	}
	slices.SortFunc(out, func(a, b hit) int { return a.effect - b.effect })
	return out
}

// Ended lists the acts of a legal basis that have wholly ended by a day. It is for citizens, so it passes over a
// reference that might mean another act.
func (x *Index) Ended(basis []string, on directory.Date) (out []Effect) {
	for _, h := range x.hits(basis, on) {
		if e := x.effects[h.effect]; e.How == Repeals && e.From <= on && !h.loose {
			out = append(out, e)
		}
	}
	return out
}
