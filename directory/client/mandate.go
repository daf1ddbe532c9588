package client

import (
	"context"

	"motcua/directory"
	"motcua/directory/command"
)

// The operations of mandates and pointers.
const (
	OpGiveMandate   Op = 170 // directory.Mandate → nothing
	OpChangeMandate Op = 171 // command.ChangeMandate → nothing
	OpMandates      Op = 172 // identity number → []directory.Mandate
	OpPoint         Op = 173 // directory.Pointers of the caller's office → nothing
	OpFollow        Op = 174 // []directory.Probe → directory.Pointed
)

// Persons asks the directory who acts for whom, and which offices hold dossiers of a person.
type Persons struct{ Client *Client }

// GiveMandate enters a mandate in the name of this office.
func (p Persons) GiveMandate(ctx context.Context, m directory.Mandate) error {
	return p.Client.ask(ctx, "give mandate", OpGiveMandate, m, nil)
}

// ChangeMandate ends a mandate, or ties it to an account.
func (p Persons) ChangeMandate(ctx context.Context, c command.ChangeMandate) error {
	return p.Client.ask(ctx, "change mandate", OpChangeMandate, c, nil)
}

// Mandates returns the mandates that are given by or to an identity number, the oldest first. A server that is cut off
// from the leader does not answer: it might not know that one was ended.
func (p Persons) Mandates(ctx context.Context, identity string) (out []directory.Mandate, err error) {
	err = p.Client.With(Leader).ask(ctx, "mandates", OpMandates, identity, &out)
	return out, err
}

// Point adds to the pointers of this office.
func (p Persons) Point(ctx context.Context, all directory.Pointers) error {
	return p.Client.ask(ctx, "point", OpPoint, all, nil)
}

// Follow tells which offices hold dossiers of a person.
func (p Persons) Follow(ctx context.Context, probes []directory.Probe) (out directory.Pointed, err error) {
	err = p.Client.ask(ctx, "follow pointers", OpFollow, probes, &out)
	return out, err
}
