package wordimport

import (
	"strings"
	"unicode"
	"unicode/utf8"

	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

// The bounds of texts, in bytes. Package form takes 1,000.
const (
	maxLabel = 300
	maxHint  = 700
	maxText  = 1000
)

var (
	brackets    = lazy.Regexp(`\((?:[^()]|\([^()]*\))*\)`)
	itemNumber  = lazy.Regexp(`\[\d[\d.a-z]*\]\.?|^[\s.,;]*\d{1,2}(?:\.\d+)*\.|^[\s.,;]*[a-hđ]\)`)
	looseSigns  = strings.NewReplacer("()", "", "( )", "", " ,", ",", " :", ":", " ;", ";", "( ", "(", " )", ")")
	sentenceEnd = lazy.Regexp(`[.;] `)
	order       = lazy.Regexp(`^(?i:(?:ghi|nêu|điền)(?: rõ| cụ thể| đầy đủ)?:? )`)
	noteEnd     = lazy.Regexp(`[.;:] |, ví dụ| theo (?:quy định|Danh mục|Giấy)| và gửi| được ghi| đối với`)
)

func hasLetters(s string) bool { return strings.ContainsFunc(s, unicode.IsLetter) }
func hasDots(s string) bool    { return anyDots().MatchString(s) }

func isUpper(s string) bool           { return hasLetters(s) && !strings.ContainsFunc(s, unicode.IsLower) }
func wordCount(s string) int          { return len(strings.Fields(s)) }
func oneLine(s string) string         { return strings.Join(strings.Fields(s), " ") }
func trim(s string) string            { return strings.Trim(oneLine(s), ` .,;:-–+*•/…_[]`) }
func withoutBrackets(s string) string { return tidy(brackets().ReplaceAllString(s, " ")) }
func tidy(s string) string            { return looseSigns.Replace(oneLine(s)) }

func beginsLower(s string) bool {
	r, _ := utf8.DecodeRuneInString(strings.TrimSpace(s))
	return unicode.IsLower(r)
}

// endsLoose tells whether words end in one that needs a further word.
func endsLoose(s string) bool { return connectives.end(s) && !compounds.end(s) }

// endsInColon looks past brackets. A question mark counts too.
func endsInColon(s string) bool {
	s = strings.TrimRight(withoutBrackets(s), " .([")
	return strings.HasSuffix(s, ":") || strings.HasSuffix(s, "?")
}

// capitalise begins a text with a capital. A text in capitals keeps only those of names and abbreviations.
func capitalise(s string) string {
	if isUpper(s) && utf8.RuneCountInString(s) < len(s) {
		words := strings.Fields(s)
		for i, word := range words {
			if strings.ContainsAny(normalize.Fold(word), "aeiouy") && word != "UBND" {
				words[i] = strings.ToLower(word)
			}
		}
		s = properNames.Replace(strings.Join(words, " "))
	}
	_, n := utf8.DecodeRuneInString(s)
	return strings.ToUpper(s[:n]) + s[n:]
}

// clip shortens a text to a number of bytes, at the end of a word.
func clip(s string, most int) string {
	if len(s) <= most {
		return s
	}
	s = strings.ToValidUTF8(s[:most-len("…")], "")
	if i := strings.LastIndex(s, " "); i > 0 {
		s = s[:i]
	}
	return s + "…"
}

// joinHints makes one hint of two, either of which may be empty.
func joinHints(a, b string) string { return clip(join(". ", a, b), maxHint) }

func firstWords(s string, n int) string {
	words := strings.Fields(s)
	return strings.Join(words[:min(n, len(words))], " ")
}

func lastWords(s string, n int) string {
	words := strings.Fields(s)
	return strings.Join(words[max(0, len(words)-n):], " ")
}

func join(separator, a, b string) string {
	if a == "" || b == "" {
		return a + b
	}
	return a + separator + b
}

// wording is a stretch of text, taken apart.
type wording struct {
	label string
	hint  string   // the instructions in its brackets
	notes []string // the marks of its notes
}

func wordingOf(s string) (w wording) {
	const longestAside = 6 // words
	for _, m := range noteMark().FindAllStringSubmatch(s, 4) {
		w.notes = append(w.notes, m[1])
	}
	s = itemNumber().ReplaceAllString(noteMark().ReplaceAllString(s, " "), " ")
	s = brackets().ReplaceAllStringFunc(balanced(s), func(aside string) string {
		if hasLetters(aside) && (instructions.begin(aside) || wordCount(aside) > longestAside) {
			w.hint = joinHints(w.hint, capitalise(trim(aside[1:len(aside)-1])))
			return " "
		}
		return aside
	})
	w.label = trim(tidy(s))
	return w
}

// balanced drops the brackets that close nothing, and closes those that are open.
func balanced(s string) string {
	var b strings.Builder
	open := 0
	for _, r := range strings.TrimRight(s, " \t:(") {
		switch {
		case r == '(':
			open++
		case r == ')' && open == 0:
			continue
		case r == ')':
			open--
		}
		b.WriteRune(r)
	}
	return b.String() + strings.Repeat(")", open)
}

// lastSentence is what follows the last full stop or semicolon of a long text.
func lastSentence(s string) string {
	if wordCount(s) <= 36 && !beginsLower(s) && (wordCount(s) <= 10 || !strings.Contains(s, ". ")) {
		return s
	}
	all := sentenceEnd().Split(s, -1)
	return balanced(all[len(all)-1])
}

// lastClause is the end of a sentence, from a comma or a joining word on if it is long.
func lastClause(s string) string {
	const fewest, most = 3, 22 // words
	if wordCount(s) <= most {
		return s
	}
	words := strings.Fields(lastWords(withoutBrackets(s), most))
	for i := 1; i <= len(words)-fewest; i++ {
		if strings.ContainsAny(words[i-1], ",;:") || connectives.are(words[i-1]) {
			return strings.Join(words[i:], " ")
		}
	}
	return "… " + strings.Join(words, " ")
}

// named is what a note or a bracket says that its blank holds, "" if it only says how or when to write.
func named(note string) string {
	s := order().ReplaceAllString(withoutBrackets(note), "")
	if instructions.begin(s) {
		return ""
	}
	return clip(trim(noteEnd().Split(s, 2)[0]), maxLabel/2)
}
