//go:build e2e

package scan_test

import (
	"bytes"
	"os/exec"
	"strings"
	"testing"

	"motcua/crypto/testenv"
	"motcua/node/testkit/papertest"
)

func TestAPDFIsTakenIfPopplerOpensIt(t *testing.T) {
	testenv.Need(t, "pdftoppm")
	for _, p := range papertest.Papers() {
		if !strings.HasSuffix(p.Name, ".pdf") {
			continue
		}
		c := exec.Command("pdftoppm", "-scale-to", "20", "-singlefile", "-")
		c.Stdin = bytes.NewReader(p.Bytes)
		if _, err := c.Output(); (err == nil) != (judge(p.Bytes) == nil) {
			t.Errorf("%s: poppler says %v, the judge %v", p.Name, err, judge(p.Bytes))
		}
	}
}
