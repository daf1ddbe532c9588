package democmd

import (
	"motcua/cmd/bench"
	"motcua/cmd/internal/cli"
)

func benchInterfaceCommand() *cli.Command {
	c := cli.New("bench interface", "", "measure the API of one office that is offline",
		"motcua bench interface --short\nmotcua bench interface --json > measurements.jsonl")
	return addBenchFlags(c, anyGoalHelp, quickHelp, nodeDirHelp).measures(c, bench.Interface)
}
