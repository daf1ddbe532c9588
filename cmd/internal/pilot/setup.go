package pilot

import (
	"cmp"
	"context"
	"fmt"
	"path/filepath"
	"slices"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/provincecmd"
	"motcua/cmd/internal/host"
	"motcua/directory"
	"motcua/directory/server"
	"motcua/node/account/session"
	"motcua/replication/storage/disk"
)

const (
	firstLogin = "quantri"
	lastStep   = "first backups"
)

// progress is plan.json.
type progress struct {
	Plan
	Done []string `json:"done,omitempty"` // the names of steps
	// Pending are the steps of a change that are left.
	Pending []string `json:"pending,omitempty"`
	// The secrets are here only until the last step is done.
	Password string    `json:"password,omitempty"`
	Invited  []invitee `json:"invited,omitempty"`

	SignatoryPasswords map[directory.OfficeCode]string `json:"signatory_passwords,omitempty"`
}

// setup is one run of the command.
type setup struct {
	progress
	m *machine
}

type step struct {
	name  string // it is stored; "" for a step of every run
	words error  // see [cli.Errorf]
	do    func(context.Context) error
}

func setupCommand(run Runner) *cli.Command {
	c := cli.New("setup", "", "make a real province on this machine, or change its address, domain, proxies or backups",
		`motcua setup --province "Khánh Hòa"`+"\n"+
			`motcua setup --province co-quan.xlsx --offices "Tuy Hòa" --admin "Lê Hoa" --backups /srv/backup/motcua`+"\n"+
			"motcua setup --address 192.168.5.2")
	var a answers
	a.add(c)
	text := c.Flags.StringVar
	text(&a.province, "province", "", provincecmd.ProvinceHelp)
	text(&a.offices, "offices", "", "`names` or codes of the offices that take part, separated by commas")
	text(&a.admin, "admin", "", "full `name` of the first admin")
	text(&a.signatory, "signatory", "", "full `names` of the first signatories: one for each office, separated by commas")
	text(&a.backups, "backups", "", "`folder` of the backups on a second disk, or https://HOST/BUCKET")
	text(&a.keys, "keys", "", "for a bucket: `file` with two lines, the access key's id and its secret")
	text(&a.roots, "roots", "", "for a bucket: PEM `file` with the authorities that vouch for it")
	text(&a.domain, "domain", "", domainHelp)
	text(&a.acme, "acme", "", "for --domain: `URL` of an ACME authority's directory, whose terms you accept; or none")
	text(&a.certificate, "certificate", "", "for --domain: PEM `file` with a certificate and its key; or none")
	c.Flags.BoolVar(&a.forwarded, "forwarded", false, "--address is that of a router, or of a container's host")
	text(&a.kit, "kit", usualKit, "`folder` to make for the recovery kit, best on a USB drive")
	var back restoreFlags
	back.add(c)
	c.Run = func(ctx context.Context, std cli.Stdio, _ []string) error {
		a.mayMove = back == restoreFlags{}
		m, err := a.machine(ctx, std, run)
		if err != nil {
			return err
		}
		if back != (restoreFlags{}) {
			return back.run(ctx, m, a)
		}

		s := &setup{m: m}
		if err := m.load(planFile, &s.progress); err != nil {
			return err
		}
		if s.isSetUp() {
			return s.change(ctx, a)
		}

		if err := s.prepare(ctx, a); err != nil {
			return err
		}
		if err := m.open(ctx); err != nil {
			return err
		}
		defer m.close(ctx)
		if err := s.carryOut(ctx); err != nil {
			return cli.Errorf("%w; repeat the command, and it does what is left", err)
		}
		return m.stay(ctx)
	}
	a.means = provincecmd.TakeAnswers(c, false)
	return c
}

// prepare takes up the plan of an earlier run, or makes one.
func (s *setup) prepare(ctx context.Context, a answers) (err error) {
	m := s.m
	if len(s.Offices) > 0 && (len(s.Done) > 0 || exists(m.folder(directoryService))) {
		s.Proxies = m.Proxies
		return s.checkSame(a)
	}
	for _, name := range []string{directoryService, hostService, "node"} {
		if !isEmpty(m.folder(name)) {
			return cli.Errorf("%s has data already: setup needs a machine without any", m.folder(name))
		}
	}
	if s.Plan, err = a.plan(ctx, m); err != nil {
		return err
	}
	s.Password = session.FirstPassword()
	s.SignatoryPasswords = map[directory.OfficeCode]string{}
	for office := range s.Signatories {
		s.SignatoryPasswords[office] = session.FirstPassword()
	}
	m.follow(s.Plan)
	return m.checkPorts(m.directoryPort(), m.httpsPort())
}

func (s *setup) save() error { return saveChanged(s.m.file(planFile), s.progress) }

// checkSame refuses a flag that contradicts the plan.
func (s *setup) checkSame(a answers) error {
	if s.m.isOwnKit(a.kit) { // after a boot, its drive may be mounted elsewhere
		s.Kit = absolute(a.kit)
	}
	if flag := a.contradicted(s.Plan); flag != "" {
		return cli.Usagef(
			"setup has begun here with another --%s: leave it out to go on; to add offices, see motcua host token", flag)
	}
	return nil
}

func (s *setup) steps() []step {
	return []step{
		{"keys", cli.Errorf("Making the province's keys"), s.makeKeys},
		{"", cli.Errorf("Starting the servers"), s.startServers},
		{"catalogue", cli.Errorf("Publishing the catalogue"), s.publishCatalogue},
		{"https", cli.Errorf("Setting up HTTPS"), s.makeAuthority},
		{"backups", cli.Errorf("Setting up backups"), s.chooseBackups},
		{"admin", cli.Errorf("Creating the first accounts"), s.makeAccounts},
		{"offices", cli.Errorf("Starting the offices"), s.startOffices},
		{lastStep, cli.Errorf("Making the first backups"), s.awaitBackups},
	}
}

func (s *setup) carryOut(ctx context.Context) error {
	if err := s.save(); err != nil {
		return err
	}
	std := s.m.std
	steps := s.steps()
	for i, step := range steps {
		if slices.Contains(s.Done, step.name) {
			continue
		}
		fmt.Fprintf(std.Out, "[%d/%d] %v…\n", i+1, len(steps), std.Lang.Translate(step.words))
		if err := insist(ctx, step.do); err != nil {
			return err
		}
		// A crash here has the step repeated.
		if step.name != "" {
			s.Done = append(s.Done, step.name)
		}
		if err := s.save(); err != nil {
			return err
		}
	}
	if err := s.report(ctx); err != nil {
		return err
	}
	s.Password = ""
	s.SignatoryPasswords = nil
	s.Invited = nil
	return s.save()
}

func (s *setup) startServers(ctx context.Context) error {
	m := s.m
	if m.Backups != "" && !slices.Contains(s.Done, "backups") { // later, a missing folder means a missing disk
		if err := m.makeFolder(m.Backups); err != nil {
			return err
		}
	}
	return m.startBoth(ctx)
}

func (m *machine) startBoth(ctx context.Context) error {
	if err := m.makeFolder(m.folder(hostService)); err != nil {
		return err
	}
	if err := m.start(ctx, directoryService); err != nil {
		return err
	}
	if err := m.start(ctx, hostService); err != nil {
		return err
	}
	return awaitDirectory(ctx, m.folder(directoryService))
}

// terms are stored with what setup publishes. It claims no official decision.
func (s *setup) terms(args ...string) []string {
	return append([]string{"--author", cmp.Or(s.Admin, "motcua setup"), "--decision", "motcua setup"}, args...)
}

func (s *setup) publishCatalogue(ctx context.Context) error {
	args := []string{"--state", "2025", "--province", s.Province, "--lang", "en"}
	for _, pair := range s.Means {
		args = append(args, "--means", pair)
	}
	return s.m.atDirectory(ctx, "catalogue publish", args...)
}

func (s *setup) makeAuthority(ctx context.Context) error {
	args := s.terms("--authority", s.authorityDomain(), "--acme", s.ACME)
	if err := s.m.atDirectory(ctx, "settings set", args...); err != nil {
		return err
	}
	root, err := s.m.motcua(ctx, "settings", "show", "--data", s.m.folder(directoryService), "--authority")
	if err != nil {
		return err
	}
	return disk.WriteFile(filepath.Join(s.Kit, kitAuthority), []byte(root))
}

func (s *setup) makeAccounts(ctx context.Context) error {
	tool, err := adminsocket.NewClient(s.m.folder(directoryService))
	if err != nil {
		return err
	}
	if err := s.makeSignatories(ctx, tool); err != nil {
		return err
	}

	lacking, err := withoutRole(ctx, tool, s.Offices, directory.Admin)
	if err != nil || len(lacking) == 0 {
		return err
	}
	return addAdmin(ctx, tool, lacking, firstLogin, s.Admin, s.Password)
}

func (s *setup) startOffices(ctx context.Context) error {
	tool, err := adminsocket.NewClient(s.m.folder(directoryService))
	if err != nil {
		return err
	}
	if s.Domain != "" {
		if err := s.placeNames(ctx); err != nil {
			return err
		}
	}

	invited, err := invite(ctx, tool, s.Offices, s.Domain, s.Invited)
	if err != nil {
		return err
	}
	s.Invited = invited
	if err := s.save(); err != nil {
		return err
	}
	// A crash from here on may leave an enrolment that goes on with its own token alone.
	return s.m.enrol(ctx, s.Invited)
}

func (s *setup) reportLogin(login, password string) {
	std := s.m.std
	std.Sayf("Login:           %s", login)
	if password != "" {
		std.Sayf("First password:  %s", password)
	} else {
		std.Sayf("If its password is lost or has expired: motcua account reset %s", login)
	}
}

// reportPortal names the centre's portal, which serves the applicants of all offices.
func (s *setup) reportPortal(hosted []host.Office) {
	i := slices.IndexFunc(hosted, func(o host.Office) bool { return o.Office == s.Centre })
	if i < 0 {
		return
	}

	std := s.m.std
	std.Sayf("Citizens' portal, for all offices: %s", hosted[i].Portal)
	if s.Domain == "" {
		std.Sayf("Slips and messages name it once it has a public name: motcua setup --domain DOMAIN")
	}
}

func (s *setup) reportDesk(hosted []host.Office) {
	for _, o := range hosted {
		if slices.Index(s.Offices, o.Office) == 0 {
			s.m.std.Sayf("Sign in at:      %s/en/desk", o.Portal)
		}
	}
}

// report says where to sign in, and what to do with the kit.
func (s *setup) report(ctx context.Context) error {
	var hosted host.Status
	if err := get(ctx, s.m.folder(hostService), "/hosted", &hosted); err != nil {
		return err
	}
	var province server.Status
	if err := get(ctx, s.m.folder(directoryService), "/status", &province); err != nil {
		return err
	}
	std := s.m.std
	fmt.Fprintln(std.Out)
	if len(hosted.Offices) > 1 {
		s.m.listPortals(ctx, hosted.Offices)
		fmt.Fprintln(std.Out)
	}
	s.reportPortal(hosted.Offices)
	s.reportDesk(hosted.Offices)
	s.reportLogin(firstLogin, s.Password)
	s.reportSignatories()
	if s.Password != "" {
		std.Sayf("First passwords are shown only here, and expire in 14 days.")
	}
	if exists(s.Kit) {
		std.Sayf("Recovery kit:    %s", s.Kit)
	}
	std.Sayf("Fingerprint:     %s", province.Fingerprint)
	fmt.Fprintln(std.Out)
	std.Sayf("Install the kit's authority.crt on each PC, or browsers will warn.")
	if exists(s.Kit) {
		std.Sayf("Take the kit off this machine, and lock two copies away. Without it, no backup opens.")
	}
	s.warn()
	return nil
}
