package migrate

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory/catalogue"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
	"motcua/node/base/codelist"
)

// The answers about a founding's list. The first three are levels.
const (
	atProvince   = "province"
	atDepartment = "department"
	atCommune    = "commune"
	atAnyLevel   = "any" // a word or group says nothing of the level
	isOmitted    = "omit"

	isOpen   = "open"
	isClosed = "closed"
)

// FoundingChoices are the answers that [FoundingAsking] takes.
func FoundingChoices() catalogue.Choices {
	return catalogue.Choices{
		"":       ofFounding.Answers(""),
		"level":  {atProvince, atDepartment, atCommune, atAnyLevel, isOmitted},
		"status": {isOpen, isClosed},
	}
}

const endWords = `giai the|(ngung|dung|cham dut|khong( con)?|het) (hoat dong|hieu luc|su dung)|closed|inactive`

// These match folded texts.
var (
	fillerWords = lazy.Regexp(`\b(cap|cac|khoi|co quan|don vi|ubnd|uy ban nhan dan|(truc )?thuoc|va|level|\d+)\b`)
	ofProvince  = lazy.Regexp(`^( |tinh|thanh pho|tp|so|ban|nganh|chuyen mon|province|provincial|departments?)+$`)
	ofCommunes  = lazy.Regexp(`^( |xa|phuong|dac khu|communes?|wards?)+$`)

	openStatus   = lazy.Regexp(`^(((dang|con) )?(hoat dong|hieu luc|su dung)|open|active)$`)
	closedStatus = lazy.Regexp(`^((da )?(` + endWords + `)|da dong)$`)
	endHint      = lazy.Regexp(`\b(` + endWords + `|da (dong|sap nhap|hop nhat)|(nhap|nhat) vao|dong ma|bai bo)\b`)

	unitName       = lazy.Regexp(`^(ubnd|uy ban nhan dan|xa|phuong|dac khu) `)
	centreName     = lazy.Regexp(`^trung tam (pvhcc|(phuc vu )?hanh chinh cong)`)
	landName       = lazy.Regexp(`^(chi nhanh )?(van phong dang ky dat dai|vpdk)`)
	departmentName = lazy.Regexp(`^(so|ban (quan l[yi]|dan toc)|bql|thanh tra|(chi )?cuc|` +
		`van phong (ubnd|uy ban|doan|hdnd))\b`)
)

var (
	communeInName = lazy.Regexp(`(?i) (x[ãa]|phường|phuong|đặc khu|dac khu|huyện|quận) .*`)
	noPlace       = lazy.Regexp(`(?i)x[ãa] h[ộo]i( |$)|h[ợo]p t[áa]c x[ãa]`)
	formerMark    = lazy.Regexp(`(?i)[ (]cũ\)?$|\((cu|trước .*)\)`)
)

// levelOfWords reads a level or a group's name, "" if it is not known. Lists count departments to the province.
func levelOfWords(text string) string {
	folded := normalize.Fold(text)
	switch words := strings.TrimSpace(fillerWords().ReplaceAllString(folded, "")); {
	case words == "": // "Cấp 2" counts the parts of a code
		return atAnyLevel
	case ofProvince().MatchString(words):
		return atDepartment
	case ofCommunes().MatchString(words):
		return atCommune
	}
	return ""
}

func statusOfWords(text string) string {
	switch words := normalize.Fold(text); {
	case openStatus().MatchString(words):
		return isOpen
	case closedStatus().MatchString(words):
		return isClosed
	}
	return ""
}

func mayTellOfEnd(text string) bool {
	return endHint().MatchString(normalize.Fold(text)) || formerMark().MatchString(text)
}

// meaning returns the answer about a text. It reports an open question once, at its first row.
func (f *founding) meaning(r row, column, text string) string {
	answer := f.meanings.Ask(column, text)
	if answer == "" && !f.reported[column+text] {
		f.reported[column+text] = true
		r.fail(column, "movein.founding.word", text)
	}
	return answer
}

// answerFor returns what somebody has said of one office, by its code or name. It opens no question.
func (f *founding) answerFor(r row, column string) string {
	for _, text := range []string{r.code("office_code"), r.line("office_name")} {
		answer := f.meanings.Answers[catalogue.Question{Column: column, Text: text}.Key()]
		if answer != "" && answer != atAnyLevel {
			return f.meanings.Ask(column, text)
		}
	}
	return ""
}

// askAbout opens a question about one office.
func (f *founding) askAbout(r row, column, key string) {
	f.meanings.Ask(column, r.code("office_code"))
	r.fail(column, key, r.line("office_name"))
}

// statusOf says whether a row's office is open or closed, "" while that is asked about.
func (f *founding) statusOf(r row) string {
	if answer := f.answerFor(r, "status"); answer != "" {
		return answer
	}

	var said []string
	for _, column := range []string{"status", "note", "office_name", titleCell, groupCell, subgroupCell} {
		text := r.line(column)
		if text == "" || column != "status" && column != "note" && !mayTellOfEnd(text) {
			continue
		}
		status := statusOfWords(text)
		if status == "" {
			status = f.meaning(r, "status", text)
		}
		said = append(said, status)
	}

	switch {
	case slices.Contains(said, ""):
		return ""
	case !slices.Contains(said, isClosed):
		return isOpen
	case statusOfWords(r.line("status")) == isOpen:
		f.askAbout(r, "status", "movein.founding.contradiction")
		return ""
	}
	return isClosed
}

// listedLevels returns the levels that a row's column and groups give. One is "" while it is asked about.
func (f *founding) listedLevels(r row) (levels []string) {
	for _, column := range []string{"level", titleCell, groupCell, subgroupCell} {
		text := r.line(column)
		if column != "level" && (mayTellOfEnd(text) || statusOfWords(text) != "") {
			continue
		}

		words, _ := cutProvince(text, f.province.Code)
		level := levelOfWords(words)
		if level == "" {
			level = f.meaning(r, "level", text)
		}
		if level != atAnyLevel {
			levels = append(levels, level)
		}
	}
	return levels
}

// naming is what an office's name says.
type naming struct {
	level   string // "" for none
	commune codelist.Entry
	bare    bool // it is a commune's name and no more
	local   bool // it is of a body in a commune or district, such as a service centre
}

func (f *founding) namingOf(r row) naming {
	name := r.line("office_name")
	folded := normalize.Fold(name)
	if unitName().MatchString(folded) {
		return naming{level: atCommune, commune: f.communeOf(r, name)}
	}
	if landName().MatchString(folded) {
		return naming{level: atDepartment}
	}
	if commune := f.communeNamed(name); commune.Code != "" {
		return naming{commune: commune, bare: true}
	}

	head, province := cutProvince(name, f.province.Code)
	commune := f.communeNamed(strings.TrimSpace(communeInName().FindString(head)))
	if commune.Code != "" || communeInName().MatchString(noPlace().ReplaceAllString(head, "")) {
		return naming{commune: cmp.Or(commune, f.communeOf(r, "")), local: true}
	}

	n := naming{commune: f.communeOf(r, "")}
	switch {
	case centreName().MatchString(folded):
		place := strings.TrimSpace(centreName().ReplaceAllString(normalize.Fold(head), ""))
		e, _ := provinceNamed(place)
		if place != "" && levelOfWords(place) != atDepartment && e.Code != f.province.Code {
			return naming{commune: f.communeOf(r, place), local: true}
		}
		n.level = atProvince
	case departmentName().MatchString(folded), kindAtEnd().MatchString(head):
		n.level = atDepartment
	case province != "" && !strings.ContainsAny(province, "-–—,("): // "Công an tỉnh Phú Thọ"
		n.level = atDepartment
	}
	return n
}

// levelOf returns a row's level or [isOmitted], and "" while that is asked about.
func (f *founding) levelOf(r row, n naming) string {
	listed := f.listedLevels(r)
	low := slices.Contains(listed, atCommune)
	high := slices.Contains(listed, atDepartment) || slices.Contains(listed, atProvince)
	namedLow := n.level == atCommune || n.bare
	namedHigh := n.level == atDepartment || n.level == atProvince

	switch {
	case slices.Contains(listed, isOmitted):
		return isOmitted
	case slices.Contains(listed, ""):
	case (low || namedLow) && (high || namedHigh):
		f.askAbout(r, "level", "movein.founding.contradiction")
	case n.local:
		f.askAbout(r, "level", "movein.founding.local")
	case n.level != "":
		return n.level
	case low:
		return atCommune
	case high:
		return atDepartment
	default:
		f.askAbout(r, "level", "movein.founding.no_level")
	}
	return ""
}
