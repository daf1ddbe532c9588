package rest

import (
	"fmt"
	"os"
	"strings"

	"golang.org/x/sys/unix"
)

// releaseProgram unmaps the pages of the program's code and constants. They stay in the kernel's cache, which drops
// them first when memory is short. Those that are used again come back by a page fault.
func releaseProgram() {
	exe, errExe := os.Readlink("/proc/self/exe")
	smaps, err := os.ReadFile("/proc/self/smaps")
	if errExe != nil || err != nil {
		return // memory is all that is at stake
	}
	for _, m := range unchanged(string(smaps), exe) {
		_, _, _ = unix.Syscall(unix.SYS_MADVISE, m.from, m.to-m.from, unix.MADV_DONTNEED)
	}
}

type mapping struct{ from, to uintptr }

// unchanged lists the read-only mappings of a file that equal the file, from proc_pid_smaps(5). A mapping to which the
// loader or a debugger has written has anonymous or swapped pages, and would lose them.
func unchanged(smaps, file string) (out []mapping) {
	var m mapping
	clean := false
	for line := range strings.Lines(smaps) {
		name, value, _ := strings.Cut(line, " ")
		switch {
		case !strings.HasSuffix(name, ":"):
			_, err := fmt.Sscanf(name, "%x-%x", &m.from, &m.to)
			clean = err == nil && strings.HasPrefix(value, "r-") && strings.HasSuffix(value, "  "+file+"\n")
		case name == "Anonymous:" || name == "Swap:":
			clean = clean && strings.TrimSpace(value) == "0 kB"
		case name == "VmFlags:" && clean: // the last line of a mapping
			out = append(out, m)
		}
	}
	return out
}
