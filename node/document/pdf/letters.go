package pdf

import "cmp"

// Letter is a glyph on a page: its text, the left end of its baseline, its width and its font's size, in points.
type Letter struct {
	Text          string // U+FFFD where the font does not say
	X, Y, W, Size float64
}

const maxLetters = 1 << 16

// Letters lists the text of a page in the order in which it is drawn. It does not look into forms and pictures.
func (f *File) Letters(p Page) ([]Letter, error) {
	var content []byte
	for _, o := range f.List(p.Dict["Contents"]) {
		s, _ := f.Resolve(o).(Stream)
		b, err := f.Decode(s)
		if err = cmp.Or(err, f.spend(4*len(b))); err != nil {
			return nil, err
		}
		content = append(append(content, b...), '\n')
	}
	t := typesetter{f: f, named: f.Dict(f.Dict(p.Dict["Resources"])["Font"]), fonts: map[Name]*typeface{}}
	t.page, t.stretch, t.font = shift(0, 0), 1, &typeface{size: 1}
	operations(content, t.do)
	return t.letters, nil
}

// operations calls do for each operator, up to the first that is malformed.
func operations(content []byte, do func(Keyword, Array)) {
	var operands Array
	s := NewScanner(content)
	for o, err := s.Next(); err == nil && len(operands) < maxParts; o, err = s.Next() {
		if operator, ok := o.(Keyword); ok {
			do(operator, operands)
			operands = operands[:0]
		} else {
			operands = append(operands, o)
		}
	}
}

type affine [6]float64

func shift(x, y float64) affine { return affine{1, 0, 0, 1, x, y} }

func (m affine) then(n affine) affine {
	return affine{
		m[0]*n[0] + m[1]*n[2], m[0]*n[1] + m[1]*n[3], m[2]*n[0] + m[3]*n[2], m[2]*n[1] + m[3]*n[3],
		m[4]*n[0] + m[5]*n[2] + n[4], m[4]*n[1] + m[5]*n[3] + n[5],
	}
}

// textState is the part of the graphics state that places text (ISO 32000-1, 9.3).
type textState struct {
	page                                       affine
	font                                       *typeface
	size, letterGap, wordGap, stretch, leading float64
}

type typesetter struct {
	textState
	f         *File
	named     Dict
	fonts     map[Name]*typeface
	saved     []textState
	line, pen affine
	letters   []Letter
}

func (t *typesetter) do(operator Keyword, operands Array) {
	var n affine
	for i := range min(len(n), len(operands)) {
		n[i] = t.f.Number(operands[i])
	}
	switch operator {
	case "q":
		t.saved = append(t.saved[:min(len(t.saved), maxDepth)], t.textState)
	case "Q":
		if last := len(t.saved) - 1; last >= 0 {
			t.textState, t.saved = t.saved[last], t.saved[:last]
		}
	case "cm":
		t.page = n.then(t.page)
	case "Tc":
		t.letterGap = n[0]
	case "Tw":
		t.wordGap = n[0]
	case "Tz":
		t.stretch = n[0] / 100
	case "TL":
		t.leading = n[0]
	case "Tf":
		if len(operands) == 2 {
			t.font, t.size = t.typeface(t.f.Name(operands[0])), n[1]
		}
	case "BT":
		t.beginLine(shift(0, 0))
	case "Tm":
		t.beginLine(n)
	case "TD":
		t.leading = -n[1]
		fallthrough
	case "Td":
		t.beginLine(shift(n[0], n[1]).then(t.line))
	case "T*", "'", `"`:
		t.beginLine(shift(0, -t.leading).then(t.line))
		fallthrough
	case "Tj", "TJ":
		if len(operands) > 0 {
			t.show(t.f.List(operands[len(operands)-1]))
		}
	}
}

func (t *typesetter) beginLine(m affine) { t.line, t.pen = m, m }
func (t *typesetter) advance(by float64) { t.pen = shift(by*t.stretch, 0).then(t.pen) }

func (t *typesetter) show(parts Array) {
	for _, part := range parts {
		t.advance(-t.f.Number(part) / 1000 * t.size)
		s, _ := part.(String)
		for ; len(s) >= t.font.size && len(t.letters) < maxLetters; s = s[t.font.size:] {
			code, at := codeOf(s[:t.font.size]), t.pen.then(t.page)
			width, known := t.font.widths[code]
			if !known {
				width = t.font.usual
			}
			width *= t.size / 1000
			text := cmp.Or(t.font.texts[code], "\ufffd")
			t.letters = append(t.letters, Letter{text, at[4], at[5], width * t.stretch * at[0], t.size * at[3]})
			if t.advance(width + t.letterGap); code == ' ' && t.font.size == 1 {
				t.advance(t.wordGap)
			}
		}
	}
}

// typeface is what a font says of its codes.
type typeface struct {
	size   int // of a code, in bytes
	usual  float64
	widths map[int]float64 // in thousandths of the size
	texts  map[int]string
}

func codeOf(s String) int { return bigEndian([]byte(s[:min(len(s), 2)])) }

func (t *typesetter) typeface(name Name) *typeface {
	f, d := t.f, t.f.Dict(t.named[name])
	if t.fonts[name] != nil || d == nil {
		return cmp.Or(t.fonts[name], t.font)
	}
	face := &typeface{size: 1, usual: 500, widths: map[int]float64{}, texts: map[int]string{}}
	t.fonts[name] = face
	if below := f.Array(d["DescendantFonts"]); len(below) > 0 {
		face.size, face.usual = 2, cmp.Or(f.Number(f.Dict(below[0])["DW"]), 1000)
		face.readWidths(f, f.Array(f.Dict(below[0])["W"]))
	} else {
		face.readWidths(f, Array{d["FirstChar"], d["Widths"]})
		f.eachCode(' ', 0xff, func(code int) { face.texts[code] = string(rune(code)) })
	}
	s, _ := f.Resolve(d["ToUnicode"]).(Stream)
	if b, err := f.Decode(s); err == nil && f.spend(len(b)) == nil {
		operations(b, func(operator Keyword, operands Array) { face.readTexts(f, operator, operands) })
	}
	return face
}

func (f *File) eachCode(first, last int, do func(int)) {
	for code := first; code <= last && f.spend(partCost) == nil; code++ {
		do(code)
	}
}

// readWidths reads "first [w w …]" and "first last w".
func (face *typeface) readWidths(f *File, a Array) {
	for ; len(a) >= 2 && f.spend(partCost) == nil; a = a[2:] {
		first := f.Int(a[0])
		if list := f.Array(a[1]); list != nil {
			f.eachCode(first, first+len(list)-1, func(code int) { face.widths[code] = f.Number(list[code-first]) })
		} else if len(a) >= 3 {
			f.eachCode(first, f.Int(a[1]), func(code int) { face.widths[code] = f.Number(a[2]) })
			a = a[1:]
		}
	}
}

// readTexts reads a part of a ToUnicode map.
func (face *typeface) readTexts(f *File, operator Keyword, a Array) {
	textOf := func(o Object) string { return ("\xfe\xff" + f.Str(o)[:min(len(f.Str(o)), 16)]).Text() }
	for ; operator == "endbfchar" && len(a) >= 2; a = a[2:] {
		face.texts[codeOf(f.Str(a[0]))] = textOf(a[1])
	}
	for ; operator == "endbfrange" && len(a) >= 3; a = a[3:] {
		first, list := codeOf(f.Str(a[0])), f.List(a[2])
		f.eachCode(first, codeOf(f.Str(a[1])), func(code int) {
			if code-first < len(list) {
				face.texts[code] = textOf(list[code-first])
			} else {
				face.texts[code] = string(rune(codeOf(f.Str(a[2])) + code - first))
			}
		})
	}
}
