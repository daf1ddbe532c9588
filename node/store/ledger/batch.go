package ledger

import (
	"cmp"
	"context"
	"slices"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
)

// Batch is several acts on one chain that are committed together or not at all.
type Batch struct {
	Held   // the chain behind the last act
	Change Change
}

// Add adds the change of the next act, which must have its State.
func (b *Batch) Add(next Change) {
	last, state := next.Events[len(next.Events)-1], *next.State
	b.State, b.Begun, b.Chain = state, nil, append(slices.Clip(b.Chain), last)
	b.Asker = cmp.Or(next.Asker, b.Asker)
	if !state.IsChild {
		b.Root = state
	}
	c := &b.Change
	if len(c.Events) == 0 {
		c.Chain, c.Expect = next.Chain, next.Expect
	}
	c.State, c.Tracks = next.State, next.Tracks
	c.lister = next.lister
	c.Events, c.Sends = append(c.Events, next.Events...), append(c.Sends, next.Sends...)
	c.Files, c.Notices = append(c.Files, next.Files...), append(c.Notices, next.Notices...)
	c.besides = append(c.besides, next.besides...)
	c.Reports = c.Reports || next.Reports
	c.Also(next.Extra)
}

// Also has the transaction of a change write more. Nil is nothing.
func (c *Change) Also(write func(*store.Tx) error) {
	switch before := c.Extra; {
	case before == nil:
		c.Extra = write
	case write != nil:
		c.Extra = func(t *store.Tx) error {
			if err := before(t); err != nil {
				return err
			}
			return write(t)
		}
	}
}

// Beside has the transaction of a change also write that of another chain.
func (c *Change) Beside(other Change) {
	c.Sends, c.Notices = append(c.Sends, other.Sends...), append(c.Notices, other.Notices...)
	c.besides = append(c.besides, other)
	c.Reports = c.Reports || len(other.Tracks)+len(other.Events) > 0
	other.Sends, other.Notices = nil, nil
	c.Also(other.Write)
}

// Performer does an act of a member of staff, once for its token. Decide returns the act's event, and may add others
// to the batch before it.
type Performer func(ctx context.Context, actor directory.Account, k action.Kind, chain digest.Digest, token string,
	decide func(*Batch, dossier.Act) (dossier.Event, error)) error
