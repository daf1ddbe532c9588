package notify

import (
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/crypto/limit"
	"motcua/node/dossier"
	"motcua/node/internal/casework/status"
	"motcua/node/ledger"
	"motcua/node/notice"
	"motcua/node/store"
)

// Filed are the notices that give an applicant the submission code. The portal sends them, so they come even while the
// office in charge is out of reach.
func (nt *Notifier) Filed(id digest.Digest, s dossier.Submission) []store.Notice {
	return nt.NoticesTo(contactOf(dossier.State{Submission: s}), id, id, s.At, notice.Filed)
}

// SendsCodes tells whether this office has a way to bring somebody a code.
func (nt *Notifier) SendsCodes(who dossier.Applicant) bool {
	return nt.Carrier != nil &&
		slices.ContainsFunc(notice.Channels(), func(c notice.Channel) bool { return nt.reaches(who, c, notice.Filed) })
}

func (nt *Notifier) reaches(who dossier.Applicant, c notice.Channel, news notice.News) bool {
	phoneAlone := c == notice.SMS && !(nt.Carrier.Takes(notice.Email, news) && notice.Email.Reachable(who.Email))
	return c.Reachable(addressOf(who, c)) && (nt.Carrier.Takes(c, news) || phoneAlone && nt.Carrier.TakesAll())
}

// writtenCode is written for [notice.Filed].
func (nt *Notifier) writtenCode(
	n store.Notice, now time.Time,
) (msg notice.Notice, to string, state store.NoticeState, err error) {
	var s dossier.State
	var row store.Row
	err = nt.Store.View(func(t *store.Tx) (err error) {
		if row, err = t.Rows().Get(n.Chain); err == nil {
			s.Submission, err = ledger.SubmissionOf(t, n.Chain)
		}
		return err
	})
	state = store.NoticeWaits
	if ledger.RowSummary(&row).Phase != status.Submitted {
		state = store.NoticeOvertaken
	}
	return nt.message(n, s, now), addressOf(contactOf(s), notice.Channel(n.Channel)), state, err
}

// How many codes go out in a day. Anybody can file under any address, and each SMS is paid for.
var (
	codesToOne = &limit.Quota{Most: 10, Per: 24 * time.Hour}
	codesToAll = &limit.Quota{Most: 2000, Per: 24 * time.Hour} // addresses
)

// allowCode counts a code to an address, if one more may go today.
func (nt *Notifier) allowCode(to string) bool {
	now, day := nt.Now(), string(nt.Today())
	one := codesToOne.Of(day + to)
	if nt.codes.Used(now, one) > 0 {
		return nt.codes.Allow(now, one)
	}
	return nt.codes.Allow(now, one, codesToAll.Of(day))
}
