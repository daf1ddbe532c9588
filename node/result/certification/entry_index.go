package certification

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"motcua/crypto/digest"
	"motcua/node/base/sorting"
	"motcua/node/dossier/certentry"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/numbering"
)

// entryIndex declares all that an entry is found by.
func entryIndex() lifecycle.Index {
	index := lifecycle.IndexOf(store.Book[numbering.Entry[certentry.Entry]](entriesPlace().Name()), indexEntry,
		lifecycle.Book(textIndex), lifecycle.Book(byDossier), lifecycle.Book(byPerson), lifecycle.Book(piles),
		lifecycle.Book(unscanned), lifecycle.Book(byOwner))
	return index.Reading(entryNameIn,
		lifecycle.Book(additions), lifecycle.Book(remarks), lifecycle.Book(ecopies), lifecycle.Book(owners))
}

// entryNameIn finds the entry in the name of a row that stands beside it: see [ecopyKey] and [remarkKey].
func entryNameIn(name string) string {
	key, _, _ := strings.Cut(name[min(len(name), 2*digest.Size):], "#")
	_, digits, _ := strings.Cut(key, "/")
	number, _ := strconv.ParseUint(digits, 10, 32) // keyOf has written it
	return seriesOf(seriesInKey(key)).EntryName(uint32(number), "")
}

func indexEntry(t *store.Tx, _ string, row numbering.Entry[certentry.Entry]) ([]lifecycle.Entry, error) {
	e, errEntry := complete(t, row.Of)
	ecopy, _, errCopy := ecopies.Get(t, ecopyKey(e))
	owner, isDetached, errOwner := owners.Get(t, ecopyKey(e))
	if err := errors.Join(errEntry, errCopy, errOwner); err != nil {
		return nil, err
	}

	key := keyOf(e.Ref)
	all := []lifecycle.Entry{wordsOf(&e), lifecycle.EntryIn(byDossier, ecopyKey(e), e.Ref)}
	for _, identity := range identitiesOf(e) {
		all = append(all, lifecycle.EntryIn(byPerson, identity+"/"+key, e.Ref))
	}
	if Waits(e) {
		all = append(all, lifecycle.EntryIn(piles, pileKey(e), e.Ref))
	}
	if ecopy.lacksScan() {
		all = append(all, lifecycle.EntryIn(unscanned, key, e.Ref))
	}
	if isDetached {
		all = append(all, lifecycle.EntryIn(byOwner, owner.Identity+"/"+key, e.Ref))
	}
	return all, nil
}

// wordsOf is an entry's share in the text index. It is found by its own names, and by the corrected ones.
func wordsOf(e *certentry.Entry) lifecycle.Entry {
	var names []string
	for _, p := range e.Everybody() {
		names = append(names, p.Name, p.For.String())
	}
	for _, r := range e.Remarks {
		names = append(names, r.Now.Name)
	}

	rest := []string{e.Paper, e.Code}
	if e.Deed != nil {
		rest = append(rest, e.Deed.Deceased, e.Deed.Holdings())
	}

	words := indexed{e.Ref.Number, spaced(names...), spaced(rest...)}
	key := blockKey(e.Ref.Series, int(words.Number/blockSize))
	return lifecycle.ShareIn(textIndex, key, func(block *[]indexed, add bool) bool {
		*block = slices.DeleteFunc(*block, func(x indexed) bool { return x.Number == words.Number })
		if add {
			*block = append(*block, words)
			sorting.SortFunc(*block, func(a, b indexed) int { return cmp.Compare(a.Number, b.Number) })
		}
		return len(*block) > 0
	})
}
