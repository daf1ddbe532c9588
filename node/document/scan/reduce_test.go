package scan

import (
	"image"
	"image/color"
	"math/rand/v2"
	"testing"
)

// Each pixel is worked out by itself here, with the library's conversion.
func TestAReducedPhotoAndItsGreenAreExact(t *testing.T) {
	r := rand.NewChaCha8([32]byte{1})
	for _, ratio := range []image.YCbCrSubsampleRatio{
		image.YCbCrSubsampleRatio444, image.YCbCrSubsampleRatio422, image.YCbCrSubsampleRatio420,
	} {
		m := image.NewYCbCr(image.Rect(0, 0, 43, 61), ratio)
		for _, plane := range [][]byte{m.Y, m.Cb, m.Cr} {
			r.Read(plane)
		}
		for side, k := range map[int]int{61: 1, 31: 2, 21: 3, 9: 7} {
			small := reduce(m, side)
			green, _ := greenOf(m, side)
			if want := image.Rect(0, 0, 43/k, 61/k); small.Rect != want || green.Rect != want {
				t.Fatalf("%v by %d: %v and %v", ratio, k, small.Rect, green.Rect)
			}
			for i := range green.Pix {
				x, y := i%green.Stride, i/green.Stride
				if want := squareOf(m, x*k, y*k, k); small.RGBAAt(x, y) != want || green.Pix[i] != want.G {
					t.Fatalf("%v by %d at %d, %d: %v and %d, want %v", ratio, k, x, y, small.At(x, y), green.Pix[i], want)
				}
			}
		}
	}
}

func squareOf(m *image.YCbCr, x, y, k int) color.RGBA {
	sum, middle := 0, m.YCbCrAt(x+k/2, y+k/2)
	for i := range k * k {
		sum += int(m.YCbCrAt(x+i%k, y+i/k).Y)
	}
	r, g, b := color.YCbCrToRGB(byte(sum/(k*k)), middle.Cb, middle.Cr)
	return color.RGBA{r, g, b, 0xff}
}

func TestWhatIsTransparentIsReducedOnWhite(t *testing.T) {
	m := image.NewRGBA(image.Rect(0, 0, 2, 4))
	for i := range 4 {
		m.Set(i%2, i/2, color.Black)
	}
	if got := reduce(m, 2); got.RGBAAt(0, 0).G != 0 || got.RGBAAt(0, 1).G != 0xff {
		t.Errorf("black and nothing have become %v", got.Pix)
	}
}

func TestAJPEGIsHalvedForAnEvenOrALargeFactor(t *testing.T) {
	d, err := Open(encode(image.NewGray(image.Rect(0, 0, 60, 90)), keptQuality))
	if err != nil {
		t.Fatal(err)
	}
	for side, want := range map[int][2]int{ // the long side: decoded, and reduced
		90: {90, 90}, 45: {45, 45}, 30: {90, 30}, 23: {45, 22}, 13: {90, 12}, 10: {45, 9},
	} {
		_, m, err := d.decode(0, side)
		if err != nil {
			t.Fatal(err)
		}
		if got := [2]int{m.Bounds().Dy(), reduce(m, side).Rect.Dy()}; got != want {
			t.Errorf("for %d: %v, want %v", side, got, want)
		}
	}
}
