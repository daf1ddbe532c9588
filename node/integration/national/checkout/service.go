package checkout

import (
	"context"
	"sync"
	"time"

	"motcua/crypto/cbor"
	"motcua/directory"
	"motcua/node/base/atom"
	"motcua/node/casework/centrecopy"
	"motcua/node/dossier"
	"motcua/node/integration/national/bridge"
	"motcua/node/integration/national/paygate"
	"motcua/node/payment"
	"motcua/node/payment/reconcile"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/replication/job"
)

// The topics of questions, and that of the message which carries a [reconcile.Notice].
const (
	topicBegin = "payment/begin"
	topicBill  = "payment/bill"
	topicOffer = "payment/offer"
	topicPaid  = "payment/paid"
)

const day = 24 * time.Hour

// Service is one office's part in online payment: as a portal, as a dossier's office, and perhaps as the bridge.
type Service struct {
	*bridge.Line
	Ledger  *ledger.Ledger
	Till    *payment.Service
	Credits *reconcile.Service
	Copies  *centrecopy.Service
	Offices func() []directory.OfficeCode // that are open and have a node
	Locate  func(code string) (office directory.OfficeCode, own string, _ error)
	// Disclose records the platform's look at a dossier, and returns the code by which the nation knows it.
	Disclose func(context.Context, dossier.State) (code string, _ error)

	client   atom.Pointer[paygate.Client]
	contact  atom.Pointer[Contact]
	changing sync.Mutex // held while a stored attempt is changed
	begun    job.Signal
	changed  job.Signal
	told     map[directory.OfficeCode]telling // only [Service.Announce] uses it
}

// Connect has the platform used through a client, none for nil.
func (s *Service) Connect(c *paygate.Client) {
	atom.Store(&s.client, c)
	s.begun.Send()
	s.changed.Send()
}

// Client returns the connection to the platform, nil for none.
func (s *Service) Client() *paygate.Client { return atom.Load(&s.client) }

// Topics are the questions that the service answers. It reads no field.
func (s *Service) Topics() peer.Topics {
	return peer.Topics{
		topicBegin: peer.Serving(s.serveBegin),
		topicBill:  peer.Serving(s.serveBill),
		topicOffer: peer.Serving(s.serveOffer),
	}
}

// Readers are the messages that the service reads. It reads no field.
func (s *Service) Readers() map[string]ledger.Reader {
	return map[string]ledger.Reader{topicPaid: ledger.Reading(s.takePaid)}
}

// Jobs ask about open attempts, tell the offices whether they may offer payment, and delete old attempts.
func (s *Service) Jobs() []job.Job {
	return []job.Job{
		{Name: "payment/platform", Step: s.Poll, Wake: s.begun.Sent, Quiet: true, Retry: job.Backoff{
			First: firstWait, Max: 5 * time.Minute,
		}},
		{Name: "payment/offers", Step: s.Announce, Wake: s.changed.Sent},
		{Name: "payment/attempts", Do: s.Prune, Delay: time.Hour, Every: day},
	}
}

func (s *Service) bridge() string { return string(bridge.TermsAt(s.Env).Bridge) }

// requireBridge refuses any other office, though not for good: this node's edition may be old.
func (s *Service) requireBridge(from string) error {
	if from != s.bridge() {
		return directory.Errorf("pay", directory.Denied, "office %s is not the bridge", from)
	}
	return nil
}

// ask asks an office, which may be this one.
func ask[A any](ctx context.Context, s *Service, office, topic string, question any) (out A, err error) {
	if office != string(s.Code) {
		return peer.CallPatiently[A](ctx, s.Asker, office, topic, question)
	}
	raw, err := cbor.Marshal(question)
	if err == nil {
		raw, err = s.Questions[topic](ctx, office, raw)
	}
	if err == nil {
		err = cbor.Unmarshal(raw, &out)
	}
	return out, err
}
