package blob

import (
	"archive/zip"
	"bufio"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"motcua/node/dossier"
)

// Why a paper is refused, where that is known. Each of them is also ErrKind.
var (
	ErrEmpty    = fmt.Errorf("%w: it is empty", ErrKind)
	ErrHEIC     = fmt.Errorf("%w: a HEIC photo; export it as JPEG", ErrKind)
	ErrPicture  = fmt.Errorf("%w: a WebP, AVIF, GIF, TIFF or BMP picture; export it as JPEG", ErrKind)
	ErrWorkbook = fmt.Errorf("%w: a workbook or slides; export it as PDF", ErrKind)
	ErrOldWord  = fmt.Errorf("%w: an Office file that is old, locked or has macros; export it as PDF", ErrKind)
	ErrCutShort = fmt.Errorf("%w: a document whose end is missing; save it again", ErrKind)
)

// PutPaper is Put for files from the public. It refuses with ErrKind, and stores nothing of, a file that is not of one
// of the kinds of Sniff.
func (s *Store) PutPaper(ctx context.Context, r io.Reader, maxBytes int64) (dossier.Attachment, error) {
	br := bufio.NewReaderSize(r, sniffSize)
	head, err := br.Peek(sniffSize)
	if err != nil && err != io.EOF {
		return dossier.Attachment{}, fmt.Errorf("read attachment: %w", err)
	}
	kind, ok := Sniff(head)
	switch {
	case kind == DOCX:
		return s.Put(ctx, &wordReader{r: br}, maxBytes)
	case ok:
		return s.Put(ctx, br, maxBytes)
	}
	if err := WhyRefused(head); err != nil {
		return dossier.Attachment{}, fmt.Errorf("attachment: %w", err)
	}
	return dossier.Attachment{}, fmt.Errorf("attachment: %w: give a PDF, JPEG, PNG, DOCX or ODT file", ErrKind)
}

// tailSize is how much of the end of an archive is kept, in bytes: the names of some 3,000 entries.
const tailSize = 256 << 10

// wordReader passes an Office Open XML file on, and fails at its end unless it is a Word document. Documents,
// workbooks and slides begin alike; the list of entries at the end of the archive tells them apart.
type wordReader struct {
	r    io.Reader
	size int64 // read so far
	tail []byte
}

func (w *wordReader) Read(p []byte) (int, error) {
	n, err := w.r.Read(p)
	w.size += int64(n)
	if w.tail = append(w.tail, p[:n]...); len(w.tail) > 2*tailSize {
		w.tail = append(w.tail[:0], w.tail[len(w.tail)-tailSize:]...)
	}
	if err == io.EOF {
		if err := w.check(); err != nil {
			return n, err
		}
	}
	return n, err
}

// ReadAt reads from the end of the file, as far as it is kept.
func (w *wordReader) ReadAt(p []byte, at int64) (int, error) {
	at -= w.size - int64(len(w.tail))
	if at < 0 || at > int64(len(w.tail)) {
		return 0, io.ErrUnexpectedEOF
	}
	if n := copy(p, w.tail[at:]); n < len(p) {
		return n, io.EOF
	}
	return len(p), nil
}

func (w *wordReader) check() error {
	archive, err := zip.NewReader(w, w.size)
	if err != nil && !errors.Is(err, zip.ErrInsecurePath) { // nothing is unpacked
		return ErrCutShort
	}
	err = ErrKind
	for _, f := range archive.File {
		folder, name, _ := strings.Cut(strings.ToLower(strings.ReplaceAll(f.Name, `\`, "/")), "/")
		switch {
		case folder == "xl", folder == "ppt":
			return ErrWorkbook
		case folder == "word" && name == "vbaproject.bin":
			return ErrOldWord
		case folder == "word" && strings.HasSuffix(name, ".xml"):
			err = nil
		}
	}
	return err
}
