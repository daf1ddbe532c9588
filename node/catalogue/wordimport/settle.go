package wordimport

import (
	"fmt"
	"slices"

	"motcua/directory/lazy"
)

// settleSections gives a heading to the questions that stand under none, if others do.
func settleSections(items []*item) {
	if !slices.ContainsFunc(items, func(q *item) bool { return q.Section != "" }) {
		return
	}
	section := firstSection
	for _, q := range items {
		if q.Section != "" {
			section = laterSection
		} else if q.isAsked() {
			q.Section = section
		}
	}
}

var aboutPrefix = lazy.Regexp(`^Thông tin (?:chung |liên hệ )?(?:về |của )?`)

// askedSingly returns the items that are asked and are no columns of a table.
func askedSingly(items []*item) []*item {
	return slices.DeleteFunc(slices.Clone(items), func(q *item) bool { return !q.isAsked() || q.Column })
}

// tellApart adds to each label that several questions have whom it is about, or else a number.
func tellApart(items []*item) {
	items = askedSingly(items)
	count := map[string]int{}
	for _, q := range items {
		count[q.Label]++
		count[q.Section+"\n"+q.Label]++
	}
	seen := map[[2]string]int{}
	for _, q := range items {
		owner := aboutPrefix().ReplaceAllString(q.owner, "")
		brief := (wordCount(q.Label) <= 4 || q.Kind == Identity) && q.Kind != Number && wordCount(owner) <= 9 &&
			!isParty(q.Label) || plainNames.are(q.Label)
		personal := q.Kind != Lines && !fields.begin(q.Label) || q.fact() != "" || documents.begin(q.Label)
		alike := count[q.Section+"\n"+q.Label] > 1 || count[q.Label] > 1 && brief
		if alike && personal && q.line.label == "" && !sentences.begin(owner) && !instructions.begin(owner) {
			label := qualified(q.Label, owner)
			if label != q.Label && (q.borrowed || owner == applicant && q.fact() == "") {
				q.doubt(Guessed)
			}
			q.Label = label
		}
		place := [2]string{q.Section, q.Label}
		seen[place]++
		if n := seen[place]; n > 1 {
			q.Label = fmt.Sprintf("%s (thứ %d)", q.Label, n)
			q.doubt(Guessed)
		}
	}
}

// doubt marks a question that is taken so far.
func (q *Question) doubt(why Reason) {
	if q.Mark == Taken {
		q.Mark, q.Why = Doubtful, why
	}
}
