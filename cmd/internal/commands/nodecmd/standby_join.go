package nodecmd

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/url"
	"path/filepath"
	"strconv"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/system"
	"motcua/node/server"
	"motcua/replication/job"
)

// StandbyCommands returns them all.
func StandbyCommands() []*cli.Command {
	return []*cli.Command{standbyMove(), standbyCommand(), takeOver(), read(), wipe()}
}

// Listen opens the socket from which a second machine dials.
func Listen() (net.PacketConn, error) { return net.ListenPacket("udp", ":0") }

// end is one end of a move or a standby, as its flags say.
type end struct {
	name              string
	move              bool
	dir, addr, portal *string
}

func addFlags(c *cli.Command, move bool) end {
	return end{
		name: c.Name, move: move, dir: c.Flags.String("data", "", "`folder` with the node's data"),
		addr:   c.Flags.String("addr", "", "on the second machine: the `host:port` (UDP) at which others will reach it"),
		portal: c.Flags.String("portal", "", "on the second machine: the `URL` that people will type (default: as before)"),
	}
}

// invites tells whether the command is typed at the office.
func (e end) invites(args []string) bool {
	return len(args) == 0 && *e.addr+*e.portal == "" && !server.StandsBy(*e.dir)
}

func (e end) invite(ctx context.Context, std cli.Stdio) error {
	tool, err := adminsocket.NewClient(*e.dir)
	if err != nil {
		return err
	}
	var made struct{ Invitation string }
	if err := tool.Post(ctx, "/standby/invite", map[string]bool{"move": e.move}, &made); err != nil {
		return err
	}
	fmt.Fprintf(std.Out, "%s\n\nThis invitation gives one machine the office's dossiers and keys, within 24 hours. "+
		"Keep it secret.\nOn that machine, type this and paste the invitation:\n"+
		"  motcua %s --data %s --addr HOST:8600 -\n", made.Invitation, e.name, system.NodeFolder())
	return nil
}

// maxInvitation bounds what is read from standard input.
const maxInvitation = 4 << 10

// join does nothing in a folder that has joined, so that a move can be repeated as it was. A standby there refuses an
// invitation: the office may have dropped it.
func (e end) join(ctx context.Context, std cli.Stdio, args []string) error {
	if server.StandsBy(*e.dir) {
		if !e.move && len(args) > 0 {
			return fmt.Errorf("standby: %s has joined an office already, so the invitation is not used. To go on as "+
				"before, give --data alone. If the office has dropped this standby, stop its node, empty the folder "+
				"with motcua node wipe, and repeat", *e.dir)
		}
		return nil
	}
	if len(args) != 1 || *e.addr == "" {
		return cli.Usagef("%s: on the second machine give --addr, and - to read the invitation from standard input; "+
			"at the office give --data alone", e.name)
	}
	if err := e.checkPlace(); err != nil {
		return err
	}
	text := args[0]
	if text == "-" {
		fmt.Fprintln(std.Err, "Paste the invitation, and press Enter.")
		text, _ = bufio.NewReader(io.LimitReader(std.In, maxInvitation)).ReadString('\n') // what is short is refused
	}
	v, err := server.ParseInvitation(text)
	if err != nil {
		return err
	}
	if v.Move != e.move {
		return cli.Usagef("%s: the invitation was made by the other command; type the same at both ends", e.name)
	}
	return server.StandbyConfig{Dir: *e.dir, Listen: Listen}.Join(ctx, v, *e.addr, *e.portal)
}

func (e end) checkPlace() error {
	host, port, _ := net.SplitHostPort(*e.addr)
	if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 || host == "" {
		return cli.Usagef("%s: --addr %q: want HOST:PORT, as in node.dien-khanh.example.vn:8600", e.name, *e.addr)
	}
	u, err := url.Parse(*e.portal)
	if *e.portal != "" && (err != nil || u.Host == "" || u.Scheme != "http" && u.Scheme != "https") {
		return cli.Usagef("%s: --portal %q: want an address such as https://dien-khanh.example.vn", e.name, *e.portal)
	}
	return nil
}

// fill runs what writes into the folder, and then gives the folder to the user of the service.
func (e end) fill(ctx context.Context, write func() error) error {
	if filepath.Clean(*e.dir) == system.NodeFolder() {
		if err := system.Prepare(ctx); err != nil {
			return cli.Usagef("%s: %v", e.name, err)
		}
	}
	claim, unknown := system.OwnerOf(*e.dir)
	err := write()
	if unknown == nil && (err == nil || server.StandsBy(*e.dir)) {
		err = errors.Join(err, claim.Restore())
	}
	return err
}

// start starts the service, if the folder is its own.
func (e end) start(ctx context.Context, std cli.Stdio) error {
	err := system.ErrNoManager
	if filepath.Clean(*e.dir) == system.NodeFolder() {
		err = system.Start(ctx)
	}
	switch {
	case errors.Is(err, system.ErrNoManager):
		fmt.Fprintf(std.Out, "Unless a host serves this folder, start it with: motcua node serve --data %s "+
			"--listen :PORT, and the flags for browsers\n", *e.dir)
	case err != nil:
		return fmt.Errorf("the folder is ready, but its service does not start: %w", err)
	default:
		fmt.Fprintln(std.Out, "Its service runs, and starts with the machine.")
	}
	return nil
}

func standbyMove() *cli.Command {
	c := cli.New("node move", "[-]", "move an office: type it at the office, and then on the new machine",
		"motcua node move --data /var/lib/motcua/host/H32.22651\n"+
			"motcua node move --data /var/lib/motcua/node --addr node.dien-khanh.example.vn:8600 -")
	e := addFlags(c, true)
	c.NeedData()
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if e.invites(args) {
			return e.invite(ctx, std)
		}
		err := e.fill(ctx, func() error {
			if err := e.join(ctx, std, args); err != nil {
				return err
			}
			std, stop := cli.Busy(std, c.Name) // not before, for join waits for the invitation
			defer stop()
			return e.fetch(ctx, std)
		})
		if err != nil {
			return err
		}
		return e.start(ctx, std)
	}
	return c
}

const (
	standbyProgressEvery = 5 * time.Second
	// patience is for how long a move waits for an old machine that has gone silent.
	patience = 2 * time.Minute
)

// fetch copies the office and takes it over.
func (e end) fetch(ctx context.Context, std cli.Stdio) error {
	s, err := server.OpenStandby(server.StandbyConfig{Dir: *e.dir, Listen: Listen})
	if err != nil {
		return err
	}
	running, stop := context.WithCancelCause(ctx)
	if !s.Status().Standby.Move {
		stop(errors.New("this folder is a standby's: start its node, and use motcua node take-over"))
	}
	told := make(chan struct{})
	go func() {
		defer close(told)
		job.Run(running, nil, progress(std, s, stop))
	}()
	err = s.Run(running)
	why := context.Cause(running)
	stop(nil)
	<-told
	switch {
	case err != nil:
		return fmt.Errorf("move: %w; to begin again, empty the folder with motcua node wipe", err)
	case ctx.Err() != nil && server.StandsBy(*e.dir):
		return errors.New("move: it was interrupted; repeat the command to go on")
	case server.StandsBy(*e.dir):
		return fmt.Errorf("move: %w", why)
	}
	fmt.Fprintf(std.Out, "Office %s is in %s, and its old machine has stopped for good.\n", s.Status().Office, *e.dir)
	return nil
}

// progress says how the copying goes, and gives up when nothing has worked for some time.
func progress(std cli.Stdio, s *server.Standby, giveUp func(error)) job.Job {
	well, fetched := time.Now(), int64(0)
	tell := func(context.Context) error {
		now := s.Status().Standby
		switch {
		case now.Problem == "" || now.Fetched > fetched:
			well, fetched = time.Now(), now.Fetched
			fmt.Fprintf(std.Err, "%d MiB are here\n", fetched>>20)
		case time.Since(well) > patience:
			giveUp(fmt.Errorf("%s; fix that, and repeat the command to go on", now.Problem))
		default:
			fmt.Fprintf(std.Err, "%s; trying again\n", now.Problem)
		}
		return nil
	}
	return job.Job{Name: "move/progress", Do: tell, Delay: standbyProgressEvery, Every: standbyProgressEvery}
}

func standbyCommand() *cli.Command {
	c := cli.New("node standby", "[-]", "give an office a standby: type it at the office, and then on the standby",
		"motcua node standby --data /var/lib/motcua/node\n"+
			"motcua node standby --data /var/lib/motcua/node --addr standby.trung-tam.example.vn:8600 -")
	e := addFlags(c, false)
	drop := c.Flags.Bool("drop", false, "at the office: do without its standby, or call a move off")
	risk := c.Flags.Bool(riskFlag, false, "with --drop, offline: the standby has not taken over, and is switched off")
	c.NeedData()
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		switch {
		case *drop:
			return e.drop(ctx, std, *risk)
		case *risk:
			return cli.Usagef("%s: --%s needs --drop", c.Name, riskFlag)
		case e.invites(args):
			return e.invite(ctx, std)
		}
		if err := e.fill(ctx, func() error { return e.join(ctx, std, args) }); err != nil {
			return err
		}
		fmt.Fprintln(std.Out, "This machine has joined as the office's standby. It fetches its copy while its node "+
			"runs; motcua node status says whether the office admits it, and how far it has come.")
		return e.start(ctx, std)
	}
	return c
}

func (e end) drop(ctx context.Context, std cli.Stdio, risk bool) error {
	tool, err := adminsocket.NewClient(*e.dir)
	if err == nil {
		err = tool.Post(ctx, "/standby/drop", map[string]bool{"riskTwoWriters": risk}, nil)
	}
	if err == nil {
		fmt.Fprintln(std.Out, "The office has no standby. The other machine still holds its dossiers and keys: "+
			"stop the node there, and delete them with motcua node wipe --force.")
	}
	return err
}
