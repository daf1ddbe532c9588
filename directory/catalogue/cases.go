package catalogue

import (
	"slices"
	"strings"

	"motcua/directory/catalogue/internal/phrase"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// These match the headings of groups of documents, folded.
var (
	// commonGroup is for everybody's documents, unless it has groupCondition.
	commonGroup = lazy.Regexp(`phai nop|xuat trinh|^ho so cua|` +
		`^(?:(?:\w|thanh phan|ho so|giay to|chung|bao|gom|co)\b ?)*$`)
	groupCondition = lazy.Regexp(`\b(?:truong hop|doi voi|neu|rieng)\b`)
	// extraGroup comes on top of any case, so it is none itself.
	extraGroup = lazy.Regexp(`^(?:\w+ ){0,6}uy quyen|\b(?:co|nop) them\b|nop bo sung|thi phai co|nang luc tai chinh`)
)

// groupNote words a heading for a document's note. A note that begins so tells the desk to give the document back.
var groupNote = strings.NewReplacer("Giấy tờ phải xuất trình", "Chỉ xuất trình", "Giấy tờ phải nộp", "")

// sortByCase gives each document the headings, wording and files of its rows. One that stands under every case is for
// everybody. One of some cases is optional, and needed in those.
func (e *Entry) sortByCase(rows []source, papers []phrase.Paper) {
	var all []string
	for _, d := range rows {
		all = append(all, headingOf(d))
	}
	all = distinctTexts(all)
	isCommon := func(heading string) bool {
		words := normalize.Fold(heading)
		return len(all) == 1 || commonGroup().MatchString(words) && !groupCondition().MatchString(words)
	}
	cases := slices.DeleteFunc(slices.Clone(all), func(heading string) bool {
		return isCommon(heading) || extraGroup().MatchString(normalize.Fold(heading))
	})
	if len(cases) < 2 {
		cases = nil // nothing to choose from
	}
	first := len(e.Cases)
	for _, heading := range cases {
		e.Cases = append(e.Cases, Case{Name: heading})
	}

	for i, p := range papers {
		q := &e.Requirements[i]
		var headings, said []string
		for _, row := range p.Rows {
			d := rows[row]
			headings = append(headings, headingOf(d))
			said = append(said, headingOf(d), d.text("name"))
			if files := d.texts("files"); files != nil {
				e.Files[q.ID] = files
			}
		}
		e.Wording["requirements/"+q.ID] = linesOf(said...)

		lacks := func(heading string) bool { return !slices.Contains(headings, heading) }
		isInEveryCase := cases != nil && !slices.ContainsFunc(cases, lacks)
		if !isInEveryCase {
			q.Note.VI = linesOf(groupNote.Replace(linesOf(headings...)), q.Note.VI)
		}
		if isInEveryCase || slices.ContainsFunc(headings, isCommon) {
			if p.Unclear { // elsewhere the heading tells that not everybody must bring it
				e.find(conditionOpen, path("requirements", i)+".name.vi")
			}
			continue
		}
		for j, heading := range cases {
			if !q.Optional && !lacks(heading) {
				e.Cases[first+j].Documents = append(e.Cases[first+j].Documents, q.ID)
			}
		}
		q.Optional = true
	}
}

func headingOf(d source) string { return strings.TrimRight(phrase.Bare(Clean(d.text("case"))), ": ") }
