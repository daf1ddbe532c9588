package papertest

import (
	"archive/zip"
	"bytes"
	"compress/zlib"
	"encoding/binary"
	"fmt"
	"hash/crc32"
	"slices"
	"strings"
)

// These files are small, and take much to read. None of them is ever whole in memory while it is made.

func deflated(part []byte, times int) []byte {
	var b bytes.Buffer
	w, _ := zlib.NewWriterLevel(&b, zlib.BestSpeed)
	for range times {
		w.Write(part)
	}
	w.Close()
	return b.Bytes()
}

// PNG is a transparent picture of four bytes a pixel.
func PNG(w, h int) []byte { return pngOf(w, h, deflated(make([]byte, 1+4*w), h)) }

func pngOf(w, h int, pixels []byte) []byte {
	be := binary.BigEndian
	header := append(be.AppendUint32(be.AppendUint32(nil, uint32(w)), uint32(h)), 8, 6, 0, 0, 0)
	out := []byte("\x89PNG\r\n\x1a\n")
	for _, chunk := range []string{"IHDR" + string(header), "IDAT" + string(pixels), "IEND"} {
		out = append(be.AppendUint32(out, uint32(len(chunk)-4)), chunk...)
		out = be.AppendUint32(out, crc32.ChecksumIEEE([]byte(chunk)))
	}
	return out
}

// JPEG is a grey picture with a component for each sampling factor. With more than one scan it is progressive.
func JPEG(w, h, scans int, sampling ...byte) []byte {
	out := []byte{0xff, 0xd8}
	segment := func(marker byte, data ...byte) {
		out = append(binary.BigEndian.AppendUint16(append(out, 0xff, marker), uint16(len(data)+2)), data...)
	}
	frame := []byte{8, byte(h >> 8), byte(h), byte(w >> 8), byte(w), byte(len(sampling))}
	all := []byte{byte(len(sampling))}
	for i, factor := range sampling {
		frame, all = append(frame, byte(i+1), factor, 0), append(all, byte(i+1), 0)
	}
	kind, last := byte(0xc0), byte(63)
	if scans > 1 {
		kind, last = 0xc2, 0
	}
	segment(0xdb, append([]byte{0}, bytes.Repeat([]byte{1}, 64)...)...)
	segment(kind, frame...)
	for _, table := range []byte{0x00, 0x10} { // each has one code, a 0 bit, which says that nothing changes
		segment(0xc4, append([]byte{table, 1}, make([]byte, 16)...)...)
	}
	bits := make([]byte, (w/8+4)*(h/8+4)/8) // one for each block of a component
	segment(0xda, append(all, 0, last, 0)...)
	out = append(out, bytes.Repeat(bits, 2*len(sampling))...)
	for range scans - 1 {
		segment(0xda, 1, 1, 0, 1, 63, 0)
		out = append(out, bits...)
	}
	return append(out, 0xff, 0xd9)
}

// TIFF has black pages in RGB. Each is one strip, which unpacks to so many rows.
func TIFF(w, h, rows, pages int) []byte {
	le, strip := binary.LittleEndian, deflated(make([]byte, 3*w), rows)
	const bitsAt, stripAt = 8, 14
	out := le.AppendUint32([]byte("II*\x00"), uint32(stripAt+len(strip)))
	out = slices.Concat(out, []byte{8, 0, 8, 0, 8, 0}, strip)
	entries := [][4]int{ // tag, type, count, value
		{256, 4, 1, w}, {257, 4, 1, h}, {258, 3, 3, bitsAt}, {259, 3, 1, 8}, {262, 3, 1, 2}, {273, 4, 1, stripAt},
		{277, 3, 1, 3}, {279, 4, 1, len(strip)},
	}
	for left := pages - 1; left >= 0; left-- {
		out = le.AppendUint16(out, uint16(len(entries)))
		for _, e := range entries {
			out = le.AppendUint16(le.AppendUint16(out, uint16(e[0])), uint16(e[1]))
			out = le.AppendUint32(le.AppendUint32(out, uint32(e[2])), uint32(e[3]))
		}
		out = le.AppendUint32(out, uint32(min(left, 1)*(len(out)+4)))
	}
	return out
}

// SwollenPDF has object streams that unpack to 30 MB each. It looks signed and encrypted, so every reader parses it.
func SwollenPDF(streams int) []byte {
	packed := deflated(bytes.Repeat([]byte(" "), 1<<20), 30)
	out := []byte("%PDF-1.7\n% /ByteRange /Encrypt\n1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj\n" +
		"2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj\n3 0 obj<</Type/Page/Parent 2 0 R>>endobj\n")
	for i := range streams {
		out = fmt.Appendf(out, "%d 0 obj<</Type/ObjStm/N 0/Filter/FlateDecode/Length %d>>stream\n%s\nendstream\n",
			i+4, len(packed), packed)
	}
	return append(out, "trailer<</Root 1 0 R>>\n%%EOF\n"...)
}

// DOCX is a document whose body is some XML so many times. It has so many empty entries more.
func DOCX(xml string, times, entries int) []byte {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	w, _ := z.Create("_rels/.rels")
	fmt.Fprint(w, `<Relationships><Relationship Type="x/officeDocument" Target="word/document.xml"/></Relationships>`)
	w, _ = z.Create("word/document.xml")
	fmt.Fprint(w, "<document><body>", strings.Repeat(xml, times), "</body></document>")
	for i := range entries {
		z.CreateHeader(&zip.FileHeader{Name: fmt.Sprint(i)})
	}
	z.Close()
	return b.Bytes()
}
