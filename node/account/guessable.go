package account

import (
	"slices"
	"strconv"
	"strings"

	"github.com/trustelem/zxcvbn/frequency"

	"motcua/directory/normalize"
)

// leastStrength is how many random characters a password must be worth. A run, a repeat, a date, a name or a local
// word is worth one. A common password or English word is worth up to three, by its rank.
const leastStrength = 6

// alphabet is the number of letters and digits.
const alphabet = 36

// leastRun is from how many characters on a run, a repeat or a word is one part.
const leastRun = 3

// runs follow the alphabet, the digits or the keyboard. They count in both directions.
const runs = `abcdefghijklmnopqrstuvwxyzabc 01234567890123456789 1234567891011121314151617181920 !@#$%^&*()+
	qwertyuiopasdfghjklzxcvbnm qwertyuiop[]asdfghjkl;'zxcvbnm,/ 1qaz2wsx3edc4rfv5tgb6yhn7ujm8ik9ol0p zaq1xsw2cde3vfr4
	qazwsxedcrfvtgbyhnujmikolp 1q2w3e4r5t6y7u8i9o0p q1w2e3r4t5y6u7i8o9p0 1a2b3c4d5e6f7g8h9i a1b2c3d4e5f6g7h8i9
	147258369 741852963 159753 1357924680 102030405060708090`

// localWords are what common passwords in Vietnam are made of, and the lists of zxcvbn lack.
const localWords = `matkhau cuatoi toiyeu anhyeuem emyeuanh yeuem yeuanh maiyeu maimai nhieulam anhnhoem khongbiet
	khongco khongnho xinchao hanhphuc bongda vietnam vodich hanoi saigon hochiminh danang motcua dichvucong
	hanhchinhcong ubnd uybannhandan quantri quantrivien canbo congchuc congdan dangnhap taikhoan
	conghoaxahoichunghia doclaptudo mothaibabonnam saubaytam`

// guessable tells whether a password is made of runs, repeats, common passwords and words, and the names of its owner
// and of offices. Case, marks and separators do not count. It is pure. Its time grows faster than the password's
// length, so bound that first.
func guessable(password string, owner, offices []string) bool {
	letters := []rune(bare(password))
	single := slices.Compact(slices.Clone(letters)) // 112233 is a run too

	words := slices.Concat(strings.Fields(localWords), phrases(owner, 1), phrases(offices, 2))
	known := knownIn(string(letters)+" "+string(single), words)
	return repeatsItself(letters) || min(strength(letters, known), strength(single, known)) < leastStrength
}

// phrases returns each row of so many words or more in some names, without spaces.
func phrases(names []string, leastWords int) (out []string) {
	for _, name := range names {
		out = append(out, bare(name))
		words := normalize.Words(name)
		for start := range words {
			for end := start + leastWords; end <= len(words); end++ {
				out = append(out, strings.Join(words[start:end], ""))
			}
		}
	}
	return out
}

// knownIn returns the strength of those words, and of those entries of zxcvbn's lists, that a text contains. The lists
// have 30,000 common passwords, and English words and names. They are read through, so that no index takes memory.
func knownIn(text string, words []string) map[string]int {
	text = undisguised(text)
	known := map[string]int{}
	add := func(word string, rank int) {
		word = undisguised(word)
		if !strings.Contains(text, word) {
			return
		}
		characters := len(strconv.FormatInt(int64(rank), alphabet)) // as many random ones take as many guesses
		if known[word] == 0 || characters < known[word] {
			known[word] = characters
		}
	}

	for _, list := range frequency.FrequencyLists {
		for rank, word := range list {
			add(word, rank)
		}
	}
	for _, word := range words {
		add(word, 0)
	}
	return known
}

// bare returns a text in lower case, without marks and separators.
func bare(s string) string {
	isSeparator := func(r rune) bool { return strings.ContainsRune(" .,-_", r) }
	return strings.Join(strings.FieldsFunc(normalize.Line(s), isSeparator), "")
}

// undisguised gives characters that look alike one form: p@ssw0rd is password.
var undisguised = strings.NewReplacer(
	"@", "a", "4", "a", "3", "e", "1", "i", "!", "i", "l", "i", "0", "o", "$", "s", "5", "s", "7", "t",
).Replace

// repeatsItself tells whether a text is its own beginning, twice or more.
func repeatsItself(s []rune) bool {
	for n := 1; 2*n <= len(s); n++ {
		if slices.Equal(s[n:], s[:len(s)-n]) {
			return true
		}
	}
	return false
}

// strength divides a text into the parts that are worth least, and returns their sum.
func strength(s []rune, known map[string]int) int {
	least := make([]int, len(s)+1) // for each beginning of s
	for end := 1; end <= len(s); end++ {
		least[end] = least[end-1] + 1
		before := string(s[:end-1])

		for start := 0; start+leastRun <= end; start++ {
			part := string(s[start:end])
			worth := known[undisguised(part)]
			isPattern := strings.Contains(before, part) || isRun(part) || isDate(part)
			if isPattern {
				worth = 1
			}
			if worth > 0 {
				least[end] = min(least[end], least[start]+worth)
			}
		}
	}
	return least[len(s)]
}

func isRun(s string) bool {
	backwards := []rune(s)
	slices.Reverse(backwards)
	return strings.Contains(runs, s) || strings.Contains(runs, string(backwards))
}

// isDate tells whether a text is a year, alone or after its day and month.
func isDate(s string) bool {
	year := s[max(len(s)-4, 0):]
	return (len(s) == 4 || len(s) == 8) && strings.Trim(s, "0123456789") == "" && year >= "1900" && year < "2100"
}
