package phrase

import (
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"motcua/directory"
	"motcua/directory/lazy"
)

// Paper is a paper after mending.
type Paper struct {
	directory.Requirement
	// Rows are the rows that it was made of, by their index, at least one.
	Rows []int
	// Joined says that it took in a piece or a heading. Shortened says that part of its name went to the note.
	Joined, Shortened bool
	// Unclear says that its condition may be for a part of it, or that it may be several papers.
	Unclear bool
	// Removed is what was taken off the name: names of files, or an end that led nowhere.
	Removed string
}

// Mend makes papers of the rows of a source, whose texts are in NFC. It joins the pieces of a sentence and the
// alternatives, moves headings to the notes of the papers below them, reads conditions, and shortens long names. Rows
// that say "none", and headings with nothing below them, are left out. What it cannot mend stays as it is.
func Mend(rows []directory.Requirement) (out []Paper) {
	var heading directory.Requirement
	for _, p := range join(rows) {
		if p.Note != heading.Note {
			heading = directory.Requirement{}
		}
		if IsHeading(p.Name.VI) {
			heading = p.Requirement
			continue
		}
		if IsNone(p.Name.VI) {
			continue
		}
		if text := strings.TrimRight(heading.Name.VI, ": "); text != "" {
			p.Note.VI, p.Joined = lines(p.Note.VI, text), true
			p.Optional = p.Optional || condition().MatchString(text)
		}
		p.readCondition()
		p.finish()
		if i := slices.IndexFunc(out, func(q Paper) bool { return q.Requirement == p.Requirement }); i >= 0 {
			out[i].Rows = append(out[i].Rows, p.Rows...)
		} else {
			out = append(out, p)
		}
	}
	return out
}

// condition matches a text that begins with the case in which it holds.
var condition = lazy.Regexp(`^(?i:(?:trong |riêng )?trường hợp|đối với|nếu)\s`)

// join puts together the rows that were one sentence.
func join(rows []directory.Requirement) (out []Paper) {
	for i, row := range rows {
		p := Paper{Requirement: row, Rows: []int{i}}
		p.Name.VI, p.Removed = withoutFiles(row.Name.VI)
		if n := len(out) - 1; n >= 0 && p.Name.VI != "" && belongsTo(out[n].Name.VI, p.Name.VI) {
			out[n].take(p, rows[i-1].Originals)
			continue
		}
		if name := Bare(p.Name.VI); name != "" {
			p.Name.VI = name
		}
		out = append(out, p)
	}
	return out
}

// Bare is a name without the labels and stray punctuation before it.
func Bare(name string) string { return unlabelled(strings.TrimLeft(unlabelled(name), ".,;:) ")) }

// belongsTo tells whether a row goes on with the name before it.
func belongsTo(before, row string) bool {
	first, _ := utf8.DecodeRuneInString(row)
	lower, end := unicode.IsLower(first) && unlabelled(row) == row, tail(before)
	if halfCount().MatchString(end) && (lower || openBrackets(before) > 0 || countAlone().MatchString(end)) {
		return true
	}
	rest := Bare(row)
	return Continues(row) && (Continues(rest) || condition().MatchString(rest))
}

// halfCount matches the zero that is left where "01 bản chính" was taken out of a sentence.
var halfCount = lazy.Regexp(`(?:^|[\s(:])0$`)

// countAlone matches a count that the name of its paper follows: "nộp 0" of "nộp 01 bản chính Tờ khai".
var countAlone = lazy.Regexp(`(?:^|^[Nn]ộp |\svà )0$`)

// take appends the next row. A crawler that cut at "01 bản chính" left the zero, and counted the rest as originals.
// The last piece has the numbers of the whole row.
func (p *Paper) take(next Paper, originals uint8) {
	name, rest := p.Name.VI, next.Name.VI
	if halfCount().MatchString(tail(name)) {
		name += fmt.Sprintf("%d bản chính", max(1, originals))
		if next.Originals+next.Copies > 0 {
			p.Originals, p.Copies = next.Originals, next.Copies
		}
	} else if rest = unlabelled(rest); strings.ContainsFunc(rest, unicode.IsLetter) {
		name = strings.TrimRight(name, ".; ")
	}
	if strings.HasPrefix(rest, "Hoặc") || strings.HasPrefix(rest, "Và") {
		rest = withFirst(rest, unicode.ToLower)
	}
	if rest != "" && !strings.ContainsAny(rest[:1], ").,;:") {
		rest = " " + rest
	}
	p.Name.VI, p.Rows, p.Joined = name+rest, append(p.Rows, next.Rows...), true
	p.Removed = strings.TrimSpace(p.Removed + " " + next.Removed)
	if next.Note.VI != "" && !strings.Contains(p.Note.VI, next.Note.VI) {
		p.Note.VI = lines(p.Note.VI, next.Note.VI)
	}
}

// looseEnd matches an end that promises more: dots, the zero of a count, "bao gồm:".
var looseEnd = lazy.Regexp(`(?i)(?:[\s:;,(+-]*(?:nộp|và)?[\s(:]0|\s*(?:…|\.\.\.)[.…]*|[\s,;]+(?:và|hoặc)|\s*\(|` +
	`[\s,]+(?:(?:bao )?gồm|trong đó|cụ thể|như sau)[^,:;()]{0,60}:+|[\s,]+(?:bao )?gồm)$`)

// finish gives the name a proper end and a length that a list can show.
func (p *Paper) finish() {
	name := p.Name.VI
	for IsCutOff(name) {
		end := looseEnd().FindString(name)
		if end == "" || end == name {
			break
		}
		name = strings.TrimSuffix(name, end)
		p.Removed = strings.TrimSpace(p.Removed + " " + strings.TrimSpace(end))
	}
	if strings.HasSuffix(name, "(nếu có") {
		name += ")"
	}
	short, rest := Shorten(name)
	p.Note.VI, p.Shortened = lines(rest, p.Note.VI), rest != ""
	if trimmed := strings.TrimRight(short, ";,: "); trimmed != "" && !IsCutOff(trimmed) {
		short = trimmed
	}
	if !Continues(short) {
		short = withFirst(short, unicode.ToUpper)
	}
	p.Name.VI = short
}

var (
	fileType = lazy.Regexp(`(?i)\.(?:docx?|pdf|xlsx?|rtf|zip|rar)`)
	// fileStart matches where the name of a file runs into a text. Its group is the last of the text.
	fileStart = lazy.Regexp(`(\p{Ll}{2}|\d)(?:\p{Lu}\p{Ll}|PH|\p{Lu}\p{Lu}+ )|(\p{Ll}{2})(?:\p{Lu}|\d)|` +
		`([;)]\.?|(?:\p{Ll}|\p{Lu}{2}|\s|/\d{4})\.)[\p{L}\d]|(\d\.)\p{Lu}\p{Ll}|` +
		`(-(?:CP|TTg|BTC|BTP|BCA|BQP|BYT|BXD|BCT|NHNN|BNNMT|BNNPTNT)|theo [mM]ẫu|quy định)[\p{L}\d]`)
)

// maxFile is how many bytes before its type the name of a file may begin.
const maxFile = 170

// IsFile tells whether a text ends with the name of a file.
func IsFile(s string) bool {
	all := fileType().FindAllStringIndex(tail(s), -1)
	return len(all) > 0 && all[len(all)-1][1] == len(tail(s))
}

// withoutFiles takes off the names of the templates that a web page has run into the end of a name.
func withoutFiles(name string) (text, files string) {
	if !IsFile(name) {
		return name, ""
	}
	end := fileType().FindStringIndex(name)[0]
	from := max(end-maxFile, len(name)-len(Bare(name)))
	for from < end && !utf8.RuneStart(name[from]) {
		from++
	}
	if at := fileStart().FindStringSubmatchIndex(name[min(from, end):]); at != nil && from+at[0] < end {
		cut := from + slices.Max(at[2:])
		return strings.TrimSpace(name[:cut]), name[cut:]
	}
	if cut := strings.LastIndex(name[:end], " "); cut > 0 {
		return name[:cut], name[cut+1:]
	}
	return name, ""
}

// lines puts two texts below each other.
func lines(a, b string) string { return strings.TrimSpace(a + "\n" + b) }

// withFirst changes the first letter of a text.
func withFirst(s string, change func(rune) rune) string {
	r, n := utf8.DecodeRuneInString(s)
	if r == utf8.RuneError {
		return s
	}
	return string(change(r)) + s[n:]
}
