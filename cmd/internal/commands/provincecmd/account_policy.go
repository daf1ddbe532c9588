package provincecmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/directory"
)

// policyFlags are the changes that a command line asks for. What it does not name stays.
type policyFlags struct {
	factors, networks, office string
	recommended               bool
	rules                     directory.SecurityRules
}

// numberRule is a rule that is one number, with its flag.
type numberRule struct {
	flag, usage string
	value       *int
	mayBeOff    bool
}

func numberRules(r *directory.SecurityRules) []numberRule {
	return []numberRule{
		{"idle-minutes", "`minutes` after which an unused desk locks", &r.IdleMinutes, false},
		{"admin-idle-minutes", "fewer `minutes` for admins", &r.AdminIdleMinutes, false},
		{"password-length", "least `number` of characters in a password of staff", &r.PasswordLength, true},
		{"password-days", "`days` after which an admin changes the password", &r.PasswordDays, true},
		{"password-history", "`number` of last passwords that an admin cannot choose", &r.PasswordHistory, true},
		{"dormant-days", "unused `days` after which an admin must wake an account", &r.DormantDays, false},
		{"offline-days", "`days` for which an offline office trusts the passwords that it knows", &r.OfflineDays, false},
	}
}

func accountFactorPolicyCommand() *cli.Command {
	var c *cli.Command
	var f policyFlags
	var asJSON bool
	c = AccountTool("account factor policy", "", "show or set the security policy for staff",
		"motcua account factor policy --data /var/lib/motcua/directory --set signatory=2027-01-01,admin=2027-01-01",
		func(ctx context.Context, std cli.Stdio, tool *adminsocket.Client, _ []string) error {
			p, err := f.send(ctx, tool, c.Given)
			if err != nil {
				return err
			}
			return cli.Show(std, asJSON, p, printPolicy)
		})

	c.Flags.StringVar(&f.factors, "set", "", "from when a role needs a second factor: `role=day`, separated by commas")
	c.Flags.BoolVar(&f.recommended, "recommended", false, "take the rules that are suggested for security level 3")
	for _, rule := range numberRules(&f.rules) {
		if rule.mayBeOff {
			rule.usage += "; 0: off"
		}
		c.Flags.IntVar(rule.value, rule.flag, 0, rule.usage)
	}
	c.Flags.BoolFunc("two-persons", "always on", refuseOff)
	c.Flags.BoolFunc("desk-vouchers", "always on", refuseOff)
	c.Flags.StringVar(&f.networks, "networks", "", "`networks` from which desks open, separated by commas, or none")
	c.Flags.StringVar(&f.office, "office", "", "the `office` that --networks is for; without it, every office")
	c.Flags.BoolVar(&asJSON, "json", false, "print JSON")
	return c
}

func refuseOff(value string) error {
	if on, _ := strconv.ParseBool(value); !on {
		return errors.New("this safeguard cannot be turned off")
	}
	return nil
}

// send makes the changes, if there are any, and returns the policy as it then stands.
func (f *policyFlags) send(
	ctx context.Context, tool *adminsocket.Client, given func(string) bool,
) (p directory.FactorPolicy, err error) {
	if err := f.checkOffice(ctx, tool); err != nil {
		return p, err
	}
	for _, rule := range numberRules(&f.rules) {
		if given(rule.flag) && *rule.value == 0 && !rule.mayBeOff {
			return p, cli.Usagef("account factor policy: --%s cannot be turned off; give another number", rule.flag)
		}
	}
	next, err := policyOf(f.factors)
	if err != nil {
		return p, err
	}
	if err := tool.Get(ctx, "/account/policy", &p); err != nil {
		return p, err
	}

	next.Rules = f.changeRules(p.Security(), given)
	if f.factors == "" {
		if next.Rules == nil {
			return p, nil
		}
		next.Needs = p.Needs
	}
	if err := next.Validate(); err != nil {
		return p, cli.Usagef("account factor policy: %v", err)
	}

	var stored directory.FactorPolicy
	err = tool.Post(ctx, "/account/policy", next, &stored)
	return stored, err
}

// checkOffice refuses a mistyped code, which would leave the desk that was meant open.
func (f *policyFlags) checkOffice(ctx context.Context, tool *adminsocket.Client) error {
	if f.office == "" {
		return nil
	}
	if f.networks == "" {
		return cli.Usagef("account factor policy: --office goes with --networks; the other rules bind every office")
	}

	var chart struct{ Offices []directory.Office }
	if err := tool.Get(ctx, "/offices", &chart); err != nil {
		return err
	}
	if !slices.ContainsFunc(chart.Offices, func(o directory.Office) bool { return string(o.Code) == f.office }) {
		return cli.Usagef("account factor policy: no office %s; motcua office list names them", f.office)
	}
	return nil
}

// changeRules returns nil if no flag is about the rules.
func (f *policyFlags) changeRules(rules directory.SecurityRules, given func(string) bool) *directory.SecurityRules {
	changed := f.recommended || f.networks != ""
	networks := f.changeNetworks(rules.Networks)
	if f.recommended {
		rules = directory.RecommendedRules()
	}
	rules.Networks = networks

	typed := numberRules(&f.rules)
	for i, rule := range numberRules(&rules) {
		if given(rule.flag) {
			*rule.value = *typed[i].value
			changed = true
		}
	}

	if !changed {
		return nil
	}
	return &rules
}

// changeNetworks replaces the networks of one office, or those that hold for every office.
func (f *policyFlags) changeNetworks(all []directory.DeskNetwork) []directory.DeskNetwork {
	if f.networks == "" {
		return all
	}

	office := directory.OfficeCode(f.office)
	all = slices.DeleteFunc(all, func(n directory.DeskNetwork) bool { return n.Office == office })
	if f.networks != "none" {
		for prefix := range strings.SplitSeq(f.networks, ",") {
			all = append(all, directory.DeskNetwork{Office: office, Prefix: strings.TrimSpace(prefix)})
		}
	}
	return all
}

func printPolicy(w io.Writer, p directory.FactorPolicy) {
	for _, n := range p.Needs {
		fmt.Fprintf(w, "%s from %s\n", n.Role, n.From)
	}

	rules := p.Security()
	for _, rule := range numberRules(&rules) {
		if *rule.value > 0 {
			fmt.Fprintf(w, "%s %d\n", rule.flag, *rule.value)
		}
	}
	for _, n := range rules.Networks {
		fmt.Fprintf(w, "network %s for %s\n", n.Prefix, cmp.Or(n.Office, "every office"))
	}
}

func policyOf(s string) (p directory.FactorPolicy, err error) {
	if s == "none" {
		return p, cli.Usagef("account factor policy: signatories and admins always need a second factor; name the day")
	}
	for _, w := range words(s) {
		role, day, _ := strings.Cut(w, "=")
		p.Needs = append(p.Needs, directory.FactorNeed{Role: directory.Role(role), From: directory.Date(day)})
	}
	if err := p.Validate(); err != nil {
		return p, cli.Usagef("account factor policy: %v; as in: --set signatory=2027-01-01", err)
	}
	return p, nil
}
