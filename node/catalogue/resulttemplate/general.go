package resulttemplate

import (
	"strings"

	"motcua/directory/lazy"
)

var (
	ownBases   = lazy.Regexp(`(?im)^[-\s]*căn cứ `)
	ownHeading = lazy.Regexp(`(?im)^\s*quyết định:?\s*$`)
)

// IsDecision tells by its title whether a document is a decision.
func IsDecision(title string) bool {
	return strings.HasPrefix(strings.ToLower(title), "quyết định")
}

// General is the document of a procedure that has none. The specialist writes its text. It puts before that text what
// the text lacks: the legal bases, and in a decision the office's head, if one is known, and the word of deciding.
func General(title, text string, hasHead bool) Document {
	d := Document{Subject: "{subject_line}", Recipients: []string{"{applicant}"}}
	add := func(wanted bool, lines ...Line) {
		if wanted {
			d.Lines = append(d.Lines, lines...)
		}
	}

	decides, cites := IsDecision(title), ownBases().MatchString(text)
	add(decides && hasHead && !cites, Line{Text: "{HEAD}", Style: Heading})
	add(!cites, Line{Text: "{legal_basis}", Style: Italic})
	add(decides && !cites && !ownHeading().MatchString(text),
		Line{Text: "Xét hồ sơ số {code} của {applicant}, tiếp nhận ngày {received}.", Style: Italic},
		Line{Text: "QUYẾT ĐỊNH:", Style: Heading})
	add(true, Line{Text: "{text}"})
	return d
}
