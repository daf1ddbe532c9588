package blob

import (
	"archive/zip"
	"bytes"
	"errors"
	"strings"
	"testing"

	"motcua/node/testkit/papertest"
)

// archiveOf is a ZIP file whose entries have a size each.
func archiveOf(t testing.TB, size int, names ...string) string {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	for _, name := range names {
		w, err := z.CreateHeader(&zip.FileHeader{Name: name})
		if err != nil {
			t.Fatal(err)
		}
		w.Write(make([]byte, size))
	}
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

func TestPapersAreToldByTheirBytes(t *testing.T) {
	const types = "[Content_Types].xml"
	word := archiveOf(t, 4*ChunkSize, types, "word/document.xml", "word/embeddings/a.xlsx")
	s, taken := New(folder(t, t.TempDir())), 0
	for _, c := range []struct {
		name, file, kind string
		err              error
	}{
		{"byte order mark", "\xef\xbb\xbf%PDF-1.4", PDF, nil},
		{"printer's preamble", "\x1b%-12345X@PJL\r\n%PDF-1.4", PDF, nil},
		{"last place of the header", strings.Repeat("\n", 1023) + "%PDF-2.0", PDF, nil},
		{"header too late", strings.Repeat("\n", 1024) + "%PDF-2.0", "", ErrKind},
		{"program with a header", "MZ %PDF-1.4", "", ErrKind},
		{"page with a header", "\xef\xbb\xbf\n<html>%PDF-1.4", "", ErrKind},
		{"archive with a header", archiveOf(t, 1, "%PDF-1.4"), "", ErrKind},
		{"empty", "", "", ErrEmpty},
		{"HEIC", "\x00\x00\x00\x18ftypheic", "", ErrHEIC},
		{"HEIF", "\x00\x00\x00\x18ftypmif1", "", ErrHEIC},
		{"WebP", "RIFF\x00\x00\x00\x00WEBPVP8 ", "", ErrPicture},
		{"Word 97", "\xd0\xcf\x11\xe0\xa1\xb1\x1a\xe1", "", ErrOldWord},
		{"document", word, DOCX, nil},
		{"document in another order", archiveOf(t, 1, "customXml/item1.xml", "word/document2.xml"), DOCX, nil},
		{"half a document", word[:len(word)/2], "", ErrCutShort},
		{"macros", archiveOf(t, 1, types, "word/document.xml", "word/vbaProject.bin"), "", ErrOldWord},
		{"workbook", archiveOf(t, 4*ChunkSize, types, "_rels/.rels", "xl/workbook.xml"), "", ErrWorkbook},
		{"workbook in another order", archiveOf(t, 1, "xl/workbook.xml", types), "", ErrWorkbook},
		{"slides", archiveOf(t, 1, types, "ppt/presentation.xml"), "", ErrWorkbook},
		{"other package", archiveOf(t, 1, types, "visio/document.xml"), "", ErrKind},
	} {
		got, err := s.PutPaper(t.Context(), strings.NewReader(c.file), 1<<20)
		if !errors.Is(err, c.err) || got.MediaType != c.kind || err == nil && got.Size != int64(len(c.file)) {
			t.Errorf("%s: %q, %v; want %q, %v", c.name, got.MediaType, err, c.kind, c.err)
		}
		if err == nil {
			taken++
		}
	}
	if err := s.Each(t.Context(), func(Entry) error { taken--; return nil }); err != nil || taken != 0 {
		t.Errorf("%d refused files are stored: %v", -taken, err)
	}
}

func FuzzJudge(f *testing.F) {
	f.Add([]byte(archiveOf(f, 1, "word/document.xml")))
	f.Fuzz(func(t *testing.T, b []byte) {
		if err := Judge(b); err != nil && !errors.Is(err, ErrKind) {
			t.Fatal(err)
		}
	})
}

func TestADamagedPaperIsRefusedAndAnAcceptedOneIsStillCopied(t *testing.T) {
	word := archiveOf(t, 100, "word/document.xml")
	text := archiveOf(t, 0, "mimetype"+ODT, "content.xml")
	s := New(folder(t, t.TempDir()))
	for file, want := range map[string]error{
		word[:60] + "damage" + word[66:]:                   ErrCorrupt,
		text[:len(text)-30]:                                ErrCutShort,
		string(papertest.DOCX("", 0, 5000)):                ErrCorrupt,
		archiveOf(t, 0, "word/"+strings.Repeat("a/", 300)): ErrCorrupt,
		string(papertest.Encrypted("user-rc4-40.pdf")):     ErrLocked,
	} {
		_, err := s.PutPaper(t.Context(), strings.NewReader(file), 1<<20)
		_, copied := s.PutCopy(t.Context(), strings.NewReader(file), 1<<20)
		if !errors.Is(err, want) || copied != nil {
			t.Errorf("%.50q: %v, want %v; copied: %v", file, err, want, copied)
		}
	}
}
