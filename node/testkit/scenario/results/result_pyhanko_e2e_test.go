//go:build e2e

package results_test

import (
	"bytes"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"motcua/crypto/testenv"
	"motcua/node/document/pdf"
	ot "motcua/node/testkit/officetest"
)

// A hankoVerdict is what pyHanko says about one signature.
type hankoVerdict struct {
	Signer, Format string
	Valid, Stamped bool
	Summary        string
}

// askPyHanko has pyHanko validate the two signatures of a result. It trusts only the story's authority.
func (s *story) askPyHanko(t *testing.T, file []byte) (verdicts []hankoVerdict) {
	t.Helper()
	path := filepath.Join(t.TempDir(), "result.pdf")
	ot.Must(t, os.WriteFile(path, file, 0o600))

	cmd := exec.Command(testenv.Installed(t, "pyhanko/bin/python"), "testdata/validate.py",
		filepath.Join(s.roots, "trial.pem"), path, s.Now.Format(time.RFC3339))
	cmd.Stderr = t.Output()
	out, err := cmd.Output()
	ot.Must(t, err)

	ot.Must(t, json.Unmarshal(out, &verdicts))
	if len(verdicts) != 2 {
		t.Fatalf("signatures = %+v, want the official's and the office's", verdicts)
	}
	return verdicts
}

func TestPyHankoValidatesAResult(t *testing.T) {
	s := begin(t)
	_, file := s.reported()

	signers := []string{s.leader.Name, string(ot.District)}
	for i, got := range s.askPyHanko(t, file) {
		want := hankoVerdict{
			Signer: signers[i], Format: "/ETSI.CAdES.detached", Valid: true, Stamped: true, Summary: got.Summary,
		}
		if got != want {
			t.Errorf("\n got %+v\nwant %+v", got, want)
		}
	}

	for reason, tampered := range map[string][]byte{
		"INVALID":               bytes.Replace(file, []byte("PDF-1.7"), []byte("PDF-1.6"), 1),
		"ILLEGAL_MODIFICATIONS": paintedOver(file),
	} {
		for _, got := range s.askPyHanko(t, tampered) {
			if got.Valid || !strings.Contains(got.Summary, reason) {
				t.Errorf("a tampered result: %+v, want %s", got, reason)
			}
		}
	}
}

// paintedOver appends a revision that blackens the first page. It changes no signed byte.
func paintedOver(file []byte) []byte {
	f := ot.MustOf(pdf.Open(file))
	update := ot.MustOf(f.Update())
	page := update.Edit(ot.MustOf(f.Pages())[0].Ref)
	page["Contents"] = update.Add(pdf.Stream{Raw: []byte("0 0 500 800 re f")})
	return update.Bytes()
}
