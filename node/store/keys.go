package store

import (
	"encoding/binary"
	"strings"

	"motcua/crypto/digest"
)

// table is the first byte of every key. Append only; a number is never used again.
type table byte

// The tables. "‖" joins; numbers are 8 bytes big-endian; text ends with a zero byte when something follows it; a
// "late" number is stored as its complement, so that a forward scan meets the newest first.
const (
	tEvent      table = 0x01 // chain ‖ seq → record: the chains, own and copied
	tHead       table = 0x02 // chain → Head
	tFork       table = 0x03 // chain ‖ seq ‖ event id → record: evidence beside the event in tEvent
	tRow        table = 0x04 // chain → Row
	tRowBucket  table = 0x05 // bucket ‖ due ‖ chain: index
	tRowCode    table = 0x06 // code → chain: codes and submission codes, never given twice
	tRowAccount table = 0x07 // account ‖ late updated ‖ chain: index
	tRowNewest  table = 0x08 // late updated ‖ chain: index
	tRowTerm    table = 0x09 // term ‖ late updated ‖ chain: index
	tSubmission table = 0x0a // id → record
	tRequest    table = 0x0b // child chain → bytes of a request not yet taken in hand
	tLook       table = 0x0c // chain ‖ late at ‖ account → overview.Look
	tRowAlias   table = 0x0d // submission code ‖ chain: of further chains than that in tRowCode
	// office ‖ at ‖ chain: index of money taken and given back; number of a receipt ‖ office ‖ chain: index of payments
	tMoney        table = 0x0e
	tMoneyReceipt table = 0x0f

	tParcel     table = 0x10 // parcel id → record of the manifest
	tOutgoing   table = 0x11 // parcel id → Outgoing
	tWaiting    table = 0x12 // to ‖ created ‖ parcel id: index
	tSettlement table = 0x13 // parcel id → record of the receipt we were given
	tReceipt    table = 0x14 // parcel id → record of the receipt we gave
	tReceiptTo  table = 0x15 // name ‖ late at ‖ parcel id: index
	tTrack      table = 0x16 // code → trackRow
	tTrackWaits table = 0x17 // code: index
	tNotice     table = 0x18 // chain ‖ event ‖ channel → Notice
	// One byte channel, one byte: 1 ‖ when, of those that wait, or 2 ‖ late when, of those that failed; each ‖ chain ‖
	// event: index.
	tNoticeList  table = 0x19
	tDraft       table = 0x20 // draft id → Draft
	tDraftOwner  table = 0x21 // account ‖ late updated ‖ draft id: index
	tOnce        table = 0x22 // token → answer
	tCounter     table = 0x23 // office ‖ day → the last number given
	tAccount     table = 0x24 // account id → accountRow
	tLogin       table = 0x25 // login → account id
	tAccountWait table = 0x26 // account id: index of provisional accounts
	tBlob        table = 0x27 // blob ‖ owner: who needs a sealed file
	tSetting     table = 0x28 // name → bytes
	tLog         table = 0x29 // → logState; size → the logState of that time
	tLogLeaf     table = 0x2a // number → logLeaf
	tSeen        table = 0x2b // size of the log → record of a directory.Seen
	tRecall      table = 0x2e // reference of a result ‖ office → Recall
	tKeyUse      table = 0x2f // late at ‖ late place in the log → record of a signing.Use
	tRowFigure   table = 0x30 // figure ‖ chain: index
	tTicket      table = 0x38 // day ‖ name of the ticket → the queue's ticket
	tRating      table = 0x39 // chain → Rating
	tRatingAt    table = 0x3a // at ‖ chain: index
	tDamage      table = 0x3b // kind, one byte ‖ key → damageRow
	tDraftPart   table = 0x3c // draft id ‖ number → bytes: a part of a long draft
	tFiller      table = 0x3d // gives a value to a commit that has none: see badgerfiles.Mark
	tStanding    table = 0x40 // → standing
	tAgain       table = 0x41 // chain: its row of release 0.1 is moved, and not yet renewed
	// generation ‖ table ‖ …: derived rows after those of release 0.1. Their tables are tRow, tRowTerm (term ‖
	// late updated ‖ chain ‖ about), tRowFigure and the two that follow.
	tDerived  table = 0x42
	tRowPlace table = 0x43 // list ‖ kind of work ‖ order ‖ chain: index
	tRowCount table = 0x44 // list ‖ kind of work → how many; "~word" ‖ word → in how many names

	tErasures table = 0x45 // → erasures
	tMigrated table = 0x46 // → how many steps of the migration are done

	tBook table = 0x50 // book ‖ name → a value: see Book
)

// The tables of printed sheets.
const (
	tPrint       table = 0x58 // name → bytes, written once
	tPrintSeries table = 0x59 // office ‖ kind ‖ year → the last number given
	tPrintNumber table = 0x5a // event id → the number of its letter
)

// The tables of the feed.
const (
	tFeed      table = 0x70 // number → FeedEntry
	tFeedState table = 0x71 // → feedState
	tFeedRun   table = 0x72 // run → the last number that it gave
	tWebhook   table = 0x73 // id of a program's key → Webhook
)

// key builds a key of a table.
type key []byte

func (t table) key() key               { return key{byte(t)} }
func (k key) id(d digest.Digest) key   { return append(k, d[:]...) }
func (k key) text(s string) key        { return append(append(k, clean(s)...), 0) }
func (k key) number(n uint64) key      { return binary.BigEndian.AppendUint64(k, n) }
func (k key) time(t int64) key         { return k.number(earlyFirst(t)) }
func (k key) late(t int64) key         { return k.number(lateFirst(t)) }
func (t table) of(d digest.Digest) key { return t.key().id(d) }
func (t table) named(s string) key     { return t.key().text(s) }

// clean makes text safe inside a key: the zero byte ends it, so it may not contain one. 0xff is in no text.
func clean(s string) string { return strings.ReplaceAll(s, "\x00", "\xff") }

// tail returns the digest that ends a key.
func tail(k []byte) digest.Digest {
	var d digest.Digest
	copy(d[:], k[max(0, len(k)-digest.Size):])
	return d
}

// end returns the first key after every key with the prefix.
func end(prefix []byte) []byte {
	e := append([]byte(nil), prefix...)
	for i := len(e) - 1; i >= 0; i-- {
		if e[i]++; e[i] != 0 {
			return e[:i+1]
		}
	}
	return nil
}

// earlyFirst and lateFirst turn a time, also a negative one, into a number that sorts as they say.
func earlyFirst(t int64) uint64 { return uint64(t) ^ 1<<63 }
func lateFirst(t int64) uint64  { return ^earlyFirst(t) }

// timeIn and lateIn read from the start of b what key.time and key.late have appended.
func timeIn(b []byte) int64 { return int64(binary.BigEndian.Uint64(b) ^ 1<<63) }
func lateIn(b []byte) int64 { return ^timeIn(b) }
