package search

import (
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"motcua/directory"
	"motcua/directory/normalize"
)

// Words by which names and addresses are told, with their marks. They are not in the Words, so that no editor can
// switch them off.
const (
	familyNames = `nguyễn trần lê phạm hoàng huỳnh phan vũ võ đặng bùi đỗ hồ ngô dương lý đinh trịnh trương đoàn mai lâm
		đào lương lưu cao hà tạ tô thái châu chu phùng vương triệu quách kiều tôn tống lã lữ khổng doãn nghiêm mạc hứa
		diệp liêu nông bạch thạch mấu pi năng katơr chamaléa ksor niê mlô siu rơ kpă giàng vàng sùng thào lò lường
		quàng vi ma lục la kim từ tăng đàm đổng bo`
	middleNames = `thị văn hữu ngọc đức đình xuân`
	nameCues    = `tên ông bà anh chị cô chú bác dì cậu cháu bé thằng mr mrs ms name named đường hẻm ngõ thôn ấp`
	givenNames  = `an ánh bảo bích bình cường châu chi diễm diệu dung dũng duy duyên đạt giang hải hạnh hằng hậu hiền
		hiếu hoa hòa hồng huệ hùng huy huyền hưng hương hường khang khánh khoa kiên lan liên linh loan
		long lộc minh my nam nga ngân nghĩa nhi nhung oanh phong phúc phương phượng quang quân quốc quyên
		quỳnh sơn tâm thanh thành thảo thắng thịnh thu thúy thủy thùy tiến toàn trang trâm trinh trung tú
		tuấn tùng tuyết uyên vân việt vinh vy yến`
)

// nameLength is how many words after a family name or a cue are taken for a name.
const nameLength = 3

// nameWords are the lists above.
type nameWords struct{ family, middle, cues, given []word }

func newNameWords(texts splitter) nameWords {
	return nameWords{texts.split(familyNames), texts.split(middleNames), texts.split(nameCues), texts.split(givenNames)}
}

func among(list []word, w word) bool {
	return slices.ContainsFunc(list, func(v word) bool { return v.bare == w.bare && (w.loose || v.marks == w.marks) })
}

// Redact returns the words of a question that may be counted for the catalogue's editor. It drops fillers, whatever
// has a digit or is shaped like a mail address, and whatever may be a name. In doubt it drops a word.
//
// Strange are the words that are neither Vietnamese syllables nor known here. Each may be a foreign name or a login,
// and is not in the phrase.
func (ix *Index) Redact(query string) (phrase string, strange []string) {
	typed := lettersOnly(query[:min(len(query), normalize.MaxQuery)])
	words := splitter{}.split(strings.Join(typed, " "))
	if len(words) != len(typed) {
		return "", nil
	}
	roles := rolesOf(words, ix.lexicon.spans(words, guessedMarks))
	names := ix.namesIn(typed, words, roles)
	var kept []string
	for i, w := range words {
		text := norm.NFC.String(strings.ToLower(typed[i]))
		// Without marks, a filler may be the second half of an unknown word: "nuoi cho".
		half := w.loose && i > 0 && roles[i-1] == free && !names[i-1]
		switch {
		case names[i], roles[i] == empty && !half, !directory.SoughtWords(text):
		case ix.spelling.counts[w.bare] == 0 && !syllable.MatchString(w.typed):
			strange = append(strange, text)
		case directory.SoughtWords(strings.Join(append(kept, text), " ")):
			kept = append(kept, text)
		}
	}
	return strings.Join(kept, " "), strange
}

// lettersOnly returns the pieces of a text that are nothing but letters, without the punctuation around them.
func lettersOnly(text string) (out []string) {
	apart := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(",;|", r) }
	for piece := range strings.FieldsFuncSeq(norm.NFC.String(text), apart) {
		piece = strings.Trim(piece, `.:!?()"'“”`)
		if piece != "" && !strings.ContainsFunc(piece, func(r rune) bool { return !unicode.IsLetter(r) }) {
			out = append(out, piece)
		}
	}
	return out
}

// namesIn marks the words that may belong to a name.
func (ix *Index) namesIn(typed []string, words []word, roles []role) []bool {
	names := make([]bool, len(words))
	mark := func(from, to int) {
		for i := max(from, 0); i <= min(to, len(words)-1); i++ {
			names[i] = true
		}
	}
	all := strings.Join(typed, "")
	capital := func(i int) bool {
		return i < len(typed) && typed[i] != strings.ToLower(typed[i]) && all != strings.ToUpper(all)
	}
	for i, w := range words {
		ordinary := roles[i] == inPhrase || roles[i] == empty
		// Without marks, "vo" and "dang" are fillers too. Before a word that means nothing here they begin a name.
		doubtful := roles[i] == empty && i+1 < len(words) && roles[i+1] != empty && roles[i+1] != inPhrase
		switch {
		case among(ix.names.cues, w) && (!ordinary || roles[i] == empty && !w.loose),
			among(ix.names.family, w) && (!ordinary || doubtful && (i == 0 || roles[i-1] != empty)):
			mark(i, i+nameLength)
		case among(ix.names.middle, w) && !ordinary:
			mark(i-1, i+nameLength-1)
		case among(ix.names.given, w) && roles[i] != inPhrase:
			mark(i, i+1)
		case capital(i) && (i > 0 || capital(1)):
			mark(i, i)
		}
	}
	return names
}
