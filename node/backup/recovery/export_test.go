package recovery

import (
	"context"

	"motcua/crypto/digest"
	"motcua/crypto/signed"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
	"motcua/replication"
)

// The tests stand outside the package, because officetest imports it. This is what they need from inside.

const (
	MaxHeldPages = maxHeldPages
	RegainLonger = regainLonger
	RegainMargin = regainMargin
	RegainWait   = regainWait
	TakeAskTime  = takeAskTime
)

var NumbersFrom = numbersFrom

func (rg *Recoverer) ExpectAnswers() { rg.round = newRound(true) }

func (rg *Recoverer) HasTold(name replication.Name) bool { return rg.round.hasTold(name) }

func (rg *Recoverer) Remaining() map[replication.Name]int64 { return rg.round.remaining() }

func (rg *Recoverer) SetRemaining(left map[replication.Name]int64) { rg.round.left = left }

func (rg *Recoverer) HoldActs() { rg.round.first = make(chan struct{}) }

func (rg *Recoverer) ReleaseActs() { rg.round.open() }

// Reserve stores a code for a submission, as before the directory is told of it.
func (a *Auditor) Reserve(ctx context.Context, id digest.Digest) error {
	n, err := a.count.take(a.Env, id, "")
	if err != nil {
		return err
	}
	return a.storeReserved(ctx, n, id)
}

func (m *Mender) LackNoted() { m.lackNoted() }

func (m *Mender) MendAsked(ctx context.Context) { m.mendAsked(ctx) }

func (rg *Recoverer) BeginRegain(ctx context.Context) error { return rg.beginRegain(ctx) }

func (rg *Recoverer) RegainChain(rs []signed.Record) (ledger.Change, error) {
	return rg.regainChain(rs, false)
}

func (rg *Recoverer) RegainFrom(ctx context.Context, from replication.Name) error {
	return rg.regainFrom(ctx, from)
}

func (rg *Recoverer) RegainSubmission(a peer.Answer) (ledger.Change, error) {
	return rg.regainSubmission(a)
}
