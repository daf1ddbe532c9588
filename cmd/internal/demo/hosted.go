package demo

import (
	"cmp"
	"context"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/builtin"
	"motcua/cmd/internal/demo/process"
	"motcua/directory"
	"motcua/directory/catalogue/khanhhoa"
	"motcua/directory/catalogue/spreadsheet"
	"motcua/directory/settings"
	"motcua/node/account/session"
	"motcua/node/base/httpclient"
)

// The server of a hosted province has a loopback address of its own, so that it is not that of the directory.
const (
	hostName     = "127.0.0.2"
	hostedDomain = "motcua.test"
)

// Hosted is the province of 2025 with its offices on one server. It is made by the commands that province IT types.
type Hosted struct {
	*Demo
	Host     *process.Process
	Offices  []HostedOffice // the communes first
	Password string         // of mc.SLUG and cv.SLUG at each commune

	exe   string
	port  int // of HTTPS; plain HTTP has the next
	roots *x509.CertPool
}

// HostedOffice is one of its offices.
type HostedOffice struct {
	Code         directory.OfficeCode
	Slug, Portal string
	Commune      bool
}

// FoundHosted founds it in an empty folder, with at most so many offices. Flags are for host serve.
func FoundHosted(ctx context.Context, o Options, offices int, flags ...string) (*Hosted, error) {
	h := &Hosted{
		Demo: &Demo{dir: o.Dir, procs: map[string]*serverProcess{}}, Password: session.FirstPassword(), exe: o.Exe,
		port: o.Port + 8, roots: x509.NewCertPool(),
	}
	err := h.foundDirectory(ctx, o)
	if err == nil {
		err = h.invite(ctx, offices)
	}
	if err == nil {
		err = h.enrol(ctx, flags)
	}
	if err != nil {
		h.Close()
		return nil, err
	}
	return h, nil
}

// Type runs a command of the program, and returns what it has printed.
func (h *Hosted) Type(ctx context.Context, args ...string) (string, error) {
	out, err := exec.CommandContext(ctx, h.exe, args...).CombinedOutput()
	if err != nil {
		err = fmt.Errorf("motcua %s %s: %w: %s", args[0], args[1], err, out)
	}
	return string(out), err
}

func (h *Hosted) foundDirectory(ctx context.Context, o Options) error {
	o.State = khanhhoa.TwoTiers
	if _, err := h.openFolder(o); err != nil {
		return err
	}
	h.Plan.Offices = nil
	h.addProcesses(o)
	f, dir := founder{demo: h.Demo}, h.folder(h.Plan.Servers[0].Name)
	tool, err := adminsocket.NewClient(dir)
	if err = cmp.Or(err, h.portsFree(), h.pathsFit(), f.directory()); err != nil {
		return err
	}
	if err := h.startAll(h.serverNames()); err != nil {
		return err
	}
	if err := cmp.Or(tool.Post(ctx, "/publish", builtin.TablesOf(o.State), nil), f.backupKey(ctx)); err != nil {
		return err
	}
	_, errSet := h.Type(ctx, "settings", "set", "--data", dir, "--authority", hostedDomain, "--author", demoName(0),
		"--decision", "demo")
	root, err := h.Type(ctx, "settings", "show", "--data", dir, "--authority")
	h.roots.AppendCertsFromPEM([]byte(root))
	return cmp.Or(errSet, err)
}

func (h *Hosted) invite(ctx context.Context, offices int) error {
	dir, table := h.folder(h.Plan.Servers[0].Name), h.folder("offices.xlsx")
	_, err := h.Type(ctx, "host", "plan", "--data", dir, "--out", table, hostName,
		"--domain", hostedDomain+":"+strconv.Itoa(h.port))
	if err != nil {
		return err
	}
	all := khanhhoa.Offices2025()
	slices.SortStableFunc(all, func(a, b directory.Office) int { return cmp.Compare(a.Level, b.Level) })
	all = all[:min(offices, len(all))]
	if h.Offices, err = FillTable(table, all); err != nil {
		return err
	}
	if _, err := h.Type(ctx, "host", "invite", "--data", dir, "--out", h.folder("invitations"), table); err != nil {
		return err
	}
	return StaffCommunes(ctx, dir, h.Offices, h.Password)
}

// FillTable fills a table of host plan in, as province IT does. Only the given offices keep their server.
func FillTable(path string, hosted []directory.Office) ([]HostedOffice, error) {
	const code, adminName, phone, address, server, portal = 0, 2, 3, 4, 5, 6
	b, errRead := os.ReadFile(path)
	book, err := spreadsheet.ReadXLSX(path, b)
	if err = cmp.Or(errRead, err); err != nil {
		return nil, err
	}
	offices := make([]HostedOffice, len(hosted))
	for n, row := range book.Sheets[0].Rows[1:] {
		row[phone], row[address] = "0258 000 0000", "Trụ sở cơ quan" // no local number begins with 0
		i := slices.IndexFunc(hosted, func(o directory.Office) bool { return string(o.Code) == row[code] })
		if i < 0 {
			row[server] = ""
			continue
		}
		row[adminName] = demoName(n)
		offices[i] = HostedOffice{hosted[i].Code, "co-quan-" + strconv.Itoa(i), row[portal], hosted[i].Level == "commune"}
	}
	if b, err = spreadsheet.Blank(book.Sheets[0]); err != nil {
		return nil, err
	}
	return offices, os.WriteFile(path, b, 0o600)
}

// StaffCommunes gives each commune its staff, at the running directory server of a folder.
func StaffCommunes(ctx context.Context, dir string, offices []HostedOffice, password string) error {
	verifier, errHash := session.NewPasswords(1).Hash(ctx, password)
	tool, err := adminsocket.NewClient(dir)
	if err = cmp.Or(errHash, err); err != nil {
		return err
	}
	return inTurns(offices, 8, func(o HostedOffice) error {
		if !o.Commune {
			return nil
		}
		return addStaff(ctx, tool, OfficePlan{Code: o.Code, Slug: o.Slug}, verifier)
	})
}

func (h *Hosted) enrol(ctx context.Context, flags []string) error {
	at := func(port int) string { return hostName + ":" + strconv.Itoa(port) }
	dir := h.folder("host")
	h.Host = &process.Process{Name: "the host", Exe: h.exe, Dir: dir, Args: append([]string{
		"host", "serve", "--until-eof", "--data", dir, "--listen", at(h.port + 2), "--https", at(h.port),
		"--redirect", at(h.port + 1),
	}, flags...)}
	if err := os.Mkdir(dir, 0o700); err != nil {
		return err
	}
	if err := h.Host.Start(startTimeout); err != nil {
		return err
	}
	_, err := h.Type(ctx, "host", "enrol", "--data", dir, filepath.Join(h.folder("invitations"), hostName+".invitation"))
	return err
}

// Transport leads to a portal as the DNS would, and trusts the province's authority.
func (h *Hosted) Transport(portal string) http.RoundTripper {
	trust := &tls.Config{RootCAs: h.roots, ServerName: settings.Host(portal)}
	return toHost{httpclient.Options{Connections: httpclient.Connections{Direct: true, TLS: trust, MaxIdle: 64}}.Client()}
}

type toHost struct{ client *http.Client }

func (t toHost) RoundTrip(r *http.Request) (*http.Response, error) {
	direct := r.Clone(r.Context())
	direct.Host, direct.URL.Host = r.URL.Host, hostName+":"+r.URL.Port()
	return t.client.Transport.RoundTrip(direct)
}

// Close stops the offices and the directory.
func (h *Hosted) Close() {
	if h.Host != nil {
		h.Host.Stop(20 * stopGrace)
	}
	h.Demo.Close()
}
