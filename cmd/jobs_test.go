package cmd

import (
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"testing"
)

// ownLoops are the files and folders that may wait in a loop, and why their loops are no jobs.
var ownLoops = map[string]string{
	"node/backup/recovery/doubt.go":            "holds jobs for their runner",
	"replication/storage/disk/file_windows.go": "one write waits for a reader",
	"replication/transport":                    "it accepts, paces and probes connections",
	"replication/rpc":                          "it sends the frames of one stream",
	"replication/gossip":                       "it is the gossip protocol",
	"replication/clonecheck":                   "it holds one stream to each server, and dials again when that ends",
	"node/server/standby":                      "it paces the rounds and heartbeats of one connection",
	"directory/server/cluster":                 "it is Raft, with its elections, heartbeats and changes of members",
	"directory/provision/pass.go":              "it accepts connections",
	"directory/server/servesession.go":         "it serves one stream",

	"replication/storage/badgerfiles": "it is the storage engine: a fault must stop the process, not be retried",
	"directory/server/tables":         "it is the storage engine: a fault must stop the server, not be retried",
	"node/store/files.go":             "it is the storage engine's patrol, which goes on after a rewrite",
	"cmd/internal/system":             "it follows the garbage collector, and must let an idle process sleep",
	"node/server/resume.go":           "it reads the clock for the fence, and a late pass would count as a jump",

	"directory/client/edition.go":      "it answers one long poll",
	"directory/server/member_admin.go": "one request waits for a change of the servers",
	"node/integration/events/feed.go":  "it answers one request for a stream of events",
	"node/base/workpool/desk.go":       "one step of other work waits for the desk",
	"node/backup/recovery/behind.go":   "one act waits for a chain",
	"node/backup/scrub/keeper.go":      "the start waits for lost rows",

	"directory/replica/follow/peers.go":            "one pass of a job asks peers in turn",
	"node/backup/recovery/recovery.go":             "a job starts it for one office, and it ends with the answer",
	"node/backup/recovery/stock.go":                "it paces one pass of a job",
	"node/records/destruction/erasure/exchange.go": "it paces one pass of a job",
	"node/store/rewrite.go":                        "one pass of a job waits for a moment without readers",
	"node/casework/reuse/pointer.go":               "it paces one pass of a job",

	"cmd/internal/export":                           "a command works in the foreground, and prints how it goes",
	"cmd/internal/commands/hostcmd/orders.go":       "a command waits for its result",
	"cmd/internal/pilot/wait.go":                    "a command waits for its result",
	"cmd/internal/commands/directorycmd/members.go": "a command waits for its result",
	"cmd/internal/cli/terminal.go":                  "a command redraws its screen",
	"cmd/internal/commands/nodecmd/handover.go":     "a command waits for its result",
	"cmd/internal/commands/nodecmd/update.go":       "a command waits for its result",
	"node/server/backup.go":                         "the command that restores waits for the guardian",
}

var (
	waits = regexp.MustCompile(`^(time\.(After|Sleep|NewTimer|NewTicker|Tick)|env\.Wait)$`)
	ticks = regexp.MustCompile(`^time\.(NewTicker|Tick)$`)
)

// waitsInALoop tells whether a file has a ticker, a wait inside a loop, or a function with both a timer and a loop.
func waitsInALoop(s source) (found bool) {
	for _, d := range s.file.Decls {
		var loopEnd token.Pos
		var timer bool
		ast.Inspect(d, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.ForStmt:
				loopEnd = max(loopEnd, n.End())
			case *ast.CallExpr:
				called := types.ExprString(n.Fun)
				timer = timer || called == "time.NewTimer"
				found = found || ticks.MatchString(called) || waits.MatchString(called) && n.Pos() < loopEnd
			}
			return true
		})
		found = found || timer && loopEnd.IsValid()
	}
	return found
}

func TestBackgroundWorkIsAJob(t *testing.T) {
	used := map[string]bool{}
	for _, s := range house(t) {
		if s.test || s.supportsTests() || demoFiles.MatchString(s.path) || !waitsInALoop(s) {
			continue
		}
		used[s.path], used[s.dir] = true, true
		if ownLoops[s.path] == "" && ownLoops[s.dir] == "" {
			t.Errorf("%s waits in a loop: make it a job.Job, so that it is retried, logged and shown in status like "+
				"all others; or say in ownLoops why it is none", s.path)
		}
	}
	for name := range ownLoops {
		if !used[name] {
			t.Errorf("%s has no such loop: take it out of ownLoops", name)
		}
	}
}
