// Package bench runs benchmarks: it measures this program, and other systems beside it if the caller brings some.
// deploy/manual/reference/measuring.md has the results.
//
// # What it promises
//
// A figure is the median of several rounds. Systems that are compared get the same load, size, number of clients and
// number of connections. Each has a write on the disks of a majority before it answers. They take turns within a
// round, so a busy machine slows all of them alike. If one call of a load fails, the result is an error and no figure.
//
// All servers and clients run on one machine with one disk, and the figures say nothing about another machine. So only
// ratios within one run, and counts that show correctness, get a verdict.
//
// When its context ends, a benchmark emits no further figure. It ends its processes, removes its temporary folders,
// and returns an error.
//
// In a [Comparison], each build runs its own code of the benchmark, and measures are paired by name. Builds that share
// a data folder find the tables as the other has left them.
//
// # The desk
//
// [Acceptances] runs the node in this process, with all its background work, and calls it as the pages do. PostgreSQL
// stores an unsigned dossier of 1.5 KiB with three indexes, and an event, over loopback. The ratio has no goal: at one
// desk, the signature and one sync take as long as PostgreSQL's transaction. At 64 desks, events share signatures
// and commits, and the processor is the limit. Lists, search words and statistics stay in the commit. Writing them
// later would save about a quarter at best, and would need a second state in memory and a replay after a crash.
//
// [Clerk] puts a simulated connection between a node and its directory, which is also its backup target: a good one
// (100 Mbit/s, 10 ms), a bad one (4 Mbit/s, 600 ms, 10 % loss), and one that silently drops everything. Each dossier
// gets a scan of ten colour pages at 200 dpi, as sequential JPEGs; progressive ones would be slower. A request is a
// page, a form with the page that follows, or the pictures of a page. A job is the sum of its waits, without typing.
// The p99 is the fourth slowest of 310 requests, so a few slow ones move it. The central system plays each job once,
// over a transport that is better than a real one: no handshake, no slow start, and no lower rate after a loss.
//
// [Portal] has one officer open the desk's first page every 50 ms: alone, and while 128 connections ask for pages of
// procedures without a pause. The node paces the public while its desk is in use, so this is measured last.
//
// [Years] fills an office with dossiers that the real rules have decided. Fifty share their signatures and a commit,
// and all share one document. One of 30 officers asks for each kind of page 100 times, or for ten seconds. The first
// request is for a dossier, as soon as the node answers. The readings run without pauses and without a memory limit;
// the backup is compressed and encrypted, but not sent. This work grows with the store, and is not measured:
//   - sending the database to backup target and standby, and restoring it in a drill;
//   - listing all documents for a backup, a drill or a standby, and looking for orphans among them;
//   - reading the keys of all used tokens, and all rows for the survey before a destruction.
//
// # The API
//
// [Interface] times an event from the action until a receiver has it checked and on disk, while 500 actions a second
// are offered. Then it kills node and receivers at random, and compares each receiver's file with the node's chains.
//
// # A province
//
// [Province] first watches all processes at rest, where processor time goes to heartbeats, gossip and keep-alives.
// Then eight people at a time file dossiers through the pages, with nine requests each. Failures begin in the third of
// eight hours. [Host] sends all pages through one HTTPS port, floods one commune, and kills one at noon. Both end with
// checks that read the stores. The time of [Bridge] grows with the adapter's delay: a dossier takes about five calls,
// and 16 calls run at once.
//
// # The directory and transfers
//
// In [Directory], "writes" are reports of single dossiers. Those that one office makes at the same time share a log
// entry; "single writes" have an entry each.
//
// [Transfer] simulates connections between local sockets, in real time. "goodput/600ms-2%-4M" is the used share of
// 4 Mbit/s at a round trip of 600 ms and 2 % loss. "late" says by how many milliseconds the machine delayed packets;
// more than a few mean that it was too busy. "shared" puts two transfers and one flow of a peer on one connection.
package bench
