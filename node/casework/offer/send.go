package offer

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/node/base/i18n"
	"motcua/node/catalogue/contact"
	"motcua/node/dossier/eligibility"
	"motcua/node/mail"
	"motcua/node/store"
)

// MaxBatch bounds the offers of one order.
const MaxBatch = 200

// Send orders the offers of some cases, and returns the name of their batch. It passes over those that are not due, or
// that the way does not reach. The token is the identity of the order.
func (s *Service) Send(
	ctx context.Context, actor directory.Account, ids []string, way Way, token string,
) (batch string, _ error) {
	if len(ids) > MaxBatch || way != ByLetter && way != ByMessage {
		return "", directory.Errorf(op, directory.Invalid, "send at most %d at once, by letter or message", MaxBatch)
	}
	s.acting.Lock()
	defer s.acting.Unlock()
	_, all, err := s.Items(ctx, actor)
	if err = cmp.Or(err, s.Clock.Ready()); err != nil {
		return "", err
	}
	batch = s.fingerprint(string(actor.ID) + "/" + token)
	defer s.queued.Send()
	return batch, s.write(ctx, func(t *store.Tx) error {
		for _, it := range all {
			if !slices.Contains(ids, it.ID) || !s.MaySend(it, way) {
				continue
			}
			o := s.offerOf(it)
			o.Way, o.By, o.Batch, o.Day = way, actor.Name, batch, s.Today()
			if err := errors.Join(o.put(t), progress.Delete(t, o.Code)); err != nil {
				return err
			}
		}
		return nil
	})
}

// MaySend tells whether a case is due, and a way reaches its addressee.
func (s *Service) MaySend(it Item, way Way) bool {
	if it.State != Due || it.Paused || it.Rule.Action == eligibility.Task {
		return false
	}
	_, to := s.channel(it)
	return way == ByLetter || to != "" && !it.Progress.Failed
}

// channel chooses SMS before e-mail, which old people seldom read. The address is "" where neither is possible.
func (s *Service) channel(it Item) (_ mail.Channel, to string) {
	reaches := func(c mail.Channel, to string) bool {
		return s.Carrier != nil && s.Carrier.Takes(c, mail.Filed) && c.Reachable(to)
	}
	switch {
	case reaches(mail.SMS, it.To.Phone):
		return mail.SMS, it.To.Phone
	case reaches(mail.Email, it.To.Email):
		return mail.Email, it.To.Email
	}
	return 0, ""
}

// Link is the address at which an offer is answered, "" where it can be answered only at the counter.
func (s *Service) Link(it Item) string {
	if it.Number() == "" {
		return ""
	}
	return contact.PortalOf(s.Env, s.Portal).PageAt(s.Code, "/vi/offer/"+it.Offer.Code)
}

// messageDays is for how long a message is tried. Then the case is due again, for a letter.
const messageDays = 7

// deliver sends the messages that wait. Each is checked against the facts just before it goes.
func (s *Service) deliver(ctx context.Context, waiting []Item) error {
	lines := map[mail.Channel]mail.Line{}
	defer func() {
		for _, line := range lines {
			line.Close() // whatever it took it has answered
		}
	}()
	var shut error
	for _, was := range waiting {
		it, err := s.byCode(ctx, was.Offer.Code)
		if err != nil && !errors.Is(err, errNoCase) {
			return err
		}
		c, to := s.channel(it)
		switch {
		case !it.waitsToGo():
			continue
		case to == "" || s.Today() > it.Offer.Day.AddDays(messageDays):
			it.Progress.Failed = true
		case shut != nil || it.Progress.Refused == s.Today() || !s.Carrier.Rests(c, s.Now()).IsZero():
			continue
		default:
			if it.Progress, shut = s.tell(ctx, lines, c, to, it); shut != nil {
				continue
			}
		}
		// A crash before this commit: the same message goes out once more, with the same identity.
		if err := s.write(ctx, func(t *store.Tx) error { return progress.Put(t, it.Offer.Code, it.Progress) }); err != nil {
			return err
		}
	}
	return shut
}

func (it Item) waitsToGo() bool {
	return it.State == Asked && it.Offer.Way == ByMessage && it.Progress.Delivered == "" && !it.Paused
}

// tell sends one message. An error means that the way is closed for all.
func (s *Service) tell(
	ctx context.Context, lines map[mail.Channel]mail.Line, c mail.Channel, to string, it Item,
) (Progress, error) {
	p := it.Progress
	if lines[c] == nil {
		line, err := s.Carrier.Open(ctx, c)
		if err != nil {
			return p, err
		}
		lines[c] = line
	}
	err := lines[c].Send(ctx, to, s.message(it))
	if refusal, ok := errors.AsType[*mail.Refusal](err); ok {
		p.Failed, p.Refused = refusal.Final, s.Today()
		return p, nil
	}
	if err == nil {
		p.Delivered = s.Today()
	}
	return p, err
}

// maxSMS is the length of one message without accents.
const maxSMS = 160

// message names neither the person nor the service: the telephone may be somebody else's.
func (s *Service) message(it Item) mail.Notice {
	const l = i18n.VI
	name := s.Ref(string(s.Code), s.Today()).Name.VI
	short := strings.Replace(name, "Ủy ban nhân dân", "UBND", 1)
	words := mail.Worded(l, "offers.told_subject", "offers.told", short, it.Offer.Code)
	if link := s.Link(it); link != "" {
		if linked := l.T("offers.told_link", short, link); len(normalize.Plain(linked)) <= maxSMS {
			words.Text = linked
		}
	}
	return mail.Notice{Words: words, Event: digest.Of([]byte(it.Offer.Code)), At: s.Now(), Lang: l, Office: name}
}
