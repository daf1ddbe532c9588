package peer

import (
	"context"
	"io"
	"math/rand/v2"
	"slices"

	"motcua/node/store/env"
	"motcua/node/store/peer/vouched"
	"motcua/replication"
)

// Sparing returns peers that no page asks while the line is known to be cut. To a question in somebody's name they add
// the proof of the context's voucher.
func Sparing(p Peers, r *env.Reach) Peers {
	if p == nil {
		return nil
	}
	return sparing{p, r}
}

type sparing struct {
	Peers
	reach *env.Reach
}

func (s sparing) Ask(ctx context.Context, office replication.Name, q Question) (Answer, io.ReadCloser, error) {
	if s.reach.Spares(ctx, office) {
		return Answer{}, nil, env.NoAnswerFrom("office " + string(office))
	}
	if q.Behalf != nil && q.Proof == "" {
		q.Proof = vouched.ProveQuestion(ctx, s.reach.Env, string(office))
	}
	return s.Peers.Ask(ctx, office, q)
}

// maxSounded bounds the offices that one sounding asks.
const maxSounded = 8

// Sound tells whether any of some other offices answers. It asks a few, chosen by chance.
func (k *Asker) Sound(ctx context.Context, offices []replication.Name) bool {
	ctx, cancel := context.WithTimeout(ctx, env.AskTime)
	defer cancel()
	offices = slices.DeleteFunc(slices.Clone(offices), func(name replication.Name) bool { return name == k.Self() })
	rand.Shuffle(len(offices), func(i, j int) { offices[i], offices[j] = offices[j], offices[i] })
	offices = offices[:min(len(offices), maxSounded)]
	answered := make(chan bool, len(offices))
	for _, name := range offices {
		go func() {
			_, _, err := k.Peers.Ask(ctx, name, Question{Version: 1, Kind: AskTopic})
			answered <- err == nil
		}()
	}
	for range offices {
		if <-answered {
			return true
		}
	}
	return false
}
