package findings

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"time"

	"motcua/cmd/internal/adminsocket"
	"motcua/cmd/internal/commands/hostcmd"
	"motcua/cmd/internal/doctor"
	"motcua/cmd/internal/doctor/approval"
	"motcua/cmd/internal/host"
	"motcua/cmd/internal/pilot"
	"motcua/directory"
	"motcua/directory/health"
	"motcua/directory/server"
	node "motcua/node/server"
)

// The kinds of server. Setup gives their folders these names.
const (
	Node      = "node"
	Host      = "host"
	Directory = "directory"
)

// askTime bounds the wait for another server of the same machine.
const askTime = 15 * time.Second

// Server is a server of this machine.
type Server struct{ Kind, Dir string }

// At returns the server of a data folder.
func At(kind, dir string) Server {
	if whole, err := filepath.Abs(dir); err == nil && len(whole) < maxFolder {
		dir = whole
	}
	return Server{kind, dir}
}

// In returns the servers of any folder. A pilot's host stands for its directory too.
func In(dir string) (all []Server, _ error) {
	folders, err := pilot.ServersIn(dir)
	for _, folder := range folders {
		all = append(all, At(pilot.KindOf(folder), folder))
	}
	covered := func(s Server) bool { return s.keeper() != s && slices.Contains(all, s.keeper()) }
	return slices.DeleteFunc(slices.Clone(all), covered), err
}

// maxFolder leaves room for the name of a socket. A longer path works only as it was typed.
const maxFolder = 80

func (s Server) beside(name string) Server { return Server{name, filepath.Join(s.Dir, "..", name)} }

func (s Server) exists() bool {
	_, err := os.Stat(s.Dir)
	return err == nil
}

// OfSetup tells whether setup or join has made the server.
func (s Server) OfSetup() bool { return s.beside("setup").exists() }

func (s Server) onPilot() bool {
	return s.Kind != Node && s.OfSetup() && s.beside(Host).exists() && s.beside(Directory).exists()
}

// keeper is the server that keeps this one's accepted risks.
func (s Server) keeper() Server {
	switch {
	case s.Kind == Node && s.beside("host.json").exists():
		return Server{Host, filepath.Join(s.Dir, "..")}
	case s.Kind == Directory && s.onPilot():
		return s.beside(Host)
	}
	return s
}

func (s Server) get(ctx context.Context, path string, out any) error {
	tool, err := adminsocket.NewClient(s.Dir)
	if err != nil {
		return err
	}
	return tool.Get(ctx, path, out)
}

func (s Server) post(ctx context.Context, path string, in any) error {
	tool, err := adminsocket.NewClient(s.Dir)
	if err != nil {
		return err
	}
	return tool.Post(ctx, path, in, nil)
}

// Judge asks the server how it is, and looks at its machine. No risk counts as accepted yet: see [Server.Review].
func (s Server) Judge(ctx context.Context) ([]Item, error) { return s.judgeWith(ctx, false) }

// judgeWith takes the caller's word that no time service keeps the clock.
func (s Server) judgeWith(ctx context.Context, adrift bool) ([]Item, error) {
	machine, err := doctor.Examine(s.Dir)
	if err != nil {
		return nil, err
	}
	machine.Adrift = machine.Adrift || adrift

	tool, err := adminsocket.NewClient(s.Dir)
	if err != nil {
		return nil, err
	}

	var all statuses
	items := all.judge(ctx, s)
	if tool.Remote { // an engineer's machine says nothing of the server's
		return items, nil
	}

	// The server knows more of its clock than the kernel does.
	knowsClock := slices.ContainsFunc(items, func(it Item) bool { return it.Check == "clock" })
	for _, it := range itemsOf("", "", machine.Check(all.node.Ahead)...) {
		if it.Check != "clock" || !knowsClock {
			items = append(items, it)
		}
	}
	items = append(items, itemsOf("", "", judgeEncryption(approval.DiskOf(s.Dir)))...)

	ctx, cancel := context.WithTimeout(ctx, askTime)
	defer cancel()
	switch {
	case !s.onPilot():
	case s.Kind == Host:
		routine := func(it Item) bool { return it.isFine() && it.Check != "way back" }
		items = append(items, slices.DeleteFunc(all.judge(ctx, s.beside(Directory)), routine)...)
		if all.directory.Started.IsZero() { // that is why the offices are offline, and not the network
			items = slices.DeleteFunc(items, func(it Item) bool { return it.Check == "line" })
		}
	default:
		all.judge(ctx, s.beside(Host)) // only to learn where its backups are
	}
	return append(items, itemsOf("", "", pilot.Findings(s.Dir, all.directory, all.host)...)...), nil
}

// Encryption is the id of the finding about the data disk's encryption.
const Encryption = "encryption"

func judgeEncryption(disk approval.Disk) doctor.Finding {
	switch disk {
	case approval.Encrypted:
		return doctor.Found(Encryption, health.Fine, doctor.Say("the data disk is encrypted", "ổ dữ liệu đã được mã hóa"))
	case approval.Unchecked:
		return doctor.Found(Encryption, health.Fine,
			doctor.Say("not visible from here: check yourself that the data disk is encrypted",
				"không kiểm tra được từ đây: hãy tự xác nhận ổ dữ liệu đã được mã hóa"))
	}
	return doctor.Found(Encryption, health.Doubt,
		doctor.Say("the data disk is not encrypted by this machine: a thief gets its keys and data",
			"máy này không mã hóa ổ dữ liệu: kẻ trộm ổ đĩa sẽ có cả khóa và dữ liệu"),
		doctor.Say("encrypt it: manual/province/approval.md; if a drive or hypervisor does so, accept this warning",
			"mã hóa ổ đĩa: manual/province/approval.md; nếu ổ đĩa hoặc nền ảo hóa đã mã hóa, hãy chấp nhận cảnh báo này"))
}

// statuses are zero for the servers that were not asked, or did not answer.
type statuses struct {
	node      node.Status
	host      host.Status
	directory server.Status
}

// judge asks one server, and keeps its status.
func (all *statuses) judge(ctx context.Context, s Server) []Item {
	switch s.Kind {
	case Host:
		if err := s.get(ctx, "/status", &all.host); err != nil {
			return itemsOf("", "", doctor.Silent(Host, err))
		}
		return judgeHost(all.host)

	case Directory:
		if err := s.get(ctx, "/status", &all.directory); err != nil {
			return itemsOf(directoryPrefix, "", doctor.Silent(Directory, err))
		}
		found := doctor.Directory(all.directory, time.Now())
		if s.onPilot() {
			found = slices.DeleteFunc(found, all.saidTwiceOnPilot)
		}
		return itemsOf(directoryPrefix, "", found...)
	}

	var office directory.OfficeCode
	if s.keeper() != s {
		office = directory.OfficeCode(filepath.Base(s.Dir))
	}
	if err := s.get(ctx, "/status", &all.node); err != nil {
		if node.Restoring(s.Dir) {
			return itemsOf("", office, doctor.Found("running", health.Wrong,
				doctor.Say("its restore is not finished", "chưa khôi phục xong"),
				doctor.Say("go on with: motcua restore --data %s", "làm tiếp: motcua restore --data %s", s.keeper().Dir)))
		}
		return itemsOf("", office, doctor.Silent(Node, err))
	}
	return itemsOf("", office, doctor.Node(all.node, time.Now())...)
}

// saidTwiceOnPilot picks the directory's findings that the offices, or "one machine", say too.
func (all *statuses) saidTwiceOnPilot(f doctor.Finding) bool {
	leadsAlone := len(all.directory.Servers) == 1 && all.directory.Leader != ""
	return f.Check == "calendar" || f.Check == "servers" && leadsAlone || f.Check == "address" && all.host.Lost
}

func judgeHost(s host.Status) (items []Item) {
	running := 0
	for _, o := range s.Offices {
		if o.State == host.Running {
			running++
		}
		items = append(items, itemsOf("", o.Office, hostcmd.JudgeOffice(s, o, time.Now())...)...)
	}

	count := doctor.Say("%d of %d run here", "%d trong %d cơ quan đang chạy ở đây", running, len(s.Offices))
	return append(itemsOf("", "", doctor.Found("offices", health.Fine, count)), items...)
}
