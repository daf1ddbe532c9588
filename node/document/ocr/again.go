package ocr

import (
	"context"
	"image"
	"image/draw"
	"math"
	"slices"

	"motcua/node/document/ocr/extract"
)

// view is a way in which a line is drawn to be read again: its height in pixels, and how much it is widened.
type view struct{ height, widen float64 }

// readAgain has each doubted line read in several views, with italics set upright. Lines with digits are also read by
// the English model, which makes other mistakes.
func readAgain(ctx context.Context, e Engine, m *image.Gray, doubts []extract.Doubt) ([]extract.Reading, error) {
	views := []view{{44, 1}, {52, 1.15}, {36, 1.05}}
	out, err := readViews(ctx, e, m, doubts, views, lines)
	if err != nil {
		return nil, err
	}
	doubts = slices.DeleteFunc(slices.Clone(doubts), func(d extract.Doubt) bool { return !d.Digits })
	plain, err := readViews(ctx, e, m, doubts, views, plainLines)
	return append(out, plain...), err
}

// The sheet on which the views stand, in pixels.
const rowHeight, margin, maxWidth = 100, 20, 3000

// readViews sets all views of all lines below each other, and has them read in one run.
func readViews(
	ctx context.Context, e Engine, m *image.Gray, doubts []extract.Doubt, views []view, mode Mode,
) (out []extract.Reading, err error) {
	if len(doubts) == 0 {
		return nil, nil
	}
	var strips []*image.Gray
	width := 0
	for _, d := range doubts {
		slant := slantOf(m, d.Box)
		for _, v := range views {
			strip := v.of(m, d.Box, slant)
			strips, width = append(strips, strip), max(width, strip.Rect.Dx())
			out = append(out, extract.Reading{Of: d.Box, Plain: mode == plainLines})
		}
	}
	sheet := image.NewGray(image.Rect(0, 0, width+2*margin, len(strips)*rowHeight))
	draw.Draw(sheet, sheet.Rect, image.White, image.Point{}, draw.Src)
	for i, strip := range strips {
		draw.Draw(sheet, strip.Rect.Add(image.Pt(margin, i*rowHeight+margin)), strip, image.Point{}, draw.Src)
	}
	words, err := e.Recognise(ctx, sheet, mode)
	for _, w := range words {
		if row := (w.Box.Top + w.Box.Bottom) / 2 / rowHeight; row < len(out) {
			out[row].Words = append(out[row].Words, w)
		}
	}
	return out, err
}

func (v view) of(m *image.Gray, b extract.Box, slant float64) *image.Gray {
	pad := float64(b.Height()) / 10
	left, top := float64(b.Left)-3*pad, float64(b.Top)-pad
	width, height := float64(b.Width())+6*pad, float64(max(b.Height(), 1))+2*pad
	down := height / v.height
	across := max(down/v.widen, width/maxWidth)
	return redraw(m, int(width/across), int(v.height), func(x, y float64) (float64, float64) {
		return left + x*across - slant*(y*down-height/2), top + y*down
	})
}

// slantOf is how far the letters in a box lean to the right: the slope at which their strokes fill the fewest columns.
func slantOf(m *image.Gray, b extract.Box) (best float64) {
	most, columns := 0, make([]int, b.Width()+2*b.Height()+2)
	for slant := -.12; slant < .45; slant += .03 {
		clear(columns)
		for y := b.Top; y < b.Bottom; y++ {
			for x := b.Left; x < b.Right; x++ {
				at, part := math.Modf(float64(x-b.Left+b.Height()) + slant*float64(y-b.Top))
				ink := float64(0xff - m.GrayAt(x, y).Y)
				columns[int(at)] += int(ink * (1 - part))
				columns[int(at)+1] += int(ink * part)
			}
		}
		sharpness := 0
		for _, n := range columns {
			sharpness += n * n
		}
		if sharpness > most {
			best, most = slant, sharpness
		}
	}
	return best
}
