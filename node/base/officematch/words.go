package officematch

import (
	"slices"
	"strings"

	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
	"motcua/node/base/codelist"
)

// Parts of the patterns below.
const (
	units  = `xa|phuong|dac khu|thi tran|thi xa|huyen|thanh pho|tinh`
	rooms  = `ttpvhcc|van phong|vp|phong|bo phan|mot cua`
	labels = `(ten |ma )?(don vi|co quan|noi|office)` +
		`( don vi| tiep nhan| giai quyet| xu ly| thuc hien| bao cao| cong tac)?`
	ordinal = `\d+|[ivxl]+|[a-h]`
	count   = `((tong|cong|so|luong|ho so|co) )*\d{1,5}( (ho so|hs|nguoi|can bo|cong chuc))?`
)

// These match what [normal] returns.
var (
	unitWord   = lazy.Regexp(`^(` + units + `) `)
	ofProvince = lazy.Regexp(`^(.+)( tinh| thanh pho) .+$`)
	room       = lazy.Regexp(`^((` + ordinal + `) )?(` + rooms + `)\b\D*$`)

	// lead is what may stand before an office's name in a cell, and titleLead in a sentence.
	lead = lazy.Regexp(`^((` + ordinal + `) )*(` + labels + ` )?((` + rooms + `) \D*)?` +
		`(thuoc )?(hdnd (va )?)?(ubnd )?$`)
	titleLead = lazy.Regexp(`\b(ubnd|ttpvhcc|mot cua|cua|tai|dia ban|ho so|hs|ds|danh sach|can bo|cong chuc|tthc|` +
		`hanh chinh|dien tu|dich vu cong|ket qua|tiep nhan|giai quyet|\d{4}|` + labels + `) $`)
	// tail is what may follow the name. Anything else may be the rest of another name, or another province.
	tail      = lazy.Regexp(`^((cu|moi|\d{5}) )?$|^(` + rooms + `) `)
	titleTail = lazy.Regexp(`^((cu )?t?\d+|nam \d+|thang \d+|quy|ky|tu|den|tinh den|trong|ngay|tong|so|co \d+|` +
		`ho so|danh sach|bao cao|tiep nhan|giai quyet|linh vuc) `)

	// someOffice begins the name of an office, known or not. noOffice are the phrases that only seem to.
	someOffice = lazy.Regexp(`\b(` + units + `|ubnd|cong an|chi nhanh|chi cuc|ban quan ly) [a-z]|\bphuong \d|` +
		`^((` + ordinal + `) )?(` + labels + ` )?(so|p) [a-z]`)
	// otherKind ends the words before a known place that make it another office's.
	otherKind = lazy.Regexp(`\b(` + units + `|chi nhanh|khu vuc|dat dai) $`)
	noOffice  = lazy.Regexp(`\b(ubnd )?(ubnd ngay|xa hoi|hop tac xa|(cap|cac|toan|lien|noi) (` + units + `)( phuong)?|` +
		`xa phuong|tinh (hinh|trang|den|tu)|phuong (thuc|tien|an)|so (theo doi|ho so|lieu|luong))\b|` +
		`\bubnd (` + units + `) $`)
	someProvince = lazy.Regexp(`^((` + ordinal + `) )?(ubnd )?(tinh|thanh pho) `)

	// aside begins a line that speaks of an office without giving it the rows.
	aside = lazy.Regexp(`^(dia chi|d c|kinh gui|noi nhan|nguoi|tm|kt|chu tich|ban hanh|can cu|` +
		`(tong|cong|tong cong) (ubnd|` + units + `))\b`)
	// exporter is such a line that names the office all the same.
	exporter = lazy.Regexp(`\bdon vi\b|^nguoi .* ubnd `)
	// subject begins the name of a procedure or field, which speaks of offices in general.
	subject = lazy.Regexp(`^((` + ordinal + `) )?(thu tuc|linh vuc) `)
	// noCommune are names of communes that mostly mean a field or a part of an office.
	noCommune = lazy.Regexp(`^(van hoa|an ninh|trung tam|trang)$`)
	// filler is a cell that a group row has beside its name.
	filler = lazy.Regexp(`^(|` + ordinal + `|` + count + `|` + labels + `|cong hoa xa hoi .*|doc lap .*)$`)

	officeHeading  = lazy.Regexp(`^` + labels + `( ho so)?$`)
	noName         = lazy.Regexp(`^(ho so|nguoi|(nghin |trieu )?dong|vnd|ubnd( xa| phuong)?|)$`)
	addressHeading = lazy.Regexp(`\b(dia chi|(thuong|tam|cu) tru|(noi|cho) o|(que|nguyen) quan|noi (sinh|cap)|ho khau|` +
		`thua dat|address)\b`)
)

// These match a text as it is typed.
var (
	officeCode = lazy.Regexp(`(?i)\b(\d{3}\.\d\d\.\d\d\.)?H\d\d(\.\d+)*\b(-\d+)*`)
	dateline   = lazy.Regexp(`(?i)^[\pL .]+, ng[àa]y [\d.… ]+th[áa]ng`)
	someDate   = lazy.Regexp(`^\s*(\d\d?:[\d:]+ )?\d{1,4}[/.-]\d\d?[/.-]\d`)
	aroundName = lazy.Regexp(`^([IVX]+|\d+|[A-H])([.)/ -]+|$)|^(?i:DS|HS) |([(:]|\bT?\d).*`)
	numbering  = lazy.Regexp(`^(?:([IVX]+)|(\d+)|([A-H]))[.)/ -]+\pL`)
)

// spellings has the one spelling of what people write in several ways. Earlier pairs apply first.
var spellings = [][2]string{
	{" uy ban nhan dan ", " ubnd "}, {" uy ban nd ", " ubnd "}, {" u b n d ", " ubnd "},
	{" hoi dong nhan dan ", " hdnd "},
	{" hanh chinh cong ", " hcc "}, {" phuc vu hcc ", " hcc "}, {" pv hcc ", " hcc "}, {" pvhcc ", " hcc "},
	{" trung tam hcc ", " ttpvhcc "}, {" tt hcc ", " ttpvhcc "}, {" tthcc ", " ttpvhcc "}, {" ttpv hcc ", " ttpvhcc "},
	{" tp ", " thanh pho "}, {" tx ", " thi xa "},
}

// shortUnits count only before a known place: "P." is also a room, and "X." a number.
var shortUnits = map[string]string{
	"p": "phuong", "x": "xa", "tt": "thitran", "dk": "dackhu", "h": "huyen", "t": "tinh",
}

// normal folds a text, and spells each kind of office in one way.
func normal(text string) string {
	s := " " + normalize.Fold(text) + " "
	for _, pair := range spellings {
		s = strings.ReplaceAll(s, pair[0], pair[1])
	}
	return strings.TrimSpace(s)
}

// isCommune tells whether a text is the bare name of a present or former commune anywhere in the country.
func isCommune(text string) bool {
	name := aroundName().ReplaceAllString(text, "")
	communes, _ := codelist.Named(codelist.Communes)
	isSure := func(u codelist.Unit) bool { return !u.Unsure }
	return slices.ContainsFunc(communes.Units(name), isSure) && !noCommune().MatchString(normal(name))
}

// markedKinds are the words of someOffice that other words equal once they are folded: sở and số, phường and Phương.
var markedKinds = map[string]string{"xa": "xã", "phuong": "phường", "huyen": "huyện", "tinh": "tỉnh", "so": "sở"}

// unknownOffice returns where the name of some office begins in a folded part of a text, or -1.
func unknownOffice(part, text string) int {
	if !someOffice().MatchString(part) {
		return -1
	}
	blank := func(s string) string { return strings.Repeat("_", len(s)) }
	words := strings.Split(noOffice().ReplaceAllStringFunc(part, blank), " ")

	text = strings.ToLower(input.Line(text))
	for i, word := range words {
		if !strings.Contains(text, markedKinds[word]) && !strings.Contains(text, word) {
			words[i] = blank(word)
		}
	}
	if at := someOffice().FindStringIndex(strings.Join(words, " ")); at != nil {
		return at[0]
	}
	return -1
}
