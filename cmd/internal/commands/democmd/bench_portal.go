package democmd

import (
	"motcua/cmd/bench"
	"motcua/cmd/internal/cli"
)

func benchPortalCommand() *cli.Command {
	c := cli.New("bench portal", "", "measure one node: its start, its memory, its portal, and its desk under load",
		"motcua bench portal --short\nmotcua bench portal --json > measurements.jsonl")
	return addBenchFlags(c, peersHelp, quickHelp, nodeDirHelp).measures(c, bench.Portal)
}
