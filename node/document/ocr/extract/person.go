package extract

import (
	"slices"
	"strings"
	"unicode"

	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// Role is what a label calls a person. Its values are stored: append only.
type Role uint8

// The roles. The zero Role is that of a person whom the label calls nothing, as the holder of a card.
const (
	Mother   Role = 1
	Father   Role = 2
	Wife     Role = 3
	Husband  Role = 4
	Child    Role = 5
	Deceased Role = 6
	Other    Role = 7 // such as who asked for the paper, or signed it
)

// RoleIn is the role that a label names, on a paper or in a form.
func RoleIn(label string) (found Role) {
	label = normalize.Fold(label)
	for role, words := range [...][]string{
		Mother: {"me"}, Father: {"cha"}, Wife: {"vo", "ben nu"}, Husband: {"chong", "ben nam"},
		Child:    {"con", "tre", "duoc khai sinh", "duoc dang ky khai sinh"},
		Deceased: {"chet", "duoc khai tu", "duoc dang ky khai tu"},
		Other:    {"yeu cau", "di khai sinh", "di khai tu", "nguoi ky", "chu ho", "lam chung"},
	} {
		if hasAny(label, words...) {
			if found != 0 { // "cha hoặc mẹ"
				return Other
			}
			found = Role(role)
		}
	}
	return found
}

// maxPeople bounds the names of a page, and its identity numbers.
const maxPeople = 6

var (
	nameLabels     = []string{"ho va ten", "ho ten", "ho chu dem ten", "ho chu dem va ten", "ong ba", "ong", "ba"}
	identityLabels = []string{"dinh danh", "can cuoc", "cccd", "cmnd", "chung minh", "tuy than", "so no"}
	identityForm   = lazy.Regexp(`(?:^|[^\d/])(0\d{11}|\d{9})(?:$|[^\d/])`)
)

// personSpots finds names and identity numbers. A number goes with the nearest name above it in its column.
func (s sheet) personSpots() []spot {
	var names, numbers []spot
	for i, l := range s.lines {
		for _, v := range s.namesIn(i) {
			if v.Person = len(names) + 1; v.Person <= maxPeople {
				names = append(names, v)
			}
		}
		if !hasAny(l.folded(), identityLabels...) && (i == 0 || !hasAny(s.lines[i-1].folded(), identityLabels...)) {
			continue
		}
		for j, w := range l {
			other := hasAny(l[max(j-3, 0):j].folded(), "thoai", "thue") // a phone, a tax code
			if parseIdentity(line{w}) != nil && len(numbers) < maxPeople && !other {
				numbers = append(numbers, spot{Field: Identity, Box: w.Box, words: line{w}, parse: parseIdentity})
			}
		}
	}
	for i := range numbers {
		numbers[i].Person = maxPeople + 1 + i
		if owner := ownerOf(numbers[i].Box, names); owner != nil && !slices.ContainsFunc(numbers[:i], func(v spot) bool {
			return v.Person == owner.Person
		}) {
			numbers[i].Person, numbers[i].Role = owner.Person, owner.Role
		}
	}
	return append(names, numbers...)
}

// ownerOf is the name that an identity number belongs to, nil for none. A card has its one name below the number.
func ownerOf(number Box, names []spot) (owner *spot) {
	x, y := number.centre()
	for i, v := range names {
		beside := owner != nil && v.Box.Top < owner.Box.Bottom // the two columns of a marriage certificate
		if v.Box.Top <= y && (!beside || v.Box.Left <= x) {
			owner = &names[i]
		}
	}
	if owner == nil && len(names) == 1 {
		return &names[0]
	}
	return owner
}

// namesIn finds the labels of names in a line. A name stands behind its label, or below it.
func (s sheet) namesIn(i int) (out []spot) {
	l := s.lines[i]
	for at := 0; at < len(l); at++ {
		label := nameLabelAt(l, at)
		if label == nil {
			continue
		}
		rest := l[at+len(label):]
		name := leadingName(rest)
		if rest = trimSpecks(rest); (len(rest) == 0 || nameLabelAt(rest, 0) != nil) && i+1 < len(s.lines) {
			name = leadingName(s.lines[i+1].where(func(w Word) bool { return w.Box.Right > label[0].Box.Left }))
			if !inCapitals(name.text()) {
				name = nil
			}
		}
		box := name.box()
		if len(name) > 1 {
			parse := func(l line) []part { return parseName(l, len(name)) }
			out = append(out, spot{Fact{Field: Name, Box: box, Role: RoleIn(label.text())}, name, parse})
		}
		at += len(label) - 1
	}
	return out
}

// nameLabelAt returns the label that begins at a word, up to its colon. Running text has none: "cho ông …".
func nameLabelAt(l line, at int) line {
	if !isWritten(l[at]) {
		return nil
	}
	rest := l[at:min(len(l), at+12)]
	if len(rest) > 2 && beginsAny(rest[:2].folded(), "cho ong", "cho ba", "voi ong", "voi ba") {
		return rest[:2]
	}
	if !beginsAny(rest[:min(len(rest), 5)].folded(), nameLabels...) || !unicode.IsUpper([]rune(rest[0].Text)[0]) {
		return nil
	}
	colon := slices.IndexFunc(rest, func(w Word) bool { return strings.HasSuffix(w.Text, ":") })
	if colon < 0 || colon > 1 && !beginsAny(rest.folded(), "ho") {
		return nil
	}
	return rest[:colon+1]
}

// isWord tells whether a text is letters alone, but for the punctuation around it and the apostrophe of H'Hen.
func isWord(s string) bool {
	s = strings.TrimFunc(s, unicode.IsPunct)
	return s != "" && !strings.ContainsFunc(s, func(r rune) bool { return !unicode.IsLetter(r) && r != '\'' && r != '’' })
}

// leadingName are the first words, as far as they are written like one name.
func leadingName(l line) (name line) {
	for _, w := range trimSpecks(l) {
		text := strings.TrimFunc(w.Text, unicode.IsPunct)
		if !isWord(text) || !unicode.IsUpper([]rune(text)[0]) || strings.HasSuffix(w.Text, ":") || len(name) == 7 {
			break
		}
		if n := len(name); n > 0 && (w.Box.Left-name[n-1].Box.Right > 3*name.size()/2 ||
			len(text) > 2 && inCapitals(text) != inCapitals(name.text())) {
			break
		}
		if name = append(name, w); !strings.HasSuffix(w.Text, text) {
			break
		}
	}
	return name
}

// parseName reads the last words of a line as a name. Each word is a part, and keeps its marks: Đàng is not Đặng.
func parseName(l line, words int) (out []part) {
	if l = trimSpecks(l); len(l) < words {
		return nil
	}
	for i, w := range l[len(l)-words:] {
		if !isWord(w.Text) {
			return nil
		}
		text := capitalise(strings.TrimFunc(w.Text, unicode.IsPunct))
		if i > 0 {
			text = " " + text
		}
		out = append(out, part{text: text, confidence: w.Confidence})
	}
	return out
}

func parseIdentity(l line) []part {
	for _, w := range l {
		if m := identityForm().FindStringSubmatch(w.Text); m != nil {
			return []part{{text: m[1], confidence: w.Confidence}}
		}
	}
	return nil
}
