package health

import (
	"strings"

	"golang.org/x/mod/semver"
)

// oldestRelease is the only earlier release that runs beside this one.
const oldestRelease = "v0.7"

// IsTooOld tells whether a machine that has told its version, as "motcua version" prints it, runs an older release
// than may run beside this one. Builds before 0.6 name none.
func IsTooOld(version string) bool {
	words := strings.Fields(version)
	if len(words) < 2 || words[0] != "motcua" {
		return false
	}
	return semver.Compare(semver.MajorMinor(strings.TrimSuffix(words[1], ",")), oldestRelease) < 0
}
