package phrase

import (
	"regexp"
	"strings"
	"unicode"
	"unicode/utf8"

	"motcua/directory/lazy"
)

// The bounds of a name, in characters. A shorter beginning says too little, and a longer name is a paragraph.
const (
	minName = 20
	maxName = 200
)

// joints are the places at which a name may end, the best kind first: a sentence or a list begins, a clause, an item.
var joints = []func() *regexp.Regexp{
	lazy.Regexp(`[\p{Ll}\d)P]\.\s+[-+(\p{Lu}]|:\s+\D|;\s+[-+]|\n|,?\s(?:trong đó|(?:bao )?gồm)[\s:]`),
	lazy.Regexp(`,?\s(?:(?:được )?ban hành (?:kèm|tại|theo)|(?:trong|trừ) trường hợp|` +
		`đối với (?:các )?trường hợp|theo quy định)\s|\s\(\S[^)]{20}`),
	lazy.Regexp(`[:;]\s|,?\s(?:đối với|kèm theo|(?:được )?quy định tại|theo [mM]ẫu|nhằm|để|do|nếu|khi|mà)\s|\s\(`),
	lazy.Regexp(`,\s`),
}

// afterCase matches what leads from a case to its paper: "Trường hợp ủy quyền[ thì nộp ]giấy ủy quyền".
var afterCase = lazy.Regexp(`(?::|,? thì|,)\s+(?:(?:phải |cần )?(?:nộp|có|xuất trình)(?: thêm| bổ sung)?:? )?|` +
	`\s(?:phải |cần )?(?:nộp|xuất trình|phải có)(?: thêm| bổ sung)?:? `)

// Shorten divides a name that is too long, or whose last bracket is never closed. The name stays whole where it has
// no joint.
func Shorten(name string) (short, rest string) {
	if utf8.RuneCountInString(name) <= maxName && !IsCutOff(name) {
		return name, ""
	}
	if condition().MatchString(name) {
		return shortenCase(name)
	}
	for _, most := range []int{maxName, 2 * maxName, 4 * maxName} {
		for _, joint := range joints {
			if cut := firstJoint(name, joint(), most); cut > 0 {
				return divideAt(name, cut)
			}
		}
	}
	return name, ""
}

// shortenCase shortens a name that begins with a case. A case alone names no paper, so a sentence in which none is
// found stays whole.
func shortenCase(name string) (short, rest string) {
	for _, at := range afterCase().FindAllStringIndex(name, 20) {
		if paper := Bare(name[at[1]:]); isPaper().MatchString(paper) && openBrackets(name[:at[0]]) == 0 {
			short, rest = Shorten(withFirst(paper, unicode.ToUpper))
			return short, lines(name[:at[0]], rest)
		}
	}
	if cut := firstJoint(name, sentenceEnd(), 4*maxName); cut > 0 {
		return divideAt(name, cut)
	}
	return name, ""
}

var sentenceEnd = lazy.Regexp(`[\p{Ll})P]\.\s+[-+(\p{Lu}]`)

func divideAt(name string, cut int) (short, rest string) {
	return strings.TrimSpace(name[:cut]), withFirst(strings.TrimLeft(name[cut:], ".,;: \n"), unicode.ToUpper)
}

// firstJoint returns the first place at which a whole name of at most so many characters ends, or 0.
func firstJoint(name string, joint *regexp.Regexp, most int) int {
	for _, at := range joint.FindAllStringIndex(name, 50) {
		cut := at[0] + strings.IndexAny(name[at[0]:], ".,;: \n\t\f\r")
		head := strings.TrimSpace(name[:cut])
		n := utf8.RuneCountInString(head)
		if n > most {
			break
		}
		if n >= minName && openBrackets(head) == 0 && !IsCutOff(head) && !leadsOn().MatchString(tail(head)) &&
			!copyAlone().MatchString(head) && strings.ContainsFunc(name[cut:], unicode.IsLetter) {
			return cut
		}
	}
	return 0
}

var (
	// leadsOn matches a last word that needs the words after it.
	leadsOn = lazy.Regexp(`\s(?:bao|kèm|theo|ban hành|được|có|phải|là|các|những|với|tại|trong|về|cho|từ|thì|` +
		`đó|nộp|như|sau|đây|thực hiện|quy định|thuộc|đúng|lập|trước|lý|tối thiểu|và giấy tờ|[\d.]+\.\d)$`)
	// copyAlone matches a beginning that says what kind of copy, but not of what.
	copyAlone = lazy.Regexp(`(?i)^(?:[\s\d(),/]|một|bản|chính|gốc|sao|chụp|có|được|chứng thực|công chứng|hoặc|` +
		`điện tử|kèm|theo|để|đối chiếu|xuất trình|từ sổ|hợp lệ|cấp|biểu mẫu|và|y)+$`)
)
