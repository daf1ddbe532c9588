package pilot

import (
	"bytes"
	"cmp"
	"context"
	"fmt"
	"os"
	"path/filepath"
	"slices"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/host"
	"motcua/cmd/internal/system"
	"motcua/crypto/ca"
	"motcua/directory"
	"motcua/directory/server"
	node "motcua/node/server"
)

// none is the value of a flag that takes a setting away.
const none = "none"

// retyped returns a setting as a flag leaves it.
func retyped(value, typed string) string {
	if typed == none {
		return ""
	}
	return cmp.Or(typed, value)
}

// isSetUp tells whether a founding, a restore or a join has made this machine's servers.
func (s *setup) isSetUp() bool {
	founding := len(s.Offices) > 0 && (!slices.Contains(s.Done, lastStep) || s.Password != "")
	return !founding && exists(s.m.file(machineFile).Path) && len(s.m.servers()) > 0
}

// change puts the flags in force on a machine that is set up.
func (s *setup) change(ctx context.Context, a answers) error {
	m := s.m
	if err := s.takeChanges(ctx, a); err != nil {
		return err
	}
	if a.kit != usualKit {
		m.std.Sayf("The kit is up to date: it holds keys, and the backups hold the settings.")
	}

	m.attached = m.isSupervised()
	if err := m.open(ctx); err != nil {
		return err
	}
	defer m.close(ctx)

	if err := s.carryOutChanges(ctx); err != nil {
		err = cli.Errorf("%w; repeat the command, and it does what is left", err)
		if len(m.children) == 0 || ctx.Err() != nil {
			return err
		}
		fmt.Fprintln(m.std.Err, m.std.Lang.Translate(err)) // the offices go on with what they have
	}
	return m.stay(ctx)
}

// takeChanges checks the flags, and notes in the plan which steps they need. It stores nothing.
func (s *setup) takeChanges(ctx context.Context, a answers) error {
	m := s.m
	if err := s.checkChangeable(a); err != nil {
		return err
	}
	s.Address = cmp.Or(s.Address, m.Address) // a machine that has joined has no plan
	s.Backups = cmp.Or(s.Backups, m.Backups)
	before := s.Plan
	s.Proxies = m.Proxies
	s.Forwarded = a.forwarded || s.Forwarded && cmp.Or(a.address, s.Address) == s.Address

	if a.domain+a.acme+a.certificate != "" {
		if err := s.takeName(a); err != nil {
			return err
		}
	}
	renamed := s.Domain != before.Domain || s.Certificate != before.Certificate
	if renamed || s.ACME != before.ACME || s.Proxies != before.Proxies {
		if err := s.checkCertifiable(ctx, before); err != nil {
			return err
		}
	}

	if address := cmp.Or(a.address, s.Address); address != s.Address || renamed && s.Domain == "" {
		if err := s.takeAddress(address); err != nil {
			return cli.Usagef("--address: %w", err)
		}
	}
	if err := s.takeOtherBackups(ctx, a); err != nil {
		return err
	}

	s.note("address", s.Address != before.Address)
	s.note("acme", s.ACME != before.ACME)
	s.note("domain", renamed || a.certificate != "" && s.isCertificateRenewed())
	s.note("backups", s.Backups != before.Backups || s.Keys != before.Keys || s.isDiskReplaced(a))
	s.note("offices", len(s.Pending) > 0 || s.Proxies != before.Proxies)
	return nil
}

// checkChangeable refuses the flags that only a founding takes, or only a pilot.
func (s *setup) checkChangeable(a answers) error {
	m := s.m
	isPilot := m.hasGenesis() && exists(m.folder(hostService))
	if !isPilot && a.domain+a.acme+a.certificate+a.backups != "" {
		return cli.Usagef("this machine has joined a province: setup changes only its --address and --trusted-proxies")
	}

	if slices.Contains(m.servers(), nodeService) && cmp.Or(a.address, m.Address) != m.Address {
		return cli.Usagef("an office's own node takes another address by motcua node serve --addr and --portal")
	}

	a.address, a.domain, a.backups = "", "", ""
	return s.checkSame(a)
}

// checkCertifiable refuses a domain for which browsers would get a self-signed certificate.
func (s *setup) checkCertifiable(ctx context.Context, before Plan) error {
	s.Authority = before.authorityDomain()
	text, _ := s.m.motcua(ctx, "settings", "show", "--data", s.m.folder(directoryService), "--authority")
	if root, err := ca.ParseRoot(text); err == nil { // a running directory knows best
		s.Authority = root.Domain()
	}

	if s.Domain == "" || isBelow(s.domainName(), s.Authority) || s.hasPublicCertificate() {
		return nil
	}
	return cli.Usagef("%s needs a public certificate: give --acme, --certificate or --trusted-proxies", s.Domain)
}

func (s *setup) isCertificateRenewed() bool {
	given, _ := os.ReadFile(s.Certificate) // a missing file stands for none
	inUse, _ := os.ReadFile(filepath.Join(s.m.folder(hostService), host.CertificateFile))
	return !bytes.Equal(given, inUse)
}

func (s *setup) note(step string, needed bool) {
	if needed && !slices.Contains(s.Pending, step) {
		s.Pending = append(s.Pending, step)
	}
}

func (s *setup) carryOutChanges(ctx context.Context) error {
	if err := s.save(); err != nil {
		return err
	}
	// After a crash from here on, setup without flags does what is left.

	std := s.m.std
	repeatsFounding := len(s.Pending) == 0 && len(s.Offices) > 0
	for _, step := range []step{
		{"", cli.Errorf("Starting the servers"), s.restartServers},
		{"address", cli.Errorf("Changing the address"), s.placeAddress},
		{"acme", cli.Errorf("Setting up HTTPS"), s.publishACME},
		{"domain", cli.Errorf("Naming the portals"), s.placeNames},
		{"backups", cli.Errorf("Setting up backups"), s.moveBackups},
		{"offices", cli.Errorf("Starting the offices"), s.awaitPlaces},
	} {
		if step.name != "" && !slices.Contains(s.Pending, step.name) {
			continue
		}

		fmt.Fprintf(std.Out, "%v…\n", std.Lang.Translate(step.words))
		if err := insist(ctx, step.do); err != nil {
			return err
		}
		s.Pending = slices.DeleteFunc(s.Pending, func(name string) bool { return name == step.name })
		if err := s.save(); err != nil {
			return err
		}
	}

	s.m.keepSettings(ctx)
	if repeatsFounding {
		return s.report(ctx)
	}
	return s.reportChanges(ctx)
}

// follow gives the machine the settings of a plan.
func (m *machine) follow(p Plan) {
	m.Address = p.Address
	m.Backups = p.backupFolder()
	m.Proxies = p.Proxies
	m.PublicPort = p.publicPort()
	m.Announce = m.Announce || p.Forwarded
}

// restartServers has the servers run with the plan's settings.
func (s *setup) restartServers(ctx context.Context) error {
	m := s.m
	if m.Backups != "" && m.Backups != s.backupFolder() {
		m.FormerBackups = append(m.FormerBackups, m.Backups)
	}
	m.Announce = m.Announce || m.Address != s.Address
	m.follow(s.Plan)

	if m.Backups != "" && slices.Contains(s.Pending, "backups") {
		if err := m.makeFolder(m.Backups); err != nil {
			return err
		}
	}
	if err := saveChanged(m.file(machineFile), m.machineSettings); err != nil {
		return err
	}

	for _, server := range m.servers() {
		if err := m.start(ctx, server); err != nil {
			return err
		}
	}
	return nil
}

// placeAddress moves the host, and the portals that have no name.
func (s *setup) placeAddress(ctx context.Context) error {
	offices, err := s.m.hosted(ctx)
	if err != nil || !exists(s.m.folder(hostService)) {
		return err
	}

	for _, o := range offices {
		if o.State == host.Stopped || o.State == host.Halted {
			s.m.std.Sayf("WARNING: start %s soon. Until then, a restore seeks it at the former address.", o.Office)
		}
	}

	q := s.placement(s.m)
	if checkAddress(s.Address, false) == nil { // or they are about to get names
		named := func(o host.Office) bool { return host.PortOf(o.Portal) == 0 }
		q.Portals = s.m.portalsByPort(slices.DeleteFunc(offices, named))
	}
	return s.m.place(ctx, q)
}

func (s *setup) publishACME(ctx context.Context) error {
	return s.m.atDirectory(ctx, "settings set", s.terms("--acme", s.ACME)...)
}

func notFollowed(name string) error {
	return cli.Errorf("%s has not taken the change yet: see motcua doctor", name)
}

// awaitPlaces waits until the offices have their certificates, and an edition that tells where all of them are.
func (s *setup) awaitPlaces(ctx context.Context) error {
	m := s.m
	var edition uint64
	err := await(ctx, patience, func() (err error) {
		edition, err = m.editionWithPlaces(ctx)
		return err
	})
	if err != nil {
		return err
	}
	m.backUpDirectory(ctx) // a restore finds the offices by their address; the doctor reports a dead target

	return m.awaitHosted(ctx, func(n node.Status) error {
		if n.Edition < edition || !n.Directory {
			return notFollowed(n.Office)
		}
		return checkCertified(n)
	})
}

// editionWithPlaces fails until this machine's directory server, if it has one, has published all places.
func (m *machine) editionWithPlaces(ctx context.Context) (uint64, error) {
	offices, err := m.hosted(ctx)
	if err != nil || !m.hasGenesis() {
		return 0, err
	}
	var s server.Status
	if err := get(ctx, m.folder(directoryService), "/status", &s); err != nil {
		return 0, err
	}

	moved := func(v server.ServerStatus) bool { return v.Name == s.Name && v.Addr == s.Addr }
	if s.Pending || !slices.ContainsFunc(s.Servers, moved) {
		return 0, cli.Errorf("the directory is not ready: check that its servers run and reach %s", s.Addr)
	}
	for _, o := range offices {
		behind := func(n server.NodeStatus) bool {
			isHere := n.Office == o.Office && n.Revoked == nil && n.Retired == nil
			return isHere && (n.Addr != o.Addr || n.Portal != o.Portal)
		}
		works := o.State == host.Running && !node.StandsBy(m.officeFolder(o.Office))
		if o.State == host.Starting || works && slices.ContainsFunc(s.Nodes, behind) {
			return 0, notFollowed(string(o.Office))
		}
	}
	return s.Edition, nil
}

func (m *machine) officeFolder(code directory.OfficeCode) string {
	return filepath.Join(m.folder(hostService), string(code))
}

func (s *setup) reportChanges(ctx context.Context) error {
	offices, err := s.m.hosted(ctx)
	s.m.listPortals(ctx, offices)
	s.reportPortal(offices)
	s.reportDesk(offices)
	s.warn()
	return err
}

// warn names what works today, and will cause trouble.
func (s *setup) warn() {
	std := s.m.std
	if s.m.Backups != "" && system.SameDisk(s.m.Backups, s.m.root) {
		std.Sayf("WARNING: the backups in %s are on the same disk as the data.", s.m.Backups)
	}
	if isLeased(s.Address) {
		std.Sayf("WARNING: %s is a DHCP lease, and may change. Reserve it in the router.", s.Address)
	}

	switch {
	case s.Domain == "" || s.usesACME() || s.Certificate != "":
	case s.Proxies == "":
		std.Sayf("WARNING: citizens' browsers need a public certificate: give --acme or --certificate.")
	case !isBelow(s.domainName(), s.authorityDomain()):
		std.Sayf("WARNING: the proxy gets a self-signed certificate here, unless you give --certificate.")
	}
}
