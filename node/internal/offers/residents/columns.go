package residents

import (
	"regexp"
	"slices"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/fold"
	"motcua/directory/input"
)

// Column is what a column holds. It is stored, and is the end of a key of package text.
type Column string

// The columns.
const (
	Name        Column = "name"
	Born        Column = "born"
	Number      Column = "number"
	Sex         Column = "sex"
	Ethnicity   Column = "ethnicity"
	Nationality Column = "nationality"
	Address     Column = "address"
	Phone       Column = "phone"
	Household   Column = "household"
	Insured     Column = "insured"
	Pension     Column = "pension"
	Allowance   Column = "allowance"
	Died        Column = "died"
	Status      Column = "status"

	family Column = "family" // the name without its last word
	given  Column = "given"
)

// Columns are all there are, in the order of the blank file. A table needs the first three.
func Columns() []Column {
	return []Column{
		Name, Born, Number, Sex, Ethnicity, Nationality, Address, Phone, Household, Insured, Pension, Allowance, Died,
		Status,
	}
}

// headings match folded headings. The first that matches is taken.
var headings = []struct {
	column Column
	words  *regexp.Regexp
}{
	{"", regexp.MustCompile(`\b(chu ho|cha|me|vo|chong|giam ho|nhan thay|uy quyen|ngay cap|noi cap|noi sinh|que quan)\b`)},
	{family, regexp.MustCompile(`^ho( va)?( (ten |chu )?(dem|lot))?$|^(family name|surname)$`)},
	{given, regexp.MustCompile(`^(ten|given name)$`)},
	{Name, regexp.MustCompile(`^ho (va |chu dem (va )?)?ten\b|^ten (cong dan|nhan khau|doi tuong)$|^(full )?name$`)},
	{Born, regexp.MustCompile(`^((ngay|thang|nam) ?)+sinh\b|^(sinh (ngay|nam)|date of birth|born|dob)\b`)},
	{Number, regexp.MustCompile(`\b(dinh danh|cccd|can cuoc|ddcn|personal number)\b`)},
	{Sex, regexp.MustCompile(`^(gioi tinh|gioi|sex|gender)\b`)},
	{Ethnicity, regexp.MustCompile(`^(dan toc|ethnic)`)},
	{Nationality, regexp.MustCompile(`^(quoc tich|nationality)\b`)},
	{Phone, regexp.MustCompile(`\b(dien thoai|sdt|phone|telephone)\b`)},
	{Household, regexp.MustCompile(`\b(ngheo|dien ho|poor|household)\b`)},
	{Pension, regexp.MustCompile(`\b(huu tri xa hoi|htxh|social pension)\b`)},
	{Insured, regexp.MustCompile(`\b(luong huu|tro cap (bhxh|bao hiem)|insurance pension)\b`)},
	{Allowance, regexp.MustCompile(`\b(tro cap xa hoi|bao tro xa hoi|btxh|social allowance)\b`)},
	{Died, regexp.MustCompile(`^((ngay|thang|nam) )*(da )?(mat|chet|tu tran|qua doi)\b|^(date of death|died)\b`)},
	{Status, regexp.MustCompile(`^(tinh trang( cu tru)?|trang thai|ghi chu|status|notes?)$`)},
	{Address, regexp.MustCompile(`\b(dia chi|thuong tru|noi cu tru|address)\b|^(so nha|thon|to dan pho|ap|khu pho)\b`)},
}

var camelCase = regexp.MustCompile(`(\p{Ll})(\p{Lu})`)

func columnOf(heading string) Column {
	heading = input.Line(heading)
	for _, folded := range []string{fold.Fold(heading), fold.Fold(camelCase.ReplaceAllString(heading, "$1 $2"))} {
		for _, h := range headings {
			if h.words.MatchString(folded) {
				return h.column
			}
		}
	}
	return ""
}

// table is a sheet with the places of its columns.
type table struct {
	catalogue.Sheet
	at      map[Column][]int
	heading int // its row
	first   int // the row after all headings
	today   directory.Date
}

// maxTitle is how many rows may stand above the headings.
const maxTitle = 40

func findTable(s catalogue.Sheet, today directory.Date) (t table, found bool, _ error) {
	for i, cells := range s.Rows[:min(len(s.Rows), maxTitle)] {
		t = table{Sheet: s, at: map[Column][]int{}, heading: i, first: i + 1, today: today}
		for j, cell := range cells {
			if c := columnOf(cell); c != "" {
				t.at[c] = append(t.at[c], j)
			}
		}
		if len(t.at[Name]) == 0 && len(t.at[given]) > 0 {
			t.at[Name] = slices.Concat(t.at[family], t.at[given])
		} else if len(t.at[Name]) > 1 {
			return t, true, t.ambiguous(t.at[Name])
		}
		if len(t.at[Name]) > 0 && len(t.at[Born]) > 0 && len(t.at[Number]) > 0 {
			err := t.check()
			return t, true, err
		}
	}
	return t, false, nil
}

func (t *table) ambiguous(at []int) error {
	return refusal("cột %s và cột %s có tiêu đề cùng nghĩa; hãy xóa một cột",
		"the headings of the columns %s and %s mean the same; delete one",
		catalogue.ColumnName(at[0]), catalogue.ColumnName(at[1]))
}

// check refuses a table that cannot be read without a guess.
func (t *table) check() error {
	below := func(j int) string { return fold.Fold(t.Text(catalogue.Cell{Row: t.first, Column: j})) }
	if j := t.at[Born][0]; below(j) == "nam" && below(j+1) == "nu" { // one column for men, and one for women
		t.at[Born] = []int{j, j + 1}
		t.first++
	} else if len(t.at[Born]) > 1 {
		return t.ambiguous(t.at[Born])
	}
	if len(t.at[Number]) > 1 {
		return t.ambiguous(t.at[Number])
	}
	for _, c := range Columns() {
		for _, j := range t.at[c] {
			if t.Hidden.Columns[j] {
				return refusal("cột %s đang bị ẩn; hãy hiện hoặc xóa cột đó", "column %s is hidden; show or delete it",
					catalogue.ColumnName(j))
			}
		}
	}
	if t.monthComesFirst() {
		return refusal("ngày và tháng có vẻ bị đảo chỗ; hãy ghi ngày theo dạng 27/07/1950 hoặc 1950-07-27",
			"day and month seem to have changed places; write dates as 27/07/1950 or 1950-07-27")
	}
	return nil
}
