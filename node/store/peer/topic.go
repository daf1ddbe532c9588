package peer

import (
	"cmp"
	"context"
	"fmt"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/directory/client"
	"motcua/node/store/env"
	"motcua/node/store/peer/vouched"
	"motcua/replication"
)

// Server answers the questions of one topic. From is the enrolled node that asks. The asker sees the code and text
// of a *directory.Error, and of no other error.
type Server func(ctx context.Context, from string, question cbor.Raw) (cbor.Raw, error)

// Serving makes a Server of questions of one type. If that type has an account's id in it, the Server demands the
// voucher of that account first.
func Serving[Q, A any](answer func(ctx context.Context, from string, q Q) (A, error)) Server {
	return func(ctx context.Context, from string, raw cbor.Raw) (cbor.Raw, error) {
		var q Q
		if err := cbor.Unmarshal(raw, &q); err != nil {
			return nil, directory.Errorf("ask", directory.Newer, "this node cannot read the question: %v", err)
		}
		if err := vouched.DemandFor(ctx, &q); err != nil {
			return nil, err
		}
		a, err := answer(ctx, from, q)
		if err != nil {
			return nil, err
		}
		return cbor.Marshal(a)
	}
}

// Call asks another office a question of a topic, for a short time. A node that does not know the topic answers with
// the code Newer.
func Call[A any](ctx context.Context, k *Asker, office, topic string, question any) (A, error) {
	ctx = discreet(ctx, question)
	return call[A](office, topic, question, func(q Question) (Answer, error) { return k.Ask(ctx, office, q) })
}

// Glance is Call for a page that shows the answer: see [env.Glance]. Do not change the answer.
func Glance[A any](ctx context.Context, k *Asker, office, topic, question string) (A, error) {
	a, _, err := env.Glance(ctx, k.Reach, fmt.Sprintln(topic, office, question),
		func(ctx context.Context) (A, error) { return Call[A](ctx, k, office, topic, question) })
	return a, err
}

// CallPatiently is Call for as long as ctx and the line allow. A failure does not mark the office as silent.
func CallPatiently[A any](ctx context.Context, k *Asker, office, topic string, question any) (A, error) {
	ctx = discreet(ctx, question)
	return call[A](office, topic, question, func(q Question) (Answer, error) {
		q.Version = 1
		a, r, err := k.Peers.Ask(ctx, replication.Name(office), q)
		if r != nil {
			r.Close()
		}
		return a, cmp.Or(err, a.Fault())
	})
}

// discreet keeps the voucher out of a question that names no account.
func discreet(ctx context.Context, question any) context.Context {
	if vouched.NamesAccount(question) {
		return ctx
	}
	return client.WithVoucher(ctx, "")
}

func call[A any](office, topic string, question any, ask func(Question) (Answer, error)) (out A, err error) {
	raw, err := cbor.Marshal(question)
	if err != nil {
		return out, fmt.Errorf("ask %s about %s: %w", office, topic, err)
	}
	a, err := ask(Question{Kind: AskTopic, After: topic, Behalf: &SignedBehalf{Body: raw}})
	if err != nil {
		return out, err
	}
	if err := cbor.Unmarshal(a.Body, &out); err != nil {
		return out, fmt.Errorf("ask %s about %s: %w", office, topic, err)
	}
	return out, nil
}

// Topics are the servers of an office by their topics.
type Topics map[string]Server

// Serve answers a question of the kind AskTopic.
func (ts Topics) Serve(ctx context.Context, from string, q Question) (a Answer, err error) {
	serve, known := ts[q.After]
	if !known || q.Behalf == nil {
		return a, directory.Errorf("ask", directory.Newer, "questions about %.40q are not known to this node", q.After)
	}
	a.Body, err = serve(ctx, from, q.Behalf.Body)
	return a, err
}
