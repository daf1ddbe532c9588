package democmd

import (
	"cmp"
	"context"

	"motcua/cmd/bench"
	"motcua/cmd/internal/cli"
)

func benchProvinceCommand() *cli.Command {
	c := cli.New("bench province", "", "run all offices of a province through a working day, and check the invariants",
		"motcua bench province --short\nmotcua bench province --json > measurements.jsonl")
	b := addBenchFlags(c, peersHelp, "a quick run: 5 offices, 24 dossiers, and no peer",
		"`folder` for the data, 10 GB (default: that of temporary files)")
	var p bench.ProvinceConfig
	c.Flags.IntVar(&p.Offices, "offices", 0, "`number` of offices (default 172)")
	c.Flags.IntVar(&p.Dossiers, "dossiers", 0, "`number` of dossiers in the day (default 8000)")
	c.Flags.IntVar(&p.Port, "port", 18600, "first of the `ports` used on 127.0.0.1 (UDP and TCP)")
	c.Flags.BoolVar(&p.Keep, "keep", false, "leave the data folders and their logs in --dir")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		offices, dossiers := 172, 8000
		if b.Short {
			offices, dossiers = bench.FewestOffices, 24
		}
		p.Offices, p.Dossiers = cmp.Or(p.Offices, offices), cmp.Or(p.Dossiers, dossiers)
		switch {
		case p.Offices < bench.FewestOffices || p.Offices > 172:
			return cli.Usagef("bench province: --offices %d: want %d to 172", p.Offices, bench.FewestOffices)
		case p.Dossiers < 1 || p.Dossiers > 100_000:
			return cli.Usagef("bench province: --dossiers %d: want 1 to 100000", p.Dossiers)
		case p.Port < 1024 || p.Port > 65000:
			return cli.Usagef("bench province: --port %d: want 1024 to 65000", p.Port)
		}
		return b.run(std, func(emit emitter) error {
			p.Config = b.Config
			return bench.Province(ctx, p, emit)
		})
	}
	return c
}
