package cmd

import (
	"strings"
	"testing"
)

// .ci/plant runs seldom. Until then, a fault whose code has moved would leave a rule unchecked.
func TestEachPlantedFaultHasItsPlace(t *testing.T) {
	for _, list := range []string{".ci/faults", ".ci/faults-simulated"} {
		for line := range strings.Lines(readTop(t, list)) {
			if strings.HasPrefix(line, "#") {
				continue
			}

			file, rest, _ := strings.Cut(strings.TrimRight(line, "\r\n"), "\t")
			piece, _, _ := strings.Cut(rest, "\t")
			if !strings.Contains(readTop(t, file), piece) {
				t.Errorf("%s: %s does not have %q; plant the fault where its rule is", list, file, piece)
			}
		}
	}
}
