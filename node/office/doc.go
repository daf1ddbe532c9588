// Package office holds the use cases of an office: it does the acts on dossiers, and sends and receives their parcels.
// It also wires the office's services together.
//
// Every act has four steps. It loads the dossier. Package dossier decides: it returns the event, or the rule that
// forbids it. The office signs the event. One transaction appends it, if the chain's head has not changed. That
// transaction also stores the row for the lists, the parcels to send, the track to report, and the answer for a
// repeated request.
//
// # Services
//
// [New] wires the services into an [Office], and [Office.Background] runs their background jobs. This package has:
//
//   - [Acts]: what staff do with a dossier.
//   - [Drafts] and [Ratings]: applicants' submissions, replies and ratings.
//   - [Post]: commits a change with its parcels, and follows them until they are delivered.
//   - [Arrivals] and [Answers]: the parcels and the questions of other offices.
//
// The other services are packages of their own, listed in node/README.md. None of them imports this one: a service
// that needs the post declares an interface of the methods that it calls.
//
// The tests of one service stand beside it, and use the province of [motcua/node/testkit/officetest]. Journeys through
// many services, fees and the bytes between offices are tested here.
//
// # What it promises
//
//   - An act is acknowledged only after a durable commit. A crash before that leaves only files that a sweep removes.
//   - An act carries an idempotency token that the caller chooses (a form's token, a draft's id, a parcel's id). A
//     repeat has no second effect and gets the same answer.
//   - A call waits for the network only if the answer is elsewhere: an account that is not known here, or a dossier of
//     another office. The answer then says where it came from and how old it is.
//   - An acceptance asks the directory whether its code is free, and goes on after some seconds without an answer.
//   - Chains of other offices are verified whole before they are stored.
//
// # Limits
//
// It shows nothing and parses no requests: package web does. It carries no parcels: it is the courier's outbox and
// inbox.
//
// A node restored from an old disk image has lost acts that were acknowledged. Package recovery fetches them from the
// offices that have copies. Nothing is appended to a chain that is known to be longer elsewhere. But an act waits only
// some seconds for that news, and not at all offline. If the news comes too late, the act makes a fork. Both sides
// keep and show the fork, and nobody repairs it.
//
// # Packages
//
// Begin with acts.go for a use case, and with wiring.go for how services get each other.
//
//   - services: lists the services that this package does not call.
//   - migration: turns the data of earlier releases into today's, before any service starts.
//   - console: the province's administration: drafts of changes to catalogue, offices and calendar.
//   - config: the settings for mail, SMS and limits.
//   - signout: tells other offices that a citizen has signed out.
package office
