package pdf

import (
	"bytes"
	"cmp"
)

// Appended is all that a viewer might find in the end of a file. Viewers differ in which cross-references they
// believe, and search for objects where they believe none.
type Appended struct {
	Versions map[int][]Object // of each object's number, listed or not
	Trailers []Dict
}

// AppendedFrom searches every byte from an offset on, also within comments and streams. It fails with [ErrMalformed]
// on what viewers read in different ways.
func (f *File) AppendedFrom(offset int) (Appended, error) {
	a, head := Appended{Versions: map[int][]Object{}}, 0 // where the last "1 0 obj" ends
	f.strict = true
	defer func() { f.strict = false }()
	if f.listedTwice >= offset {
		return a, ErrMalformed
	}
	for at := max(offset, 1); at < len(f.b); at++ {
		var err error
		s := Scanner{b: f.b[at:], strict: true}
		switch c := f.b[at]; {
		case c-'0' < 10 && (at == offset || f.b[at-1]-'0' >= 10):
			if ref := (Ref{s.count(), s.count()}); ref.Generation >= 0 && s.take("obj") {
				head, err = at+s.at, a.addObject(f, at)
			}
		case c == 'o' && s.takeHere("obj"):
			if at+s.at != head && !bytes.HasSuffix(f.b[:at], []byte("end")) && s.take("<<") {
				err = ErrMalformed
			}
		case c == 't' && s.takeHere("trailer") && s.take("<<"):
			var d Dict
			d, err = s.dict(1)
			a.Trailers = append(a.Trailers, d)
		default:
			continue
		}
		if err = cmp.Or(err, f.spend(s.at+s.parts*partCost)); err != nil {
			return a, err
		}
	}
	return a, nil
}

func (a *Appended) addObject(f *File, at int) error {
	ref, o, err := f.objectAt(at)
	if err = cmp.Or(err, a.add(ref.Number, o)); err != nil {
		return err
	}
	stream, _ := o.(Stream)
	if stream.Dict["Root"] != nil {
		a.Trailers = append(a.Trailers, stream.Dict)
	}
	if stream.Dict["First"] == nil {
		return nil
	}
	var p pack
	p.read(f, stream)
	for number := range p.offsets {
		o, err := p.object(f, number)
		if err = cmp.Or(err, a.add(number, o)); err != nil {
			return err
		}
	}
	return p.err
}

func (a *Appended) add(number int, o Object) error {
	if _, isRef := o.(Ref); isRef { // some viewers follow it, and some do not
		return ErrMalformed
	}
	a.Versions[number] = append(a.Versions[number], o)
	return nil
}
