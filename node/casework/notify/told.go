package notify

import (
	"cmp"
	"math"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/node/base/atom"
	"motcua/node/base/sorting"
	"motcua/node/dossier"
	"motcua/node/mail"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
)

// What became of notices, for officers and for who looks after the machine.

// ChannelState is how a channel to applicants is doing.
type ChannelState struct {
	Channel mail.Channel
	Waiting int       // notices
	Since   time.Time // the event of the oldest of them; zero for none
	Failed  int       // in the last thirty days
	Shut    string    // why nothing goes at present, "" where it does
}

// Channels tells of all channels, those too that are not set up.
func (nt *Notifier) Channels() (out []ChannelState, err error) {
	err = nt.Store.View(func(t *store.Tx) error {
		for _, c := range mail.Channels() {
			waits, err := t.Notices().Due(uint8(c), math.MaxInt64, math.MaxInt)
			if err != nil {
				return err
			}
			failed, err := t.Notices().Failed(uint8(c), nt.FailuresSince(), math.MaxInt)
			if err != nil {
				return err
			}
			v := ChannelState{Channel: c, Waiting: len(waits), Failed: len(failed)}
			if len(waits) > 0 { // the oldest may have been put off behind others
				v.Since = env.Millis(slices.MinFunc(waits, func(a, b store.Notice) int {
					return cmp.Compare(a.At, b.At)
				}).At)
			}
			if why := atom.Load(&nt.ways[c].shut); why != nil {
				v.Shut = *why
			}
			out = append(out, v)
		}
		return nil
	})
	return out, err
}

// FailuresSince is the time from which on a notice that has failed still matters, in Unix milliseconds.
func (nt *Notifier) FailuresSince() int64 { return nt.Now().Add(-noticeLife).UnixMilli() }

// ToldView is what an applicant was told, or was to be, as the desk sees it.
type ToldView struct {
	Channel mail.Channel
	News    mail.News
	State   store.NoticeState
	At      time.Time // when it was sent, or given up; of one that waits, when it happened
	To      string    // the address
	Code    string    // of the last refusal
	Heard   bool      // this news or later one has reached him by any channel
	ToAgent bool      // it went to somebody with a mandate
	Call    string    // after a failure, the phone number that has replaced the dossier's
}

// ToldOf lists what the applicant of a root chain was told from here, the newest first, without what was overtaken
// before it was sent.
func (nt *Notifier) ToldOf(t *store.Tx, chain digest.Digest, a dossier.Applicant) (out []ToldView, err error) {
	all, err := t.Notices().Of(chain, math.MaxInt)
	sorting.SortFunc(all, func(a, b store.Notice) int {
		return cmp.Or(cmp.Compare(b.At, a.At), cmp.Compare(a.Channel, b.Channel))
	})
	for _, n := range all {
		c := mail.Channel(n.Channel)
		v := ToldView{
			Channel: c, News: mail.News(n.News), State: n.State, At: env.Millis(n.When),
			To: cmp.Or(n.Refused, addressOf(a, c)), Code: n.Code, ToAgent: n.Place > 0,
		}
		if n.State == store.NoticeWaits {
			v.At = env.Millis(n.At)
		}
		v.Heard = slices.ContainsFunc(all, func(o store.Notice) bool {
			saysAsMuch := isReminder(n) || !isReminder(o) // a reminder leaves the request itself untold
			return o.State == store.NoticeSent && o.At >= n.At && saysAsMuch
		})
		if !v.Heard && (n.State == store.NoticeLate || n.State == store.NoticeRefused) {
			v.Call = changedPhone(t, chain)
		}
		undecided := v.ToAgent && n.State == store.NoticeWaits
		if n.State != store.NoticeOvertaken && !undecided {
			out = append(out, v)
		}
	}
	return out, err
}

// Urgent tells whether a notice is about something that its applicant has to do.
func Urgent(n store.Notice) bool {
	return slices.Contains(mail.DefaultSMS(), mail.News(n.News))
}

// Unheard tells whether the applicant still has to hear of the event that a notice is about. Then it returns the row
// of the dossier.
func (nt *Notifier) Unheard(t *store.Tx, n store.Notice) (row store.Row, unheard bool, err error) {
	all, err := t.Notices().Of(n.Chain, math.MaxInt)
	if err != nil || slices.ContainsFunc(all, func(v store.Notice) bool {
		return eventOf(v) == eventOf(n) && v.State == store.NoticeSent
	}) {
		return row, false, err
	}
	head, err := t.Head(n.Chain)
	if err == nil {
		row, err = t.Rows().Get(n.Chain)
	}
	if err != nil || head.ID == eventOf(n) { // nothing has happened since: the chain need not be read
		return row, err == nil, err
	}
	chain, s, err := ledger.ReadChain(t, n.Chain)
	if err != nil {
		return row, false, err
	}
	pl, _ := nt.Routes.PlanOf(s)
	return row, !overtaken(chain, pl, n), nil
}
