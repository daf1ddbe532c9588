package signedqr

import (
	"errors"
	"image"
	"image/draw"
	"iter"
	"math"

	"github.com/makiuchi-d/gozxing"
	"github.com/makiuchi-d/gozxing/common"
	every "github.com/makiuchi-d/gozxing/multi/qrcode/detector"
	"github.com/makiuchi-d/gozxing/qrcode"
	"github.com/makiuchi-d/gozxing/qrcode/decoder"
	"github.com/makiuchi-d/gozxing/qrcode/detector"

	"motcua/directory/filetype"
	"motcua/node/base/i18n"
	"motcua/node/base/sorting"
	"motcua/node/document/pdf"
	"motcua/node/document/scan"
)

// The bounds of a file that is searched for a stamp.
const (
	MaxFile   = 16 << 20   // bytes
	maxPixels = 26_000_000 // a larger picture is halved, and no picture is begun after so many
	// maxWork bounds decoding and searching together, as the pixels that take as long to decode.
	maxWork  = 250_000_000
	maxPages = 2 // both sides of a sheet
)

// The reasons for which a file gives no stamp, beside those of a text.
var (
	ErrTooLarge   = errors.New("the file or its picture is too large")
	ErrUnreadable = errors.New("no QR code can be read in the picture")
)

// IsPicture tells whether bytes begin as a JPEG or PNG file does.
func IsPicture(b []byte) bool {
	return filetype.IsJPEG(b) || filetype.IsPNG(b)
}

// Examine checks what somebody has of a sheet: the text of its code, its PDF, a picture of it, or a scanner's PDF.
func (k Keys) Examine(b []byte) (Report, error) { return k.ExamineWith(nil, b) }

// ExamineWith is Examine with a meter, which may stop the work. The answer is then of no use.
func (k Keys) ExamineWith(m scan.Meter, b []byte) (Report, error) {
	budget := &scan.Budget{Pixels: maxWork, Meter: m}
	switch {
	case len(b) > MaxFile:
		return Report{}, ErrTooLarge
	case IsPicture(b):
		return k.checkPhoto(budget, b)
	case pdf.Is(b):
		if s, err := inPDF(budget, b); err == nil {
			return k.CheckPDF(s, b), nil
		}
		return k.checkPages(budget, b)
	}
	s, err := Parse(string(b))
	if err != nil {
		return Report{}, err
	}
	return k.Check(s), nil
}

// Why says an error of Examine to people; "" for any other error.
func Why(l i18n.Lang, err error) string {
	for reason, key := range map[error]string{
		ErrNone: "stamp.none", ErrDamaged: "stamp.damaged", ErrNewer: "stamp.newer", ErrTooLarge: "stamp.too_large",
		ErrUnreadable: "stamp.unreadable",
	} {
		if errors.Is(err, reason) {
			return l.T(key)
		}
	}
	return ""
}

// searchedPerDecoded is how many pixels are searched in the time that decoding one takes.
const searchedPerDecoded = 2

// inPicture finds the first stamp in a picture.
func inPicture(budget *scan.Budget, picture image.Image) (Code, error) {
	why := ErrUnreadable
	for text := range textsIn(budget, picture) {
		s, err := Parse(text)
		if !errors.Is(err, ErrNone) {
			return s, err
		}
		why = err
	}
	return Code{}, why
}

// TextIn returns the text of a QR code on the first page of a scan, "" if a short search finds none.
func TextIn(m scan.Meter, file []byte) string {
	budget := &scan.Budget{Pixels: maxWork / 4, Meter: m}
	document, err := budget.Open(file)
	if err != nil || document.Pages() == 0 {
		return ""
	}
	page, err := document.Pixels(0)
	if err != nil {
		return ""
	}

	for text := range textsIn(budget, page) {
		return text
	}
	return ""
}

// textsIn tries a picture at several sizes, for shrinking evens out a copier's grain; and in overlapping parts, for
// the text of a whole page misleads the reader.
func textsIn(budget *scan.Budget, picture image.Image) iter.Seq[string] {
	return func(yield func(string) bool) {
		whole := grey(picture)
		for area(whole) > maxPixels {
			whole = shrunk(whole, 2)
		}

		for _, by := range []int{2, 3, 1, 5, 8} {
			for _, part := range parts(shrunk(whole, by)) {
				if budget.Spend(0, int64(part.GetWidth()*part.GetHeight())/searchedPerDecoded) != nil {
					return
				}
				if text, ok := read(part); ok && !yield(text) {
					return
				}
			}
		}
	}
}

func grey(picture image.Image) *image.Gray {
	switch p := picture.(type) {
	case *image.Gray:
		return p
	case *image.YCbCr:
		return &image.Gray{Pix: p.Y, Stride: p.YStride, Rect: p.Rect}
	}
	g := image.NewGray(picture.Bounds())
	draw.Draw(g, g.Rect, image.White, image.Point{}, draw.Src)
	draw.Draw(g, g.Rect, picture, g.Rect.Min, draw.Over)
	return g
}

// shrunk has the mean of each square of by × by pixels.
func shrunk(g *image.Gray, by int) *image.Gray {
	if by == 1 {
		return g
	}
	out := image.NewGray(image.Rect(0, 0, g.Rect.Dx()/by, g.Rect.Dy()/by))
	for i := range out.Pix {
		corner, sum := i/out.Stride*by*g.Stride+i%out.Stride*by, 0
		for y := range by {
			for _, v := range g.Pix[corner+y*g.Stride:][:by] {
				sum += int(v)
			}
		}
		out.Pix[i] = uint8(sum / (by * by))
	}
	return out
}

// parts are the picture and nine overlapping quarters of it.
func parts(g *image.Gray) (out []gozxing.LuminanceSource) {
	w, h := g.Rect.Dx(), g.Rect.Dy()
	add := func(x, y, width, height int) {
		part, err := gozxing.NewPlanarYUVLuminanceSource(g.Pix, g.Stride, h, x, y, width, height, false)
		if err == nil && min(width, height) >= 60 { // a stamp has about as many modules
			out = append(out, part)
		}
	}
	add(0, 0, w, h)
	for i := range 9 {
		add(i%3*w/4, i/3*h/4, w/2, h/2)
	}
	return out
}

// maxCorners bounds the marks that the reader may take for corners of a code: it compares every three of them.
const maxCorners = 150

// read decodes the QR code of a picture. The library has no way to stop but a panic.
func read(part gozxing.LuminanceSource) (code string, ok bool) {
	defer func() {
		if recover() != nil {
			code, ok = "", false
		}
	}()
	var corners []*detector.FinderPattern
	count := gozxing.ResultPointCallback(func(p gozxing.ResultPoint) {
		if corner, ok := p.(*detector.FinderPattern); ok {
			corners = append(corners, corner)
		}
		if len(corners) > maxCorners {
			panic(ErrUnreadable)
		}
	})
	bitmap, err := gozxing.NewBinaryBitmap(gozxing.NewHybridBinarizer(part))
	if err != nil {
		return "", false
	}
	hints := map[gozxing.DecodeHintType]any{
		gozxing.DecodeHintType_TRY_HARDER: true, gozxing.DecodeHintType_NEED_RESULT_POINT_CALLBACK: count,
	}
	result, err := qrcode.NewQRCodeReader().Decode(bitmap, hints)
	if err == nil {
		return result.GetText(), true
	}
	dots, err := bitmap.GetBlackMatrix()
	if err != nil {
		return "", false
	}
	if code, ok := readFlat(dots, corners); ok || len(corners) < 3 {
		return code, ok
	}
	// The reader stops at the third corner, and one stamp in a hundred has a false one among its modules.
	corners = nil
	_, _ = every.NewMultiFinderPatternFinder(dots, count).FindMulti(hints) // only the corners are wanted
	return readFlat(dots, corners)
}

// readFlat reads a code that lies flat, between any three of the clearest corners. The library tries only one guess of
// corners and size, and on a worn copy that is often wrong.
func readFlat(dots *gozxing.BitMatrix, corners []*detector.FinderPattern) (string, bool) {
	sorting.SortStableFunc(corners, func(a, b *detector.FinderPattern) int { return b.GetCount() - a.GetCount() })
	corners = corners[:min(len(corners), 6)]
	for i, a := range corners {
		for j, b := range corners[:i] {
			for _, c := range corners[:j] {
				if code, ok := readBetween(dots, a, b, c); ok {
					return code, true
				}
			}
		}
	}
	return "", false
}

func readBetween(dots *gozxing.BitMatrix, a, b, c gozxing.ResultPoint) (string, bool) {
	below, top, right := gozxing.ResultPoint_OrderBestPatterns(a, b, c)
	if math.Abs(gozxing.ResultPoint_Distance(top, below)/gozxing.ResultPoint_Distance(top, right)-1) > 0.1 {
		return "", false
	}
	x, y := right.GetX()+below.GetX()-top.GetX(), right.GetY()+below.GetY()-top.GetY()
	for side := 45; side <= 77; side += 4 { // the sizes that stamps have, in modules
		near, far := 3.5, float64(side)-3.5 // the middles of the corners
		modules, err := common.NewDefaultGridSampler().SampleGrid(dots, side, side,
			near, near, far, near, far, far, near, far,
			top.GetX(), top.GetY(), right.GetX(), right.GetY(), x, y, below.GetX(), below.GetY())
		if err != nil {
			continue
		}
		if result, err := decoder.NewDecoder().Decode(modules, nil); err == nil {
			return result.GetText(), true
		}
	}
	return "", false
}
