// Package delivery handles the delivery of results, where and how applicants choose: at the root's desk, at any other,
// by post or electronically.
//
// The root office stays the one writer. Once the result is ready, it sends the chosen desk a [Packet]: the signed
// files and who may collect them, but neither form nor papers. It sends another whenever that changes. So that desk
// can hand out the result offline, and tells the root when it can. The root ends the dossier and tells the offices
// that decided.
//
// An original that is signed by hand travels apart. The desk confirms its arrival, and only then does the root call
// the applicant.
//
// A desk whose line is cut cannot know that a result was recalled or collected elsewhere meanwhile. The root records
// what that desk did in any case, and ends the dossier only if the files handed out are still the valid ones.
//
// Two things need the line: choosing the way of return from outside the root office, and telling the offices that
// decided. The second is sent as a question, because a parcel would wait for ever at a node of release 0.1.
package delivery
