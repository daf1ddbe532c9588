package doctor

import (
	"fmt"
	"io/fs"
	"math"
	"os"
	"time"

	"motcua/cmd/owner"
	"motcua/crypto/disk"
	"motcua/node/blob"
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
	if claim, err := owner.Of(dir); err == nil && claim.UID != 0 { // root takes what it needs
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
		return Finding{Check: "disk", Grade: Fine, Words: "this system does not tell how much room there is"}
	}
	f := Finding{Check: "disk", Grade: Fine, Words: fmt.Sprintf("%.1f GiB left", float64(m.Free)/(1<<30))}
	switch {
	case m.Free < blob.Reserve:
		f.Grade = Wrong
	case m.Free < someRoom:
		f.Grade = Doubt
	default:
		return f
	}
	f.Do = fmt.Sprintf("free some space or give %s a larger disk; below %d MiB a node refuses papers",
		m.Dir, blob.Reserve>>20)
	return f
}

func (m Machine) folder() Finding {
	if disk.OpenToOthers(m.Mode) {
		return Finding{
			"data folder", Wrong, fmt.Sprintf("other users of this machine can open it (mode %#o)", m.Mode.Perm()),
			"its keys are in it: chmod 700 " + m.Dir,
		}
	}
	return Finding{Check: "data folder", Grade: Fine, Words: "its owner's alone"}
}

// How far a clock may be off. What is signed with a wrong time is doubted later, and due dates are counted from it.
const (
	aLittleOff = time.Minute
	farOff     = 10 * time.Minute
)

const setClock = "have a time service keep it: timedatectl set-ntp true"

func (m Machine) clock(ahead *time.Duration) Finding {
	f := Finding{Check: "clock", Grade: Fine, Words: "kept by a time service"}
	if m.Adrift {
		f.Grade, f.Words, f.Do = Doubt, "no time service keeps it", setClock
	}
	if ahead == nil {
		return f
	}
	off, side := ahead.Abs(), "ahead of"
	if *ahead < 0 {
		side = "behind"
	}
	switch {
	case off < aLittleOff:
		f.Words += ", and right by the directory"
		return f
	case off < farOff:
		f.Grade = Doubt
	default:
		f.Grade = Wrong
	}
	f.Words, f.Do = fmt.Sprintf("%s %s the directory's when they were last compared", age(off), side),
		setClock+"; they are compared every ten minutes"
	return f
}
