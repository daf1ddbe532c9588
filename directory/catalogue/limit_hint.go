package catalogue

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"motcua/directory"
	"motcua/directory/fold"
	"motcua/directory/internal/lazy"
)

// fromReceipt matches what follows a time that runs from the receipt of a dossier, folded.
var fromReceipt = lazy.Regexp(`^[ ,(]*(?:ke |tinh )?tu (?:ngay|khi|thoi diem) (?:tiep )?nhan ` +
	`(?:duoc |day |du |bo )*(?:ho so|don|giay to)`)

// limitsIn returns the lengths of time that a text names, and those of them that run from the receipt of a dossier.
func limitsIn(text string) (all, sinceReceipt []directory.Limit) {
	folded := withoutClock(fold.Line(text))
	for _, at := range amounts().FindAllStringIndex(folded, -1) {
		r := readText(folded[at[0]:at[1]])
		if !r.ok() || r.limit.Amount == 0 {
			continue
		}

		all = append(all, r.limit)
		if fromReceipt().MatchString(folded[at[1]:]) {
			sinceReceipt = append(sinceReceipt, r.limit)
		}
	}
	return all, sinceReceipt
}

// limitHints are the time limits that a record names outside the fields for them.
type limitHints struct {
	described    []directory.Limit // in the descriptions of its channels
	cases        []directory.Limit // often those of an earlier decision
	steps        []directory.Limit
	sinceReceipt []directory.Limit // of the steps
}

func limitHintsOf(s source) (h limitHints) {
	h.cases, _ = limitsIn(s.text("case_limits"))
	for _, description := range plains(s.column("methods", "description")) {
		limits, _ := limitsIn(description)
		if len(limits) == 0 && withinTheDay().MatchString(fold.Line(description)) {
			limits = []directory.Limit{{Unit: directory.WorkingDay}}
		}
		h.described = append(h.described, limits...)
	}

	h.steps, h.sinceReceipt = limitsIn(s.text("steps"))
	return h
}

var withinTheDay = lazy.Regexp(`\bngay trong ngay\b|^\W*trong ngay\b`)

// guess chooses the limit of a record that has only a bare number, or 0 for none. Editors of the Portal also type 1
// where no single number fits, so 1 says nothing.
func (h limitHints) guess(number uint16, published directory.Limit) (directory.Limit, bool) {
	known := []directory.Limit{published}
	if published.Unit == "" {
		known = nil
	}

	if number <= 1 {
		return longestOfFirst(h.described, h.cases, known, h.sinceReceipt)
	}
	for _, l := range slices.Concat(h.described, h.cases, h.sinceReceipt, known, h.steps) {
		if l.Amount == number {
			return l, true
		}
	}
	if l, ok := longestOfFirst(h.described, h.cases); ok {
		return l, true
	}

	step, ok := longestOfFirst(h.sinceReceipt, h.steps) // the number is the sum of the steps
	return directory.Limit{Amount: number, Unit: step.Unit}, ok && step.Amount < number
}

// longestOfFirst returns the longest limit of the first list that has any.
func longestOfFirst(lists ...[]directory.Limit) (directory.Limit, bool) {
	for _, list := range lists {
		if len(list) > 0 {
			return slices.MaxFunc(list, func(a, b directory.Limit) int { return cmp.Compare(days(a), days(b)) }), true
		}
	}
	return directory.Limit{}, false
}

// guessLimit fills in and marks a limit that no channel gives. It reports whether the record suggests one.
func (e *Entry) guessLimit(all []method, h limitHints, published directory.Limit) bool {
	var number uint16
	for _, x := range all {
		if x.limit.fault == LimitUnreadable {
			return false
		}
		n, _ := strconv.ParseUint(x.limit.text, 10, 16) // 0 where there is no number
		number = max(number, uint16(n))
	}

	limit, ok := h.guess(number, published)
	if !ok {
		return false
	}
	e.Limit = limit
	e.find(limitGuessed, "limit", LimitWords(limit, "vi"), LimitWords(limit, "en"))
	e.mark(MarkLimit)
	return true
}

// compareLimit marks a limit that the rest of its record contradicts. A step may take less time than the whole.
func (e *Entry) compareLimit(all []method, h limitHints) {
	var others []string
	for _, l := range slices.Concat(h.described, h.cases) {
		if l != e.Limit {
			others = append(others, LimitWords(l, "vi"))
		}
	}
	for _, l := range h.sinceReceipt {
		otherUnit := l.Amount == e.Limit.Amount && l.Unit != e.Limit.Unit
		if otherUnit || days(l) > days(e.Limit) {
			others = append(others, LimitWords(l, "vi"))
		}
	}
	for _, x := range all {
		unread := !x.limit.ok() && x.limit.fault != NoLimit
		if unread && x.limit.text != strconv.Itoa(int(e.Limit.Amount)) {
			others = append(others, x.limit.text)
		}
	}

	if len(others) > 0 {
		slices.Sort(others)
		e.find(limitByCase, "limit", excerpt(strings.Join(slices.Compact(others), "; ")))
		e.mark(MarkLimit)
	}
}
