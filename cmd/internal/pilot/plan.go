package pilot

import (
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"net"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/cli/resolve"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/host"
	"motcua/directory"
	"motcua/directory/input"
)

const (
	planFile = "plan.json"
	maxTries = 5 // at one question
)

// Plan is what a pilot was asked to be. The kit has that of the first day.
type Plan struct {
	Offices []directory.OfficeCode `json:"offices"`
	Admin   string                 `json:"admin"`
	Address string                 `json:"address"`
	Port    int                    `json:"port,omitempty"`
	Domain  string                 `json:"domain,omitempty"` // "" where portals are the IP address
	Backups string                 `json:"backups"`          // a folder, or the URL of a bucket
	Keys    string                 `json:"keys,omitempty"`   // the file with the bucket's keys
	Roots   string                 `json:"roots,omitempty"`  // the file with the authorities that vouch for it
	Kit     string                 `json:"kit"`

	Forwarded   bool   `json:"forwarded,omitempty"` // the address is a router's
	Proxies     string `json:"proxies,omitempty"`
	ACME        string `json:"acme,omitempty"`        // as it was last typed
	Certificate string `json:"certificate,omitempty"` // the file
	Authority   string `json:"authority,omitempty"`   // the domain of the root, once Domain has changed

	Signatories map[directory.OfficeCode]string `json:"signatories,omitempty"` // their names

	// Centre is the provincial centre, if it is among Offices. The plans of releases before 0.6 name none.
	Centre directory.OfficeCode `json:"centre,omitempty"`

	// Province is a name or a file, and Founded its offices. Both are empty where the codes are the project's own.
	Province string             `json:"province,omitempty"`
	Founded  []directory.Office `json:"founded,omitempty"`
	Means    []string           `json:"means,omitempty"` // the answers about the file
}

// answers are the flags of setup, as they were typed.
type answers struct {
	machineFlags
	province, offices, admin, signatory, domain, backups, keys, roots, kit string

	acme, certificate string
	forwarded         bool
	means             *provincecmd.Answers
}

// interview asks for what the flags leave open.
type interview struct {
	std   cli.Stdio
	lines *bufio.Scanner // nil where there is no input
}

type question struct {
	flag, given string
	words       error // see [cli.Errorf]
	proposal    string
	take        func(string) error
}

func (v interview) ask(ctx context.Context, q question) error {
	if q.given != "" {
		if err := q.take(q.given); err != nil {
			return cli.Usagef("--%s: %w", q.flag, err)
		}
		return nil
	}
	std := v.std
	fmt.Fprintln(std.Out, std.Lang.Translate(q.words))
	for range maxTries {
		if q.proposal != "" {
			std.Sayf("Press Enter for %s", q.proposal)
		}
		fmt.Fprint(std.Out, "    > ")
		text, ok := v.readLine(ctx)
		if !ok {
			break
		}
		err := q.take(cmp.Or(text, q.proposal))
		if err == nil {
			return nil
		}
		fmt.Fprintln(std.Out, std.Lang.Translate(err))
	}
	return cli.Usagef("a question was not answered, and nothing has changed; in a script, give --%s", q.flag)
}

// readLine lets Ctrl-C end a question, which a read from the terminal does not notice.
func (v interview) readLine(ctx context.Context) (string, bool) {
	read := make(chan bool, 1)
	go func() { read <- v.lines != nil && v.lines.Scan() }()
	select {
	case ok := <-read:
		if ok {
			return strings.Trim(v.lines.Text(), " \t\r\"'"), true
		}
	case <-ctx.Done():
	}
	return "", false
}

// plan asks for what the flags leave open. It checks every answer, and changes nothing.
func (a answers) plan(ctx context.Context, m *machine) (Plan, error) {
	p := Plan{Port: m.Port, Kit: absolute(a.kit), Roots: absolute(a.roots)}
	p.Forwarded = a.forwarded
	p.Proxies = m.Proxies
	if err := p.takeName(a); err != nil {
		return p, err
	}
	if err := m.checkKit(p.Kit); err != nil {
		return p, cli.Usagef("--kit: %w", err)
	}
	if err := p.takeProvince(m.std, a.province, a.means); err != nil {
		return p, err
	}
	v := interview{std: m.std}
	if m.std.In != nil {
		v.lines = bufio.NewScanner(m.std.In)
	}
	own := privateAddresses()
	if len(own) == 1 && a.address == "" && a.offices != "" && a.admin != "" && a.backups != "" {
		a.address = own[0]
	}
	for _, q := range []question{{
		flag: "offices", given: a.offices, take: p.takeOffices,
		words: cli.Errorf("1. Which offices take part? Type names or codes, with commas between them."),
	}, {
		flag: "admin", given: a.admin, take: p.takeAdmin,
		words: cli.Errorf("2. What is the full name of the first admin?"),
	}, {
		flag: "address", given: a.address, take: p.takeAddress, proposal: append(own, "")[0],
		words: cli.Errorf("3. Which fixed address does this machine have on the network?"),
	}, {
		flag: "backups", given: a.backups, take: func(text string) error { return p.takeBackups(text, m) },
		words: cli.Errorf("4. Where do backups go? Type a folder on a second disk, or https://HOST/BUCKET."),
	}} {
		if err := v.ask(ctx, q); err != nil {
			return p, err
		}
	}
	if centre := p.provincialCentre(); slices.Contains(p.Offices, centre) {
		p.Centre = centre
	}
	if !isBucket(p.Backups) {
		p.Roots = ""
	} else if err := v.ask(ctx, question{
		flag: "keys", given: a.keys, take: func(text string) error { return p.takeKeys(ctx, text) },
		words: cli.Errorf("5. Which file has the bucket's keys? It has two lines: the key's id, then its secret."),
	}); err != nil {
		return p, err
	}

	// A script's answers end before this question.
	inDialogue := a.admin == "" && provincecmd.IsTerminal(m.std.In)
	if a.signatory == "" && !inDialogue {
		return p, nil
	}
	err := v.ask(ctx, question{
		flag: "signatory", given: a.signatory, take: p.takeSignatories,
		words: cli.Errorf("Who signs? Type one full name for each office, with commas between them. Enter skips this."),
	})
	return p, err
}

// contradicted names a flag that asks for something else than the plan, "" for none.
func (a answers) contradicted(p Plan) string {
	asked := Plan{Offices: p.Offices, Founded: p.Founded}
	switch {
	case a.province != "" && provinceOf(a.province) != p.Province:
		return "province"
	case a.means.Typed() != nil && !slices.Equal(a.means.Typed(), p.Means):
		return "means"
	case a.offices != "" && (asked.takeOffices(a.offices) != nil || !slices.Equal(asked.Offices, p.Offices)):
		return "offices"
	case a.admin != "" && input.Line(a.admin) != p.Admin:
		return "admin"
	case a.signatory != "" &&
		(asked.takeSignatories(a.signatory) != nil || !maps.Equal(asked.Signatories, p.Signatories)):
		return "signatory"
	case a.address != "" && a.address != p.Address:
		return "address"
	case !strings.EqualFold(retyped(p.Domain, a.domain), p.Domain):
		return "domain"
	case a.backups != "" && destination(a.backups) != p.Backups:
		return "backups"
	case a.kit != usualKit && absolute(a.kit) != p.Kit:
		return "kit"
	}
	return ""
}

func (p *Plan) takeOffices(text string) (err error) {
	p.Offices, err = resolve.Among(p.allOffices(), text)
	if len(p.Offices) > directory.MaxGrants { // the first admin has a role in each
		return cli.Errorf("begin with at most %d offices, and add the others later", directory.MaxGrants)
	}
	return err
}

func (p *Plan) takeAdmin(text string) error {
	p.Admin = input.Line(text)
	if !isName(p.Admin) {
		return cli.Errorf("want the full name of a person")
	}
	return nil
}

func isName(s string) bool { return s != "" && s != "NAME" && len(s) <= directory.MaxAccountName }

func (p *Plan) takeAddress(text string) error {
	p.Address = text
	if err := checkAddress(text, p.Domain != ""); err != nil {
		return err
	}
	if !p.Forwarded && !host.HasAddress(text) {
		return cli.Errorf("%s is not an address of this machine (that of a router or container needs --forwarded)", text)
	}
	return nil
}

// checkAddress refuses an address for which the portals would get no certificate.
func checkAddress(address string, portalsHaveNames bool) error {
	ip := net.ParseIP(address)
	private := ip.To4() != nil && (ip.IsPrivate() || ip.IsLoopback())
	if private || portalsHaveNames && host.CheckServer(address) == nil && !ip.IsUnspecified() {
		return nil
	}
	return cli.Errorf("want a private address, as in 192.168.1.2; a name or a public address needs --domain")
}

func privateAddresses() (own []string) {
	all, _ := net.InterfaceAddrs() // without them nothing is proposed
	for _, a := range all {
		if n, ok := a.(*net.IPNet); ok && n.IP.To4() != nil && n.IP.IsPrivate() {
			own = append(own, n.IP.String())
		}
	}
	return own
}

// authorityDomain limits the province's certificate authority. No public name ends in .internal.
func (p Plan) authorityDomain() string {
	return cmp.Or(p.Authority, p.domainName(), "motcua.internal")
}

// absolute leaves "" as it is.
func absolute(path string) string {
	if abs, err := filepath.Abs(path); err == nil && path != "" {
		return abs
	}
	return path
}

// within tells whether a path is a folder, or lies below it.
func within(path, dir string) bool {
	rel, err := filepath.Rel(dir, path)
	return err == nil && filepath.IsLocal(rel)
}

// checkWritable tries whether a folder can be made or filled, and leaves nothing behind.
func checkWritable(dir string) error {
	probe, err := os.MkdirTemp(dir, ".motcua-")
	if errors.Is(err, fs.ErrNotExist) && dir != filepath.Dir(dir) {
		return checkWritable(filepath.Dir(dir))
	}
	if err != nil {
		return cli.Errorf("nothing can be written in %s: choose another folder", dir)
	}
	return os.Remove(probe)
}
