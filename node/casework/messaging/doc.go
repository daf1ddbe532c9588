// Package messaging carries the messages between an applicant and the officers of a dossier.
//
// The node at which a message is written signs it. That is any portal, the office that answers for the dossier, or an
// office that works on a part of it. The root chain has one writer, so the others send the message there:
//
//	portal, asked office ── MessageTopic ──▶ root: an event
//	                     ◀── ReceiptTopic ── recorded, or declined and why
//	portals              ◀── ThreadTopic ─── all messages so far, without the rest of the chain
//	asked offices        ◀── the root chain, as after a scan
//
// Until its receipt, a message stays with its sender and is shown as waiting. It is recorded once, for its record's ID
// names it. It is recorded after the one that the same node signed before, although parcels overtake each other.
//
// A message moves neither status nor clock, and its files are no papers of the dossier. Officers' notes are no events,
// and never pass through this package.
//
// A portal keeps its copy of a thread for 90 days after the last message. It fetches the files from the dossier's
// office, so it cannot show them offline.
package messaging
