// Package standby is replication to a second machine: it keeps a copy of a running office there, and lets that machine
// take the office over. A move is a standby that takes over as soon as its copy is whole.
//
// The office's side is the [Primary], the other the [Follower]. The follower dials, with keys of its own that an
// [Invitation] has introduced. Each second it fetches the rows, papers and files that have changed.
//
// # What it promises
//
//   - The copy is the office as of one commit, also after a kill.
//   - In a hand-over nothing acknowledged is lost. The primary stops acknowledging, the follower fetches the rest, the
//     primary records that the office has left, and only then the follower begins. Before that record, a failure lets
//     the primary go on. After it, the primary never writes again, and answers until the follower has heard of it.
//   - A forced takeover leaves no second writer. A primary with a standby acknowledges only under a lease. The standby
//     renews it, and so does the directory while the office's term there is not above the primary's. The standby stops
//     renewing, raises the term, and waits longer than a lease before it begins.
//
// # The follower's folder
//
//	standby/state.json   how far it has come; with it the folder is a standby's
//	standby/machine.pem  its own keys
//	standby/copy/        the office's data folder; a takeover moves its entries up, the enrolment last
//	standby/rows         changes that are here and may not be applied yet, sealed
//	standby/next/        a whole database that is to replace the copy's
//
// # Limits
//
// Replication is asynchronous: a forced takeover loses what was not fetched. Leases assume that no machine's clock
// stands still while its program runs on, as when a virtual machine is suspended.
//
// The backups that the office keeps for others are listed once more during the pause of a hand-over, so years of them
// make it longer. A recovery code that is used on the standby's page stays valid at the office, and works on that page
// again after the standby restarts.
package standby
