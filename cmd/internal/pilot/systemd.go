package pilot

import (
	"context"
	"errors"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"

	"motcua/cmd/internal/cli"
	"motcua/crypto/disk"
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
	if err := m.adjustDirectoryUnit(ctx, server == hostService || exists(m.folder(hostService))); err != nil {
		return err
	}
	return systemctl(ctx, "enable", "--now", unitOf(server), "motcua-doctor@"+server+".timer")
}

// adjustDirectoryUnit writes a drop-in, which /etc/default/motcua-directory overrides.
func (m *machine) adjustDirectoryUnit(ctx context.Context, hosts bool) error {
	if !hosts || !exists(m.folder(directoryService)) {
		return nil
	}
	unit := unitOf(directoryService)
	path := "/etc/systemd/system/" + unit + ".service.d/50-setup.conf"
	text := "# Written by motcua setup. The host has port 443.\n[Service]\nEnvironment=MOTCUA_HTTPS=\n"
	if m.Backups != "" {
		text += `Environment="MOTCUA_BACKUPS=` + m.Backups + "\"\n" + `ReadWritePaths="-` + m.Backups + "\"\n"
	}
	had, err := os.ReadFile(path)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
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
	holdsPort := !m.answers(ctx, hostService) && m.checkPorts(m.httpsPort()) != nil // as after a kill just here
	if string(had) == text && !holdsPort {
		return nil
	}
	return systemctl(ctx, "try-restart", unit)
}
