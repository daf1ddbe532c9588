package pdf

import (
	"encoding/binary"
	"fmt"
	"maps"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode/utf16"

	"motcua/directory/input"
	"motcua/node/base/sorting"
)

// Update is a revision that is appended to a file. It leaves every earlier byte, and so every signature, as it is.
// Its objects may also hold an int or a [Rect]. A [Keyword] is written as it stands.
type Update struct {
	f       *File
	objects map[Ref]Object
	next    int
}

// Update begins a revision. A file with damaged cross-references takes none.
func (f *File) Update() (*Update, error) {
	if f.Encrypted() {
		return nil, ErrEncrypted
	}
	if _, ok := f.Trailer["Root"].(Ref); !ok || f.Start == 0 {
		return nil, ErrMalformed
	}
	return &Update{f: f, objects: map[Ref]Object{}, next: max(f.Int(f.Trailer["Size"]), f.Numbers())}, nil
}

// Numbers is one more than the highest number of an object.
func (f *File) Numbers() (n int) {
	for number := range f.places {
		n = max(n, number+1)
	}
	return n
}

// Add adds an object.
func (u *Update) Add(o Object) Ref {
	ref := Ref{Number: u.next}
	u.objects[ref] = o
	u.next++
	return ref
}

// Set replaces an object.
func (u *Update) Set(ref Ref, o Object) { u.objects[ref] = o }

// Edit returns a dictionary of the file, to be changed in this revision.
func (u *Update) Edit(ref Ref) Dict {
	d, ok := u.objects[ref].(Dict)
	if !ok {
		d = Dict{}
		maps.Copy(d, u.f.Dict(ref))
		u.objects[ref] = d
	}
	return d
}

// AppendPages copies the pages of another file, which the caller trusts, behind the last page.
func (u *Update) AppendPages(from *File) error {
	pages, err := from.Pages()
	if err != nil {
		return err
	}
	root, _ := u.f.Catalog()["Pages"].(Ref)
	tree, copied := u.Edit(root), map[Ref]Ref{}
	kids := slices.Clone(u.f.Array(tree["Kids"]))
	for _, p := range pages {
		delete(p.Dict, "Parent")
		d := u.copy(from, p.Dict, copied).(Dict)
		d["Parent"], d["CropBox"], d["Rotate"] = root, d["MediaBox"], from.Int(p.Dict["Rotate"]) // it inherits nothing
		kids = append(kids, u.Add(d))
	}
	tree["Kids"], tree["Count"] = kids, int64(u.f.Int(tree["Count"])+len(pages))
	return from.Err()
}

// FormOf makes a form XObject of the first page of another file, which the caller trusts, and copies its resources.
func (u *Update) FormOf(from *File) (Stream, error) {
	pages, err := from.Pages()
	if err != nil {
		return Stream{}, err
	}
	var content []byte
	for _, part := range from.List(pages[0].Dict["Contents"]) {
		stream, _ := from.Resolve(part).(Stream)
		b, err := from.Decode(stream)
		if err != nil {
			return Stream{}, err
		}
		content = append(append(content, b...), '\n')
	}
	return Deflate(Dict{
		"Type": Name("XObject"), "Subtype": Name("Form"), "BBox": from.Rect(pages[0].Dict["MediaBox"]),
		"Resources": u.copy(from, pages[0].Dict["Resources"], map[Ref]Ref{}),
	}, content), from.Err()
}

func (u *Update) copy(from *File, o Object, copied map[Ref]Ref) Object {
	switch o := o.(type) {
	case Ref:
		if _, ok := copied[o]; !ok {
			copied[o] = u.Add(nil)
			u.Set(copied[o], u.copy(from, from.Resolve(o), copied))
		}
		return copied[o]
	case Array:
		a := make(Array, len(o))
		for i := range o {
			a[i] = u.copy(from, o[i], copied)
		}
		return a
	case Dict:
		d := Dict{}
		for _, key := range sorting.Keys(o) {
			d[key] = u.copy(from, o[key], copied)
		}
		return d
	case Stream:
		return Stream{u.copy(from, o.Dict, copied).(Dict), o.Raw}
	}
	return o
}

// Bytes returns the file with the revision. Its cross-reference section is of the same sort as the one before.
func (u *Update) Bytes() []byte {
	const room = 64 << 10 // for a signature with its picture
	b := append(append(make([]byte, 0, len(u.f.b)+room), u.f.b...), '\n')
	var table, rows []byte
	var index Array
	list := func(ref Ref) {
		table = fmt.Appendf(table, "%d 1\n%010d %05d n \n", ref.Number, len(b), ref.Generation)
		rows = binary.BigEndian.AppendUint32(append(rows, plain), uint32(len(b)))
		rows = binary.BigEndian.AppendUint16(rows, uint16(ref.Generation))
		index = append(index, ref.Number, 1)
	}
	byNumber := func(a, b Ref) int { return a.Number - b.Number }
	for _, ref := range sorting.SortedFunc(slices.Collect(maps.Keys(u.objects)), byNumber) {
		list(ref)
		b = appendIndirect(b, ref, u.objects[ref])
	}
	start, old := len(b), u.f.Trailer
	trailer := Dict{"Size": u.next, "Prev": u.f.Start, "Root": old["Root"], "Info": old["Info"], "ID": old["ID"]}
	if old["Type"] == Name("XRef") {
		list(Ref{Number: u.next})
		maps.Copy(trailer, Dict{"Type": Name("XRef"), "Size": u.next + 1, "W": Array{1, 4, 2}, "Index": index})
		b = appendIndirect(b, Ref{Number: u.next}, Stream{trailer, rows})
	} else {
		b = appendObject(fmt.Appendf(b, "xref\n0 1\n0000000000 65535 f \n%strailer\n", table), trailer)
	}
	return fmt.Appendf(b, "\nstartxref\n%d\n%%%%EOF\n", start)
}

func appendIndirect(b []byte, ref Ref, o Object) []byte {
	return append(appendObject(fmt.Appendf(b, "%d %d obj\n", ref.Number, ref.Generation), o), "\nendobj\n"...)
}

func appendObject(b []byte, o Object) []byte {
	switch o := o.(type) {
	case nil:
		return append(b, "null"...)
	case float64:
		return strconv.AppendFloat(b, o, 'f', -1, 64)
	case Keyword:
		return append(b, o...)
	case Name:
		return appendName(b, o)
	case String:
		return fmt.Appendf(b, "<%x>", string(o))
	case Ref:
		return fmt.Appendf(b, "%d %d R", o.Number, o.Generation)
	case Rect:
		return fmt.Appendf(b, "[%.2f %.2f %.2f %.2f]", o.X, o.Y, o.X+o.W, o.Y+o.H)
	case Array:
		b = append(b, '[')
		for _, element := range o {
			b = append(appendObject(b, element), ' ')
		}
		return append(b, ']')
	case Dict:
		b = append(b, "<<"...)
		for _, key := range sorting.Keys(o) {
			if o[key] != nil {
				b = appendObject(append(appendName(b, key), ' '), o[key])
			}
		}
		return append(b, ">>"...)
	case Stream:
		d := Dict{}
		maps.Copy(d, o.Dict)
		d["Length"] = len(o.Raw)
		b = append(appendObject(b, d), "\nstream\n"...)
		return append(append(b, o.Raw...), "\nendstream"...)
	}
	return fmt.Append(b, o)
}

func appendName(b []byte, n Name) []byte {
	b = append(b, '/')
	for _, c := range []byte(n) {
		if isRegular(c) && c != '#' && c > ' ' && c < 0x7f {
			b = append(b, c)
		} else {
			b = fmt.Appendf(b, "#%02X", c)
		}
	}
	return b
}

// Date makes a date (ISO 32000-1, 7.9.4).
func Date(t time.Time) String {
	return String("D:" + strings.Replace(t.Format("20060102150405-07:00'"), ":", "'", 1))
}

// Text makes a string that people read.
func Text(s string) String {
	b := []byte("\xfe\xff")
	for _, unit := range utf16.Encode([]rune(s)) {
		b = binary.BigEndian.AppendUint16(b, unit)
	}
	return String(b)
}

// Text reads a string that people read: UTF-16 after its mark, otherwise as much of it as is UTF-8.
func (s String) Text() string { return strings.ToValidUTF8(string(input.Decode([]byte(s))), "\ufffd") }
