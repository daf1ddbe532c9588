package store

import (
	"slices"
	"strings"

	"motcua/node/base/sorting"
)

// Place is where the rows of one table are: a [Book], some settings, some printed sheets, or a part of the store's
// own tables. The zero Place is none.
type Place struct {
	area table // tBook, tSetting or tPrint; 0 for the store's own
	name string
}

// BookPlace is the place of a [Book].
func BookPlace(name string) Place { return Place{tBook, name} }

// SettingPlace is the place of one setting. A name that ends with a slash stands for all that begin with it.
func SettingPlace(name string) Place { return Place{tSetting, name} }

// PrintPlace is the place of the printed sheets whose names begin with a prefix, which ends with a slash.
func PrintPlace(prefix string) Place { return Place{tPrint, prefix} }

// CorePlace is the place of a part of the store's own tables: see [CorePlaces].
func CorePlace(name string) Place { return Place{name: name} }

// coreParts divide the store's own tables by their life cycle.
var coreParts = map[string][]table{
	"dossiers":         {tEvent, tHead, tFork, tSubmission, tRequest, tRowCode, tRowAlias, tOnce, tBlob, tPrintNumber},
	"lists":            {tRow, tRowBucket, tRowAccount, tRowNewest, tRowTerm, tRowFigure, tDerived, tRowPlace, tRowCount},
	"payments":         {tMoney, tMoneyReceipt},
	"log":              {tLog, tLogLeaf},
	"numbers":          {tCounter, tPrintSeries},
	"access log":       {tLook},
	"transfers":        {tParcel, tOutgoing, tWaiting, tSettlement, tTrack, tTrackWaits},
	"parcels received": {tReceipt, tReceiptTo},
	"notices":          {tNotice, tNoticeList},
	"drafts":           {tDraft, tDraftOwner, tDraftPart},
	"accounts":         {tAccount, tLogin},
	"registrations":    {tAccountWait},
	"recalls":          {tRecall},
	"key uses":         {tKeyUse},
	"tickets":          {tTicket},
	"ratings":          {tRating, tRatingAt},
	"feed":             {tFeed, tFeedState, tFeedRun},
	"webhooks":         {tWebhook},
	"upkeep":           {tMigrated, tStanding, tAgain, tSeen, tDamage, tFiller, tErasures},
}

// CorePlaces lists the parts of the store's own tables. [Store.Erase] takes a destroyed dossier out of them.
func CorePlaces() (all []Place) {
	for _, name := range sorting.Keys(coreParts) {
		all = append(all, CorePlace(name))
	}
	return all
}

// Name is what the place was made with.
func (p Place) Name() string { return p.name }

// IsBook tells whether it is the place of a [Book].
func (p Place) IsBook() bool { return p.area == tBook }

// IsCore tells whether it is a part of the store's own tables.
func (p Place) IsCore() bool { return p.area == 0 }

func (p Place) String() string {
	return map[table]string{0: "core", tBook: "table", tSetting: "setting", tPrint: "print"}[p.area] + " " + p.name
}

func (p Place) isPrefix() bool { return !p.IsBook() && strings.HasSuffix(p.name, "/") }

// Contains tells whether another place is this one, or lies in it.
func (p Place) Contains(other Place) bool {
	return p == other || p.area == other.area && p.isPrefix() && strings.HasPrefix(other.name, p.name)
}

// prefixes begin the keys of the place's rows. An office selects the book that was inherited from it.
func (p Place) prefixes(office string) (all []key) {
	switch {
	case p.IsBook():
		return []key{bookKey(office, p.name)}
	case office != "":
		return nil
	case p.isPrefix():
		return []key{append(p.area.key(), p.name...)}
	case !p.IsCore():
		return []key{p.area.named(p.name)}
	}
	for _, tb := range coreParts[p.name] {
		all = append(all, tb.key())
	}
	return all
}

// placeOfKey is the narrowest place of a key: a book, one setting, one sheet, or a part of the store's own tables.
func placeOfKey(k key) Place {
	area := table(k[0])
	if area == tBook || area == tSetting || area == tPrint {
		name, _, _ := strings.Cut(string(k[1:]), "\x00")
		return Place{area, name}
	}
	for name, tables := range coreParts {
		if slices.Contains(tables, area) {
			return CorePlace(name)
		}
	}
	return CorePlace("unknown")
}

// Occupied lists the narrowest places that have a row. An inherited book counts as the book.
func Occupied(t *Tx) (all []Place, err error) {
	err = t.skipScan(key{}, func(k key) key {
		p := placeOfKey(k)
		next := end(k[:1])
		if !p.IsCore() {
			next = end(p.area.named(p.name))
		}
		if p.IsBook() {
			_, p.name = splitInherited(p.name)
		}
		if !slices.Contains(all, p) {
			all = append(all, p)
		}
		return next
	})
	return all, err
}

// Stored is a row of any table. It is valid as long as its transaction.
type Stored struct {
	Name string // within its place
	tx   *Tx
	key  key
}

func (p Place) stored(t *Tx, prefix, k key) Stored {
	name := string(k[len(prefix):])
	if p.isPrefix() {
		name = strings.TrimSuffix(name, "\x00")
	}
	return Stored{name, t, k}
}

// Bytes returns the value as it is stored. Do not modify it.
func (s Stored) Bytes() ([]byte, error) {
	b, _, err := s.tx.get(s.key)
	return b, err
}

// Delete removes the row. Its transaction must be an update.
func (s Stored) Delete() error { return s.tx.set(s.key, nil) }

// Decode reads the value of a row. That of a setting or a printed sheet is a []byte.
func Decode[T any](s Stored) (T, error) { return found[T](s.tx, s.key, "row") }

// Each calls fn with the rows of a place, from the name start on, until it returns false.
func (p Place) Each(t *Tx, start string, fn func(Stored) (more bool, err error)) error {
	more := true
	for _, prefix := range p.prefixes(t.inheritedFrom) {
		err := t.scan(prefix, slices.Concat(prefix, key(start)), func(k key) (_ bool, err error) {
			more, err = fn(p.stored(t, prefix, k))
			return more, err
		})
		if err != nil || !more {
			return err
		}
	}
	return nil
}

// Count counts the rows of a place by their keys. Of the store's own parts it counts the main table, not its indexes.
func (p Place) Count(t *Tx) (n int, err error) {
	prefixes := p.prefixes(t.inheritedFrom)
	if len(prefixes) == 0 {
		return 0, nil
	}
	main := prefixes[0]
	if p == CorePlace("dossiers") {
		main = derived(tRow)
	}
	err = t.scan(main, nil, func(key) (bool, error) {
		n++
		return true, nil
	})
	return n, err
}
