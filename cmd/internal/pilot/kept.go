package pilot

import (
	"context"
	"encoding/json"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/host"
	"motcua/directory"
	"motcua/directory/datadir"
	"motcua/directory/server"
	"motcua/directory/state"
	"motcua/replication/storage/disk"
)

const (
	hostFile     = "host.json"
	findingsFile = "findings.json"
	keepTime     = 20 * time.Second
)

// pilotServer matches the name that setup or a restore gives. A directory has at most one such server.
var pilotServer = regexp.MustCompile(`^dir-(1|\d{6}-\d{6})$`)

// kept are the settings of a pilot that the directory keeps, and so each of its backups. An unknown part is nil.
// They hold no path: the services' user can write them, and root acts on them.
type kept struct {
	network *keptNetwork
	host    *keptHost
	alerts  *keptAlerts
}

// keptNetwork is a part of plan.json and machine.json.
type keptNetwork struct {
	Address   string `json:"address"`
	Port      int    `json:"port,omitempty"`
	Forwarded bool   `json:"forwarded,omitempty"`
	Proxies   string `json:"proxies,omitempty"`
	Domain    string `json:"domain,omitempty"`
	ACME      string `json:"acme,omitempty"`
	Authority string `json:"authority,omitempty"`
	// Admin is "" after an earlier version's restore, which left the domain to the kit.
	Admin string `json:"admin,omitempty"`
}

// keptHost is a part of host.json, and the portals' certificate with its key.
type keptHost struct {
	Name    string                            `json:"name,omitempty"`
	Former  []string                          `json:"former,omitempty"`
	Aliases map[directory.OfficeCode][]string `json:"aliases,omitempty"`
	Digest  string                            `json:"certificate,omitempty"`
	PEM     []byte                            `json:"pem,omitempty"`
}

// keptAlerts is a part of findings.json.
type keptAlerts struct {
	MailTo   []string         `json:"mail_to,omitempty"`
	Accepted []map[string]any `json:"accepted,omitempty"`
}

// parts names the parts as the directory stores them.
func (k *kept) parts() map[string]any {
	return map[string]any{"network": &k.network, "host": &k.host, "alerts": &k.alerts}
}

// KeepSettings gives the directory the settings of the pilot in a folder, as far as this user may read them, and has
// a change backed up at once. On any other machine it does nothing.
func KeepSettings(ctx context.Context, root string) error {
	m := &machine{root: root}
	if !m.hasGenesis() || !exists(m.fileOf(hostService, hostFile).Path) {
		return nil
	}
	ctx, cancel := context.WithTimeout(ctx, keepTime)
	defer cancel()

	tool, err := adminsocket.NewClient(m.folder(directoryService))
	if err != nil {
		return err
	}
	var status server.Status
	if err := tool.Get(ctx, "/status", &status); err != nil || !pilotServer.MatchString(status.Name) {
		return err
	}

	k, err := m.readSettings()
	if err != nil {
		return err
	}
	parts := map[string][]byte{}
	for name, part := range k.parts() {
		if b, _ := json.Marshal(part); string(b) != "null" { // it was read from JSON
			parts[name] = b
		}
	}

	var changed bool
	err = tool.Post(ctx, "/guardian/settings", parts, &changed)
	if changed {
		m.backUpDirectory(ctx) // the doctor reports a dead target
	}
	return err
}

// keepSettings only warns: the settings are in force, and the doctor tries again.
func (m *machine) keepSettings(ctx context.Context) {
	if err := insist(ctx, func(ctx context.Context) error { return KeepSettings(ctx, m.root) }); err != nil {
		m.std.Sayf("WARNING: the settings are not backed up: %v. Repeat this later.", err)
	}
}

func (m *machine) fileOf(server, name string) datadir.JSONFile {
	return datadir.JSONFile{Path: filepath.Join(m.folder(server), name)}
}

func (m *machine) readSettings() (k kept, err error) {
	err = errors.Join(m.file(planFile).Load(&k.network), m.file(machineFile).Load(&k.network))
	if err != nil && !errors.Is(err, fs.ErrPermission) { // under systemd, only root reads and changes these
		return k, err
	}

	if m.fileOf(hostService, findingsFile).Load(&k.alerts) != nil { // that is a finding of its own
		k.alerts = nil
	}
	if k.alerts != nil {
		for _, risk := range k.alerts.Accepted {
			delete(risk, "watched") // the restored host has yet to see the risk
		}
	}

	k.host = new(keptHost)
	if err := m.fileOf(hostService, hostFile).Load(k.host); err != nil || k.host.Digest == "" {
		return k, err
	}
	dir, err := os.OpenRoot(m.folder(hostService)) // root follows no link out of the service's folder
	if err != nil {
		return k, err
	}
	defer dir.Close()
	k.host.PEM, err = dir.ReadFile(host.CertificateFile)
	return k, err
}

// keptIn reads the settings from the tables of a backup.
func keptIn(tables state.Reader) (k kept, _ error) {
	for name, part := range k.parts() {
		b, err := state.Deposited(tables, "pilot/"+name)
		if b != nil {
			err = json.Unmarshal(b, part)
		}
		if err != nil {
			return k, cli.Errorf("%s: %w", name, err)
		}
	}
	if k.network == nil {
		return k, nil
	}
	_, err := host.ParseProxies(k.network.Proxies)
	return k, err
}

// update puts the settings in the place of the first day's.
func (n keptNetwork) update(p *Plan) {
	p.Address = n.Address
	p.Port = n.Port
	p.Forwarded = n.Forwarded
	p.Proxies = n.Proxies
	if n.Admin != "" || n.Domain != "" {
		p.Domain = n.Domain
		p.ACME = n.ACME
		p.Authority = n.Authority
	}
}

// install writes the files of servers that have not started yet. After a crash host.json is missing, so the restore
// comes here again.
func (k kept) install(m *machine) error {
	if err := m.makeFolder(m.folder(hostService)); err != nil {
		return err
	}
	if k.alerts != nil {
		err := errors.Join(
			m.fileOf(hostService, findingsFile).Save(k.alerts),
			m.fileOf(directoryService, findingsFile).Save(keptAlerts{MailTo: k.alerts.MailTo}),
			m.makeFolder(m.folder(directoryService)),
		)
		if err != nil {
			return err
		}
	}
	if k.host == nil {
		return nil
	}

	settings := *k.host
	settings.PEM = nil
	if err := disk.WriteFile(m.fileOf(hostService, host.CertificateFile).Path, k.host.PEM); err != nil {
		return err
	}
	return m.fileOf(hostService, hostFile).Save(settings)
}
