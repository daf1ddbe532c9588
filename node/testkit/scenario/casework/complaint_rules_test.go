package casework_test

import (
	"strings"
	"testing"

	"motcua/node/oversight/complaint"
)

func FuzzParseCode(f *testing.F) {
	const written = "PA-H32.568-7K2M-01XD-4B8N"
	for _, typed := range []string{written, " pa h32.568 7k2m oLxd 4b8n"} {
		if code, office, _ := complaint.ParseCode(typed); code != written || office != "H32.568" {
			f.Errorf("%q is read as %q of %q", typed, code, office)
		}
		f.Add(typed)
	}
	f.Fuzz(func(t *testing.T, typed string) {
		code, _, _ := complaint.ParseCode(typed)
		if again, _, _ := complaint.ParseCode(strings.ToLower(code)); again != code {
			t.Errorf("%q is read as %q, and that as %q", typed, code, again)
		}
	})
}
