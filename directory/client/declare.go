package client

import (
	"context"

	"motcua/directory"
	"motcua/directory/command"
)

// The operations of requests on an office's word.
const (
	OpDeclare    Op = 117 // command.Declare → []directory.Account: for contacts and data, the person's whole account
	OpDeclared   Op = 118 // Declared → bool
	OpNotices    Op = 120 // nothing → []directory.OwnerNotice that the caller is to send
	OpNoticeSent Op = 121 // its id → nothing
	OpUndo       Op = 122 // the code of a notice → nothing
)

// Declared asks whether an office has declared a request today or yesterday.
type Declared struct {
	Request  command.Declare       `cbor:"1,keyasint"`
	Accounts []directory.AccountID `cbor:"2,keyasint,omitempty"` // must all be that person's
}

// Declare counts a request of this office. It is Exhausted beyond the quota.
func (p Persons) Declare(ctx context.Context, g directory.Ground, person string) (out []directory.Account, err error) {
	err = p.Client.ask(ctx, "declare request", OpDeclare, command.Declare{Ground: g, Person: person}, &out)
	return out, err
}

// Declared tells whether another office's request was counted.
func (p Persons) Declared(ctx context.Context, q Declared) (counted bool, err error) {
	err = p.Client.With(Leader).ask(ctx, "check request", OpDeclared, q, &counted)
	return counted, err
}

// Notices returns the notices that this office is to send.
func (p Persons) Notices(ctx context.Context) (out []directory.OwnerNotice, err error) {
	err = p.Client.ask(ctx, "notices", OpNotices, struct{}{}, &out)
	return out, err
}

// NoticeSent reports that one was sent.
func (p Persons) NoticeSent(ctx context.Context, id string) error {
	return p.Client.ask(ctx, "notice sent", OpNoticeSent, id, nil)
}

// Undo takes the code of a notice. A wrong or expired one is Denied.
func (p Persons) Undo(ctx context.Context, code string) error {
	return p.Client.ask(ctx, "undo recovery", OpUndo, code, nil)
}
