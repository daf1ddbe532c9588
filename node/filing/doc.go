// Package filing lets an applicant go on from anywhere: without an account, at another office, after a cut line.
//
//   - [Guests] are people without an account. Each has a random id that stands where an account's would. The
//     submission code and the whole telephone number open one draft or dossier to a [Visit], until an account claims
//     it. [Guests.NeedsCode] tells where a one-time code must come with them.
//   - [Pointers] tell which offices hold drafts of an account. [Mover] lists those drafts and brings one here.
//   - [Carrier] writes a draft as a file and reads it back; [Ticket] is a draft in a QR code. It also begins a draft
//     with what an earlier dossier had.
//   - [Uploads] takes a paper in pieces, and joins pictures into one PDF.
//
// A draft lies at one office. The directory learns nothing of it. Another office learns only a digest, until the owner
// asks for the draft there. Offices believe each other on who is signed in, within the share of package peer.
//
// Nothing in a file or ticket is trusted: it is worth what its bearer could have typed.
package filing

import (
	"context"
	"io"

	"motcua/crypto/digest"
	"motcua/node/ledger"
	"motcua/node/peer"
	"motcua/node/premises"
)

// Drafts are the drafts of this node. Each method answers NotFound for a draft of somebody else.
type Drafts interface {
	Load(c premises.Citizen, id string) (ledger.Draft, error)
	// Add stores a draft whose papers are sealed here. One that has the id already stays as it is.
	Add(ctx context.Context, c premises.Citizen, id string, d ledger.Draft) error
	// Edit changes a draft in one transaction, and keeps the files that it names afterwards.
	Edit(ctx context.Context, c premises.Citizen, id string, change func(*ledger.Draft) error) error
	// Renew makes a draft with a code of its own, for the procedure and office as they are today.
	Renew(old ledger.Draft) (ledger.Draft, error)
	File(ctx context.Context, c premises.Citizen, id string, blob digest.Digest) (peer.File, io.ReadCloser, error)
}
