package workbook

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"motcua/directory/catalogue"
	"motcua/directory/input"
	"motcua/directory/normalize"
)

// column is a column, in the order in which they are written.
type column int

const (
	colDay column = iota
	colDecision
	colAct
	colOffice
	colTo
	colName
	colPlace
	colParent
	colAddress
	colPhone
	colLevel
	colUnit
	colField
	colProcedure
	colArea
	colLogin
	colRoles
	colRank
	colNameEN
	colPlaceEN
	colAddressEN
	colNote
	columns

	unread column = -1
)

// headings are the spellings of each heading. The first is written.
var headings = [columns]string{
	colDay:       "Ngày hiệu lực|ngày|từ ngày|day|date",
	colDecision:  "Văn bản|nghị quyết|quyết định|căn cứ|decision|decree",
	colAct:       "Việc|hình thức|hình thức sắp xếp|act|change",
	colOffice:    "Cơ quan|mã cơ quan|đơn vị|đơn vị cũ|office",
	colTo:        "Nơi nhận|cơ quan nhận|đơn vị mới|to|into",
	colName:      "Tên mới|name",
	colPlace:     "Tên đơn vị hành chính|place",
	colParent:    "Cơ quan cấp trên|cấp trên|parent",
	colAddress:   "Địa chỉ|trụ sở|address",
	colPhone:     "Điện thoại|số điện thoại|phone",
	colLevel:     "Cấp|level",
	colUnit:      "Mã đơn vị hành chính|unit",
	colField:     "Lĩnh vực|field",
	colProcedure: "Thủ tục|mã thủ tục|procedure",
	colArea:      "Địa bàn|area",
	colLogin:     "Tài khoản|tên đăng nhập|login",
	colRoles:     "Vai trò|roles",
	colRank:      "Thứ bậc|rank",
	colNameEN:    "Tên mới (tiếng Anh)|name en",
	colPlaceEN:   "Tên đơn vị hành chính (tiếng Anh)|place en",
	colAddressEN: "Địa chỉ (tiếng Anh)|address en",
	colNote:      "Ghi chú|note|stt|tt|họ tên|họ và tên",
}

// The spellings of the acts.
const (
	actMerge      = "sáp nhập|nhập|hợp nhất|merge"
	actSplit      = "chia|chia tách|split"
	actClose      = "giải thể|kết thúc hoạt động|close"
	actOpen       = "thành lập|open"
	actChange     = "thay đổi|đổi tên|chuyển|đổi địa chỉ|change|rename|move|contact"
	actCloseLevel = "bỏ cấp|close level"
	actOpenLevel  = "lập cấp|open level"
	actShare      = "giao hồ sơ|share"
	actPost       = "điều động|post"
	actLeave      = "nghỉ|nghỉ việc|leave"
)

var acts = []string{
	actMerge, actSplit, actClose, actOpen, actChange, actCloseLevel, actOpenLevel, actShare, actPost, actLeave,
}

// Choices are the answers about a workbook, for the Meanings of [catalogue.Tables]: its own headings and acts.
func Choices() catalogue.Choices {
	out := catalogue.Choices{}
	for _, heading := range headings {
		out[""] = append(out[""], written(heading))
	}
	for _, act := range acts {
		out["act"] = append(out["act"], written(act))
	}
	return out
}

func written(spellings string) string { return strings.Split(spellings, "|")[0] }

func spells(spellings, typed string) bool {
	typed = normalize.Alike(typed)
	return slices.ContainsFunc(strings.Split(spellings, "|"), func(s string) bool { return normalize.Alike(s) == typed })
}

// Fault is something in a workbook that must be changed. Package node/base/i18n has the words of each code.
type Fault struct {
	Place catalogue.Place `json:"place"`
	Code  string          `json:"code"`
	Value string          `json:"value"`
}

// Faults are all of them, as an error.
type Faults []Fault

func (f Faults) Error() string {
	return fmt.Sprintf("%d errors, such as %s: %s %q", len(f), f[0].Place, f[0].Code, f[0].Value)
}

// Bounds of what is read.
const (
	maxRows    = 20_000
	maxMerged  = 4000
	maxColumns = 200
	maxHeading = 30 // rows in which the headings are looked for
	maxFaults  = 200
	maxText    = 1000 // bytes of a day or a decision
)

// row is a row under its headings. Taking a cell empties it, so what is left over was not understood.
type row struct {
	place catalogue.Place
	cells [columns]string
}

func (x *row) take(c column) string {
	s := strings.Join(strings.Fields(x.cells[c]), " ")
	x.cells[c] = ""
	return s
}

// list takes a cell with several things, apart by semicolons or line ends.
func (x *row) list(c column) (out []string) {
	x.cells[c] = strings.ReplaceAll(x.cells[c], "\n", ";")
	for s := range strings.SplitSeq(x.take(c), ";") {
		if s = strings.TrimSpace(s); s != "" {
			out = append(out, s)
		}
	}
	return out
}

func (r *reader) fault(at catalogue.Place, code, value string) {
	f := Fault{at, code, fmt.Sprintf("%.200s", value)}
	if len(r.faults) < maxFaults && !slices.Contains(r.faults, f) {
		r.faults = append(r.faults, f)
	}
}

// rows returns the rows of a sheet that say something. One without day or decision has those of the row above.
func (r *reader) rows(file string, s catalogue.Sheet) (out []*row) {
	place := catalogue.Place{File: file, Sheet: s.Name}
	t := tableOf(s, r.tables.Meanings)
	switch {
	case s.Hidden.Sheet && t != nil:
		r.fault(place, "hidden_sheet", s.Name)
		return nil
	case s.Hidden.Sheet: // it is no part of a plan
		return nil
	case len(s.Rows) > maxRows || len(s.Merged) > maxMerged || t != nil && len(t.Columns) > maxColumns:
		r.fault(place, "rows", fmt.Sprint(maxRows))
		return nil
	case len(s.Rows) == 0:
		return nil
	case t == nil:
		r.fault(place, "headings", written(headings[colAct]))
		return nil
	}
	above, said, hidden := &row{}, map[[columns]string]int{}, []int(nil)
	for i := t.Bottom() + 1; i < len(s.Rows); i++ {
		x := r.row(s, place, t, i)
		for _, c := range []column{colDay, colDecision} {
			if x.cells[c] == "" && len(above.cells[c]) <= maxText {
				x.cells[c] = above.cells[c]
			}
		}
		rest := x.cells
		rest[colDay], rest[colDecision], rest[colOffice] = "", "", ""
		above = x
		switch {
		case rest == [columns]string{}:
			if office := x.take(colOffice); office != "" && !listed.MatchString(office) {
				r.fault(x.place, "no_act", office) // it may be meant to go on with the row above
			}
		case s.Hidden.Rows[i]:
			hidden = append(hidden, i)
		case said[x.cells] > 0:
			r.fault(x.place, "repeated", strconv.Itoa(said[x.cells]))
		default:
			out, said[x.cells] = append(out, x), x.place.Row
		}
	}
	if len(hidden) > 0 { // a plan is one whole: without these rows it would be another
		r.faults = append(r.faults, Fault{place, "hidden_rows", catalogue.RowList(hidden)})
	}
	return out
}

// listed matches an office as [Write] lists one to which nothing happens: its code, a dash and its name.
var listed = regexp.MustCompile(`^\S+ [–-] .`)

// tableOf finds the headings of a sheet, nil if it has none. The table counts the kinds of columns from 1.
func tableOf(s catalogue.Sheet, m *catalogue.Meanings) *catalogue.Table[column] {
	known := map[string]column{catalogue.Ignored: colNote + 1}
	for c, spellings := range slices.Backward(headings[:]) {
		for spelling := range strings.SplitSeq(spellings, "|") {
			known[normalize.Alike(spelling)] = column(c) + 1
		}
	}
	s.Rows = s.Rows[:min(len(s.Rows), maxHeading)]
	tables, _ := catalogue.FindAsking(m, s, nil, catalogue.Layout[column]{
		Column: func(heading string) column { return known[normalize.Alike(heading)] }, Required: []column{colAct + 1},
	})
	if len(tables) == 0 || !tables[0].Whole() {
		return nil
	}
	return tables[0]
}

func (r *reader) row(s catalogue.Sheet, place catalogue.Place, t *catalogue.Table[column], i int) *row {
	x := &row{place: place}
	x.place.Row, place.Row = i+1, t.Top+1
	tops := map[int]int{} // of the merged cells of this row, by column
	for _, a := range s.Merged {
		if t.Bottom() < a.Top && a.Top < i && i <= a.Bottom {
			tops[a.Left] = a.Top
		}
	}
	for j := range max(len(t.Columns), len(s.Rows[i])) {
		from := catalogue.Cell{Row: cmp.Or(tops[j], i), Column: j}
		c, heading := unread, ""
		if j < len(t.Columns) {
			c = t.Columns[j] - 1
			heading = t.Headings[j]
		}
		switch text := cell(s, from, c == colDay); {
		case text == "" || c == colNote:
		case c == unread || x.cells[c] != "":
			r.fault(place, "column", fmt.Sprintf("%d %.200s", j+1, heading))
		case s.Hidden.Columns[j]:
			r.fault(place, "hidden_column", catalogue.ColumnName(j))
			x.cells[c] = text // or it would be named as missing, too
		case catalogue.Damaged(text):
			r.fault(x.place, "encoding", text)
		default:
			x.cells[c] = text
		}
	}

	if act := x.cells[colAct]; act != "" && !spells(strings.Join(acts, "|"), act) {
		x.cells[colAct] = cmp.Or(r.tables.Meanings.Ask("act", act), act)
	}
	return x
}

// cell is the text of a cell. A spreadsheet also takes the number "12/2026" of a decision for a date.
func cell(s catalogue.Sheet, at catalogue.Cell, isDay bool) string {
	switch d, dated := s.Dates[at]; {
	case dated && isDay:
		return string(d.Date)
	case dated:
		return d.Typed
	case at.Column >= len(s.Rows[at.Row]):
		return ""
	}
	return input.Text(strings.ToValidUTF8(s.Rows[at.Row][at.Column], "\uFFFD"))
}
