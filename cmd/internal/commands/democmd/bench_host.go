package democmd

import (
	"cmp"
	"context"

	"motcua/cmd/bench"
	"motcua/cmd/internal/cli"
	"motcua/directory/catalogue/khanhhoa"
)

func benchHostCommand() *cli.Command {
	c := cli.New("bench host", "",
		"run all offices of 2025 on one server through a working day, and check the invariants",
		"motcua bench host\nmotcua bench host --dossiers 8000 --json > measurements.jsonl")
	b := addBenchFlags(c, peersHelp, "a quick run: 3 offices and 8 dossiers",
		"`folder` for the data, 7 GB (default: that of temporary files)")
	var p bench.ProvinceConfig
	c.Flags.IntVar(&p.Offices, "offices", 0, "`number` of offices (default: all of 2025)")
	c.Flags.IntVar(&p.Dossiers, "dossiers", 0, "`number` of dossiers; a whole day has 8000 (default 320)")
	c.Flags.IntVar(&p.Port, "port", 18600, "first of the `ports` used on 127.0.0.1 and 127.0.0.2 (UDP and TCP)")
	c.Flags.BoolVar(&p.Keep, "keep", false, "leave the data folders and their logs in --dir")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		all := len(khanhhoa.Offices2025())
		offices, dossiers := all, 320
		if b.Short {
			offices, dossiers = 3, 8
		}
		p.Offices, p.Dossiers = cmp.Or(p.Offices, offices), cmp.Or(p.Dossiers, dossiers)
		if p.Offices < 2 || p.Offices > all || p.Dossiers < 1 || p.Dossiers > 100_000 || p.Port < 1024 || p.Port > 65000 {
			return cli.Usagef("bench host: want 2 to %d --offices, 1 to 100000 --dossiers, and a --port of 1024 to 65000", all)
		}
		return b.run(std, func(emit emitter) error {
			p.Config = b.Config
			return bench.Host(ctx, p, emit)
		})
	}
	return c
}
