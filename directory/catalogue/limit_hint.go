package catalogue

import (
	"cmp"
	"slices"
	"strconv"

	"motcua/directory"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// fromReceipt matches what follows a time that runs from the receipt of a dossier, folded.
var fromReceipt = lazy.Regexp(`^[ ,(]*(?:ke |tinh )?tu (?:ngay|khi|thoi diem) (?:tiep )?nhan ` +
	`(?:duoc |day |du |bo )*(?:ho so|don|giay to)`)

// limitsIn returns the lengths of time that a text names, and those of them that run from the receipt of a dossier.
func limitsIn(text string) (all, sinceReceipt []directory.Limit) {
	folded := withoutClock(normalize.Line(text))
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

// longest returns the longest limit, zero for none.
func longest(all []directory.Limit) (found directory.Limit) {
	for _, l := range all {
		if days(l) >= days(found) {
			found = l
		}
	}
	return found
}

// guessLimit fills in a limit that no channel gives, from the record's steps and online services. Editors of the
// Portal also type 1 where no single number fits, so 1 says nothing.
func (e *Entry) guessLimit(all []method, s source, published directory.Limit) {
	var number uint16
	for _, x := range all {
		if x.limit.fault == LimitUnreadable {
			return
		}
		n, _ := strconv.ParseUint(x.limit.text, 10, 16) // 0 where there is no number
		number = max(number, uint16(n))
	}

	services, _ := limitsIn(s.text("case_limits"))
	steps, sinceReceipt := limitsIn(s.text("steps"))
	named := slices.Concat(sinceReceipt, services, steps)
	switch i := slices.IndexFunc(named, func(l directory.Limit) bool { return l.Amount == number }); {
	case number > 1 && i >= 0: // only its unit was missing
		e.Limit = named[i]
		e.compareLimit(s)
		return
	case number > 1:
		e.Limit = directory.Limit{Amount: number, Unit: cmp.Or(append(named, published)...).Unit}
	case hasWords(normalize.Fold(s.text("steps")), "ngay trong ngay"):
		e.Limit.Unit = directory.WorkingDay
	default:
		e.Limit = cmp.Or(longest(services), published, longest(sinceReceipt))
	}

	if e.Limit.Unit != "" {
		e.find(limitGuessed, "limit", LimitWords(e.Limit, "vi"), LimitWords(e.Limit, "en"))
	}
}

// compareLimit finds what contradicts a limit that is only a number. A step may take less time than the whole, and the
// online services often have the limit of an earlier decision.
func (e *Entry) compareLimit(s source) {
	services, _ := limitsIn(s.text("case_limits"))
	_, steps := limitsIn(s.text("steps"))
	working := directory.Limit{Amount: e.Limit.Amount, Unit: directory.WorkingDay}
	if e.Limit.Unit == directory.Day && slices.Contains(steps, working) {
		e.Limit = working
	}

	if other := longest(steps); other.Amount > e.Limit.Amount+uint16(e.Longer) {
		e.find(limitByCase, "limit", LimitWords(other, "vi"))
	} else if services != nil && !slices.Contains(append(services, steps...), e.Limit) {
		e.find(limitByCase, "limit", LimitWords(services[0], "vi"))
	}
}
