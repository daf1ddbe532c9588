package letterhead

import (
	"regexp"
	"slices"
	"strings"

	"motcua/directory/input"
)

var (
	lineEnd = regexp.MustCompile(`[;\n]| / `)
	// authority matches a line that says for whom somebody signs.
	authority = regexp.MustCompile(`(?i)^(TM|KT|TL|TUQ)[. ]`)
	// deputy matches the post of a head's deputy, alone. Its group is the head's post.
	deputy = regexp.MustCompile(`(?i)^phó (chủ tịch|giám đốc).*$`)
	head   = regexp.MustCompile(`(?i)^(Q\. ?|quyền )?(chủ tịch|giám đốc)`)
)

func linesOf(title string) (lines []string) {
	for _, part := range lineEnd.Split(title, -1) {
		if line := input.Line(part); line != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

// Lines returns a title with a line break in the place of each semicolon.
func Lines(title string) string { return strings.Join(linesOf(title), "\n") }

// OneLine returns a title as it is typed: "KT. CHỦ TỊCH; PHÓ CHỦ TỊCH".
func OneLine(title string) string { return strings.Join(linesOf(title), "; ") }

// Block returns the lines above a signature. A deputy's bare post gets the line "KT.", which article 13 demands.
func Block(title string) string { return deputy.ReplaceAllString(Lines(title), "KT. $1\n$0") }

// Post returns a title as a sentence names it: "Phó Chủ tịch". A post that is not a usual one keeps its capitals.
func Post(title string) string {
	post := strings.Join(slices.DeleteFunc(linesOf(title), authority.MatchString), " ")
	if post == "" {
		return OneLine(title)
	}

	for _, usual := range []string{"Chủ tịch", "Giám đốc", "Chánh Văn phòng", "Trưởng phòng", "Chuyên viên"} {
		for _, rank := range []string{"", "Phó ", "Q. "} {
			if strings.EqualFold(post, rank+usual) {
				return rank + usual
			}
		}
	}
	return post
}

// IsHead tells whether a title is that of the head of an office.
func IsHead(title string) bool {
	forAnother := func(line string) bool {
		return authority.MatchString(line) && !strings.EqualFold(line[:2], "TM")
	}
	return head.MatchString(Post(title)) && !slices.ContainsFunc(linesOf(title), forAnother)
}

// Signer is what stands around a signature.
type Signer struct{ Title, Name string }

// PresumedSigner is an office's only signatory, or else the title of its only head.
func PresumedSigner(all []Signer) (none Signer) {
	if len(all) == 1 {
		return all[0]
	}

	var heads []string
	for _, s := range all {
		if IsHead(s.Title) {
			heads = append(heads, s.Title)
		}
	}
	if len(heads) != 1 {
		return none
	}
	return Signer{Title: heads[0]}
}
