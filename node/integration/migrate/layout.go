package migrate

import (
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/normalize"
	"motcua/node/account/staff"
	"motcua/node/base/i18n"
)

// Kind is what a workbook moves in.
type Kind string

// The kinds, in the order in which a province moves them in.
const (
	OfOffices  Kind = "offices"
	OfAccounts Kind = "accounts"
	OfDossiers Kind = "dossiers"
	// OfList is a list of dossiers that stay in another system, or have ended there.
	OfList Kind = "list"
)

// Known tells whether it is one of the kinds.
func (k Kind) Known() bool { return k != ofFounding && k.layouts() != nil }

// layout is a table: the ids of the columns that it must have, and of those that it may have.
type layout struct{ name, required, optional string }

func (l layout) columns() []string { return strings.Fields(l.required + " " + l.optional) }

// layouts are the tables of a kind, the main one first.
func (k Kind) layouts() []layout {
	switch k {
	case OfOffices:
		return []layout{{"offices", "office_code office_name level", "parent english unit place phone address"}}
	case ofFounding:
		return []layout{{string(k), "office_code office_name", "level parent english unit place phone address status note"}}
	case OfAccounts:
		return []layout{{"accounts", "office name role", "login field phone email"}}
	case OfList:
		return []layout{
			{"list", "code procedure name accepted due", "title office identity phone status settled returned channel"},
		}
	case OfDossiers:
		return []layout{
			{"dossiers", "code procedure name accepted due",
				"office identity phone email address status since step note paid owed title"},
			{"papers", "code paper", "originals copies file"},
			{"history", "code at what", "by"},
			{"answers", "code question", "answer row"},
		}
	}
	return nil
}

func heading(column string) directory.Text { return i18n.Both("movein.column." + column) }

// otherHeadings are what other systems write above a column, folded.
var otherHeadings = map[string]string{
	"code":      "so ho so|ma so ho so|so bien nhan|ma ho so cu",
	"procedure": "ma tthc|ma thu tuc hanh chinh",
	"name":      "ho ten|chu ho so|ten chu ho so|ho ten chu ho so|applicant|full name",
	"accepted":  "ngay nhan|thoi gian tiep nhan|ngay gio tiep nhan|received",
	"due":       "han tra|han xu ly|han giai quyet|ngay hen tra ket qua|hen tra|due date",
	"office": "ma co quan|don vi|ma don vi|don vi xu ly|co quan giai quyet|co quan tiep nhan|don vi cong tac|" +
		"co quan don vi",
	"title":       "ten thu tuc hanh chinh|ten tthc|thu tuc|thu tuc hanh chinh",
	"settled":     "ngay ket thuc|ngay hoan thanh|ngay xu ly xong|ngay co ket qua",
	"returned":    "ngay tra",
	"channel":     "hinh thuc tiep nhan|hinh thuc nop ho so|kenh tiep nhan",
	"identity":    "cccd|so cccd|cmnd|cmnd cccd|so can cuoc|so dinh danh ca nhan",
	"phone":       "so dien thoai|sdt|di dong|telephone",
	"status":      "tinh trang|trang thai ho so|tinh trang ho so|trang thai xu ly|state",
	"paper":       "giay to|thanh phan ho so",
	"file":        "tep dinh kem|ten tep|duong dan",
	"at":          "thoi gian|ngay xu ly|ngay|date",
	"what":        "noi dung|thao tac",
	"by":          "can bo xu ly|nguoi thuc hien",
	"question":    "cau hoi|truong thong tin|chi tieu",
	"answer":      "tra loi|cau tra loi|gia tri|value",
	"office_code": "ma dinh danh|code|ma|ma don vi|ma dinh danh dien tu|ma dinh danh co quan|ma cqth",
	"office_name": "ten don vi|name|co quan|don vi|co quan don vi|ten co quan don vi|ten co quan to chuc|ten cqth",
	"level":       "cap co quan|cap don vi|cap hanh chinh|cap thuc hien",
	"login":       "tai khoan|user name",
	"field":       "linh vuc phu trach",
}

// squeezed drops accents, blanks and a remark in brackets: "MaHoSo" is "Mã hồ sơ (*)".
func squeezed(s string) string {
	s, _, _ = strings.Cut(s, "(")
	return compact(s)
}

func compact(s string) string { return strings.ReplaceAll(normalize.Fold(s), " ", "") }

// isWholly is isOneOf for a cell in which a remark in brackets counts.
func isWholly(typed string, names ...string) bool {
	typed = compact(typed)
	return typed != "" && slices.ContainsFunc(names, func(n string) bool { return compact(n) == typed })
}

func isOneOf(typed string, names ...string) bool {
	typed = squeezed(typed)
	return typed != "" && slices.ContainsFunc(names, func(n string) bool { return squeezed(n) == typed })
}

// declared is the layout as [catalogue.Find] takes it.
func (l layout) declared() catalogue.Layout[string] {
	known := map[string]string{}
	for _, c := range l.columns() {
		for _, h := range append(strings.Split(otherHeadings[c], "|"), c, heading(c).VI, heading(c).EN) {
			known[squeezed(h)] = c
		}
	}
	delete(known, "")
	columnOf := func(heading string) string {
		c := known[squeezed(heading)]
		if c == "" && l.name == string(OfAccounts) && staff.HeadsFields(heading) {
			return "field"
		}
		return c
	}
	out := catalogue.Layout[string]{
		Name:     l.name,
		Column:   columnOf,
		Required: strings.Fields(l.required),
		Instead:  map[string][]string{"procedure": {"title"}},
		Ditto:    []string{"office", "level", "parent", "role", "field", "procedure", "address"},
	}
	if slices.Contains(out.Required, "name") {
		out.Person = "name"
	}
	return out
}

// Template is a workbook to be filled in, with a last sheet that says how.
func Template(k Kind, l i18n.Lang) ([]byte, error) {
	var sheets []catalogue.Sheet
	for _, table := range k.layouts() {
		var heads []string
		for i, c := range table.columns() {
			if heads = append(heads, heading(c).In(string(l))); i < len(strings.Fields(table.required)) {
				heads[i] += " (*)"
			}
		}
		sheets = append(sheets, catalogue.Sheet{Name: l.T("movein.sheet." + table.name), Rows: [][]string{heads}})
	}
	guide := catalogue.Sheet{Name: l.T("movein.guide"), Rows: [][]string{{l.T("movein.required")}}}
	for line := range strings.SplitSeq(l.T("movein.guide."+string(k)), "\n") {
		guide.Rows = append(guide.Rows, []string{line})
	}
	return spreadsheet.Blank(append(sheets, guide)...)
}
