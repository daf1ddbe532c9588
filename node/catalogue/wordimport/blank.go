package wordimport

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"motcua/directory/lazy"
	"motcua/node/base/sorting"
	"motcua/node/document/docx"
	"motcua/node/document/wordform"
)

// shape is how a blank is drawn.
type shape int

const (
	dotted shape = iota
	dated
	boxed
	digits   // a box for each character
	prompted // words that the answer replaces: "(Tên doanh nghiệp)"
	open     // nothing behind a label
)

// blank is a stretch of a line that takes one answer.
type blank struct {
	from, to int
	shape    shape
	ties     []wordform.Tie // without ids
	note     string         // the mark among its dots
	says     string         // what its brackets say
}

const (
	dots        = `(?:\.?…|\.\.|__|\. \. \.)(?: {0,2}[.…_])*`
	typedMark   = `\( ?(\d{1,2}|\*+) ?\)`
	year        = `((?:20\d?|19)? ?` + dots + `|\d{4}|)`
	month       = `\s*?(` + dots + `|\d+|\s+)[\s,]*`
	furtherPart = ` ?/[\p{Lu}\d/ -]*` + dots + `(?:-` + dots + `)?`
)

var (
	noteMark = lazy.Regexp(`\( ?(\d{1,3}|\*+) ?\)`)
	anyDots  = lazy.Regexp(dots)
	// dottedBlank takes in the mark of a note, and the further parts of a number such as …/QĐ-….
	dottedBlank = lazy.Regexp(`\(\.+(\d\d?)\.+\)|(?:\b(?:19|20))?` + dots + `(?:` + furtherPart + `)*` +
		`(?: ?[-–] ?20` + dots + `)?` + // a school year
		`(?: *` + typedMark + `(?: *` + dots + `)?)?`)
	dates = []func() *regexp.Regexp{
		lazy.Regexp(`(?i:ngày):?\s*?(` + dots + `|\s+)[\s,]*tháng` + month + `năm(?:\(\d\))? *` + year),
		lazy.Regexp(`(` + dots + `) */ *(` + dots + `) */ *` + year),
		lazy.Regexp(`(?i:ngày):?( {2,})/( {2,})/` + year),
		lazy.Regexp(`(?i:tháng):? *(` + dots + `) *(?:/|năm) *` + year),
	}
	digitBoxes    = lazy.Regexp(`□(?:[\s-]*□){4,}|(?:\|_){5,}\|`)
	tickBox       = lazy.Regexp(`□|\[ +\]`)
	prompt        = lazy.Regexp(`\[\pL[^\[\]]{3,200}\]|<\pL[^<>]{3,200}>|\(\pL[^()]{3,200}\)`)
	markAlone     = lazy.Regexp(`(?:^|(?:là:|gửi:|của|[Đđ]ề nghị|được|đến) )\s*(` + typedMark + `)`)
	sexWords      = lazy.Regexp(`(?i:nam ?/ ?nữ)`)
	innerColon    = lazy.Regexp(`:(?:\s{3,}|\s*\t|\s*;)\s*\pL[^:□]*?`)
	missingNumber = lazy.Regexp(`[Ss]ố:?( {2,})/`)
	spaced        = lazy.Regexp(`^Số \pL[^:…□]{2,40}?( {12,})\S`)
	dashes        = lazy.Regexp(`: *(-{5,})`)
	rule          = lazy.Regexp(`^[\s_-]+$`)
	symbol        = lazy.Regexp(`^/?\p{Lu}{2}|^/`)
)

// longestStandIn bounds the words in brackets that stand for a value of a result: "(địa chỉ trụ sở)".
const longestStandIn = 5

// finder collects the blanks of a line. The first to claim a stretch has it.
type finder struct {
	*line
	claimed []bool
}

func tie(part wordform.Part, at ...docx.Spot) wordform.Tie { return wordform.Tie{At: at, Part: part} }

func (f finder) claim(b blank) {
	if slices.Contains(f.claimed[b.from:max(b.to, b.from+1)], true) {
		return
	}
	for i := b.from; i < b.to; i++ {
		f.claimed[i] = true
	}
	if b.ties == nil {
		b.ties = []wordform.Tie{tie("", f.room(b.from, b.to)...)}
	}
	f.blanks = append(f.blanks, b)
}

// around is the text near a stretch, on each side.
func (l *line) around(from, to int) (before, after string) {
	const near = 160 // bytes
	return strings.TrimSpace(l.text[max(0, from-near):from]), strings.TrimSpace(l.text[to:min(len(l.text), to+near)])
}

func (l *line) findBlanks(purpose Purpose) {
	f := finder{l, make([]bool, len(l.text)+1)}
	f.findDates()
	f.findBoxes()
	f.findDots()
	f.findPrompts(purpose)
	f.findGaps()
	sorting.SortStableFunc(l.blanks, func(a, b blank) int { return cmp.Compare(a.from, b.from) })
	l.takeDescriptions()
}

func (f finder) findDates() {
	parts := []wordform.Part{wordform.Day, wordform.Month, wordform.Year}
	for _, date := range dates {
		for _, m := range date().FindAllStringSubmatchIndex(f.text, -1) {
			b := blank{from: m[2], to: m[1], shape: dated}
			before, after := f.around(b.from, b.to)
			onlyWords := strings.HasPrefix(f.text[b.from:], " tháng năm") && (after != "" || !strings.Contains(before, ","))
			if onlyWords || numbers.end(before) || symbol().MatchString(after) && !days.end(before) {
				continue
			}
			for i, part := range parts[len(parts)-date().NumSubexp():] {
				from, to := m[2+2*i], m[3+2*i]
				if from == to || strings.Trim(f.text[from:to], "0123456789") != "" {
					b.ties = append(b.ties, tie(part, f.room(from, to)...))
				}
			}
			f.claim(b)
		}
	}
}

func (f finder) findBoxes() {
	for _, m := range digitBoxes().FindAllStringIndex(f.text, -1) {
		letters := tie(wordform.Letters)
		for i, r := range f.text[m[0]:m[1]] {
			if string(r) == box || r == '_' {
				letters.At = append(letters.At, f.at[m[0]+i])
			}
		}
		f.claim(blank{from: m[0], to: m[1], shape: digits, ties: []wordform.Tie{letters}})
	}
	for _, m := range tickBox().FindAllStringIndex(f.text, -1) {
		if before, after := f.around(m[0], m[1]); !tickOrders.end(before) || after == "" || endsInColon(before) {
			f.claim(blank{from: m[0], to: m[1], shape: boxed})
		}
	}
}

func (f finder) findDots() {
	for _, m := range dottedBlank().FindAllStringSubmatchIndex(f.text, -1) {
		if !f.meansAndSoOn(m[0], m[1]) {
			f.claim(blank{from: m[0], to: m[1], note: string(dottedBlank().ExpandString(nil, "$1$2", f.text, m))})
		}
	}
}

// meansAndSoOn tells the dots that end a list, or only fill space, from a blank.
func (l *line) meansAndSoOn(from, to int) bool {
	before, after := l.around(from, to)
	if at := l.spot(from, to); at.To-at.From == len("\t") && at.From == 0 {
		return hasLetters(firstWords(after, 1)) && !beginsLower(after) && !strings.HasPrefix(after, "[")
	}
	afterNumber := strings.HasSuffix(strings.TrimSuffix(before, "."), "]") &&
		strings.Contains(firstWords(after, 3), ":") && hasLetters(firstWords(after, 1))
	if afterNumber || strings.HasSuffix(before, ") cấp") && days.begin(after) {
		return true
	}
	if to-from > len("....") || numbers.end(before) || endsLoose(before) || days.end(before) {
		return false
	}
	inList := strings.Count(before, ",")+strings.Count(before, ";") >= 2 && !hasDots(before)
	switch {
	case strings.HasSuffix(before, ":"):
		return false
	case strings.HasPrefix(after, ")"):
		return strings.ContainsAny(before[strings.LastIndex(before, "(")+1:], ",;") || strings.HasSuffix(before, "(")
	}
	return trim(after) == "" && inList && l.text[from-1] != ' ' || strings.HasSuffix(before, "v.v")
}

// touchesDots tells whether a stretch has another blank beside it.
func (f finder) touchesDots(from, to int) bool {
	from = len(strings.TrimRight(f.text[:from], " "))
	to = len(f.text) - len(strings.TrimLeft(f.text[to:], " :\t"))
	return from > 0 && f.claimed[from-1] || f.claimed[to]
}

func (f finder) findPrompts(purpose Purpose) {
	for _, m := range prompt().FindAllStringIndex(f.text, -1) {
		says := f.text[m[0]+1 : m[1]-1]
		before, after := f.around(m[0], m[1])
		inPlace := before == "" || endsLoose(before) || endsInColon(before) || !beginsLower(says)
		stands := f.text[m[0]] != '(' || placeholders.begin(says) && inPlace
		if purpose == Result && (endsInColon(before) || strings.HasSuffix(before, ") -")) {
			stands = stands || !instructions.begin(says) && wordCount(says) <= longestStandIn
		}
		if stands && !f.touchesDots(m[0], m[1]) && !strings.HasPrefix(after, ":") {
			f.claim(blank{from: m[0], to: m[1], shape: prompted, says: says})
		}
	}
	for _, m := range markAlone().FindAllStringSubmatchIndex(f.text, -1) {
		before, after := f.around(m[2], m[3])
		raised := f.at[m[2]] == f.at[m[3]-1]
		numbered := before == "" && after != "" && !beginsLower(after)
		inLabel := strings.HasPrefix(after, ":") || noteHeads.are(before)
		if !raised && f.text[m[4]] != '*' && !numbered && !inLabel && !f.touchesDots(m[2], m[3]) {
			f.claim(blank{from: m[2], to: m[3], shape: prompted, note: f.text[m[4]:m[5]]})
		}
	}
	for _, m := range sexWords().FindAllStringIndex(f.text, -1) {
		if _, after := f.around(m[0], m[1]); after == "" || after[0] == ';' || after[0] == ',' {
			f.claim(blank{from: m[0], to: m[1], shape: prompted, says: sexLabel})
		}
	}
}

// findGaps finds the room that spaces leave within a line.
func (f finder) findGaps() {
	for _, m := range innerColon().FindAllStringIndex(f.text, -1) {
		if _, after := f.around(m[0], m[1]); strings.Contains(after, ":") && !strings.Contains(after, box) {
			f.claim(blank{from: m[0] + 1, to: m[0] + 1, shape: open})
		}
	}
	for _, m := range spaced().FindAllStringSubmatchIndex(f.text, -1) {
		if !f.touchesDots(m[2], m[3]) {
			f.claim(blank{from: m[2], to: m[2], shape: open})
		}
	}
	for _, m := range dashes().FindAllStringSubmatchIndex(f.text, -1) {
		f.claim(blank{from: m[2], to: m[3]})
	}
	for _, m := range missingNumber().FindAllStringSubmatchIndex(f.text, -1) {
		f.claim(blank{from: m[2], to: m[3]})
	}
}

// takeDescriptions gives each blank the brackets behind it. Dots on both sides of them are one blank.
func (l *line) takeDescriptions() {
	var out []blank
	for i := 0; i < len(l.blanks); i++ {
		b, after := l.blanks[i], l.before(i+1)
		m := brackets().FindStringIndex(after)
		if m != nil && b.shape <= dated && trim(after[:m[0]]) == "" && hasLetters(after[:m[1]]) {
			b.says = after[m[0]+1 : m[1]-1]
			b.to += m[1]
			after = after[m[1]:]
		}
		if i+1 < len(l.blanks) && b.shape == dotted && strings.TrimSpace(after) == "" {
			if next := l.blanks[i+1]; next.shape == dotted && next.note == "" {
				b.ties[0].At = append(b.ties[0].At, next.ties[0].At...)
				b.to = next.to
				i++
			}
		}
		out = append(out, b)
	}
	l.blanks = out
}
