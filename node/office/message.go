package office

import (
	"context"
	"fmt"
	"strings"
	"time"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/casework/attribution"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
)

const (
	messageLife   = 90 * 24 * time.Hour // so long a recipient that was restored can ask for a message again
	lostWait      = 60 * 24 * time.Hour // so long a message waits for a dossier that may be lost
	sweptMessages = 100                 // in one commit
)

// Send adds a message for an office to a change: it leaves if the change is committed, and arrives however long the
// line is cut. A message to this office itself takes effect in that very commit.
func (ps *Post) Send(
	ctx context.Context, c *ledger.Change, to, topic string, body any, files ...dossier.Attachment,
) error {
	var recipient ledger.Recipient
	if wrapped, ok := body.(ledger.Addressed); ok {
		recipient, body = wrapped.Recipient, wrapped.Body
		to = ps.heirOf(to, recipient, ps.Routes.AddresseeOf)
	}
	raw, err := cbor.Marshal(body)
	if err != nil {
		return fmt.Errorf("send %s: %w", topic, err)
	}
	m := ledger.SentMessage{
		To: ps.Routes.Addressee(to), At: ps.Now().UnixMilli(), Files: files,
		Message: message.Message{Topic: topic, Body: raw},
	}
	if m.To == string(ps.Code) {
		effect, err := ps.Arrivals.takeMessage(ctx, m.To, m.Message)
		if err == nil {
			c.Beside(effect)
		}
		return err
	}
	out, err := ps.Pack(ctx, m.To, m.ID(), message.KindMessage, m.Message, files)
	if err == nil {
		c.Sends = append(c.Sends, out)
		c.Also(func(t *store.Tx) error { return m.KeepFor(t, recipient) })
	}
	return err
}

// heirOf is whom to write to in the place of an office. OfRoot finds who answers for a dossier.
func (ps *Post) heirOf(office string, r ledger.Recipient, ofRoot func(chain, root dossier.State) string) string {
	if !ps.Routes.IsGone(office) {
		return office
	}
	_, root, err := ps.Ledger.ChainHere(r.Root)
	switch {
	case err != nil: // the message is about no dossier, or this office has no copy of it
		return ps.Routes.Addressee(office)
	case r.OfPart:
		return ps.Routes.Addressee(ps.Routes.AddresseeOfPart(office, root))
	}
	return ofRoot(root, root)
}

// messageTo is whom a waiting message is for by now.
func (ps *Post) messageTo(ctx context.Context, w store.Waiting) string {
	var recipient ledger.Recipient
	err := ps.Store.View(func(t *store.Tx) (err error) {
		if _, err = ledger.MessageOf(t, w.About); err == nil {
			recipient, err = ledger.RecipientOf(t, w.About)
		}
		return err
	})
	to := ps.heirOf(string(w.To), recipient, func(chain, root dossier.State) string {
		return ps.answersNow(ctx, chain, root)
	})
	if err != nil || to == string(ps.Code) {
		return string(w.To)
	}
	return to
}

func (ar *Arrivals) takeMessage(ctx context.Context, from string, m message.Message) (ledger.Change, error) {
	read := ar.Topics[m.Topic]
	if read == nil {
		read = ar.added.Reader(m.Topic)
	}
	if read == nil {
		return ledger.Change{}, fmt.Errorf("message about %.40q: %w", m.Topic, cbor.ErrNewer)
	}
	return read(ctx, from, m.Body)
}

// refuseIfLost ends the wait of a message whose dossier has not come back after a loss of data. Any other error stays
// as it is. Sent is in Unix seconds.
func (ar *Arrivals) refuseIfLost(why error, sent int64) error {
	if directory.CodeOf(why) != directory.NotFound || ar.Now().Sub(time.Unix(sent, 0)) < lostWait {
		return why
	}
	return ar.Store.View(func(t *store.Tx) error {
		loss, err := ledger.LastLoss(t)
		switch {
		case err != nil:
			return err
		case loss == 0 || ar.Now().Sub(env.Millis(loss)) < lostWait:
			return why
		}
		return message.Refuse("this office has lost the dossier", nil)
	})
}

func (ps *Post) messageAnew(ctx context.Context, w store.Waiting) (ledger.Outgoing, error) {
	m, err := lifecycle.View(ps.Store, func(t *store.Tx) (ledger.SentMessage, error) {
		return ledger.MessageOf(t, w.About)
	})
	if err != nil {
		return ledger.Outgoing{}, env.AsNotFound("send again", err)
	}
	return ps.Pack(ctx, ps.nowTo(ctx, w), w.About, message.KindMessage, m.Message, m.Files)
}

// sweepMessages forgets the copies of old messages that have arrived, except those that statistics rest on.
func (ps *Post) sweepMessages(ctx context.Context) error {
	for start := ""; ; {
		old, err := ps.oldMessages(start)
		if err != nil || len(old) == 0 {
			return err
		}
		err = ps.Store.Update(ctx, func(t *store.Tx) error {
			for _, m := range old {
				if err := m.Forget(t); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}

		last := old[len(old)-1]
		start = ledger.MessagePlace(last.To, last.At)
	}
}

// oldMessages returns the next copies to forget, from a [ledger.MessagePlace] on.
func (ps *Post) oldMessages(start string) (old []ledger.SentMessage, err error) {
	before := ps.Now().Add(-messageLife).UnixMilli()
	err = ps.Store.View(func(t *store.Tx) error {
		return ledger.EachMessage(t, "", start, func(place string, id digest.Digest) (bool, error) {
			if to, _, _ := strings.Cut(place, "/"); place >= ledger.MessagePlace(to, before) {
				return true, nil
			}
			if out, sent, err := ledger.LastSent(t, message.KindMessage, id); err != nil || sent && out.Waits() {
				return true, ledger.UnlessDamaged(err) // the copy stays: its parcel may have to be packed again
			}

			m, err := ledger.MessageOf(t, id)
			if err != nil {
				return false, err
			}
			if needed, err := attribution.NeedsCopy(t, m); err != nil || needed {
				return true, ledger.UnlessDamaged(err)
			}

			old = append(old, m)
			return len(old) < sweptMessages, nil
		})
	})
	return old, err
}
