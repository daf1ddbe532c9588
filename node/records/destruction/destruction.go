// Package destruction is records disposal: an office lists what has reached the end of its retention, two people
// approve the list, and a job destroys it after a wait.
//
// # What it promises
//
//   - Nothing is destroyed but what is on a list that two different people have approved, one of them a signatory.
//   - A list waits for [Wait] after its second approval. Until it is carried out, it can be called off, and single
//     dossiers can be taken out of it. Nothing is ever added to it.
//   - The commit that destroys a record checks its term and its holds again: see [Reason].
//   - The holds of all offices count. A record waits while an open office that had a part in it has not told its
//     holds since the list was approved.
//   - Nothing is destroyed while the clock is in doubt. After data were lost, which may have held a call-off or an
//     order, a list must be approved again.
//   - A list that was carried out ends with a signed certificate: see [motcua/node/records/destruction/certificate].
//
// Package erasure removes the dossiers, here and elsewhere. Each book deletes its own records, by a [store.Walk].
package destruction

import (
	"context"
	"slices"
	"sync"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/document/signedqr"
	"motcua/node/records/destruction/erasure"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/store/retention"
)

// Service is the disposal of one office's records. It is safe for concurrent use. A wrong input is refused with
// [motcua/node/dossier/form.Problems].
type Service struct {
	*env.Env
	Ledger *ledger.Ledger
	Rights *account.Rights
	Eraser *erasure.Eraser
	Asker  *peer.Asker
	// Offices are those that may have a complaint or a hold: all that are open and have a node.
	Offices func() []directory.OfficeCode
	// Books has further walks, beside those that the tables declare.
	Books map[retention.Book][]store.Walk
	// IsClerk tells whether somebody is a records clerk.
	IsClerk func(directory.Account) bool
	// Archived tells whether a dossier was handed to the archive.
	Archived func(*store.Tx, digest.Digest) (bool, error)
	// Compare finds out whether the office's data are an old copy of themselves, and notes it as a loss.
	Compare func(context.Context) error
	// KeyFile has the province's keys, by which anybody checks a certificate.
	KeyFile func() (signedqr.KeyFile, error)

	changing sync.Mutex // held while a list is changed, and while a part of one is destroyed
	surveys  surveyCache
	heard    time.Time // when the job last asked other offices
}

// Stamp says who did something, and when. Keys are append only.
type Stamp struct {
	Account directory.AccountID `cbor:"1,keyasint"`
	Name    string              `cbor:"2,keyasint"`
	At      int64               `cbor:"3,keyasint"` // Unix milliseconds; 0 for not yet
}

// Time is At as a time.
func (s Stamp) Time() time.Time { return env.Millis(s.At) }

func (s *Service) stamp(a directory.Account) Stamp { return Stamp{a.ID, a.Name, s.Now().UnixMilli()} }

// MayKeep tells whether somebody sees the lists, proposes them, calls them off and enters orders: a records clerk, a
// signatory or an admin.
func (s *Service) MayKeep(a directory.Account) bool { return s.Leads(a) || s.IsClerk(a) }

// Leads tells whether somebody approves lists and lifts orders: a signatory or an admin.
func (s *Service) Leads(a directory.Account) bool {
	return a.Kind == directory.Staff && s.Rights.Leads(a)
}

func (s *Service) signs(a directory.Account) bool {
	return slices.Contains(s.Roles(a), directory.Signatory)
}

const op = "records"

func require(may bool) error {
	if may {
		return nil
	}
	return directory.Errorf(op, directory.Denied, "this is for the records clerk, or for who leads the office")
}

func (s *Service) schedule() retention.Schedule { return retention.On(s.Catalogue, s.Today()) }

// change commits an act of a person. An act that keeps records needs no sure clock; the others ask for one first.
func (s *Service) change(ctx context.Context, fn func(*store.Tx) error) error {
	s.changing.Lock()
	defer s.changing.Unlock()
	defer s.surveys.forget()
	return s.Store.Update(ctx, fn)
}

func yearOf(ms int64) int { return time.UnixMilli(ms).In(directory.Zone).Year() }
