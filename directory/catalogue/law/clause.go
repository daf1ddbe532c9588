package law

import (
	"strconv"
	"strings"
	"unicode"

	"motcua/directory/lazy"
)

// depth is the place of a clause in the outline of an act.
type depth int

const (
	article   depth = iota // Điều 1.
	paragraph              // 1.
	point                  // a)
	subpoint               // a1)
	dash                   // -
	prose                  // no mark: it goes on with the clause before it
)

// clause is a numbered piece of an act, or one further sentence of it.
type clause struct {
	span  // without its mark
	depth depth
	// place names its article and paragraph: "Điều 75.2".
	place string
}

var (
	markup = strings.NewReplacer("*", "", "#", "", "`", "", ">", "", "_", " ", "|", " ")
	// mark captures one group for each depth.
	mark = lazy.Regexp(`^(?:dieu (\d{1,3})[a-z]? ?[.:]|(\d{1,2})[a-z]?\.|([a-z]) ?\)|([a-z])\.?\d{1,2}\)|([-+?]))` +
		`(?: |$)`)
	// gluedMark is the mark of an article with no blank after it.
	gluedMark = lazy.Regexp(`(Điều \d{1,3}[.:])(\p{Lu}\p{Ll})`)
	// tornMark is one whose number stands on the next line.
	tornMark = lazy.Regexp(`(?m)^ *Điều\s+(\d{1,3}[.:])`)
	// chapter is a line that begins the heading of a chapter.
	chapter = lazy.Regexp(`^chuong [ivx]+(?:$|: |\. \w)`)
	// stop is where a sentence or an item of a list may end.
	stop = lazy.Regexp(`[.;:]"? `)
)

// clausesOf cuts a text into clauses. Line ends count only before a mark or after a heading: a text that is copied
// from a PDF has them anywhere, and one from a web page may have none.
func clausesOf(text string) (out []clause) {
	var o outline
	for _, block := range blocksOf(text) {
		for _, s := range sentencesOf(spanOf(block)) {
			if rest, ok := strings.CutPrefix(s.plain, "- "); ok && mark().MatchString(rest) {
				s = s.from(len("- "))
			}
			if c, ok := o.place(s); ok {
				out = append(out, c)
			}
		}
	}
	return out
}

func blocksOf(text string) (out []string) {
	var block []string
	heading := false
	text = tornMark().ReplaceAllString(markup.Replace(text), "Điều $1")
	text = gluedMark().ReplaceAllString(text, "$1 $2")
	for line := range strings.Lines(text) {
		s := spanOf(line)
		if s.plain == "" {
			continue
		}
		m := mark().FindStringSubmatch(s.plain)
		newSentence := heading && unicode.IsUpper(s.runes[0]) && !leavesOpen(block[len(block)-1])
		if newSentence && runsOn().MatchString(spanOf(strings.Join(block, " ")).plain) {
			heading, newSentence = false, false
		}
		if m != nil || newSentence || chapter().MatchString(s.plain) ||
			strings.HasPrefix(s.plain, "can cu ") && unicode.IsUpper(s.runes[0]) {
			out, block, heading = append(out, strings.Join(block, " ")), nil, m != nil && m[1] != ""
		}
		block = append(block, s.String())
	}
	return append(out, strings.Join(block, " "))
}

// runsOn matches an article that has no heading, as in most decisions: its first line begins a sentence.
var runsOn = lazy.Regexp(`^dieu \d+ ?[.:] (?:` + thisAct + `|cong bo|phe duyet)|- ?(?:ubnd|hdnd)`)

var openEnd = lazy.Regexp(`\b(cua|va|tai|theo|so|nghi|thong|luat|bo)$|,$|^dieu \d+[.:]$`)

// leavesOpen tells whether a line of a heading ends in the middle of a phrase.
func leavesOpen(line string) bool { return openEnd().MatchString(spanOf(line).plain) }

func sentencesOf(s span) (out []span) {
	from := 0
	for _, m := range stop().FindAllStringIndex(s.plain, -1) {
		if own := mark().FindString(s.plain[from:]); m[1] <= from+len(own) {
			continue
		}
		next := mark().FindStringSubmatch(s.plain[m[1]:])
		fullStop := s.plain[m[0]] == '.'
		// "…; Điều 20." ends a list of articles, and is no heading.
		if next != nil && (fullStop || next[1] == "") || fullStop && unicode.IsUpper(s.runes[m[1]]) {
			out, from = append(out, s.cut(from, m[1]-1)), m[1]
		}
	}
	return append(out, s.from(from))
}

// outline follows the numbering of an act.
type outline struct {
	article   int
	paragraph string
	// quoting is set inside the wording that an amendment gives to another act.
	quoting bool
}

// place makes a clause of a sentence. It is false for quoted wording.
func (o *outline) place(s span) (c clause, ok bool) {
	c = clause{span: s, depth: prose}
	m := mark().FindStringSubmatch(s.plain)
	for d := article; m != nil && d < prose; d++ {
		if m[d+1] != "" {
			c.depth, c.span = d, s.from(len(m[0]))
		}
	}
	if c.depth == article {
		n, _ := strconv.Atoi(m[1])
		if o.quoting = o.quoting && n != o.article+1; !o.quoting { // a scan may have lost the closing mark
			o.article, o.paragraph = n, ""
		}
	}
	quoted := o.quoting || strings.HasPrefix(s.plain, `"`)
	if strings.Count(s.plain, `"`)%2 == 1 {
		o.quoting = !o.quoting && (quoted || strings.Contains(s.plain, `: "`))
	}
	if c.depth == paragraph && !quoted {
		o.paragraph = "." + m[2]
	}
	if o.article > 0 {
		c.place = "Điều " + strconv.Itoa(o.article) + o.paragraph
	}
	return c, !quoted && (c.plain != "" || c.depth == article)
}
