package halfjpeg

import (
	"bytes"
	"encoding/binary"
	"image"
	"slices"
)

// Markers (table B.1).
const (
	baselineFrame   = 0xc0
	extendedFrame   = 0xc1
	huffmanTables   = 0xc4
	firstRestart    = 0xd0
	endOfImage      = 0xd9
	startOfScan     = 0xda
	quantTables     = 0xdb
	restartInterval = 0xdd
	jfifSegment     = 0xe0
	adobeSegment    = 0xee
)

// frame is what the segments before the scan say (annex B.2).
type frame struct {
	w, h       int
	components []component
	interval   int // units between two restart markers, 0 for no markers
	quant      [4]*weights
	codes      [2][2]*huffman // DC and AC, by their number
}

type component struct {
	id, table    byte
	across, down int // its blocks in a unit
	weights      *weights
	dc, ac       *huffman

	samples []byte
	stride  int
	last    int // the DC coefficient of the block before
}

// maxHead bounds the bytes before the scan, for a table takes much longer than its bytes. Encoders write about 600.
const maxHead = 8 << 10

// read returns the data of the scan, nil for a file that is declined.
func (f *frame) read(file []byte) []byte {
	b, ok := bytes.CutPrefix(file, []byte("\xff\xd8"))
	for ok && len(b) >= 4 && b[0] == 0xff {
		marker, end := b[1], 2+int(binary.BigEndian.Uint16(b[2:]))
		if end < 4 || end > len(b) || len(file)-len(b)+end > maxHead || !f.segment(marker, b[4:end]) {
			return nil
		}
		if b = b[end:]; marker == startOfScan {
			return b
		}
	}
	return nil
}

func (f *frame) segment(marker byte, b []byte) bool {
	switch marker {
	case baselineFrame, extendedFrame:
		return f.components == nil && f.readHeader(b)
	case quantTables:
		return f.readQuant(b)
	case huffmanTables:
		return f.readCodes(b)
	case restartInterval:
		if len(b) == 2 {
			f.interval = int(binary.BigEndian.Uint16(b))
		}
		return len(b) == 2
	case startOfScan:
		return f.components != nil && f.readScan(b)
	case adobeSegment:
		const transform, yCbCr = 11, 1
		return len(b) > transform && b[transform] == yCbCr
	}
	return marker == jfifSegment
}

func (f *frame) readHeader(b []byte) bool {
	if len(b) < 6 || b[0] != 8 || b[5] != 1 && b[5] != 3 || len(b) != 6+3*int(b[5]) {
		return false
	}
	f.h, f.w = int(binary.BigEndian.Uint16(b[1:])), int(binary.BigEndian.Uint16(b[3:]))
	for c := range slices.Chunk(b[6:], 3) {
		across, down, most := int(c[1]>>4), int(c[1]&15), 1
		if f.components == nil {
			most = 2
		}
		twice := slices.ContainsFunc(f.components, func(other component) bool { return other.id == c[0] })
		if min(across, down) < 1 || max(across, down) > most || int(c[2]) >= len(f.quant) || twice {
			return false
		}
		if b[5] == 1 { // a scan of one component has one block in a unit (A.2.2)
			across, down = 1, 1
		}
		f.components = append(f.components, component{id: c[0], table: c[2], across: across, down: down})
	}
	return min(f.w, f.h) >= 2 && f.components[0].id != 'R' // that names red, green and blue
}

func (f *frame) readQuant(b []byte) bool {
	for ; len(b) > blockSize && int(b[0]) < len(f.quant); b = b[1+blockSize:] {
		f.quant[b[0]] = weigh(b[1:])
	}
	return len(b) == 0
}

func (f *frame) readCodes(b []byte) bool {
	for len(b) > maxCode {
		class, number, counts, n := b[0]>>4, b[0]&15, b[1:][:maxCode], 0
		for _, count := range counts {
			n += int(count)
		}
		if b = b[1+maxCode:]; class > 1 || number > 1 || n == 0 || n > min(len(b), 256) {
			return false
		}
		if f.codes[class][number], b = newHuffman(counts, b[:n]), b[n:]; f.codes[class][number] == nil {
			return false
		}
	}
	return len(b) == 0
}

func (f *frame) readScan(b []byte) bool {
	if len(b) != 4+2*len(f.components) || int(b[0]) != len(f.components) {
		return false
	}
	for i := range f.components {
		c, id, dc, ac := &f.components[i], b[1+2*i], b[2+2*i]>>4, b[2+2*i]&15
		if id != c.id || dc > 1 || ac > 1 {
			return false
		}
		c.weights, c.dc, c.ac = f.quant[c.table], f.codes[0][dc], f.codes[1][ac]
		if c.weights == nil || c.dc == nil || c.ac == nil {
			return false
		}
	}
	return true
}

// ratios are by the blocks of brightness in a unit, across and down.
var ratios = map[[2]int]image.YCbCrSubsampleRatio{
	{1, 1}: image.YCbCrSubsampleRatio444, {2, 1}: image.YCbCrSubsampleRatio422,
	{1, 2}: image.YCbCrSubsampleRatio440, {2, 2}: image.YCbCrSubsampleRatio420,
}

// picture gives each component its samples, with room for whole units.
func (f *frame) picture(columns, rows int) image.Image {
	for i := range f.components {
		c := &f.components[i]
		c.stride = columns * c.across * side
		c.samples = make([]byte, c.stride*rows*c.down*side)
	}
	y, bounds := f.components[0], image.Rect(0, 0, f.w/2, f.h/2)
	if len(f.components) == 1 {
		return &image.Gray{Pix: y.samples, Stride: y.stride, Rect: bounds}
	}
	return &image.YCbCr{
		Y: y.samples, Cb: f.components[1].samples, Cr: f.components[2].samples, Rect: bounds,
		YStride: y.stride, CStride: f.components[1].stride, SubsampleRatio: ratios[[2]int{y.across, y.down}],
	}
}
