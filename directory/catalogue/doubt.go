package catalogue

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// doubtful are the faults of reading that only a person can settle. The others tell what was done: beyond doubt,
// or because the record leaves nothing to choose from.
var doubtful = []Fault{
	SeveralAgencies, SeveralLevels, otherLevel, officeGuessed, otherProvince,
	LimitRange, LimitByChannel, LimitConverted, limitGuessed, limitByCase, longerUnclear,
	feeZeroButPaid, FeeSeveral, FeeForeign, feeNotDong,
	NoSubject, UnknownSubject,
	conditionOpen, CountGlued, PapersJoined,
	EncodingMended, recordRemark,
}

// partMarks are the marks for the first word of a path. Any other part has [MarkText].
var partMarks = map[string]Mark{
	"office": MarkOffice, "level": MarkOffice, "limit": MarkLimit, "fees": MarkFee,
	"subjects": MarkSubjects, "requirements": MarkRequirements,
}

// markDoubts marks each row that has a doubtful fault, once, with all its reasons.
func (e *Entry) markDoubts() {
	for _, f := range e.Found {
		if !slices.Contains(doubtful, f.Code) {
			continue
		}

		part, item := splitPath(f.Path)
		d := Doubt{Mark: cmp.Or(partMarks[part], MarkText)}
		if part == "requirements" && item >= 0 {
			d.Row = e.Requirements[item].ID
		} else if part == "fees" && item >= 0 {
			d.Row = e.Fees[item].Name.VI
		}
		e.mark(d.Mark)

		i := slices.IndexFunc(e.Doubts, func(old Doubt) bool { return old.Mark == d.Mark && old.Row == d.Row })
		if i < 0 {
			i = len(e.Doubts)
			e.Doubts = append(e.Doubts, d)
		}
		why := &e.Doubts[i].Why
		why.VI, why.EN = linesOf(why.VI, f.Words("vi")), linesOf(why.EN, f.Words("en"))
	}
}

// splitPath returns the list of a path such as "fees[2].note", and the index. That is -1 if the path has none.
func splitPath(path string) (part string, item int) {
	item = -1
	part, rest, _ := strings.Cut(path, "[")
	_, _ = fmt.Sscanf(rest, "%d]", &item)
	return part, item
}

// linesOf puts texts below each other, each line once.
func linesOf(texts ...string) string {
	return strings.Join(distinctTexts(strings.Split(Clean(strings.Join(texts, "\n")), "\n")), "\n")
}
