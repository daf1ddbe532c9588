package pdf

import (
	"bytes"
	"cmp"
	"slices"
)

// The kinds of places, numbered as in a cross-reference stream.
const (
	free = iota
	plain
	packed
)

// place is where an object is: at an offset, or in the object stream of a number.
type place struct{ kind, at, generation int }

// readSections follows the cross-reference sections from the newest to the oldest.
func (f *File) readSections() error {
	i := bytes.LastIndex(f.b, []byte("startxref"))
	if i < 0 {
		return ErrMalformed
	}
	f.Start = NewScanner(f.b[i+len("startxref"):]).count()
	for at, seen := f.Start, map[int]bool{}; at != 0; {
		if at < 0 || at >= len(f.b) || seen[at] || f.work > maxWork {
			return ErrMalformed
		}
		seen[at] = true
		trailer, err := f.readSection(at)
		if err != nil {
			return err
		}
		if f.Trailer == nil {
			f.Trailer = trailer
		}
		at = f.Int(trailer["Prev"])
	}
	return nil
}

// note keeps a place unless a newer section has given one.
func (f *File) note(number int, p place) error {
	if _, ok := f.places[number]; !ok {
		f.places[number] = p
	}
	return f.spend(2 * partCost)
}

// lister returns a function to call with each number that a section lists.
func (f *File) lister(section int) func(number int) {
	listed := map[int]bool{}
	return func(number int) {
		if listed[number] && number > 0 {
			f.listedTwice = max(f.listedTwice, section)
		}
		listed[number] = true
	}
}

func (f *File) readSection(at int) (Dict, error) {
	s := NewScanner(f.b[at:])
	defer func() { f.spend(s.at + s.parts*partCost) }()
	if !s.take("xref") {
		return f.readStreamSection(at)
	}
	var freed []int
	list := f.lister(at)
	for !s.take("trailer") {
		first, n := s.count(), s.count()
		if first < 0 || n < 0 {
			return nil, ErrMalformed
		}
		for i := range n {
			list(first + i)
			if p := (place{plain, s.count(), s.count()}); p.generation < 0 || f.spend(partCost) != nil {
				return nil, ErrMalformed
			} else if s.take("n") && p.at > 0 {
				f.note(first+i, p)
			} else {
				s.take("f")
				freed = append(freed, first+i)
			}
		}
	}
	o, err := s.object(1)
	trailer, _ := o.(Dict)
	if err == nil && trailer["XRefStm"] != nil { // it lists objects that the table calls free
		_, err = f.readStreamSection(f.Int(trailer["XRefStm"]))
	}
	for _, number := range freed {
		f.note(number, place{})
	}
	return trailer, err
}

func (f *File) readStreamSection(at int) (Dict, error) {
	_, o, err := f.objectAt(at)
	s, _ := o.(Stream)
	widths := f.Array(s.Dict["W"])
	if err != nil || len(widths) != 3 {
		return nil, ErrMalformed
	}
	w := []int{f.Int(widths[0]), f.Int(widths[1]), f.Int(widths[2])}
	rows, err := f.Decode(s)
	if err != nil || slices.Min(w) < 0 || slices.Max(w) > 8 {
		return nil, ErrMalformed
	}
	field := func(width int) (n int) {
		n, rows = bigEndian(rows[:width]), rows[width:]
		return n
	}
	index, list := f.Array(s.Dict["Index"]), f.lister(at)
	if index == nil {
		index = Array{int64(0), s.Dict["Size"]}
	}
	for ; len(index) >= 2; index = index[2:] {
		for i := range f.Int(index[1]) {
			if len(rows) < w[0]+w[1]+w[2] {
				return nil, ErrMalformed
			}
			p := place{field(w[0]), field(w[1]), field(w[2])}
			switch {
			case w[0] == 0:
				p.kind = plain
			case p.kind == packed:
				p.generation = 0
			case p.kind != plain:
				p.kind = free
			}
			list(f.Int(index[0]) + i)
			if err := f.note(f.Int(index[0])+i, p); err != nil {
				return nil, err
			}
		}
	}
	return s.Dict, nil
}

func bigEndian(b []byte) (n int) {
	for _, c := range b {
		n = n<<8 | int(c)
	}
	return n
}

// search finds the objects and the trailer that begin a line. The last of each number counts.
func (f *File) search() error {
	for at := 1; at < len(f.b) && f.work <= maxWork; at++ {
		if c := f.b[at]; f.b[at-1] != '\n' && f.b[at-1] != '\r' || c != 't' && c-'0' >= 10 {
			continue
		}
		var d Dict
		if s := NewScanner(f.b[at:]); s.takeHere("trailer") {
			o, _ := s.object(1)
			d, _ = o.(Dict)
			f.spend(s.at + s.parts*partCost)
		} else if ref, o, err := f.objectAt(at); err == nil {
			f.places[ref.Number] = place{plain, at, ref.Generation}
			if d = f.Dict(o); d["Type"] == Name("ObjStm") {
				for number := range f.pack(ref.Number).offsets {
					f.places[number] = place{kind: packed, at: ref.Number}
				}
			}
		}
		if d["Root"] != nil {
			f.Trailer = d
		}
	}
	return nil
}

// pack is an inflated object stream.
type pack struct {
	b       []byte
	offsets map[int]int
	err     error
}

func (f *File) pack(number int) *pack {
	if p := f.packs[number]; p != nil {
		return p
	}
	p := &pack{}
	f.packs[number] = p
	stream, _ := f.Resolve(Ref{Number: number}).(Stream)
	p.read(f, stream)
	return p
}

func (p *pack) read(f *File, stream Stream) {
	p.offsets = map[int]int{}
	p.b, p.err = f.Decode(stream)
	s := NewScanner(p.b)
	for range f.Int(stream.Dict["N"]) {
		n, at := s.count(), s.count()
		if _, twice := p.offsets[n]; twice || at < 0 || f.spend(partCost) != nil {
			p.err = cmp.Or(p.err, ErrMalformed)
			break
		}
		p.offsets[n] = f.Int(stream.Dict["First"]) + at
	}
}

func (p *pack) object(f *File, number int) (Object, error) {
	at, ok := p.offsets[number]
	if p.err != nil || !ok || at < 0 || at > len(p.b) {
		return nil, cmp.Or(p.err, ErrMalformed)
	}
	s := &Scanner{b: p.b[at:], strict: f.strict}
	o, err := s.object(1)
	return o, cmp.Or(f.spend(s.at+s.parts*partCost), err)
}
