package catalogue

import (
	"strings"

	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// section is what the rows between the procedures say of those under them: "B. THỦ TỤC CẤP XÃ", "I. LĨNH VỰC HỘ TỊCH".
type section struct{ level, field string }

// read takes the only text of a row; false if it is no heading of a section.
func (s *section) read(text string, m *Map) bool {
	field, isField := fieldHeading(text)
	level, isLevel := levelHeading(text, m)
	switch {
	case isLevel:
		*s = section{level: level, field: field}
	case isField:
		s.field = field
	}
	return isLevel || isField
}

// complete gives a procedure what its section says, where its row does not.
func (s section) complete(cells map[string]string) {
	if cells["field"] == "" {
		cells["field"] = s.field
	}
	if cells["level"] == "" && s.level != "" {
		cells["level"] = s.level
	}
}

// fieldHeading reads "I. LĨNH VỰC HỘ TỊCH".
func fieldHeading(s string) (string, bool) {
	low := strings.ToLower(s)
	i := strings.Index(low, "lĩnh vực")
	if i < 0 || i > 12 {
		return "", false
	}
	rest := strings.Trim(strings.TrimSpace(s[i+len("lĩnh vực"):]), ": ")
	if rest == "" || len(rest) > 200 {
		return "", false
	}
	if rest == strings.ToUpper(rest) {
		runes := []rune(strings.ToLower(rest))
		rest = strings.ToUpper(string(runes[:1])) + string(runes[1:])
	}
	return rest, true
}

var (
	ofLevel    = lazy.Regexp(`\b(?:(?:ubnd|nhan dan)(?: cap)?|cap) (trung uong|[a-z]+)\b`)
	levelTitle = lazy.Regexp(
		`^(phan )?([a-z]|[ivx]+|\d{1,2})? ?((danh muc |cac )?(thu tuc|tthc)\b.*|(cap|ubnd) [a-z]+( .*)?)$`)
)

// levelHeading reads "A. THỦ TỤC HÀNH CHÍNH CẤP TỈNH" and "B. CẤP XÃ". A heading that names several levels, or one
// that the province has not, is returned as it is: lint then holds its procedures back, where they would take the
// level of the section before.
func levelHeading(s string, m *Map) (string, bool) {
	words := normalize.Fold(s)
	if len(words) > 150 || !levelTitle().MatchString(words) {
		return "", false
	}
	level := ""
	for _, found := range ofLevel().FindAllStringSubmatch(words, -1) {
		id, known := m.Level(found[1])
		switch {
		case known && (level == "" || level == string(id)):
			level = string(id)
		case known, found[1] == "trung uong", found[1] == "huyen":
			return s, true
		}
	}
	return level, level != ""
}

// ditto tells whether a cell says that it is like the one above.
func ditto(s string) bool {
	switch s = strings.TrimSpace(s); s {
	case `"`, "''", "”", "“", "〃", "//", "-//-", ",,":
		return true
	}
	w := normalize.Fold(s)
	return w == "nt" || w == "nhu tren"
}

// ColumnName names a column as spreadsheets do, from 0: A, B, …, Z, AA.
func ColumnName(j int) string {
	name := ""
	for j++; j > 0; j = (j - 1) / 26 {
		name = string(rune('A'+(j-1)%26)) + name
	}
	return name
}
