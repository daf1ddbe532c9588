package nodecmd

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"path/filepath"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/doctor"
	"motcua/directory"
	"motcua/node/server"
	"motcua/node/signing"
)

func nodeSigningCommand() *cli.Command {
	c := cli.New("node signing", "", "set up the signing program, trusted roots and phones; without flags, show them",
		"motcua node signing --data /var/lib/motcua/node --socket /run/motcua-signer/socket --roots /etc/motcua/roots\n"+
			"motcua node signing --data /var/lib/motcua/node --phone smartca --url https://ca.example.vn/sca/sp769 "+
			"--client dien-khanh --secret smartca")
	node := NodeServer(c)
	socket := c.Flags.String("socket", "", "`path` at which motcua-signer answers, or none (default: as before)")
	roots := c.Flags.String("roots", "", "`folder` with the certificates and revocation lists of authorities, or none")
	outside := addSigningFlags(c)
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		tool, err := node(ctx)
		if err != nil {
			return err
		}
		var was, s server.Signing
		if err := tool.Get(ctx, "/signing", &was); err != nil {
			return err
		}
		if *socket+*roots == "" && *outside == (signingFlags{}) {
			s = was
		} else if err := cmp.Or(changePath(&was.Socket, *socket), changePath(&was.Folder, *roots),
			outside.change(&was.SigningSettings)); err != nil {
			return err
		} else if err := tool.Post(ctx, "/signing", was.SigningSettings, &s); err != nil {
			return err
		}
		return cli.Show(std, *asJSON, s, printSigning)
	}
	return c
}

// signingFlags name the systems beyond the node.
type signingFlags struct {
	phone, ocsp string
	service     signing.Service
}

func addSigningFlags(c *cli.Command) *signingFlags {
	f := new(signingFlags)
	c.Flags.StringVar(&f.phone, "phone", "", "`service` at which officials confirm on the phone: smartca or mysign")
	c.Flags.StringVar(&f.service.URL, "url", "", "`address` of that service, or none")
	c.Flags.StringVar(&f.service.Client, "client", "", "the office's `id` there: sp_id, or client_id")
	c.Flags.StringVar(&f.service.Secret, "secret", "", secretUsage)
	c.Flags.StringVar(&f.service.Profile, "profile", "", "the office's `id` of a profile at MySign")
	c.Flags.StringVar(&f.ocsp, "ocsp", "",
		"`on` or off: ask authorities about revocations (default: as before; at first on)")
	return f
}

func (f signingFlags) change(s *server.SigningSettings) error {
	service := map[string]*signing.Service{"smartca": &s.SmartCA, "mysign": &s.MySign}[f.phone]
	switch {
	case f.ocsp != "" && f.ocsp != "on" && f.ocsp != "off":
		return cli.Usagef("node signing: --ocsp is on or off")
	case f.phone == "" && f.service == signing.Service{}:
	case service == nil || f.service.URL == "":
		return cli.Usagef("node signing: give --phone smartca or mysign, with --url, --client and --secret")
	case f.service.URL == "none":
		*service = signing.Service{}
	default:
		*service = f.service
	}
	s.NoOCSP = f.ocsp == "off" || f.ocsp == "" && s.NoOCSP
	return nil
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
	fmt.Fprintf(w, "SmartCA: %s\nMySign: %s\nOCSP: %s\n", cmp.Or(s.SmartCA.URL, "none"), cmp.Or(s.MySign.URL, "none"),
		map[bool]string{false: "on", true: "off"}[s.NoOCSP])
	for _, f := range doctor.Signing(s.Status, time.Now()) {
		if fmt.Fprintf(w, "%-5s  %s\n", f.Grade, f.Words); f.Do != "" {
			fmt.Fprintf(w, "       %s\n", f.Do)
		}
	}
}

func nodeSigningUsesCommand() *cli.Command {
	c := cli.New("node signing uses", "", "list the recorded uses of the certified keys, newest first",
		"motcua node signing uses --data /var/lib/motcua/node --last 200 --until 2026-12-31")
	node := NodeServer(c)
	last := c.Flags.Int("last", 50, "`number` of uses")
	until := c.Flags.String("until", "", "last `day` to list, YYYY-MM-DD (default: today)")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		day, err := time.ParseInLocation(time.DateOnly, cmp.Or(*until, "9999-01-01"), directory.Zone)
		if err != nil || *last < 1 || *last > server.MaxKeyUses {
			return cli.Usagef("node signing uses: --until is a day like 2026-12-31, --last from 1 to %d", server.MaxKeyUses)
		}
		var uses []signing.Use
		path := fmt.Sprintf("/signing/uses?last=%d&until=%d", *last, day.AddDate(0, 0, 1).UnixMilli()-1)
		if err := node.Get(ctx, path, &uses); err != nil {
			return err
		}
		if *asJSON {
			return cli.PrintJSON(std.Out, uses)
		}
		t := cli.Columns(std.Out)
		fmt.Fprintln(t, "TIME\tKEY OF\tASKED BY\tFOR\tREFUSED")
		for _, u := range uses {
			fmt.Fprintf(t, "%s\t%s\t%s\t%s %s\t%s\n", time.UnixMilli(u.At).In(directory.Zone).Format(time.DateTime),
				u.Certificate, cmp.Or(u.Name, "the node"), u.What, u.Subject, string(u.Refusal))
		}
		return t.Flush()
	}
	return c
}
