package blob

import (
	"bytes"
	"regexp"

	"motcua/directory/filetype"
	"motcua/directory/input"
)

// sniffSize is how many bytes Sniff looks at. Readers open a PDF whose header begins in its first 1,024 bytes.
const sniffSize = 1023 + len("%PDF-1.7")

var pdfHeader = regexp.MustCompile(`%PDF-\d\.\d`)

// The media types Sniff knows.
const (
	PDF  = "application/pdf"
	JPEG = "image/jpeg"
	PNG  = "image/png"
	DOCX = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"
	ODT  = "application/vnd.oasis.opendocument.text"
)

// Sniff tells the media type of a file by its first bytes, false for a kind that offices do not accept. It looks at
// the bytes alone: a file's name and the browser's word prove nothing. HTML and SVG, which a browser would run, are
// never among the kinds. A workbook may begin like a DOCX file: PutPaper tells them apart.
func Sniff(first []byte) (mediaType string, ok bool) {
	first = first[:min(len(first), sniffSize)]
	switch {
	case filetype.IsPDF(first):
		return PDF, true
	case filetype.IsJPEG(first):
		return JPEG, true
	case filetype.IsPNG(first):
		return PNG, true
	}
	if pdfHeader.Match(first) && WhyRefused(first) == nil {
		return PDF, true
	}
	return sniffZip(first)
}

// otherKinds are the marks of files that are not accepted, and where in a file they stand.
var otherKinds = []struct {
	at    int
	marks []string
	err   error
}{
	{4, []string{"ftyphei", "ftyphev", "ftypmif1", "ftypmsf1"}, ErrHEIC},
	{4, []string{"ftypavi"}, ErrPicture},
	{8, []string{"WEBP"}, ErrPicture},
	{0, []string{"GIF8", "II*\x00", "MM\x00*", "BM"}, ErrPicture},
	{0, []string{"\xd0\xcf\x11\xe0", `{\rtf`}, ErrOldWord},
	{30, []string{"xl/", "ppt/", "mimetypeapplication/vnd.oasis.opendocument.spreadsheet"}, ErrWorkbook},
	{0, []string{"MZ", "\x7fELF", "#!", "PK\x03\x04", "Rar!", "7z\xbc\xaf", "\x1f\x8b"}, ErrKind},
	{257, []string{"ustar"}, ErrKind},
}

// WhyRefused says why a file that begins so is refused, nil if its beginning says nothing.
func WhyRefused(first []byte) error {
	if len(first) == 0 {
		return ErrEmpty
	}
	for _, k := range otherKinds {
		for _, mark := range k.marks {
			if bytes.HasPrefix(first[min(k.at, len(first)):], []byte(mark)) {
				return k.err
			}
		}
	}
	if bytes.HasPrefix(bytes.TrimSpace(input.Decode(first)), []byte("<")) {
		return ErrKind
	}
	return nil
}

// sniffZip tells by the first entry of the archive: ISO/IEC 26300 wants "mimetype" first and stored; ISO/IEC 29500
// files begin with their content types or relations.
func sniffZip(b []byte) (string, bool) {
	const header = 30 // bytes of a local file header before the entry's name
	if !filetype.IsZIP(b) || len(b) < header {
		return "", false
	}
	name := b[header:]
	if bytes.HasPrefix(name, []byte("mimetype"+ODT)) {
		return ODT, true
	}
	for _, first := range []string{"[Content_Types].xml", "_rels/", "word/", "docProps/", "customXml/"} {
		if bytes.HasPrefix(name, []byte(first)) {
			return DOCX, true
		}
	}
	return "", false
}
