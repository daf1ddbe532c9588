// Package state is the directory's state machine: its tables and the one function that changes them. It is pure: it
// uses only the key-value store that it is given, and no clock or randomness. So all servers that apply the same log
// have the same tables, byte for byte.
//
// # Applying
//
// [Apply] takes one entry of the log, and hands its command to one of the types in transition.go. A refused change is
// an answer ([Result.Failure]), not an error. An error means that this server must stop: a later version wrote the
// entry, or the disk fails.
//
// [command.Check] checks the form of a command before it is proposed. This package checks the rules that read tables,
// and refuses with a code of package verdict. The tables hold that code; the message is made for each answer. Below
// [command.LevelCodes], an older server may store the message itself and check the form in Apply. All servers then do
// the same, word for word.
//
// # Exactly once
//
// The tables remember each answer under its request's id. A repeated request gets the same answer and has no effect.
// An answer is forgotten when it is both [Window] entries and [KeptFor] old. Its age is measured by the time in the
// tables, so all servers forget alike. Beyond [MaxAnswers], the oldest is forgotten sooner. An answer given at the
// first upgrade level counts for [Window] entries only, even if its row is still there.
//
// # Keys
//
//	meta/genesis  meta/secret      the province's beginning; what the servers alone know
//	meta/time                      time of the last change
//	meta/public                    place in the log of the last change to a public table
//	meta/cut, meta/complete        newest edition cut; newest with a majority of signatures
//	meta/members  meta/level       place in the log of the last change to the servers; the upgrade level
//	meta/standing meta/succession  the members that sign; the succession that waits for signatures
//	member/NAME  reason/NAME       the directory's servers; why one leaves
//	departed/KEY                   keys of servers that may not come back
//	succession/EPOCH               how the members came to be
//	level/ID  office/CODE  field/ID  calendar  procedure/CODE/VERSION
//	calendars/VERSION              calendars once in force
//	node/OFFICE                    the node in use
//	revoked/OFFICE/KEY             keys once in use
//	tls/ID                         not written any more
//	token/HASH                     enrolment tokens
//	account/ID  login/LOGIN  staff/OFFICE/ID
//	identity/NUMBER  twin/NUMBER/ID  citizens and businesses; accounts of one number from before there was the rule
//	retired/LOGIN  reset/ID        logins given up; codes to set a password with
//	desk-resets/OFFICE/DATE        reset codes that an office issued to citizens on a day
//	contact/VALUE  meta/contacts   who has a telephone number or e-mail address; how far accounts of before are entered
//	recoveries/OFFICE              how many lost passwords it has set on one day
//	quota/DATE/OFFICE/GROUND       how many requests rested on its word
//	declared/DATE/SUM              such a request, by a keyed hash
//	notice/TIME/INDEX/ID  undo/ID  what an owner is still to be told; the account before a recovery
//	history/ID/VERSION             what was changed
//	erased/TIME/ID  erasures/OFFICE  accounts of which only a tombstone stays; how many it has erased on one day
//	meta/accounts  thread/ID/VERSION  below all versions since a recovery; the version before the first of them
//	meta/factors  meta/identities  the security policy; how far accounts of before are entered by number
//	track/CODE  alias/CODE  mine/ACCOUNT/CODE
//	places/ACCOUNT/OFFICE[/PLACE]  what an office has put on an applicant's list
//	destroyed/CODE                 codes that get no track again
//	deposited/OFFICE/ID  depositor/OFFICE  the encrypted deposits of an office, their sum and size
//	destruction/NUMBER  destruction-of/ID  meta/destructions  certificates of destruction, their numbers, how many
//	edition/SLOT/head  edition/SLOT/sign/MEMBER
//	bulk/edition/SLOT/PIECE        bodies, in a ring of slots; means nothing without its head
//	delta/SLOT                     what an edition has changed, in a ring; its bytes are at bulk/delta/SLOT/PIECE
//	request/ID  recent/SLOT        answers remembered; of the first upgrade level, where each is in a ring
//	meta/answers  answer/NUMBER    which answers are remembered in turn, and which request each is of
//	meta/publication               number of the newest publication
//	publication/NUMBER             who published, on which decision
//	publication-of/ID              number of the publication of an id
//	part/NUMBER/PART               keys of the rows that a part has changed
//	publishing                     the publication under way, during which no edition is cut
//	withdrawn/CODE/VERSION         withdrawals of procedures
//	annex/NAME[@DATE]              documents of the catalogue as a whole
//	retirements/CODE  meta/retired  the rows of a code that have left the editions; the last day on which any did
//	retired-list/CODE  bulk/retired/DIGEST  what editions say of them; such a row, or the earlier part of a list
//	file/DIGEST  meta/files        the size of a catalogue file, and of all; its bytes are at bulk/file/DIGEST/PIECE
//	reform/DATE  meta/reforms      the plan of a day; what is still to follow from plans
//	carried/ID                     the roles that plans have given an account
//	open/OFFICE                    how many dossiers are in progress there, by procedure
//	sought/OFFICE                  the words that were sought there in vain
//	figures/OFFICE                 what it has received and settled in the last months
//	proposal/ID  proposed/ID/PART  what stewards have proposed; its commands, while they wait
//	appointment/OFFICE/ID          the latest proposal to make an account a signatory
//	machine/KEY  operation/TIME/INDEX  stewards' own machines; what they did without a second person
//	operation/TIME/SERVER              what was typed on a server
//	deposit/DIGEST                 secrets that settings refer to, the authority's key, who has a portal's name
//	mandate/CODE  mandates/NUMBER  mandates; the codes of those given by or to an identity number
//	pointing/OFFICE  pointer/OFFICE/TAG  the name of its secret; the persons of whom it holds dossiers
//
// The table is append-only. Each value is the wire encoding of one type.
package state

import (
	"fmt"

	"motcua/crypto/cbor"
	"motcua/directory"
)

// Reader reads tables as of one place in the log. An error means that the disk fails.
type Reader interface {
	// Get returns the value of a key, nil if there is none.
	Get(key string) ([]byte, error)
	// Scan calls f with the keys of a prefix in order, until f fails.
	Scan(prefix string, f func(key string, value []byte) error) error
}

// Store is tables that are being changed: what was set is seen by later reads.
type Store interface {
	Reader
	Set(key string, value []byte)
	Delete(key string)
}

// BulkPrefix begins the keys whose values mean nothing until a row elsewhere says so. A store may write them ahead of
// the rest of the entry, so that a large edition does not have to fit one transaction.
const BulkPrefix = "bulk/"

// Result is the answer to a request.
type Result struct {
	Index   uint64           `cbor:"1,keyasint"` // place in the log where it was decided
	Failure *directory.Error `cbor:"2,keyasint,omitempty"`
	Value   []byte           `cbor:"3,keyasint,omitempty"` // wire encoding of the command's own answer
}

// Err returns the failure as an error.
func (r Result) Err() error {
	if r.Failure == nil {
		return nil
	}
	return r.Failure
}

// has tells whether there is a row.
func has(r Reader, key string) (bool, error) {
	b, err := r.Get(key)
	return b != nil, err
}

func get[T any](r Reader, key string) (v T, ok bool, err error) {
	b, err := r.Get(key)
	if err != nil || b == nil {
		return v, false, err
	}
	if err := cbor.UnmarshalKept(b, &v); err != nil {
		return v, false, fmt.Errorf("row %s: %w", key, err)
	}
	return v, true, nil
}

// getOrZero returns a row, or the zero value if there is none.
func getOrZero[T any](r Reader, key string) (T, error) {
	v, _, err := get[T](r, key)
	return v, err
}

func put(s Store, key string, v any) error {
	b, err := cbor.Marshal(v)
	if err != nil {
		return fmt.Errorf("row %s: %w", key, err)
	}
	s.Set(key, b)
	return nil
}

func list[T any](r Reader, prefix string) ([]T, error) {
	var out []T
	err := r.Scan(prefix, func(key string, b []byte) error {
		var v T
		if err := cbor.UnmarshalKept(b, &v); err != nil {
			return fmt.Errorf("row %s: %w", key, err)
		}
		out = append(out, v)
		return nil
	})
	return out, err
}

func decodeRow[T any](key string, b []byte) (v T, err error) {
	if err := cbor.UnmarshalKept(b, &v); err != nil {
		return v, fmt.Errorf("row %s: %w", key, err)
	}
	return v, nil
}
