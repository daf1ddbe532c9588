package tour

import (
	"errors"
	"testing"

	"motcua/directory"
)

func TestADeputySignsForTheHead(t *testing.T) {
	for part, want := range map[Part]string{Signatory: "KT. CHỦ TỊCH\nPHÓ CHỦ TỊCH", Head: "CHỦ TỊCH"} {
		if got := titleOf(Playing(part).Name); got != want {
			t.Errorf("%q, want %q", got, want)
		}
	}
}

func TestABusyDirectoryIsAskedAgain(t *testing.T) {
	busy := directory.Errorf("add factor", directory.NoLeader, "no answer in time")
	denied := directory.Errorf("add factor", directory.Denied, "wrong password")
	for name, answers := range map[string][]error{
		"answers at once": {nil},
		"busy once":       {busy, nil},
		"stays busy":      {busy, busy, busy, busy, busy},
		"refuses":         {denied},
	} {
		asked := 0
		err := patiently(func() error {
			if asked == len(answers) {
				t.Fatalf("%s: more than %d requests", name, asked)
			}
			asked++
			return answers[asked-1]
		})

		if asked != len(answers) {
			t.Errorf("%s: requests = %d, want %d", name, asked, len(answers))
		}
		if want := answers[len(answers)-1]; !errors.Is(err, want) {
			t.Errorf("%s: error = %v, want %v", name, err, want)
		}
	}
}
