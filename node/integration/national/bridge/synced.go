package bridge

import (
	"context"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
)

// maxLag bounds the chains of a lag. Beyond it the bridge gives no answer, which is better than a wrong one.
const maxLag = 10_000

// lag is what the nation does not show as an office has it.
type lag struct {
	Heard  int64           `cbor:"1,keyasint,omitzero"` // the end of the last whole visit, Unix milliseconds
	Chains []digest.Digest `cbor:"2,keyasint,omitzero"` // of those that the bridge knows
}

func (b *Bridge) serveLag(_ context.Context, from string, _ nothing) (out lag, err error) {
	if _, err := b.connected(); err != nil {
		return out, err
	}
	visitsOf(b).change(from, func(o *visited) { out.Heard = o.whole.UnixMilli() })
	err = b.Store.View(func(t *store.Tx) error {
		return waiting.Each(t, "", "", func(code string, w Waiting) (bool, error) {
			if w.Office != from || !w.differs() {
				return true, nil
			}
			r, _, err := records.Get(t, code)
			out.Chains = append(out.Chains, r.Chain)
			return len(out.Chains) <= maxLag, err
		})
	})
	if out.Heard < 0 || len(out.Chains) > maxLag {
		return lag{}, directory.Errorf("bridge", directory.NoLeader, "the bridge has not caught up with %s", from)
	}
	return out, err
}

// Synced returns a test of whether the nation shows a dossier of this office, accepted at a moment, as the bridge last
// read it. It is nil where there is no bridge, or where that does not answer at once.
func (br *Branch) Synced(ctx context.Context) func(chain digest.Digest, accepted int64) bool {
	if !br.Joined() {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, env.HurriedTime)
	defer cancel()
	l, err := ask[lag](ctx, br.Line, br.bridge(), topicLag, nothing{})
	if err != nil {
		return nil
	}
	behind := map[digest.Digest]bool{}
	for _, chain := range l.Chains {
		behind[chain] = true
	}
	return func(chain digest.Digest, accepted int64) bool { return accepted <= l.Heard && !behind[chain] }
}
