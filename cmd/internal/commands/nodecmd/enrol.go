package nodecmd

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"path/filepath"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/serving"
	"motcua/cmd/internal/enrol"
	"motcua/cmd/internal/system"
	"motcua/node/server"
)

func nodeEnrolCommand() *cli.Command {
	c := cli.New("node enrol", "[TOKEN]", "make this machine the node of an office; it asks three questions",
		"motcua node enrol\n"+
			"motcua node enrol --data /var/lib/motcua/node --addr node.dien-khanh.example.vn:8600 "+
			"--portal https://dien-khanh.example.vn token.txt")
	var a enrol.Answers
	dir := c.Flags.String("data", "", "`folder` for the node's data; the questions take that of the service")
	c.Flags.StringVar(&a.Addr, "addr", "", "`host:port` (UDP) at which other machines reach this node")
	c.Flags.StringVar(&a.Portal, "portal", "", "`URL` that people type")
	var how enrolFlags
	c.Flags.StringVar(&how.listen, "listen", ":0", "UDP `host:port` used for the enrolment itself")
	c.Flags.BoolVar(&how.empty, "empty", false, "start without the office's records, even if it has a backup")
	lang := c.Flags.String("lang", "vi", "`language` of the questions: vi or en")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) (err error) {
		if *lang != "vi" && *lang != "en" {
			return cli.Usagef("%s: unknown language %q; want vi or en", c.Name, *lang)
		}
		if len(args) == 0 && std.In != nil {
			v := enrol.Interview{
				In: bufio.NewScanner(std.In), Out: std.Out, English: *lang == "en", Local: enrol.LocalAddress,
			}
			*dir = filepath.Clean(cmp.Or(*dir, system.NodeFolder()))
			return enrolByQuestions(ctx, c, v, a, *dir, how)
		}
		*lang = "en" // the flag is for the questions: without them, success and failure are in English
		if err := cli.RequireData(c.Name, *dir); err != nil {
			return err
		}
		if len(args) != 1 || a.Addr == "" {
			return cli.Usagef("node enrol: give --addr and the token's file, or - to read the token from standard input")
		}
		if a.Token, err = enrol.ReadToken(args[0], std.In); err != nil {
			return err
		}
		if err := enrolNode(ctx, a, *dir, how); err != nil {
			return err
		}
		fmt.Fprintf(std.Out, "This machine is the node of %s now. Start it with: %s\n",
			a.Token.Office, a.StartCommand(*dir))
		return nil
	}
	return c
}

type enrolFlags struct {
	listen string
	empty  bool
}

func enrolNode(ctx context.Context, a enrol.Answers, dir string, how enrolFlags) error {
	err := server.Restoration{
		Dir: dir, Token: a.Token, Addr: a.Addr, Portal: a.Portal,
		Listen: func() (net.PacketConn, error) { return serving.ListenUDP(how.listen) },
	}.EnrolEmpty(ctx, how.empty)
	b, refused := errors.AsType[*server.BackupError](err)
	if !refused {
		return err
	}
	err = cli.Errorf("the office has a backup at %s, up to %s", b.Target, cli.ShortTime(b.Until))
	if b.Until.IsZero() {
		err = cli.Errorf("the office may have a backup at %s, which does not answer", b.Target)
	}
	return cli.Errorf("%w; restore it with motcua restore --data %s, "+
		"or repeat this with --empty to start without its records", err, dir)
}

// enrolByQuestions also starts the service. Repeated after a failure, it does what is left.
func enrolByQuestions(
	ctx context.Context, c *cli.Command, v enrol.Interview, given enrol.Answers, dir string, how enrolFlags,
) error {
	if dir == system.NodeFolder() {
		if err := system.Prepare(ctx); err != nil {
			return cli.Usagef("node enrol: %v", err)
		}
	}
	err := serving.ForOwner(c, func() error { // the service must own the folder before it starts
		if server.Enrolled(dir) == nil {
			if server.Restoring(dir) && !server.HasStore(dir) {
				return enrolNode(ctx, given, dir, how)
			}
			v.Say("Máy này đã được đăng ký.\n", "This machine is enrolled.\n")
			return nil
		}
		a, err := askUntil(ctx, v, given)
		if err != nil {
			return cli.Usagef("node enrol: %v, and nothing has changed; "+
				"in a script, give --data, --addr and the token's file", err)
		}
		v.Say("Đang đăng ký với tỉnh…\n", "Enrolling with the province…\n")
		if err = enrolNode(ctx, a, dir, how); err != nil && !server.Restoring(dir) {
			v.Say("Chưa đăng ký được. Kiểm tra mạng rồi làm lại, hoặc đọc dòng dưới đây cho CNTT tỉnh.\n",
				"That has failed. Check the connection and try again, or read the following to province IT.\n")
		}
		return err
	})
	if err != nil {
		return err
	}
	return startEnrolled(ctx, v, dir)
}

// askUntil lets Ctrl-C end the questions, which a read from the terminal does not notice.
func askUntil(ctx context.Context, v enrol.Interview, a enrol.Answers) (enrol.Answers, error) {
	done := make(chan error, 1)
	go func() {
		var err error
		a, err = v.Ask(a)
		done <- err
	}()
	select {
	case err := <-done:
		return a, err
	case <-ctx.Done():
		return enrol.Answers{}, enrol.ErrNoAnswer
	}
}

func startEnrolled(ctx context.Context, v enrol.Interview, dir string) error {
	place, err := server.PlaceOf(dir)
	if err != nil {
		return err
	}
	a, err := enrol.Answers{Addr: place.Addr, Portal: place.Portal}, system.ErrNoManager
	if dir == system.NodeFolder() {
		err = system.Start(ctx)
	}
	switch unmanaged := errors.Is(err, system.ErrNoManager); {
	case unmanaged && dir == system.NodeFolder() && os.Getpid() == 1: // the image has the command
		v.Say("Xong. Hãy khởi động container với cùng volume này.\n", "Done. Start the container with this volume.\n")
		return nil
	case unmanaged:
		v.Say("Xong. Khởi động bằng lệnh: %s\n", "Done. Start it with: %s\n", a.StartCommand(dir))
		return nil
	case !a.FitService():
		v.Say("Dịch vụ dùng cổng 8600 và 443 (HTTPS). Hãy chuyển tiếp %s và %s đến hai cổng đó.\n",
			"The service listens on ports 8600 and 443 (HTTPS). Have %s and %s forwarded to them.\n",
			a.Addr, a.Portal)
	}
	tool, errTool := adminsocket.NewClient(dir)
	if err := errors.Join(err, errTool); err != nil {
		return cli.Errorf("the machine is enrolled, but its service does not start: %w", err)
	}
	var s server.Status
	patience := time.Now().Add(15 * time.Second) // for the line, which the doctor is asked about next
	up := func() bool { return tool.Get(ctx, "/status", &s) == nil && (s.Directory || time.Now().After(patience)) }
	if err := awaitNode(ctx, tool, 2*time.Minute, up); err != nil {
		return err
	}
	v.Say("Xong. Máy của cơ quan %s đang chạy và tự chạy lại khi bật máy.\nCán bộ đăng nhập tại %s/vi/desk\n",
		"Done. The node of %s runs, and starts with the machine.\nStaff sign in at %s/en/desk\n", s.Office, s.Portal)
	return nil
}
