//go:build e2e

package pades

import (
	"bytes"
	"encoding/hex"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"motcua/crypto/testenv"
	"motcua/node/document/pdf"
	"motcua/node/testkit/mock/trustmock"
)

// pdfsig returns a judge that asks poppler, which trusts the bureau's root alone. The certificates name no address,
// so it asks nobody; with -no-ocsp, version 22.12 trusts no certificate at all.
func pdfsig(t *testing.T, b *bureau) func(file []byte, signatures int) (good bool, said string) {
	testenv.Need(t, "pdfsig", "certutil")
	dir := t.TempDir()
	must(0, b.ca.WriteRoots(dir))
	must(exec.Command("certutil", "-N", "-d", "sql:"+dir, "--empty-password").Output())
	must(exec.Command("certutil", "-A", "-d", "sql:"+dir, "-n", "root", "-t", "C,C,C", "-i", dir+"/trial.pem").Output())
	return func(file []byte, n int) (bool, string) {
		path := filepath.Join(dir, "file.pdf")
		must(0, os.WriteFile(path, file, 0o600))
		out, _ := exec.Command("pdfsig", "-nssdir", "sql:"+dir, path).CombinedOutput() // fails on a wreck
		said := string(out)
		return strings.Count(said, "Signature is Valid.") == n && strings.Count(said, "Certificate is Trusted.") == n &&
			strings.Contains(said, "- Total document signed"), said
	}
}

// alter returns ten altered copies of a signed file. The i-th file gets the edits from the i-th on.
func alter(file []byte, i int, r *rand.Rand) map[string][]byte {
	from := bytes.LastIndex(file, []byte("/Contents <")) + len("/Contents <")
	to := from + bytes.IndexByte(file[from:], '>')
	signedByte := func() int { return (to + 1 + r.IntN(len(file)-(to-from)-2)) % len(file) }
	with := func(at, n int, b ...byte) []byte { return slices.Concat(file[:at], b, file[at+n:]) }
	otherDigit := func(at int) []byte { return with(at, 1, "01"[1-file[at]&1]) }
	data, _ := readSignedData(must(hex.DecodeString(string(file[from:to]))))
	value, at := bytes.LastIndex(file, []byte(hex.EncodeToString(data.signature))), signedByte()
	out := map[string][]byte{
		"a bit":               with(at, 1, file[at]^1<<r.IntN(8)),
		"a byte more":         with(signedByte(), 0, 'x'),
		"a byte less":         with(signedByte(), 1),
		"cut short":           file[:r.IntN(len(file))],
		"the signature value": otherDigit(value + r.IntN(2*len(data.signature))),
		"the range":           otherDigit(bytes.LastIndexByte(file[:from], ']') - 1),
		"bytes appended":      fmt.Appendf(slices.Clone(file), "%d 0 obj (%d) endobj\n", 1+r.IntN(9), r.Int()),
	}
	names := slices.Sorted(maps.Keys(edits))
	for k := range 3 {
		name := names[(3*i+k)%len(names)]
		out[name] = revise(file, edits[name])
	}
	return out
}

// With MOTCUA_LONG=1 there are 1,000 good files and 10,000 altered ones.
func TestPdfsigAgrees(t *testing.T) {
	b, r, n := newBureau(), rand.New(rand.NewPCG(21, 0)), 4
	if testenv.Long() {
		n = 1000
	}
	keys := []*trustmock.Key{b.key, b.ca.Issue("Cơ quan", trustmock.RSA()), b.ca.Issue("Ngân hàng", trustmock.ECDSA())}
	theirs, agreed := pdfsig(t, b), map[bool]int{}
	for i := range n {
		file, signatures := pageOf(strings.Repeat(fmt.Sprintf("Điều %d.\n", i), 1+r.IntN(120))), 1+i%3
		if i%4 == 3 { // its cross-references are a stream
			file = revise(must(os.ReadFile("testdata/blank.pdf")), func(r revision) { r.Add(pdf.Array{i}) })
		}
		for _, k := range r.Perm(3)[:signatures] { // pdfsig 22.12 cannot judge one certificate twice in a file
			file = b.sign(file, keys[k], []func(*Options){shown(90, 40), b.stamped}[:r.IntN(3)]...)
		}
		files := alter(file, i, r)
		files["good"] = file
		for name, file := range files {
			all, _ := Check(file, b.trust, b.now)
			ours := len(all) == signatures && VerdictOf(all) == Valid
			if good, said := theirs(file, signatures); good != ours || ours != (name == "good") {
				t.Errorf("file %d, %s: ours says %v, pdfsig says\n%s", i, name, ours, said)
			} else {
				agreed[good]++
			}
		}
	}
	t.Logf("agreed on %d good and %d altered files", agreed[true], agreed[false])
}
