//go:build e2e

package layout

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	"image/jpeg"
	"image/png"
	"slices"
	"testing"

	"motcua/node/testkit/printtest"
)

// cornered is a picture whose top left quarter is black.
func cornered(m draw.Image, ground color.Color, format string) *Picture {
	draw.Draw(m, m.Bounds(), image.NewUniform(ground), image.Point{}, draw.Src)
	draw.Draw(m, image.Rectangle{Max: m.Bounds().Max.Div(2)}, image.Black, image.Point{}, draw.Src)
	var file bytes.Buffer
	if format == "jpeg" {
		jpeg.Encode(&file, m, nil)
	} else {
		(&png.Encoder{CompressionLevel: png.NoCompression}).Encode(&file, m) // so it has several chunks
	}
	return &Picture{format, file.Bytes()}
}

func TestEveryKindOfPictureIsPrintedUpright(t *testing.T) {
	r := image.Rect(0, 0, 301, 200)
	for name, p := range map[string]*Picture{
		"JPEG":      cornered(image.NewRGBA(r), color.White, "jpeg"),
		"grey JPEG": cornered(image.NewGray(r), color.White, "jpeg"),
		"PNG":       cornered(image.NewRGBA(r), color.White, "png"),
		"grey PNG":  cornered(image.NewGray(r), color.White, "png"),
		"clear PNG": cornered(image.NewNRGBA(r), color.NRGBA{A: 1}, "png"),
		"palette":   cornered(image.NewPaletted(r, color.Palette{color.Black, color.Transparent}), color.Transparent, "png"),
	} {
		w := newWriter()
		for range 2 {
			copied := &Picture{p.Format, slices.Clone(p.File)}
			if err := w.addPage(72, 144, []mark{{w: 72, h: 72, picture: copied}}); err != nil {
				t.Fatal(name, err)
			}
		}
		page := printtest.Picture(t, w.bytes(), true)
		want := map[image.Point]bool{{140, 140}: true, {160, 140}: false, {5, 160}: false, {75, 375}: false}
		for at, black := range want {
			if grey := page.GrayAt(at.X, at.Y).Y; black && grey > 10 || !black && grey < 245 {
				t.Errorf("%s: %d at %v", name, grey, at)
			}
		}
		if len(w.images) != 1 {
			t.Errorf("%s: two pages have %d copies of it", name, len(w.images))
		}
	}
}
