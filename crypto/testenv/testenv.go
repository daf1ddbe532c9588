// Package testenv gives tests their environment: seeds, the data of earlier releases, and other programs.
//
// Any test may use the seeds and the released data. What asks for a program, for root or for a file outside the
// repository belongs behind a build tag: e2e, or national for the national records. If the thing is missing, the test
// fails and says what to install. No test is ever skipped.
//
// The package stands in crypto because every other folder may import from there.
package testenv

import (
	"cmp"
	"os"
	"os/exec"
	"path/filepath"
	"sync"
	"testing"
)

// debian names the Debian package of each program whose package has another name.
var debian = map[string]string{
	"certutil": "libnss3-tools", "dpkg-deb": "dpkg", "nginx": "nginx-light", "node": "nodejs",
	"pdffonts": "poppler-utils", "pdfinfo": "poppler-utils", "pdfsig": "poppler-utils", "pdftocairo": "poppler-utils",
	"pdftoppm": "poppler-utils", "pdftotext": "poppler-utils", "promtool": "prometheus", "psql": "postgresql",
	"softhsm2-util": "softhsm2", "systemd-analyze": "systemd", "systemd-sysusers": "systemd", "zbarimg": "zbar-tools",
	"/usr/sbin/clamd": "clamav-daemon",
}

// Program returns the path of an installed program.
func Program(t testing.TB, name string) string {
	t.Helper()
	path, err := exec.LookPath(name)
	if err != nil {
		t.Fatalf("this test needs %s: run apt-get install %s, or .ci/tools for all programs", name,
			cmp.Or(debian[name], name))
	}
	return path
}

// Need fails the test unless all these programs are installed.
func Need(t testing.TB, programs ...string) {
	t.Helper()
	for _, name := range programs {
		Program(t, name)
	}
}

// Root fails the test unless it runs as root.
func Root(t testing.TB) {
	t.Helper()
	if os.Geteuid() != 0 {
		t.Fatal("this test needs root")
	}
}

// Installed returns the path of a file that .ci/tools puts into its cache, such as "bin/oapi-codegen".
func Installed(t testing.TB, name string) string {
	t.Helper()
	path := filepath.Join(cmp.Or(os.Getenv("MOTCUA_CI_CACHE"), filepath.Join(Top(), ".cache")), name)
	if _, err := os.Stat(path); err != nil {
		t.Fatalf("this test needs %s: run .ci/tools (%v)", name, err)
	}
	return path
}

// Axe returns the source of axe-core, which checks a page's accessibility.
func Axe(t testing.TB) string {
	t.Helper()
	b, err := os.ReadFile(Installed(t, "node_modules/axe-core/axe.min.js"))
	must(t, err)
	return string(b) + unstuck
}

// unstuck puts sticky bars into the flow of the page while axe runs. A control that the scroll position has left half
// below a bar would count as too small.
const unstuck = `;{ const run = axe.run; axe.run = (...args) => {
	const bars = [...document.querySelectorAll("body *")].filter(e => getComputedStyle(e).position == "sticky");
	for (const e of bars) e.style.position = "static";
	return run(...args).finally(() => bars.forEach(e => e.style.removeProperty("position")));
} }`

// National returns the path of a file of the national records, such as "procedures.jsonl". They have no licence, so
// they are not in the repository.
func National(t testing.TB, name string) string {
	t.Helper()
	path := filepath.Join(os.Getenv("MOTCUA_NATIONAL"), name)
	if _, err := os.Stat(path); err != nil {
		t.Fatalf("this test needs %s: name its folder in MOTCUA_NATIONAL (%v)", name, err)
	}
	return path
}

// Top returns the top folder of the repository. Tests run somewhere below it.
var Top = sync.OnceValue(func() string {
	dir, _ := os.Getwd() // without it the search ends at once
	for ; dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "crypto/testenv")); err == nil {
			return dir
		}
	}
	panic("testenv: the test does not run inside the repository")
})

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
