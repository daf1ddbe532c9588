package main

import (
	"strings"
	"testing"
)

// No node runs here, so nothing is connected to.
func TestAnExportSaysWhatIsWrongAndNoPassword(t *testing.T) {
	const to = "postgres://u:SECRET@db.invalid/d"
	for want, args := range map[string][]string{
		"sqlite:FILE": {}, "takes no": {to}, "--basis": {"--to", to, "--purpose", "register"},
		"--recipient": {"--all", t.TempDir()}, "without --to": {"--all", t.TempDir(), "--to", to},
		"no server is running": {"--to", to},
	} {
		exit, out, errs := typed(t, append([]string{"node", "export", "--data", shortTemp(t)}, args...)...)
		if exit == 0 || !strings.Contains(errs, want) || strings.Contains(out+errs, "SECRET") {
			t.Errorf("%v: exit %d, %s%s", args, exit, out, errs)
		}
	}
}
