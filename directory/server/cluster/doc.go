// Package cluster implements consensus: it keeps the directory's servers equal with Raft (Ongaro and Ousterhout,
// 2014). Package raftlog stores the log, and package tables the rows.
//
// # What it promises
//
//   - When [Cluster.Propose] returns a result, a majority has stored the change durably. Any server may be asked; the
//     leader decides. The request is repeated under its id through any change of leader, and takes effect once.
//   - A [Cluster.Read] is at least as fresh as it asks for: see [Freshness].
//   - An entry carries the leader's time. A step of more than ten minutes needs the clocks of a majority, so one
//     wrong clock cannot move the time far.
//   - A server that loses power comes back with all that it had acknowledged.
//
// # Limits
//
// Without a majority it makes no change; local reads go on. It does not protect its files from somebody who has the
// data key. That key lies beside them unless [Config.KeyFile] names another place.
//
// # Parts
//
//	storage      the open log and tables
//	member       storage and the running Raft; the parts below share it
//	roster       who the servers are, by the tables
//	contacts     who is alive, and whether this server may take part
//	healer       fetches lost tables, and sends its own
//	leadership   as leader: has changes decided and confirms reads
//	forwarder    brings changes and reads to the leader
//	reconciler   as leader: adds and removes servers
//
// # Elections
//
// Raft holds them, with pre-votes. The followers give a silent leader up after 1.5 to 4.5 seconds, and a leader steps
// down when no majority has answered for 1.5. So a stall of a second causes no election, and a longer one may cause
// one. A leader that is closed hands over first.
//
// # On disk
//
//	raft/            the log, the term and the vote
//	raft/key.sealed  the data key, sealed to the province's recovery key
//	raft/snapshots/  where the log may begin, and tables that another server has just sent
//	tables/          the rows, and the index of the last entry applied to them
//	data.key         the data key
//	witness          this server's founding, and how far the other servers were
//
// Tables, entries and files of tables are encrypted, see package atrest. Each server has its own key. Between servers,
// only the link encrypts. A folder of format 1 is encrypted when it is first opened.
//
// The tables are made from the log. The leader and the followers write an entry at the same time. It is acknowledged
// and applied only when a majority has it on disk, the leader included. The tables on disk are about a second behind,
// and a restart goes on from there. The log is shortened only up to what the tables on disk hold.
//
// # Lost tables
//
// Tables that do not open are moved to tables.damaged. If the log is still complete, the tables are rebuilt from it.
// Otherwise the server fetches them from any other server, and takes no part until it has them. It does the same when
// its tables are older than the beginning of its log. If all servers have lost their tables, restore a backup.
//
// # A damaged log
//
// Any entry that a server has acknowledged may be part of a majority. So a server that has lost such an entry does not
// start, and must join anew. A server that cannot write its log stops. A server whose disk hangs stops acting as
// leader.
//
// # Members
//
// A table lists the servers ([state.Servers]). The leader adjusts Raft's list to it one step at a time, and adds
// servers before it removes any. A joining server first gets the log without a vote. It votes when it is alive, has
// caught up, and a signed succession names it. A leaving server is removed after the succession without it.
//
// The servers tell each other how far they are, twice a second while that changes. A starting server first asks what
// the others remember of it. It takes part in Raft only when a majority, itself included, knows of nothing that it
// lacks. So a server restored from an old copy stops before it can vote. This check misses the server's last second,
// and whatever only absent servers know. Do not restore servers from copies.
//
// The same exchange turns away servers of another genesis, founding or recovery. A server never takes their tables.
// It believes that it has left the directory only if a server of its own founding says so, or one that shows a
// recovery signed with the province's recovery key.
package cluster

// Level is how fresh a read is.
type level uint8

const (
	local level = iota
	atLeast
	leader
	linearizable
	clock       // no read: what the clock of the server shows that is asked
	wholeTables // no read: all tables of the server that is asked
)

// Freshness says how fresh the tables must be that a read sees.
type Freshness struct {
	level level
	index uint64
}

// The four kinds of reads, from cheap to dear.
var (
	// Local reads what this server has. It may be behind by any time, and never waits.
	Local = Freshness{level: local}
	// Leader reads at least what the leader had applied when it was asked. A leader that was just deposed and does
	// not know it yet may answer.
	Leader = Freshness{level: leader}
	// Linearizable sees every change that was acknowledged to anybody before the read began. It costs as much as
	// a change: the leader writes a barrier to the log.
	Linearizable = Freshness{level: linearizable}
)

// AtLeast reads a state that includes the change decided at the index: a writer sees its own writes with it.
func AtLeast(index uint64) Freshness { return Freshness{level: atLeast, index: index} }
