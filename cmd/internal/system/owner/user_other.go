//go:build !unix

package owner

import "io/fs"

func userOf(fs.FileInfo) User { return User{} }
