// Package tour is the demo with life in it: today's Khánh Hòa, with three months of made-up dossiers behind it.
//
// It is a [demo.Demo] whose directory servers and nodes run in this process. They are the production servers, each
// with its own keys, data folder and sockets, and they talk over the loopback network. The commands "demo cut",
// "heal", "stop", "start" and "status" work as in the plain demo. To stop a machine, the tour pulls its line and shuts
// it down.
//
// All of them read one [Clock]. The province is founded three months ago, and the clock then skips from act to act.
// At last it follows the real time. It can be moved forward, and never back.
//
// While the history is made, the nodes hold back their backups, the centre's copies and the reading of scans. The tour
// is ready when the first two have caught up. So an office's backup begins on the day on which the tour was started.
//
// # What is in it
//
// Seven offices run: the communes Diên Khánh, Nha Trang and Trường Sa, the provincial centre, the departments for
// land and for finance, and the province's People's Committee.
//
// The people with a part are the [Cast]. They share one random [Tour.Password]. Those who need a second factor have
// one whose secret nobody keeps, so they come in only with a session that the tour issues.
//
// Package history makes some 600 dossiers, three in four of them at Diên Khánh. Of each hundred, 57 are
// certifications, 25 civil status, 7 land and building, 6 business, and 5 social aid. Whatever the day, the tour
// begins with:
//
//   - at the counter: online filings to accept, and results to hand over;
//   - for the specialists: dossiers to check, one of them late and one due today;
//   - for the signatory: proposals and a pile of certifications to sign, one late and two due today;
//   - for the head: four late dossiers (at the specialist, at the signatory, at the department for land, at the tax
//     office), a complaint, a suggestion, and the last evening's cash to take over;
//   - for the citizen: a paper to send again, a dossier at the department, and a result to rate;
//   - for the editor and for province IT: a proposal each to approve.
//
// On a day without work, "today" is the next working day. Signatures are of a trial authority, with the PIN 123456.
//
// # Limits
//
// Timers keep their real pace when the clock skips; only [Tour.Forward] hurries the jobs. The mock of the National
// Portal gets the history in the first minute after the start. Fees that the catalogue leaves to the province's
// council are entered as nothing.
//
// The tests of this package and of history are in package dashboard, so that only one test program links the offices.
package tour
