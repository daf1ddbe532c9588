package notify

import (
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/dossier/status"
	"motcua/node/mail"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/replication/ratelimit"
)

// Filed are the notices that give an applicant the submission code. The portal sends them, so they come even while the
// office in charge is out of reach.
func (nt *Notifier) Filed(id digest.Digest, s dossier.Submission) []store.Notice {
	return nt.NoticesTo(contactOf(dossier.State{Submission: s}), id, id, s.At, mail.Filed)
}

// SendsCodes tells whether this office has a way to bring somebody a code.
func (nt *Notifier) SendsCodes(who dossier.Applicant) bool {
	return nt.Carrier != nil &&
		slices.ContainsFunc(mail.Channels(), func(c mail.Channel) bool { return nt.reaches(who, c, mail.Filed) })
}

func (nt *Notifier) reaches(who dossier.Applicant, c mail.Channel, news mail.News) bool {
	phoneAlone := c == mail.SMS && !(nt.Carrier.Takes(mail.Email, news) && mail.Email.Reachable(who.Email))
	return c.Reachable(addressOf(who, c)) && (nt.Carrier.Takes(c, news) || phoneAlone && nt.Carrier.TakesAll())
}

// writtenCode is written for [mail.Filed].
func (nt *Notifier) writtenCode(
	n store.Notice, now time.Time,
) (msg mail.Notice, to string, state store.NoticeState, err error) {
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
	return nt.message(n, s, now), addressOf(contactOf(s), mail.Channel(n.Channel)), state, err
}

// How many codes go out in a day. Anybody can file under any address, and each SMS is paid for.
var (
	codesToOne = &ratelimit.Quota{Most: 10, Per: 24 * time.Hour}
	codesToAll = &ratelimit.Quota{Most: 2000, Per: 24 * time.Hour} // addresses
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
