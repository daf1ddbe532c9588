package ledger

import (
	"errors"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/content"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/replication"
)

// Change is everything one act writes, in one transaction.
type Change struct {
	Token, Answer string // of the act; "" for an act that cannot be repeated
	Chain         digest.Digest
	Expect        digest.Digest // head of the chain
	Events        []dossier.Signed
	State         *dossier.State // behind Events, where it is at hand; it saves folding the chain again
	Rows          []store.Row
	Sends         []Outgoing
	Tracks        []directory.Track
	Notices       []store.Notice
	Files         []dossier.Attachment // to be kept for the chain
	Extra         func(*store.Tx) error
	Reports       bool                // Extra queues a track
	Outcome       replication.Outcome // of the receipt, where it is another than delivered
	TakenAt       int64               // the time of the receipt, Unix seconds, where a clock starts with it
	Asker         *Held               // as in Held, after this change

	besides []Change // of other chains, which Extra writes
}

// knownState is the state behind the last event, false if the change does not have it.
func (c Change) knownState() (dossier.State, bool) {
	if c.State == nil || c.State.Length != c.Events[len(c.Events)-1].Event.Seq+1 {
		return dossier.State{}, false
	}
	return *c.State, true
}

// Write stores all of a change. It fails if it has events and the head of the chain is not Expect.
func (c Change) Write(t *store.Tx) error {
	if len(c.Events) > 0 {
		if err := t.Append(c.Chain, c.Expect, c.Events); err != nil {
			return err
		}
	}
	for _, r := range c.Rows {
		if err := t.Rows().Put(r); err != nil {
			return err
		}
	}
	for _, e := range c.Events {
		if err := followNews(t, e.Event); err != nil {
			return err
		}
	}
	if err := followMessages(t, c.Events); err != nil {
		return err
	}
	for _, s := range c.Sends {
		put := t.Parcels().PutOutgoing
		if s.Kind == content.KindEnded {
			put = t.Parcels().PutLast
		}
		if err := put(s.Parcel, s.About, s.Kind.String()); err != nil {
			return err
		}
		if err := t.Set(SentName(s.Kind, s.Key), id(s.Parcel)); err != nil {
			return err
		}
	}
	for _, tr := range c.Tracks {
		if err := t.Tracks().Queue(tr); err != nil {
			return err
		}
	}
	for _, n := range c.Notices {
		if err := t.Notices().Put(n); err != nil {
			return err
		}
	}
	for _, a := range c.Files {
		if err := t.HoldBlob(a.Blob, OwnerOf(c.Chain)); err != nil {
			return err
		}
	}
	if c.Extra != nil {
		if err := c.Extra(t); err != nil {
			return err
		}
	}
	if c.Token == "" {
		return nil
	}
	return t.SetOnce(c.Token, c.Answer)
}

// Outgoing is a packed parcel on its way into the outbox.
type Outgoing struct {
	Parcel replication.Parcel
	About  digest.Digest
	Kind   content.Kind
	Key    digest.Digest // what the parcel is looked up by later; About, unless set
}

func id(p replication.Parcel) []byte {
	d := p.ID()
	return d[:]
}

// SentName names the last parcel of a kind about something.
func SentName(k content.Kind, key digest.Digest) string {
	return sentPrefix + k.String() + "/" + key.String()
}

// LastSent is the state of the last parcel of a kind about something, false if none was sent.
func LastSent(t *store.Tx, k content.Kind, key digest.Digest) (store.Outgoing, bool, error) {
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

// OnlyOnce does an act, unless its token was used before: then the answer is the one given then, also when that
// happened while this act was being decided.
func (l *Ledger) OnlyOnce(token string, act func() (string, error)) (string, error) {
	if old, ok, err := l.AnswerTo(token); err != nil || ok {
		return old, err
	}
	out, err := act()
	if err == nil {
		return out, nil
	}
	if errors.Is(err, store.ErrUnsure) { // a stored answer would be this act's own, which may not last
		return "", err
	}
	if old, ok, e := l.AnswerTo(token); e == nil && ok {
		return old, nil
	}
	return "", err
}
