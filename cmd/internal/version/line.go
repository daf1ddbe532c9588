package version

import "runtime"

// Line names the build and its commit. Every release reads the second word as its [Build.Version].
func Line() string {
	build := Running()
	words := "motcua " + build.Version()
	if build.Revision != "" {
		words += " " + build.Revision
	}
	if build.Modified {
		words += " (modified)"
	}
	return words + ", " + runtime.Version()
}
