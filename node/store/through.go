package store

import (
	"context"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/replication"
	"motcua/replication/storage/badgerfiles"
)

// Care is the store as package scrub sees it: keys and values, whatever their table.
type Care struct{ s *Store }

// Care returns what reads the store through, and puts back what the disk has damaged.
func (s *Store) Care() Care { return Care{s} }

// Subject names what is damaged, for notes: a chain with its submission and request, or one other value.
type Subject string

const valueSubject = "value "

// Chain is the chain that a subject names, if it names one.
func (s Subject) Chain() (digest.Digest, bool) {
	chain, err := digest.Parse(string(s))
	return chain, err == nil
}

// key is that of the value that a subject names, if it names one.
func (s Subject) key() (key, bool) {
	digits, isValue := strings.CutPrefix(string(s), valueSubject)
	k, err := hex.DecodeString(digits)
	return k, isValue && err == nil && len(k) > 0
}

// idOf is the digest that follows the table in a key.
func idOf(k key) (id digest.Digest) {
	copy(id[:], k[1:])
	return id
}

func subjectOf(k key) Subject {
	switch table(k[0]) {
	case tEvent, tHead, tSubmission, tRequest:
		return Subject(idOf(k).String())
	}
	return Subject(valueSubject + hex.EncodeToString(k))
}

// Entry is a key with its value as it is stored.
type Entry struct {
	Key   string
	Value []byte // nil where it is lost
}

// Subject is what an entry belongs to.
func (e Entry) Subject() Subject { return subjectOf(key(e.Key)) }

// Blob is the sealed file that an entry holds on to, if it does.
func (e Entry) Blob() (digest.Digest, bool) { return idOf(key(e.Key)), table(e.Key[0]) == tBlob }

// Label is what the record in an entry is signed as; empty where the value is no record.
func (e Entry) Label() string {
	switch table(e.Key[0]) {
	case tEvent, tFork:
		return dossier.EventLabel
	case tSubmission:
		return dossier.SubmissionLabel
	case tParcel:
		return replication.ManifestLabel
	case tReceipt, tSettlement:
		return replication.ReceiptLabel
	}
	return ""
}

// Record decodes an entry that has a label.
func (e Entry) Record() (signed.Record, error) { return decode[signed.Record](e.Value) }

// EntriesOf returns the entries in which events and submissions would be stored, the last first. Submissions within
// events are among them.
func EntriesOf(records []signed.Record) (out []Entry) {
	add := func(k key, r signed.Record) {
		if v, err := EncodeBytes(r); err == nil {
			out = append(out, Entry{string(k), v})
		}
	}
	for _, r := range slices.Backward(records) {
		e, err := dossier.ReadEvent(r)
		if err != nil {
			add(tSubmission.of(r.ID()), r)
			continue
		}
		add(tEvent.of(e.Event.Chain).number(e.Event.Seq), r)
		if sub, ok := dossier.SubmissionOf(e); ok {
			add(tSubmission.of(sub.ID()), sub)
		}
	}
	return out
}

// view is View for readers that report damage themselves.
func (c Care) view(fn func(*Tx) error) error {
	return c.s.View(func(t *Tx) error { t.suspects = nil; return fn(t) })
}

// entries is a list that is being read.
type entries struct {
	all   []Entry
	bytes int
}

// read adds the entry of a key. A head brings the events of its chain, so that missing ones show.
func (l *entries) read(t *Tx, k key) error {
	v, stored, err := t.get(k)
	if err != nil && !errors.Is(err, ErrDamaged) {
		return err
	}
	if stored || err != nil || table(k[0]) == tEvent {
		l.all, l.bytes = append(l.all, Entry{string(k), v}), l.bytes+len(k)+len(v)+perKeyCost
	}
	if table(k[0]) != tHead || !stored {
		return nil
	}
	h, err := decode[Head](v)
	for seq := uint64(0); seq < h.Length && err == nil; seq++ {
		err = l.read(t, tEvent.of(idOf(k)).number(seq))
	}
	return err
}

// Page is a part of the store.
type Page struct {
	Entries []Entry
	Bytes   int
	Next    string // where the next page begins; empty after the last
}

const pageBytes = 256 << 10

// Page reads on from a place; the empty place is the beginning.
func (c Care) Page(from string) (p Page, err error) {
	var l entries
	err = c.view(func(t *Tx) error {
		return t.scan(nil, key(max(from, string(tHead.key()))), func(k key) (bool, error) {
			if l.bytes >= pageBytes {
				p.Next = string(k)
				return false, nil
			}
			return true, l.read(t, k)
		})
	})
	p.Entries, p.Bytes = l.all, l.bytes
	return p, err
}

// Entries reads what belongs to a subject, and finds the code of its dossier where that is known.
func (c Care) Entries(s Subject) (_ []Entry, code string, err error) {
	chain, isChain := s.Chain()
	keys := []key{tHead.of(chain), tSubmission.of(chain), tRequest.of(chain)}
	if !isChain {
		k, ok := s.key()
		if !ok {
			return nil, "", fmt.Errorf("subject %q: %w", s, ErrNotFound)
		}
		keys = []key{k}
	}
	var l entries
	err = c.view(func(t *Tx) (err error) {
		for _, k := range keys {
			err = errors.Join(err, l.read(t, k))
		}
		code = codeOf(t, idOf(keys[0]))
		return err
	})
	return l.all, code, err
}

// codeOf is the code of the dossier that a chain or a sent parcel belongs to, empty if it is not known.
func codeOf(t *Tx, id digest.Digest) string {
	if out, err := t.Parcels().Outgoing(id); err == nil {
		id = out.About
	}
	r, _ := t.Rows().Get(id)
	switch {
	case r.Code != "":
		return r.Code
	case r.Kind == RowChild:
		id = r.Parent
	}
	first, _, _ := load[signed.Record](t, tEvent.of(id).number(0))
	if e, err := dossier.ReadEvent(first); err == nil && e.Event.Kind == action.Accepted {
		if b, err := dossier.BodyOf[dossier.Accepted](e.Event); err == nil {
			return b.Code
		}
	}
	return r.Alias
}

// CheckFiles reads the files of the database through. It sets right single changed bytes of value logs, and overwrites
// the deleted drafts that release 0.1 left there. A damaged table makes the store fail: the next start mends it.
func (c Care) CheckFiles(ctx context.Context, pause func(bytes int)) error {
	c.s.inPlace.RLock()
	defer c.s.inPlace.RUnlock()
	secret, err := loadKey(c.s.dir, false)
	if err != nil {
		return err
	}
	return badgerfiles.Checker{
		Dir: c.s.dir, Secret: secret, Log: c.s.options.Log, Failure: engineOf(c.s).failure, Pause: pause, Erase: c.deadDraft,
	}.Run(ctx)
}

// Tend writes what is held in memory, and renews the ballast and the spare heads of the logs. It also follows
// the growth of the tables: see [Store.fitToTables]. It forgets the replayed chains, so that they hold no idle memory,
// and hide no damage for long.
func (c Care) Tend(ctx context.Context) error {
	c.s.replays.chains.Purge()
	if !c.s.HasRoom(c.s.options.Reserve) {
		return nil
	}
	keepBallast(c.s.dir, c.s.options)
	err := c.s.Update(ctx, func(*Tx) error { return nil })
	c.s.inPlace.RLock()
	defer c.s.inPlace.RUnlock()
	return errors.Join(err, c.s.fitToTables(), badgerfiles.KeepHeads(c.s.dir, true))
}

// suspects are the subjects that readers have found damaged.
type suspects struct {
	mu   sync.Mutex
	all  map[Subject]bool
	wake chan struct{}
}

// report notes a key, unless s is nil, and returns the error for its reader.
func (s *suspects) report(k key) error {
	if s != nil {
		s.mu.Lock()
		defer s.mu.Unlock()
		if len(s.all) < MaxDamages {
			s.all[subjectOf(k)] = true
		}
		select {
		case s.wake <- struct{}{}:
		default:
		}
	}
	if table(k[0]) == tEvent {
		return fmt.Errorf("event %d of chain %s: %w", seqOf(k), idOf(k).Short(), ErrDamaged)
	}
	return fmt.Errorf("a value of table %#x: %w", k[0], ErrDamaged)
}

// seqOf is the place of an event in its chain.
func seqOf(k key) uint64 { return binary.BigEndian.Uint64(k[len(k)-8:]) }

// Suspected yields when a reader has met damage.
func (c Care) Suspected() <-chan struct{} { return c.s.suspects.wake }

// TakeSuspects returns what readers have found damaged since the last call.
func (c Care) TakeSuspects() []Subject {
	s := c.s.suspects
	s.mu.Lock()
	defer s.mu.Unlock()
	defer clear(s.all)
	return slices.Collect(maps.Keys(s.all))
}

// CheckLinks fails with ErrDamaged if a stored event is not the one that the next event, or the head, names.
func CheckLinks(t *Tx, chain digest.Digest, events []signed.Record) error {
	for seq, r := range slices.Backward(events) {
		if k := tEvent.of(chain).number(uint64(seq)); !belongs(t, k, r) {
			return t.suspects.report(k)
		}
	}
	return nil
}
