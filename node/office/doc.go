// Package office does the acts on dossiers, sends and takes in their parcels, and wires the rooms of an office.
//
// Every act has one shape: load what is known, decide (package dossier: the event, or the rule that forbids it), sign,
// and append in one transaction that expects the head it was decided on. That transaction also holds the row for the
// lists, the parcels that the act sends, the track to report and the answer to give if the act is asked for again.
//
// # The rooms
//
// [New] wires the rooms into an [Office], and [Office.Background] runs what nobody waits for. These are here:
//
//   - [Acts]: what staff do with a dossier.
//   - [Drafts] and [Ratings]: what applicants hand in, reply, and say of the service.
//   - [Post]: commits a change with its parcels, and sees them through.
//   - [Arrivals] and [Answers]: the parcels and the questions of other offices.
//
// The others are packages of their own, listed in [motcua/node]. None of them imports this one: a room that needs the
// post declares an interface of the methods that it calls.
//
// The tests of one room stand beside it, and use the province of [motcua/node/office/officetest]. Journeys through
// many rooms, fees and the bytes between offices are tested here.
//
// # What is promised
//
//   - A "yes" to a person or a peer follows a durable commit; a crash before it leaves nothing but files that a sweep
//     removes.
//   - An act bears a token chosen by who asks (a form's token, a draft's id, a parcel's id). Asked again it has no
//     second effect and gets the same answer.
//   - Nothing here waits for the network but where the answer is by nature elsewhere: an account not known here, a
//     dossier of another office. Then it says so and how old the answer is.
//   - An acceptance asks the directory whether its code is free, and goes on after some seconds without an answer.
//   - Chains of other offices are verified whole before they are stored.
//
// # What is not
//
// It shows nothing and parses no requests: package web does. It carries no parcels: it is the courier's outbox and
// inbox.
//
// A disk that was put back to an earlier state forgets acts that were acknowledged. They come back from whoever keeps
// them (see package regain), and nothing is appended to a chain that is known to have gone on. But an act waits some
// seconds only, and not at all while the line is cut: on a chain of which nobody could tell in time it makes a fork,
// which both sides keep and show, and nobody repairs.
package office
