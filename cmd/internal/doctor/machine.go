package doctor

import (
	"io/fs"
	"math"
	"os"
	"time"

	"motcua/cmd/internal/system"
	"motcua/directory"
	"motcua/directory/health"
	"motcua/node/store/blob"
	"motcua/replication/storage/disk"
)

// Machine is what a data folder's machine is like.
type Machine struct {
	Dir  string
	Free uint64      // bytes that may still be written on the folder's disk; math.MaxUint64 where that is not known
	Mode fs.FileMode // of the folder
	// Adrift is set when no time service keeps the clock right (adjtimex, STA_UNSYNC).
	Adrift bool
	Buffer int // bytes that a socket of the server may hold; 0 where no limit is known
}

// Examine looks at the machine of a data folder.
func Examine(dir string) (Machine, error) {
	info, err := os.Stat(dir)
	if err != nil {
		return Machine{}, err
	}
	m := Machine{Dir: dir, Mode: info.Mode(), Adrift: adrift()}
	if claim, err := system.OwnerOf(dir); err == nil && claim.UID != 0 { // root takes what it needs
		m.Buffer = socketBuffer()
	}
	m.Free, err = disk.Free(dir)
	return m, err
}

// someRoom is the free space below which somebody ought to act.
const someRoom = 2 << 30

// Check judges the machine. Ahead is how far its clock was ahead of the directory's when they were last compared, nil
// where they were not.
func (m Machine) Check(ahead *time.Duration) []Finding {
	return []Finding{m.room(), m.folder(), m.clock(ahead), m.buffers()}
}

func (m Machine) room() Finding {
	if m.Free == math.MaxUint64 {
		return Found("disk", health.Fine,
			Say("this system does not report its free disk space", "hệ điều hành không cho biết còn bao nhiêu chỗ trống"))
	}
	left := Say("%.1f GiB left", "còn %.1f GiB", float64(m.Free)/(1<<30))
	todo := Say("free some space or give %s a larger disk; below %d MiB a node refuses documents",
		"dọn bớt hoặc cấp ổ đĩa lớn hơn cho %s; dưới %d MiB, máy không nhận giấy tờ nữa", m.Dir, blob.Reserve>>20)
	switch {
	case m.Free < blob.Reserve:
		return Found("disk", health.Wrong, left, todo)
	case m.Free < someRoom:
		return Found("disk", health.Doubt, left, todo)
	}
	return Found("disk", health.Fine, left)
}

func (m Machine) folder() Finding {
	if disk.OpenToOthers(m.Mode) {
		return Found("data folder", health.Wrong,
			Say("other users of this machine can open it (mode %#o)", "người dùng khác trên máy này mở được (quyền %#o)",
				m.Mode.Perm()),
			Say("its keys are in it: chmod 700 %s", "thư mục chứa các khóa: chmod 700 %s", m.Dir))
	}
	return Found("data folder", health.Fine, Say("only its owner can read it", "chỉ chủ thư mục mở được"))
}

// How far a clock may be off. What is signed with a wrong time is doubted later, and due dates are counted from it.
const (
	aLittleOff = time.Minute
	farOff     = 10 * time.Minute
)

var setClock = Say("have a time service keep it: timedatectl set-ntp true",
	"bật đồng bộ giờ: timedatectl set-ntp true")

func (m Machine) clock(ahead *time.Duration) Finding {
	if ahead != nil && ahead.Abs() >= aLittleOff {
		return clockOff(*ahead)
	}
	var right directory.Text
	if ahead != nil {
		right = Say(", and right by the directory", ", khớp với giờ của danh bạ")
	}
	if m.Adrift {
		return Found("clock", health.Doubt, Say("no time service keeps it", "chưa bật đồng bộ giờ"), setClock)
	}
	return Found("clock", health.Fine, Say("kept by a time service%s", "được đồng bộ giờ%s", right))
}

// clockOff judges a clock that differs from the directory's.
func clockOff(ahead time.Duration) Finding {
	grade, side := health.Doubt, Say("ahead of", "nhanh")
	if ahead < 0 {
		side = Say("behind", "chậm")
	}
	if ahead.Abs() >= farOff {
		grade = health.Wrong
	}
	return Found("clock", grade,
		Say("%s %s the directory's when they were last compared", "%[2]s %[1]s so với danh bạ ở lần so giờ gần nhất",
			age(ahead.Abs()), side),
		setClock, Say("they are compared every ten minutes", "máy so giờ mười phút một lần"))
}
