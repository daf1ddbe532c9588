package main

import (
	"context"
	"fmt"
	"io"
	"strconv"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/node/server"
	"motcua/node/taxoffice"
	"motcua/node/text"
	"motcua/node/till"
)

func nodeReceiptsCommand() *cli.Command {
	c := cli.New("node receipts", "",
		"set up electronic fee receipts and the gateway to the tax office; without flags, show how they stand",
		"motcua node receipts --data /var/lib/motcua/node --tax-code 0000000000 --letters AA --used 0\n"+
			"motcua node receipts --data /var/lib/motcua/node --gateway https://lgsp.example.vn/receipts --secret tax")
	node := addNodeFlags(c)
	var in server.ReceiptChange
	addIssuerFlags(c, &in.Issuer)
	gateway := c.Flags.String("gateway", "", "`URL` to which the day's summaries are sent, or none")
	secret := c.Flags.String("secret", "", "`file` with its token; a name without a folder is a credential of systemd")
	sender := c.Flags.String("sender", "", "`code` of the sender in the tax office's envelope: V or K, and a tax code")
	asJSON := c.Flags.Bool("json", false, "print JSON, for programs")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		switch {
		case *gateway == "none":
			in.Gateway = &taxoffice.Gateway{}
		case *gateway != "":
			in.Gateway = &taxoffice.Gateway{URL: *gateway, Secret: *secret, Sender: strings.ToUpper(*sender)}
		case *secret != "" || *sender != "":
			return cli.Usagef("node receipts: name the gateway of the secret or sender with --gateway")
		}
		tool, err := node.client(ctx, c.Name)
		if err != nil {
			return err
		}
		var s till.Standing
		if err := tool.Post(ctx, "/receipts", in, &s); err != nil {
			return err
		}
		if *asJSON {
			return cli.PrintJSON(std.Out, s)
		}
		printReceipts(std.Out, s)
		return nil
	}
	return c
}

func addIssuerFlags(c *cli.Command, is *server.IssuerChange) {
	number := func(name, usage string, least uint64, set func(uint32)) {
		c.Flags.Func(name, usage, func(s string) error {
			n, err := strconv.ParseUint(s, 10, 32)
			if err != nil || n < least {
				return fmt.Errorf("want a number from %d to 99999999", least)
			}
			set(uint32(n))
			return nil
		})
	}
	c.Flags.StringVar(&is.TaxCode, "tax-code", "", "tax `code` of the collecting body: 10 digits, or 10-3")
	c.Flags.StringVar(&is.Name, "name", "", "its `name` as registered (default: as before, or the office's)")
	c.Flags.StringVar(&is.Address, "address", "", "its `address` (default: as before, or the office's)")
	c.Flags.StringVar(&is.Letters, "letters", "", "two `letters` of ABCDEGHKLMNPQRSTUVXY that end the series")
	number("first", "first `number` of this node's range in each year (at first 1)", 1, func(n uint32) { is.First = n })
	number("last", "last `number` of the range (at first 99999999)", 1, func(n uint32) { is.Last = n })
	number("used", "last `number` given this year, 0 for none; needed for a series that this node has not counted", 0,
		func(n uint32) { is.Used = &n })
}

func printReceipts(w io.Writer, s till.Standing) {
	if s.SetUp {
		fmt.Fprintf(w, "The next receipt is %s. Numbers left this year: %d.\n", s.Next, s.Left)
	}
	if s.Gateway {
		fmt.Fprintln(w, "The day's summary goes to the gateway of the tax office.")
	} else {
		fmt.Fprintln(w, "There is no gateway: the desk downloads the day's summary and delivers it.")
	}
	for _, warning := range s.Warnings(text.EN) {
		fmt.Fprintln(w, warning)
	}
}
