package hostcmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/host"
	"motcua/directory"
	"motcua/directory/input"
)

const (
	// enrolAtOnce stays below the strangers that a directory server serves from one address.
	enrolAtOnce = 8
	// stallTime is for how long a command waits while none of its offices gets further.
	stallTime = 5 * time.Minute
)

// hostTool is a command that asks the running host.
func hostTool(
	name, args, short, example string, run func(context.Context, cli.Stdio, *adminsocket.Client, []string) error,
) *cli.Command {
	c := cli.New(name, args, short, "motcua "+name+" --data /var/lib/motcua/host "+example)
	dir := c.Flags.String("data", "", Folder)
	c.Run = func(ctx context.Context, std cli.Stdio, words []string) error {
		if len(words) != len(strings.Fields(args)) {
			return cli.Usagef("%s: want %s, as in: %s", name, args, c.Example)
		}
		if err := cli.RequireData(name, *dir); err != nil {
			return err
		}
		tool, err := adminsocket.NewClient(*dir)
		if err == nil {
			err = run(ctx, std, tool, words)
		}
		if err != nil {
			return fmt.Errorf("%s: %w", name, err)
		}
		return nil
	}
	return c
}

func enrolCommand() *cli.Command {
	var v invitation
	run := func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, args []string) error {
		if err := invitationFile(args[0]).Load(&v); err != nil {
			return err
		}
		if len(v.Offices) == 0 {
			return fmt.Errorf("%s invites no office; name a file that motcua host invite has written", args[0])
		}
		return v.carryOut(ctx, std, tool)
	}
	c := hostTool("host enrol", "INVITATION", "enrol and start the offices of a file of host invite",
		"invitations/host-1.example.vn.invitation", run)
	c.Flags.BoolVar(&v.empty, "empty", false, "start offices without their records, even if they have a backup")
	return c
}

// Enrol does what "host enrol" does, for offices that all name the same server.
func Enrol(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, all []host.Enrolment) error {
	var v invitation
	for _, e := range all {
		t, err := directory.ParseToken(e.Token)
		if err != nil {
			return err
		}
		v.Server = e.Server
		v.Offices = append(v.Offices, invitee{Office: t.Office, Portal: e.Portal, Token: e.Token})
	}
	return v.carryOut(ctx, std, tool)
}

func (v invitation) carryOut(ctx context.Context, std cli.Stdio, tool *adminsocket.Client) error {
	if err := tool.Get(ctx, "/hosted", nil); err != nil {
		return err
	}
	fmt.Fprintf(std.Err, "Enrolling %d offices…\n", len(v.Offices))
	enrolled, refused := v.enrol(ctx, tool)
	offices, err := await(ctx, tool, enrolled, hasStarted)
	if err != nil {
		return err
	}
	running := 0
	for _, o := range offices {
		fmt.Fprintf(std.Out, "%-10s  %-8s  %s\n", o.Office, o.State, o.Portal)
		if o.State == host.Running {
			running++
		} else if o.State != host.Stopped && o.State != host.Moved {
			refused = append(refused, fmt.Sprintf("%s does not run: %s", o.Office, o.Problem))
		}
	}
	fmt.Fprintf(std.Out, "%d of %d offices run on %s.\n", running, len(v.Offices), v.Server)
	if len(refused) > 0 {
		return fmt.Errorf("fix the following, and repeat the command:\n%s", strings.Join(refused, "\n"))
	}
	return nil
}

// enrol returns the offices that are enrolled, and why the others are not: each cause once.
func (v invitation) enrol(
	ctx context.Context, tool *adminsocket.Client,
) (done []directory.OfficeCode, refused []string) {
	errs := inTurns(len(v.Offices), enrolAtOnce, func(i int) error {
		return tool.Post(ctx, "/enrol", v.enrolment(i), nil)
	})
	var causes []string
	by := map[string][]string{}
	for i, err := range errs {
		if err == nil {
			done = append(done, v.Offices[i].Office)
			continue
		}
		if by[err.Error()] = append(by[err.Error()], string(v.Offices[i].Office)); len(by[err.Error()]) == 1 {
			causes = append(causes, err.Error())
		}
	}
	for _, cause := range causes {
		refused = append(refused, someOf(by[cause])+": "+cause)
	}
	return done, refused
}

// inTurns calls do with 0 to n-1, some at once, and returns the error of each call.
func inTurns(n, atOnce int, do func(i int) error) []error {
	errs := make([]error, n)
	turns := make(chan struct{}, atOnce)
	var work sync.WaitGroup
	for i := range n {
		turns <- struct{}{}
		work.Go(func() {
			defer func() { <-turns }()
			errs[i] = do(i)
		})
	}
	work.Wait()
	return errs
}

// someOf names the first few of many offices.
func someOf(codes []string) string {
	const few = 4
	if len(codes) > few {
		return fmt.Sprintf("%s (+%d)", strings.Join(codes[:few], ", "), len(codes)-few)
	}
	return strings.Join(codes, ", ")
}

// hasStarted tells whether the host is through with the start of an office, with or without success.
func hasStarted(o host.Office) bool { return o.State != host.Starting && o.State != host.Waiting }

// await returns some offices once each has settled.
func await(
	ctx context.Context, tool *adminsocket.Client, codes []directory.OfficeCode, settled func(host.Office) bool,
) ([]host.Office, error) {
	for most, moved := 0, time.Now(); time.Since(moved) < stallTime; {
		var s host.Status
		if err := tool.Get(ctx, "/hosted", &s); err != nil {
			return nil, err
		}
		done := slices.DeleteFunc(s.Offices, func(o host.Office) bool {
			return !slices.Contains(codes, o.Office) || !settled(o)
		})
		if len(done) == len(codes) {
			return done, nil
		}
		if len(done) > most {
			most, moved = len(done), time.Now()
		}
		select {
		case <-ctx.Done():
			return nil, ctx.Err()
		case <-time.After(200 * time.Millisecond):
		}
	}
	return nil, errors.New("the host has the order, but is not done with it; see motcua host status")
}

func startCommand() *cli.Command {
	return orderCommand("start", "OFFICE", "start an office that is stopped, or try a failing one at once", "H32.22366",
		host.Running)
}

func stopCommand() *cli.Command {
	return orderCommand("stop", "OFFICE", "stop an office until host start, also across restarts of the server",
		"H32.22366", host.Stopped)
}

func renameCommand() *cli.Command {
	return orderCommand("rename", "OFFICE PORTAL", "give an office's portal another name; the office restarts",
		"H32.22366 https://nha-trang.motcua.example.vn", host.Running)
}

// orderCommand gives the host an order about one office, and waits until the office is as wanted.
func orderCommand(verb, args, short, example string, want host.State) *cli.Command {
	run := func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, words []string) error {
		q := host.Order{Office: directory.OfficeCode(input.Code(words[0]))}
		if len(words) > 1 {
			q.Portal = strings.TrimSuffix(strings.ToLower(words[1]), "/")
		}
		if err := tool.Post(ctx, "/"+verb, q, nil); err != nil {
			return err
		}
		all, err := await(ctx, tool, []directory.OfficeCode{q.Office}, func(o host.Office) bool {
			return o.State != host.Starting
		})
		if err != nil {
			return err
		}
		if o := all[0]; o.State != want {
			return fmt.Errorf("%s is %s: %s", o.Office, o.State, o.Problem)
		}
		fmt.Fprintf(std.Out, "%s is %s: %s\n", q.Office, want, all[0].Portal)
		return nil
	}
	return hostTool("host "+verb, args, short, example, run)
}

// PrintStatus prints a line for each office.
func PrintStatus(w io.Writer, s host.Status) {
	t := cli.Columns(w)
	fmt.Fprintln(t, "office\tstate\tsince\tportal\taddress\tnote")
	running := 0
	for _, o := range s.Offices {
		note := o.Problem
		if o.State == host.Running {
			running++
			note = runningNote(o)
		}
		fmt.Fprintf(t, "%s\t%s\t%s\t%s\t%s\t%s\n", o.Office, o.State, o.Since.In(directory.Zone).Format("02/01 15:04"),
			cli.Dash(o.Portal), cli.Dash(o.Addr), cli.Dash(note))
	}
	t.Flush()
	fmt.Fprintf(w, "%d of %d offices run.\n", running, len(s.Offices))
}

func runningNote(o host.Office) string {
	switch {
	case o.Node == nil:
		return "it does not answer"
	case o.Failures > 0:
		return "started again after: " + o.Problem
	case o.Node.Standby != nil && o.Node.Standby.Here:
		return "it is the standby of " + o.Node.Standby.Other
	case !o.Node.Directory:
		return "the directory is out of reach"
	case o.Node.Waiting > 0:
		return fmt.Sprintf("transfers waiting: %d", o.Node.Waiting)
	}
	return ""
}
