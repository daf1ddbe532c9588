//go:build !unix

package system

import "io/fs"

func userOf(fs.FileInfo) Owner { return Owner{} }
