package pilot

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/host"
	"motcua/replication/storage/disk"
)

func unitOf(server string) string { return "motcua-" + server }

// hasUnits tells whether systemd runs this machine, and the package is installed.
func hasUnits(ctx context.Context) bool {
	return exists("/run/systemd/system") && systemctl(ctx, "cat", unitOf(hostService)) == nil
}

func systemctl(ctx context.Context, args ...string) error {
	cmd := exec.CommandContext(ctx, "systemctl", args...)
	if out, err := cmd.CombinedOutput(); err != nil {
		return cli.Errorf("%s: %w: %s", cmd, err, strings.TrimSpace(string(out)))
	}
	return nil
}

// enable has a server run, also after a power cut.
func (m *machine) enable(ctx context.Context, server string) error {
	if exists(m.folder(directoryService)) {
		hosts := server == hostService || exists(m.folder(hostService))
		if err := m.adjustUnit(ctx, directoryService, m.directoryUnit(hosts)); err != nil {
			return err
		}
	}
	if server != directoryService {
		proxies := `Environment="` + host.ProxiesVariable + "=" + strings.Join(strings.Fields(m.Proxies), " ") + "\"\n"
		if err := m.adjustUnit(ctx, server, proxies); err != nil {
			return err
		}
	}
	return systemctl(ctx, "enable", "--now", unitOf(server), "motcua-doctor@"+server+".timer")
}

// directoryUnit returns the lines that the directory's service needs on this machine.
func (s machineSettings) directoryUnit(hosts bool) (lines string) {
	if hosts {
		lines += "# The host has port 443.\nEnvironment=MOTCUA_HTTPS=\n"
	}
	if s.Announce {
		lines += "Environment=MOTCUA_ADDR=" + s.directoryAddr() + "\n"
	}
	for _, dir := range s.FormerBackups {
		lines += `ReadWritePaths="-` + dir + "\"\n"
	}
	if s.Backups != "" {
		lines += `Environment="MOTCUA_BACKUPS=` + s.Backups + "\"\n" + `ReadWritePaths="-` + s.Backups + "\"\n"
	}
	return lines
}

// adjustUnit puts a drop-in in force, which the service's file in /etc/default overrides.
func (m *machine) adjustUnit(ctx context.Context, server, lines string) error {
	unit := unitOf(server)
	path := "/etc/systemd/system/" + unit + ".service.d/50-setup.conf"
	text := "# Written by motcua setup.\n[Service]\n" + lines
	inForce := m.file(unit + ".json")
	if exists(path) && holds(inForce, text) {
		return nil
	}

	if err := errors.Join(os.RemoveAll(inForce.Path), os.MkdirAll(filepath.Dir(path), 0o755)); err != nil {
		return err
	}
	if err := disk.WriteFile(path, []byte(text)); err != nil {
		return err
	}
	if err := os.Chmod(path, 0o644); err != nil {
		return err
	}

	if err := systemctl(ctx, "daemon-reload"); err != nil {
		return err
	}
	if err := systemctl(ctx, "try-restart", unit); err != nil {
		return err
	}
	// After a crash before this, the service is restarted once more.
	return inForce.Save(text)
}

// stopServices stops the offices first: they send their last work through the directory.
func (m *machine) stopServices(ctx context.Context) error {
	return m.orderServices(ctx, "stop", hostService, directoryService)
}

func (m *machine) startServices(ctx context.Context) error {
	return m.orderServices(ctx, "start", directoryService, hostService)
}

// orderServices does nothing where systemd does not run the servers.
func (m *machine) orderServices(ctx context.Context, verb string, servers ...string) error {
	if !m.systemd {
		return nil
	}
	for _, name := range servers {
		if err := systemctl(ctx, verb, unitOf(name)); err != nil {
			return err
		}
	}
	return nil
}
