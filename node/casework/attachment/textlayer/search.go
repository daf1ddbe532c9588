package textlayer

import (
	"context"
	"fmt"
	"hash/crc32"
	"math"
	"slices"
	"sort"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/sorting"
	"motcua/node/document/ocr/extract"
	"motcua/node/store"
	"motcua/node/store/ledger"
)

// The index is a signature file. A term is a word or two words in a row. The hash of a term names one of a dossier's
// shards, and three more bytes of it stand there, sorted. A row for each word would make the store ten times as large.
const (
	shardCount = 16
	hashSize   = 3
)

func hashOf(term string) (shard int, hash string) {
	h := crc32.ChecksumIEEE([]byte(term))
	return int(h % shardCount), string([]byte{byte(h >> 24), byte(h >> 16), byte(h >> 8)})
}

// indexName sorts the dossiers of a shard from the newest on.
func indexName(shard int, since int64, root digest.Digest) string {
	return fmt.Sprintf("%x/%016x/%s", shard, math.MaxInt64-since, root)
}

func hasHash(hashes []byte, hash string) bool {
	_, found := sort.Find(len(hashes)/hashSize, func(i int) int {
		return strings.Compare(hash, string(hashes[i*hashSize:][:hashSize]))
	})
	return found
}

// tokensOf are the folded words of a page, and then those of its facts, which were read with more care.
func tokensOf(p extract.Page, s extract.Summary) []string {
	lines := p.Text()
	for _, f := range s.Facts {
		lines = append(lines, f.Value)
	}
	return normalize.AlikeWords(strings.Join(lines, " "))
}

func pairsOf(tokens []string) (out []string) {
	for i := 1; i < len(tokens); i++ {
		out = append(out, tokens[i-1]+" "+tokens[i])
	}
	return out
}

// tokensAt are those of a stored page. One that is damaged has none.
func tokensAt(t *store.Tx, root digest.Digest, f File, page int) []string {
	p, _, _ := words.Get(t, pageName(root, f.Blob, page))
	return tokensOf(p, f.Pages[page])
}

// shardsOf makes a dossier's rows of the index, from its stored pages and the tokens of one more.
func (s *Service) shardsOf(root digest.Digest, text dossierText, more []string) ([][]byte, error) {
	var hashes [shardCount][]string
	add := func(tokens []string) {
		for _, term := range slices.Concat(tokens, pairsOf(tokens)) {
			shard, hash := hashOf(term)
			hashes[shard] = append(hashes[shard], hash)
		}
	}
	add(more)
	err := s.Store.View(func(t *store.Tx) error {
		for _, f := range text.Files {
			for page := range f.Pages {
				add(tokensAt(t, root, f, page))
			}
		}
		return nil
	})
	out := make([][]byte, shardCount)
	for shard, all := range hashes {
		sorting.Sort(all)
		out[shard] = []byte(strings.Join(slices.Compact(all), ""))
	}
	return out, err
}

// Query is a search in the text layers.
type Query struct {
	Words  string // in this order; capitals, marks and punctuation do not count
	Most   int    // dossiers
	Newest int    // it looks through so many dossiers only; 0 for all
	// Opens bounds the dossiers whose pages are read; 0 for no bound. Common words in an order that no paper has
	// would open them all.
	Opens int
}

// Hit is the first page of a dossier that has the words.
type Hit struct {
	Row  store.Row // of the dossier, or of what this office was asked to do for it
	File digest.Digest
	Name string // of the file
	Page int    // from 0
}

// Search finds the newest dossiers whose papers have some words, among those that the actor may see. It returns no
// word of a paper, so it records no look.
func (s *Service) Search(ctx context.Context, actor directory.Account, q Query) (out []Hit, err error) {
	tokens := normalize.AlikeWords(q.Words)
	phrase := strings.Join(tokens, " ")
	if err := s.RequireStaff("search in papers", actor); err != nil || len(phrase) < 3 {
		return nil, err
	}
	terms := tokens
	if len(tokens) > 1 {
		terms = pairsOf(tokens)
	}
	shard, hash := hashOf(slices.MaxFunc(terms, func(a, b string) int { return rarity(a) - rarity(b) }))
	prefix, looked, opened := fmt.Sprintf("%x/", shard), 0, 0
	err = s.Store.View(func(t *store.Tx) error {
		return index.Each(t, prefix, prefix, func(name string, hashes []byte) (bool, error) {
			if looked++; hasHash(hashes, hash) && hasAll(t, name[len(prefix):], terms) {
				root, _ := digest.Parse(name[strings.LastIndexByte(name, '/')+1:])
				if row, ok := s.rowFor(t, actor, root); ok {
					opened++
					if hit, ok := hitIn(t, root, phrase); ok {
						hit.Row = row
						out = append(out, hit)
					}
				}
			}
			return len(out) < q.Most && looked != q.Newest && (q.Opens == 0 || opened < q.Opens), ctx.Err()
		})
	})
	return out, err
}

// rarity guesses which term the fewest dossiers have.
func rarity(term string) int {
	if strings.ContainsAny(term, "0123456789") {
		return 100 + len(term)
	}
	return len(term)
}

// hasAll asks the index for the first few terms. The pages decide the rest.
func hasAll(t *store.Tx, dossier string, terms []string) bool {
	return !slices.ContainsFunc(terms[:min(len(terms), 8)], func(term string) bool {
		shard, hash := hashOf(term)
		hashes, _, _ := index.Get(t, fmt.Sprintf("%x/%s", shard, dossier))
		return !hasHash(hashes, hash)
	})
}

// rowFor is the row by which the actor's lists show a dossier.
func (s *Service) rowFor(t *store.Tx, actor directory.Account, root digest.Digest) (store.Row, bool) {
	row, err := t.Rows().Get(root)
	rows := []store.Row{row}
	if err == nil && !row.Own() {
		rows, err = ledger.RequestsUnder(t, row)
	}
	seen := slices.IndexFunc(rows, func(r store.Row) bool { return r.Grave == nil && s.Rights.SeesRow(actor, r) })
	if err != nil || seen < 0 {
		return store.Row{}, false
	}
	return rows[seen], true
}

func hitIn(t *store.Tx, root digest.Digest, phrase string) (Hit, bool) {
	text, _, _ := dossiers.Get(t, root.String())
	for _, f := range text.Files {
		for page := range f.Pages {
			if strings.Contains(" "+strings.Join(tokensAt(t, root, f, page), " ")+" ", " "+phrase+" ") {
				return Hit{File: f.Blob, Name: f.Name, Page: page}, true
			}
		}
	}
	return Hit{}, false
}
