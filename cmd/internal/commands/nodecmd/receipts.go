package nodecmd

import (
	"context"
	"fmt"
	"io"
	"strconv"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/node/base/i18n"
	"motcua/node/payment"
	"motcua/node/payment/receipt"
	"motcua/node/payment/receipt/einvoice"
	"motcua/node/payment/receipt/taxoffice"
	"motcua/node/server"
)

func nodeReceiptsCommand() *cli.Command {
	const address = `--address "Thôn 1, xã Diên Khánh"` + "\n"
	c := cli.New("node receipts", "",
		"set up electronic fee receipts, their provider or the tax office's gateway; without flags, show how they stand",
		"motcua node receipts --data /var/lib/motcua/node --tax-code 0000000000 --provider typed "+address+
			"motcua node receipts --data /var/lib/motcua/node --tax-code 0000000000 --provider own "+
			"--letters AA --used 0 "+address+
			"motcua node receipts --data /var/lib/motcua/node --gateway https://lgsp.example.vn/receipts --secret tax")
	node := NodeServer(c)
	var in server.ReceiptChange
	addIssuerFlags(c, &in.Issuer)
	var account einvoice.Settings
	provider := addProviderFlags(c, &account)
	gateway := c.Flags.String("gateway", "", "`URL` to which the day's summaries are sent, or none")
	secret := c.Flags.String("secret", "", "`file` with its token; a name without a folder is a credential of systemd")
	sender := c.Flags.String("sender", "", "`code` of the sender in the tax office's envelope: V or K, and a tax code")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		switch {
		case *gateway == "none":
			in.Gateway = &taxoffice.Gateway{}
		case *gateway != "":
			in.Gateway = &taxoffice.Gateway{URL: *gateway, Secret: *secret, Sender: strings.ToUpper(*sender)}
		case *secret != "" || *sender != "":
			return cli.Usagef("node receipts: name the gateway of the secret or sender with --gateway")
		}
		if name := strings.ToLower(*provider); name == "own" {
			in.Provider = &einvoice.Settings{}
		} else if name != "" {
			account.Provider, in.Provider = receipt.Provider(name), &account
		}
		if !account.Provider.IsOnline() && account != (einvoice.Settings{Provider: account.Provider}) {
			return cli.Usagef("node receipts: the flags of an account need --provider vnpt or --provider viettel")
		}
		var s payment.Standing
		if err := node.Post(ctx, "/receipts", in, &s); err != nil {
			return err
		}
		return cli.Show(std, *asJSON, s, printReceipts)
	}
	return c
}

func addProviderFlags(c *cli.Command, p *einvoice.Settings) *string {
	c.Flags.StringVar(&p.URL, "url", "", "the provider's `URL`, without the path of a service")
	c.Flags.StringVar(&p.User, "user", "", "the `account` there; at VNPT the service account")
	c.Flags.StringVar(&p.Secret, "user-secret", "", "`file` with its password, named as for --secret")
	c.Flags.StringVar(&p.Admin, "admin", "", "VNPT's `account` that may publish")
	c.Flags.StringVar(&p.AdminSecret, "admin-secret", "", "`file` with its password")
	c.Flags.StringVar(&p.Form, "form", "", "the `form` (mẫu số) as it is registered at the provider")
	c.Flags.StringVar(&p.Series, "series", "", "the `series` there; one such as 27TAA moves on with the year")
	c.Flags.StringVar(&p.Portal, "lookup-url", "", "`URL` at which payers look up the provider's receipts")
	return c.Flags.String("provider", "",
		"`who` numbers the receipts: vnpt, viettel, typed (clerks type any provider's), or own (unconfirmed XML)")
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

func printReceipts(w io.Writer, s payment.Standing) {
	if s.NumbersItself() {
		fmt.Fprintf(w, "The next receipt is %s. Numbers left this year: %d.\n", s.Next, s.Left)
		fmt.Fprintln(w, i18n.EN.T("bl.unconfirmed"))
	}
	switch p := s.Provider; {
	case p.Name.IsOnline():
		fmt.Fprintf(w, "%s gives the numbers. Receipts that wait for theirs: %d.\n", p.Name.Words(i18n.EN), p.Waiting)
	case p.Name == receipt.Typed:
		fmt.Fprintln(w, "Clerks make the receipts at the provider, and type their series and numbers.")
	case s.Gateway:
		fmt.Fprintln(w, "The day's summary goes to the gateway of the tax office.")
	default:
		fmt.Fprintln(w, "There is no gateway: the desk downloads the day's summary and delivers it.")
	}
	for _, warning := range s.Warnings(i18n.EN) {
		fmt.Fprintln(w, warning)
	}
}
