package pades

import (
	"bytes"
	"math"
	"slices"

	"motcua/node/document/pdf"
)

const white = " \t\r\n\x00"

// maxPadding bounds the white space at the end. With more, viewers miss the cross-references and repair the file.
const maxPadding = 960

// Bounds of a comparison. A picture that covers more of a page than maxCover could hide its text.
const (
	maxSteps = 4 << 20
	maxCover = 0.2
)

// since tells whether a file shows what an intact signature has signed, apart from the later signatures.
//
// It compares the two documents object by object from their catalogs, so it does not matter how an update is written.
// Every appended version of an object is compared, listed or not: a viewer that repairs the file might show it.
func (s Signature) since(f *pdf.File, file []byte, later []Signature) (Integrity, Cover) {
	c, same := s.compare(f, file, later)
	if !same {
		return Amended, Uncovered
	}
	return Intact, s.coverOf(c.old, c.pictures)
}

// compare does the work of since. Free are further entries of the catalog that may change.
func (s Signature) compare(f *pdf.File, file []byte, later []Signature, free ...pdf.Name) (c comparison, same bool) {
	tail := bytes.TrimRight(file[s.Length:], white)
	if len(file)-s.Length-len(tail) > maxPadding {
		return c, false
	}
	if len(tail) == 0 {
		return c, true
	}
	old, err := f.Revision(s.Length)
	if err != nil || f.Start < s.Length || !endsProperly(tail) {
		return c, false
	}
	c = comparison{
		old: old, now: f, signer: s, later: later, free: free,
		seen: map[visit]bool{}, pages: map[pdf.Ref]pdf.Rect{}, pictures: map[picture]bool{},
	}
	c.appended, err = f.AppendedFrom(s.Length)
	same = err == nil && c.unchanged()
	return c, same
}

func (c *comparison) unchanged() bool {
	pages, err := c.now.Pages()
	for _, p := range pages {
		c.pages[p.Ref] = c.now.Rect(p.Dict["MediaBox"])
	}
	was := c.old.Trailer
	c.root, _ = was["Root"].(pdf.Ref)
	size := min(c.old.Int(was["Size"]), c.old.Numbers())
	for _, is := range append(c.appended.Trailers, c.now.Trailer) {
		if is["Encrypt"] != nil || c.now.Int(is["Size"]) < size {
			return false // viewers may ignore the objects from Size on
		}
		c.todo = append(c.todo, pair{was["Root"], is["Root"]})
	}
	for len(c.todo) > 0 {
		p := c.todo[len(c.todo)-1]
		if c.todo = c.todo[:len(c.todo)-1]; !c.same(p.old, p.now) {
			return false
		}
	}
	return err == nil && c.old.Err() == nil && c.now.Err() == nil
}

// every tells whether something holds for an object of the file, and for each version of it that was appended.
func (c *comparison) every(o pdf.Object, holds func(pdf.Object) bool) bool {
	fails := func(version pdf.Object) bool { c.steps++; return c.steps > maxSteps || !holds(version) }
	ref, isRef := o.(pdf.Ref)
	return !fails(c.now.Resolve(o)) && !(isRef && slices.ContainsFunc(c.appended.Versions[ref.Number], fails))
}

func endsProperly(tail []byte) bool {
	tail, ok := bytes.CutSuffix(tail, []byte("%%EOF"))
	return ok && bytes.HasSuffix(bytes.TrimRight(tail, white+"0123456789"), []byte("startxref"))
}

type (
	pair  struct{ old, now pdf.Object }
	visit struct{ old, now pdf.Ref }
)

type comparison struct {
	old, now *pdf.File
	appended pdf.Appended
	signer   Signature // of old
	later    []Signature
	free     []pdf.Name
	pictures map[picture]bool     // of those later signers whom the signer has not announced
	root     pdf.Ref              // in old
	pages    map[pdf.Ref]pdf.Rect // in now
	seen     map[visit]bool
	todo     []pair
	steps    int
}

// same compares two objects, and queues their parts.
func (c *comparison) same(a, b pdf.Object) bool {
	from, isRef := a.(pdf.Ref)
	to, bothRefs := b.(pdf.Ref)
	if isRef && bothRefs {
		if c.seen[visit{from, to}] {
			return true
		}
		c.seen[visit{from, to}] = true
	}
	return c.every(b, func(version pdf.Object) bool { return c.sameVersion(a, version, to) })
}

// sameVersion compares an old object with b, which is no reference. To is the reference that led to b, if any.
func (c *comparison) sameVersion(a, b pdf.Object, to pdf.Ref) bool {
	from, isRef := a.(pdf.Ref)
	switch a := c.old.Resolve(a).(type) {
	case pdf.Dict:
		b, ok := b.(pdf.Dict)
		if box, isPage := c.pages[to]; isPage {
			return ok && c.samePage(a, b, from, box)
		}
		if isRef && from == c.root {
			return ok && c.sameCatalog(a, b)
		}
		if c.old.Name(a["Type"]) == "OCG" && from != to {
			return false // a layer is shown or hidden by its number
		}
		if by, signed := c.signedLater(b); signed && c.old.Name(a["FT"]) == "Sig" && a["V"] == nil {
			c.note(by, picture{Rect: c.now.Rect(b["Rect"]), prepared: true})
			return c.entries(a, b, "V", "AP", "F", "Ff", "MK", "DA", "DR", "Lock", "P")
		}
		return ok && c.entries(a, b)
	case pdf.Stream:
		b, ok := b.(pdf.Stream)
		c.steps += len(a.Raw) >> 8
		length := c.now.Int(b.Dict["Length"])
		whole := length == len(b.Raw) || length == c.old.Int(a.Dict["Length"])
		return ok && whole && bytes.Equal(a.Raw, b.Raw) && c.entries(a.Dict, b.Dict, "Length")
	case pdf.Array:
		b, ok := b.(pdf.Array)
		return ok && c.elements(a, b)
	case float64: // a program that writes a page anew rounds its fractions; a whole number may be a count
		d := math.Abs(a - c.now.Number(b))
		return isNumber(b) && (d == 0 || a != math.Trunc(a) && d <= min(0.1, 1e-4*math.Abs(a)))
	case pdf.String:
		c.steps += len(a) >> 8
		return a == b
	default:
		return a == b
	}
}

func isNumber(o pdf.Object) bool {
	switch o.(type) {
	case int64, float64:
		return true
	}
	return false
}

func (c *comparison) entries(a, b pdf.Dict, except ...pdf.Name) bool {
	c.steps += len(a) + len(b)
	for key := range b {
		if a[key] == nil && b[key] != nil && !slices.Contains(except, key) {
			return false
		}
	}
	for key := range a {
		if !slices.Contains(except, key) {
			c.todo = append(c.todo, pair{a[key], b[key]})
		}
	}
	return true
}

func (c *comparison) elements(a, b pdf.Array) bool {
	c.steps += len(a)
	for i := range min(len(a), len(b)) {
		c.todo = append(c.todo, pair{a[i], b[i]})
	}
	return len(a) == len(b)
}

func (c *comparison) sameCatalog(a, b pdf.Dict) bool {
	was, free := c.old.Dict(a["AcroForm"]), []pdf.Name{"Fields", "SigFlags"}
	if len(c.later) > 0 { // signing programs add the fonts of their appearances
		free = append(free, "DR", "DA", "NeedAppearances")
	}
	holdsText := func(field pdf.Object) bool { c.steps++; return c.old.Name(c.old.Dict(field)["FT"]) != "Sig" }
	sameForm := func(form pdf.Object) bool {
		is := c.now.Dict(form)
		if slices.ContainsFunc(c.old.Array(was["Fields"]), holdsText) && !c.sameLook(was, is) {
			return false
		}
		return c.entries(was, is, free...) && c.every(is["Fields"], func(fields pdf.Object) bool {
			_, ok := c.grown(was["Fields"], fields)
			return ok
		})
	}
	except := append([]pdf.Name{"AcroForm", "DSS", "Extensions", "Version", "Metadata"}, c.free...)
	return c.every(b["AcroForm"], sameForm) && c.entries(a, b, except...)
}

// sameLook compares what viewers draw the fields of a form with. Fonts may be added.
func (c *comparison) sameLook(was, is pdf.Dict) bool {
	if was["DA"] != nil {
		c.todo = append(c.todo, pair{was["DA"], is["DA"]})
	}
	keepsFonts := func(fonts pdf.Object) bool {
		for name, font := range c.old.Dict(c.old.Dict(was["DR"])["Font"]) {
			c.steps++
			c.todo = append(c.todo, pair{font, c.now.Dict(fonts)[name]})
		}
		return true
	}
	redrawn := c.old.Resolve(was["NeedAppearances"]) == true
	return c.every(is["NeedAppearances"], func(o pdf.Object) bool { return redrawn || o != true }) &&
		c.every(is["DR"], func(o pdf.Object) bool { return c.every(c.now.Dict(o)["Font"], keepsFonts) })
}

// note keeps the picture of a later signature, if it shows anything.
func (c *comparison) note(by Signature, p picture) {
	if next := c.old.Str(c.old.Catalog()[nextKey]); next != "" && next == by.certificate {
		p.prepared = true // see Announce
	}
	if p.colleague = c.signer.worksWith(by); p.W*p.H > 0 && !c.signer.Announces(by) {
		c.pictures[p] = true
	}
}

func (c *comparison) samePage(a, b pdf.Dict, page pdf.Ref, box pdf.Rect) bool {
	return c.entries(a, b, "Annots") && c.every(b["Annots"], func(annotations pdf.Object) bool {
		added, ok := c.grown(a["Annots"], annotations)
		room := maxCover * box.W * box.H
		for _, widget := range added {
			r := c.now.Rect(c.now.Dict(widget)["Rect"])
			by, _ := c.signedLater(c.now.Dict(widget))
			c.note(by, picture{page: page, Rect: r})
			room -= r.W * r.H
			ok = ok && room >= 0 && c.onlyShows(widget, r)
		}
		return ok
	})
}

// onlyShows tells whether an annotation is a widget that stays in a rectangle and runs no action.
func (c *comparison) onlyShows(widget pdf.Object, r pdf.Rect) bool {
	stays := func(at pdf.Object) bool {
		unclear := slices.ContainsFunc(c.now.Array(at), func(o pdf.Object) bool { return !isNumber(o) })
		c.steps += len(c.now.Array(at))
		return !unclear && (c.now.Rect(at) == r || c.now.Rect(at) == pdf.Rect{})
	}
	return c.every(widget, func(version pdf.Object) bool {
		d := c.now.Dict(version)
		return c.now.Name(d["Subtype"]) == "Widget" && d["A"] == nil && len(c.now.Dict(d["AA"])) == 0 &&
			c.every(d["Rect"], stays)
	})
}

// grown compares lists of fields or annotations, and returns those that later signatures have added.
func (c *comparison) grown(a, b pdf.Object) (added pdf.Array, ok bool) {
	was := c.old.Array(a)
	var kept pdf.Array
	for _, o := range c.now.Array(b) {
		c.steps++
		ref, isRef := o.(pdf.Ref)
		wasThere := isRef && len(kept) < len(was) && was[len(kept)] == ref
		if _, signed := c.signedLater(c.now.Dict(o)); signed && !wasThere {
			added = append(added, o)
		} else {
			kept = append(kept, o)
		}
	}
	return added, c.elements(was, kept)
}

// signedLater tells whether a field or its widget belongs to a later signature that holds. Anybody can have a time
// stamp made, so one of those must not show anything.
func (c *comparison) signedLater(d pdf.Dict) (by Signature, ok bool) {
	r := c.now.Rect(d["Rect"])
	if d["V"] == nil {
		d = c.now.Dict(d["Parent"])
	}
	length := lengthOf(c.now, c.now.Dict(d["V"]))
	for _, s := range c.later {
		if s.Length == length && s.Integrity == Intact && (!s.OnlyStamp || r.W*r.H == 0) {
			return s, c.now.Name(d["FT"]) == "Sig"
		}
	}
	return by, false
}
