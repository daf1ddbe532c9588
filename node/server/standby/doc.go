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
//   - A standby that has died does not stop the counter, once the office has been online for a minute without it.
//   - Only an order with [Order.RiskTwoWriters], or [Primary.Drop] with that risk, can leave two writers.
//   - Before a forced takeover the follower fetches the backup if that is later, and asks the directory what else is
//     missing: see [Loss].
//
// # The bar
//
// The directory keeps two counts that only grow: the office's term, and a bar for each standby. An odd bar denies that
// standby a forced takeover. Both are tracks, so servers of every release keep them.
//
// To bar, the primary stores an odd count, reports it, then reads the term. If the term is still its own, it stores
// that it needs no lease. To take over, the follower raises the term, and then reads the bar. Each writes before it
// reads, so at least one sees the other. If both do, both stop, and a person decides. To make that rare, each also
// reads first.
//
// To lift the bar, once the standby has caught up, the primary stores that it needs a lease, with the next even count.
// Then it reports that count. A report that arrives late has a lower count, and no effect. A crash between any two
// steps leaves a primary that needs a lease, and its next question to the directory finishes the change.
//
// A primary bars its standby before it drops it, and that bar is never lifted.
//
// A recovered directory may have forgotten a bar. So a follower counts as barred if the directory was recovered after
// its copy was made. A primary that learns of a recovery needs a lease until it has reported its bar again.
//
// # The follower's folder
//
//	standby/state.json   how far it has come; with it the folder is a standby's
//	standby/machine.pem  its own keys
//	standby/copy/        the office's data folder; a takeover moves its entries up, the enrolment last
//	standby/rows         changes that are here and may not be applied yet, sealed
//	standby/next/        a whole database that is to replace the copy's
//	standby/scratch/     the backup, or the directory's edition, while a takeover is prepared
//
// # Limits
//
// Replication is asynchronous: a forced takeover loses what was not fetched. Leases assume that no machine's clock
// stands still while its program runs on, as when a virtual machine is suspended. Bars assume that neither a
// primary nor the directory is rolled back to a disk image.
//
// The backups that the office keeps for others are listed once more during the pause of a hand-over, so years of them
// make it longer. A recovery code that is used on the standby's page stays valid at the office, and works on that page
// again after the standby restarts.
package standby
