package ledger

import (
	"errors"
	"fmt"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/message"
	"motcua/replication"
)

// Change is everything that one action writes, in one transaction.
type Change struct {
	Token, Answer string // a repeat of the action gets the Answer; "" where nothing repeats it
	Chain         digest.Digest
	Expect        digest.Digest // the head of the chain, as the action has read it
	Events        []dossier.Signed
	State         *dossier.State // behind Events, where it is at hand; it saves folding the chain again
	Sends         []Outgoing
	Tracks        []directory.Track
	Notices       []store.Notice
	Files         []dossier.Attachment  // to be kept for the chain
	Extra         func(*store.Tx) error // writes more: see [Change.Also]
	Reports       bool                  // Extra queues a track
	Outcome       replication.Outcome   // of the receipt, where it is another than delivered
	TakenAt       int64                 // the time of the receipt, Unix seconds, where a clock starts with it
	Asker         *Held                 // as in Held, after this change

	besides []Change // of other chains, which Extra writes
	lister  *Ledger  // see [Ledger.Lists]
}

// Lists has a change list its chain behind its events, as [Ledger.Relist] does.
func (l *Ledger) Lists(c *Change) { c.lister = l }

// knownState is the state behind the last event, false if the change does not have it.
func (c Change) knownState() (dossier.State, bool) {
	if c.State == nil || c.State.Length != c.Events[len(c.Events)-1].Event.Seq+1 {
		return dossier.State{}, false
	}
	return *c.State, true
}

// Write stores all of a change. It fails if it has events and the head of the chain is not Expect.
func (c Change) Write(t *store.Tx) error {
	if err := c.writeChain(t); err != nil {
		return err
	}
	if err := c.writeOutbox(t); err != nil {
		return fmt.Errorf("queue what follows from chain %s: %w", c.Chain.Short(), err)
	}

	for _, file := range c.Files {
		if err := t.HoldBlob(file.Blob, OwnerOf(c.Chain)); err != nil {
			return fmt.Errorf("keep file %s: %w", file.Blob.Short(), err)
		}
	}
	if c.Extra != nil {
		if err := c.Extra(t); err != nil {
			return err
		}
	}

	if c.readsBeyondChain() {
		if err := c.lister.relist(t, c.Chain, acting); err != nil {
			return err
		}
	}

	if c.Token == "" {
		return nil
	}
	return t.SetOnce(c.Token, c.Answer)
}

// readsBeyondChain tells whether the listing also follows from other chains or the books, which Extra may write.
func (c Change) readsBeyondChain() bool {
	if c.lister == nil {
		return false
	}
	s, known := c.knownState()
	return !known || s.Served || s.IsChild || len(s.Children) > 0
}

// writeChain appends the events, and brings the desk's lists up to them, so that Extra finds the row.
func (c Change) writeChain(t *store.Tx) error {
	if len(c.Events) > 0 {
		if err := t.Append(c.Chain, c.Expect, c.Events); err != nil {
			return err
		}
	}

	if c.lister != nil {
		if err := c.lister.relist(t, c.Chain, acting); err != nil {
			return err
		}
	}
	for _, signed := range c.Events {
		if err := followNews(t, signed.Event); err != nil {
			return err
		}
	}
	return followMessages(t, c.Events)
}

// writeOutbox queues what others are told: transfers for offices, tracks for the directory, notices for applicants.
func (c Change) writeOutbox(t *store.Tx) error {
	for _, send := range c.Sends {
		put := t.Parcels().PutOutgoing
		if send.Kind == message.KindEnded {
			put = t.Parcels().PutLast
		}
		if err := put(send.Parcel, send.About, send.Kind.String()); err != nil {
			return err
		}
		if err := t.Set(SentName(send.Kind, send.Key), id(send.Parcel)); err != nil {
			return err
		}
	}

	for _, track := range c.Tracks {
		if err := t.Tracks().Queue(track); err != nil {
			return err
		}
	}
	for _, notice := range c.Notices {
		if err := t.Notices().Put(notice); err != nil {
			return err
		}
	}
	return nil
}

// Outgoing is a packed parcel on its way into the outbox.
type Outgoing struct {
	Parcel replication.Parcel
	About  digest.Digest
	Kind   message.Kind
	Key    digest.Digest // what the parcel is looked up by later; About, unless set
}

func id(p replication.Parcel) []byte {
	d := p.ID()
	return d[:]
}

// SentName names the last parcel of a kind about something.
func SentName(k message.Kind, key digest.Digest) string {
	return sentPrefix + k.String() + "/" + key.String()
}

// LastSent is the state of the last parcel of a kind about something, false if none was sent.
func LastSent(t *store.Tx, k message.Kind, key digest.Digest) (store.Outgoing, bool, error) {
	id, ok, err := t.Get(SentName(k, key))
	if err != nil || !ok || len(id) != digest.Size {
		return store.Outgoing{}, false, err
	}
	out, err := t.Parcels().Outgoing(digest.Digest(id))
	return out, err == nil, UnlessNotFound(err)
}

// Acknowledged tells whether the recipient of a parcel has acknowledged it.
func Acknowledged(out store.Outgoing) bool {
	return out.Outcome != 0 && out.Outcome != replication.Refused
}

// ActToken joins the name of an act and the token of its form to the Token of a Change; "" for no token.
func ActToken(act, token string) string {
	if token == "" {
		return ""
	}
	return act + "/" + token
}

// AnswerTo returns the answer to a token that was used before.
func (l *Ledger) AnswerTo(token string) (answer string, ok bool, err error) {
	if token == "" {
		return "", false, nil
	}
	err = l.Store.View(func(t *store.Tx) error { answer, ok, err = t.Once(token); return err })
	return answer, ok, err
}

// OnlyOnce does an action, unless its token was used before. Then it returns the answer that was given then, also
// where another request used the token while this action was being decided.
func (l *Ledger) OnlyOnce(token string, action func() (string, error)) (string, error) {
	if earlier, used, err := l.AnswerTo(token); err != nil || used {
		return earlier, err
	}

	answer, err := action()
	if err == nil {
		return answer, nil
	}
	if errors.Is(err, store.ErrUnsure) { // a stored answer would be this action's own, which may not last
		return "", err
	}

	if earlier, used, readErr := l.AnswerTo(token); readErr == nil && used {
		return earlier, nil
	}
	return "", err
}
