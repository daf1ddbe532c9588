package delivery

import (
	"cmp"
	"context"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/dossier/action"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
)

// Returned tells an office that has decided what became of its result. Without a Method, the dossier was reopened.
type Returned struct {
	Chain     digest.Digest     `cbor:"1,keyasint"` // of the root
	Method    string            `cbor:"2,keyasint,omitempty"`
	Collected dossier.Collected `cbor:"3,keyasint"`
}

const returned store.Book[Returned] = "delivery/returned" // by chain

// tellFor is how long an office that cannot be reached is tried.
const tellFor = 90 * 24 * time.Hour

// deciders are the other offices that have decided on a dossier.
func deciders(requests []dossier.Child) (out []string) {
	for _, c := range requests {
		if c.Outcome != 0 && !slices.Contains(out, c.To) {
			out = append(out, c.To)
		}
	}
	return out
}

// Telling follows returned dossiers until the offices that decided know. Its steps wait for the line.
func (rs *Returns) Telling() ledger.Watch {
	return ledger.Watch{
		Marks: tellMarks, After: []action.Kind{action.Returned, action.Reopened}, Step: rs.tell, Slow: true,
		Needs: func(s dossier.State) bool { return (s.Ended() || s.Reopenings > 0) && len(deciders(s.Children)) > 0 },
	}
}

func (rs *Returns) tell(ctx context.Context, chain digest.Digest) (done bool, err error) {
	tree, err := rs.Ledger.ReadTree("delivery", chain)
	if err != nil {
		return false, err
	}
	s := tree.Root
	m := Returned{chain, s.Method, cmp.Or(s.Collected, dossier.Collected{Desk: s.Office, At: s.EndedAt})}
	done = true
	for _, office := range deciders(tree.Requests()) {
		if office = rs.Routes.Addressee(office); office != string(rs.Code) {
			_, err := peer.Call[bool](ctx, rs.Asker, office, ReturnedTopic, m)
			done = done && (err == nil || directory.CodeOf(err) == directory.NotFound)
		}
	}
	return done || rs.Now().Sub(time.UnixMilli(s.At)) > tellFor, nil
}

// Hear keeps what a root office tells of a dossier that this one has worked on.
func (rs *Returns) Hear(ctx context.Context, from string, m Returned) (bool, error) {
	_, root, err := rs.Ledger.ChainHere(m.Chain)
	switch {
	case err != nil:
		return false, env.AsNotFound("returned", err)
	case !rs.Routes.MayHold(from, root.Answers(), root.Code):
		return false, directory.Errorf("returned", directory.Denied, "the dossier is another office's")
	case m.Method != "" && dossier.Returned{Method: m.Method}.Validate() != nil:
		return false, directory.Errorf("returned", directory.Newer, "this way of returning is not known here")
	}
	return true, lifecycle.Put(ctx, rs.Store, returned, m.Chain.String(), m)
}

// Heard is what the root office has told of a dossier; zero for nothing.
func (rs *Returns) Heard(root digest.Digest) (m Returned, err error) {
	return lifecycle.Get(rs.Store, returned, root.String())
}
