package democmd

import (
	"cmp"
	"context"
	"fmt"
	"net/url"
	"os"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/serving"
	"motcua/cmd/internal/demo/eventconsumer"
	"motcua/directory"
	"motcua/node/integration/events/cloudevent"
)

func EventsReceiveCommand() *cli.Command {
	c := cli.New("events receive", "", "take a node's events, check their proofs, and write each once to a file",
		"motcua events receive --from http://127.0.0.1:8080 --office H32.22651 --province FINGERPRINT --out register")
	from := c.Flags.String("from", "", "`URL` of the node; the program's key is taken from $MOTCUA_KEY")
	office := c.Flags.String("office", "", "`code` of the node's office")
	province := c.Flags.String("province", "", "`fingerprint` of the province, as motcua node status shows it")
	out := c.Flags.String("out", "", "`folder` for "+eventconsumer.FileName+" (made if missing)")
	listen := c.Flags.String("listen", "", "be the key's webhook at this `address:port` (default: follow the stream)")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) (err error) {
		r := eventconsumer.Consumer{
			Node:    strings.TrimSuffix(strings.TrimRight(*from, "/"), "/api/v1"),
			Key:     strings.TrimSpace(os.Getenv("MOTCUA_KEY")),
			Office:  directory.OfficeCode(strings.ToUpper(*office)),
			Applied: func(e cloudevent.Event) { fmt.Fprintln(std.Out, eventLine(e)) },
			Failed:  func(err error) { fmt.Fprintf(std.Err, "Trying again: %v\n", err) },
		}
		if r.Key == "" || *out == "" || *province == "" || r.Office.Validate() != nil {
			return cli.Usagef("events receive: set MOTCUA_KEY, and give --from, --province, --out and --office CODE")
		}
		if u, err := url.Parse(r.Node); err != nil || u.Scheme != "http" && u.Scheme != "https" || u.Host == "" {
			return cli.Usagef("events receive: --from: give an address that begins with http:// or https://")
		}
		if r.Province, err = directory.ParseFingerprint(*province); err != nil {
			return cli.Usagef("events receive: --province: %v", err)
		}
		if r.Register, err = eventconsumer.OpenRegister(*out); err != nil {
			return err
		}
		defer r.Register.Close()
		if *listen == "" {
			return r.Stream(ctx)
		}
		l, err := serving.ListenTCP(*listen)
		if err != nil {
			return err
		}
		return r.Listen(ctx, l)
	}
	return c
}

// eventLine names an event without personal data.
func eventLine(e cloudevent.Event) string {
	d := cmp.Or(e.Data, &cloudevent.Facts{})
	return fmt.Sprintf("%s %d %s %s", e.Time.Format("2006-01-02T15:04:05.000Z07:00"), e.Number(), e.Type,
		cmp.Or(d.Code, d.Submission, e.Subject))
}
