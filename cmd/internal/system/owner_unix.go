//go:build unix

package system

import (
	"io/fs"
	"syscall"
)

func userOf(info fs.FileInfo) Owner {
	s := info.Sys().(*syscall.Stat_t)
	return Owner{int(s.Uid), int(s.Gid)}
}
