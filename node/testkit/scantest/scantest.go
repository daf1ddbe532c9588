// Package scantest makes test images of scanned pages.
package scantest

import (
	"bytes"
	"image"
	"image/draw"
	"image/jpeg"
	"slices"
	"strings"

	"golang.org/x/image/font"
	"golang.org/x/image/font/basicfont"
	"golang.org/x/image/math/fixed"

	"motcua/node/document/pdf"
	"motcua/node/document/scan"
)

// Page is a sheet of A5 at 200 dpi with so many lines of words.
func Page(words string, lines int) *image.Gray {
	const w, h, dot = 1170, 1650, 3
	small, out := image.NewGray(image.Rect(0, 0, w/dot, h/dot)), image.NewGray(image.Rect(0, 0, w, h))
	draw.Draw(small, small.Rect, image.White, image.Point{}, draw.Src)
	for i := range lines {
		d := font.Drawer{Dst: small, Src: image.Black, Face: basicfont.Face7x13, Dot: fixed.P(50, 60+20*i)}
		d.DrawString(words)
	}
	for i := range out.Pix {
		out.Pix[i] = small.Pix[i/w/dot*small.Stride+i%w/dot]
	}
	return out
}

// Blur smears a page by about so many pixels across and down, in place.
func Blur(m *image.Gray, across, down int) *image.Gray {
	for _, pass := range [][2]int{{1, across}, {m.Stride, down}, {1, across}, {m.Stride, down}} {
		step, n := pass[0], pass[1]
		for i := step; i < len(m.Pix); i++ {
			m.Pix[i] = byte((int(m.Pix[i]) + n*int(m.Pix[i-step]) + n/2) / (n + 1))
		}
	}
	return m
}

// JPEG packs a picture as a camera does, with an Exif orientation from 1 to 8 and the word "place" beside it.
func JPEG(m image.Image, orientation byte) []byte {
	var b bytes.Buffer
	jpeg.Encode(&b, m, &jpeg.Options{Quality: 90})
	exif := "Exif\x00\x00MM\x00*\x00\x00\x00\x08\x00\x01\x01\x12\x00\x03\x00\x00\x00\x01\x00" +
		string(rune(orientation)) + strings.Repeat("\x00", 6) + "place"
	return slices.Concat([]byte{0xff, 0xd8, 0xff, 0xe1, 0, byte(len(exif) + 2)}, []byte(exif), b.Bytes()[2:])
}

// Written is a good page as a JPEG, and a blank one for no words.
func Written(words string) []byte { return JPEG(Page(words, 20), 1) }

// PDF binds the first pages of files, as a scanner does. It panics where one cannot be read.
func PDF(files ...[]byte) []byte {
	b := pdf.NewBinder()
	for _, f := range files {
		d, err := scan.Open(f)
		if err == nil {
			err = d.Bind(b, 0, 0)
		}
		if err != nil {
			panic(err)
		}
	}
	return b.Bytes()
}

// Typed is a PDF of one page with text, as a word processor makes it.
func Typed(words string) []byte {
	b := pdf.NewBinder()
	face := pdf.Dict{"Type": pdf.Name("Font"), "Subtype": pdf.Name("Type1"), "BaseFont": pdf.Name("Helvetica")}
	b.AddPage(pdf.Dict{
		"MediaBox": pdf.Rect{W: 595, H: 842}, "Resources": pdf.Dict{"Font": pdf.Dict{"F": b.Add(face)}},
		"Contents": b.Add(pdf.Stream{Raw: []byte("BT /F 24 Tf 72 720 Td (" + words + ") Tj ET")}),
	})
	return b.Bytes()
}
