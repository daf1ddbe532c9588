// Package ocrtest provides a fake recogniser, which knows what stands on the pages that it has made.
package ocrtest

import (
	"context"
	"image"
	"strings"
	"unicode/utf8"

	"motcua/node/document/ocr"
	"motcua/node/document/ocr/extract"
	"motcua/node/testkit/scantest"
)

// Typeset places words as they would stand on A4, a letter of the text to 18 pixels. All are read well, also again.
func Typeset(text string) extract.Page {
	const letter, leading = 18, 56
	p := extract.Page{Width: 1654, Height: 2339}
	for row, line := range strings.Split(text, "\n") {
		left := 100
		for word := range strings.SplitSeq(line, " ") {
			right := left + letter*utf8.RuneCountInString(word)
			if box := (extract.Box{Left: left, Top: 100 + row*leading, Right: right, Bottom: 130 + row*leading}); word != "" {
				p.Words = append(p.Words, extract.Word{Text: word, Box: box, Confidence: 95})
			}
			left = right + letter
		}
	}
	for _, d := range extract.Doubts(p) {
		r := extract.Reading{Of: d.Box}
		for _, w := range p.Words {
			if w.Box.Top == d.Box.Top && w.Box.Left >= d.Box.Left && w.Box.Right <= d.Box.Right {
				r.Words = append(r.Words, w)
			}
		}
		p.Again = append(p.Again, r, r, r)
		if r.Plain = true; d.Digits {
			p.Again = append(p.Again, r, r, r)
		}
	}
	return p
}

// Recogniser tells its pages apart by their widths. The zero value is ready. It is not safe for concurrent use.
type Recogniser struct {
	Err   error // of every reading, if set
	Reads int

	texts []string
}

const firstWidth = 1000

// Scan returns the JPEG of a page on which the recogniser will read a text.
func (r *Recogniser) Scan(text string) []byte {
	size := image.Rect(0, 0, firstWidth+len(r.texts), 1400)
	r.texts = append(r.texts, text)
	return scantest.JPEG(scantest.Page("Giay to", 20).SubImage(size), 1)
}

// Read reads nothing on a picture that [Recogniser.Scan] has not made. A piece is the value of its fact.
func (r *Recogniser) Read(_ context.Context, m *image.Gray) (out ocr.Result, err error) {
	r.Reads++
	if i := m.Rect.Dx() - firstWidth; r.Err == nil && i >= 0 && i < len(r.texts) {
		out.Page = Typeset(r.texts[i])
		out.Summary = extract.Read(out.Page)
		for _, f := range out.Summary.Facts {
			out.Pieces = append(out.Pieces, []byte(f.Value))
		}
	}
	return out, r.Err
}

// Two made-up papers.
const (
	Decision = `ỦY BAN NHÂN DÂN            CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM
XÃ DIÊN KHÁNH                 Độc lập - Tự do - Hạnh phúc
Số: 412/QĐ-UBND            Diên Khánh, ngày 09 tháng 3 năm 2026
                        QUYẾT ĐỊNH
Căn cứ Quyết định số 15/QĐ-UBND ngày 02 tháng 01 năm 2016;
Trợ cấp hằng tháng cho bà Lưu Thị Phượng, sinh năm 1940,
số căn cước 056140001234, cư trú tại thôn Phú Lộc.`

	Birth = `          CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM
Số: 87/2026
                  GIẤY KHAI SINH
Họ, chữ đệm, tên: TRẦN BẢO ÂN
Số định danh cá nhân: 056326000111
Họ, chữ đệm, tên người mẹ: LÊ THỊ HẰNG
Nơi đăng ký khai sinh: Ủy ban nhân dân xã Vạn Ninh
Ngày, tháng, năm đăng ký: 05/11/2026`
)
