// Package papertest makes test files like those that people upload: odd, damaged, locked, and far too large.
package papertest

import (
	"bytes"
	"embed"
	"image"
	"image/png"
	"regexp"
	"slices"
	"strings"

	"motcua/node/document/scan"
	"motcua/node/testkit/scantest"
)

//go:embed encrypted/*.pdf
var encrypted embed.FS

// Encrypted is a file of the folder "encrypted", which another program has made of two scanned pages.
func Encrypted(name string) []byte {
	b, err := encrypted.ReadFile("encrypted/" + name)
	if err != nil {
		panic(err)
	}
	return b
}

// Paper is a file, and what every way into an office must say of it.
type Paper struct {
	Name  string // ends like that of its kind
	Bytes []byte
	Want  error // of package scan; nil for a paper that is taken
}

// Papers are PDFs and pictures.
func Papers() []Paper { return slices.Concat(plainPDFs(), encryptedPDFs(), pictures()) }

func replace(b []byte, pattern, with string) []byte {
	return regexp.MustCompile(pattern).ReplaceAll(b, []byte(with))
}

func plainPDFs() []Paper {
	b := scantest.Typed("To khai")
	table := bytes.Index(b, []byte("xref"))
	return []Paper{
		{"plain.pdf", b, nil},
		{"leading bytes.pdf", slices.Concat([]byte("\xef\xbb\xbf\r\n"), b), nil},
		{"trailing junk.pdf", slices.Concat(b, bytes.Repeat([]byte("<p>junk</p>"), 500)), nil},
		{"no last line.pdf", bytes.TrimSuffix(b, []byte("%%EOF\n")), nil},
		{"wrong startxref.pdf", replace(b, `startxref\n\d+`, "startxref\n77"), nil},
		{"wrong offsets.pdf", replace(b, `\d{10} 00000 n`, "0000000031 00000 n"), nil},
		{"no table.pdf", replace(b, `(?s)xref\n0.*trailer`, "trailer"), nil},
		{"objects on one line.pdf", replace(replace(b, `endobj\n`, "endobj "), `startxref\n\d+`, "startxref\n0"), nil},
		{"half.pdf", b[:len(b)/2], scan.ErrCutShort},
		{"cut in its table.pdf", b[:table+30], scan.ErrCutShort},
		{"no root.pdf", replace(b, `/Root`, "/Boot"), scan.ErrUnreadable},
		{"zeros for its objects.pdf", slices.Concat(b[:120], make([]byte, table-120), b[table:]), scan.ErrUnreadable},
	}
}

func encryptedPDFs() (out []Paper) {
	files, _ := encrypted.ReadDir("encrypted")
	for _, f := range files {
		p := Paper{Name: f.Name(), Bytes: Encrypted(f.Name())}
		if strings.HasPrefix(p.Name, "user") {
			p.Want = scan.ErrLocked
		}
		out = append(out, p)
	}
	owner, user := Encrypted("owner-aes-128.pdf"), Encrypted("user-aes-128.pdf")
	packed, linear := Encrypted("owner-aes-256-r6.pdf"), Encrypted("owner-linearized.pdf")
	return append(out,
		Paper{"owner, wrong startxref.pdf", replace(owner, `startxref\n\d+`, "startxref\n77"), nil},
		Paper{"owner, leading bytes.pdf", slices.Concat([]byte("\r\n\r\n"), packed), nil},
		Paper{"owner, cut in its table.pdf", packed[:len(packed)-50], scan.ErrCutShort},
		Paper{"owner, linearized, cut in its table.pdf", linear[:len(linear)-50], nil},
		Paper{"user, wrong startxref.pdf", replace(user, `startxref\n\d+`, "startxref\n77"), scan.ErrLocked},
	)
}

func pictures() []Paper {
	page := scantest.Page("Giay to", 3).SubImage(image.Rect(100, 100, 400, 340))
	var buffer bytes.Buffer
	png.Encode(&buffer, page)
	j, p := scantest.JPEG(page, 1), buffer.Bytes()
	const afterHeader, end = 33, 12                // bytes of a PNG
	comment := []byte("\x00\x00\x00\x01tEXt-1234") // its checksum is wrong
	return []Paper{
		{"plain.jpg", j, nil},
		{"trailing junk.jpg", slices.Concat(j, []byte("video")), nil},
		{"no mark of its end.jpg", j[:len(j)-2], nil},
		{"progressive.jpg", JPEG(64, 64, 10, 0x22, 0x11, 0x11), nil},
		{"rare subsampling.jpg", JPEG(96, 96, 1, 0x31, 0x11, 0x11), nil},
		{"half.jpg", j[:len(j)*3/4], scan.ErrCutShort},
		{"first bytes.jpg", j[:20], scan.ErrCutShort},
		{"no pixels.jpg", slices.Concat(j[:len(j)/2], j[len(j)-2:]), scan.ErrUnreadable},
		{"too many scans.jpg", JPEG(64, 64, 33, 0x11), scan.ErrTooLarge},
		{"plain.png", p, nil},
		{"no last chunk.png", p[:len(p)-end], nil},
		{"damaged comment.png", slices.Concat(p[:afterHeader], comment, p[afterHeader:]), nil},
		{"half.png", p[:len(p)/2], scan.ErrCutShort},
		{"first bytes.png", p[:8], scan.ErrCutShort},
		{"zeros for its pixels.png", slices.Concat(p[:60], make([]byte, 40), p[100:]), scan.ErrUnreadable},
		{"too many pixels.png", pngOf(15_000, 15_000, nil), scan.ErrTooLarge},
	}
}
