package residents

import (
	"slices"
	"strings"

	"motcua/directory/input"
	"motcua/directory/lazy"
	"motcua/directory/normalize"
)

var (
	// ordinal has a group for each style of numbering.
	ordinal    = lazy.Regexp(`^(?:([IVX]+)|([A-E])|([a-e])|(\d{1,3}))[.)/ ] ?`)
	hamletName = lazy.Regexp(`(?i)^(thôn|tổ|ấp|khu phố|khóm|xóm|tdp) `)
	headCount  = lazy.Regexp(`(?i)[ (:,-]+\d+ (người|hộ|(nhân )?khẩu)\)?$`)
	personName = lazy.Regexp(`^\p{Lu}\p{Ll}\S*( \S+)* \p{Lu}\S*$`)
	noteStart  = lazy.Regexp(`(?i)^([*(]|ghi chú|chú thích|lưu ý)`)

	// These match folded texts. A plainTitle says that a list is one of residents, and perhaps of where and when.
	listTitle  = lazy.Regexp(`^(danh sach|ds) `)
	plainTitle = lazy.Regexp(`^((danh sach|ds|dan cu|cu dan|nhan khau|nhan dan|cong dan|nguoi( dan)?|cao tuoi|nct|` +
		`ho va ten|thuong tru|cu tru|tong hop|ra soat|tu|du|tren|tuoi|tro len|list|of|residents|data|` +
		`(sheet|trang( tinh)?)\d*|\d+|\pL)( |$))*` +
		`($|(xa|phuong|dac khu|thon|to|ap|khu pho|khom|xom|tdp|tai|dia ban|nam|thang|quy|tinh den) )`)
	signHere = lazy.Regexp(`^(da )?ky\b`)
)

// maxCaptionCells allows a caption a number before it, and a count after it.
const maxCaptionCells = 3

// caption is the text of a row that is about no single person, "" for any other row.
func (t *table) caption(row int) string {
	texts := slices.DeleteFunc(slices.Clone(t.Rows[row]), func(s string) bool { return strings.TrimSpace(s) == "" })
	texts = slices.Compact(texts)
	isNumber := func(s string) bool { return personalNumber(s) != "" }
	if len(texts) > maxCaptionCells || slices.ContainsFunc(texts, isNumber) {
		return ""
	}

	line := input.Line(strings.Join(texts, " "))
	if !someWord().MatchString(line) || row > t.Top && t.namesPerson(row, line) {
		return ""
	}
	return line
}

// namesPerson tells whether a row without a personal number is a person's all the same.
func (t *table) namesPerson(row int, line string) bool {
	name := t.text(row, Name)
	if name == "" || hamletName().MatchString(name) {
		return false
	}
	if t.date(row, Born, "") != "" || t.text(row, Died)+t.text(row, Address) != "" {
		return true
	}

	name, words := cutRemark(name)
	return name != words && personName().MatchString(name) && groupOf(line).style != romanStyle
}

// A group is the rows below a caption, up to the next caption of its style.
type group struct {
	words  string // without its number
	style  int    // the group of [ordinal] that matches, or one of the constants
	plain  bool   // it names a hamlet, or those who live here
	filled bool   // people stand right below it, so it is unsure whether it also holds for the groups after them
}

const (
	hamletStyle = -1
	romanStyle  = 1
)

func groupOf(caption string) group {
	g := group{words: headCount().ReplaceAllString(caption, "")}
	if m := ordinal().FindStringSubmatch(g.words); m != nil {
		g.words = g.words[len(m[0]):]
		g.style = 1 + slices.IndexFunc(m[1:], func(s string) bool { return s != "" })
	}

	isHamlet := hamletName().MatchString(g.words)
	if isHamlet && g.style == 0 {
		g.style = hamletStyle
	}
	_, more := cutRemark(g.words)
	g.plain = g.words == "" || isHamlet && more == "" || resides().MatchString(normalize.Fold(g.words))
	return g
}

// enter begins a group, and ends the earlier one of its style with all its parts.
func (t *table) enter(caption string) {
	t.around = nil
	next := groupOf(caption)
	if i := slices.IndexFunc(t.groups, func(g group) bool { return g.style == next.style }); i >= 0 {
		t.groups = t.groups[:i]
	}
	t.groups = append(t.groups, next)
}

// remarksAround returns what titles, footnotes and the open groups say of the person at hand.
func (t *table) remarksAround() (out []remark) {
	for _, title := range t.titles {
		out = append(out, t.ask(title))
	}

	for i, g := range t.groups {
		switch {
		case g.plain:
		case g.filled && i+1 < len(t.groups):
			out = append(out, t.ask(g.words+" / "+t.groups[i+1].words))
		default:
			out = append(out, t.ask(g.words))
		}
	}

	if t.openNote != "" {
		out = append(out, remark{words: t.openNote})
	}
	return out
}

// maxTitleRows bounds the rows above a table that are read as its title.
const maxTitleRows = 20

// findTitles notes the sheet's name and the titles, where they say more than that this is a list of residents.
func (t *table) findTitles(sheetName string, isFirstSheet bool) {
	note := func(words string, namesList bool) {
		if isStatement(words) || namesList && !plainTitle().MatchString(normalize.Fold(words)) {
			t.titles = append(t.titles, words)
		}
	}
	note(sheetName, !isFirstSheet)

	for row := t.Top - 1; row >= max(0, t.Top-maxTitleRows); row-- {
		caption := t.caption(row)
		if caption == "" && someWord().MatchString(strings.Join(t.Rows[row], " ")) {
			break
		}
		if g := groupOf(caption); !g.plain && !signHere().MatchString(normalize.Fold(caption)) {
			note(g.words, g.style > 0 || listTitle().MatchString(normalize.Fold(caption)))
		}
	}
}

// findCaptions returns the captions among some rows, with "" for a footnote. It asks about the footnotes.
func (t *table) findCaptions(rows []int, isLastTable bool) map[int]string {
	captions := map[int]string{}
	atEnd := isLastTable // below any other table stands the title of the next
	for _, row := range slices.Backward(rows) {
		caption := t.caption(row)
		if caption == "" {
			atEnd = atEnd && t.text(row, Number) == ""
			continue
		}

		captions[row] = caption
		isNote := noteStart().MatchString(caption) || t.text(row, Status) == caption
		if !isNote && !(atEnd && isStatement(caption)) {
			continue
		}
		captions[row] = ""
		if !signHere().MatchString(normalize.Fold(caption)) && t.meanings.Ask(footnote, caption) == "" {
			t.openNote = caption
		}
	}
	return captions
}
