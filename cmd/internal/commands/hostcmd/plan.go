package hostcmd

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/cli/resolve"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/host"
	"motcua/directory"
	"motcua/directory/normalize"
	"motcua/directory/server"
	"motcua/directory/settings"
)

// Province is what the directory has today.
type Province struct {
	Today    directory.Date
	Offices  []directory.Office                         // that are open
	Machines map[directory.OfficeCode]server.NodeStatus // whose keys are trusted
}

func askProvince(ctx context.Context, tool *adminsocket.Client) (Province, error) {
	var chart server.Chart
	var status server.Status
	if err := tool.Get(ctx, "/offices", &chart); err != nil {
		return Province{}, err
	}
	err := tool.Get(ctx, "/status", &status)
	p := Province{Today: directory.DateOf(time.Now()), Machines: map[directory.OfficeCode]server.NodeStatus{}}
	p.Offices = slices.DeleteFunc(chart.Offices, func(o directory.Office) bool { return !o.Valid.Contains(p.Today) })
	for _, n := range status.Nodes {
		if n.Revoked == nil && n.Retired == nil {
			p.Machines[n.Office] = n
		}
	}
	return p, err
}

func (p Province) office(code directory.OfficeCode) (directory.Office, bool) {
	i := slices.IndexFunc(p.Offices, func(o directory.Office) bool { return o.Code == code })
	if i < 0 {
		return directory.Office{}, false
	}
	return p.Offices[i], true
}

// serverOf names the machine of an office, "" if it has none.
func (p Province) serverOf(code directory.OfficeCode) string {
	name, _, _ := net.SplitHostPort(p.Machines[code].Addr)
	return name
}

// holderOf is the office whose portal has the same name as this one, "" for none.
func (p Province) holderOf(portal string) directory.OfficeCode {
	for code, n := range p.Machines {
		if name := settings.Host(n.Portal); name != "" && name == settings.Host(portal) {
			return code
		}
	}
	return ""
}

func planCommand() *cli.Command {
	c := cli.New("host plan", "SERVER…", "share the offices without a machine out over servers, as a table to fill in",
		"motcua host plan --data /var/lib/motcua/directory --domain motcua.example.vn --out offices.xlsx "+
			"host-1.example.vn host-2.example.vn")
	reach := provincecmd.DirectoryFlag(c)
	domain := c.Flags.String("domain", "", "`domain` below which each office gets a name, with :PORT unless that is 443")
	out := c.Flags.String("out", "offices.xlsx", "`file` for the table, a workbook; it must not exist")
	only := c.Flags.String("offices", "", "only these `offices`, by code or name, separated by commas")
	c.Run = func(ctx context.Context, std cli.Stdio, servers []string) error {
		*domain, servers = strings.ToLower(*domain), strings.Fields(strings.ToLower(strings.Join(servers, " ")))
		if len(servers) == 0 || host.CheckPortal("https://office."+*domain) != nil {
			return cli.Usagef("%s: give --domain and the names of the servers, as in: %s", c.Name, c.Example)
		}
		for _, name := range servers {
			if err := host.CheckServer(name); err != nil {
				return cli.Usagef("%s: %v", c.Name, err)
			}
		}
		tool, err := reach(ctx)
		if err != nil {
			return err
		}
		p, err := askProvince(ctx, tool)
		if err != nil {
			return err
		}
		var chosen []directory.OfficeCode
		if *only != "" {
			if chosen, err = resolve.Among(p.Offices, *only); err != nil {
				return cli.Usagef("%s: --offices: %v", c.Name, err)
			}
		}
		return writePlan(std, *out, p.Plan(*domain, servers, chosen...))
	}
	return c
}

func writePlan(std cli.Stdio, path string, rows []Row) error {
	if len(rows) == 0 {
		return errors.New("host plan: no open office lacks a machine; to publish offices, see motcua catalogue publish")
	}
	b, err := workbookOf(rows)
	if err == nil {
		err = cli.WriteNew(path, b)
	}
	if err != nil {
		return fmt.Errorf("host plan: %w; name another file with --out", err)
	}
	fmt.Fprintf(std.Out, "%s lists %d offices. Fill in each one's admin, telephone and address, and give the file to: "+
		"motcua host invite\n", path, len(rows))
	return nil
}

// Portals proposes a portal below a domain for each open office that has no machine.
// It also proposes one for each office that is to be renamed.
func Portals(
	ctx context.Context, tool *adminsocket.Client, domain string, renamed ...directory.OfficeCode,
) (map[directory.OfficeCode]string, error) {
	p, err := askProvince(ctx, tool)
	for _, code := range renamed {
		delete(p.Machines, code)
	}

	portals := map[directory.OfficeCode]string{}
	for _, r := range p.Plan(domain, []string{""}) {
		portals[r.Code] = r.Portal
	}
	return portals, err
}

// AdminLogin proposes the login of an office's admin.
func AdminLogin(code directory.OfficeCode) string { return "quantri." + numberOf(code) }

// numberOf is an office's code without the province's.
func numberOf(code directory.OfficeCode) string {
	_, number, _ := strings.Cut(string(code), ".")
	return strings.ToLower(cmp.Or(number, string(code)))
}

// Plan gives each office without a machine, or only some of them, to the server that has the fewest.
func (p Province) Plan(domain string, servers []string, only ...directory.OfficeCode) (rows []Row) {
	load := map[string]int{}
	for code := range p.Machines {
		load[p.serverOf(code)]++
	}
	for _, o := range p.Offices {
		if _, has := p.Machines[o.Code]; has || only != nil && !slices.Contains(only, o.Code) {
			continue
		}
		r := Row{
			Code: o.Code, Name: o.NameOn(p.Today).VI, Phone: o.Phone, Address: o.Address.VI, Login: AdminLogin(o.Code),
			Server: slices.MinFunc(servers, func(a, b string) int { return load[a] - load[b] }),
			Portal: "https://" + p.labelOf(o) + "." + domain,
		}
		if p.holderOf(r.Portal) != "" || slices.ContainsFunc(rows, func(e Row) bool { return e.Portal == r.Portal }) {
			r.Portal = "https://" + p.labelOf(o) + "-" + strings.ReplaceAll(numberOf(o.Code), ".", "-") + "." + domain
		}
		load[r.Server]++
		rows = append(rows, r)
	}
	return rows
}

// maxLabel leaves room for an office's number in the 63 bytes of a label of the DNS.
const maxLabel = 48

// labelOf names an office after its place, as in "xa-dien-tho". One without a place goes by its own name, without the
// place of the office above: "so-tu-phap".
func (p Province) labelOf(o directory.Office) string {
	name := normalize.Fold(o.Place.VI)
	if name == "" {
		above, _ := p.office(o.ParentOn(p.Today))
		name = strings.TrimSuffix(normalize.Fold(o.NameOn(p.Today).VI), normalize.Fold(above.Place.VI))
	}
	words := strings.FieldsFunc(name, func(r rune) bool { return (r < 'a' || r > 'z') && (r < '0' || r > '9') })
	for len(strings.Join(words, "-")) > maxLabel {
		words = words[:len(words)-1]
	}
	return cmp.Or(strings.Join(words, "-"), "co-quan")
}
