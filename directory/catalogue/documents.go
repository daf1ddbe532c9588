package catalogue

import (
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/catalogue/internal/phrase"
	"motcua/directory/fold"
	"motcua/directory/internal/lazy"
)

// These match folded names of documents and of their groups. The first two allow for a label such as "b.1)".
var (
	remarkStart = lazy.Regexp(`^(?:(?:\w|\d+|[ivx]+) )*(?:luu y|ghi chu|chu y|vi du|so luong (?:bo )?ho so)\b`)
	caseStart   = lazy.Regexp(`^(?:(?:\w|\d+|[ivx]+) )*(?:(?:trong )?truong hop|(?:ho so )?doi voi|neu|rieng)\b`)
	// caseWords may limit the whole document to some applicants, or only a part of it.
	caseWords = lazy.Regexp(`\b(?:truong hop|doi voi|neu|khi|mot trong|ap dung|danh cho|khong (?:phai|bat buoc|can))\b`)
	// commonGroup is a heading for everybody's documents, unless it has caseWords.
	commonGroup = lazy.Regexp(`phai nop|xuat trinh|^ho so cua|^(?:(?:\w|thanh phan|ho so|giay to|chung|bao|gom|co)\b ?)*$`)
)

// severalInRow matches where a second item or sentence begins in a document's name.
var severalInRow = lazy.Regexp(`\pL\pL\)?[;:]\s+\S|\S{4}\.\s+[-+(\p{Lu}]|\n`)

// readDocuments reads the documents to hand in. Those of one case are optional, with the case in their note. The
// Portal's flag "required" is mostly left unset, so it counts only in a record that sets it somewhere.
func (e *Entry) readDocuments(s source) {
	rows := e.withoutRemarks(s.objects("documents"))
	flagged := slices.ContainsFunc(rows, func(d source) bool { return d.is("required") })
	grouped := len(rows) > 1 && slices.ContainsFunc(rows[1:], func(d source) bool {
		return d.is("begins_case") || d.text("case") != rows[0].text("case")
	})

	for i, d := range rows {
		at := path("requirements", i)
		q := directory.Requirement{Name: directory.Text{VI: d.text("name")}}
		q.Originals = e.count(at+".originals", d, "originals", "original", "originalQty")
		q.Copies = e.count(at+".copies", d, "copies", "copy", "copyQty")
		q.Note.VI = noteOf(d)
		if d.text("count_was_glued") == "true" {
			e.find(CountGlued, at+".name.vi", excerpt(q.Name.VI))
			e.mark(MarkRequirements)
		}
		if q.Originals+q.Copies == 0 {
			q.Optional = true
			e.find(NoPaperAsked, at, excerpt(q.Name.VI))
			e.mark(MarkRequirements)
		}

		name, group := fold.Fold(q.Name.VI), fold.Fold(d.text("case"))
		ownGroup := grouped && (caseWords().MatchString(group) || !commonGroup().MatchString(group))
		ofCase := ownGroup || caseStart().MatchString(group) || caseStart().MatchString(name)
		voluntary := strings.HasSuffix(name, " neu co") && !strings.Contains(strings.TrimRight(q.Name.VI, ";. "), ";")
		if flagged {
			voluntary = !d.is("required")
		}
		q.Optional = q.Optional || ofCase || voluntary

		unclear := caseWords().MatchString(name+" "+group) || severalInRow().MatchString(Clean(q.Name.VI))
		if q.Optional || grouped || unclear {
			e.mark(MarkRequirements)
		}
		e.Requirements = append(e.Requirements, q)
	}
}

// withoutRemarks moves the rows that are remarks, or stand under the heading "Lưu ý", to the conditions. If there are
// no other rows, they say what to hand in, and stay.
func (e *Entry) withoutRemarks(rows []source) (documents []source) {
	var remarks []string
	for _, d := range rows {
		name := d.text("name")
		isRemark := remarkStart().MatchString(fold.Fold(name)) && !phrase.IsHeading(name)
		if isRemark || fold.Fold(d.text("case")) == "luu y" {
			remarks = append(remarks, name)
			e.mark(MarkRequirements)
		} else {
			documents = append(documents, d)
		}
	}
	if len(documents) == 0 {
		return rows
	}

	for _, remark := range remarks {
		e.find(remarkMoved, "conditions", excerpt(remark))
	}
	e.Conditions.VI += "\n" + strings.Join(remarks, "\n")
	return documents
}

// count reads a number of papers.
func (e *Entry) count(at string, d source, keys ...string) uint8 {
	for _, k := range keys {
		s := d.text(k)
		if s == "" {
			continue
		}
		n, err := strconv.ParseFloat(s, 64)
		if err != nil || n < 0 || n > 99 || n != float64(uint8(n)) {
			e.keep(at, s)
			e.find(CountUnreadable, at, excerpt(s))
			return 0
		}
		return uint8(n)
	}
	return 0
}

// noteOf says in which case a paper is asked for, and which form it has.
func noteOf(d source) string {
	var parts []string
	if c := strings.TrimLeft(d.text("case"), "*- "); c != "" {
		parts = append(parts, c)
	}
	if f := d.text("form"); f != "" && !phrase.IsFile(f) { // a citizen cannot open the portal's file
		parts = append(parts, "Mẫu: "+f)
	}
	return strings.Join(parts, "\n")
}
