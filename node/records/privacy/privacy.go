// Package privacy serves data subject access requests: it finds what the offices of the province hold about one
// person, for that person (Law 91/2025/QH15).
//
// No central register says who holds what, so [Service.Survey] asks every office. It names those that did not answer.
// An office finds records by account, and by identity number together with the name. The number is sent only if the
// account has proved it, or a desk officer has seen the card. The office that is asked checks the former by the
// directory's voucher. Each office bounds for how many persons another may ask, and enters each look in the
// dossier's "who looked".
//
// Beside dossiers, it searches every table that declares how: see [motcua/node/store/lifecycle.Search].
// It does not search forms and papers: somebody who is only mentioned in another person's dossier is not found.
//
// A record with the person's number under another name is counted but not shown, because it may be somebody else's.
// At a desk, ratings and the text and codes of complaints are left out, because they may be about the clerk.
package privacy

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/account"
	"motcua/node/casework/customer"
	"motcua/node/casework/mandate"
	"motcua/node/casework/offer"
	"motcua/node/casework/query"
	"motcua/node/oversight/complaint"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/node/store/peer/vouched"
	"motcua/replication"
	"motcua/replication/ratelimit"
)

// Service asks the offices about a person, and answers their questions. It is safe for concurrent use.
type Service struct {
	*env.Env
	Asker    *peer.Asker
	Ledger   *ledger.Ledger
	Looks    *ledger.Looks
	Portal   *query.Portal
	Proofs   *account.Proofs
	Mandates *mandate.Register
	// Complaints and Outreach may be nil: their tables declare their own searches.
	Complaints *complaint.Register
	Outreach   *offer.Service
	// Offices are those with a node. With nil, only those are asked that the directory's tracks name.
	Offices func() []replication.Name

	limits    ratelimit.Limiter
	downloads atomic.Int32
}

// Subject says whose records are sought, and who asks. It travels: keys are append only.
type Subject struct {
	Accounts []directory.AccountID `cbor:"1,keyasint,omitempty"` // the person's own, then those merged into it
	Name     string                `cbor:"2,keyasint"`
	Identity string                `cbor:"3,keyasint,omitempty"` // only if it is proved
	SignedIn directory.OfficeCode  `cbor:"4,keyasint,omitempty"` // that signed the session, at a portal
	// Clerk has seen the person's card at a desk.
	Clerk     directory.AccountID `cbor:"5,keyasint,omitempty"`
	ClerkName string              `cbor:"6,keyasint,omitempty"`
	// These are always set, and never read. Without them, a node of release 0.7 answers less.
	AllTables   bool `cbor:"7,keyasint,omitempty"`
	WithGoesOn  bool `cbor:"614,keyasint,omitempty"`
	WithSummary bool `cbor:"616,keyasint,omitempty"`
	WithScope   bool `cbor:"617,keyasint,omitempty"`
}

// AtDesk tells whether a clerk asks.
func (s Subject) AtDesk() bool { return s.Clerk != "" }

// keys stand for the person in rate limits: the accounts, then the number.
func (s Subject) keys() []directory.AccountID {
	if s.Identity == "" && len(s.Accounts) > 0 {
		return s.Accounts
	}
	return append(slices.Clone(s.Accounts), directory.AccountID(ledger.SubjectTerm(s.Identity)))
}

func (s Subject) key() directory.AccountID { return s.keys()[0] }

// names tells whether a number and a name are the subject's. Anybody can mistype a number, so both must fit.
func (s Subject) names(identity, name string) bool {
	return s.Identity != "" && s.Identity == identity && customer.SameName(s.Name, name)
}

// Person is somebody who asks for their data. [Own] and [Service.AtDesk] make one.
type Person struct {
	Subject
	Account directory.Account // zero for none
	// AccountUnknown says that the directory did not answer whether the card has an account.
	AccountUnknown bool
}

// Own is a citizen who is signed in.
func Own(c env.Citizen) Person {
	p := Person{Accounts: query.AccountIDs(c), Name: c.Name, SignedIn: c.SignedInAt, Account: c.Account}
	if c.Proved() {
		p.Identity = c.Identity
	}
	return p
}

// Card is what an identity card says.
type Card struct{ Identity, Name string }

// Errand is why a clerk has entered a card. It is stored.
type Errand string

// The errands.
const (
	View     Errand = "view"
	Download Errand = "download"
	Close    Errand = "close"
)

// Visit records that a clerk has seen a card, and has asked in its holder's name.
type Visit struct {
	At        Moment              `cbor:"1,keyasint" json:"at"`
	Clerk     directory.AccountID `cbor:"2,keyasint" json:"-"`
	ClerkName string              `cbor:"3,keyasint" json:"clerk"`
	Errand    Errand              `cbor:"4,keyasint" json:"errand"`
	Identity  string              `cbor:"5,keyasint" json:"-"`
	Name      string              `cbor:"6,keyasint" json:"-"`
}

// Visits are this desk's, by the term of the number, time and errand.
const Visits = store.Book[Visit]("personal/visits")

// agedVisits is the [store.Walk] of the visits. They end with the log of who looked.
func agedVisits() store.Walk {
	return Visits.Walk(func(t *store.Tx, name string, v Visit) (store.Aged, error) {
		return store.Aged{At: int64(v.At), Delete: func() error { return Visits.Delete(t, name) }}, nil
	})
}

// The rate limits.
const (
	MaxDownloads = 10  // of one person in a day, at one office
	MaxErrands   = 100 // of one clerk in a day
	maxAtOnce    = 2   // downloads of one node
)

var (
	surveys   = &ratelimit.Rate{Burst: 20, Every: 3 * time.Minute}
	downloads = &ratelimit.Quota{Most: MaxDownloads, Per: 24 * time.Hour}
	errands   = &ratelimit.Quota{Most: MaxErrands, Per: 24 * time.Hour}
	questions = &ratelimit.Rate{Burst: 2000, Every: 50 * time.Millisecond} // of one office
)

// The refusals of a rate limit. Their code is Exhausted.
var (
	ErrTooOften     = directory.Errorf(op, directory.Exhausted, "asked too often: try again in some minutes")
	ErrTooManyToday = directory.Errorf(op, directory.Exhausted, "asked too often today: try again tomorrow")
	ErrBusy         = directory.Errorf(op, directory.Exhausted, "others are downloading: try again in some minutes")
)

const op = "personal data"

// Serves tells whether somebody may ask for a person at this office's desk.
func (s *Service) Serves(a directory.Account) bool {
	return slices.Contains(s.Roles(a), directory.DeskOfficer)
}

// AtDesk records that a desk officer has seen a card, and returns its holder. An account counts as theirs if it has
// the card's number and name.
func (s *Service) AtDesk(ctx context.Context, clerk directory.Account, card Card, errand Errand) (Person, error) {
	switch {
	case !s.Serves(clerk):
		return Person{}, directory.Errorf(op, directory.Denied, "only a desk officer may")
	case !IsPersonal(card.Identity) || card.Name == "" || len(card.Name) > directory.MaxAccountName:
		return Person{}, directory.Errorf(op, directory.Invalid, "give the number and the name on the card")
	case !s.limits.Allow(s.Now(), errands.Of(string(clerk.ID))):
		return Person{}, ErrTooManyToday
	}
	v := Visit{Moment(s.Now().UnixMilli()), clerk.ID, clerk.Name, errand, card.Identity, card.Name}
	name := fmt.Sprintf("%s/%015d/%s/%s", ledger.SubjectTerm(card.Identity), v.At, errand, clerk.ID)
	if err := s.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error { return Visits.Put(t, name, v) }); err != nil {
		return Person{}, err
	}
	p := Person{Name: card.Name, Identity: card.Identity, Clerk: clerk.ID, ClerkName: clerk.Name}
	if errand != Close {
		s.Proofs.Declare(ctx, directory.ForData, card.Identity)
	}
	a, err := s.Proofs.Holder(vouched.Naming(ctx, card.Name, card.Identity), card.Identity)
	if p.AccountUnknown = err != nil; err == nil && p.names(a.Identity, a.Name) {
		p.Account, p.Accounts = a.WithoutVerifier(), query.AccountIDs(env.Citizen{Account: a})
	}
	return p, nil
}

// IsPersonal tells whether a number is a person's: a personal number or a passport, and no tax code.
func IsPersonal(identity string) bool {
	return directory.ValidIdentity(identity) && directory.KindOf(identity) == directory.Citizen
}

// CloseAtDesk erases the account of a card that a desk officer has seen. It is NotFound where the card has none.
func (s *Service) CloseAtDesk(ctx context.Context, clerk directory.Account, card Card) error {
	p, err := s.AtDesk(ctx, clerk, card, Close)
	switch {
	case err != nil:
		return err
	case p.AccountUnknown:
		return env.NoAnswerFrom("the directory")
	case p.Account.ID == "":
		return directory.Errorf(op, directory.NotFound, "no account has the number and the name of this card")
	}
	return s.Proofs.Accounts.Erase(ctx, clerk, p.Account.ID)
}

// BeginDownload counts a download. Call end when it is over.
func (s *Service) BeginDownload(p Person) (end func(), err error) {
	end = func() { s.downloads.Add(-1) }
	switch {
	case s.downloads.Add(1) > maxAtOnce:
		err = ErrBusy
	case !s.limits.Allow(s.Now(), downloads.Of(string(p.key()))):
		err = ErrTooManyToday
	default:
		return end, nil
	}
	end()
	return nil, err
}

// record enters who asks in "who looked" of some dossiers.
func (s *Service) record(ctx context.Context, from string, who Subject, chains ...digest.Digest) error {
	a := directory.Account{ID: cmp.Or(who.Clerk, who.key()), Name: cmp.Or(who.ClerkName, who.Name)}
	origin := ledger.LookOrigin{Office: from, Purpose: ledger.LookRights, Role: string(directory.DeskOfficer)}
	if !who.AtDesk() {
		origin.Role, origin.SignedIn = string(directory.Citizen), cmp.Or(string(who.SignedIn), from)
	}
	return s.Looks.RecordList(ctx, a, origin, chains)
}

// Moment is a time in Unix milliseconds. JSON has it as RFC 3339, in the time zone of the province.
type Moment int64

// Time is the zero time for 0.
func (m Moment) Time() time.Time { return env.Millis(int64(m)) }

// MarshalJSON implements json.Marshaler.
func (m Moment) MarshalJSON() ([]byte, error) {
	return m.Time().In(directory.Zone).Truncate(time.Second).MarshalJSON()
}
