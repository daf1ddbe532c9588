package bridge

import (
	"context"

	"motcua/node/payment/reconcile"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
)

// Topics are the questions that an office answers as the bridge and as a branch. It reads no field of b or br.
func Topics(b *Bridge, br *Branch) peer.Topics {
	topics := peer.Topics{}
	addBridgeTopics(topics, b)
	addBranchTopics(topics, br)
	return topics
}

// Readers are the messages that an office reads as the bridge and as a branch. It reads no field of b, br or ms.
func Readers(b *Bridge, br *Branch, ms *Mirrors) map[string]ledger.Reader {
	readers := map[string]ledger.Reader{topicMirror: fromBridge(ms, ms.take)}
	addBridgeReaders(readers, b)
	addBranchReaders(readers, br)
	return readers
}

func addBridgeTopics(topics peer.Topics, b *Bridge) {
	topics[topicRing] = peer.Serving(visitsOf(b).serveRing)
	topics[topicCheckout] = peer.Serving(b.serveCheckout)
	topics[topicDifferences] = peer.Serving(b.serveDifferences)
	topics[topicMend] = peer.Serving(b.serveMend)
	topics[topicLag] = peer.Serving(b.serveLag)
}

func addBranchTopics(topics peer.Topics, br *Branch) {
	topics[topicVisit] = peer.Serving(br.serveVisit)
	topics[topicTaxesOf] = peer.Serving(br.serveTaxes)
	topics[topicFile] = peer.Serving(br.serveFile)
}

func addBridgeReaders(readers map[string]ledger.Reader, b *Bridge) {
	readers[topicHanded] = ledger.Reading(b.takeHanded)
	readers[topicStray] = ledger.Reading(b.takeStray)
}

func addBranchReaders(readers map[string]ledger.Reader, br *Branch) {
	readers[topicFiling] = fromBridge(br, br.takeFiling)
	readers[topicWish] = fromBridge(br, br.takeWish)
	readers[topicTaxes] = ledger.Reading(br.takeTaxes)
	readers[topicLegacy] = ledger.Reading(br.takeLegacy)
	readers[topicPayment] = fromBridge(br, func(ctx context.Context, n reconcile.Notice) (ledger.Change, error) {
		return br.Credits.Arrive(ctx, n)
	})
}

// onLine is a type that embeds a [Line]. Unlike its Line, it can be named before its fields are set.
type onLine interface {
	requireBridge(from string) error
	wasBridge(office string) bool
}

// fromBridge reads the messages of the bridge, and of one that had the role when they may have been sent.
func fromBridge[T any](l onLine, judge func(context.Context, T) (ledger.Change, error)) ledger.Reader {
	return ledger.Reading(func(ctx context.Context, from string, body T) (ledger.Change, error) {
		if err := l.requireBridge(from); err != nil && !l.wasBridge(from) {
			return ledger.Change{}, err
		}
		return judge(ctx, body)
	})
}
