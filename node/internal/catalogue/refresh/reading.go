package refresh

import (
	"encoding/base64"
	"encoding/json"
	"maps"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/card"
	"motcua/directory/catalogue"
	"motcua/directory/fold"
	"motcua/node/internal/base/sorting"
)

// annexPrefix begins the names of the ten configuration tables of readings. As for cards, a code's last digit follows.
const annexPrefix = "readings_"

// AnnexOf names the table with the reading of a code.
func AnnexOf(code string) string {
	cards := card.AnnexOf(code)
	return annexPrefix + cards[len(cards)-1:]
}

// IsAnnex tells whether a name is that of such a table.
func IsAnnex(name string) bool {
	digit, ok := strings.CutPrefix(name, annexPrefix)
	return ok && len(digit) == 1 && strings.Contains("0123456789", digit)
}

// Builtin is the body of one that is not published.
func Builtin() []byte { return []byte(`{"readings": {}}`) }

// Table is the body of such a table.
type Table struct {
	// Readings has a word for each item of a record, by code: the letter of its part and its fingerprint. If the
	// catalogue words the item otherwise, ":" and that fingerprint follow; nothing follows ":" for the province's own.
	Readings map[string]string `json:"readings"`
}

// Lint checks the body of a table.
func Lint(body []byte, _ catalogue.Tables) []catalogue.Finding {
	if err := catalogue.DecodeStrictly(body, new(Table)); err != nil {
		return []catalogue.Finding{{Code: catalogue.BadAnnex, Args: []string{err.Error()}}}
	}
	return nil
}

func readingsOf(annexes []directory.Annex) map[string]string {
	all := map[string]string{}
	for _, a := range annexes {
		var t Table
		if IsAnnex(a.Name) && json.Unmarshal(a.Body, &t) == nil {
			maps.Copy(all, t.Readings)
		}
	}
	return all
}

// link joins an item of the record with the published item that follows it, by their fingerprints.
type link struct{ record, published string }

// reading holds the links of a procedure, by the letter of their part.
type reading map[byte][]link

func parseReading(stored string) reading {
	r := reading{}
	for word := range strings.FieldsSeq(stored) {
		record, published, differs := strings.Cut(word[1:], ":")
		if !differs {
			published = record
		}
		r[word[0]] = append(r[word[0]], link{record, published})
	}
	return r
}

func (r reading) String() string {
	var words []string
	for letter, links := range r {
		for _, l := range links {
			word := string(letter) + l.record
			if l.published != l.record {
				word += ":" + l.published
			}
			words = append(words, word)
		}
	}
	return strings.Join(sorting.Sorted(words), " ")
}

// item is what is compared as one: a document, a legal act, or all of any other part.
type item struct {
	shown       directory.Text
	name, words []string // sorted; words are those of name and note
	exact       string   // amounts and codes
	fingerprint string
}

// newItem ignores case, accents, punctuation and order. Fingerprints are stored, so their recipe must not change.
func newItem(shown directory.Text, name, note, exact string) item {
	it := item{shown: shown, name: wordsOf(name), words: wordsOf(name + " " + note), exact: exact}
	sum := digest.Of([]byte(strings.Join(it.words, " ") + "|" + exact))
	it.fingerprint = base64.RawURLEncoding.EncodeToString(sum[:])[:5]
	return it
}

func wordsOf(text string) []string {
	words := fold.AlikeWords(text)
	for i, w := range words {
		words[i] = strings.TrimLeft(w, "0")
	}
	return sorting.Sorted(words)
}

// share is how much of some words is among others, from 0 to 1.
func share(words, others []string) float64 {
	found := 0
	for _, w := range words {
		if _, ok := slices.BinarySearch(others, w); ok {
			found++
		}
	}
	return float64(found) / float64(max(1, len(words)))
}

// Shares of words.
const (
	abridged = 0.85 // of a text that only shortens another
	related  = 0.7  // of a document's name that was reworded
)

// abridges tells whether an item says what another says, perhaps in fewer words, and with no other number.
func (it item) abridges(full item) bool {
	isOtherNumber := func(w string) bool { return w != "" && w[0] <= '9' && !slices.Contains(full.words, w) }
	return it.exact == full.exact && share(it.name, full.words) >= abridged &&
		!slices.ContainsFunc(it.words, isOtherNumber)
}

// likeness is 0 for items that are not the same document or act, and grows with what they have in common.
func (it item) likeness(other item) float64 {
	const identical = 5
	if it.fingerprint == other.fingerprint {
		return identical
	}

	forth, back := share(it.name, other.name), share(other.name, it.name)
	if max(forth, back) < related {
		return 0
	}
	return forth + back + share(it.words, other.words) + share(other.words, it.words)
}
