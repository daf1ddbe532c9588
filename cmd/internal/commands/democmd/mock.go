package democmd

import (
	"context"
	"fmt"
	"os"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/demo"
	"motcua/node/testkit/mock/identitymock"
	"motcua/node/testkit/mock/nationmock"
	"motcua/node/testkit/mock/paymock"
)

func MockNationalCommand() *cli.Command {
	c := cli.New("mock national", "",
		"stand in for the National Portal, its payment platform and a bank, on a bad day",
		"motcua mock national\nmotcua mock national --faults bad-day,renamed --dark 24h")
	port := c.Flags.Int("port", 8700, "`port` on 127.0.0.1; 0 for any")
	dir := c.Flags.String("data", "", "keep the secret and the dossiers in this `folder` (default: a temporary one)")
	names := c.Flags.String("faults", "bad-day", fmt.Sprintf("`list` of bad-day, none or %v", nationmock.Faults()))
	dark := c.Flags.Duration("dark", 0, "answer nothing for this `time` from the start")
	seed := c.Flags.Uint64("seed", 1, "`number` from which the faults are drawn")
	portal := c.Flags.String("push-to", "", "`address` of the bridge's portal on this machine, for pushes")
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		faults, err := nationmock.ParseFaults(*names)
		if err != nil {
			return cli.Usagef("mock national: --faults: %v", err)
		}
		if *dir == "" {
			if *dir, err = os.MkdirTemp("", "motcua-nation-"); err != nil {
				return fmt.Errorf("mock national: %w", err)
			}
			defer os.RemoveAll(*dir)
		}
		n, err := demo.OpenNation(*dir, *port, nationmock.Config{Seed: *seed})
		if err != nil {
			return fmt.Errorf("mock national: %w", err)
		}
		n.SetFaults(faults...)
		n.Darken(*dark)
		n.PushTo(strings.TrimRight(*portal, "/"), nil)
		if strings.Contains(*names, "bad-day") {
			n.Platform.SetFaults(paymock.BadDay())
			n.Banks.SetFaults(paymock.BadDay())
		}
		fmt.Fprintf(std.Out, "The nation is at %[1]s. Its page there sets faults, files dossiers and pays.\n\n"+
			"  motcua node bridge --data FOLDER --url %[1]s --secret %[2]s\n"+
			"    or, as a real adapter: --url %[1]s"+nationmock.AdapterPath+" --secret %[2]s --push-secret %[2]s\n"+
			"    or, as a front: --url %[1]s"+nationmock.FrontPath+" --front steps="+nationmock.FrontSteps+"\n"+
			"  motcua node identity --data FOLDER --preset national --issuer %[4]s --client %[5]s "+
			"--levels %[6]s --secret %[2]s\n"+
			"  motcua node bank --data FOLDER --url %[1]s%[3]s --secret %[2]s\n",
			n.URL, n.SecretFile, nationmock.BankPath, n.Identity().Issuer, identitymock.Client, identitymock.Level)
		fmt.Fprintf(std.Out, "  motcua node bank --data FOLDER --provider sepay --url %[1]s%[3]s --secret %[2]s\n"+
			"  motcua node bank --data FOLDER --provider casso --url %[1]s%[4]s --secret %[2]s\n"+
			"  motcua node payment --data FOLDER --init-url %[1]s%[5]s --query-url %[1]s%[6]s --partner %[7]s "+
			"--secret %[2]s\n\nStop it with Ctrl-C.\n",
			n.URL, n.SecretFile, paymock.SePayPath, paymock.CassoPath, paymock.InitPath, paymock.QueryPath, paymock.Partner)
		<-ctx.Done()
		return n.Close()
	}
	return c
}
