package checkout

import (
	"context"
	"time"

	"motcua/directory"
	"motcua/node/store"
	"motcua/node/store/env"
	"motcua/node/store/lifecycle"
)

// offer is what a bridge has last told this office.
type offer struct {
	On bool  `cbor:"1,keyasint,omitzero"`
	At int64 `cbor:"2,keyasint,omitzero"` // Unix milliseconds
}

const offers store.Book[offer] = "payment-offers" // by the bridge's office

func (s *Service) offerOf(office string) (o offer, age time.Duration) {
	// An offer that cannot be read is none, and the bridge repeats it.
	o, _ = lifecycle.Get(s.Store, offers, office)
	return o, s.Now().Sub(time.UnixMilli(o.At))
}

// Offered tells whether the province takes payments on the platform, as far as this office has heard.
func (s *Service) Offered() bool {
	if s.IsBridge() {
		return s.Client() != nil
	}
	o, age := s.offerOf(s.bridge())
	return o.On && age < 7*day
}

func (s *Service) serveOffer(ctx context.Context, from string, on bool) (bool, error) {
	if err := s.requireBridge(from); err != nil {
		return false, err
	}
	o := offer{on, s.Now().UnixMilli()}
	return true, lifecycle.Put(ctx, s.Store, offers, from, o)
}

// telling is what an office has acknowledged, and when.
type telling struct {
	on bool
	at time.Time
}

// Announce tells each office once an hour that payment is offered, and once that this has ended. A node that never
// had a connection sends nothing. It returns when it is due again, and is not safe for concurrent use.
func (s *Service) Announce(ctx context.Context) (time.Duration, error) {
	on := s.Client() != nil
	if !s.IsBridge() || !on && s.told == nil {
		return 10 * time.Minute, nil
	}
	if s.told == nil {
		s.told = map[directory.OfficeCode]telling{}
	}
	for _, office := range s.Offices() {
		last, told := s.told[office]
		if office == s.Code || told && last.on == on && (!on || s.Now().Sub(last.at) < time.Hour) {
			continue
		}
		asking, cancel := context.WithTimeout(ctx, env.AskTime)
		_, err := ask[bool](asking, s, string(office), topicOffer, on)
		cancel()
		if err == nil {
			s.told[office] = telling{on, s.Now()}
		}
	}
	return time.Minute, nil
}
