//go:build unix

package owner

import (
	"io/fs"
	"syscall"
)

func userOf(info fs.FileInfo) User {
	s := info.Sys().(*syscall.Stat_t)
	return User{int(s.Uid), int(s.Gid)}
}
