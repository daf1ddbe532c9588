package scan

import (
	"bytes"
	"encoding/binary"
	"errors"
	"image"
	"image/color"
	"image/jpeg"
	"image/png"
	"slices"

	"motcua/node/document/scan/internal/halfjpeg"
)

// Markers of JPEG (ITU-T T.81, table B.1).
const (
	baselineFrame    = 0xc0
	progressiveFrame = 0xc2
	endOfImage       = 0xd9
	startOfScan      = 0xda
	jfifSegment      = 0xe0
	exifSegment      = 0xe1
	adobeSegment     = 0xee
)

// maxPasses bounds the scans of a progressive JPEG: each of them walks all pixels. Encoders write about ten.
const maxPasses = 32

func readJPEG(b []byte) (p picture, err error) {
	var frame []byte
	var progressive, late bool // late: a segment behind the frame may change the colours
	components := 0            // in the scans so far
	bare, ended := stripJPEG(b, func(marker byte, data []byte) {
		late = late || frame != nil && (marker == jfifSegment || marker == adobeSegment)
		switch exif, isExif := bytes.CutPrefix(data, []byte("Exif\x00\x00")); {
		case marker == startOfScan && len(data) > 0:
			p.scans, components = p.scans+1, components+int(data[0])
		case marker >= baselineFrame && marker <= progressiveFrame && frame == nil:
			frame, progressive = data, marker == progressiveFrame
		case marker == jfifSegment && len(data) >= 12 && string(data[:4]) == "JFIF":
			x, y := binary.BigEndian.Uint16(data[8:]), binary.BigEndian.Uint16(data[10:])
			p.setDensity(float64(x), float64(y), map[byte]float64{1: 1, 2: 2.54}[data[7]])
		case marker == exifSegment && isExif:
			p.pose = exifPose(exif)
		}
	})
	switch {
	case !ended && (progressive || len(frame) < frameHead || components < int(frame[5])): // scans may be missing
		return p, ErrCutShort
	case len(frame) < frameHead || frame[0] != 8:
		return p, ErrUnreadable
	case p.scans > maxPasses:
		return p, ErrTooLarge
	}
	p.h, p.w = int(binary.BigEndian.Uint16(frame[1:])), int(binary.BigEndian.Uint16(frame[3:]))
	if err := p.setJPEG(bare, frame); err != nil {
		return p, err
	}
	if late {
		p.cost = max(p.cost, 8)
	}
	if progressive {
		p.cost += 4 * samplesPerPixel(frame) // all its coefficients are kept
	}
	if p.endless = !ended; p.endless { // only decoding shows whether its pixels are all there
		p.jpeg = nil
	}
	return p, nil
}

// frameHead is the bytes of a frame before its components: precision, height, width, and their number.
const frameHead = 6

// setJPEG notes how a JPEG is decoded, and what that takes.
func (p *picture) setJPEG(bare, frame []byte) error {
	c, err := jpeg.DecodeConfig(bytes.NewReader(bare))
	_, unsupported := errors.AsType[jpeg.UnsupportedError](err)
	p.decode = func(b *Budget) (image.Image, error) { return jpeg.Decode(b.reader(bare)) }
	switch {
	case unsupported && frame[5] == 3 && p.scans > 0: // viewers know more kinds of subsampling than the library
		p.jpeg, p.colours = bare, "DeviceRGB"
		p.decode = func(*Budget) (image.Image, error) { return nil, ErrNotPicture }
	case err != nil:
		return ErrUnreadable
	case c.ColorModel == color.GrayModel:
		p.jpeg, p.colours, p.cost = bare, "DeviceGray", 1
	case c.ColorModel == color.YCbCrModel:
		p.jpeg, p.colours, p.cost = bare, "DeviceRGB", samplesPerPixel(frame)
	default:
		p.cost = 8
	}
	return nil
}

// toward prepares a picture that is to be reduced to a side. A JPEG is decoded at half its size if the factor is even,
// or so large that the next even one leaves nine tenths of the side.
func (p picture) toward(side int) picture {
	const large = 9
	k, _ := reduction(image.Rect(0, 0, max(p.w, 1), p.h), side)
	if whole := p.decode; p.jpeg != nil && (k%2 == 0 || k >= large) {
		p.decode = func(b *Budget) (image.Image, error) {
			if m := halfjpeg.Decode(p.jpeg, func() bool { return b.Spend(0, 0) == nil }); m != nil {
				return m, nil
			}
			return whole(b)
		}
	}
	return p
}

func samplesPerPixel(frame []byte) float64 {
	sum, most := 0, 1
	for i := 7; i < len(frame); i += 3 {
		n := int(frame[i]>>4) * int(frame[i]&15)
		sum, most = sum+n, max(most, n)
	}
	return float64(sum) / float64(most)
}

// stripJPEG shows each segment to see. It returns the picture without what cameras add: the place, a thumbnail, and
// the video that some put behind its end. It adds the mark of the end where the file has none.
func stripJPEG(b []byte, see func(marker byte, data []byte)) (_ []byte, ended bool) {
	out := make([]byte, 0, len(b)+2)
	for {
		i := bytes.IndexByte(b, 0xff)
		if i < 0 || i+1 == len(b) {
			return append(append(out, b...), 0xff, endOfImage), false
		}
		out, b = append(out, b[:i]...), b[i:]
		switch marker := b[1]; {
		case marker == endOfImage:
			return append(out, b[:2]...), true
		case marker == 0 || marker == 0xff || marker >= 0xd0 && marker <= 0xd8: // no length follows
			out, b = append(out, 0xff), b[1:]
		case len(b) < 4 || int(binary.BigEndian.Uint16(b[2:]))+2 > len(b):
			return append(out, 0xff, endOfImage), false
		default:
			end := max(4, int(binary.BigEndian.Uint16(b[2:]))+2)
			if see(marker, b[4:end]); marker <= jfifSegment || marker == adobeSegment {
				out = append(out, b[:end]...)
			}
			b = b[end:]
		}
	}
}

// setDensity notes the resolution, given in pixels a unit. Cameras and screens write 72 or 96 dpi whatever they show.
func (p *picture) setDensity(x, y, unitsPerInch float64) {
	x, y = x*unitsPerInch, y*unitsPerInch
	if min(x, y) > 97 && max(x, y) <= 2400 {
		p.dpiX, p.dpiY = x, y
	}
}

const pngMark = "\x89PNG\r\n\x1a\n"

// pngEnd is the last chunk of every PNG.
const pngEnd = "\x00\x00\x00\x00IEND\xae\x42\x60\x82"

func readPNG(b []byte) (p picture, err error) {
	var header []byte
	transparent := false
	bare, ended := stripPNG(b, func(kind string, data []byte) {
		switch {
		case kind == "IHDR" && header == nil:
			header = data
		case kind == "tRNS":
			transparent = true
		case kind == "pHYs" && len(data) == 9 && data[8] == 1:
			p.setDensity(float64(binary.BigEndian.Uint32(data)), float64(binary.BigEndian.Uint32(data[4:])), 0.0254)
		case kind == "eXIf":
			p.pose = exifPose(slices.Clip(data))
		}
	})
	c, err := png.DecodeConfig(bytes.NewReader(bare))
	switch {
	case err != nil && !ended:
		return p, ErrCutShort
	case err != nil || len(header) != 13:
		return p, ErrUnreadable
	}
	p.w, p.h, p.cost, p.endless = c.Width, c.Height, pngCost(header, transparent), !ended
	p.decode = func(b *Budget) (image.Image, error) { return png.Decode(b.reader(bare)) }
	return p, nil
}

// pngCost is the bytes a pixel that decoding takes.
func pngCost(header []byte, transparent bool) float64 {
	const grey, palette = 0, 3
	bits, kind, interlaced := header[8], header[9], header[12]&1
	cost := 4
	switch {
	case bits == 16:
		cost = 8
	case kind == palette, kind == grey && !transparent:
		cost = 1
	}
	return float64(cost << interlaced)
}

// stripPNG shows each whole chunk to see. It returns the picture with only the chunks that make its pixels: viewers
// ignore damage in the others. It adds the last chunk where the file has none.
func stripPNG(b []byte, see func(kind string, data []byte)) (_ []byte, ended bool) {
	const frame = 12 // length, type and checksum of a chunk
	out := append(make([]byte, 0, len(b)+frame), pngMark...)
	for b = b[len(pngMark):]; !ended; {
		if len(b) < frame || int64(binary.BigEndian.Uint32(b)) > int64(len(b)-frame) {
			break
		}
		kind, data := string(b[4:8]), b[8:][:binary.BigEndian.Uint32(b)]
		see(kind, data)
		if slices.Contains([]string{"IHDR", "PLTE", "tRNS", "IDAT"}, kind) {
			out = append(out, b[:frame+len(data)]...)
		}
		b, ended = b[frame+len(data):], kind == "IEND"
	}
	return append(out, pngEnd...), ended
}
