package ledger

import (
	"context"
	"fmt"

	"motcua/crypto/cbor"
	"motcua/crypto/digest"
	"motcua/node/dossier"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/node/store/message"
)

// Reader judges a message of one topic and returns what it changes, which is committed with the receipt.
//
// Messages come in any order, and a second time after a change of keys or a restore: a repeat must change nothing.
// [message.Refuse] refuses one for good; after any other error it is sent again. The files named in Change.Files are
// taken out of the parcel, and kept for Change.Chain.
type Reader func(ctx context.Context, from string, body cbor.Raw) (Change, error)

// Reading makes a Reader of bodies of one type.
func Reading[T any](judge func(ctx context.Context, from string, body T) (Change, error)) Reader {
	return func(ctx context.Context, from string, raw cbor.Raw) (Change, error) {
		var body T
		if err := cbor.Unmarshal(raw, &body); err != nil {
			return Change{}, message.Unreadable(err)
		}
		return judge(ctx, from, body)
	}
}

type parcelFiles struct{}

// WithParcelFiles gives the context of a [Reader] the function that stores files of its parcel.
func WithParcelFiles(ctx context.Context, store func([]dossier.Attachment) error) context.Context {
	return context.WithValue(ctx, parcelFiles{}, store)
}

// StoreFiles stores files of a [Reader]'s parcel at once, so that it can send them on in the same commit. It does
// nothing for a message of this office to itself, whose files are here.
func StoreFiles(ctx context.Context, files []dossier.Attachment) error {
	if store, ok := ctx.Value(parcelFiles{}).(func([]dossier.Attachment) error); ok {
		return store(files)
	}
	return nil
}

// Recipient names the office that has a dossier, or a part of it. Keys are append only.
type Recipient struct {
	Root   digest.Digest `cbor:"1,keyasint"`
	OfPart bool          `cbor:"2,keyasint,omitempty"`
}

// Addressed wraps the body of a message. If its addressee is split and retires, the message goes to the successor
// that has the dossier, and not to the first one.
type Addressed struct {
	Recipient Recipient
	Body      any
}

// ForRoot is [Addressed] for the office that answers for a dossier.
func ForRoot(root digest.Digest, body any) Addressed { return Addressed{Recipient{Root: root}, body} }

// ForPart is [Addressed] for an office that was asked for a part of a dossier.
func ForPart(root digest.Digest, body any) Addressed {
	return Addressed{Recipient{Root: root, OfPart: true}, body}
}

// SentMessage is the sender's copy of a message, from which its parcel can be packed again.
type SentMessage struct {
	To      string               `cbor:"1,keyasint"`
	At      int64                `cbor:"2,keyasint"` // Unix milliseconds
	Message message.Message      `cbor:"3,keyasint"`
	Files   []dossier.Attachment `cbor:"4,keyasint,omitempty"`
}

const (
	sentMessages   store.Book[SentMessage]   = "messages"    // by ID
	messagesByPeer store.Book[digest.Digest] = "messages/to" // by MessagePlace and ID
	// recipients stand apart from the copies, which 0.3 has to read after a rollback.
	recipients store.Book[Recipient] = "messages/for" // by ID
)

// MessagePlace is where the messages stand that were sent to an office at a moment, in Unix milliseconds.
func MessagePlace(to string, at int64) string { return fmt.Sprintf("%s/%015d", to, max(0, at)) }

// ID is what the message's parcels are about.
func (m SentMessage) ID() digest.Digest {
	return digest.Of(append([]byte(MessagePlace(m.To, m.At)+m.Message.Topic+"\n"), m.Message.Body...))
}

// Keep stores the copy.
func (m SentMessage) Keep(t *store.Tx) error {
	id := m.ID()
	for _, f := range m.Files {
		if err := t.HoldBlob(f.Blob, "message/"+id.String()); err != nil {
			return err
		}
	}
	return sentMessages.Put(t, id.String(), m)
}

func indexMessage(_ *store.Tx, name string, m SentMessage) ([]lifecycle.Entry, error) {
	return []lifecycle.Entry{lifecycle.EntryIn(messagesByPeer, MessagePlace(m.To, m.At)+name, m.ID())}, nil
}

// KeepFor stores the copy and its recipient, if it has one.
func (m SentMessage) KeepFor(t *store.Tx, r Recipient) error {
	if err := m.Keep(t); err != nil || r == (Recipient{}) {
		return err
	}
	return recipients.Put(t, m.ID().String(), r)
}

// RecipientOf returns the recipient of a message that is [Addressed], and the zero value for any other.
func RecipientOf(t *store.Tx, id digest.Digest) (Recipient, error) {
	r, _, err := recipients.Get(t, id.String())
	return r, err
}

// Forget removes the copy.
func (m SentMessage) Forget(t *store.Tx) error {
	id := m.ID()
	for _, f := range m.Files {
		if err := t.ReleaseBlob(f.Blob, "message/"+id.String()); err != nil {
			return err
		}
	}
	if err := sentMessages.Delete(t, id.String()); err != nil {
		return err
	}
	return recipients.Delete(t, id.String())
}

// MessageOf returns the copy of a message, store.ErrNotFound once it is forgotten.
func MessageOf(t *store.Tx, id digest.Digest) (SentMessage, error) {
	m, ok, err := sentMessages.Get(t, id.String())
	if err == nil && !ok {
		err = fmt.Errorf("message %s: %w", id.Short(), store.ErrNotFound)
	}
	return m, err
}

// EachMessage calls fn with the messages to an office, or to all for "", from a [MessagePlace] on.
func EachMessage(t *store.Tx, to, start string, fn func(place string, id digest.Digest) (bool, error)) error {
	if to != "" {
		to += "/"
	}
	return messagesByPeer.Each(t, to, start, fn)
}
