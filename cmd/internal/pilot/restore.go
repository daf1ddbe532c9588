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

	"motcua/cmd/admin"
	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/host"
	"motcua/cmd/internal/hostcmd"
	"motcua/cmd/owner"
	"motcua/crypto/disk"
	"motcua/directory"
	"motcua/directory/server"
	node "motcua/node/server"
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
	c.Flags.BoolVar(&f.allLost, "yes-all-servers-are-lost", false, "with --restore: none of several servers is left")
}

// loss is restore.json.
type loss struct {
	Address  string `json:"address"`  // of the lost machine
	Province string `json:"province"` // the digest of its genesis
	Kit      string `json:"kit,omitempty"`
}

// restore is one run of setup --restore. Each step finds out by itself what an earlier run has done.
type restore struct {
	m    *machine
	from *source
	lost loss
}

func (f restoreFlags) run(ctx context.Context, m *machine, a answers) error {
	if f.kit == "" || a.offices+a.admin+a.signatory+a.domain != "" || a.kit != usualKit {
		return cli.Usagef("give --restore with the kit, and without --offices, --admin, --domain and --kit")
	}
	from, err := openSource(ctx, absolute(f.kit), a)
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
	province := from.backups.Genesis.String()
	if r.lost.Province == province && m.hasGenesis() {
		return nil
	}
	for _, name := range []string{directoryService, hostService, "node"} {
		if !isEmpty(m.folder(name)) {
			return cli.Errorf("%s has data already: setup needs a machine without any", m.folder(name))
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
	return m.checkPorts(m.directoryPort(), m.httpsPort())
}

// restoreDirectory takes the newest backup that is whole.
func (r *restore) restoreDirectory(ctx context.Context) error {
	m, std := r.m, r.m.std
	r.lost.Kit = r.from.Kit
	if err := m.file(restoreFile).Save(r.lost); err != nil {
		return err
	}
	if m.hasGenesis() {
		return nil
	}
	all, err := r.from.backups.List(ctx)
	if err != nil {
		return err
	}
	if err := os.RemoveAll(m.file(invitationFile).Path); err != nil { // of an earlier loss
		return err
	}
	file := filepath.Join(m.folder(setupFolder), "directory.backup")
	defer os.Remove(file)
	line := []string{"directory", "restore", "--from", file, "--recovery-key", filepath.Join(r.from.Kit, kitRecoveryKey)}
	for i, v := range all {
		if err := r.from.download(ctx, v, file); err != nil {
			return err
		}
		if _, err := m.motcua(ctx, append(line, "--verify")...); err != nil {
			std.Lang.Sayf(std.Out, "Passed over %s: it is damaged.", r.from.backups.Key(v))
			continue
		}
		asOf := v.Day.Time().Format("02/01/2006")
		if i == 0 {
			asOf = r.from.origin.Made.In(directory.Zone).Format("02/01/2006 15:04:05")
		}
		std.Lang.Sayf(std.Out, "The directory's backup is of %s.", asOf)
		return r.makeServer(ctx, line)
	}
	return cli.Errorf("%s has no backup of this kit's province", r.from.Backups)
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
	if m.Backups != "" && !exists(filepath.Join(m.folder(hostService), "host.json")) {
		claim, err := owner.Of(m.root)
		if err != nil {
			return err
		}
		claim.Top = m.Backups
		if err := claim.Adopt(); err != nil {
			return err
		}
	}
	if err := m.startBoth(ctx); err != nil {
		return err
	}
	return r.keepPlan(ctx)
}

// keepPlan lets a later setup change the restored pilot, and gives the host what no backup has.
func (r *restore) keepPlan(ctx context.Context) error {
	m, std := r.m, r.m.std
	if exists(filepath.Join(m.folder(hostService), "host.json")) {
		return nil
	}

	plan := r.from.Plan
	plan.Address = m.Address
	plan.Port = m.Port
	plan.Proxies = m.Proxies
	if !isBucket(plan.Backups) {
		plan.Keys = ""
	}
	if plan.Certificate != "" {
		std.Lang.Sayf(std.Out, "No backup has the certificate. Afterwards, run: motcua setup --certificate FILE")
	}

	if err := m.file(planFile).Save(progress{Plan: plan, Done: []string{lastStep}}); err != nil {
		return err
	}
	return m.place(ctx, plan.placement(m))
}

func (r *restore) restoreOffices(ctx context.Context) error {
	m := r.m
	invitation, count, err := r.invite(ctx)
	if err != nil || count == 0 {
		return err
	}
	offices := hostcmd.Restore{Std: m.std, StartBare: true}
	if offices.Host, err = admin.NewClient(m.folder(hostService)); err != nil {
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
		Lost: r.lost.Address, By: m.Address, Reason: "motcua setup --restore", File: m.file(invitationFile).Path,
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
	tool, err := admin.NewClient(m.folder(directoryService))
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
	std.Lang.Sayf(std.Out, `Staff sign in as before. Lock the kit away, and go on with "The pilot is lost" in `+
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
	std.Lang.Sayf(std.Out,
		"These machines do not know the restored directory yet: %s. Carry its edition to an office there:",
		strings.Join(others, ", "))
	fmt.Fprintf(std.Out, "    motcua directory edition --data %q edition\n", dir)
	fmt.Fprintln(std.Out, "    motcua node edition install --data OFFICE_FOLDER edition")
	return nil
}
