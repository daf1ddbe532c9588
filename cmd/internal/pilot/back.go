package pilot

import (
	"context"
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"strings"
	"time"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/launcher"
	"motcua/cmd/internal/system"
	"motcua/directory"
	"motcua/directory/server"
	node "motcua/node/server"
	"motcua/node/server/update"
	"motcua/replication/storage/keyfile"
)

func backCommand(run Runner) *cli.Command {
	c := cli.New("setup back", "KIT", "take a pilot's upgrade back: its servers get their snapshots from before it",
		"motcua setup back motcua-kit")
	var f machineFlags
	c.Flags.StringVar(&f.root, "data", "", "`folder` that setup was given")
	setAside := c.Flags.Bool("set-aside", false, "go back although people have worked since; their work is set aside")
	c.Language("vi")
	c.Run = func(ctx context.Context, std cli.Stdio, args []string) error {
		if len(args) != 1 {
			return cli.Usagef("%s: want arguments, as in: %s", c.Name, c.Example)
		}

		m, err := f.machine(ctx, std, run)
		if err != nil {
			return err
		}
		if !m.hasGenesis() {
			return cli.Errorf("%s has no pilot: name its folder with --data", m.root)
		}

		w := &wayBack{m: m}
		if err := w.readKeys(args[0]); err != nil {
			return err
		}
		return w.run(ctx, *setAside)
	}
	return c
}

// wayBack is one run of setup back. It passes over what has not been upgraded, so it bears being repeated.
type wayBack struct {
	m        *machine
	recovery server.Recovery

	directory bool // it has been upgraded
	offices   []upgradedOffice
	hasWork   bool
}

type upgradedOffice struct {
	launcher update.Launcher
	work     update.Work
}

func (w *wayBack) readKeys(kit string) error {
	text, err := os.ReadFile(filepath.Join(kit, kitRecoveryKey))
	if err != nil {
		return cli.Errorf("%s is no recovery kit: %w", kit, err)
	}

	w.recovery = server.Recovery{Dir: w.m.folder(directoryService), Now: time.Now()}
	if w.recovery.Key, err = server.ReadRecoveryKey(text); err != nil {
		return err
	}
	w.recovery.Identity, err = keyfile.Load(filepath.Join(w.recovery.Dir, server.IdentityFile))
	return err
}

func (w *wayBack) run(ctx context.Context, setAside bool) error {
	m := w.m
	if err := m.open(ctx); err != nil {
		return err
	}
	defer m.close(ctx)
	if err := m.stopServices(ctx); err != nil {
		return err
	}

	if err := w.check(ctx, setAside); err != nil {
		return errors.Join(err, w.giveToOwners(), m.startServices(ctx))
	}
	if err := errors.Join(w.goBack(), w.giveToOwners()); err != nil {
		return cli.Errorf("%w; repeat the command, and it does what is left", err)
	}
	m.std.Sayf("Each office will skip some numbers, and report an old copy: see manual/province/restore.md.")
	m.std.Sayf("The pilot is back. Install the earlier release before you start it: see manual/province/updates.md.")
	return nil
}

// check says what work would be set aside. It changes nothing.
func (w *wayBack) check(ctx context.Context, setAside bool) error {
	if err := w.checkDirectory(); err != nil {
		return cli.Errorf("%s: %w", directoryService, err)
	}
	folders, err := serversBelow(w.m.folder(hostService))
	if err != nil {
		return err
	}
	for _, dir := range folders {
		if err := w.checkOffice(ctx, dir); err != nil {
			return cli.Errorf("%s: %w", filepath.Base(dir), err)
		}
	}

	switch {
	case !w.directory && len(w.offices) == 0:
		return cli.Errorf("nothing is left to take back: the earlier release opens these data as they are")
	case w.hasWork && !setAside:
		return cli.Errorf("nothing is changed: to set this work aside, repeat the command with --set-aside")
	}
	return nil
}

func (w *wayBack) checkDirectory() (err error) {
	if w.directory, err = server.IsUpgraded(w.recovery); err != nil || !w.directory {
		return err
	}
	work, err := server.WorkSinceUpgrade(w.recovery)
	if err != nil {
		return err
	}

	std := w.m.std
	switch {
	case work.Unknown != nil:
		std.Sayf("%s: its later work is unknown: %v", directoryService, work.Unknown)
	case work.IsEmpty():
		std.Sayf("%s: no work since the upgrade.", directoryService)
	default:
		std.Sayf("The directory has changed since %s: %d accounts, %d mandates, %d publications, %d nodes.",
			moment(work.Since), work.Accounts, work.Mandates, work.Publications, work.Nodes)
	}
	if len(work.Disabled) > 0 {
		std.Sayf("These accounts would work again, so disable them once more: %s", strings.Join(work.Disabled, ", "))
	}
	w.hasWork = w.hasWork || !work.IsEmpty()
	return nil
}

func (w *wayBack) checkOffice(ctx context.Context, dir string) error {
	self, err := os.Executable()
	if err != nil {
		return err
	}
	l := launcher.Of(dir, self, cli.NewLog(w.m.std.Err, slog.LevelWarn))
	s, err := l.Folder.State()
	if err != nil || node.Enrolled(dir) != nil || l.Migrates && s.Back == nil {
		return err
	}
	work, err := l.LaterWork(ctx)
	if err != nil {
		return err
	}

	std, office := w.m.std, filepath.Base(dir)
	switch {
	case work.Unknown != nil:
		std.Sayf("%s: its later work is unknown: %v", office, work.Unknown)
	case work.IsEmpty():
		std.Sayf("%s: no work since the upgrade.", office)
	default:
		std.Sayf("%s: changes since the upgrade in: %s.", office, strings.Join(work.Tables, ", "))
	}
	if len(work.Dossiers) > 0 {
		std.Sayf("The dossiers that were changed last, at most %d: %s",
			update.MaxLatest, strings.Join(work.Dossiers, ", "))
	}
	w.offices = append(w.offices, upgradedOffice{l, work})
	w.hasWork = w.hasWork || !work.IsEmpty()
	return nil
}

func (w *wayBack) goBack() error {
	for _, o := range w.offices {
		aside, err := o.launcher.GoBack(o.work)
		if err != nil {
			return cli.Errorf("%s: %w", filepath.Base(string(o.launcher.Folder)), err)
		}
		if !o.work.IsEmpty() {
			w.m.std.Sayf("The later data are in %s. Enter that work again, then delete the folder.", aside)
		}
	}
	if !w.directory {
		return nil
	}

	aside := filepath.Join(w.recovery.Dir, "set-aside-"+time.Now().In(directory.Zone).Format("060102-150405"))
	if err := server.GoBack(w.recovery, aside); err != nil {
		return cli.Errorf("%s: %w", directoryService, err)
	}
	w.m.std.Sayf("The later data are in %s. Enter that work again, then delete the folder.", aside)
	return nil
}

// giveToOwners gives what root has written to the services' users.
func (w *wayBack) giveToOwners() error {
	folders, err := serversBelow(w.m.folder(hostService))
	for _, dir := range append(folders, w.recovery.Dir) {
		claim, errOwner := system.OwnerOf(dir)
		if errOwner == nil {
			errOwner = claim.Restore()
		}
		err = errors.Join(err, errOwner)
	}
	return err
}
