package store

import (
	"encoding/binary"
	"fmt"
	"slices"
	"strings"

	"github.com/dgraph-io/badger/v4"

	"motcua/crypto/digest"
)

// Housekeeping is what a node writes by itself and would write again: lists, its post, and what it has told or heard.
// What is not named here counts as acknowledged work. So a name that is missing bars a way back, and loses nothing.
var (
	housekeepingTables = []table{
		tRow, tRowBucket, tRowAccount, tRowNewest, tRowTerm, tRowFigure, tStanding, tAgain, tDerived,
		tParcel, tOutgoing, tWaiting, tSettlement, tTrack, tTrackWaits, tNotice, tNoticeList,
		tAccount, tLogin, tSeen, tDamage, tFiller, tFeed, tFeedState, tFeedRun, tErasures,
	}
	housekeepingNames = []string{ // of books and settings, with all that lies below them
		"payment-offers",
		"messages", "sent", "retold", "watch/cases", "watch/told", "watch/heard", "reuse/told", "reuse/secrets",
		"mandate/copies", "recalls", "calendar", "staff", "factor-policy", "sought-in-vain", "sso/outcomes",
		"upkeep", "drills", "bookmark", "regain", "place", "copied", "numbers", "outgoing/losses", "plot-index",
		"published", "records/heard", "backup", "erasure/heard", "erasure/rewritten", "signing/revoked",
		"people/erased", "lease", "offers/progress", "textlayer",
	}
)

// Census has a digest for each table, book and setting that holds acknowledged work. It changes with every row that
// is written or deleted there, and is the same in a copy of the folder. It reads all keys, and no value.
func (s *Store) Census() (map[string]digest.Digest, error) {
	s.open.RLock()
	defer s.open.RUnlock()
	census := map[string]digest.Digest{}
	return census, engineOf(s).db.View(func(txn *badger.Txn) error {
		it := txn.NewIterator(badger.IteratorOptions{})
		defer it.Close()
		var row []byte
		for it.Rewind(); it.Valid(); it.Next() {
			k := it.Item().Key()
			if part, counts := censusPart(k); counts {
				before := census[part]
				row = binary.BigEndian.AppendUint64(append(row[:0], before[:]...), it.Item().Version())
				row = append(row, k...)
				census[part] = digest.Of(row)
			}
		}
		return nil
	})
}

func censusPart(k []byte) (name string, counts bool) {
	switch t := table(k[0]); {
	case slices.Contains(housekeepingTables, t):
		return "", false
	case t == tBook || t == tSetting:
		name, _, _ := strings.Cut(string(k[1:]), "\x00")
		room, _, _ := strings.Cut(name, "/")
		return room, !slices.Contains(housekeepingNames, name) && !slices.Contains(housekeepingNames, room)
	case t == tEvent || t == tHead || t == tSubmission || t == tLog || t == tLogLeaf:
		return "dossiers", true
	case t == tReceipt || t == tReceiptTo:
		return "parcels received", true
	case t == tLook:
		return "who has looked at a dossier", true
	}
	return fmt.Sprintf("table %#02x", k[0]), true
}
