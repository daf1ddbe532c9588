package main

import (
	"runtime/debug"
	"strconv"
	"strings"
	"testing"

	"motcua/cmd/internal/version"
	"motcua/directory/release"
)

const (
	january  = "2027-01-05T08:00:00Z"
	february = "2027-02-05T08:00:00Z"
	march    = "2027-03-05T08:00:00Z"
)

// builtAt is a build of a source's number, at a commit's time. The module's version is what Go derives from the tags.
// A build without a time has none of git's data.
func builtAt(number, module, time, revision string) version.Build {
	info := &debug.BuildInfo{Main: debug.Module{Version: module}}
	if time != "" {
		info.Settings = []debug.BuildSetting{
			{Key: "vcs.revision", Value: strings.Repeat(revision, 40)},
			{Key: "vcs.time", Value: time},
			{Key: "vcs.modified", Value: strconv.FormatBool(strings.HasSuffix(module, "+dirty"))},
		}
	}
	return version.Of(number, info)
}

// ascendingBuilds are in the order that updates and dpkg must see.
var ascendingBuilds = []struct {
	version.Build
	want string
}{
	{builtAt("", "v0.0.0-20270305080000-ffffffffffff", march, "f"), "v0.0.0-20270305080000-ffffffffffff"},
	{builtAt("", "v0.5.0", march, "f"), "v0.5.0"},
	{builtAt("", "v0.5.1-0.20270305080000-ffffffffffff", march, "f"), "v0.5.1-0.20270305080000-ffffffffffff"},
	{builtAt("0.6", "(devel)", "", ""), "v0.6.0-0"},
	{builtAt("0.6", "v0.5.1-0.20270105080000-ffffffffffff", january, "f"), "v0.6.0-20270105080000-ffffffffffff"},
	{builtAt("0.6", "v0.0.0-20270205080000-999999999999", february, "9"), "v0.6.0-20270205080000-999999999999"},
	{builtAt("0.6", "v0.0.0-20270305080000-000000000000+dirty", march, "0"), "v0.6.0-20270305080000-000000000000+dirty"},
	{builtAt("0.6", "v0.6.0-rc.1", march, "a"), "v0.6.0-rc.1"},
	{builtAt("0.6", "v0.6.0", march, "a"), "v0.6.0"},
	{builtAt("0.6", "v0.6.1-0.20270305080000-bbbbbbbbbbbb", march, "b"), "v0.6.1-0.20270305080000-bbbbbbbbbbbb"},
	{builtAt("0.10", "", "", ""), "v0.10.0-0"},
}

func TestUpdatesOrderBuildsByNumberAndCommit(t *testing.T) {
	earlier := ""
	for _, b := range ascendingBuilds {
		version := b.Version()
		if version != b.want {
			t.Errorf("version = %s, want %s", version, b.want)
		}
		if !release.Later(version, earlier) {
			t.Errorf("%s is not later than %s", version, earlier)
		}
		check(t, b.CheckTag())
		earlier = version
	}
}

func TestATagWithAnotherNumberIsRefused(t *testing.T) {
	for _, module := range []string{"v0.5.1", "v0.5.1+dirty", "v0.7.0", "v0.7.1-0.20270305080000-aaaaaaaaaaaa"} {
		b := builtAt("0.6", module, march, "a")
		if !strings.HasPrefix(b.Version(), "v0.6.0-20270305080000-aaaaaaaaaaaa") {
			t.Errorf("%s: version = %s, want that of the source and its commit", module, b.Version())
		}
		if version, err := packageVersion(b, ""); err == nil {
			t.Errorf("%s is packed as %s", module, version)
		}
	}
}
