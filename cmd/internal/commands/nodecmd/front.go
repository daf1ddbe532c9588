package nodecmd

import (
	"context"
	"fmt"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/serving"
	"motcua/cmd/internal/system"
	"motcua/node/account/entrypoint"
)

func FrontCommand() *cli.Command {
	c := cli.New("front", "PORTAL…",
		"serve the province's one address: lead to an office that answers, and share sign-ins between offices",
		"motcua front --http 127.0.0.1:8070 https://trung-tam.example.vn https://nha-trang.example.vn")
	listen := c.Flags.String("http", "127.0.0.1:8070", "TCP `host:port` for the reverse proxy")
	c.Run = func(ctx context.Context, std cli.Stdio, portals []string) error {
		if len(portals) == 0 {
			return cli.Usagef("front: name the portals of two or three offices; the others are learnt from them")
		}
		door, err := entrypoint.NewDoor(portals, time.Now, serving.NewLog(std, false))
		if err != nil {
			return cli.Usagef("front: %v", err)
		}
		l, err := serving.ListenTCP(*listen)
		if err != nil {
			return err
		}
		defer context.AfterFunc(ctx, func() { l.Close() })()
		fmt.Fprintf(std.Out, "The province's address is served at http://%s\n", l.Addr())
		watchdog := system.Watch(ctx, serving.NewLog(std, false))
		defer watchdog.Close()
		watchdog.Ready(ctx, system.Answers(l))
		return door.Serve(l)
	}
	return c
}
