package verifycmd

import (
	"cmp"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/nodecmd"
)

// tellArchive prints what the check of a hand-over to the archive has found, and gives the verdict.
func tellArchive(std cli.Stdio, r *nodecmd.ArchiveReport, asJSON bool) (verdict error) {
	if !r.Good {
		verdict = cli.Errorf("verify: not genuine, or not whole; the reasons are above")
	} else if len(r.Doubts) > 0 {
		verdict = cli.Warningf("verify: the signatures hold, but somebody has to look into the points above")
	}
	if asJSON {
		return cmp.Or(cli.PrintJSON(std.Out, r), verdict)
	}
	r.Print(std.Out)
	return verdict
}
