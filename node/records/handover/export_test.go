package handover

import "context"

// The tests stand outside the package, because officetest imports it. This is what they need from inside.

const (
	EndedShare    = endedShare
	MaxHandedOver = maxHandedOver
)

type Order = order

func (g *Giver) SetWindow(chains int) { g.window = chains }

func (g *Giver) IsWoken() bool { return len(g.wake.Sent()) == 1 }

func (g *Giver) GiveNow(ctx context.Context) { g.giveNow(ctx) }

func (g *Giver) ListEnded(ctx context.Context) error { return g.listEnded(ctx) }

func (g *Giver) Ordered() (v order, err error) { return g.ordered() }
