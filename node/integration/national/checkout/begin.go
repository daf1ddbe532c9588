package checkout

import (
	"context"
	"crypto/rand"
	"regexp"
	"slices"
	"time"

	"motcua/crypto/digest"
	"motcua/directory"
	"motcua/node/base/httpclient"
	"motcua/node/dossier/overview"
	"motcua/node/integration/national/paygate"
	"motcua/node/store/env"
)

// Obstacle is why a payment does not begin. It travels between offices, so add only at the end.
type Obstacle uint8

const (
	None         Obstacle = iota
	PlatformDown          // or the bridge
	OfficeDown            // the dossier's office cannot say what is owed
	NothingOwed
	NoAccount   // the office has entered no account for fees
	AlreadyPaid // the money has come, and the office has not booked it yet
	TooMany     // attempts for this dossier
)

// Start is the payer's page on the platform, or why there is none.
type Start struct {
	URL      string   `cbor:"1,keyasint,omitzero"`
	Obstacle Obstacle `cbor:"2,keyasint,omitzero"`
}

type beginQuestion struct {
	Office  string       `cbor:"1,keyasint"`
	Dossier billQuestion `cbor:"2,keyasint"`
}

// maxAttempts bounds those for one dossier within a day.
const maxAttempts = 20

// Begin begins an attempt to pay what a dossier owes. The caller has checked that the citizen may see the dossier.
func (s *Service) Begin(ctx context.Context, office directory.OfficeCode, code string, chain digest.Digest) Start {
	ctx, cancel := context.WithTimeout(ctx, env.CallTime+env.AskTime)
	defer cancel()
	q := beginQuestion{string(office), billQuestion{code, chain}}
	start, err := ask[Start](ctx, s, s.bridge(), topicBegin, q)
	if err != nil || start.Obstacle == None && httpclient.CheckURL(start.URL) != nil {
		return Start{Obstacle: PlatformDown}
	}
	return start
}

func (s *Service) serveBegin(ctx context.Context, _ string, q beginQuestion) (Start, error) {
	c := s.Client()
	if c == nil || q.Dossier.Chain.IsZero() {
		return Start{Obstacle: PlatformDown}, nil
	}
	ctx, cancel := context.WithTimeout(ctx, env.CallTime)
	defer cancel()
	b, err := s.askBill(ctx, q.Office, q.Dossier)
	if copied, ok := s.Copies.OfChain(q.Office, q.Dossier.Chain); ok && err != nil && env.OutOfReach(err) {
		if s.AwaitsBooking(copied.Sheet) {
			return Start{Obstacle: AlreadyPaid}, nil
		}
		b, err = s.billOf(copied.Sheet, copied.NationalCode), nil
	}
	switch {
	case err != nil:
		return Start{Obstacle: OfficeDown}, nil
	case b.NoAccount:
		return Start{Obstacle: NoAccount}, nil
	case b.Order.Amount() == 0:
		return Start{Obstacle: NothingOwed}, nil
	}
	a := Attempt{Chain: q.Dossier.Chain, Code: b.Code, Office: q.Office, Asked: b.Order.Amount(), Payments: b.Payments}
	if obstacle, err := s.checkEarlier(ctx, c, a); obstacle != None || err != nil {
		return Start{Obstacle: obstacle}, err
	}
	return s.open(ctx, c, a, b.Order)
}

func (s *Service) askBill(ctx context.Context, office string, q billQuestion) (bill, error) {
	ctx, cancel := context.WithTimeout(ctx, env.AskTime)
	defer cancel()
	b, err := ask[bill](ctx, s, office, topicBill, q)
	b.Order.Office = office
	return b, err
}

// checkEarlier keeps a citizen from paying a bill that they have just paid. It asks about their last attempt at once.
func (s *Service) checkEarlier(ctx context.Context, c *paygate.Client, next Attempt) (Obstacle, error) {
	today, err := s.attemptsToday(next)
	if last := len(today) - 1; err == nil && last >= 0 && today[last].State != paygate.Paid {
		asking, cancel := context.WithTimeout(ctx, env.AskTime)
		defer cancel()
		_ = s.query(asking, c, today[last]) // without an answer the citizen may still pay
		today, err = s.attemptsToday(next)
	}
	unbooked := func(a Attempt) bool { return a.State == paygate.Paid && a.Payments == next.Payments }
	switch {
	case slices.ContainsFunc(today, unbooked):
		return AlreadyPaid, nil
	case len(today) >= maxAttempts:
		return TooMany, nil
	}
	return None, err
}

// AwaitsBooking tells whether this bridge has passed on a payment that a dossier's sheet does not show yet.
func (s *Service) AwaitsBooking(of overview.Overview) bool {
	paid, _ := s.list(referenceStart(of.Code), func(a Attempt) bool { // checkEarlier reports an unreadable table
		return a.Chain == of.Chain && a.State == paygate.Paid && of.Bill != nil && a.Payments == len(of.Bill.Payments)
	})
	return len(paid) > 0
}

// attemptsToday lists those of the last 24 hours for the same dossier, the oldest first.
func (s *Service) attemptsToday(like Attempt) ([]Attempt, error) {
	return s.list(referenceStart(like.Code), func(a Attempt) bool {
		return a.Chain == like.Chain && s.Now().Sub(time.UnixMilli(a.Begun)) < day
	})
}

var notAlphanumeric = regexp.MustCompile(`[^0-9A-Za-z]`)

func referenceStart(code string) string { return notAlphanumeric.ReplaceAllString(code, "") + "T" }

func (s *Service) open(ctx context.Context, c *paygate.Client, a Attempt, o paygate.Order) (Start, error) {
	now := s.Now()
	a.Reference = referenceStart(a.Code) + now.In(directory.Zone).Format("060102150405") + rand.Text()[:6]
	a.Begun, a.Changed, a.Due = now.UnixMilli(), now.UnixMilli(), now.Add(firstWait).UnixMilli()
	address, err := c.Init(ctx, a.Reference, now, o)
	s.noteCall("INIT", err)
	if err != nil {
		return Start{Obstacle: PlatformDown}, nil
	}
	// After a crash here nobody has the page's address, so the attempt cannot be paid.
	if err := s.Store.Update(ctx, a.put); err != nil {
		return Start{}, err
	}
	s.begun.Send()
	return Start{URL: address}, nil
}
