package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestVerifyASignedPDF(t *testing.T) {
	const good, root = "../../node/document/pades/testdata/pkcs7.pdf", "../../node/document/pades/testdata/root.pem"
	const old, oldRoot = "../../node/document/pades/testdata/sha1.pdf", "../../node/document/pades/testdata/sha1-root.pem"
	changed := filepath.Join(t.TempDir(), "changed.pdf")
	if b, err := os.ReadFile(good); err != nil || os.WriteFile(changed, append(b, 'x'), 0o600) != nil {
		t.Fatal("cannot copy", good, err)
	}
	for _, c := range []struct {
		args []string
		exit int
		want string
	}{
		{[]string{"--roots", root, good}, 0, "Valid signature: Công ty thử nghiệm"},
		{[]string{"--roots", root, "--json", good}, 0, `"integrity": "intact"`},
		{[]string{"--roots", root, changed}, 1, "added after it was signed"},
		{[]string{"--roots", good, good}, 2, "neither certificates nor revocation lists"},
		{[]string{"--roots", root, "--json", good}, 0, `"verdict": "valid"`},
		{[]string{"--roots", oldRoot, old}, 3, "no sign of forgery"},
		{[]string{"--roots", oldRoot, "--json", old}, 3, `"good": false,` + "\n" + `  "verdict": "sha1"`},
		{[]string{"--roots", root, "--json", old}, 3, `"verdict": "doubtful"`},
		{[]string{"--roots", root, "--json", old}, 3, `"address": "http://ca.example/ca.crt"`},
		{[]string{good}, 3, "--roots"},
	} {
		exit, out, errs := typed(t, append([]string{"verify", "--lang", "en"}, c.args...)...)
		if exit != c.exit || !strings.Contains(out+errs, c.want) {
			t.Errorf("%v: exit %d, want %d and %q\n%s%s", c.args, exit, c.exit, c.want, out, errs)
		}
	}
}
