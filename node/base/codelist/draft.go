package codelist

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
)

// A draft is a list while it is changed.
type draft struct {
	name      string
	base      *List
	provinces *draft
	items     map[string]item
	ended     []item
	became    map[string][]string
	changed   bool
}

func newDraft(name string, provinces *draft) *draft {
	d := &draft{name: name, provinces: provinces, items: map[string]item{}, became: map[string][]string{}}
	d.base, _ = Named(name)
	for _, it := range d.base.items {
		d.items[it.Code] = it
	}
	return d
}

var codeForms = map[string]*regexp.Regexp{
	Provinces: regexp.MustCompile(`^[0-9]{2}$`), Communes: regexp.MustCompile(`^[0-9]{5}$`),
	EthnicGroups: regexp.MustCompile(`^[0-9]{2}$`), Countries: regexp.MustCompile(`^[A-Z]{3}$`),
}

const maxName = 150 // bytes

// apply makes a change, or says what it lacks.
func (d *draft) apply(c Change) (want string) {
	it, known := d.items[c.Code]
	_, over := d.became[c.Code]
	switch {
	case !codeForms[d.name].MatchString(c.Code):
		return fmt.Sprintf("a code like %q", d.base.items[0].Code)
	case input.Line(c.Source) == "":
		return "the source: the resolution or decision that makes the change"
	case over:
		return "a code that has not ended"
	case !known && (c.Ended || c.Name.VI == ""):
		return "the code of an entry, or a name to add it under"
	case c.Ended:
		return d.end(it, c)
	case len(c.Became) > 0:
		return `"ended": true beside "became"`
	case c.Name == directory.Text{} && c.Province == "" && len(c.OtherNames) == 0:
		return `a name, a province, other names, or "ended": true`
	}
	it.Code, it.others = c.Code, slices.Clone(it.others)
	if want := cmp.Or(d.move(&it, c), d.rename(&it, c)); want != "" {
		return want
	}
	for _, other := range d.items {
		if other.Code != it.Code && strings.EqualFold(other.Name.VI, it.Name.VI) {
			return "a name that no other entry has; end or rename " + other.Code + " first"
		}
	}
	d.items[it.Code], d.changed = it, true
	return ""
}

func (d *draft) move(it *item, c Change) (want string) {
	if d.name != Communes {
		if c.Province != "" {
			return "a province only for a commune"
		}
		return ""
	}
	if c.Province == "" && it.in != nil {
		return ""
	}
	province, ok := d.provinces.items[c.Province]
	if !ok {
		return "the code of the commune's province"
	}
	it.in = province.area()
	return ""
}

// unitKinds are the letters of the kinds that the entries of a list have.
var unitKinds = map[string]string{Provinces: "TC", Communes: "PXZ"}

func (d *draft) rename(it *item, c Change) (want string) {
	if c.Name != (directory.Text{}) {
		own, ok := d.place(c.Name.VI)
		if !ok || len(c.Name.EN) > maxName || own.kind == nil && unitKinds[d.name] != "" {
			return fmt.Sprintf("a Vietnamese name like %q, of at most %d bytes",
				capital(d.base.items[0].own.text().VI), maxName)
		}
		if it.own.name != "" && it.own != own {
			it.others = append(it.others, it.own)
		}
		it.own, it.Name = own, directory.Text{VI: own.name, EN: cmp.Or(input.Line(c.Name.EN), own.name)}
	}
	if it.own.kind != nil {
		it.Name = entryName(it.own, it.in)
	}
	for _, text := range c.OtherNames {
		other, ok := d.place(text)
		if !ok {
			return fmt.Sprintf("other names that have letters, and at most %d bytes", maxName)
		}
		it.others = append(it.others, other)
	}
	return ""
}

// place reads a name, with its kind if it begins with one of the list's.
func (d *draft) place(text string) (place, bool) {
	p := place{name: strings.Join(strings.Fields(input.Line(text)), " ")}
	for _, letter := range []byte(unitKinds[d.name]) {
		k := kinds[letter]
		if n := len(k.vi) + 1; len(p.name) > n && strings.EqualFold(p.name[:n], k.vi+" ") {
			p = place{k, p.name[n:]}
			break
		}
	}
	withProvince := d.name == Communes && strings.Contains(p.name, ",")
	return p, keyOf(p.name) != " " && len(p.name) <= maxName && !withProvince
}

func (d *draft) end(it item, c Change) (want string) {
	if c.Name != (directory.Text{}) || c.Province != "" || len(c.OtherNames) > 0 {
		return "no name or province for an entry that ends"
	}
	for _, code := range c.Became {
		if _, ok := d.items[code]; !ok || code == it.Code {
			return fmt.Sprintf("successors that are in the list; add %.20q first", code)
		}
	}
	if d.name == Provinces && len(c.Became) != 1 {
		return "the one province that takes its communes; move others by their own changes"
	}
	delete(d.items, it.Code)
	d.ended, d.became[it.Code], d.changed = append(d.ended, it), c.Became, true
	return ""
}

// follow gives the communes of a province that has changed their new province. Its old name still finds them.
func (d *draft) follow(c Change) {
	province := d.provinces.items[d.provinces.successors(c.Code)[0]]
	var in *area
	for code, it := range d.items {
		if it.in.code != c.Code {
			continue
		}
		if in == nil {
			in = province.area()
			in.spellings = append(in.spellings, it.in.spellings...)
		}
		it.in, it.Name = in, entryName(it.own, in)
		d.items[code], d.changed = it, true
	}
}

// successors returns the entries that stand for some codes after all changes.
func (d *draft) successors(codes ...string) (out []string) {
	codes, seen := slices.Clone(codes), map[string]bool{}
	for i := 0; i < len(codes); i++ {
		code := codes[i]
		if next, ended := d.became[code]; ended && !seen[code] {
			codes = append(codes, next...)
		} else if !seen[code] {
			out = append(out, code)
		}
		seen[code] = true
	}
	return out
}

// formerNames are those of the embedded list and of the entries that have ended. They lead to the present entries.
func (d *draft) formerNames() []name {
	names := slices.Concat(namesOf(d.ended), d.base.names()[len(namesOf(d.base.items)):])
	for i, n := range names {
		names[i].former, names[i].codes = true, strings.Join(d.successors(strings.Fields(n.codes)...), " ")
	}
	return names
}
