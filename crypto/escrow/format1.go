package escrow

// Shares of format 1 are read and never made. Officials hold them on paper for as long as their key is in use. Each
// byte of the secret is the constant term of a polynomial of its own over GF(2⁸).

// combineBytes is combine for format 1: the value at 0 of the polynomials through the points.
func combineBytes(xs []byte, ys [][]byte) []byte {
	out := make([]byte, len(ys[0]))
	for i, x := range xs {
		weight := byte(1)
		for j, other := range xs {
			if i != j {
				weight = multiply(weight, multiply(other, invert(other^x)))
			}
		}
		for b := range out {
			out[b] ^= multiply(weight, ys[i][b])
		}
	}
	return out
}

// multiply in GF(2⁸) modulo x⁸+x⁴+x³+x+1 (FIPS 197, section 4.2), in the same steps whatever the bytes are.
func multiply(a, b byte) byte {
	p := byte(0)
	for range 8 {
		p ^= a & -(b & 1)
		a = a<<1 ^ 0x1b&-(a>>7)
		b >>= 1
	}
	return p
}

// invert returns a²⁵⁴, which is 1/a.
func invert(a byte) byte {
	out := byte(1)
	for range 7 {
		a = multiply(a, a)
		out = multiply(out, a)
	}
	return out
}
