package client

import (
	"context"

	"motcua/crypto/signed"
	"motcua/directory"
)

// The operations of what is destroyed.
const (
	OpFileDestruction Op = 240 // signed.Record of a directory.Destruction of the caller's office → nothing
	OpUnpoint         Op = 241 // []directory.Tag of the caller's office → nothing
	OpDestructions    Op = 242 // how many certificates to skip → directory.DestructionPage
)

// Destructions is the directory's list of certificates of destruction.
type Destructions struct{ Client *Client }

// File adds a certificate of this office, and has the tracks of its dossiers removed.
func (d Destructions) File(ctx context.Context, certificate signed.Record) error {
	return d.Client.ask(ctx, "file destruction", OpFileDestruction, certificate, nil)
}

// After returns a page of the certificates behind the first so many.
func (d Destructions) After(ctx context.Context, skip uint64) (p directory.DestructionPage, err error) {
	err = d.Client.ask(ctx, "destructions", OpDestructions, skip, &p)
	return p, err
}

// Unpoint removes pointers of this office.
func (d Destructions) Unpoint(ctx context.Context, tags []directory.Tag) error {
	return d.Client.ask(ctx, "unpoint", OpUnpoint, tags, nil)
}
