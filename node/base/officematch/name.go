package officematch

import (
	"cmp"
	"slices"
	"strings"

	"motcua/directory"
	"motcua/directory/input"
	"motcua/node/base/sorting"
)

// reading is what one text says of offices.
type reading struct {
	text    string
	offices []directory.OfficeCode // that it may mean
	named   bool                   // it speaks of an office, known or not
	leading bool                   // it begins with that office, as no address of a house does
	sure    bool                   // all that bears on the name is understood
	foreign bool                   // it names a province that is not known
}

// only tells whether a text is understood, and all that it may mean passes a test.
func (r reading) only(test func(directory.OfficeCode) bool) bool {
	return r.sure && !slices.ContainsFunc(r.offices, func(code directory.OfficeCode) bool { return !test(code) })
}

const (
	maxCached = 5000 // readings of cells
	maxText   = 2000 // bytes that are read of a text; a longer one is never sure
)

func (c *Chart) readCell(text string) reading {
	r, cached := c.cells[text]
	if cached {
		return r
	}

	r = c.read(text, false)
	if len(c.cells) == maxCached {
		clear(c.cells)
	}
	c.cells[text] = r
	return r
}

// read finds the offices of a text. In a title, a sentence may surround them.
func (c *Chart) read(text string, inTitle bool) reading {
	r := reading{text: text, sure: len(text) <= maxText}
	text = text[:min(len(text), maxText)]
	rest, codes := cutCodes(text)
	rest = normal(rest)
	code := directory.OfficeCode(input.Code(text))
	if codes == nil {
		code = cmp.Or(c.alone[rest], code)
	}
	if c.knows(code) {
		return reading{text: text, offices: []directory.OfficeCode{code}, named: true, leading: true, sure: true}
	}

	names, gaps := c.scan(strings.Fields(rest))
	r.leading = codes != nil || names != nil && lead().MatchString(gaps[0])
	for i, gap := range gaps {
		at := unknownOffice(gap, text)
		if at >= 0 {
			r.named = true
			r.leading = r.leading || i == 0 && lead().MatchString(gap[:at])
			r.foreign = r.foreign || someProvince().MatchString(gap[at:])
			r.sure = false
		}
		r.sure = r.sure && fits(gap, i > 0, i < len(names), inTitle)
	}
	for _, code := range codes {
		if c.knows(code) {
			names = append(names, []directory.OfficeCode{code})
		} else {
			r.sure = false
		}
	}

	offices, agree := c.lowest(names)
	r.offices = offices
	r.named = r.named || names != nil || codes != nil || inTitle && isCommune(text)
	r.sure = r.sure && agree
	return r
}

// cutCodes takes the codes of offices out of a text. That of a dossier is none.
func cutCodes(text string) (rest string, codes []directory.OfficeCode) {
	rest = officeCode().ReplaceAllStringFunc(text, func(code string) string {
		if strings.Contains(code, ".") && !strings.Contains(code, "-") {
			codes = append(codes, directory.OfficeCode(strings.ToUpper(code)))
		}
		return " "
	})
	return rest, codes
}

// scan returns the offices of each known name, and the words before, between and after the names. Each of these
// words ends with a blank.
func (c *Chart) scan(words []string) (names [][]directory.OfficeCode, gaps []string) {
	var gap strings.Builder
	for len(words) > 0 {
		offices, length := c.longestName("", words)
		if unit := shortUnits[words[0]]; unit != "" {
			offices, length = c.longestName(unit, words[1:])
			length++
		}
		if offices == nil {
			gap.WriteString(words[0] + " ")
			words = words[1:]
			continue
		}

		names = append(names, offices)
		gaps = append(gaps, gap.String())
		gap.Reset()
		words = words[length:]
	}
	return names, append(gaps, gap.String())
}

func (c *Chart) longestName(key string, words []string) (offices []directory.OfficeCode, length int) {
	for i, word := range words {
		key += word
		found, begins := c.names[key]
		if !begins {
			break
		}
		if found != nil {
			offices, length = found, i+1
		}
	}
	return offices, length
}

// fits tells whether the words after a name, before one, or both, leave its meaning alone.
func fits(gap string, after, before, inTitle bool) bool {
	if before && otherKind().MatchString(gap) {
		return false
	}
	if before && lead().MatchString(gap) {
		return true
	}
	ends := !after || tail().MatchString(gap) || inTitle && titleTail().MatchString(gap)
	return ends && (!before || inTitle && titleLead().MatchString(gap))
}

// lowest returns the offices that all names of a text agree on: each names that office, or one above it.
func (c *Chart) lowest(names [][]directory.OfficeCode) (offices []directory.OfficeCode, agree bool) {
	all := slices.Concat(names...)
	sorting.Sort(all)
	offices = slices.DeleteFunc(slices.Compact(all), func(code directory.OfficeCode) bool {
		covers := func(other directory.OfficeCode) bool { return other == code || c.isAbove(other, code) }
		return slices.ContainsFunc(names, func(n []directory.OfficeCode) bool { return !slices.ContainsFunc(n, covers) })
	})
	return offices, len(offices) > 0
}
