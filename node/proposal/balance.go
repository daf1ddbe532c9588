package proposal

import (
	"slices"
	"strings"

	"motcua/node/printout"
)

// The last page is filled to leastFilled of its height, if earlier pages can end up to mostRaised points earlier.
const (
	leastFilled = 0.4
	mostRaised  = 320
	raiseStep   = 40
	maxBalanced = 200 // paragraphs: each try lays the document out again
)

// balanced spares a document an empty last page, and one with little but the signature.
func balanced(d printout.Document) printout.Document {
	if len(d.Sections) > 0 {
		return d
	}
	for len(d.Parts) > 1 && isBlank(d.Parts[len(d.Parts)-1]) {
		d.Parts = d.Parts[:len(d.Parts)-1]
	}
	if len(d.Parts) > maxBalanced {
		return d
	}
	pages, filled := lastPage(d)
	if pages < 2 || filled >= leastFilled {
		return d
	}
	for raised := d; raised.Bottom < d.Bottom+mostRaised; {
		raised.Bottom += raiseStep
		if n, filled := lastPage(raised); n == pages && filled >= leastFilled {
			return raised
		}
	}
	return d
}

func isBlank(p printout.Part) bool {
	shows := func(s printout.Span) bool { return s.Figure != nil || strings.TrimSpace(s.Text) != "" }
	return len(p.Cells)+len(p.Floats) == 0 && !p.RuleAbove && !p.RuleBelow && !slices.ContainsFunc(p.Spans, shows)
}

// lastPage counts the pages, and tells how far down the last is filled. Printing reports any error.
func lastPage(d printout.Document) (pages int, filled float32) {
	all, err := d.Drawings()
	if err != nil || len(all) == 0 {
		return 0, 0
	}
	last := all[len(all)-1]
	for _, s := range last.Shapes {
		filled = max(filled, s.Y/last.Height)
	}
	return len(all), filled
}
