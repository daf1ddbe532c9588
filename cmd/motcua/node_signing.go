package main

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"text/tabwriter"
	"time"

	"motcua/cmd/doctor"
	"motcua/cmd/internal/cli"
	"motcua/directory"
	"motcua/node/server"
	"motcua/node/signing"
)

func nodeSigningCommand() *cli.Command {
	c := cli.New("node signing", "", "say where the signing program and the trusted roots are; without flags, show it",
		"motcua node signing --data /var/lib/motcua/node --socket /run/motcua-signer/socket --roots /etc/motcua/roots")
	node := addNodeFlags(c)
	socket := c.Flags.String("socket", "", "`path` at which motcua-signer answers, or none (default: as before)")
	roots := c.Flags.String("roots", "", "`folder` with the certificates and revocation lists of authorities, or none")
	asJSON := c.Flags.Bool("json", false, "print JSON, for programs")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		tool, err := node.client(ctx, c.Name)
		if err != nil {
			return err
		}
		var was, s server.Signing
		if err := tool.Get(ctx, "/signing", &was); err != nil {
			return err
		}
		if *socket+*roots == "" {
			s = was
		} else if err := cmp.Or(changePath(&was.Socket, *socket), changePath(&was.Folder, *roots)); err != nil {
			return err
		} else if err := tool.Post(ctx, "/signing", was.SigningSettings, &s); err != nil {
			return err
		}
		if *asJSON {
			return cli.PrintJSON(std.Out, s)
		}
		printSigning(std.Out, s)
		return nil
	}
	return c
}

func changePath(path *string, typed string) (err error) {
	if typed == "none" {
		*path = ""
	} else if typed != "" {
		*path, err = filepath.Abs(typed)
	}
	return err
}

func printSigning(w io.Writer, s server.Signing) {
	fmt.Fprintf(w, "Signing program: %s\nRoots: %s (authorities: %d, revocation lists: %d)\n",
		cmp.Or(s.Socket, "none"), cmp.Or(s.Folder, "none"), s.Roots, s.Lists)
	for _, f := range doctor.Signing(s.Status, time.Now()) {
		if fmt.Fprintf(w, "%-5s  %s\n", f.Grade, f.Words); f.Do != "" {
			fmt.Fprintf(w, "       %s\n", f.Do)
		}
	}
}

func nodeSigningUsesCommand() *cli.Command {
	c := cli.New("node signing uses", "", "list the recorded uses of the certified keys, newest first",
		"motcua node signing uses --data /var/lib/motcua/node --last 200 --until 2026-12-31")
	node := addNodeFlags(c)
	last := c.Flags.Int("last", 50, "`number` of uses")
	until := c.Flags.String("until", "", "last `day` to list, YYYY-MM-DD (default: today)")
	asJSON := c.Flags.Bool("json", false, "print JSON, for programs")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		day, err := time.ParseInLocation(time.DateOnly, cmp.Or(*until, "9999-01-01"), directory.Zone)
		if err != nil || *last < 1 || *last > server.MaxKeyUses {
			return cli.Usagef("node signing uses: --until is a day like 2026-12-31, --last from 1 to %d", server.MaxKeyUses)
		}
		tool, err := node.client(ctx, c.Name)
		if err != nil {
			return err
		}
		var uses []signing.Use
		path := fmt.Sprintf("/signing/uses?last=%d&until=%d", *last, day.AddDate(0, 0, 1).UnixMilli()-1)
		if err := tool.Get(ctx, path, &uses); err != nil {
			return err
		}
		if *asJSON {
			return cli.PrintJSON(std.Out, uses)
		}
		t := tabwriter.NewWriter(std.Out, 0, 0, 2, ' ', 0)
		fmt.Fprintln(t, "TIME\tKEY OF\tASKED BY\tFOR\tREFUSED")
		for _, u := range uses {
			fmt.Fprintf(t, "%s\t%s\t%s\t%s %s\t%s\n", time.UnixMilli(u.At).In(directory.Zone).Format(time.DateTime),
				u.Certificate, cmp.Or(u.Name, "the node"), u.What, u.Subject, string(u.Refusal))
		}
		return t.Flush()
	}
	return c
}
