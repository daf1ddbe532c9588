package catalogue

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"

	"motcua/directory"
	"motcua/directory/normalize"
)

// Map leads the words of a source to the ids of the tables. It begins with the tables' own ids and names; an editor
// adds what they do not say. Lookups ignore case, accents and punctuation.
type Map struct {
	levels   map[string]directory.LevelID
	fields   map[string]string
	offices  map[string]directory.OfficeCode // whole names
	agencies map[string]string               // of the editor: to an office code or a level
	subjects map[string]string
	units    map[string]string
	tables   Tables
	short    []named // names of offices without that of the province, longest first
	fresh    map[string]directory.Field
	freshIDs []string
	inForce  map[string]directory.Procedure // by code

	top         directory.Office                // the province's committee
	usualOffice map[string]directory.OfficeCode // by field: the office with most of its procedures

	listedOffices func() map[string]directory.OfficeCode // see [Tables.listedOffices]
}

type named struct {
	words string
	code  directory.OfficeCode
}

// NewMap makes the map of tables.
func NewMap(t Tables) *Map {
	m := &Map{
		levels: map[string]directory.LevelID{}, fields: map[string]string{}, offices: map[string]directory.OfficeCode{},
		agencies: map[string]string{}, subjects: map[string]string{}, units: map[string]string{}, tables: t,
		fresh: map[string]directory.Field{}, inForce: map[string]directory.Procedure{},
		usualOffice: map[string]directory.OfficeCode{}, listedOffices: sync.OnceValue(t.listedOffices),
	}

	count := map[[2]string]int{}
	for _, p := range t.Current(t.On) {
		m.inForce[p.Code] = p
		if p.Office == "" {
			continue
		}
		key := [2]string{p.Field, string(p.Office)}
		count[key]++
		if count[key] > count[[2]string{p.Field, string(m.usualOffice[p.Field])}] {
			m.usualOffice[p.Field] = p.Office
		}
	}

	for _, l := range t.Levels {
		for _, s := range []string{string(l.ID), l.Name.VI, l.Name.EN} {
			if w := normalize.Fold(s); w != "" {
				m.levels[w] = l.ID
				m.levels[strings.TrimPrefix(w, "cap ")] = l.ID
			}
		}
	}
	for _, f := range t.Fields {
		for _, s := range []string{f.ID, f.Name.VI, f.Name.EN} {
			if w := normalize.Fold(s); w != "" {
				m.fields[w] = f.ID
			}
		}
	}
	m.addOffices()
	return m
}

func (m *Map) addOffices() {
	province := ""
	for _, o := range m.tables.Offices {
		if o.Parent == "" {
			m.top = o
			province = normalize.Fold(o.Place.VI)
		}
	}
	for _, o := range m.tables.Offices {
		name := normalize.Fold(o.NameOn(m.tables.On).VI)
		m.offices[name] = o.Code
		m.offices[normalize.Fold(string(o.Code))] = o.Code
		short := strings.TrimSpace(strings.TrimSuffix(name, province))
		if o.Parent != "" && short != name && len(strings.Fields(short)) > 1 {
			m.short = append(m.short, named{short, o.Code})
		}
	}
	slices.SortFunc(m.short, func(a, b named) int { return len(b.words) - len(a.words) })
}

// The kinds of lines of a map file, in the words an editor may use, folded.
var mapKinds = map[string]string{
	"level": "level", "cap": "level", "field": "field", "linh vuc": "field", "agency": "agency", "co quan": "agency",
	"office":  "agency",
	"subject": "subject", "doi tuong": "subject", "unit": "unit", "don vi": "unit", "don vi thoi han": "unit",
}

// MaxMap bounds a map file, in bytes.
const MaxMap = 4 << 20

// Extend adds the lines of a map file: CSV with comma, semicolon or tab, each line a kind (level, field, agency,
// subject or unit; cấp, lĩnh vực, cơ quan, đối tượng, đơn vị), what the source says, and what it means: an id, code or
// name of the tables. For a unit the source's word may be empty: what a number without a unit is in. A field that is
// not in the tables is made anew.
func (m *Map) Extend(file []byte) error {
	if len(file) > MaxMap {
		return fmt.Errorf("read map: %d bytes, at most %d", len(file), MaxMap)
	}
	var s Sheet
	for r := NewCSV(file); ; {
		row, err := r.Read()
		if errors.Is(err, io.EOF) {
			return m.ExtendBy(s)
		}
		if err != nil {
			return fmt.Errorf("read map: %w; want lines of kind, source, meaning", err)
		}
		line, _ := r.FieldPos(0)
		s.Rows = append(append(s.Rows, make([][]string, max(0, line-1-len(s.Rows)))...), row)
	}
}

// ExtendBy is [Map.Extend] for the rows of a sheet. It refuses one that is hidden or damaged.
func (m *Map) ExtendBy(s Sheet) error {
	for i, row := range s.Rows {
		if len(row) < 3 || strings.HasPrefix(row[0], "#") || normalize.Fold(row[0]) == "loai" ||
			normalize.Fold(row[0]) == "kind" {
			continue
		}
		for j := range row {
			row[j], _ = asMeant(row[j], "")
		}
		err := s.FirstDoubt(i, 3)
		if err == nil {
			err = m.put(row[0], row[1], strings.TrimSpace(row[2]))
		}
		if err != nil {
			return fmt.Errorf("read map: line %d: %w", i+1, err)
		}
	}
	return nil
}

func (m *Map) put(kind, from, to string) error {
	w := normalize.Fold(from)
	switch mapKinds[normalize.Fold(kind)] {
	case "level":
		id, ok := m.levels[normalize.Fold(to)]
		if !ok {
			return fmt.Errorf("no level %q", to)
		}
		m.levels[w] = id
	case "field":
		id, _, err := m.field(to)
		if err != nil {
			return err
		}
		m.fields[w] = id
	case "agency":
		_, office := m.offices[normalize.Fold(to)]
		_, level := m.levels[normalize.Fold(to)]
		if !office && !level {
			return fmt.Errorf("no office or level %q", to)
		}
		m.agencies[w] = normalize.Fold(to)
	case "subject":
		if !slices.Contains(subjectIDs, to) {
			return fmt.Errorf("no subject %q; want one of %s", to, strings.Join(subjectIDs, ", "))
		}
		m.subjects[w] = to
	case "unit":
		m.units[w] = to
	default:
		return fmt.Errorf("no kind %q; want level, field, agency, subject or unit", kind)
	}
	return nil
}

// Level finds a level by its id or name.
func (m *Map) Level(s string) (directory.LevelID, bool) {
	id, ok := m.levels[normalize.Fold(s)]
	return id, ok
}

// Office finds an office by its code or whole name.
func (m *Map) Office(s string) (directory.OfficeCode, bool) {
	code, ok := m.offices[normalize.Fold(s)]
	return code, ok
}

// maxFresh bounds the fields that files bring. The nation has a few hundred.
const maxFresh = 1000

var errFresh = fmt.Errorf("more than %d new fields; check the column of fields", maxFresh)

// field finds a field by its id or name, or makes a new one; new tells which.
func (m *Map) field(s string) (id string, isNew bool, err error) {
	w := normalize.Fold(s)
	if w == "" {
		return "", false, errors.New("no field")
	}
	if id, ok := m.fields[w]; ok {
		_, isNew := m.fresh[id]
		return id, isNew, nil
	}
	if len(m.fresh) >= maxFresh {
		return "", false, errFresh
	}
	taken := map[string]int{}
	for _, f := range m.tables.Fields {
		taken[f.ID] = 1
	}
	for id := range m.fresh {
		taken[id] = 1
	}
	id = unique(slug(s), taken)
	m.fresh[id] = directory.Field{ID: id, Name: directory.Text{VI: Clean(s)}}
	m.freshIDs = append(m.freshIDs, id)
	m.fields[w] = id
	return id, true, nil
}

// Fresh are the fields that were made anew, in the order in which they were met.
func (m *Map) Fresh() (out []directory.Field) {
	for _, id := range m.freshIDs {
		out = append(out, m.fresh[id])
	}
	return out
}

// Unit is the word for a unit that the editor has given another: "" for a number without one.
func (m *Map) Unit(s string) string {
	if to, ok := m.units[normalize.Fold(s)]; ok {
		return to
	}
	return s
}

// place is what an agency stands for.
type place struct {
	office directory.OfficeCode
	level  directory.LevelID
	unit   string // the agency's name, if it is only a part of the office
}

func (p place) is(other place) bool { return p.office == other.office && p.level == other.level }

// agency finds the office or level that a name of an agency means: what the editor says, an office of that name, the
// level whose people's committee it names ("Ủy ban nhân dân cấp xã"), or an office whose name without the province's
// begins it ("Sở Tư pháp các tỉnh").
func (m *Map) agency(s string) (place, bool) {
	w := normalize.Fold(s)
	if to, ok := m.agencies[w]; ok {
		if code, ok := m.offices[to]; ok {
			return m.placeOf(code), true
		}
		return place{level: m.levels[to]}, true
	}
	if code, ok := m.offices[w]; ok {
		return m.placeOf(code), true
	}
	if rest, ok := committee(w); ok { // a police station of a commune is no people's committee
		return m.committeeOf(rest)
	}
	w = strings.TrimPrefix(strings.TrimPrefix(w, "giam doc "), "bo phan mot cua ")
	for _, n := range m.short {
		if strings.HasPrefix(w+" ", n.words+" ") {
			return m.placeOf(n.code), true
		}
	}
	return m.ownerOf(s)
}

// committee returns what a people's committee is said to be of.
func committee(w string) (string, bool) {
	for _, name := range []string{"uy ban nhan dan", "ubnd"} {
		if _, after, ok := strings.Cut(w, name); ok {
			return strings.TrimSpace(after), true
		}
	}
	return "", false
}

// committeeOf finds the level that is named first ("cap tinh va cap xa"), by its name or without "cấp".
func (m *Map) committeeOf(rest string) (place, bool) {
	best, at := place{}, -1
	for _, l := range m.tables.Levels {
		name := normalize.Fold(l.Name.VI)
		i := strings.Index(" "+rest+" ", " "+name+" ")
		if short := strings.TrimPrefix(name, "cap "); i < 0 && strings.HasPrefix(rest+" ", short+" ") {
			i = 0
		}
		if i >= 0 && (at < 0 || i < at) {
			best, at = place{level: l.ID, office: m.head(l.ID)}, i
		}
	}
	return best, at >= 0
}

func (m *Map) placeOf(code directory.OfficeCode) place {
	o, _ := m.tables.office(code)
	return place{office: code, level: o.Level}
}

// head is the one office of a level that has no parent there, where the others of the level belong to it; "" if there
// are several.
func (m *Map) head(level directory.LevelID) (head directory.OfficeCode) {
	at := map[directory.OfficeCode]bool{}
	for _, o := range m.tables.Offices {
		if o.Level == level && o.Valid.Contains(m.tables.On) {
			at[o.Code] = true
		}
	}
	for _, o := range m.tables.Offices {
		if at[o.Code] && !at[o.Parent] {
			if head != "" {
				return ""
			}
			head = o.Code
		}
	}
	return head
}

var subjectIDs = []string{"citizen", "business", "organisation"}

// subject finds what kind of applicant a phrase means.
func (m *Map) subject(s string) (string, bool) {
	w := normalize.Fold(brackets().ReplaceAllString(s, " "))
	if id, ok := m.subjects[normalize.Fold(s)]; ok {
		return id, true
	}
	for _, k := range subjectWords {
		for _, words := range k.words {
			if hasWords(w, words) {
				return k.id, true
			}
		}
	}
	return "", false
}

var subjectWords = []struct {
	id    string
	words []string
}{
	{"business", []string{"business", "doanh nghiep", "hop tac xa", "ho kinh doanh", "cong ty", "htx", "thuong nhan"}},
	{"organisation", []string{"organisation", "organization", "to chuc", "co quan", "don vi", "hoi", "quy"}},
	{"citizen", []string{"citizen", "cong dan", "nguoi", "ca nhan", "ho gia dinh", "can bo", "vien chuc", "cong chuc",
		"dang vien", "nhan dan", "hoc sinh", "sinh vien"}},
}
