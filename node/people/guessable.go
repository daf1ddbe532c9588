package people

import (
	"slices"
	"strings"

	"motcua/directory/fold"
)

// leastParts is how many parts a password needs. A part is a run, a repeat, a year, a name of its owner, a common
// word, or any other single character.
const leastParts = 6

// leastRun is from how many characters on a run, a repeat or a word is one part.
const leastRun = 3

// runs follow the alphabet, the digits or the keyboard. They count in both directions.
const runs = `abcdefghijklmnopqrstuvwxyzabc 01234567890123456789 1234567891011121314151617181920 !@#$%^&*()+
	qwertyuiopasdfghjklzxcvbnm qwertyuiop[]asdfghjkl;'zxcvbnm,/ 1qaz2wsx3edc4rfv5tgb6yhn7ujm8ik9ol0p zaq1xsw2cde3vfr4
	qazwsxedcrfvtgbyhnujmikolp 1q2w3e4r5t6y7u8i9o0p q1w2e3r4t5y6u7i8o9p0 1a2b3c4d5e6f7g8h9i a1b2c3d4e5f6g7h8i9
	147258369 741852963 159753 1357924680 102030405060708090`

// commonWords are what common passwords are made of, in English and Vietnamese.
const commonWords = `password passwort passwd pass admin administrator root user guest login letmein welcome changeme
	default secret test hello iloveyou love forever trustno1 monkey dragon master shadow sunshine princess superman
	batman football baseball basketball starwars whatever freedom computer internet google facebook samsung iphone
	liverpool manchester united chelsea arsenal barcelona michael jennifer correcthorsebatterystaple thisismy
	matkhau cuatoi toiyeu anhyeuem emyeuanh yeuem yeuanh maiyeu maimai nhieulam anhnhoem khongbiet khongco khongnho
	xinchao hanhphuc bongda vietnam vodich hanoi saigon hochiminh danang khanhhoa nhatrang motcua dichvucong
	hanhchinhcong ubnd uybannhandan quantri quantrivien canbo congchuc congdan dangnhap taikhoan
	conghoaxahoichunghia doclaptudo mothaibabonnam saubaytam`

// guessable tells whether a password is made of runs, repeats, common words and its owner's names. Case, marks and
// separators do not count. It is pure. Its time grows faster than the password's length, so bound that first.
func guessable(password string, names ...string) bool {
	words := strings.Fields(commonWords)
	for _, name := range names {
		words = append(words, bare(name))
		words = append(words, fold.Words(name)...)
	}
	known := map[string]bool{}
	for _, word := range words {
		known[undisguised(word)] = true
	}

	letters := []rune(bare(password))
	single := slices.Compact(slices.Clone(letters)) // 112233 is a run too
	return repeatsItself(letters) || min(countParts(letters, known), countParts(single, known)) < leastParts
}

// bare returns a text in lower case, without marks and separators.
func bare(s string) string {
	isSeparator := func(r rune) bool { return strings.ContainsRune(" .,-_", r) }
	return strings.Join(strings.FieldsFunc(fold.Line(s), isSeparator), "")
}

// undisguised gives characters that look alike one form: p@ssw0rd is password.
func undisguised(s string) string {
	const from, to = "@431!l0$57", "aaeiiiosst"
	return strings.Map(func(r rune) rune {
		if i := strings.IndexRune(from, r); i >= 0 {
			return rune(to[i])
		}
		return r
	}, s)
}

// repeatsItself tells whether a text is its own beginning, twice or more.
func repeatsItself(s []rune) bool {
	for n := 1; 2*n <= len(s); n++ {
		if slices.Equal(s[n:], s[:len(s)-n]) {
			return true
		}
	}
	return false
}

// countParts returns the fewest parts into which a text divides.
func countParts(s []rune, known map[string]bool) int {
	fewest := make([]int, len(s)+1) // for each beginning of s
	for end := 1; end <= len(s); end++ {
		fewest[end] = fewest[end-1] + 1
		before := string(s[:end-1])

		for start := 0; start+leastRun <= end; start++ {
			part := string(s[start:end])
			isOnePart := strings.Contains(before, part) || isRun(part) || isYear(part) || known[undisguised(part)]
			if isOnePart {
				fewest[end] = min(fewest[end], fewest[start]+1)
			}
		}
	}
	return fewest[len(s)]
}

func isRun(s string) bool {
	backwards := []rune(s)
	slices.Reverse(backwards)
	return strings.Contains(runs, s) || strings.Contains(runs, string(backwards))
}

func isYear(s string) bool {
	return len(s) == 4 && strings.Trim(s, "0123456789") == "" && s >= "1900" && s < "2100"
}
