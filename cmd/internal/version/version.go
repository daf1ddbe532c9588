// Package version gives each build the semantic version by which packages and updates are ordered.
//
// The source states the release's number, and git adds the commit. These builds of 1.2 are in ascending order:
//
//	v1.2.0-0                              without git's data, as from "go run" or an archive
//	v1.2.0-20280131080000-0123456789ab    of a commit, with its time in UTC
//	v1.2.0                                of a commit with this tag
//	v1.2.1-0.20280201080000-123456789abc  of a commit after that tag, as Go names it
//
// A build with uncommitted changes ends in "+dirty".
package version

import (
	"fmt"
	"regexp"
	"runtime/debug"
	"strings"
	"time"

	"golang.org/x/mod/module"
	"golang.org/x/mod/semver"
)

// stamp is the one place that states the number of this source. Raise it in the first commit after a release.
// [NumberIn] finds it in a built program. It is a variable, because the compiler may split a constant.
var stamp = "motcua source number: 0.8\n"

// Number returns the number of this source, such as "1.2".
func Number() string { return NumberIn([]byte(stamp)) }

// NumberIn returns the number of the source from which a program's file was built, for any platform.
// It returns "" for releases before 0.6, which state none.
func NumberIn(program []byte) string {
	found := regexp.MustCompile(`motcua source number: (\d+\.\d+)\n`).FindSubmatch(program)
	if found == nil {
		return ""
	}
	return string(found[1])
}

// A Build is what a program knows of its origin.
type Build struct {
	Number   string    // of its source
	Module   string    // the version that Go derives from git's tags; "(devel)" or "" without git
	Revision string    // the first 12 digits of the commit; "" without git
	Time     time.Time // of the commit; zero without git
	Modified bool      // it has uncommitted changes
}

// Running returns the build of this process.
func Running() Build {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return Build{Number: Number()}
	}
	return Of(Number(), info)
}

// Of returns the build of a source with a number, as Go has recorded it in the program.
func Of(number string, info *debug.BuildInfo) Build {
	b := Build{Number: number, Module: info.Main.Version}
	for _, s := range info.Settings {
		switch s.Key {
		case "vcs.revision":
			b.Revision = s.Value[:min(12, len(s.Value))]
		case "vcs.time":
			b.Time, _ = time.Parse(time.RFC3339, s.Value) // Go writes it in this form
		case "vcs.modified":
			b.Modified = s.Value == "true"
		}
	}
	return b
}

// Version returns the semantic version. A tag counts only if it has the source's number.
func (b Build) Version() string {
	if b.Number == "" || b.compareTag() == 0 {
		return b.Module
	}
	if b.Revision == "" {
		return "v" + b.Number + ".0-0"
	}

	version := fmt.Sprintf("v%s.0-%s-%s", b.Number, b.Time.UTC().Format("20060102150405"), b.Revision)
	if b.Modified {
		version += "+dirty"
	}
	return version
}

// CheckTag returns an error if the commit is tagged with another number than its source has, or comes after a tag
// with a higher one.
func (b Build) CheckTag() error {
	if b.Number == "" || !semver.IsValid(b.Module) {
		return nil
	}

	order := b.compareTag()
	afterEarlierRelease := order < 0 && module.IsPseudoVersion(b.Module)
	if order == 0 || afterEarlierRelease {
		return nil
	}
	return fmt.Errorf("a git tag says %s, but the source is %s",
		strings.TrimPrefix(semver.MajorMinor(b.Module), "v"), b.Number)
}

// compareTag compares the number of the newest tag with the source's. It returns -1 if there is no tag.
func (b Build) compareTag() int { return semver.Compare(semver.MajorMinor(b.Module), "v"+b.Number) }
