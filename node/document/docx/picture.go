package docx

import (
	"bytes"
	"errors"
	"image"
	"image/color"
	_ "image/gif" // emblems from the web
	"image/jpeg"
	"image/png"
	"io"
	"io/fs"

	"golang.org/x/image/draw"

	"motcua/node/document/layout"
	"motcua/node/document/scan"
)

// The bounds of all pictures of one document together.
const (
	maxPixels       = 12_000_000
	maxPictureBytes = 20 << 20
)

// dotsPerPoint is the finest that a picture is printed: 288 dpi.
const dotsPerPoint = 4

// pictureUse is how a figure shows a picture of the file.
type pictureUse struct {
	wanted bool
	id     string
	crop   [4]float64 // the shares that are cut off: left, top, right, bottom
	pale   bool       // a watermark
}

// pictures reads the pictures of a file. Each is encoded anew, so that only its pixels reach a PDF or a browser.
type pictures struct {
	archive       fs.FS
	pixels, bytes int64 // read so far
}

// read prepares a part of the file for a place of a size in points.
func (ps *pictures) read(part string, use pictureUse, width, height float64) (*layout.Picture, error) {
	src, format, err := ps.decode(part)
	if err != nil {
		return nil, err
	}
	from := src.Bounds()
	w, h := float64(from.Dx()), float64(from.Dy())
	from.Min = from.Min.Add(image.Pt(int(w*use.crop[0]), int(h*use.crop[1])))
	if from.Max = from.Max.Sub(image.Pt(int(w*use.crop[2]), int(h*use.crop[3]))); from.Empty() {
		return nil, ErrPicture
	}
	to := image.Rect(0, 0, min(from.Dx(), int(width*dotsPerPoint)+1), min(from.Dy(), int(height*dotsPerPoint)+1))
	dst, scaler := image.NewRGBA(to), draw.Scaler(draw.BiLinear)
	if to.Dx()*from.Dy() > 1<<20 { // the exact scaler takes 32 bytes for each
		scaler = draw.ApproxBiLinear
	}
	if scaler.Scale(dst, to, src, from, draw.Src, nil); use.pale {
		draw.Draw(dst, to, image.NewUniform(color.NRGBA{R: 255, G: 255, B: 255, A: 200}), image.Point{}, draw.Over)
	}
	var out bytes.Buffer
	if format == "jpeg" {
		err = jpeg.Encode(&out, dst, &jpeg.Options{Quality: 90})
	} else {
		format, err = "png", png.Encode(&out, dst)
	}
	return &layout.Picture{Format: format, File: out.Bytes()}, err
}

func (ps *pictures) decode(part string) (_ image.Image, format string, _ error) {
	r, err := ps.archive.Open(part)
	if err != nil { // the picture is only linked
		return nil, "", ErrPicture
	}
	defer r.Close()
	b, err := io.ReadAll(io.LimitReader(r, maxPictureBytes-ps.bytes+1))
	if err != nil {
		return nil, "", ErrMalformed
	}
	size, format, err := image.DecodeConfig(bytes.NewReader(b))
	if err != nil || format != "jpeg" && format != "png" && format != "gif" {
		return nil, "", ErrPicture
	}
	ps.bytes, ps.pixels = ps.bytes+int64(len(b)), ps.pixels+int64(size.Width)*int64(size.Height)
	_, err = scan.Open(b) // it bounds the scans of a JPEG
	if ps.bytes > maxPictureBytes || ps.pixels > maxPixels || errors.Is(err, scan.ErrTooLarge) {
		return nil, "", ErrTooLarge
	}
	src, _, err := image.Decode(bytes.NewReader(b))
	if err != nil {
		return nil, "", ErrPicture
	}
	return src, format, nil
}
