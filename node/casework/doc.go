// Package casework holds the services that take a dossier from its filing to its decision. The actions themselves are
// in [motcua/node/office].
//
// # Packages
//
// Begin with counter for intake, and with query for what staff and applicants see.
//
//   - counter, customer: walk-in intake, and the register of persons.
//   - queue, appointment: the waiting hall, and booked times.
//   - filing, mandate, reuse: guests and portable drafts; acting for somebody; documents that the province already
//     has. Ordinary drafts are in package office.
//   - inbox, centrecopy: the provincial centre's inbox, and its copies for applicants.
//   - slip: opening a dossier with its slip.
//   - attachment: scanning, viewing, the virus scanner and the text layer.
//   - query, subjects: lists, search and tracking; the index of persons.
//   - team: who has a dossier, and who stands in.
//   - consultation, progress: opinions of other offices, and reports that go by themselves.
//   - correction, termination: correcting a dossier's details, and stopping one. Undoing an action is a rule of
//     [motcua/node/dossier].
//   - messaging, notify: messages between applicant and officers; what is sent by e-mail and SMS.
//   - warnings: the warnings of a dossier, and who was shown them.
//   - dualcontrol: a second officer for what is done in another's name.
//   - outage: times when systems were down.
//   - attribution: which office counts a dossier.
//   - offer: proactive services.
package casework
