package dataset

import (
	"slices"
	"strconv"
	"strings"

	"golang.org/x/text/unicode/norm"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
)

// The bounds of names, in bytes. PostgreSQL takes 63.
const (
	maxName   = 63
	maxField  = 48
	maxPrefix = 20 // of a field, in the name of a procedure's table
	maxColumn = 52 // leaves room for _ma_tinh and a number
	maxChild  = 53 // leaves room for a number, and for __ho_so in the name of its index

	// Those of the name of a question in a group, and of its pieces.
	maxPath       = 53
	maxOuterGroup = 20
	maxInnerGroup = 16
	minQuestion   = 14
)

// ProgressTable is where a database notes how far each office has come.
const ProgressTable = "dong_bo"

// identifier makes a name for SQL of the first words of a text: "Diện tích (m²)" becomes dien_tich_m2.
func identifier(s string, limit int) string {
	name := strings.Join(strings.FieldsFunc(strings.ToLower(normalize.Plain(norm.NFKC.String(s))), func(r rune) bool {
		return (r < 'a' || r > 'z') && (r < '0' || r > '9')
	}), "_")
	if name == "" || name[0] <= '9' || slices.Contains(systemNames, strings.Split(name, "_")[0]) {
		name = "muc_" + name
	}
	if len(name) > limit {
		if cut := strings.LastIndexByte(name[:limit+1], '_'); cut > 0 {
			limit = cut
		}
		name = name[:limit]
	}
	return strings.TrimSuffix(name, "_")
}

// systemNames are, or begin, the names that databases keep for themselves.
var systemNames = []string{"pg", "sqlite", "xmin", "xmax", "cmin", "cmax", "ctid", "tableoid"}

var remark = lazy.Regexp(`\s*\([^)]*\)`)

// pathName names a question by the labels of its groups and its own: nguoi_me_noi_cu_tru_quoc_gia. A group has the
// same first words in all its columns, unless they leave no room for the question.
func pathName(labels []string) string {
	last := len(labels) - 1
	for cut := 0; ; cut++ {
		var prefix strings.Builder
		for i, label := range labels[:last] {
			limit := maxInnerGroup
			if i == 0 {
				limit = maxOuterGroup
			}
			prefix.WriteString(identifier(remark().ReplaceAllString(label, ""), limit-cut) + "_")
		}
		if own := identifier(labels[last], maxColumn); len(prefix.String())+min(len(own), minQuestion) <= maxPath {
			return identifier(prefix.String()+own, maxPath)
		}
	}
}

var dateWords = lazy.Regexp(`^(?i)(ngày, tháng, năm|ngày|năm) `)

// dateLabel words the label of a date for its day, year or month: "Ngày, tháng, năm sinh" becomes "năm sinh".
func dateLabel(label, word string) string {
	if word == "ngày" && !dateWords().MatchString(label) {
		return label
	}
	return word + " " + dateWords().ReplaceAllString(label, "")
}

// names gives each name once.
type names map[string]bool

func (taken names) claim(wanted string) string {
	name := wanted
	for n := 2; taken[name]; n++ {
		name = wanted + "_" + strconv.Itoa(n)
	}
	taken[name] = true
	return name
}

// fieldTables names the table of each field, by the field's id.
func fieldTables(fields []directory.Field) map[string]string {
	taken, out := names{ProgressTable: true, Dictionary().Name: true}, map[string]string{}
	for _, t := range generalTables(Statistics) {
		taken[t.Name] = true
	}
	byID := func(a, b directory.Field) int { return strings.Compare(a.ID, b.ID) }
	for _, f := range sorting.SortedFunc(fields, byID) {
		out[f.ID] = taken.claim(identifier(f.Name.VI, maxField))
	}
	return out
}

var nationalCode = lazy.Regexp(`^[0-9]\.[0-9]{6}$`)

// procedureTable names the table of a procedure: ho_tich_dang_ky_khai_sinh_1_001193. Its end keeps it apart from all
// others, whatever is published later.
func procedureTable(field string, p directory.Procedure) string {
	end := procedureEnd(p)
	name := identifier(field, maxPrefix) + " " + strings.TrimPrefix(normalize.Fold(p.Name.VI), "thu tuc ")
	return identifier(name, maxName-len(end)-1) + "_" + end
}

func procedureEnd(p directory.Procedure) string {
	if !nationalCode().MatchString(p.Code) {
		return digest.Of([]byte(p.Code)).Short()
	}
	return strings.ReplaceAll(p.Code, ".", "_")
}

// childName names the table of rows that repeat in a procedure's form: dat_dai_thua_dat_cu_1_012784_dong. No other
// kind of table has that ending.
func childName(field string, p directory.Procedure, label string) string {
	end := "_" + procedureEnd(p) + "_dong"
	return identifier(identifier(field, maxPrefix)+" "+label, maxChild-len(end)) + end
}
