package pdf

import (
	"bytes"
	"cmp"
	"compress/zlib"
	"fmt"
	"io"
	"sync"

	quick "github.com/klauspost/compress/zlib"
)

// maxStream bounds an inflated stream, in bytes: an A4 page in colour at 300 dpi fits.
const maxStream = 32 << 20

// Decode returns the content of a stream.
func (f *File) Decode(s Stream) (b []byte, err error) {
	b = s.Raw
	parameters := f.List(s.Dict["DecodeParms"])
	for i, filter := range f.List(s.Dict["Filter"]) {
		if name := f.Name(filter); name != "FlateDecode" {
			return nil, fmt.Errorf("%w: %.40q", ErrFilter, name)
		}
		if b, err = f.inflate(b); err == nil && i < len(parameters) {
			b, err = f.unpredict(b, f.Dict(parameters[i]))
		}
		if err != nil {
			return nil, err
		}
	}
	return b, nil
}

func (f *File) inflate(b []byte) ([]byte, error) {
	if err := f.spend(len(b) + 4096); err != nil {
		return nil, err
	}
	r, err := zlib.NewReader(bytes.NewReader(b))
	if err != nil {
		return nil, ErrMalformed
	}
	b, err = io.ReadAll(io.LimitReader(spending{r, f}, maxStream+1))
	switch {
	case f.work > maxWork || len(b) > maxStream:
		return nil, ErrTooLarge
	case err != nil:
		return nil, ErrMalformed
	}
	return b, nil
}

// spending counts what is read through it as work on a file.
type spending struct {
	r io.Reader
	f *File
}

func (s spending) Read(p []byte) (int, error) {
	n, err := s.r.Read(p)
	return n, cmp.Or(s.f.spend(n), err)
}

// unpredict undoes the predictors of PNG, in place.
func (f *File) unpredict(b []byte, d Dict) ([]byte, error) {
	predictor, bits := f.Int(d["Predictor"]), 8
	if predictor <= 1 {
		return b, nil
	}
	if d["BitsPerComponent"] != nil {
		bits = min(max(f.Int(d["BitsPerComponent"]), 1), 16)
	}
	bits *= min(max(f.Int(d["Colors"]), 1), 32)
	pixel, width := (bits+7)/8, (bits*min(max(f.Int(d["Columns"]), 1), 1<<20)+7)/8
	if predictor < 10 || width >= len(b) {
		return nil, ErrFilter
	}
	out, above := b[:0], make([]byte, width)
	for ; len(b) > width; b = b[width+1:] {
		row := b[1 : width+1]
		for i := range row {
			var left, corner int
			if i >= pixel {
				left, corner = int(row[i-pixel]), int(above[i-pixel])
			}
			row[i] += byte(predict(b[0], left, int(above[i]), corner))
		}
		copy(above, row)
		out = append(out, above...)
	}
	return out, nil
}

func predict(kind byte, left, up, corner int) int {
	switch kind {
	case 1:
		return left
	case 2:
		return up
	case 3:
		return (left + up) / 2
	case 4: // Paeth
		p, best := left+up-corner, left
		for _, x := range []int{up, corner} {
			if (p-x)*(p-x) < (p-best)*(p-best) {
				best = x
			}
		}
		return best
	}
	return 0
}

// smallStream is the size up to which a stream is compressed quickly, in bytes: the text of a page, or its font. A
// thorough compressor would take longer to clear its megabyte of tables, and save some hundred bytes.
const smallStream = 64 << 10

var quickCompressors = sync.Pool{New: func() any {
	w, _ := quick.NewWriterLevel(nil, quick.BestSpeed) // the level is valid
	return w
}}

// Deflate makes a compressed stream. It keeps d.
func Deflate(d Dict, content []byte) Stream {
	var b bytes.Buffer
	var w io.WriteCloser = zlib.NewWriter(&b)
	if len(content) <= smallStream {
		reused := quickCompressors.Get().(*quick.Writer)
		defer quickCompressors.Put(reused)
		reused.Reset(&b)
		w = reused
	}
	w.Write(content)
	w.Close()
	d["Filter"] = Name("FlateDecode")
	return Stream{d, b.Bytes()}
}
