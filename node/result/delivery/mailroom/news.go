package mailroom

import (
	"cmp"
	"context"
	"fmt"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
)

// News is what the carrier says of an item.
type News struct {
	Number  string      // the tracking number, "" if it is not told
	Outcome action.Kind // a [State.Kind], Mailed for an item that is sent again, or 0 for none
	Address string      // of one that is sent again, "" for the same
}

// kindOf is the event that records news, 0 if it changes nothing.
func (i *Item) kindOf(news News) action.Kind {
	last := i.State.Mail.Last
	switch outcome := cmp.Or(news.Outcome, last); {
	case outcome == action.StillMailed && last == action.Mailed, outcome == last:
	default:
		return outcome
	}

	switch {
	case news.Number == "":
		return 0
	case news.Outcome == 0 && i.Place().Failed():
		return action.Mailed // another number sends it again
	}
	return last
}

// Follow records news that an officer has typed, and brings the item up to date. Any outcome takes the place of the
// one before.
func (s Service) Follow(ctx context.Context, actor directory.Account, i *Item, news News, token string) error {
	known := i.State.Mail
	if err := s.recordNews(ctx, actor, i, news, token); err != nil || i.State.Mail.Last == known.Last {
		return err
	}
	return s.remember(ctx, i, Heard{At: s.Now().UnixMilli(), SentAgain: i.State.Mail.SentAt != known.SentAt})
}

// Take records a change of a carrier's file, and brings its item up to date. It tells whether anything has changed:
// a token that was used before changes nothing.
func (s Service) Take(ctx context.Context, actor directory.Account, c *Change, token string) (changed bool, _ error) {
	i := c.Item
	known, from := i.State.Mail, i.Place()
	for _, news := range c.before {
		if err := s.recordNews(ctx, actor, i, news, token); err != nil {
			return false, err
		}
	}
	if err := s.recordNews(ctx, actor, i, News{Number: c.Number, Outcome: c.To.Kind()}, token); err != nil {
		return false, err
	}

	changed = i.State.Mail != known || from == UnderWay && c.To == Returning
	if !changed || c.To == from && len(c.before) == 0 {
		return changed, nil
	}

	// A crash here leaves the time of the news before. The next file is then compared with that.
	at := s.Now()
	if told := c.last().At; !told.IsZero() && told.Before(at) {
		at = told
	}
	sentAgain := len(c.before) > 0 && c.To == UnderWay
	return true, s.remember(ctx, i, Heard{At: at.UnixMilli(), Returning: c.To == Returning, SentAgain: sentAgain})
}

func (s Service) recordNews(ctx context.Context, actor directory.Account, i *Item, news News, token string) error {
	again := news.Outcome == action.Mailed && i.Place().Failed()
	if news.Number == i.State.Mail.Item && !again {
		news.Number = ""
	}
	if news.Number != "" && !isNumber(news.Number) {
		return refusal("post.bad_number")
	}

	kind := i.kindOf(news)
	if kind == 0 {
		return nil
	}
	if kind != action.Mailed || news.Address == i.Recipient().Address {
		news.Address = ""
	}

	chain := i.Row.Chain
	decide := func(b *ledger.Batch, by dossier.Act) (dossier.Event, error) {
		last := b.State.Mail.Last
		if last == 0 || kind == action.Mailed && last == action.Delivered {
			return dossier.Event{}, refusal("post.gone")
		}
		if kind != action.Mailed || last == action.Mailed {
			return dossier.Record(kind, b.State, b.Plan, by, news.Number)
		}

		if err := ledger.CheckReturn(s.Ledger, chain); err != nil {
			return dossier.Event{}, err
		}
		return dossier.SendAgain(b.State, b.Plan, by, news.Number, news.Address)
	}

	err := s.Perform(ctx, actor, kind, chain, tokenFor(token, kind, chain, news.Number), decide)
	if err == nil {
		_, i.State, err = s.Ledger.ChainHere(chain)
	}
	return err
}

func (s Service) remember(ctx context.Context, i *Item, h Heard) error {
	i.Heard = h
	err := lifecycle.Put(ctx, s.Store, heard, i.Row.Chain.String(), h)
	if err != nil {
		return fmt.Errorf("remember the news of %s: %w", i.Row.Code, err)
	}
	return nil
}

// heardOf reads what was remembered of an item. Without that, an outcome counts from the dossier's last event.
func (s Service) heardOf(chain digest.Digest, state *dossier.State) (h Heard, err error) {
	found := false
	err = s.Store.View(func(t *store.Tx) error {
		h, found, err = heard.Get(t, chain.String())
		return err
	})

	if !found && state.Mail.Last != action.Mailed {
		h.At = state.At
	}
	return h, err
}
