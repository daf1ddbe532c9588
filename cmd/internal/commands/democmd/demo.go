package democmd

import (
	"context"
	"fmt"
	"io"
	"net"
	"os"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/demo"
	"motcua/cmd/internal/demo/tour"
	"motcua/node/testkit/mock/trustmock"
)

func DemoCommands() []*cli.Command {
	return []*cli.Command{
		demoCommand(), demoStatusCommand(),
		demoOrderCommand("cut", "take an office offline: it loses every peer, but its own desks still reach it"),
		demoOrderCommand("heal", "bring an office back online"),
		demoOrderCommand("stop", "kill an office or directory server at once (its data is kept)"),
		demoOrderCommand("start", "start an office or directory server that was stopped"),
	}
}

func demoCommand() *cli.Command {
	c := cli.New("demo", "", "run a small province on this machine until Ctrl-C; begin with --tour",
		"motcua demo --tour\nmotcua demo --state 2025                  # empty offices, one process each\n"+
			"motcua demo --tour --data ~/motcua-tour   # keeps its data, and resumes from it")
	dir := c.Flags.String("data", "",
		"keep the province's data in this `folder` and resume from it (default: a temporary one)")
	port := c.Flags.Int("port", demo.DefaultPort, "first of the `ports` used on 127.0.0.1 (UDP and TCP)")
	phones := c.Flags.String("phones", "", "this machine's `IP` address on your network, for a phone to scan documents")
	state := provincecmd.StateFlag(c, "2019")
	asTour := c.Flags.Bool("tour", false, "run today's Khánh Hòa, with three months of made-up dossiers behind it")
	seed := c.Flags.Uint64("seed", tour.DefaultSeed, "`number` from which a tour makes up its people and dossiers")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		if *port < 1024 || *port > 65000 {
			return cli.Usagef("demo: --port %d: want 1024 to 65000", *port)
		}
		if *phones != "" && net.ParseIP(*phones) == nil {
			return cli.Usagef("demo: --phones %q: want an address without a port, such as 192.168.1.10", *phones)
		}
		o := demo.Options{Dir: *dir, Port: *port, Phones: *phones, State: *state}
		if *asTour || tour.IsIn(*dir) {
			return runTour(ctx, std, o, *seed)
		}
		if *seed != tour.DefaultSeed {
			return cli.Usagef("demo: --seed is for a tour; add --tour")
		}
		return runDemo(ctx, std, o)
	}
	return c
}

func runDemo(ctx context.Context, std cli.Stdio, o demo.Options) error {
	exe, err := os.Executable()
	if err != nil {
		return fmt.Errorf("demo: find this program: %w", err)
	}
	o.Exe = exe
	begun := time.Now()
	d, err := demo.Start(ctx, o)
	if err != nil {
		return err
	}
	defer d.Close()
	printProvince(std.Out, d, time.Since(begun))
	err = d.Serve(ctx)
	fmt.Fprintln(std.Out, "\nstopping …")
	return err
}

func printProvince(w io.Writer, d *demo.Demo, took time.Duration) {
	p := d.Plan
	fmt.Fprintf(w, "A small province is ready (%.1f s): %d directory servers, %d offices.\n",
		took.Seconds(), len(p.Servers), len(p.Offices))
	fmt.Fprintf(w, "State: %s.\n\n", p.State.Title())
	t := cli.Columns(w)
	fmt.Fprintln(t, "OFFICE\tPORTAL (desk: /vi/desk)\tNAME FOR COMMANDS")
	for _, o := range p.Offices {
		fmt.Fprintf(t, "%s\t%s\t%s\n", o.Name, o.Portal(), o.Slug)
	}
	t.Flush()
	if len(d.Accounts) == 0 {
		fmt.Fprint(w, "\nResumed: accounts and passwords are those of the first start.\n")
	} else {
		fmt.Fprint(w, "\nAccounts (random passwords, shown this once):\n\n")
		t = cli.Columns(w)
		fmt.Fprintln(t, "LOGIN\tPASSWORD\tWHO")
		for _, a := range d.Accounts {
			fmt.Fprintf(t, "%s\t%s\t%s\n", a.Login, a.Password, a.Who)
		}
		t.Flush()
	}
	if _, err := os.Stat(d.RecoveryFolder()); err == nil {
		fmt.Fprintf(w, "\nEvery office streams its encrypted backup to a backup target. "+
			"The shares that open one (of this demo only): %s\n", d.RecoveryFolder())
	}
	fmt.Fprintf(w, "\nSignatories sign results with the PIN %s. To check one: motcua verify --roots %s FILE.pdf\n",
		trustmock.PIN, d.RootsFolder())
	fmt.Fprintf(w, "\nWhat applicants are told by e-mail and SMS comes here, and goes no further: %s\n", d.LetterFolder())
	fmt.Fprintf(w, "The summaries of fee receipts come to a mock of the tax office: %s\n", d.TaxFolder())
	fmt.Fprintf(w, "The province's one address leads to an office that runs: %s\n", d.Address)
	fmt.Fprintf(w, "A mock of the National Portal, VNeID and a bank, with a switch for an outage: %s\n", d.Nation.URL)
	_, home, _ := p.Home()
	fmt.Fprintf(w, "\nFrom another terminal:\n  motcua demo status\n"+
		"  motcua demo cut %-12s # then submit, accept, forward: both sides go on\n"+
		"  motcua demo heal %-11s # what waited arrives, once\n"+
		"  motcua demo stop dir-1       # a directory server dies; nobody notices\n"+
		"Stop everything with Ctrl-C.\n", home, home)
}

func demoStatusCommand() *cli.Command {
	c := cli.New("demo status", "", "show which servers run, which are offline, and what waits to be sent",
		"motcua demo status --json")
	dir := c.Flags.String("data", "", "`folder` of the demo (default: the one started last)")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		s, err := demo.GetStatus(ctx, *dir)
		if err != nil {
			return err
		}
		return cli.Show(std, *asJSON, s, printStatus)
	}
	return c
}

func printStatus(w io.Writer, s demo.Status) {
	t := cli.Columns(w)
	fmt.Fprintln(t, "SERVER\tSTATE\tFOLLOWS\tEDITION")
	for _, v := range s.Servers {
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\n", v.Name, cli.UpOrDown(v.Up, v.Line), cli.Dash(v.Leader), number(v.Up, v.Edition))
	}
	fmt.Fprintln(t, "\t\t\t\nOFFICE\tSTATE\tWAITING\tEDITION\tNAME FOR COMMANDS")
	for _, v := range s.Offices {
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\t%s\n", v.Name, cli.UpOrDown(v.Up, v.Line), number(v.Up, uint64(v.Waiting)),
			number(v.Up, v.Edition), v.Slug)
	}
	t.Flush()
}

func number(known bool, n uint64) string {
	if !known {
		return "-"
	}
	return fmt.Sprint(n)
}

func demoOrderCommand(verb, short string) *cli.Command {
	c := cli.New("demo "+verb, "OFFICE|SERVER", short, "motcua demo "+verb+" dien-khanh")
	dir := c.Flags.String("data", "", "`folder` of the demo (default: the one started last)")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if len(args) != 1 {
			return cli.Usagef("demo %s: name one office or server, as in: motcua demo %s dien-khanh", verb, verb)
		}
		said, err := demo.Order(ctx, *dir, verb, args[0])
		if err == nil {
			fmt.Fprintln(std.Out, said)
		}
		return err
	}
	return c
}
