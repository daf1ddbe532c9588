package state

import (
	"crypto/hmac"
	"crypto/sha256"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/verdict"
)

// undone counts what owners have undone of an office. It has no quota, so the first one is unusual.
const undone directory.Ground = "undone"

// maxSwept bounds the expired rows of one table that a change deletes.
const maxSwept = 100

func quotaKey(on directory.Date, office directory.OfficeCode, g directory.Ground) string {
	return fmt.Sprintf("quota/%s/%s/%s", on, office, g)
}

func dayBefore(at time.Time) directory.Date { return directory.DateOf(at.Add(-24 * time.Hour)) }

// checkQuota refuses one request too many.
func (t *transition) checkQuota(office directory.OfficeCode, g directory.Ground) error {
	used, _, err := get[int](t, quotaKey(t.today(), office, g))
	if err == nil && used >= g.Quota() {
		return verdict.QuotaUsed.Refuse(office, string(g))
	}
	return err
}

// count counts a request, and deletes what has expired of earlier ones.
func (t *transition) count(office directory.OfficeCode, g directory.Ground) error {
	key := quotaKey(t.today(), office, g)
	used, _, err := get[int](t, key)
	if err != nil {
		return err
	}

	now := time.UnixMilli(t.at)
	return errors.Join(
		put(t, key, used+1),
		t.deleteBefore("quota/", string(dayBefore(now))),
		t.deleteBefore("declared/", string(dayBefore(now))),
		t.deleteBefore("notice/", noticeTime(now.Add(-directory.RecoveryWait).Unix())),
	)
}

func (t *transition) deleteBefore(prefix, first string) error {
	var keys []string
	err := t.Scan(prefix, func(key string, _ []byte) error {
		if key >= prefix+first || len(keys) == maxSwept {
			return errEnough
		}
		keys = append(keys, key)
		return nil
	})
	for _, key := range keys {
		t.Delete(key)
	}
	return ignore(err, errEnough)
}

// Unusual lists, by office, the grounds of which it has used over half the quota today or yesterday.
func Unusual(r Reader, now time.Time) (map[directory.OfficeCode][]string, error) {
	out := map[directory.OfficeCode][]string{}
	err := r.Scan("quota/", func(key string, b []byte) error {
		parts := strings.Split(key, "/")
		day, office, ground := directory.Date(parts[1]), directory.OfficeCode(parts[2]), parts[3]
		used, err := decodeRow[int](key, b)
		isUnusual := day >= dayBefore(now) && 2*used > directory.Ground(ground).Quota()
		if isUnusual && !slices.Contains(out[office], ground) {
			out[office] = append(out[office], ground)
		}
		return err
	})
	return out, err
}

// keyedSum is an HMAC under the servers' secret.
func keyedSum(r Reader, label string, parts ...any) ([]byte, error) {
	secret, err := Secret(r)
	mac := hmac.New(sha256.New, secret)
	mac.Write(fmt.Appendln([]byte(label+"\n"), parts...))
	return mac.Sum(nil), err
}

func declaredOn(r Reader, on directory.Date, c command.Declare) (key string, found bool, err error) {
	sum, err := keyedSum(r, "motcua/declared/v1", c.Office, c.Ground, c.Person)
	if err != nil {
		return "", false, err
	}
	key = fmt.Sprintf("declared/%s/%x", on, sum[:16])
	found, err = has(r, key)
	return key, found, err
}

// Declared tells whether a request was counted on the day of the tables or the one before, and the accounts are those
// of its person.
func Declared(r Reader, c command.Declare, accounts []directory.AccountID) (bool, error) {
	at, errTime := Time(r)
	_, today, errToday := declaredOn(r, directory.DateOf(time.UnixMilli(at)), c)
	_, yesterday, errYesterday := declaredOn(r, dayBefore(time.UnixMilli(at)), c)
	holder, _, errHolder := AccountByIdentity(r, c.Person)
	namesOthers := slices.ContainsFunc(accounts, func(id directory.AccountID) bool { return !holder.Is(id) })
	return (today || yesterday) && !namesOthers, errors.Join(errTime, errToday, errYesterday, errHolder)
}

// declare answers with the account whose contacts the office may then read, if any.
func (t accessTable) declare(c *command.Declare) (any, error) {
	s := t.accounts().sheet(directory.Actor{Office: c.Office})
	a, err := s.personOf(c)
	if err != nil {
		return nil, err
	}
	var out Amended
	if a.ID != "" && (c.Ground.ReadsContacts() || c.Ground == directory.ForData) {
		out.IDs = append(out.IDs, a.ID)
	}

	key, counted, err := declaredOn(t, t.today(), *c)
	if err != nil || counted {
		return out, err
	}
	if err := t.checkQuota(c.Office, c.Ground); err != nil {
		return nil, err
	}

	switch {
	case c.Ground.ReadsContacts():
		s.note(s.of[a.ID], directory.Change{Act: directory.ActContactsRead})
		_, err = s.finish()
	case c.Ground != directory.ForList: // a list stands in the access log of each dossier
		err = t.queueNotice(c.Office, c.Ground, a, "")
	}
	if err != nil {
		return nil, err
	}
	return out, errors.Join(put(t, key, true), t.count(c.Office, c.Ground))
}

// personOf is the zero account for a number that has none.
func (s *sheet) personOf(c *command.Declare) (a directory.Account, err error) {
	if !c.Ground.ReadsContacts() {
		a, _, err = AccountByIdentity(s, c.Person)
		return a, err
	}
	d, err := s.account(directory.AccountID(c.Person))
	if err != nil {
		return a, err
	}
	if d.now.Kind == directory.Staff {
		return a, verdict.NoAccount.Refuse()
	}
	return d.now, nil
}

// onWord makes a change within an office's quota, and has the owner of an account told.
func (t *transition) onWord(
	office directory.OfficeCode, g directory.Ground, owner directory.Account, change func() error,
) error {
	if !t.strict {
		return change()
	}
	if err := t.checkQuota(office, g); err != nil {
		return err
	}
	if err := change(); err != nil {
		return err
	}
	return errors.Join(t.count(office, g), t.queueNotice(office, g, owner, ""))
}
