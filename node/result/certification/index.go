package certification

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"motcua/directory/normalize"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
)

// The text index has the folded words of each entry. One row holds a block of numbers, so that a search of a busy year
// reads about a thousand small rows, and decodes only the entries that it returns.
const (
	textIndex = store.Book[[]indexed]("certify/words") // by series and block, in the order of the numbers
	blockSize = 32
)

// indexed is the words of one entry, each between spaces. Keys are append only.
type indexed struct {
	Number uint32 `cbor:"1,keyasint"`
	Names  string `cbor:"2,keyasint"`
	Rest   string `cbor:"3,keyasint"` // title, dossier code and property
}

func blockKey(s certentry.Series, block int) string { return fmt.Sprintf("%s/%06d", s, block) }

func spaced(texts ...string) string { return " " + normalize.Fold(strings.Join(texts, " ")) + " " }

// searchWords finds the last entries of a series that have all words of a query: one more than a search shows.
func searchWords(t *store.Tx, s certentry.Series, q Query) (out []certentry.Entry, err error) {
	var wanted []string
	for _, w := range normalize.Words(q.Words) {
		wanted = append(wanted, " "+w+" ")
	}
	var found []uint32
	err = textIndex.Each(t, s.String()+"/", blockKey(s, 0), func(_ string, block []indexed) (bool, error) {
		for _, x := range block {
			lacks := func(w string) bool {
				return !strings.Contains(x.Names, w) && (q.NamesOnly || !strings.Contains(x.Rest, w))
			}
			if !slices.ContainsFunc(wanted, lacks) {
				found = append(found, x.Number)
			}
		}
		return true, nil
	})
	for _, n := range found[max(len(found)-MaxListed-1, 0):] {
		e, err := find(t, certentry.Ref{Series: s, Number: n})
		if errors.Is(err, ErrNoEntry) { // its row is lost, and the index is not repaired yet
			continue
		}
		if err != nil {
			return nil, err
		}
		out = append(out, e)
	}
	return out, err
}

// identitiesOf are the numbers by which an entry is found: those of its persons, as corrected.
func identitiesOf(e certentry.Entry) (out []string) {
	for _, who := range e.Corrected().Everybody() {
		out = append(out, who.Identity)
	}
	return slices.DeleteFunc(out, func(s string) bool { return s == "" })
}
