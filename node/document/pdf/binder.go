package pdf

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"

	"motcua/node/base/sorting"
)

// Binder makes a file of its caller's pages, and of those of other files. Their streams are copied as they are,
// whatever their filters.
type Binder struct {
	Info Dict // the file's title, author and the like; nil for none

	body    []byte
	offsets []int // of the objects, from number 1
	pages   Array
	from    *File
	copied  map[Ref]Ref // of from
	err     error
}

// maxBound bounds what a Binder copies, in bytes: the streams of a stranger's file may overlap.
const maxBound = 64 << 20

// pageTree is the first object of a bound file.
var pageTree = Ref{Number: 1}

// NewBinder begins a file of version 1.7.
func NewBinder() *Binder {
	return &Binder{body: []byte("%PDF-1.7\n%\xe2\xe3\xcf\xd3\n"), offsets: []int{0}}
}

// Add adds an object, which may hold what those of an [Update] may.
func (b *Binder) Add(o Object) Ref { return b.write(b.reserve(), o) }

func (b *Binder) reserve() Ref {
	b.offsets = append(b.offsets, 0)
	return Ref{Number: len(b.offsets)}
}

func (b *Binder) write(ref Ref, o Object) Ref {
	b.offsets[ref.Number-1] = len(b.body)
	b.body = appendIndirect(b.body, ref, o)
	return ref
}

// AddPage adds a page whose references are the binder's own. It keeps page.
func (b *Binder) AddPage(page Dict) {
	page["Type"], page["Parent"] = Name("Page"), pageTree
	b.pages = append(b.pages, b.Add(page))
}

// CopyPage adds a page of a file, turned clockwise by a multiple of 90 degrees. Pictures that only other pages draw
// stay behind: those may be another person's. So do actions.
func (b *Binder) CopyPage(from *File, p Page, degrees int) error {
	if from.Encrypted() {
		return ErrEncrypted
	}
	if b.from != from {
		b.from, b.copied = from, map[Ref]Ref{}
	}
	d := Dict{"Resources": from.usedResources(p.Dict["Resources"], p.Dict["Contents"])}
	for _, key := range []Name{"MediaBox", "CropBox", "Contents", "Annots", "Group", "UserUnit"} {
		d[key] = p.Dict[key]
	}
	d, _ = b.copy(d, 0).(Dict)
	if err := cmp.Or(b.err, from.Err()); err != nil {
		return err
	}
	d["Rotate"] = ((from.Int(p.Dict["Rotate"]) + degrees) / 90 & 3) * 90
	b.AddPage(d)
	return nil
}

// leadsAway are the keys by which an annotation leads to other pages, or to an action.
var leadsAway = []Name{"P", "Parent", "Dest", "A", "AA"}

func (b *Binder) copy(o Object, depth int) Object {
	if depth > 4*maxDepth || len(b.body) > maxBound {
		b.err = ErrTooLarge
		return nil
	}
	switch o := o.(type) {
	case Ref:
		if t := b.from.Name(b.from.Dict(o)["Type"]); t == "Page" || t == "Pages" || t == "Catalog" {
			return nil
		}
		if _, ok := b.copied[o]; !ok {
			b.copied[o] = b.reserve()
			b.write(b.copied[o], b.copy(b.from.Resolve(o), depth+1))
		}
		return b.copied[o]
	case Array:
		a := make(Array, len(o))
		for i := range o {
			a[i] = b.copy(o[i], depth+1)
		}
		return a
	case Dict:
		d := Dict{}
		for _, key := range sorting.Keys(o) {
			if o["Rect"] == nil || !slices.Contains(leadsAway, key) {
				d[key] = b.copy(o[key], depth+1)
			}
		}
		return d
	case Stream:
		d := maps.Clone(o.Dict)
		if d["Resources"] != nil {
			d["Resources"] = b.from.usedResources(d["Resources"], o)
		}
		d, _ = b.copy(d, depth+1).(Dict)
		return Stream{d, o.Raw}
	}
	return o
}

// Size is the number of bytes so far.
func (b *Binder) Size() int { return len(b.body) }

// Bytes ends the file and returns it.
func (b *Binder) Bytes() []byte {
	b.write(pageTree, Dict{"Type": Name("Pages"), "Kids": b.pages, "Count": len(b.pages)})
	trailer := Dict{"Root": b.Add(Dict{"Type": Name("Catalog"), "Pages": pageTree})}
	if b.Info != nil {
		trailer["Info"] = b.Add(b.Info)
	}
	trailer["Size"] = len(b.offsets) + 1
	out := fmt.Appendf(b.body, "xref\n0 %d\n0000000000 65535 f \n", len(b.offsets)+1)
	for _, at := range b.offsets {
		out = fmt.Appendf(out, "%010d 00000 n \n", at)
	}
	out = appendObject(append(out, "trailer\n"...), trailer)
	return fmt.Appendf(out, "\nstartxref\n%d\n%%%%EOF\n", len(b.body))
}

// maxOperands bounds the operands of one operator.
const maxOperands = 64

// EachOperator calls do for the operators of a page's Contents or of a form, until it returns false.
func (f *File) EachOperator(contents Object, do func(op Keyword, operands Array) bool) error {
	var operands Array
	for _, part := range f.List(contents) {
		stream, _ := f.Resolve(part).(Stream)
		content, err := f.Decode(stream)
		if err = cmp.Or(err, f.spend(len(content))); err != nil {
			return err
		}
		s := NewScanner(content)
		for o, err := s.Next(); err != io.EOF; o, err = s.Next() {
			op, ok := o.(Keyword)
			switch {
			case err != nil || len(operands) > maxOperands || f.spend(s.parts*partCost/8) != nil:
				return cmp.Or(err, ErrTooLarge)
			case !ok:
				operands = append(operands, o)
			case !do(op, operands):
				return nil
			default:
				operands = operands[:0]
			}
		}
	}
	return f.err
}

// usedResources leaves out the pictures and forms that a content does not draw, where that can be told.
func (f *File) usedResources(resources, contents Object) Dict {
	out, used, known := Dict{}, Dict{}, true
	maps.Copy(out, f.Dict(resources))
	all := f.Dict(out["XObject"])
	err := f.EachOperator(contents, func(op Keyword, operands Array) bool {
		if op == "Do" && len(operands) == 1 {
			name := f.Name(operands[0])
			used[name] = all[name]
			d := f.Dict(all[name])
			known = f.Name(d["Subtype"]) != "Form" || d["Resources"] != nil // else it uses those of its page
		}
		return known
	})
	if err == nil && known {
		out["XObject"] = used
	}
	return out
}
