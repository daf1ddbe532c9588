package blob

import (
	"archive/zip"
	"bufio"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"

	"motcua/node/base/workpool"
	"motcua/node/document/scan"
	"motcua/node/document/zipfile"
	"motcua/node/dossier"
)

// Why a paper is refused, where that is known. Each of them is also ErrKind.
var (
	ErrEmpty    = fmt.Errorf("%w: it is empty", ErrKind)
	ErrHEIC     = fmt.Errorf("%w: a HEIC photo; export it as JPEG", ErrKind)
	ErrPicture  = fmt.Errorf("%w: a WebP, AVIF, GIF, TIFF or BMP picture; export it as JPEG", ErrKind)
	ErrWorkbook = fmt.Errorf("%w: a workbook or slides; export it as PDF", ErrKind)
	ErrOldWord  = fmt.Errorf("%w: an Office file that is old, locked or has macros; export it as PDF", ErrKind)
	ErrCutShort = fmt.Errorf("%w: a file whose end is missing; save it again", ErrKind)
	ErrCorrupt  = fmt.Errorf("%w: a damaged file that cannot be opened; save or scan it again", ErrKind)
	ErrLocked   = fmt.Errorf("%w: a PDF that opens only with a password; save a copy without one", ErrKind)
	ErrPixels   = fmt.Errorf("%w: a picture with too many pixels or scans; save it in a smaller size", ErrKind)
)

// PutPaper is Put for files from people and programs. It refuses with ErrKind, and keeps nothing of, a file that
// [Judge] refuses. It waits for its turn in the pool, so a job of the pool must not call it.
func (s *Store) PutPaper(ctx context.Context, r io.Reader, maxBytes int64) (dossier.Attachment, error) {
	a, err := s.PutCopy(ctx, r, maxBytes)
	if err != nil {
		return a, err
	}
	open := func() (io.ReadCloser, error) { return s.Open(ctx, a.Blob, a.Key) }
	err = s.Heavy.Read(ctx, a.Size, open, func(t *workpool.Turn, b []byte) error { return judge(t, b) })
	if err != nil {
		s.shelf.Remove(context.WithoutCancel(ctx), a.Blob) // if that fails, a sweep removes it
		return dossier.Attachment{}, fmt.Errorf("attachment: %w", err)
	}
	return a, nil
}

// PutCopy is Put for a paper that an office has taken already, or has made. It looks only at the first bytes: it
// refuses with ErrKind, and stores nothing of, a file that is not of one of the kinds of Sniff.
func (s *Store) PutCopy(ctx context.Context, r io.Reader, maxBytes int64) (dossier.Attachment, error) {
	br := bufio.NewReaderSize(r, sniffSize)
	head, err := br.Peek(sniffSize)
	if err != nil && err != io.EOF {
		return dossier.Attachment{}, fmt.Errorf("read attachment: %w", err)
	}
	if _, ok := Sniff(head); !ok {
		return dossier.Attachment{}, fmt.Errorf("attachment: %w", whyUnknown(head))
	}
	return s.Put(ctx, br, maxBytes)
}

func whyUnknown(head []byte) error {
	return cmp.Or(WhyRefused(head), fmt.Errorf("%w: give a PDF, JPEG, PNG, DOCX or ODT file", ErrKind))
}

// Judge tells why a file is not taken as a paper: it is of another kind, nobody can open it, or it is a picture beyond
// the bounds of package scan. The error is ErrKind, and one of the reasons above where that is known.
func Judge(file []byte) error { return judge(nil, file) }

func judge(m scan.Meter, file []byte) error {
	budget := &scan.Budget{Pixels: scan.MaxPixels, Meter: m}
	switch kind, ok := Sniff(file); {
	case !ok:
		return whyUnknown(file)
	case kind == DOCX || kind == ODT:
		return judgeDocument(budget, kind, file)
	}
	switch err := budget.Judge(file); {
	case err == nil:
		return nil
	case errors.Is(err, scan.ErrCutShort):
		return ErrCutShort
	case errors.Is(err, scan.ErrLocked):
		return ErrLocked
	case errors.Is(err, scan.ErrTooLarge):
		return ErrPixels
	}
	return ErrCorrupt
}

// maxText bounds what is unpacked of a document's text to find damage, in bytes.
const maxText = 32 << 20

// judgeDocument reads the list of entries, which tells documents from workbooks and slides, and unpacks the text.
func judgeDocument(budget *scan.Budget, kind string, file []byte) error {
	archive, err := zipfile.Open(file)
	if errors.Is(err, zipfile.ErrTooLarge) {
		return fmt.Errorf("%w: %w", ErrCorrupt, err)
	}
	if err != nil {
		return ErrCutShort
	}
	var text *zip.File
	for _, f := range archive.File {
		path := strings.ToLower(strings.ReplaceAll(f.Name, `\`, "/"))
		folder, name, _ := strings.Cut(path, "/")
		switch {
		case folder == "xl", folder == "ppt":
			return ErrWorkbook
		case path == "word/vbaproject.bin":
			return ErrOldWord
		case kind == ODT && path == "content.xml", path == "word/document.xml":
			text = f
		case kind == DOCX && folder == "word" && strings.HasSuffix(name, ".xml"): // the text may have another name
			text = cmp.Or(text, f)
		}
	}
	if text == nil {
		return ErrKind
	}
	if err := budget.Spend(0, int64(min(text.UncompressedSize64, maxText))/4); err != nil {
		return err
	}
	return unpacks(text)
}

func unpacks(f *zip.File) error {
	r, err := f.Open()
	if errors.Is(err, zip.ErrAlgorithm) { // a word processor may know it
		return nil
	}
	if err == nil {
		defer r.Close()
		_, err = io.Copy(io.Discard, io.LimitReader(r, maxText))
	}
	if err != nil {
		return ErrCorrupt
	}
	return nil
}
