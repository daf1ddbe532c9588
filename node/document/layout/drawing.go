package layout

import (
	"encoding/base64"
	"math"
)

// Drawing is a page of a [Document] for the screen: all that its PDF has, at the same places.
type Drawing struct {
	Width, Height float32
	Shapes        []Shape
}

// Shape is a text on its baseline, a picture, or else a black box. H is the size of a text.
type Shape struct {
	X, Y, W, H   float32
	Text         string
	Bold, Italic bool
	Picture      *Picture
}

// Base64 is the file as a data URL has it.
func (p *Picture) Base64() string { return base64.StdEncoding.EncodeToString(p.File) }

// Drawings are the pages of the document. It fails where [Document.PDF] does.
func (d Document) Drawings() (out []Drawing, err error) {
	pages, err := d.finished()
	for _, page := range pages {
		drawing := Drawing{Width: tenths(page.section.Width), Height: tenths(page.section.Height)}
		for _, m := range page.marks {
			if m.text != "" {
				m.w, m.h = m.widthOf(m.text), m.size
			}
			drawing.Shapes = append(drawing.Shapes, Shape{
				tenths(m.x), tenths(m.y), tenths(m.w), tenths(m.h), m.text, m.face == bold, m.face == italic, m.picture,
			})
		}
		out = append(out, drawing)
	}
	return out, err
}

func tenths(v float64) float32 { return float32(math.Round(v*10) / 10) }
