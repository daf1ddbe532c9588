package nodecmd

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"os"
	"strings"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/node/base/i18n"
	"motcua/node/integration/national"
	"motcua/node/integration/national/bridge"
	"motcua/node/server"
)

const secretUsage = "`file` with the secret; a name without a folder is a credential of systemd"

func nodeBridgeCommand() *cli.Command {
	c := cli.New("node bridge", "",
		"connect the province to the National Portal; without flags, list the differences",
		"motcua node bridge --data /var/lib/motcua/node --url https://lgsp.example.vn/adapter --secret national "+
			"--push-from 10.0.0.5\n"+
			"motcua node bridge --data /var/lib/motcua/node --mend")
	node, s := NodeServer(c), addBridgeFlags(c)
	mend := c.Flags.Bool("mend", false, "compare and repair every dossier")
	page := c.Flags.Int("page", 1, "`number` of the page of differences")
	catalogue := c.Flags.String("catalogue", "",
		"write the nation's procedures that differ to a `file`, for catalogue import")
	records := c.Flags.String("records", "", "write the records of the weekly fetch to a `file`, for catalogue refresh")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		in := server.BridgeOrder{Mend: *mend, Page: *page - 1}
		switch {
		case s.URL == "none":
			in.Connect = &server.BridgeSettings{}
		case s.URL != "" && (s.Secret != "" || s.ByFront()):
			in.Connect = s
		case *s != server.BridgeSettings{}:
			return cli.Usagef("node bridge: settings are given all at once, with --url and --secret, or --url and --front")
		}
		tool, err := node(ctx)
		if err != nil {
			return err
		}
		var d bridge.Differences
		switch err := tool.Post(ctx, "/bridge", in, &d); {
		case err != nil:
			return err
		case *catalogue != "":
			return fetchCatalogue(ctx, std, c, tool, *catalogue)
		case *records != "":
			return writeRecords(ctx, std, c, tool, *records)
		case *asJSON:
			return cli.PrintJSON(std.Out, d)
		case d.Connected && (in.Connect != nil || in.Mend):
			fmt.Fprintln(std.Out, "Every dossier is being compared. Run motcua node bridge again to see how it stands.")
		default:
			printDifferences(std.Out, d)
		}
		return nil
	}
	return c
}

func addBridgeFlags(c *cli.Command) *server.BridgeSettings {
	s, f := new(server.BridgeSettings), c.Flags
	f.StringVar(&s.URL, "url", "", "`address` of the adapter or its front, or none")
	f.StringVar(&s.Secret, "secret", "", secretUsage)
	f.StringVar(&s.Unit, "unit", "", "`code` of the province at the nation, madonvi (default: as in the office's code)")
	f.StringVar(&s.User, "user", "", "`name` that goes with the secret (default: the unit)")
	f.StringVar(&s.Destination, "dstcode", "", "`value` of dstcode, the destination in the exchange network")
	f.StringVar(&s.Auth, "auth-path", "", "`path` of the sign-in (default "+national.AuthPath+")")
	f.StringVar(&s.Integration, "integration-path", "", "`path` for dossiers (default "+national.IntegrationPath+")")
	f.StringVar(&s.Share, "share-path", "", "`path` for the catalogue (default "+national.SharePath+")")
	f.StringVar(&s.Provider, "providerurl", "", "`address` of the service behind the adapter, where that asks for it")
	f.Func("front", "`name=path` of an operation at a local front; steps is required. Repeat it", s.Front.Set)
	f.BoolVar(&s.PlainHTTP, "plain-http", false, "admit an http address in a private network")
	f.StringVar(&s.Suffix, "procedure-suffix", "", "`ending` of procedures' codes at the Portal, such as .000.00.00.H32")
	f.IntVar(&s.AddressDays, "address-days", 0, "`days` for which the Portal can fetch a file; 0 means 30")
	f.StringVar(&s.PushSecret, "push-secret", "", "`file` with the key that the Portal's pushes must carry")
	f.StringVar(&s.PushFrom, "push-from", "", "`list` of the addresses or networks that pushes must come from")
	f.StringVar(&s.FileHosts, "file-hosts", "", "`list` of further hosts from which a push's file is fetched")
	f.StringVar(&s.Mailbox, "mailbox", "", "`mode`, on or off: ask for letters, which only the mock has")
	f.DurationVar(&s.Patience, "patience", 0, "`time` of silence after which the nation counts as down (default 2m)")
	return s
}

func printDifferences(w io.Writer, d bridge.Differences) {
	fmt.Fprintln(w, strings.TrimSpace(d.Words(i18n.EN)+"\n"+d.Fault))
	for _, x := range d.Dossiers {
		fmt.Fprintln(w, x.Code, x.Words(i18n.EN), x.Fault)
	}
	for _, x := range d.Strays {
		fmt.Fprintln(w, x.Code, x.Words(i18n.EN))
	}
	for _, x := range d.Unheard {
		fmt.Fprintln(w, x.Office, "has not been heard.", x.Fault)
	}
	for _, x := range d.Catalogue {
		fmt.Fprintf(w, "%s is %q here and %q at the nation.\n", x.Code, x.Ours, x.Theirs)
	}
	if d.More {
		fmt.Fprintln(w, "There are more: use --page.")
	}
}

func fetchCatalogue(ctx context.Context, std cli.Stdio, c *cli.Command, tool *adminsocket.Client, path string) error {
	if err := provincecmd.WantNew(c, path); err != nil {
		return err
	}
	var all []national.Procedure
	if err := tool.Get(ctx, "/bridge/catalogue", &all); err != nil {
		return err
	}
	if len(all) == 0 {
		fmt.Fprintln(std.Out, "The province has every procedure of the nation's list. Nothing was written.")
		return nil
	}
	var out bytes.Buffer
	for _, p := range all {
		if err := json.NewEncoder(&out).Encode(p.Record()); err != nil {
			return err
		}
	}
	if err := os.WriteFile(path, out.Bytes(), 0o644); err != nil {
		return fmt.Errorf("write the nation's procedures: %w", err)
	}
	fmt.Fprintf(std.Out, "Procedures written to %s: %d. Go on with motcua catalogue import.\n", path, len(all))
	return nil
}

func writeRecords(ctx context.Context, std cli.Stdio, c *cli.Command, tool *adminsocket.Client, path string) error {
	if err := provincecmd.WantNew(c, path); err != nil {
		return err
	}
	var all []json.RawMessage
	if err := tool.Get(ctx, "/bridge/records", &all); err != nil {
		return err
	}
	if len(all) == 0 {
		return errors.New("this node has fetched no records yet; motcua node bridge shows whether the nation answers")
	}

	var out bytes.Buffer
	for _, record := range all {
		_ = json.NewEncoder(&out).Encode(record) // it was read from JSON
	}
	if err := os.WriteFile(path, out.Bytes(), 0o644); err != nil {
		return fmt.Errorf("write the nation's records: %w", err)
	}
	fmt.Fprintf(std.Out, "Records written to %s: %d. Go on with motcua catalogue refresh.\n", path, len(all))
	return nil
}
