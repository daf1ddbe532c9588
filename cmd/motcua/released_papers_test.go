package main

import (
	"flag"
	"os"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"motcua/crypto/testdata/testenv"
)

func TestThePapersOfTheSecondReleaseAreVerified(t *testing.T) {
	const province = "5a68a0c7-6342b7d0-847dde6f-03366fbd-7734c032-1b6c752a-8b42ec4c-303c5a08"
	dir := t.TempDir()
	testenv.Unpack(t, "c30a3fc5-papers.tar.zst", dir)
	t.Chdir(dir)
	synctest.Test(t, func(t *testing.T) {
		time.Sleep(time.Until(time.Date(2027, 1, 4, 0, 0, 0, 0, time.UTC))) // the certificates are valid then
		for line, want := range map[string]string{
			"--province " + province + " evidence.motcua result.pdf": "đúng là kết quả của hồ sơ H32.22651-261226-0002",
			"--roots data/roots result.pdf":                          "Chữ ký số hợp lệ: Nguyễn Thị Ngọc Ánh",
			"--edition motcua.keys receipt.pdf":                      "Mã hồ sơ: H32.22651-261226-0005",
		} {
			if out := worked(t, strings.Fields("verify "+line)...); !strings.Contains(out, want) {
				t.Errorf("verify %s does not say %q:\n%s", line, want, out)
			}
		}
	})
}

func TestEveryReleasedCommandHasItsFlags(t *testing.T) {
	all := table()
	for _, release := range []string{"f54de65", "c30a3fc5"} {
		list, err := os.ReadFile(testenv.Released(release + "-commands.txt"))
		noError(t, err)
		for line := range strings.Lines(string(list)) {
			name, flags, _ := strings.Cut(strings.TrimSpace(line), " --")
			c, _ := all.Find(strings.Fields(name))
			if c == nil || c.Name != name {
				t.Errorf("%s has the command %q, which is gone", release, name)
				continue
			}
			for _, word := range strings.Fields(flags) {
				want, takesValue := strings.CutSuffix(strings.TrimPrefix(word, "--"), "=")
				if f := c.Flags.Lookup(want); f == nil || isSwitch(f) == takesValue {
					t.Errorf("%s has %s --%s, which is gone or of another kind", release, name, want)
				}
			}
		}
	}
}

func isSwitch(f *flag.Flag) bool {
	value, ok := f.Value.(interface{ IsBoolFlag() bool })
	return ok && value.IsBoolFlag()
}
