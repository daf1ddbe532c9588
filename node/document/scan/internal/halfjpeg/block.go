package halfjpeg

import "math"

const (
	blockSize = 8 * 8 // coefficients
	side      = 4     // samples of a block that is halved
	level     = 128.5 // is added to each sample (A.3.1); the half rounds
)

// block is the coefficients of a halved block, row by row.
//
// Wave u of a block is cos((2x+1)uπ/16). Its mean over x = 2m and 2m+1 is cos(uπ/16)·cos((2m+1)uπ/8): a wave of
// four samples. Of those, wave 4 is zero and wave 8-u is the negative of wave u. So eight waves fold into four.
type block [side * side]float32

// weights say where each coefficient goes in a block, in the order of the file.
type weights [blockSize]struct {
	factor float32
	to     uint8
}

// weigh takes a table of quantization. Its order is the zigzag of figure A.6.
func weigh(quant []byte) *weights {
	var w weights
	k := 0
	for diagonal := range 15 {
		for i := max(0, diagonal-7); i <= min(diagonal, 7); i++ {
			u, v := i, diagonal-i
			if diagonal%2 == 1 {
				u, v = v, u
			}
			x, across := fold(u)
			y, down := fold(v)
			w[k].factor, w[k].to = float32(float64(quant[k])*across*down), uint8(y*side+x)
			k++
		}
	}
	return &w
}

// fold returns the wave of four samples that wave u becomes, and its factor with that of the transform (A.3.3).
func fold(u int) (wave int, factor float64) {
	wave, factor = u, math.Cos(float64(u)*math.Pi/16)/2
	switch {
	case u == side:
		return 0, 0
	case u > side:
		wave, factor = 8-u, -factor
	}
	if wave%2 == 0 { // see waves
		factor /= math.Sqrt2
	}
	return wave, factor
}

// waves adds four waves up at four samples. The even ones are ±1 here.
func waves(w0, w1, w2, w3 float32) (_, _, _, _ float32) {
	const near, far = 0.9238795325, 0.3826834324 // cos(π/8), cos(3π/8)
	outer, inner := w1*near+w3*far, w1*far-w3*near
	return w0 + w2 + outer, w0 - w2 + inner, w0 - w2 - inner, w0 + w2 - outer
}

// transform writes the samples of a block, and spoils it.
func (b *block) transform(to []byte, stride int) {
	for x := range side {
		b[x], b[x+side], b[x+2*side], b[x+3*side] = waves(b[x], b[x+side], b[x+2*side], b[x+3*side])
	}
	for y := range side {
		s0, s1, s2, s3 := waves(b[y*side], b[y*side+1], b[y*side+2], b[y*side+3])
		row := to[y*stride:][:side]
		row[0], row[1], row[2], row[3] = sample(s0), sample(s1), sample(s2), sample(s3)
	}
}

func sample(v float32) byte { return byte(min(max(int64(v), 0), 0xff)) }
