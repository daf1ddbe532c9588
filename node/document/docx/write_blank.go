package docx

import (
	"math"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"motcua/directory/lazy"
	"motcua/directory/normalize"
	"motcua/node/document/layout"
)

const (
	dotSigns   = ".…_‥․·⋯"
	spaceSigns = " \u00a0\u2002\u2003"
)

var (
	// dottedLine finds all that an answer may take away.
	dottedLine = lazy.Regexp(`(?:[` + dotSigns + spaceSigns + `\t]|-{3,})+`)
	// hint finds the words that may stand in a blank: notes, prompts, and the symbol in "…/QĐ-…".
	hint       = lazy.Regexp(`\([^()]*\)|\[[^][]*\]|<[^<>]*>|(?i:địa danh|nam ?/ ?nữ)|/[\d/ -]*\p{Lu}[\pL\d/ -]*`)
	begunYear  = lazy.Regexp(`(?:^|\D)((?:19|20)\d?)[` + spaceSigns + `]*$`)
	inSymbol   = lazy.Regexp(`/\S*-$`)
	restOfDate = lazy.Regexp(`^\p{Zs}*(/|tháng|năm)`)
	somePlace  = lazy.Regexp(`(?:^|[\n\t])\p{Zs}*(\(?Địa danh\)?\p{Zs}*)$`)
	wholeYear  = lazy.Regexp(`^\d{4}$`)
)

// isBlank allows signs and hints between the dots: "…(1)…", "…/…". They stay.
func (s stretch) isBlank() bool {
	if _, ok := s.box(); ok && utf8.RuneCountInString(s.text()) == 1 {
		return true // in a font of symbols a box is a letter
	}
	return s.isPrompt() || !strings.ContainsFunc(hint().ReplaceAllString(s.text(), ""), unicode.IsLetter)
}

// isPrompt tells whether a spot has only what an empty control shows: "Click here to enter text".
func (s stretch) isPrompt() bool {
	isWording := func(c runPiece) bool { return c.Tag != "t" || !isPrompt(c.Parent()) }
	return s.from < s.to && !slices.ContainsFunc(s.in.pieces[s.in.index(s.from):s.in.index(s.to-1)+1], isWording)
}

func isPrompt(run *element) bool { return child(above(run, "sdt"), "sdtPr", "showingPlcHdr") != nil }

// gaps are the dotted parts of a spot. One without any has its white space, or else its end.
func (s stretch) gaps() (out []stretch) {
	if s.isPrompt() {
		return []stretch{s}
	}
	outside := hint().ReplaceAllStringFunc(s.text(), func(note string) string {
		if strings.ContainsFunc(note, isAlphanumeric) {
			return strings.Repeat("x", len(note))
		}
		return note
	})
	empty := stretch{s.in, s.to, s.to}
	for _, m := range dottedLine().FindAllStringIndex(outside, maxBlanks) {
		gap := stretch{s.in, s.from + m[0], s.from + m[1]}
		dots := strings.Trim(gap.text(), spaceSigns)
		switch {
		case dots == "":
			empty = gap
		case dots != "." || strings.TrimSpace(outside) == ".": // one dot beside other signs is wording: "1.2"
			gap.from += strings.Index(gap.text(), dots)
			gap.to = gap.from + len(dots)
			out = append(out, gap)
		}
	}
	if out == nil {
		return []stretch{empty}
	}
	return out
}

func isAlphanumeric(r rune) bool { return unicode.IsLetter(r) || unicode.IsDigit(r) }

// write spreads a text over the lines of a blank. The last line takes all that is left.
func write(blank []stretch, e Entry) {
	if box, ok := blank[0].box(); ok && utf8.RuneCountInString(e.Text) == 1 {
		box.mark(e.Text, e.Text)
		return
	}
	lines, rest := linesOf(blank), e.Text
	for i, line := range lines {
		line[0].in.size = max(line[0].in.size, blank[0].in.size)
		text := rest
		if i < len(lines)-1 {
			text = line.fitting(rest)
		}
		rest = strings.TrimSpace(rest[len(text):])
		switch parts := line.divided(text); {
		case text == "":
		case parts != nil:
			for j, part := range parts {
				line[j : j+1].complete(part)
			}
		case e.Completes:
			line.complete(text)
		default:
			line.write(text)
		}
	}
}

// blankLine are the gaps of a blank that no line break divides. The answer stands in the first.
type blankLine []stretch

func linesOf(blank []stretch) (out []blankLine) {
	var last stretch
	for _, s := range blank {
		for _, gap := range s.gaps() {
			if gap.in != last.in || gap.from < last.to || strings.Contains(gap.in.text[last.to:gap.from], "\n") {
				out = append(out, nil)
			}
			out[len(out)-1] = append(out[len(out)-1], gap)
			last = gap
		}
	}
	return out
}

// divided has a part of a date or number for each gap of "…/…/…" or "…/QĐ-…". It is nil if the text has other signs.
func (l blankLine) divided(text string) (parts []string) {
	if len(l) == 1 || !strings.HasPrefix(strings.TrimSpace(l[0].after()), "/") {
		return nil
	}
	for i, next := range l[1:] {
		part, rest, found := strings.Cut(text, strings.TrimSpace(next.in.text[l[i].to:next.from]))
		if !found {
			return nil
		}
		parts = append(parts, part)
		text = rest
	}
	return append(parts, text)
}

// fitting is the beginning of a text for which the line has room, and at least one word.
func (l blankLine) fitting(text string) string {
	text, _, _ = strings.Cut(text, "\n")
	if strings.Trim(l[0].text(), spaceSigns) == "" { // an empty cell or line grows
		return text
	}
	room, end, look := 0.0, 0, l[0].in.setting(l[0].from)
	for _, gap := range l {
		room += sum(gap.widths())
	}
	for word := range strings.SplitAfterSeq(text, " ") {
		room -= look.Width(word)
		if room < 0 && end > 0 {
			break
		}
		end += len(word)
	}
	return strings.TrimSpace(text[:end])
}

// write takes away as many dots as the text is wide. A few that would be left go too.
func (l blankLine) write(text string) {
	look := l[0].in.setting(l[0].from)
	need := look.Width(l[0].spaceBefore()+text+" ") + l[0].in.excess
	if strings.Contains(text, "\n") || l[0].isPrompt() {
		need = math.Inf(1)
	}
	for _, gap := range l {
		widths := gap.widths()
		used, left := 0, sum(widths)
		for i, r := range gap.text() {
			endsLine := strings.Trim(gap.in.text[gap.from+i:], "\t.,;"+spaceSigns) == ""
			if r == '\t' && (need < widths[i] || endsLine) || need <= 0 && (used == 0 || left > look.Size) {
				need = 0
				break
			}
			need -= widths[i]
			left -= widths[i]
			used = i + utf8.RuneLen(r)
		}
		gap.to = gap.from + used
		gap.put(text)
		text = ""
	}
	l[0].in.noteExcess(need)
}

// noteExcess notes by how much an answer is wider than its blank, in a paragraph whose tabs this moves.
func (p *passage) noteExcess(width float64) {
	if strings.Contains(p.text, "\t") && !strings.Contains(p.text, "\n") {
		p.excess = max(0, width)
	}
}

// complete writes a text in the place of all dots. A tab stays unless the text passes its stop: it would then push
// the rest of the line to the next stop. No tab stays inside a date.
func (l blankLine) complete(text string) {
	for _, gap := range l {
		if tab := strings.Index(gap.text(), "\t"); tab >= 0 {
			whole := gap
			gap.to = gap.from + tab + 1
			over := gap.in.setting(gap.from).Width(" "+text+" ") + gap.in.excess - sum(gap.widths())
			gap.in.noteExcess(over)
			if restOfDate().MatchString(whole.after()) {
				gap = whole
				gap.clearStops()
			} else if over < 0 {
				gap.to--
			}
		}
		if m := somePlace().FindStringSubmatch(gap.before()); m != nil && text != "" {
			gap.from -= len(m[1])
		}
		if rest := strings.TrimLeft(gap.after(), spaceSigns); strings.HasPrefix(rest, ",") ||
			strings.HasPrefix(rest, "/") {
			gap.to = len(gap.in.text) - len(rest)
		}
		if wording := strings.TrimRight(gap.before(), spaceSigns); strings.HasSuffix(wording, "/") {
			gap.from = len(wording)
		}
		century := begunYear().FindStringSubmatch(gap.before())
		switch {
		case century == nil || !wholeYear().MatchString(text):
			gap.put(unrepeated(gap.before(), text))
		case strings.HasPrefix(text, century[1]):
			gap.from = len(strings.TrimRight(gap.before(), spaceSigns))
			gap.replace(text[len(century[1]):] + gap.spaceAfter())
		default: // the form was made for other years
			gap.from = gap.to
			gap.put("(" + text + ")")
		}
		text = ""
	}
}

// clearStops takes away the stops of a gap's tabs, so that later tabs keep theirs. It does nothing unless the
// paragraph has one stop for each tab.
func (s stretch) clearStops() {
	stops := s.in.format.Tabs
	if len(stops) != strings.Count(s.in.text, "\t") || strings.Contains(s.in.text, "\n") {
		return
	}
	stops = stops[strings.Count(s.before(), "\t"):][:strings.Count(s.text(), "\t")]
	for _, e := range children(child(s.in.paragraph, "pPr", "tabs"), "tab") {
		if slices.ContainsFunc(stops, func(t layout.Tab) bool { return t.At == points(attr(e, "pos"), twip) }) {
			e.Attr = newElement(e, "tab", "val", "clear", "pos", attr(e, "pos")).Attr
		}
	}
}

// unrepeated is a text without those of its first words in which the wording ends.
func unrepeated(wording, text string) string {
	const most = 12
	wording = " " + normalize.Fold(wording[strings.LastIndexAny(wording, ":,;/.")+1:])
	words := strings.SplitN(text, " ", most)
	for n := len(words) - 1; n > 0; n-- {
		if begun := normalize.Fold(strings.Join(words[:n], " ")); begun != "" && strings.HasSuffix(wording, " "+begun) {
			return strings.Join(words[n:], " ")
		}
	}
	return text
}

// put replaces a gap, and keeps the text apart from the words around it.
func (s stretch) put(text string) {
	switch {
	case text != "":
		s.replace(s.spaceBefore() + text + s.spaceAfter())
	case s.from < s.to && s.spaceBefore() != "":
		s.replace(s.spaceAfter())
	case s.from < s.to:
		s.replace("")
	}
}

func (s stretch) spaceBefore() string {
	r, n := utf8.DecodeLastRuneInString(s.before())
	if n == 0 || unicode.IsSpace(r) || strings.ContainsRune("([/“", r) || inSymbol().MatchString(s.before()) {
		return ""
	}
	return " "
}

func (s stretch) spaceAfter() string {
	r, n := utf8.DecodeRuneInString(s.after())
	closes := strings.ContainsRune(")]/”,;:%.", r) && !strings.HasPrefix(s.after(), "..") &&
		!strings.HasPrefix(s.after(), ".…")
	if n == 0 || closes || unicode.IsSpace(r) && r != '\t' {
		return ""
	}
	return " "
}

// widths has the width of each character at its offset. A tab reaches to its stop.
func (s stretch) widths() []float64 {
	const defaultTab = 36
	p, out, begin := s.in, make([]float64, s.to-s.from), s.from
	if strings.Contains(s.text(), "\t") {
		begin = strings.LastIndex(s.before(), "\n") + 1
	}
	x, index := p.format.Left+p.format.First, -1
	var look layout.Look
	for i, r := range p.text[begin:s.to] {
		at := begin + i
		if p.index(at) != index {
			index = p.index(at)
			look = p.look(at)
		}
		width := look.Width(string(r))
		if r == '\t' {
			width = defaultTab - math.Mod(x, defaultTab)
			if n := slices.IndexFunc(p.format.Tabs, func(t layout.Tab) bool { return t.At > x+0.01 }); n >= 0 {
				width = p.format.Tabs[n].At - x
			}
		}
		x += width
		if at >= s.from {
			out[at-s.from] = width
		}
	}
	return out
}

func sum(widths []float64) (total float64) {
	for _, w := range widths {
		total += w
	}
	return total
}
