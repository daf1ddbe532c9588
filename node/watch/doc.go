// Package watch raises work that stands still: to the officer, then the head, then the office above.
//
// Once a minute it compares the deadlines of package stall with the office's open work, its complaints, and what its
// portal has sent to others. What it raises is stored, so a restart raises nothing twice. It writes no event: a raise
// is no act.
//
// An office above is sent the whole list of its cases whenever that changes, and keeps the latest list of each sender.
// So order, repeats and restores do no harm, and at most one such parcel waits behind a cut line. A list has codes,
// procedures and times, and nothing of any person.
package watch
