package account

import (
	"context"
	"errors"
	"maps"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"motcua/directory"
	"motcua/node/base/i18n"
	"motcua/replication/ratelimit"
)

const toOpen = "code.to_open"

// Anybody who knows a dossier's code and telephone number can ask for codes. Once no more may be sent, the last one
// holds instead, so its owner still gets in. It lasts a day, and takes only so many tries from everybody together.
const (
	lastCodeLife  = 24 * time.Hour
	lastCodeTries = 10_000
)

var openPace = &ratelimit.Backoff{Free: 4, First: time.Minute, Most: 2 * time.Hour, Ease: 2 * time.Hour}

// lastCode is the code that was last sent to a telephone or mailbox, to open a dossier.
type lastCode struct {
	code, to string
	until    time.Time
	tries    atomic.Int32
}

// lastCodes are by telephone or mailbox. The limits on sending bound their number.
type lastCodes struct {
	mu   sync.Mutex
	byTo map[string]*lastCode
}

func (lc *lastCodes) put(now time.Time, last *lastCode) {
	lc.mu.Lock()
	defer lc.mu.Unlock()
	maps.DeleteFunc(lc.byTo, func(_ string, c *lastCode) bool { return now.After(c.until) })
	lc.byTo[last.to] = last
}

func (lc *lastCodes) get(now time.Time, to string) (*lastCode, bool) {
	lc.mu.Lock()
	defer lc.mu.Unlock()
	last := lc.byTo[to]
	return last, last != nil && now.Before(last.until) && last.tries.Load() < lastCodeTries
}

// AskToOpen sends a code to somebody who has filed without an account: to the telephone, or else to the mailbox.
// Where too many were sent there, the ticket is for the last one.
func (cd *Codes) AskToOpen(
	ctx context.Context, l i18n.Lang, guest directory.Account, submission string,
) (ticket string, err error) {
	guest.Identity, guest.Login = "", submission // the message must not tell the end of the number

	err = ErrNotSent
	for _, w := range []directory.Way{directory.ByPhone, directory.ByEmail} {
		if !Reaches(guest, w) {
			continue
		}
		ticket, failed := cd.askToOpenBy(ctx, l, guest, w)
		if failed == nil {
			return ticket, nil
		}
		if errors.Is(failed, ErrManyCodes) {
			err = failed
		}
	}
	return "", err
}

func (cd *Codes) askToOpenBy(
	ctx context.Context, l i18n.Lang, guest directory.Account, w directory.Way,
) (ticket string, err error) {
	now := cd.proofs.Accounts.Now()
	to, _ := guest.Contact(w)
	s := &sending{purpose: toOpen, way: w, last: &lastCode{to: to, until: now.Add(lastCodeLife)}}

	err = ErrManyCodes
	if cd.daily.Allow(now, openPace.Of(to)) {
		if ticket, err = cd.send(ctx, l, s, guest); err != nil {
			cd.daily.Undo(now, openPace.Of(to))
		}
	}
	for code := range s.codes {
		s.last.code = code
		cd.last.put(now, s.last)
	}

	if last, holds := cd.last.get(now, to); holds && errors.Is(err, ErrManyCodes) {
		s.last, s.codes = last, map[string]directory.Account{last.code: guest}
		return cd.sent.Put(s), nil
	}
	return ticket, err
}

// Open takes the code of AskToOpen, with at least the last four characters of the guest's identity number. The owner
// of a mistyped telephone number does not know these.
func (cd *Codes) Open(guest directory.Account, ticket, code, last string) error {
	s, ok := cd.sent.Get(ticket)
	if !ok || s.last == nil || s.last.tries.Add(1) > lastCodeTries {
		return ErrOldCode
	}

	last = strings.ToUpper(strings.Join(strings.Fields(last), ""))
	if len(last) < 4 || !strings.HasSuffix(guest.Identity, last) {
		code = "" // it counts as a try
	}
	return cd.use(ticket, toOpen, code, func(directory.Account, directory.Way, string) error {
		s.last.tries.Store(lastCodeTries) // it works once, under whichever ticket
		cd.daily.Reset(openPace.Of(s.last.to))
		return nil
	})
}
