package edition_test

import (
	"testing"

	"motcua/crypto/machinekey"
	"motcua/directory"
	"motcua/directory/edition"
)

func TestWhichKeysAreRevived(t *testing.T) {
	type keys = []directory.Node
	key := func(name string, enrolled, retired, revoked int64) directory.Node {
		id := machinekey.Public{Sign: []byte(name)}
		return directory.Node{Identity: id, Enrolled: enrolled, Retired: retired, Revoked: revoked}
	}
	stolen := keys{key("a", 1, 0, 5)}
	leaked := keys{key("b", 1, 0, 0), key("a", 1, 3, 5)}
	for name, c := range map[string]struct {
		lost, present keys
		want          string
	}{
		"trusted again":      {stolen, keys{key("a", 1, 0, 0)}, "a"},
		"revoked again":      {stolen, stolen, ""},
		"rotated since":      {stolen, keys{key("b", 1, 0, 0), key("a", 1, 7, 0)}, "ba"},
		"rotated meanwhile":  {stolen, keys{key("b", 1, 0, 0), key("a", 1, 7, 5)}, "b"},
		"another machine":    {stolen, keys{key("c", 8, 0, 0), key("b", 1, 0, 8), key("a", 1, 7, 8)}, ""},
		"only a retired key": {leaked, keys{key("c", 1, 0, 0), key("b", 1, 7, 0), key("a", 1, 3, 0)}, "a"},
	} {
		got := ""
		for _, n := range edition.Revived(c.lost, c.present) {
			got += string(n.Identity.Sign)
		}
		if got != c.want {
			t.Errorf("%s: revived %q, want %q", name, got, c.want)
		}
	}
}
