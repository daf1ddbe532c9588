package blob

import (
	"bytes"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"motcua/crypto/testenv"
	"motcua/node/document/pdf"
)

func TestOnlyAPDFWithoutASignatureIsKnownAsUnsigned(t *testing.T) {
	s, head := New(folder(t, t.TempDir())), []byte("%PDF-1.7\n")
	if !s.IsUnsigned(put(t, s, slices.Concat(head, noise(2*ChunkSize))).Blob) {
		t.Error("a scan is not known")
	}
	for name, b := range map[string][]byte{
		"a mark across two chunks": slices.Concat(head, noise(ChunkSize-len(head)-4), []byte(pdf.SignatureMark)),
		"no PDF":                   noise(100),
	} {
		if s.IsUnsigned(put(t, s, b).Blob) {
			t.Errorf("%s is called unsigned", name)
		}
	}
}

func TestAMarkIsFoundHoweverAFileIsCut(t *testing.T) {
	testenv.Property(t, func(t *rapid.T) {
		words := rapid.SampledFrom([]string{"/Byte", "Range", "/", "x", pdf.SignatureMark[1:]})
		var file []byte
		for _, word := range rapid.SliceOfN(words, 0, 8).Draw(t, "words") {
			file = append(file, word...)
		}
		var f markFinder
		for part := range slices.Chunk(file, rapid.IntRange(1, 12).Draw(t, "size")) {
			f.Write(part)
		}
		if want := bytes.Contains(file, []byte(pdf.SignatureMark)); f.found != want {
			t.Fatalf("%q: found is %v", file, f.found)
		}
	})
}
