package provincecmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"maps"
	"slices"
	"strconv"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/directory/backuppolicy"
	"motcua/directory/health"
	"motcua/directory/server"
)

// overview is what guardian show prints.
type overview struct {
	Policy  backuppolicy.Policy `json:"policy"`
	Stores  []server.StoreKept  `json:"stores"`
	Offices []guarded           `json:"offices"`
}

type guarded struct {
	Office directory.OfficeCode `json:"office"`
	Name   string               `json:"name"`
	health.Guarded
}

func showCommand() *cli.Command {
	c := cli.New("guardian show", "", "show who keeps each office's backup, the limits and the stores",
		"motcua guardian show --data /var/lib/motcua/directory")
	reach := DirectoryFlag(c)
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		p, err := open(ctx, reach)
		if err != nil {
			return err
		}
		v := overview{Policy: p.policy, Offices: []guarded{}}
		var all health.Province
		if err := cmp.Or(p.tool.Get(ctx, "/health", &all), p.tool.Get(ctx, "/guardian/stores", &v.Stores)); err != nil {
			return err
		}
		for _, o := range all.Offices {
			v.Offices = append(v.Offices, guarded{o.Code, o.Name.VI, *cmp.Or(o.Backup, &health.Guarded{})})
		}
		slices.SortFunc(v.Offices, func(a, b guarded) int {
			return cmp.Or(cmp.Compare(a.Guardian, b.Guardian), cmp.Compare(a.Office, b.Office))
		})
		return cli.Show(std, *asJSON, v, printOverview)
	}
	return c
}

func printBackupPolicy(w io.Writer, p backuppolicy.Policy) {
	t := cli.Columns(w)
	quota, reserve := p.Limits()
	fmt.Fprintf(t, "quota\t%d GiB for each office\nreserve\t%d GiB of a backup target's disk\n", quota>>30, reserve>>30)
	fmt.Fprintf(t, "share\t%d offices for each node\n", cmp.Or(p.Share, backuppolicy.DefaultShare))
	all := strings.Trim(fmt.Sprint(p.All), "[]")
	fmt.Fprintf(t, "all offices\t%s\n", cmp.Or(all, "auto: the office above, then the directory's servers"))
	for _, office := range slices.Sorted(maps.Keys(p.Chosen)) {
		fmt.Fprintf(t, "%s\t%s\n", office, p.Chosen[office])
	}
	for _, s := range p.Stores {
		fmt.Fprintf(t, "%s\t%s\n", s.Name, s.Server)
	}
	t.Flush()
}

func printOverview(w io.Writer, v overview) {
	printBackupPolicy(w, v.Policy)
	for _, s := range v.Stores {
		if s.Problem != "" {
			fmt.Fprintf(w, "\nThis server cannot use %s: %s\n", s.Name, s.Problem)
		}
		if s.KeepsVersions {
			fmt.Fprintf(w, "\n%s keeps versions, so destroyed records stay in it: "+
				"see manual/province/backup-and-recovery.md\n", s.Name)
		}
	}
	t := cli.Columns(w)
	fmt.Fprintln(t, "\nOFFICE\tBACKUP TARGET\tMOVING TO\tGiB\tFULL IN\tNAME")
	for _, o := range v.Offices {
		full := "-"
		if o.FullIn != nil {
			full = strconv.Itoa(*o.FullIn) + " days"
		}
		if o.MovingTo == o.Guardian && o.Guardian != "" {
			o.MovingTo = "(full backup)"
		}
		fmt.Fprintf(t, "%s\t%s\t%s\t%.1f\t%s\t%s\n", o.Office, cli.Dash(o.Guardian), cli.Dash(o.MovingTo),
			float64(o.Bytes)/(1<<30), full, o.Name)
	}
	t.Flush()
	for _, o := range v.Offices {
		if chosen := string(v.Policy.Chosen[o.Office]); chosen != "" && chosen != cmp.Or(o.MovingTo, o.Guardian) {
			fmt.Fprintf(w, "%s does not use %s. It lacks the edition or an upgrade, "+
				"or that backup target is on its own server or already backs up its limit of offices.\n", o.Office, chosen)
		}
	}
}
