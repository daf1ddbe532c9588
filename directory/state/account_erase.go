package state

import (
	"errors"
	"fmt"

	"motcua/directory"
	"motcua/directory/command"
	"motcua/directory/verdict"
)

// eraseAccount answers with the account, then with those that had become part of it. All are tombstones.
func (t accountTable) eraseAccount(c *command.EraseAccount) (any, error) {
	s, d, r, err := t.about(c.ID, c.By)
	if err != nil {
		return nil, err
	}
	by, err := s.actor(c.By)
	atDesk := !by.MustChange && by.Has(c.By.Actor.Office, directory.DeskOfficer, t.today())
	if err == nil && (d.now.Kind == directory.Staff || !r.own && !atDesk) {
		err = verdict.EraseDenied.Refuse()
	}
	if err != nil {
		return nil, err
	}
	if t.runs(d.now.Proofs.AccessWait) {
		return nil, verdict.AccountWaits.Refuse()
	}
	if r.own {
		out, err := t.eraseWithFormer(d.now, c.By.Actor)
		if err != nil {
			return nil, err
		}
		return out, t.deleteNotices(out.IDs)
	}

	var out Amended
	err = t.onWord(c.By.Actor.Office, directory.ForClosing, d.now, func() (err error) {
		out, err = t.eraseWithFormer(d.now, c.By.Actor)
		return err
	})
	return out, err
}

// eraseWithFormer erases an account and those that have become part of it, and ends its mandates.
func (t accountTable) eraseWithFormer(a directory.Account, by directory.Actor) (Amended, error) {
	if err := t.countErasure(by.Office); err != nil {
		return Amended{}, err
	}
	out := Amended{IDs: append([]directory.AccountID{a.ID}, a.Former...)}
	errs := []error{t.endMandatesOf(a)}
	for _, id := range out.IDs {
		errs = append(errs, t.erase(id, by))
	}
	return out, errors.Join(errs...)
}

// countErasure bounds the harm that one office's node can do in a day: an erasure cannot be undone.
func (t accountTable) countErasure(office directory.OfficeCode) error {
	key := "erasures/" + string(office)
	done, _, err := get[recoveries](t, key)
	if done.On != t.today() {
		done = recoveries{On: t.today()}
	}
	if done.Count++; err == nil && done.Count > directory.MaxErasures {
		err = verdict.TooManyErasures.Refuse(office, directory.MaxErasures)
	}
	if err != nil {
		return err
	}
	return put(t, key, done)
}

// erase puts a tombstone in the place of an account, and deletes every row that has its login or number in the key.
func (t accountTable) erase(id directory.AccountID, by directory.Actor) error {
	a, _, err := AccountByID(t, id)
	keys, errKeys := t.keysOf(a)
	for _, key := range keys {
		t.Delete(key)
	}
	gone := a.Tombstone(t.seconds(), by)
	return errors.Join(err, errKeys, put(t, "account/"+string(id), gone), t.writeContacts(a, gone),
		put(t, erasedKey(t.seconds())+string(id), id))
}

// keysOf are the rows that go with an account. A login or number that is another's by now stays.
func (t accountTable) keysOf(a directory.Account) (keys []string, err error) {
	keys = []string{resetKey(a.ID), undoKey(a.ID), "twin/" + a.Identity + "/" + string(a.ID)}
	logins := []string{a.Login}
	err = t.Scan("history/"+string(a.ID)+"/", func(key string, b []byte) error {
		lines, err := decodeRow[[]directory.Change](key, b)
		for _, l := range lines {
			if l.Act == directory.ActRenamed {
				logins = append(logins, l.Was)
			}
		}
		keys = append(keys, key)
		return err
	})
	indexes := []string{identityKey(a.Identity)}
	for _, login := range logins {
		indexes = append(indexes, "login/"+login)
		r, _, errRetired := get[retired](t, "retired/"+login)
		if err = errors.Join(err, errRetired); r.Owner == a.ID {
			keys = append(keys, "retired/"+login)
		}
	}
	for _, key := range indexes {
		owner, _, errOwner := get[directory.AccountID](t, key)
		if err = errors.Join(err, errOwner); owner == a.ID || owner == "" {
			keys = append(keys, key)
		}
	}
	return keys, err
}

// endMandatesOf ends the mandates that name an account. If its number is proved, it ends all under that number.
func (t accountTable) endMandatesOf(a directory.Account) error {
	all, err := Mandates(t, a.Identity)
	for _, m := range all {
		if !m.Over(t.today()) && (a.Proved() || a.Is(m.Giver.Account) || a.Is(m.Agent.Account)) {
			m.Ended = directory.Deed{At: t.at}
			err = errors.Join(err, put(t, "mandate/"+m.Code, m))
		}
	}
	return err
}

func erasedKey(at int64) string { return fmt.Sprintf("erased/%012d/", at) }

// ErasedAfter returns the tombstones that come after one, the oldest first, at most directory.MaxErased. It is named
// by its time in Unix seconds and its id. An empty id stands before all of its second.
func ErasedAfter(r Reader, at int64, id directory.AccountID) (out []directory.Account, err error) {
	after := erasedKey(at) + string(id)
	err = r.Scan("erased/", func(key string, _ []byte) error {
		if key <= after {
			return nil
		}
		if len(out) == directory.MaxErased {
			return errEnough
		}
		a, _, err := AccountByID(r, directory.AccountID(key[len(erasedKey(0)):]))
		out = append(out, a.WithoutVerifier())
		return err
	})
	return out, ignore(err, errEnough)
}
