package extract

import (
	"slices"
	"strings"

	"motcua/directory/normalize"
	"motcua/node/base/sorting"
)

// part is a piece of a value on which the readings vote, such as the day of a date. The zero part is what does not
// even look like such a piece, as handwriting is read.
type part struct {
	text       string
	confidence int
	abstains   bool // it looks like one and cannot be, as day 99
}

// ballot is one reading of a spot. It has no parts if the line is not of the value's form.
type ballot struct {
	parts []part
	plain bool
}

// ballots are the readings of a spot. That of the whole page has no say on digits: it is the worst at italics.
func (v spot) ballots(again []Reading) (out []ballot) {
	if !v.hasDigits() {
		out = append(out, ballot{parts: v.parse(v.words)})
	}
	for _, r := range again {
		if r.Of == v.Box {
			out = append(out, ballot{v.parse(sorting.SortedFunc(r.Words, byLeft)), r.Plain})
		}
	}
	return out
}

// What a part needs to be proposed, and a name to be sure: agreeing readings, and the confidence of the best of them.
const (
	leastVotes      = 3
	leastConfidence = 50
	sureConfidence  = 90
)

// vote joins the parts on which the readings agree. It returns "" unless they agree on all.
func vote(ballots []ballot) (value string, sure bool) {
	parts := 0
	for _, b := range ballots {
		parts = max(parts, len(b.parts))
	}
	sure = parts > 0
	for i := range parts {
		text, unanimous := voteOn(ballots, i)
		if text == "" {
			return "", false
		}
		value, sure = value+text, sure && unanimous
	}
	return value, sure
}

// voteOn returns the part that two readings in three agree on, marks aside. Those that know marks then choose them.
func voteOn(ballots []ballot, i int) (text string, unanimous bool) {
	var cast []part
	var spellings []string
	for _, b := range ballots {
		if i >= len(b.parts) {
			cast = append(cast, part{})
		} else if p := b.parts[i]; !p.abstains {
			if cast = append(cast, p); !b.plain || isDigits(strings.Trim(p.text, "-")) {
				spellings = append(spellings, p.text)
			}
		}
	}
	for _, candidate := range spellings {
		differs := func(s string) bool { return normalize.Plain(s) != normalize.Plain(candidate) }
		votes, best := 0, 0
		for _, p := range cast {
			if !differs(p.text) {
				votes, best = votes+1, max(best, p.confidence)
			}
		}
		if candidate != "" && votes >= leastVotes && 3*votes >= 2*len(cast) && best >= leastConfidence {
			text, n := mostFrequent(slices.DeleteFunc(spellings, differs))
			return text, n == len(ballots) && best >= sureConfidence
		}
	}
	return "", false
}

func mostFrequent(all []string) (found string, most int) {
	counts := map[string]int{}
	for _, s := range all {
		if counts[s]++; counts[s] > most {
			found, most = s, counts[s]
		}
	}
	return found, most
}

func isDigits(s string) bool { return s != "" && strings.Trim(s, "0123456789") == "" }
