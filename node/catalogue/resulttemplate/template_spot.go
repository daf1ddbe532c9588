package resulttemplate

import (
	"slices"
	"strings"
	"unicode"

	"motcua/directory/lazy"
	"motcua/node/document/docx"
	"motcua/node/document/wordform"
)

// paragraphs are the texts of a file, as a [docx.Spot] counts them.
type paragraphs map[int]string

func (text paragraphs) add(blocks []docx.Block) {
	for _, b := range blocks {
		if p := b.Paragraph; p != nil {
			text[p.Index] = p.Text
		}
		for _, cell := range slices.Concat(b.Rows...) {
			text.add(cell.Blocks)
		}
	}
}

func (text paragraphs) before(s docx.Spot) string { return text[s.Paragraph][:s.From] }
func (text paragraphs) after(s docx.Spot) string  { return text[s.Paragraph][s.To:] }

func (text paragraphs) lacks(s docx.Spot) bool {
	whole, ok := text[s.Paragraph]
	return !ok || s.To > len(whole)
}

// The wording beside a blank that its value has too.
var (
	century    = lazy.Regexp(`\b(19|20)\d?\p{Zs}*$`)
	dayWord    = lazy.Regexp(`(?i)ngày\p{Zs}*$`)
	restOfDay  = lazy.Regexp(`^([^\pL\n]*tháng[^\pL\n]*năm|[\p{Zs}.…]*/[\p{Zs}.…]*/)(\p{Zs}*[\d.…_]+)*`)
	numberSign = lazy.Regexp(`^(\p{Zs}*[/-]\p{Zs}*|\p{Zs}*[.…]+|\p{Zs}*\(\d+\)|[\pL\d&])*`)
	signBegun  = lazy.Regexp(`/[\pL\d/-]*\p{Zs}*$`)
	officeKind = lazy.Regexp(`((?i:ủy ban nhân dân|uỷ ban nhân dân|UBND)(?i: tỉnh| thành phố| xã| phường)?|` +
		`^SỞ[ \p{Lu}]*|Sở)\p{Zs}*$`)
)

// The words that a file has in the place of a value.
var (
	someOffice = lazy.Regexp(`(?s)^(?:.*\n)?\p{Zs}*((?:TÊN|CƠ QUAN|TỔ CHỨC) [^.…]*)$`)
	someHead   = lazy.Regexp(`(?m:^)\p{Zs}*(THỦ TRƯỞNG|QUYỀN HẠN|THẨM QUYỀN BAN)[^\p{Ll}\x{fffc}]*$`)
	someName   = lazy.Regexp(`(?i)(?m:^)\p{Zs}*\(?(Nguyễn Văn A|Họ và tên|Họ tên|Địa danh)\)?\p{Zs}*$`)
)

// widened are the ties with the spots that their fields take. The outgoing number brings its sign, the day of signing
// its "ngày … tháng … năm", and a year its century. A tie that lies inside the number or the day is dropped.
func (text paragraphs) widened(ties []wordform.Tie) (out []wordform.Tie, _ error) {
	var whole []docx.Spot
	isInside := func(s docx.Spot) bool {
		return slices.ContainsFunc(whole, func(w docx.Spot) bool {
			return w.Overlaps(s) || s == docx.Spot{Paragraph: w.Paragraph, From: w.To, To: w.To}
		})
	}
	var first, rest []wordform.Tie
	for _, t := range ties {
		switch {
		case len(t.At) == 0, slices.ContainsFunc(t.At, text.lacks):
			return nil, docx.ErrNoBlank
		case t.ID == wordform.Number, isDateLine(t):
			first = append(first, t)
		default:
			rest = append(rest, t)
		}
	}
	for i, t := range slices.Concat(first, rest) {
		t.At = slices.DeleteFunc(slices.Clone(t.At), isInside)
		if len(t.At) == 0 {
			continue
		}
		s := text.widen(t)
		t.At = append([]docx.Spot{s}, slices.DeleteFunc(t.At[1:], s.Overlaps)...)
		if both := text.standInOverTwo(t, ties); both != nil && !someOffice().MatchString(text[s.Paragraph][:s.To]) {
			t.At = both
		}
		if i < len(first) {
			whole = append(whole, s)
		}
		out = append(out, t)
	}
	return out, nil
}

// standInOverTwo are the spots of words for an office that begin in the paragraph before its tie; nil for none.
func (text paragraphs) standInOverTwo(t wordform.Tie, all []wordform.Tie) []docx.Spot {
	s := t.At[0]
	above := docx.Spot{Paragraph: s.Paragraph - 1, To: len(text[s.Paragraph-1])}
	isAbove := func(other wordform.Tie) bool { return other.At[0].Paragraph == above.Paragraph }
	m := someOffice().FindStringSubmatch(text[above.Paragraph])
	switch {
	case t.ID != wordform.Issuer && t.ID != wordform.Above, m == nil:
		return nil
	case text.isDotted(s), strings.Contains(text.before(s), "\n"), slices.ContainsFunc(all, isAbove):
		return nil
	}
	above.From = above.To - len(m[1])
	return []docx.Spot{above, {Paragraph: s.Paragraph, To: s.To}}
}

func (text paragraphs) isDotted(s docx.Spot) bool {
	return strings.ContainsAny(text[s.Paragraph][s.From:s.To], ".…_\t")
}

func isDateLine(t wordform.Tie) bool {
	return t.ID == wordform.Today && t.Part != wordform.Month && t.Part != wordform.Year
}

func (text paragraphs) widen(t wordform.Tie) docx.Spot {
	s := t.At[0]
	switch before, after := text.before(s), text.after(s); {
	case t.ID == wordform.Number:
		s.From -= len(signBegun().FindString(before))
		s.To += len(numberSign().FindString(after))
	case isDateLine(t):
		s.From -= len(dayWord().FindString(before))
		s.To += len(restOfDay().FindString(after))
	case t.Part == wordform.Year:
		s.From -= len(century().FindString(before))
	case t.ID == wordform.Signatory, t.ID == wordform.Place:
		s.From -= len(someName().FindString(before))
	case t.ID == wordform.Head, t.ID == wordform.Role:
		s.From -= len(someHead().FindString(before))
	case t.ID != wordform.Issuer && t.ID != wordform.Above:
	case !text.isDotted(s) && someOffice().MatchString(before):
		s.From -= len(someOffice().FindStringSubmatch(before)[1])
	default:
		s.From -= len(officeKind().FindString(before[strings.LastIndex(before, "\n")+1:]))
	}
	if s.From < s.To && strings.HasPrefix(text[s.Paragraph][s.To-1:], "./.") && !strings.HasPrefix(text.after(s), "/..") {
		s.To-- // the mark that ends a document
	}
	return s
}

func namesOffice(id string) bool { return id == wordform.Issuer || id == wordform.Head }

// inHeading tells whether the line of a spot is in capitals, or has nothing else.
func (text paragraphs) inHeading(s docx.Spot) bool {
	before := text.before(s)
	after, _, _ := strings.Cut(text.after(s), "\n")
	line := before[strings.LastIndex(before, "\n")+1:] + after
	return line == strings.ToUpper(line) && !strings.Contains(line, ";")
}

var (
	signHere   = lazy.Regexp(`(?i)\([^()]{0,40}ký[^()]{0,40}(dấu|họ tên|họ và tên)[^()]{0,30}\)`)
	translated = lazy.Regexp(`(?i)^\s*\(sign`)
)

// signature puts the signatory's name below "(Ký tên, đóng dấu)", with room for the signature and the stamp. It does
// nothing where the name has a place already, or where several people sign.
func (text paragraphs) signature(ties []wordform.Tie) []docx.Entry {
	name := "{{" + officeField(wordform.Signatory) + "}}"
	placed := slices.ContainsFunc(ties, func(t wordform.Tie) bool { return t.ID == wordform.Signatory })
	var found []int
	for i, words := range text {
		placed = placed || strings.Contains(strings.ToLower(words), name)
		if signHere().MatchString(words) {
			found = append(found, i)
		}
	}
	if placed || len(found) != 1 {
		return nil
	}
	i := found[0]
	if translated().MatchString(text[i+1]) {
		i++
	}
	at := docx.Spot{Paragraph: i, From: len(text[i]), To: len(text[i])}
	if slices.ContainsFunc(ties, func(t wordform.Tie) bool { return slices.ContainsFunc(t.At, at.Overlaps) }) {
		return nil
	}
	return []docx.Entry{{At: []docx.Spot{at}, Text: text.roomAbove(at) + name, Field: new(docx.Placeholder)}}
}

// roomAbove are the line breaks that a name lacks for the signature and the stamp above it.
func (text paragraphs) roomAbove(name docx.Spot) string {
	const room = 6 // lines
	above := text.before(name)
	for i := name.Paragraph - 1; i >= name.Paragraph-room; i-- {
		above = text[i] + "\n" + above
	}
	gap := above[len(strings.TrimRightFunc(above, unicode.IsSpace)):]
	return strings.Repeat("\n", max(0, room-strings.Count(gap, "\n")))
}
