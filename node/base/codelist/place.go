package codelist

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"motcua/directory"
	"motcua/directory/normalize"
)

// A kind is a kind of administrative unit.
type kind struct {
	vi, en string
	before []string // the folded ways to write it before a name
	after  string   // the folded way to write it after a name
}

// kinds are the kinds by their letters in the files.
var kinds = map[byte]*kind{
	'T': {"tỉnh", "Province", []string{"tinh ", "t "}, "province "},
	'C': {"thành phố", "City", []string{"thanh pho ", "tp "}, "city "},
	'Q': {"quận", "District", []string{"quan ", "q ", "district "}, "district "},
	'H': {"huyện", "District", []string{"huyen ", "h "}, "district "},
	'W': {"thị xã", "Town", []string{"thi xa ", "tx "}, "town "},
	'P': {"phường", "Ward", []string{"phuong ", "p ", "f ", "ward "}, "ward "},
	'X': {"xã", "Commune", []string{"xa ", "x "}, "commune "},
	'R': {"thị trấn", "Township", []string{"thi tran ", "tt "}, "township "},
	'Z': {"đặc khu", "Special Zone", []string{"dac khu ", "dk "}, "special zone "},
}

// A place is a name with its kind: "phường" and "Nha Trang". Countries and ethnic groups have no kind.
type place struct {
	kind *kind
	name string
}

// text returns the place as it stands inside a sentence.
func (p place) text() directory.Text {
	if p.kind == nil {
		return directory.Text{VI: p.name, EN: p.name}
	}
	return directory.Text{VI: p.kind.vi + " " + p.name, EN: p.name + " " + p.kind.en}
}

// An area is a province or former district that a name lies in.
type area struct {
	place
	code      string  // of a present province
	spellings []keyed // its name and other names
	in        *area
}

// keyed is a place with its key, which [keyOf] gives.
type keyed struct {
	place
	key string
}

func newArea(in *area, names ...place) *area {
	a := &area{place: names[0], in: in}
	for _, p := range names {
		a.spellings = append(a.spellings, keyed{p, keyOf(p.name)})
	}
	return a
}

// keyOf returns the folded words of a text, each followed by a space.
func keyOf(text string) string { return normalize.Name(text) + " " }

// entryName returns the name of a place as a list shows it.
func entryName(p place, in *area) directory.Text {
	t := p.text()
	t.VI = capital(t.VI)
	if in != nil {
		outer := in.text()
		t.VI += ", " + outer.VI
		t.EN += ", " + outer.EN
	}
	return t
}

func capital(s string) string {
	first, size := utf8.DecodeRuneInString(s)
	return string(unicode.ToUpper(first)) + s[size:]
}

// starts returns the places in a key at which the name of p may begin: 0, and after its kind if the key has that.
func (p place) starts(key string) [2]int {
	if p.kind != nil {
		for _, before := range p.kind.before {
			if strings.HasPrefix(key, before) {
				return [2]int{len(before), 0}
			}
		}
	}
	return [2]int{}
}

// cut takes the place from the start of a key. at is where its name began.
func (k keyed) cut(key string) (rest string, at int, withKind, ok bool) {
	for _, at := range k.starts(key) {
		rest, ok := strings.CutPrefix(key[at:], k.key)
		if !ok {
			continue
		}
		if at > 0 || k.kind == nil {
			return rest, at, true, true
		}
		rest, withKind = strings.CutPrefix(rest, k.kind.after)
		return rest, at, withKind, true
	}
	return "", 0, false, false
}

// named reports whether the key holds nothing but areas, from a outwards. Any of them may be left out.
func (a *area) named(key string) bool {
	if key == "" || key == "viet nam " || key == "vietnam " {
		return true
	}
	for ; a != nil; a = a.in {
		for _, s := range a.spellings {
			if s.kind == nil {
				s.kind = a.kind // "TP HCM"
			}
			rest, _, _, ok := s.cut(key)
			if ok && a.in.named(rest) {
				return true
			}
		}
	}
	return false
}

// within reports whether the area is the present province with this code, or lies in it.
func (a *area) within(province string) bool {
	for a != nil && a.code == "" {
		a = a.in
	}
	return a != nil && a.code == province
}
