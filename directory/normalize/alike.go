package normalize

import "strings"

// Alike is [Fold] with one spelling for what is written either way: "lí lịch" and "lý lịch", "kĩ thuật" and "kỹ
// thuật", "quí" and "quý". Schoolbooks write i where y is the only vowel of a syllable, laws and names mostly y.
// Elsewhere the two are different sounds: "tay" is a hand, "tai" an ear.
func Alike(s string) string { return strings.Join(AlikeWords(s), " ") }

// AlikeWords are the words of Alike, in order.
func AlikeWords(s string) []string {
	var out []string
	for _, w := range split(s) {
		out = append(out, strip(oneSpelling(w)))
	}
	return out
}

// oneSpelling writes i for a y that is the only vowel of a word in NFD and lower case. The u of "qu" is none.
func oneSpelling(w string) string {
	vowels, last := 0, rune(0)
	for _, r := range w {
		if strings.ContainsRune("aeiouy", r) && !(r == 'u' && last == 'q') {
			vowels++
		}
		last = r
	}
	if vowels != 1 {
		return w
	}
	return strings.Replace(w, "y", "i", 1)
}
