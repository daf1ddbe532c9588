package bridge

import (
	"context"
	"sync"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/dossier"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/lifecycle"
	"motcua/node/store/peer"
)

// The topics of questions.
const (
	topicVisit       = "national/visit2"
	topicTaxesOf     = "national/taxes-of"
	topicFile        = "national/file"
	topicRing        = "national/ring"
	topicCheckout    = "national/checkout"
	topicDifferences = "national/differences"
	topicMend        = "national/mend"
	topicLag         = "national/lag"
)

// The topics of messages.
const (
	topicFiling  = "national/filing"
	topicWish    = "national/wish"
	topicPayment = "national/payment"
	topicMirror  = "national/mirror"
	topicHanded  = "national/handed"
	topicStray   = "national/stray"
	topicTaxes   = "national/taxes"
	topicLegacy  = "national/legacy"
)

// Line joins the bridge and the branches.
type Line struct {
	*env.Env
	Asker *peer.Asker
	// Questions and Messages are all that this office answers and reads: the bridge visits its own office too.
	Questions peer.Topics
	Messages  map[string]ledger.Reader
	Post      interface {
		Send(ctx context.Context, c *ledger.Change, to, topic string, body any, files ...dossier.Attachment) error
		Commit(context.Context, ledger.Change) (string, error)
	}
}

func (l *Line) bridge() string { return string(TermsAt(l.Env).Bridge) }

// IsBridge tells whether the annex names this office.
func (l *Line) IsBridge() bool { return l.bridge() == string(l.Code) }

// requireBridge refuses any other office. A message is not refused for good: this node's edition may be old.
func (l *Line) requireBridge(from string) error {
	if from != l.bridge() {
		return directory.Errorf("bridge", directory.Denied, "office %s is not the bridge in edition %d of office %s",
			from, l.Directory.Number(), l.Code)
	}
	return nil
}

func (l *Line) wasBridge(office string) bool {
	last, _ := lifecycle.Get(l.Store, visitors, office) // a message that is refused for this comes again
	return l.Now().Sub(time.UnixMilli(last)) < 7*day
}

// ask asks an office, which may be this one.
func ask[A any](ctx context.Context, l *Line, office, topic string, question any) (out A, err error) {
	if office != string(l.Code) {
		return peer.CallPatiently[A](ctx, l.Asker, office, topic, question)
	}
	raw, err := cbor.Marshal(question)
	if err == nil {
		raw, err = l.Questions[topic](ctx, office, raw)
	}
	if err == nil {
		err = cbor.UnmarshalKept(raw, &out)
	}
	return out, err
}

type nothing struct{}

const day = 24 * time.Hour

// crew runs a bounded number of jobs at once, and keeps the first error.
type crew struct {
	places chan struct{}
	jobs   sync.WaitGroup
	once   sync.Once
	err    error
}

func newCrew(n int) *crew { return &crew{places: make(chan struct{}, n)} }

func (c *crew) run(job func() error) {
	c.places <- struct{}{}
	c.jobs.Go(func() {
		defer func() { <-c.places }()
		if err := job(); err != nil {
			c.once.Do(func() { c.err = err })
		}
	})
}

func (c *crew) wait() error {
	c.jobs.Wait()
	return c.err
}
