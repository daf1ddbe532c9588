package pilot

import (
	"cmp"
	"path/filepath"
	"slices"

	"motcua/cmd/internal/cli"
	"motcua/cmd/internal/doctor"
	"motcua/cmd/internal/host"
	"motcua/cmd/internal/system"
	"motcua/directory/health"
	"motcua/directory/server"
)

// Findings say what a pilot is not protected against. Dir is a data folder; one of another kind of machine has none.
// The status of a server that does not answer is zero.
func Findings(dir string, s server.Status, hosted host.Status) (found []doctor.Finding) {
	m := &machine{root: filepath.Dir(absolute(dir))}
	if !exists(m.folder(setupFolder)) || !exists(m.folder(hostService)) {
		return nil
	}
	if hosted.Lost {
		found = append(found, addressLost(hosted.Name, m.root))
	}
	if len(s.Servers) == 1 {
		found = append(found, doctor.Found("one machine", health.Doubt,
			doctor.Say("if it fails, its offices and the directory stop until a restore, and work since the last backup "+
				"is lost; an office that cannot reach it cannot work; whoever has its disk can read all their dossiers",
				"máy hỏng thì các cơ quan trên máy và danh bạ đều dừng đến khi khôi phục, và mất việc làm sau lần sao lưu "+
					"cuối; cơ quan mất kết nối tới máy thì không làm việc được; ai có ổ đĩa đều đọc được mọi hồ sơ"),
			doctor.Say("add two servers, and give offices their own machines: manual/start/first-day.md",
				"thêm hai máy chủ và cấp máy riêng cho các cơ quan: manual/vi/ngay-dau.md")))
	}
	backups := s.Backup.Folder
	if backups != "" && !within(backups, m.root) {
		oneDisk := s.Backup.Problem == "" && system.SameDisk(backups, m.root) // a disk that fails may hang
		if oneDisk || !backedUpElsewhere(s, hosted) {
			found = append(found, backupsNearby(backups, oneDisk))
		}
	}
	if kit := m.lastKit(); kit != "" && exists(filepath.Join(kit, kitRecoveryKey)) {
		found = append(found, doctor.Found("recovery kit", health.Doubt,
			doctor.Say("it is still in %s, and would be lost or stolen with this machine",
				"vẫn còn ở %s, nên sẽ mất hoặc bị lấy cắp cùng máy này", kit),
			doctor.Say("lock two copies away, and take it off this machine",
				"cất hai bản vào két rồi đưa nó ra khỏi máy này")))
	}
	return found
}

func addressLost(address, root string) doctor.Finding {
	present := "ADDRESS"
	if own := privateAddresses(); len(own) == 1 {
		present = own[0]
	}
	command := "motcua setup --address " + present
	if root != packageRoot() {
		command += " --data " + root
	}
	return doctor.Found("address", health.Wrong,
		doctor.Say("this machine does not have its address %s, at which people and other machines look for it",
			"máy này không còn địa chỉ %s, nơi người dùng và các máy khác vẫn tìm đến", address),
		doctor.Say("give it that address back, or name its present one: %s",
			"đặt lại địa chỉ đó cho máy, hoặc khai địa chỉ hiện tại: %s", command))
}

// lastKit is where setup or its restore had the kit. It is "" for other users, who cannot see the kit either.
func (m *machine) lastKit() string {
	var lost loss
	m.file(restoreFile).Load(&lost)
	var p Plan
	m.file(planFile).Load(&p)
	return cmp.Or(p.Kit, lost.Kit)
}

// CheckFolder refuses the folder of setup or join where that of one of its servers, such as "host", is wanted.
func CheckFolder(dir, server string) error {
	m := &machine{root: dir}
	if exists(m.folder(setupFolder)) && exists(m.folder(server)) {
		return cli.Errorf("%s is the folder of the whole machine: give --data %s", dir, m.folder(server))
	}
	return nil
}

// backedUpElsewhere tells whether all offices of this machine are known to have their backups on another.
func backedUpElsewhere(s server.Status, hosted host.Status) bool {
	here := []string{"", s.Name}
	for _, store := range s.Stores {
		if store.Folder != "" {
			here = append(here, string(store.Name))
		}
	}

	known := hosted.Folder != "" && (len(s.Stores) > 0 || len(s.Servers) > 1)
	return known && !slices.ContainsFunc(hosted.Offices, func(o host.Office) bool {
		return o.State != host.Moved && (o.Node == nil || slices.Contains(here, string(o.Node.Backup.Guardian)))
	})
}

func backupsNearby(backups string, oneDisk bool) doctor.Finding {
	words := doctor.Say("fire, theft or ransomware can take the backups in %s together with the data",
		"cháy, trộm hoặc mã độc tống tiền có thể làm mất bản sao lưu trong %s cùng với dữ liệu", backups)
	if oneDisk {
		words = doctor.Say("the backups in %s are on the same disk as the data: if it fails, all is lost",
			"bản sao lưu trong %s nằm cùng ổ đĩa với dữ liệu: ổ hỏng là mất tất cả", backups)
	}
	return doctor.Found("off-site copy", health.Doubt, words,
		doctor.Say("keep backups in another building, with motcua setup --backups: manual/province/backup-and-recovery.md",
			"giữ bản sao lưu ở tòa nhà khác, bằng motcua setup --backups: manual/province/backup-and-recovery.md"))
}
