package backup

import (
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/node/store"
	"motcua/node/store/lifecycle"
	"motcua/replication"
	"motcua/replication/backupserver"
)

// lineage says which of the office's streams this folder descends from. Only those are deleted without a person's
// order: any other may hold work that the folder lacks.
type lineage struct {
	// Base is up to when the folder has all that was streamed before it kept a lineage, Unix seconds. It is 0 for a
	// folder that began empty.
	Base int64       `cbor:"1,keyasint,omitempty"`
	Left []ownStream `cbor:"2,keyasint,omitempty"` // oldest first
}

// ownStream is a stream that this folder has written or was restored from, as far as the folder knows it.
type ownStream struct {
	Guardian replication.Name  `cbor:"1,keyasint,omitempty"` // empty for the one that it was restored from
	Head     backupserver.Head `cbor:"2,keyasint"`
	Next     digest.Digest     `cbor:"3,keyasint,omitzero"` // ID of a segment that the guardian may have too
}

// leftKept is how many streams are remembered for each guardian. A guardian keeps fewer.
const leftKept = 8

// covers tells whether the folder has, or has had, everything that a stream holds.
func (l lineage) covers(h backupserver.Head) bool {
	for _, own := range l.Left {
		if own.Head.Stream == h.Stream {
			return h.Number <= own.Head.Number || h.ID == own.Next
		}
	}
	return h.Number == 0 || h.Made <= l.Base
}

// leaving returns the lineage of a state whose stream ends.
func (s state) leaving() *lineage {
	out := &lineage{Base: s.Lineage.Base}
	all := s.Lineage.Left
	if s.Start != nil {
		own := ownStream{Guardian: s.Guardian, Head: s.Head}
		if s.Next != nil {
			own.Next = s.Next.ID()
		}
		all = append(slices.Clone(all), own)
	}
	count := map[replication.Name]int{}
	for _, own := range slices.Backward(all) {
		if count[own.Guardian]++; count[own.Guardian] <= leftKept {
			out.Left = slices.Insert(out.Left, 0, own)
		}
	}
	return out
}

// join adds the streams of another lineage of this folder. Of a stream that both have, the later head counts.
func (l *lineage) join(other *lineage) {
	for _, own := range other.Left {
		i := slices.IndexFunc(l.Left, func(v ownStream) bool { return v.Head.Stream == own.Head.Stream })
		if i < 0 {
			l.Left = append(l.Left, own)
		} else if own.Head.Number >= l.Left[i].Head.Number {
			l.Left[i] = own
		}
	}
}

// notes are what the store remembers about the backup. They are in the backup themselves, so a restored machine has
// them too.
type notes struct {
	// Cleared is the last rewrite of the store after which all guardians were seen to hold nothing older.
	Cleared uint64 `cbor:"1,keyasint,omitempty"`
	// Spared are streams that hold work which this store may lack.
	Spared []backupserver.StreamID `cbor:"2,keyasint,omitempty"`
	// ClearedAt is when the guardians had dropped everything older, Unix seconds.
	ClearedAt int64 `cbor:"520,keyasint,omitempty"`
}

const (
	notesName  = "backup"
	sparedKept = 64
)

func readNotes(t *store.Tx) (n notes, err error) {
	err = lifecycle.ReadSetting(t, notesName, &n)
	return n, err
}

func (s *Streamer) notes() (notes, error) {
	return lifecycle.View(s.cfg.Store, readNotes)
}

func (s *Streamer) changeNotes(ctx context.Context, change func(*notes)) error {
	return s.cfg.Store.UpdateEvenIfFull(ctx, func(t *store.Tx) error {
		n, err := readNotes(t)
		if err != nil {
			return err
		}
		change(&n)
		return lifecycle.PutSetting(t, notesName, n)
	})
}

// spare notes the streams at the guardian that this folder does not descend from. A failure stops no backup: the
// lineage spares them too, as long as this machine lives.
func (s *Streamer) spare(ctx context.Context, st *state, heads []backupserver.Head) {
	for _, h := range heads {
		if h.Stream == st.Head.Stream || st.Lineage.covers(h) {
			continue
		}
		n, err := s.notes()
		if err == nil && !slices.Contains(n.Spared, h.Stream) {
			err = s.changeNotes(ctx, func(n *notes) {
				n.Spared = append(n.Spared[max(0, len(n.Spared)-sparedKept+1):], h.Stream)
			})
		}
		if err != nil {
			s.log.Error("a backup that this folder lacks is not noted", "guardian", st.Guardian, "err", err)
		}
	}
}
