package catalogue

import (
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"

	"motcua/directory/lazy"
)

// onsets are how a Vietnamese syllable begins, besides with a vowel; rimes are how it goes on, without its tone.
var (
	onsets = strings.Fields("ngh ng gh gi kh nh ph qu th tr ch b c d đ g h k l m n p r s t v x")
	rimes  = set(`a ac ach ai am an ang anh ao ap at au ay ăc ăm ăn ăng ăp ăt âc âm ân âng âp ât âu ây
		e ec em en eng eo ep et ê êch êm ên ênh êp êt êu i ia ich iêc iêm iên iêng iêp iêt iêu im in inh ip it iu
		o oa oac oach oai oam oan oang oanh oao oap oat oay oăc oăm oăn oăng oăt oc oe oen oeo oet oi om on ong ooc oong op ot
		ô ôc ôi ôm ôn ông ôp ôt ơ ơi ơm ơn ơp ơt u ua uân uâng uât uây uc uê uêch uênh ui um un ung uôc uôi uôm uôn uông uôt
		uơ up ut uy uya uych uyên uyêt uynh uyt uyu ư ưa ưc ưi ưng ươc ươi ươm ươn ương ươp ươt ươu ưt ưu y yên yêm yêng yêt yêu ynh yt yu`)
)

func set(words string) map[string]bool {
	out := map[string]bool{}
	for w := range strings.FieldsSeq(words) {
		out[w] = true
	}
	return out
}

// The tones as combining marks: those that end in a stop have the first two alone.
const (
	stopTones  = "\u0301\u0323"
	otherTones = "\u0300\u0303\u0309"
)

// syllable tells whether a word is written like a Vietnamese syllable.
func syllable(word string) bool {
	tone := rune(0)
	bare := norm.NFC.String(strings.Map(func(r rune) rune {
		if strings.ContainsRune(stopTones+otherTones, r) {
			tone = r
			return -1
		}
		return r
	}, norm.NFD.String(strings.ToLower(word))))
	begins := func(onset string) bool {
		rest, ok := strings.CutPrefix(bare, onset)
		return ok && (rimes[rest] || onset == "gi" && rest == "")
	}
	if !rimes[bare] && !slices.ContainsFunc(onsets, begins) {
		return false
	}
	stop := strings.HasSuffix(bare, "c") || strings.HasSuffix(bare, "p") || strings.HasSuffix(bare, "t") ||
		strings.HasSuffix(bare, "ch")
	return !stop || strings.ContainsRune(stopTones, tone) && tone != 0
}

// The shapes of highland names, in lower case.
var (
	// toneless has a vowel, and beyond ASCII only letters that these languages share with Vietnamese, or ñ.
	toneless = lazy.Regexp(`^[a-zđñ]*[aeiouyăâêôơư][a-zđñăâêôơư]*$`)
	// vniPair is how VNI writes â, ê, ô and ă.
	vniPair = lazy.Regexp(`[aeo]â|aê`)
	cluster = lazy.Regexp(`^[b-df-hj-np-tv-xzđ]{2,}`)
)

// highlandName tells whether a word is written like a name of the highlands that is no Vietnamese syllable: Niê, Mlô,
// Ñan, Brảo, Đắk.
func highlandName(word string) bool {
	lower := strings.ToLower(word)
	_, first := utf8.DecodeRuneInString(word)
	rest := word[first:]
	capitalised := lower != word && (rest == strings.ToLower(rest) || word == strings.ToUpper(word))
	if !capitalised || vniPair().MatchString(lower) {
		return false
	}
	if stem, ok := strings.CutSuffix(lower, "k"); ok {
		lower = stem + "c"
	}
	return toneless().MatchString(lower) || syllable(cluster().ReplaceAllString(lower, ""))
}

// metric are units with a letter beyond ASCII, which are no words.
var metric = set("µm µg µl µs")

// syllables counts the words of a text with letters beyond ASCII: how many there are, and how many are Vietnamese
// syllables or highland names.
func syllables(s string) (all, good int) {
	for _, w := range strings.FieldsFunc(s, func(r rune) bool {
		return !unicode.IsLetter(r) && !unicode.Is(unicode.Mn, r)
	}) {
		if strings.IndexFunc(w, func(r rune) bool { return r > unicode.MaxASCII }) < 0 || metric[w] {
			continue
		}
		all++
		if syllable(w) || highlandName(w) {
			good++
		}
	}
	return all, good
}
