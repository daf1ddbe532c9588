package residents

import (
	"regexp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// Column is what a column holds. It is stored, and is the end of a key of package i18n.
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

	// Left says that a person has moved away, or when. Only an answer gives a column this meaning.
	Left Column = "left"

	// The parts of a date of birth.
	day   Column = "day"
	month Column = "month"
	// subheading means something only below another heading. "Nam" is a man, or a year.
	subheading Column = "subheading"
)

// Columns are all there are, in the order of the blank file. A table needs the first three.
func Columns() []Column {
	return []Column{
		Name, Born, Number, Sex, Ethnicity, Nationality, Address, Phone, Household, Insured, Pension, Allowance, Died,
		Status,
	}
}

// Meanings lists what an unknown column may be said to hold.
func Meanings() []Column { return append(Columns(), Left) }

func columnNamed(_, answer string) Column {
	if !slices.Contains(Meanings(), Column(answer)) {
		return ""
	}
	return Column(answer)
}

// ofOthers matches a folded heading that is about another person, or about a document.
var ofOthers = lazy.Regexp(
	`\b(chu ho|cha|me|vo|chong|giam ho|nhan thay|uy quyen|ngay cap|noi cap|noi sinh|que quan|` +
		`nguoi (than|khai|bao tin|lap|nuoi|cham soc)|than nhan|dai dien|thoi han|het han|head)\b`)

// otherSense matches a folded heading that denies a fact, asks for it, or only shares a word with it: "Thoát nghèo",
// "Đề nghị hưởng BTXH", "Mất sức".
var otherSense = lazy.Regexp(`^(no|danh sach|thoi$)\b|\b(khong|chua|thoat|ngung|tam dung|cat|ra khoi|` +
	`tung|not|xoa|chuyen|` +
	`(thoi|dung|het|se) (huong|nhan|tro cap|luong|ngheo)|de nghi|de xuat|xin|dang ky huong|nhu cau|du kien|dieu kien|` +
	`nguy co|hiem ngheo|mat (suc|tich|the|giay|cccd|can cuoc|kha nang|nang luc|lien lac))\b`)

// hamlet matches a whole heading, and not "Thôn 1" below it.
const hamlet = `^(so nha|thon|to dan pho|ap|khu pho)( (ten|duong|thon|xom|to|dan|pho|tdp|ap|khu|khom|buon|ban|lang|` +
	`xa|phuong|va|hoac|cu|tru|moi|hien|nay|tai|sau|sap|nhap))*$`

// headingNumber is the number of a column, or the year of a list.
var headingNumber = lazy.Regexp(`^(\d\d? )| 20\d\d\b`)

// headings match folded headings. The first that matches is taken.
var headings = []struct {
	column Column
	words  func() *regexp.Regexp
}{
	{month, lazy.Regexp(`^thang sinh$`)},
	{subheading, lazy.Regexp(`^(ngay|thang|nam|nu|co|so|xa|phuong|tinh)$`)},
	{Name, lazy.Regexp(`^ho (va |chu dem (va )?)?ten\b|^ten (cong dan|nhan khau|doi tuong)$|^(full )?name$`)},
	{Born, lazy.Regexp(`^((ngay|thang|nam) ?)+sinh\b|^(sinh (ngay|nam)|date of birth|born|dob)\b`)},
	{Number, lazy.Regexp(`\b(dinh danh|cccd|can cuoc|ddcn|personal number)\b`)},
	{Sex, lazy.Regexp(`^(gioi tinh|gioi|sex|gender)\b`)},
	{Ethnicity, lazy.Regexp(`^(dan toc|ethnic)`)},
	{Nationality, lazy.Regexp(`^(quoc tich|nationality)\b`)},
	{Phone, lazy.Regexp(`\b(dien thoai|sdt|phone|telephone)\b`)},
	{Household, lazy.Regexp(`\b(ngheo|dien ho|poor)\b|^household$`)},
	{Pension, lazy.Regexp(`\b(huu tri xa hoi|htxh|social pension)\b`)},
	{Insured, lazy.Regexp(`\b(luong huu|tro cap (bhxh|bao hiem)|insurance pension)\b`)},
	{Allowance, lazy.Regexp(`\b(tro cap xa hoi|bao tro xa hoi|btxh|social allowance)\b`)},
	{Died, lazy.Regexp(`^((ngay|thang|nam) )*(da )?(chet|tu tran|qua doi)\b|^(date of death|died)\b|` +
		`^((ngay|thang|nam|da) )+mat\b|^mat($| (ngay|thang|nam|vao|trong|chet)\b)`)},
	{Status, lazy.Regexp(`^((tinh trang|trang thai)( cu tru)?|ghi chu|status|notes?)$`)},
	{Address, lazy.Regexp(`\b(dia chi|address)\b|^((noi|ho khau|hk|dang ky|dk|dkhk) )*thuong tru\b|^noi cu tru\b|` +
		hamlet)},
}

var camelCase = lazy.Regexp(`(\p{Ll})(\p{Lu})`)

func columnOf(heading string) Column {
	spaced := camelCase().ReplaceAllString(heading, "$1 $2")
	spellings := []string{catalogue.BareHeading(heading), catalogue.BareHeading(spaced), normalize.Fold(heading)}
	if ofOthers().MatchString(normalize.Fold(spaced)) {
		return ""
	}
	for _, words := range slices.Compact(spellings) {
		words = headingNumber().ReplaceAllString(words, "")
		if otherSense().MatchString(words) {
			return ""
		}
		for _, h := range headings {
			if h.words().MatchString(words) {
				return h.column
			}
		}
	}
	return ""
}

// columnBelow reads a heading in two rows.
func columnBelow(upper, lower string) Column {
	above, below := columnOf(upper), columnOf(lower)
	switch word := normalize.Fold(lower); {
	case ofOthers().MatchString(normalize.Fold(upper)), otherSense().MatchString(normalize.Fold(upper)):
		return ""
	case above == Born && word == "ngay":
		return day
	case above == Born && word == "thang":
		return month
	case below == subheading:
		return above
	}
	return below
}

// layout also takes a table of deaths, which has no dates of birth.
func layout() catalogue.Layout[Column] {
	return catalogue.Layout[Column]{
		Column: columnOf, Below: columnBelow, Person: Name,
		Required: []Column{Name, Born, Number},
		Instead:  map[Column][]Column{Born: {Died}},
		Ditto:    []Column{Address, Ethnicity, Nationality, Household},
	}
}

// table is a table of residents.
type table struct {
	*catalogue.Table[Column]
	today directory.Date
	birth []int // the columns of day, month and year, where a birth has three

	meanings *catalogue.Meanings
	kinds    []Column // of each column, also of those that are not read
	present  []int    // the columns of a present address beside a permanent one

	titles   []string // that need an answer
	groups   []group  // around the row at hand, the outermost first
	openNote string   // a footnote that nobody has explained
	around   []remark // what these three say, nil until a person needs it
}

var presentHeading = lazy.Regexp(`\b(dia chi|noi|cho)\b.*\b(hien nay|hien tai|tam tru)\b`)

// sortColumns finds the columns that are read in a way of their own.
func (t *table) sortColumns() {
	permanent := false
	for j, c := range t.Columns {
		t.kinds = append(t.kinds, t.findKind(j))
		switch heading := normalize.Fold(t.Headings[j]); {
		case c == Address && strings.Contains(heading, "thuong tru"):
			permanent = true
		case c == Address && presentHeading().MatchString(heading):
			t.present = append(t.present, j)
		}
	}
	if !permanent {
		t.present = nil
	}
}

func (t *table) ambiguous(at []int) error {
	return refusal("cột %s và cột %s có tiêu đề cùng nghĩa; hãy xóa một cột",
		"the headings of the columns %s and %s mean the same; delete one",
		catalogue.ColumnName(at[0]), catalogue.ColumnName(at[1]))
}

// findBirth allows a date of birth several columns: day, month and year, or one for men and one for women.
func (t *table) findBirth() error {
	ends := func(j int, words ...string) bool {
		heading := " " + catalogue.BareHeading(t.Headings[j])
		return slices.ContainsFunc(words, func(w string) bool { return strings.HasSuffix(heading, " "+w) })
	}
	at := slices.Concat(t.At(day), t.At(Born))
	if len(at) < 2 {
		return nil
	}
	if ends(at[0], "nam", "nam sinh") {
		slices.Reverse(at)
	}
	switch {
	case len(at) > 2 || !ends(at[1], "nam", "nam sinh"):
	case len(t.At(month)) == 1:
		t.birth = []int{at[0], t.At(month)[0], at[1]}
		return nil
	case ends(at[0], "nu"):
		return nil
	}
	return t.ambiguous(at)
}

// check refuses a table that cannot be read without a guess.
func (t *table) check() error {
	for _, c := range []Column{Name, Number} {
		if len(t.At(c)) > 1 {
			return t.ambiguous(t.At(c))
		}
	}
	for _, j := range t.HiddenColumns() {
		if t.Columns[j] != subheading {
			return refusal("cột %s đang bị ẩn; hãy hiện hoặc xóa cột đó", "column %s is hidden; show or delete it",
				catalogue.ColumnName(j))
		}
	}
	if dates := t.CountDates(Born, Died); dates.Swapped() || dates.MonthFirst() {
		return refusal("ngày và tháng có vẻ bị đảo chỗ; hãy ghi ngày theo dạng 27/07/1950 hoặc 1950-07-27",
			"day and month seem to have changed places; write dates as 27/07/1950 or 1950-07-27")
	}
	return t.findBirth()
}
