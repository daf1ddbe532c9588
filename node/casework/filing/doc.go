// Package filing handles guest applications and portable drafts: an applicant can go on without an account, at another
// office, or after a lost connection.
//
//   - [Guests] are people without an account. Each has a random id that stands where an account's would. A [Proof]
//     opens a draft or dossier, and starts a [Visit]. [Guests.NeedsCode] tells where a one-time code must come with
//     it. The holder of a slip is such a guest too.
//   - [Pointers] tell which offices hold drafts of an account. [Mover] lists those drafts and brings one here.
//   - [Carrier] writes a draft as a file and reads it back; [Ticket] is a draft in a QR code. It also begins a draft
//     with what an earlier dossier had.
//   - [Uploads] takes a paper in pieces, and joins pictures into one PDF.
//
// A draft is stored at one office. The directory learns nothing of it. Another office learns only a digest, until the
// owner asks for the draft there. That takes the owner's voucher, or the draft's code and telephone number.
//
// Nothing in a file or ticket is trusted: it is checked like typed input.
//
// A deleted draft leaves the disk only when the database next merges its table. Backups keep it as long as their
// stream.
package filing

import (
	"context"
	"io"

	"motcua/crypto/digest"
	"motcua/node/store/env"
	"motcua/node/store/ledger"
	"motcua/node/store/peer"
)

// Drafts are the drafts of this node. Each method answers NotFound for a draft of somebody else.
type Drafts interface {
	Load(c env.Citizen, id string) (ledger.Draft, error)
	// Add stores a draft whose papers are sealed here. One that has the id already stays as it is.
	Add(ctx context.Context, c env.Citizen, id string, d ledger.Draft) error
	// Edit changes a draft in one transaction, and keeps the files that it names afterwards.
	Edit(ctx context.Context, c env.Citizen, id string, change func(*ledger.Draft) error) error
	// Renew makes a draft with a code of its own, for the procedure and office as they are today.
	Renew(old ledger.Draft) (ledger.Draft, error)
	File(ctx context.Context, c env.Citizen, id string, blob digest.Digest) (peer.File, io.ReadCloser, error)
}
