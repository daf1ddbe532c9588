package nodecmd

import (
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net/url"
	"os"
	"reflect"
	"slices"
	"strings"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/directory/input"
	"motcua/node/base/i18n"
	"motcua/node/integration/national/checkout"
	"motcua/node/integration/national/paygate"
)

const credentialHint = "; a name without a folder is a credential of systemd"

// PaymentCommand is motcua node payment.
func PaymentCommand(addNode provincecmd.NodeFlags) *cli.Command {
	c := cli.New("node payment", "",
		"connect the province to the national payment platform; without flags, show how it stands",
		"motcua node payment --data /var/lib/motcua/node --partner CODE --secret payment \\\n"+
			"  --init-url https://pay.example.vn/init --query-url https://pay.example.vn/query\n"+
			"motcua node payment --data /var/lib/motcua/node --receipt H32.22366-261125-0001 --out receipt.pdf")
	reach, s := addNode(c), addPaymentFlags(c)
	code := c.Flags.String("receipt", "", "fetch the platform's receipt for the dossier with this `code`")
	out := c.Flags.String("out", "", "`file` for that receipt")
	asJSON := c.JSONFlag()
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		in, err := paymentOrder(s)
		if err != nil {
			return err
		}
		if (*code == "") != (*out == "") || *code != "" && in != nil {
			return cli.Usagef("node payment: give --receipt and --out together, and without settings")
		}
		tool, err := reach(ctx)
		if err != nil {
			return err
		}
		if *code != "" {
			return fetchReceipt(ctx, c, tool, *code, *out)
		}
		var status checkout.Status
		if err := tool.Post(ctx, "/payment", in, &status); err != nil {
			return err
		}
		return cli.Show(std, *asJSON, status, printStatus)
	}
	return c
}

func addPaymentFlags(c *cli.Command) *paygate.Settings {
	s, f := new(paygate.Settings), c.Flags
	f.StringVar(&s.InitURL, "init-url", "", "`address` for INIT, or none")
	f.StringVar(&s.QueryURL, "query-url", "", "`address` for QUERY")
	f.StringVar(&s.BillURL, "bill-url", "", "`address` for GET_BILL, which only --receipt needs")
	f.StringVar(&s.Partner, "partner", "", "the province's partner `code`, MaDoiTac")
	f.StringVar(&s.Secret, "secret", "", "`file` with the secret key"+credentialHint)
	f.StringVar(&s.Token, "token", "", "`file` with a bearer token, if a gateway in between wants one")
	f.StringVar(&s.LookupSecret, "lookup-secret", "",
		"`file` with the secret part of the address at which the platform asks what a dossier owes")
	f.StringVar(&s.ServiceSuffix, "service-suffix", "", "`text` after a procedure's code in MaDVC (default .01)")
	const codesUsage = "`list` of pairs such as H32.22651=CODE or BIN=CODE for MaNHThuHuong (default: the BIN)"
	f.Func("bank-codes", codesUsage, func(list string) error {
		if s.BankCodes == nil {
			s.BankCodes = map[string]string{}
		}
		for pair := range strings.SplitSeq(list, ",") {
			owner, code, ok := strings.Cut(pair, "=")
			if !ok {
				return errors.New("want pairs such as 970436=01203001, separated by commas")
			}
			s.BankCodes[input.Code(owner)] = input.Plain(code)
		}
		return nil
	})
	return s
}

// paymentOrder is nil where the flags change nothing.
func paymentOrder(s *paygate.Settings) (*paygate.Settings, error) {
	s.Partner = input.Plain(s.Partner)
	switch {
	case s.InitURL == "none":
		return &paygate.Settings{}, nil
	case s.InitURL != "" && s.QueryURL != "" && s.Partner != "" && s.Secret != "":
		return s, nil
	case reflect.ValueOf(*s).IsZero():
		return nil, nil
	}
	return nil, cli.Usagef(
		"node payment: settings are given all at once, with --init-url, --query-url, --partner and --secret")
}

func fetchReceipt(ctx context.Context, c *cli.Command, tool *adminsocket.Client, code, path string) error {
	if err := provincecmd.WantNew(c, path); err != nil {
		return err
	}
	var pdf []byte
	if err := tool.Get(ctx, "/payment/receipt?code="+url.QueryEscape(input.Code(code)), &pdf); err != nil {
		return err
	}
	return os.WriteFile(path, pdf, 0o600)
}

func printStatus(w io.Writer, s checkout.Status) {
	switch {
	case s.Connected:
		fmt.Fprintln(w, "This node is connected to the payment platform.")
	case s.Offered:
		fmt.Fprintf(w, "Citizens pay through the node of office %s.\n", s.Bridge)
	default:
		fmt.Fprintf(w, "No payment platform is connected. Connect it on the node of office %s.\n", s.Bridge)
	}
	if s.Connected || s.Open+s.Paid+s.Unpaid > 0 {
		fmt.Fprintf(w, "Attempts paid: %d. Still asked about: %d. Not paid: %d.\n", s.Paid, s.Open, s.Unpaid)
	}
	for _, kind := range slices.Sorted(maps.Keys(s.Calls)) {
		call, outcome := s.Calls[kind], "it went well"
		if call.Fault != "" {
			outcome = call.Fault
		}
		fmt.Fprintf(w, "Last %s, at %s: %s.\n", kind, i18n.EN.Time(call.At), outcome)
	}
	for _, a := range s.Doubtful {
		if a.Paid > 0 {
			a.Fault = fmt.Sprintf("%d đồng were asked, and %d were paid", a.Asked, a.Paid)
		}
		fmt.Fprintf(w, "%s, attempt %s: %s.\n", a.Code, a.Reference, a.Fault)
	}
	if s.More > 0 {
		fmt.Fprintf(w, "Older ones that are left out: %d.\n", s.More)
	}
}
