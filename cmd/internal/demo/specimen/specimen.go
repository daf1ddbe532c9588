// Package specimen draws sample scans: made-up papers that look like those of an office, and say in both languages
// that they are samples. The same paper gives the same bytes. None follows the layout of an official certificate.
package specimen

import (
	"bytes"
	"image"
	"image/color"
	"image/png"
	"slices"
	"strings"
)

// Paper is what a scan shows.
type Paper struct {
	Tint Tint
	// Issuer and Number stand at the top left. Both may be empty.
	Issuer, Number string
	Title          string
	Fields         []Field
	// Sketch adds the plan of a plot with a house.
	Sketch bool
	// Dated is the line of place and date, and Signer the role of who signs. A paper with an Issuer is sealed.
	Dated, Signer string
}

// Field is one line of a paper. A long value goes on in the next lines.
type Field struct{ Label, Value string }

// Tint is the colour of a sheet and its frame.
type Tint uint8

// The tints.
const (
	White Tint = iota // has no frame
	Green
	Rose
	Cream
)

// tints are the colours of the sheet and of its ornaments.
var tints = [...][2]color.RGBA{
	White: {{250, 250, 247, 255}, {150, 156, 166, 255}},
	Green: {{241, 248, 240, 255}, {84, 150, 116, 255}},
	Rose:  {{253, 243, 241, 255}, {200, 104, 104, 255}},
	Cream: {{253, 249, 235, 255}, {186, 146, 72, 255}},
}

// An A4 page at 100 dots an inch.
const (
	width, height = 827, 1169
	margin        = 92
)

// Scanner draws papers. It is not safe for concurrent use.
type Scanner struct {
	text, bold, italic, small, title *face
	seal, hand                       *image.Alpha
	blank                            *image.Paletted // with the watermark and the notice
	framed                           *image.Paletted
	page                             page
	encoder                          png.Encoder
}

// NewScanner prepares the fonts and the empty sheets.
func NewScanner() (*Scanner, error) {
	s := &Scanner{encoder: png.Encoder{CompressionLevel: png.BestSpeed, BufferPool: new(oneBuffer)}}
	watermark, err := s.loadFaces()
	if err != nil {
		return nil, err
	}
	if err := s.loadStamps(); err != nil {
		return nil, err
	}
	p := page{image.NewPaletted(image.Rect(0, 0, width, height), nil)}
	p.watermark(watermark, "BẢN MẪU")
	p.centred(s.small, red, width/2, height-104, "Giấy tờ hư cấu, chỉ để dùng thử, không có giá trị pháp lý.")
	p.centred(s.small, red, width/2, height-82, "SAMPLE. A made-up paper for a demonstration, with no legal force.")
	s.blank = p.clone()
	p.frame()
	s.framed, s.page = p.clone(), p
	return s, nil
}

// PNG draws a paper.
func (s *Scanner) PNG(paper Paper) ([]byte, error) {
	p, sheet := s.page, s.framed
	if paper.Tint == White {
		sheet = s.blank
	}
	copy(p.Pix, sheet.Pix)
	p.Palette = palette(paper.Tint)
	y := s.drawHead(paper)
	for _, f := range paper.Fields {
		y = s.drawField(f, y)
	}
	if paper.Sketch {
		y = s.drawSketch(y)
	}
	s.drawSignature(paper, y+24)
	var out bytes.Buffer
	err := s.encoder.Encode(&out, p.Paletted)
	return out.Bytes(), err
}

// drawHead returns the baseline of the first field.
func (s *Scanner) drawHead(paper Paper) (y int) {
	p, nation := s.page, width/2
	if paper.Issuer != "" {
		nation, y = 552, 112
		for _, line := range s.small.wrap(strings.ToUpper(paper.Issuer), 236) {
			p.centred(s.small, black, 200, y, line)
			y += 22
		}
		p.line(black, 160, y-12, 240, y-12)
		p.centred(s.small, black, 200, y+10, paper.Number)
	}
	p.centred(s.bold, black, nation, 112, "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM")
	p.centred(s.bold, black, nation, 136, "Độc lập - Tự do - Hạnh phúc")
	p.line(black, nation-108, 145, nation+108, 145)
	ink := red
	if y = 256; paper.Tint == White {
		ink = black
	}
	for _, line := range s.title.wrap(strings.ToUpper(paper.Title), width-2*margin) {
		p.centred(s.title, ink, width/2, y, line)
		y += 40
	}
	return y + 30
}

// drawField writes the value in blue, on a dotted line.
func (s *Scanner) drawField(f Field, y int) int {
	const leading = 37
	x := s.page.write(s.text, black, margin, y, f.Label+": ")
	for _, line := range s.text.wrap(f.Value, width-margin-x-6) {
		for dot := x; dot < width-margin; dot += 5 {
			s.page.plot(black, dot, y+5, 150)
		}
		s.page.write(s.text, blue, x+6, y, line)
		y += leading
	}
	return y
}

// drawSketch draws a plot at a street, with a house on it.
func (s *Scanner) drawSketch(y int) int {
	p, x := s.page, 230
	p.polygon(black, x, y, x+372, y+8, x+366, y+150, x-4, y+150)
	p.polygon(black, x+96, y+30, x+300, y+30, x+300, y+132, x+96, y+132)
	p.line(black, x+176, y+30, x+176, y+132)
	p.line(black, x+176, y+84, x+300, y+84)
	for _, street := range []int{y + 158, y + 192} {
		p.line(black, x-70, street, x+430, street)
	}
	p.centred(s.small, black, x+136, y+86, "Nhà ở")
	p.centred(s.small, black, x+46, y+86, "Sân")
	p.centred(s.italic, black, x+180, y+182, "Đường")
	return y + 216
}

func (s *Scanner) drawSignature(paper Paper, y int) {
	const x = 556
	s.page.centred(s.italic, black, x, y, paper.Dated)
	s.page.centred(s.bold, black, x, y+28, strings.ToUpper(paper.Signer))
	if paper.Issuer != "" {
		s.page.stamp(red, s.seal, x-146, y+36)
	}
	s.page.stamp(blue, s.hand, x-60, y+56)
}

// oneBuffer lets the encoder use its compressor again, which is dear to make.
type oneBuffer struct{ kept *png.EncoderBuffer }

func (b *oneBuffer) Get() *png.EncoderBuffer  { return b.kept }
func (b *oneBuffer) Put(e *png.EncoderBuffer) { b.kept = e }

func (p page) clone() *image.Paletted {
	c := *p.Paletted
	c.Pix = slices.Clone(c.Pix)
	return &c
}
