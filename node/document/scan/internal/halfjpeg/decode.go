package halfjpeg

import "image"

// Decode returns an *image.Gray or an *image.YCbCr without an odd last row or column. It returns nil for a file that
// it declines, as one with Exif or a comment. It asks goOn before each row of blocks, and stops if that is false.
func Decode(file []byte, goOn func() bool) image.Image {
	var f frame
	data := f.read(file)
	if data == nil || len(data) > f.w*f.h+maxHead { // the data are copied: keep that within what the pixels cost
		return nil
	}
	wide, high := 8*f.components[0].across, 8*f.components[0].down
	columns, rows := (f.w+wide-1)/wide, (f.h+high-1)/high
	if columns*rows > 4*len(data) { // a block takes two bits at least
		return nil
	}
	m, r := f.picture(columns, rows), reader{rest: data, data: make([]byte, 0, len(data)+padding)}
	r.begin()
	for i := range columns * rows {
		if f.interval > 0 && i > 0 && i%f.interval == 0 && !f.restart(&r, i/f.interval-1) {
			return nil
		}
		if i%columns == 0 && !goOn() || !f.unit(&r, i%columns, i/columns) {
			return nil
		}
	}
	if !r.end(endOfImage) {
		return nil
	}
	return m
}

// restart passes the marker that ends the nth interval.
func (f *frame) restart(r *reader, n int) bool {
	if !r.end(firstRestart + byte(n%8)) {
		return false
	}
	r.begin()
	for i := range f.components {
		f.components[i].last = 0
	}
	return true
}

// unit decodes the blocks of all components that cover one place (A.2.3).
func (f *frame) unit(r *reader, column, row int) bool {
	for i := range f.components {
		c := &f.components[i]
		for y := row * c.down; y < (row+1)*c.down; y++ {
			for x := column * c.across; x < (column+1)*c.across; x++ {
				var b block
				if !r.block(c, &b) {
					return false
				}
				b.transform(c.samples[(y*c.stride+x)*side:], c.stride)
			}
		}
	}
	return true
}
