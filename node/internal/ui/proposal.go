package ui

import "slices"

// Upload tells whether the form takes a file.
func (f TillForm) Upload() bool { return TakesFile(f.Fields) }

func TakesFile(all []Field) bool {
	return slices.ContainsFunc(all, func(f Field) bool { return f.Kind == FileField })
}
