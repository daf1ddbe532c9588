package ui

import (
	"embed"
	"io/fs"
	"path"
	"strings"

	"motcua/node/base/sorting"
	"motcua/node/web/pages"
)

//go:embed *.html *.css *.js
var ownFiles embed.FS

// file is a template, style sheet or script.
type file struct {
	name   string // without its folder
	source []byte
}

// filesNamed are the files of this package and of the features whose names match a pattern, in the order of the names.
func filesNamed(pattern string) (out []file) {
	for files, pattern := range map[embed.FS]string{ownFiles: pattern, pages.Files: "*/" + pattern} {
		names, _ := fs.Glob(files, pattern) // embedded files do not fail
		for _, name := range names {
			source, _ := files.ReadFile(name)
			out = append(out, file{path.Base(name), source})
		}
	}
	sorting.SortFunc(out, func(a, b file) int { return strings.Compare(a.name, b.name) })
	return out
}
