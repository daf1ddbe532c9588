package filing

import (
	"context"

	"motcua/directory"
	"motcua/node/store/env"
	"motcua/node/store/peer"
)

// Topics are the questions about drafts that an office answers. It reads no field of p, m or g.
func Topics(here *env.Env, p *Pointers, m *Mover, g *Guests) peer.Topics {
	topics := peer.Topics{}
	p.addTopics(topics, here)
	m.addTopics(topics, here)
	g.addTopics(topics, here)
	return topics
}

func (p *Pointers) addTopics(topics peer.Topics, here *env.Env) {
	topics[topicPoint] = forOffices(here, p.keep)
	topics[topicWhere] = forOffices(here, p.holders)
}

func (m *Mover) addTopics(topics peer.Topics, here *env.Env) {
	topics[topicList] = forOffices(here, m.list)
	topics[topicFetch] = forOffices(here, m.fetch)
	topics[topicCase] = forOffices(here, m.fetchCase)
	topics[topicRelease] = forOffices(here, m.release)
}

func (g *Guests) addTopics(topics peer.Topics, here *env.Env) {
	topics[topicOpen] = forOffices(here, g.open)
	topics[topicSecret] = forOffices(here, g.checkSecret)
	topics[topicClaim] = forOffices(here, g.claim)
}

// forOffices serves a topic to offices alone: the link knows the directory's servers too.
func forOffices[Q, A any](here *env.Env, serve func(context.Context, string, Q) (A, error)) peer.Server {
	return peer.Serving(func(ctx context.Context, from string, q Q) (none A, _ error) {
		if _, ok := here.Directory.Office(directory.OfficeCode(from)); !ok {
			return none, directory.Errorf("ask", directory.Denied, "only an office may ask about drafts")
		}
		return serve(ctx, from, q)
	})
}
