// Package escalation handles escalation: it reports stalled work to the officer, then to the head, then to the office
// above.
//
// Once a minute it compares the deadlines of package stall with the office's open work, its complaints, and what its
// portal has sent to others. Each escalation is stored, so a restart repeats none. An escalation is not an act, and
// writes no event.
//
// An office above is sent the whole list of its cases whenever that changes, and keeps the latest list of each sender.
// So order, repeats and restores do no harm, and at most one such parcel waits behind a cut line. A list has codes,
// procedures and times, and nothing of any person.
package escalation
