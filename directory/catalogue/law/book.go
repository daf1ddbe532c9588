package law

import (
	"bytes"
	"cmp"
	_ "embed"
	"encoding/json"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/lazy"
)

// Annex is the name under which a [Book] is published.
const Annex = "law"

// Book is the list of legal acts.
type Book struct {
	Acts []Act `json:"acts"`
	// Revision is that of the built-in book whose acts it has taken: see [Book.Corrected].
	Revision int `json:"revision,omitempty"`
}

// Act is a legal act (văn bản quy phạm pháp luật).
type Act struct {
	Number string `json:"number"` // as [Number] writes it: "217/2026/NĐ-CP"
	// Title is in Vietnamese, without the number. That of a law is its name: "Luật Hộ tịch".
	Title string `json:"title"`
	// From is its first day. An act that changes no other may lack it. To is its last day, if it names one itself.
	From    directory.Date `json:"from,omitempty"`
	To      directory.Date `json:"to,omitempty"`
	Changes []Change       `json:"changes,omitempty"`
	// Source says what was read. Unconfirmed is set while that is not the act's own text.
	Source      string `json:"source,omitempty"`
	Unconfirmed bool   `json:"unconfirmed,omitempty"`
	// Reviewed is set once an editor has gone through all that its amendments and partial repeals touch.
	Reviewed bool `json:"reviewed,omitempty"`
	// Citation is how results cite it: kind, number, day, issuer and subject. They also cite it for what it repeals.
	Citation string `json:"citation,omitempty"`
	// Revision is that of the built-in book which added it.
	Revision int `json:"revision,omitempty"`
}

// With returns the act with a change added, in the place of any other of the same act.
func (a Act) With(c Change) Act {
	others := slices.DeleteFunc(slices.Clone(a.Changes), func(o Change) bool { return Same(o.Number, c.Number) })
	a.Changes = append(others, c)
	return a
}

// How says what an act does to another.
type How string

// The ways, the strongest first. An act that reaches its own last day counts as repealed by itself.
const (
	Repeals     How = "repeals"
	RepealsPart How = "repeals_part"
	Amends      How = "amends"
)

// Hows lists the ways, the strongest first.
func Hows() []How { return []How{Repeals, RepealsPart, Amends} }

func (h How) order() int { return slices.Index(Hows(), h) }

// Change is what an act does to one other act, which need not be in the book.
type Change struct {
	Number string `json:"number"`
	How    How    `json:"how"`
	Parts  string `json:"parts,omitempty"` // the articles, in the act's words
	// From is set where the change does not hold from the first day of the act that makes it.
	From directory.Date `json:"from,omitempty"`
}

// Bounds of texts, in characters.
const (
	MaxTitle = 500
	MaxParts = 600
)

//go:embed builtin.json
var builtin string

// Builtin is the body of the annex that holds until a province publishes its own.
func Builtin() []byte { return []byte(builtin) }

// Parse reads the body of the annex, or the built-in one for an empty body. It ignores members that it does not know.
// A body that is no book gives no acts: [Lint] lets nobody publish one.
func Parse(body []byte) (b Book) {
	if len(body) == 0 {
		body = Builtin()
	}
	if json.Unmarshal(body, &b) != nil {
		return Book{}
	}
	return b
}

// Among returns the book that holds on a day, given the published annexes.
func Among(annexes []directory.Annex, on directory.Date) Book {
	a, _ := directory.AnnexOn(annexes, Annex, on)
	return Parse(a.Body)
}

// Annex returns the book as it is published.
func (b Book) Annex() directory.Annex {
	var body bytes.Buffer
	e := json.NewEncoder(&body)
	e.SetEscapeHTML(false)
	e.Encode(b) // strings and booleans always encode
	return directory.Annex{Name: Annex, Body: bytes.TrimSpace(body.Bytes())}
}

func (b Book) index(text string) int {
	n, ok := parseNumber(text)
	return slices.IndexFunc(b.Acts, func(a Act) bool {
		if !ok || !strings.Contains(a.Number, n.serial) || !strings.Contains(a.Number, n.year) {
			return false
		}
		other, _ := parseNumber(a.Number)
		return other == n
	})
}

// Act finds an act by its number, in any spelling.
func (b Book) Act(number string) (Act, bool) {
	if i := b.index(number); i >= 0 {
		return b.Acts[i], true
	}
	return Act{}, false
}

// With returns the book with an act added, or put in the place of the one of its number.
func (b Book) With(a Act) Book {
	b.Acts = slices.Clone(b.Acts)
	if i := b.index(a.Number); i >= 0 {
		b.Acts[i] = a
	} else {
		b.Acts = append(b.Acts, a)
	}
	return b
}

// Without returns the book without the act of a number.
func (b Book) Without(number string) Book {
	if i := b.index(number); i >= 0 {
		b.Acts = slices.Delete(slices.Clone(b.Acts), i, i+1)
	}
	return b
}

// Differing returns the acts that are added or changed since an earlier book, and those that are gone.
func (b Book) Differing(before Book) (entered, removed []Act) {
	for _, a := range b.Acts {
		old, _ := before.Act(a.Number)
		if !bytes.Equal(Book{Acts: []Act{old}}.Annex().Body, Book{Acts: []Act{a}}.Annex().Body) {
			entered = append(entered, a)
		}
	}
	for _, a := range before.Acts {
		if b.index(a.Number) < 0 {
			removed = append(removed, a)
		}
	}
	return entered, removed
}

var lineDay = lazy.Regexp(`(?:ke )?(?:tu|from) ` + dayPattern + `$`)

// ParseChange reads a change as an editor types it: the articles if any, the act, and a day if it has its own.
//
//	Điều 4, Điều 10 Nghị định 151/2025/NĐ-CP từ 01/03/2027
//
// It is false unless the line names one act in full. Words after its number, day and issuer are ignored.
func ParseChange(how How, line string) (Change, bool) {
	t := spanOf(line).trim()
	all := identified(t)
	if n := len(all); n > 1 && strings.HasSuffix(t.plain[:all[n-1].start], ": ") { // the articles name another act
		all = all[n-1:]
	}
	if len(all) != 1 || all[0].loose {
		return Change{}, false
	}
	c := Change{Number: all[0].spelled(t), How: how, From: dayIn(lineDay(), t.plain)}
	if c.From == "" && lineDay().MatchString(t.plain) {
		return Change{}, false
	}
	c.Parts = partsOf(t.cut(0, all[0].start))
	return c, true
}

// Line writes the change as [ParseChange] reads it.
func (c Change) Line() string {
	line := c.Number
	if c.Parts != "" {
		line = c.Parts + ": " + line
	}
	if c.From != "" {
		line += " từ " + c.From.Time().Format("02/01/2006")
	}
	return line
}

// Name is the number of an act with the word for its kind, in "vi" or "en": "Nghị định 175/2024/NĐ-CP".
func Name(number, lang string) string {
	n, _ := parseNumber(number)
	for _, k := range [][3]string{
		{"nd", "Nghị định", "Decree"}, {"tt", "Thông tư", "Circular"}, {"qd", "Quyết định", "Decision"},
		{"nq", "Nghị quyết", "Resolution"}, {"ct", "Chỉ thị", "Directive"},
	} {
		if strings.HasPrefix(n.sign, k[0]) {
			return directory.Text{VI: k[1], EN: k[2]}.In(lang) + " " + number
		}
	}
	return number // the Assembly numbers its laws and resolutions alike
}

// Effect is a change with the act that makes it. From is always set.
type Effect struct {
	Change
	// Title is that of the changed act, if the book has it.
	Title string `json:"title,omitempty"`
	// By is the act that makes the change; "" where an act ends on its own last day.
	By          string `json:"by,omitempty"`
	Unconfirmed bool   `json:"unconfirmed,omitempty"`
	Reviewed    bool   `json:"reviewed,omitempty"`
}

// Name names the changed act: a law by its title, any other by its kind.
func (e Effect) Name(lang string) string {
	if name := Name(e.Number, lang); name != e.Number || e.Title == "" {
		return name
	}
	return shorten(e.Title, 60) + " (" + e.Number + ")"
}

// effects lists all that the acts do: the strongest first, then the earliest.
func (b Book) effects() (out []Effect) {
	for _, a := range b.Acts {
		if a.To.Validate() == nil {
			end := Change{Number: a.Number, How: Repeals, From: a.To.AddDays(1)}
			out = append(out, Effect{Change: end, Unconfirmed: a.Unconfirmed})
		}
		for _, c := range a.Changes {
			if c.From = cmp.Or(c.From, a.From); c.From != "" && c.How.order() >= 0 {
				out = append(out, Effect{Change: c, By: a.Number, Unconfirmed: a.Unconfirmed, Reviewed: a.Reviewed})
			}
		}
	}
	slices.SortStableFunc(out, func(x, y Effect) int {
		return cmp.Or(x.How.order()-y.How.order(), cmp.Compare(x.From, y.From))
	})
	return out
}
