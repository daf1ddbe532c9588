// Package quota enforces storage quotas on what applicants upload before an officer accepts it.
//
// Each file, draft, submission and parcel is charged to a [Payer]: a person at a network address. The charges are
// summed for each person, for each address, for all guests, and for everybody. What staff store is never charged, and
// the last part of the disk is reserved for them: see [Floor].
//
// A request of the portal is wrapped by [Quota.Begin]. From then on every file that is sealed under its context is
// charged while it is written, whichever page stores it. So another upload page needs no change in this package. What
// comes from the portal of another office is charged by [Quota.Arrive].
//
// No act takes a charge back. The quota reads the store to see what still counts: before it refuses anybody, and once
// an hour. A charge ends when
//
//   - an officer has accepted its dossier, and has answered or marked the message that brought it;
//   - its draft is gone, or its parcel has been delivered;
//   - nothing names its file, which is then removed;
//   - its submission was withdrawn or refused [EndedLife] ago. The files of that one stay, as all records do.
//
// Charges are stored, so a restart forgets none. A crash loses those of the requests under way.
package quota
