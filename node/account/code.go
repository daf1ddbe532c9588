package account

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/subtle"
	"encoding/binary"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/command"
	"motcua/node/account/session"
	"motcua/node/base/i18n"
	"motcua/node/mail"
	"motcua/replication/ratelimit"
)

// A code has eight digits. With these bounds and session.Limiter.Write, a guesser has some 60 tries a day at an
// office.
const (
	codeLife  = 15 * time.Minute
	codeTries = 5
	sendTime  = 20 * time.Second
)

// How many codes go out by SMS in a day, whatever they are for. Anybody can ask for one, and each is paid for. A
// family's telephone gets up to five for one request.
var (
	smsToOne = &ratelimit.Quota{Most: 15, Per: 24 * time.Hour}
	smsToAll = &ratelimit.Quota{Most: 1000, Per: 24 * time.Hour}
)

// Why a code was not sent or not taken.
var (
	ErrNotSent   = errors.New("the code could not be sent")
	ErrManyCodes = errors.New("too many codes were sent there")
	ErrWrongCode = errors.New("the code is not right")
	ErrOldCode   = errors.New("the code has ended, or was tried too often")
)

// Carrier opens the way to telephones or mailboxes.
type Carrier interface {
	Open(context.Context, mail.Channel) (mail.Line, error)
}

// Codes sends codes to telephones and mailboxes: to confirm one, and to set a lost password. A code goes at once or
// not at all, also at night, and is never stored.
type Codes struct {
	proofs  *Proofs
	carrier Carrier
	limiter *session.Limiter
	sent    sendings
	daily   *ratelimit.Limiter
	last    *lastCodes
}

// sendings is a [session.Shelf]. As a field, that type would be compiled again in every importer.
type sendings interface {
	Put(*sending) (ticket string)
	Get(ticket string) (*sending, bool)
	Take(ticket string) (*sending, bool)
}

// sending is the codes of one request. A family's telephone gets one for each account.
type sending struct {
	purpose string // the key of its words
	about   string // what the message names in the place of the account
	way     directory.Way
	codes   map[string]directory.Account
	tries   atomic.Int32
	last    *lastCode // of a code that opens a dossier
}

const (
	toConfirm = "code.to_confirm"
	toRecover = "code.to_recover"
)

// ground keeps what anybody can ask for apart from the desk's quota.
func (s *sending) ground() directory.Ground {
	if s.purpose == toRecover {
		return directory.ForCode
	}
	return directory.ForContacts
}

// NewCodes makes the codes of an office. Without a carrier none is sent.
func NewCodes(pf *Proofs, c Carrier, l *session.Limiter) *Codes {
	return &Codes{
		proofs: pf, carrier: c, limiter: l, sent: session.NewShelf[*sending](pf.Accounts.Now, codeLife),
		daily: &ratelimit.Limiter{}, last: &lastCodes{byTo: map[string]*lastCode{}},
	}
}

func channelOf(w directory.Way) mail.Channel {
	if w == directory.ByPhone {
		return mail.SMS
	}
	return mail.Email
}

// Reaches tells whether a code can go to an account's telephone or mailbox.
func Reaches(a directory.Account, w directory.Way) bool {
	to, _ := a.Contact(w)
	return channelOf(w).Reachable(to)
}

// AskToConfirm sends a code to somebody's own contact. The ticket names the request.
func (cd *Codes) AskToConfirm(
	ctx context.Context, l i18n.Lang, a directory.Account, w directory.Way,
) (ticket string, _ error) {
	if !Reaches(a, w) {
		return "", ErrNotSent
	}
	to, _ := a.Contact(w) // an account can name one telephone after another
	if cd.limiter.Write(toConfirm+string(w)+string(a.ID)) > 0 || cd.limiter.Write(toConfirm+to) > 0 {
		return "", ErrManyCodes
	}
	return cd.send(ctx, l, &sending{purpose: toConfirm, way: w}, a)
}

// AskToRecover sends a code to the confirmed contact of each account that a name means. Its answer is the same where
// there is none.
func (cd *Codes) AskToRecover(
	ctx context.Context, l i18n.Lang, name string, w directory.Way,
) (ticket string, _ error) {
	// The directory finds only so many accounts for an office. Strangers must leave some to the desk.
	if cd.limiter.Write(string(w)+cmp.Or(directory.Alias(name), name)) > 0 || cd.limiter.Spend("find") > 0 {
		return "", ErrManyCodes
	}
	all, err := cd.proofs.find(ctx, name)
	if err != nil {
		return "", err
	}
	all = slices.DeleteFunc(all, func(a directory.Account) bool {
		_, confirmed := a.Contact(w)
		return !confirmed || a.Disabled || cd.limiter.Write(toRecover+string(w)+string(a.ID)) > 0
	})
	return cd.send(ctx, l, &sending{purpose: toRecover, way: w}, all...)
}

func (cd *Codes) send(ctx context.Context, l i18n.Lang, s *sending, all ...directory.Account) (string, error) {
	if cd.carrier == nil {
		return "", ErrNotSent
	}
	if cd.limiter.Spend(s.purpose+string(s.way)) > 0 || s.way == directory.ByPhone && cd.officeIsAtCap() {
		return "", ErrManyCodes
	}
	ctx, cancel := context.WithTimeout(ctx, sendTime)
	defer cancel()
	line, err := cd.carrier.Open(ctx, channelOf(s.way))
	if err != nil {
		return "", cd.notSent(err)
	}
	defer line.Close()
	s.codes = map[string]directory.Account{}
	for _, a := range all {
		a = cd.proofs.WithContacts(ctx, a, s.ground())
		to, _ := a.Contact(s.way)
		if to == "" {
			return "", ErrNotSent
		}
		if s.way == directory.ByPhone && !cd.countSMS(to) {
			if s.purpose == toRecover { // the answer must not tell that there is an account
				continue
			}
			return "", ErrManyCodes
		}
		code := newCode()
		if err := line.Send(ctx, to, cd.message(l, s, code, a)); err != nil {
			return "", cd.notSent(err)
		}
		s.codes[code] = a
	}
	return cd.sent.Put(s), nil
}

func (cd *Codes) officeIsAtCap() bool {
	ac := cd.proofs.Accounts
	return cd.daily.Used(ac.Now(), smsToAll.Of(string(ac.Today()))) >= smsToAll.Most
}

// countSMS counts a code to a telephone, if one more may go today.
func (cd *Codes) countSMS(to string) bool {
	ac := cd.proofs.Accounts
	day := string(ac.Today())
	allowed := cd.daily.Allow(ac.Now(), smsToOne.Of(day+to), smsToAll.Of(day))
	if allowed && cd.officeIsAtCap() {
		ac.Log.Warn("the office sends no more codes by SMS today", "sent", smsToAll.Most)
	}
	return allowed
}

func (cd *Codes) notSent(err error) error {
	cd.proofs.Accounts.Log.Warn("code not sent", "err", err)
	return ErrNotSent
}

func newCode() string {
	var b [8]byte
	rand.Read(b[:])
	return fmt.Sprintf("%08d", binary.BigEndian.Uint64(b[:])%1e8)
}

// message names the account by the end of its number, which is enough within a family.
func (cd *Codes) message(l i18n.Lang, s *sending, code string, a directory.Account) mail.Notice {
	ac, whose := cd.proofs.Accounts, cmp.Or(a.Identity, a.Login)
	return mail.Notice{
		Event: digest.Of([]byte(rand.Text())), At: ac.Now(), Lang: l,
		Office: ac.Ref(string(ac.Code), ac.Today()).Name.In(string(l)),
		Words:  mail.Worded(l, "code.subject", s.purpose, code, cmp.Or(s.about, whose[len(whose)-3:])),
	}
}

// use does something for the account whose code was typed. The code stays good if that fails.
func (cd *Codes) use(ticket, purpose, typed string, do func(directory.Account, directory.Way, string) error) error {
	s, ok := cd.sent.Get(ticket)
	if !ok || s.purpose != purpose || s.tries.Add(1) > codeTries {
		return ErrOldCode
	}
	for code, a := range s.codes {
		if subtle.ConstantTimeCompare([]byte(code), []byte(directory.NormalCode(typed))) != 1 {
			continue
		}
		to, _ := a.Contact(s.way)
		if err := do(a, s.way, to); err != nil {
			s.tries.Add(-1)
			return err
		}
		cd.sent.Take(ticket)
		return nil
	}
	return ErrWrongCode
}

// SentTo lists the accounts whose codes were sent under a ticket.
func (cd *Codes) SentTo(ticket string) (ids []directory.AccountID) {
	if s, ok := cd.sent.Get(ticket); ok {
		for _, a := range s.codes {
			ids = append(ids, a.ID)
		}
	}
	return ids
}

// Confirm takes the code of AskToConfirm.
func (cd *Codes) Confirm(ctx context.Context, a directory.Account, ticket, code string) error {
	return cd.use(ticket, toConfirm, code, func(asked directory.Account, w directory.Way, to string) error {
		if now, _ := a.Contact(w); asked.ID != a.ID || to != now {
			return ErrOldCode
		}
		return cd.proofs.change(ctx, a, &command.ChangeAccess{ID: a.ID, Confirm: to})
	})
}

// Recover takes the code of AskToRecover, and sets the password. A code ends with the sessions of its account.
func (cd *Codes) Recover(ctx context.Context, ticket, code, password string) (a directory.Account, err error) {
	err = cd.use(ticket, toRecover, code, func(asked directory.Account, w directory.Way, to string) error {
		if now, err := cd.proofs.Current(ctx, asked.ID); err != nil || now.Since > asked.Since {
			return cmp.Or(err, ErrOldCode)
		}
		if a, err = cd.proofs.Recover(ctx, asked.ID, w, to, password); directory.CodeOf(err) == directory.Denied {
			return ErrOldCode // the contact was changed meanwhile
		}
		return err
	})
	return a, err
}
