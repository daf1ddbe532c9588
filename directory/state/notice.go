package state

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"motcua/directory"
	"motcua/directory/command"
)

// The directory sends no messages. The first offices by code take turns to send its notices, never the one that a
// notice is about. They are few, because they see the contacts.
const (
	maxSenders  = 3
	turnSeconds = 10 * 60
	maxNotices  = 200 // in one answer
)

func noticeTime(seconds int64) string { return fmt.Sprintf("%012d", seconds) }

// queueNotice does nothing for an account without contacts.
func (t *transition) queueNotice(by directory.OfficeCode, g directory.Ground, a directory.Account, code string) error {
	to := slices.DeleteFunc([]string{a.Phone, a.Email}, func(s string) bool { return s == "" })
	if len(to) == 0 {
		return nil
	}
	id := fmt.Sprintf("%s/%d/%s", noticeTime(t.seconds()), t.index, a.ID)
	return put(t, "notice/"+id, directory.OwnerNotice{ID: id, At: t.seconds(), Office: by, Ground: g, To: to, Code: code})
}

// deleteNotices deletes the unsent notices of accounts, and so their contacts. Only the owner's erasure does that: a
// desk could hide what it has done.
func (t *transition) deleteNotices(ids []directory.AccountID) error {
	all, err := list[directory.OwnerNotice](t, "notice/")
	for _, n := range all {
		if slices.ContainsFunc(ids, func(id directory.AccountID) bool { return strings.HasSuffix(n.ID, "/"+string(id)) }) {
			t.Delete("notice/" + n.ID)
		}
	}
	return err
}

// firstOffices are the senders, and one that stands in for any of them.
func firstOffices(r Reader) (out []directory.OfficeCode, _ error) {
	err := r.Scan("node/", func(key string, b []byte) error {
		if len(out) > maxSenders {
			return errEnough
		}
		n, err := decodeRow[directory.Node](key, b)
		if n.Revoked == 0 {
			out = append(out, n.Office)
		}
		return err
	})
	return out, ignore(err, errEnough)
}

func sendersOf(n directory.OwnerNotice, first []directory.OfficeCode) []directory.OfficeCode {
	others := slices.DeleteFunc(slices.Clone(first), func(o directory.OfficeCode) bool { return o == n.Office })
	return others[:min(len(others), maxSenders)]
}

// NoticesFor lists the notices that it is an office's turn to send, the newest first.
func NoticesFor(r Reader, office directory.OfficeCode, now time.Time) (out []directory.OwnerNotice, _ error) {
	first, err := firstOffices(r)
	if err != nil || !slices.Contains(first, office) {
		return nil, err
	}

	all, err := list[directory.OwnerNotice](r, "notice/")
	for _, n := range slices.Backward(all) {
		senders := sendersOf(n, first)
		turn := int(max(0, now.Unix()-n.At) / turnSeconds)
		if len(senders) > 0 && senders[turn%len(senders)] == office {
			out = append(out, n)
		}
	}
	return out[:min(len(out), maxNotices)], err
}

// noticeSent ignores an office that is none of the notice's senders.
func (t accessTable) noticeSent(c *command.NoticeSent) error {
	n, found, err := get[directory.OwnerNotice](t, "notice/"+c.ID)
	if err != nil || !found {
		return err
	}
	first, err := firstOffices(t)
	if slices.Contains(sendersOf(n, first), c.Office) {
		t.Delete("notice/" + c.ID)
	}
	return err
}
