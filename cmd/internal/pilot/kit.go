package pilot

import (
	"bytes"
	"context"
	"fmt"
	"os"
	"path/filepath"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/system"
	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/datadir"
	"motcua/directory/server"
	"motcua/replication/storage/disk"
	"motcua/replication/storage/keyfile"
)

const usualKit = "motcua-kit"

// The files of a kit.
const (
	kitGenesis     = "genesis"
	kitRecoveryKey = "genesis.recovery"
	kitReleaseKey  = "release.key"
	kitCeremony    = "ceremony"
	kitAuthority   = "authority.crt"
	kitBucketKeys  = "bucket.keys"
	kitBucketRoots = "bucket.pem"
)

const firstServer = "dir-1"

const kitWords = `BỘ KHÔI PHỤC / RECOVERY KIT

Ai có thư mục này đều đọc được mọi bản sao lưu và nắm quyền cả hệ thống. Mất nó thì không mở được bản sao lưu.
Hãy cất hai bản trong hai két sắt, không để trên máy chủ hay ổ sao lưu.

Whoever has this folder can read all backups and take over the province. Without it, no backup opens.
Keep two copies in two safes, never on a server or on the backups' disk.

Máy chủ ngày đầu / First machine: %s
Nơi sao lưu ngày đầu / First backups: %s
Dấu vân tay của tỉnh, để công bố / The province's fingerprint, to publish: %s
Quản trị viên đầu tiên / First admin: %s
Cách khôi phục / How to restore: motcua restore KIT (manual/province/restore.md)
`

func (m *machine) checkKit(kit string) error {
	if kit == "" || exists(kit) || within(kit, m.root) {
		return cli.Errorf("%q: want a folder that is not there yet, outside %s", kit, m.root)
	}
	if m.systemd && system.SameDisk(kit, m.root) {
		return cli.Errorf("%s is on the same disk as the data, and would be lost or stolen with it: "+
			"name a folder on a USB drive", kit)
	}
	return checkWritable(filepath.Dir(kit))
}

// isOwnKit tells whether a folder is the kit of the province that was founded here.
func (m *machine) isOwnKit(kit string) bool {
	own, errOwn := os.ReadFile(filepath.Join(m.folder(directoryService), "genesis"))
	if errOwn != nil { // it was restored
		own, errOwn = os.ReadFile(filepath.Join(m.folder(directoryService), server.GenesisFile))
	}
	found, errFound := os.ReadFile(filepath.Join(kit, kitGenesis))
	return errOwn == nil && errFound == nil && bytes.Equal(own, found)
}

func (m *machine) identityFile() string {
	return filepath.Join(m.folder(directoryService), "identity.pem")
}

func (m *machine) hasGenesis() bool {
	dir := m.folder(directoryService)
	return exists(filepath.Join(dir, "genesis")) || exists(filepath.Join(dir, server.GenesisFile))
}

// serverIdentity makes the identity of this machine's directory server, unless it has one.
func (m *machine) serverIdentity(ctx context.Context, name string) (*machinekey.Private, error) {
	if err := m.makeFolder(m.folder(directoryService)); err != nil {
		return nil, err
	}
	if !exists(m.identityFile()) {
		if err := m.atDirectory(ctx, "directory init", "--name", name, "--addr", m.directoryAddr()); err != nil {
			return nil, err
		}
	}
	return keyfile.Load(m.identityFile())
}

// makeFolder makes a folder, and gives it and its files to the services' user.
func (m *machine) makeFolder(dir string) error {
	if err := os.MkdirAll(filepath.Dir(dir), 0o755); err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	claim, err := system.OwnerOf(m.root)
	if err != nil {
		return err
	}
	claim.Top = dir
	return claim.Restore()
}

// installGenesis puts a genesis or a welcome where the directory server looks at its first start.
func (m *machine) installGenesis(b []byte) error {
	if err := disk.WriteFile(filepath.Join(m.folder(directoryService), "genesis"), b); err != nil {
		return err
	}
	return m.makeFolder(m.folder(directoryService))
}

// makeKeys founds the province. The kit gets its name only when it is whole, and no server uses its keys before.
func (s *setup) makeKeys(ctx context.Context) error {
	id, err := s.m.serverIdentity(ctx, firstServer)
	if err != nil {
		return err
	}
	if !exists(s.Kit) {
		draft := s.Kit + ".unfinished"
		if err := s.writeKit(ctx, draft, id); err != nil {
			return err
		}
		if err := os.Rename(draft, s.Kit); err != nil {
			return err
		}
	}
	if err := disk.SyncDir(filepath.Dir(s.Kit)); err != nil {
		return err
	}
	b, err := os.ReadFile(filepath.Join(s.Kit, kitGenesis))
	if err != nil {
		return err
	}
	return s.m.installGenesis(b)
}

func (s *setup) writeKit(ctx context.Context, dir string, id *machinekey.Private) error {
	in := func(name string) string { return filepath.Join(dir, name) }
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	if err := os.MkdirAll(dir, 0o700); err != nil {
		return err
	}
	card, err := server.WriteCard(directory.Member{Name: firstServer, Identity: id.Public(), Addr: s.m.directoryAddr()})
	if err != nil {
		return err
	}
	cardFile := filepath.Join(s.m.folder(setupFolder), firstServer+".card")
	if err := disk.WriteFile(cardFile, card); err != nil {
		return err
	}
	for _, line := range [][]string{
		{
			"directory", "found", "--out", in(kitGenesis), "--ceremony", in(kitCeremony), "--province", s.provinceName(),
			"--prefix", s.prefix(), cardFile,
		},
		{"release", "key", "--recovery-key", in(kitRecoveryKey), "--out", in(kitReleaseKey)},
	} {
		if _, err := s.m.motcua(ctx, line...); err != nil {
			return err
		}
	}
	if err := copyIfNamed(in(kitBucketKeys), s.Keys); err != nil {
		return err
	}
	if err := copyIfNamed(in(kitBucketRoots), s.Roots); err != nil {
		return err
	}
	return s.describeKit(dir)
}

func copyIfNamed(to, from string) error {
	if from == "" {
		return nil
	}
	b, err := os.ReadFile(from)
	if err != nil {
		return err
	}
	return disk.WriteFile(to, b)
}

func (s *setup) describeKit(dir string) error {
	b, err := os.ReadFile(filepath.Join(dir, kitGenesis))
	if err != nil {
		return err
	}
	g, err := directory.ReadGenesis(b)
	if err != nil {
		return err
	}
	text := fmt.Appendf(nil, kitWords, s.Address, s.Backups, g.Charter().Fingerprint(), firstLogin)
	if err := disk.WriteFile(filepath.Join(dir, "README.txt"), text); err != nil {
		return err
	}
	return datadir.JSONFile{Path: filepath.Join(dir, planFile)}.Save(s.Plan)
}
