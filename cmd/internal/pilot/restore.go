package pilot

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/commands/hostcmd"
	"motcua/cmd/internal/host"
	"motcua/cmd/internal/system"
	"motcua/directory"
	"motcua/directory/server"
	node "motcua/node/server"
	"motcua/replication/storage/disk"
)

const (
	restoreFile    = "restore.json"
	invitationFile = "restore.invitation"
)

type restoreFlags struct {
	kit     string
	allLost bool
}

func (f *restoreFlags) add(c *cli.Command) {
	c.Flags.StringVar(&f.kit, "restore", "", "bring a lost pilot back from its backups, with the kit in this `folder`")
	c.Flags.BoolVar(&f.allLost, "yes-all-servers-are-lost", false,
		"restore a province of several servers, of which none is left")
}

// loss is restore.json.
type loss struct {
	Address  string `json:"address"`  // of the lost machine
	Province string `json:"province"` // the digest of its genesis
	Kit      string `json:"kit,omitempty"`
	Backups  string `json:"backups,omitempty"`
}

// restore is one run of motcua restore. Each step finds out by itself what an earlier run has done.
type restore struct {
	m    *machine
	from *source
	lost loss
}

func (f restoreFlags) run(ctx context.Context, m *machine, a answers) error {
	if f.kit == "" || a.offices+a.admin+a.signatory+a.domain != "" || a.kit != usualKit {
		return cli.Usagef("give --restore with the kit, and without --offices, --admin, --domain and --kit")
	}
	from, err := openSource(ctx, m.std, absolute(f.kit), a)
	if err != nil {
		return err
	}
	r := &restore{m: m, from: from}
	if err := r.setOldImageAside(ctx, f.allLost); err != nil {
		return err
	}
	if err := r.prepare(ctx, a, f.allLost); err != nil {
		return err
	}
	if err := m.open(ctx); err != nil {
		return err
	}
	defer m.close(ctx)
	steps := []step{
		{words: cli.Errorf("Restoring the directory"), do: r.restoreDirectory},
		{words: cli.Errorf("Starting the servers"), do: r.startServers},
		{words: cli.Errorf("Restoring the offices"), do: r.restoreOffices},
	}
	for i, step := range steps {
		fmt.Fprintf(m.std.Out, "[%d/%d] %v…\n", i+1, len(steps), m.std.Lang.Translate(step.words))
		if err := insist(ctx, step.do); err != nil {
			return cli.Errorf("%w; repeat the command, and it does what is left", err)
		}
	}
	m.keepSettings(ctx)
	if err := r.report(ctx); err != nil {
		return err
	}
	return m.stay(ctx)
}

// prepare takes up an earlier run, or checks that this machine can take the lost one's place. It changes nothing.
func (r *restore) prepare(ctx context.Context, a answers, allLost bool) error {
	m, from := r.m, r.from
	if err := m.load(restoreFile, &r.lost); err != nil {
		return err
	}
	province := from.genesis.String()
	if r.lost.Province == province && m.hasGenesis() {
		if begun := r.lost.Backups; begun != "" && begun != from.Backups {
			return cli.Errorf("this machine was restored from %s: to begin again, stop it and set %s aside", begun, m.root)
		}
		return nil
	}
	for _, name := range []string{directoryService, hostService, "node"} {
		if !isEmpty(m.folder(name)) {
			return cli.Errorf("%s has data already: to restore here, set that whole folder aside", m.root)
		}
	}
	if err := from.checkLost(ctx, allLost); err != nil {
		return err
	}
	r.lost = loss{Address: cmp.Or(hostOf(from.lostServer(m.Address)), from.Address), Province: province}
	m.Address = cmp.Or(m.Address, r.lost.Address)
	from.Forwarded = from.Forwarded || a.forwarded
	from.Proxies = retyped(from.Proxies, a.proxies)
	if !m.systemd {
		m.Port = cmp.Or(a.port, from.Port, m.Port)
	}
	if err := from.takeAddress(m.Address); err != nil {
		return cli.Errorf("%w; give it the lost machine's address, or name its own with --address", err)
	}
	m.follow(from.Plan)

	m.FormerBackups = nil
	for _, store := range from.newest.policy.Stores {
		switch dir := store.Server; {
		case !store.IsFolder():
		case m.systemd && !suitsServices(dir) && dir == m.Backups:
			return cli.Errorf("the services cannot reach %s: mount the disk at /srv/backup", dir)
		case dir != m.Backups && (!m.systemd || suitsServices(dir)):
			m.FormerBackups = append(m.FormerBackups, dir)
		}
	}
	return m.checkPorts(m.directoryPort(), m.httpsPort())
}

// restoreDirectory takes the newest backup that is whole.
func (r *restore) restoreDirectory(ctx context.Context) error {
	m := r.m
	r.lost.Kit = r.from.Kit
	r.lost.Backups = r.from.Backups
	if err := m.file(restoreFile).Save(r.lost); err != nil {
		return err
	}
	if m.hasGenesis() {
		return nil
	}
	if err := os.RemoveAll(m.file(invitationFile).Path); err != nil { // of an earlier loss
		return err
	}
	file := filepath.Join(m.folder(setupFolder), "directory.backup")
	defer os.Remove(file)

	newest := r.from.newest
	if err := newest.download(ctx, file); err != nil {
		return err
	}
	m.std.Sayf("The directory's backup is of %s, from %s.", moment(newest.made), newest.store.Server)
	m.std.Sayf("If backups went elsewhere after that, stop: see manual/province/restore.md.")

	key := filepath.Join(r.from.Kit, kitRecoveryKey)
	return r.makeServer(ctx, []string{"directory", "restore", "--from", file, "--recovery-key", key})
}

// makeServer runs "directory restore". The folder gets its name only when it is whole.
func (r *restore) makeServer(ctx context.Context, line []string) error {
	m := r.m
	dir := m.folder(directoryService)
	draft := dir + ".unfinished"
	if err := os.RemoveAll(draft); err != nil {
		return err
	}
	name := "dir-" + time.Now().In(directory.Zone).Format("060102-150405") // no server has had it
	line = append(line, "--data", draft, "--name", name, "--addr", m.directoryAddr())
	if _, err := m.motcua(ctx, line...); err != nil {
		return err
	}
	os.Remove(dir) // an empty one may be in the way
	if err := os.Rename(draft, dir); err != nil {
		return err
	}
	return disk.SyncDir(m.root)
}

func (r *restore) startServers(ctx context.Context) error {
	m := r.m
	if !exists(m.fileOf(hostService, hostFile).Path) {
		if err := errors.Join(r.adoptBackups(), r.keepPlan()); err != nil {
			return err
		}
		if err := r.from.kept.install(m); err != nil {
			return err
		}
	}

	if err := m.startBoth(ctx); err != nil {
		return err
	}
	return m.place(ctx, r.from.placement(m))
}

// adoptBackups gives the stores on this machine's disks to the services' user.
func (r *restore) adoptBackups() error {
	claim, err := system.OwnerOf(r.m.root)
	if err != nil {
		return err
	}
	for _, f := range r.from.found {
		claim.Top = f.store.Server
		if claim.Top == r.m.Backups || slices.Contains(r.m.FormerBackups, claim.Top) {
			err = errors.Join(err, claim.Adopt())
		}
	}
	return err
}

// keepPlan lets a later setup change the restored pilot. The files that the plan names come from the backup.
func (r *restore) keepPlan() (err error) {
	m := r.m
	plan := r.from.Plan
	plan.Address = m.Address
	plan.Port = m.Port
	plan.Proxies = m.Proxies
	plan.Keys = ""

	if plan.Roots, err = m.keepFile(kitBucketRoots, []byte(r.from.target().Roots)); err != nil {
		return err
	}
	if hosted := r.from.kept.host; hosted != nil {
		if plan.Certificate, err = m.keepFile(host.CertificateFile, hosted.PEM); err != nil {
			return err
		}
	} else if plan.Certificate != "" {
		m.std.Sayf("No backup has the certificate. Afterwards, run: motcua setup --certificate FILE")
	}
	return m.file(planFile).Save(progress{Plan: plan, Done: []string{lastStep}})
}

// keepFile writes a file of the setup folder and returns its path, or "" for no content.
func (m *machine) keepFile(name string, content []byte) (string, error) {
	if len(content) == 0 {
		return "", nil
	}
	return m.file(name).Path, disk.WriteFile(m.file(name).Path, content)
}

func (r *restore) restoreOffices(ctx context.Context) error {
	m := r.m
	invitation, count, err := r.invite(ctx)
	if err != nil || count == 0 {
		return err
	}
	offices := hostcmd.Restore{Std: m.std, StartBare: true}
	if offices.Host, err = adminsocket.NewClient(m.folder(hostService)); err != nil {
		return err
	}
	request, failed := offices.Fetch(ctx, invitation)
	if request == nil {
		return failed
	}
	if err := m.backUpDirectory(ctx); err != nil { // a full store must not keep the offices closed
		fmt.Fprintln(m.std.Err, m.std.Lang.Translate(err))
	}
	all, err := hostcmd.ReadRequest(request)
	if err != nil {
		return err
	}
	answer, leftOut := all.Answer(r.from.key)
	return errors.Join(failed, leftOut, offices.Open(ctx, answer))
}

// invite writes the invitation of the lost machine's offices, as the restored directory knows them.
func (r *restore) invite(ctx context.Context) (file string, offices int, _ error) {
	m := r.m
	q := hostcmd.Replacement{
		Lost: r.lost.Address, By: m.Address, Reason: "motcua restore", File: m.file(invitationFile).Path,
	}
	here, err := os.ReadDir(m.folder(hostService))
	if err != nil {
		return "", 0, err
	}
	for _, e := range here {
		if _, err := node.PlaceOf(filepath.Join(m.folder(hostService), e.Name())); err == nil {
			q.Spared = append(q.Spared, directory.OfficeCode(e.Name()))
		}
	}
	tool, err := adminsocket.NewClient(m.folder(directoryService))
	if err != nil {
		return "", 0, err
	}
	offices, err = q.Invite(ctx, cli.Stdio{Out: m.std.Out, Err: io.Discard}, tool)
	return q.File, offices, err
}

func (r *restore) report(ctx context.Context) error {
	var hosted host.Status
	if err := get(ctx, r.m.folder(hostService), "/hosted", &hosted); err != nil {
		return err
	}
	std := r.m.std
	fmt.Fprintln(std.Out)
	r.m.listPortals(ctx, hosted.Offices)
	fmt.Fprintln(std.Out)
	if r.from.kept.network == nil {
		std.Sayf("WARNING: the backup lacks domain and proxies, so the kit's apply. Repeat later changes.")
	}
	std.Sayf(`Staff sign in as before. Lock the kit away, and go on with "The pilot is lost" in ` +
		"manual/province/restore.md.")
	return r.reportOtherMachines(ctx)
}

func (r *restore) reportOtherMachines(ctx context.Context) error {
	dir := r.m.folder(directoryService)
	var s server.Status
	if err := get(ctx, dir, "/status", &s); err != nil {
		return err
	}
	others := slices.DeleteFunc(s.HostsUnheard(), func(name string) bool { return name == r.m.Address })
	if len(others) == 0 {
		return nil
	}
	std := r.m.std
	std.Sayf("These machines do not know the restored directory yet: %s. Carry its edition to an office there:",
		strings.Join(others, ", "))
	fmt.Fprintf(std.Out, "    motcua directory edition --data %q edition\n", dir)
	fmt.Fprintln(std.Out, "    motcua node edition install --data OFFICE_FOLDER edition")
	return nil
}
