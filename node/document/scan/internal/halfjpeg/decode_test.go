package halfjpeg

import (
	"bytes"
	"image"
	"image/jpeg"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"
)

func always() bool { return true }

// samples are a pattern of 45 by 37 pixels, packed by libjpeg-turbo's cjpeg with the options that their names say.
func samples(t testing.TB, kind string) map[string][]byte {
	names, _ := filepath.Glob("testdata/" + kind + "-*.jpg")
	all := map[string][]byte{}
	for _, name := range names {
		b, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		all[name] = b
	}
	if len(all) == 0 {
		t.Fatal("no samples")
	}
	return all
}

// grain needs every coefficient and long codes. It keeps away from black and white, where image/jpeg clips first.
func grain(w, h, quality int) []byte {
	m, r := image.NewRGBA(image.Rect(0, 0, w, h)), rand.New(rand.NewPCG(1, 1))
	for i := range m.Pix {
		m.Pix[i] = byte(70 + r.IntN(110))
	}
	var b bytes.Buffer
	jpeg.Encode(&b, m, &jpeg.Options{Quality: quality})
	return b.Bytes()
}

func planesOf(m image.Image) []*image.Gray {
	photo, ok := m.(*image.YCbCr)
	if !ok {
		return []*image.Gray{m.(*image.Gray)}
	}
	last := photo.COffset(photo.Rect.Dx()-1, photo.Rect.Dy()-1)
	colour := image.Rect(0, 0, last%photo.CStride+1, last/photo.CStride+1)
	return []*image.Gray{
		{Pix: photo.Y, Stride: photo.YStride, Rect: photo.Rect},
		{Pix: photo.Cb, Stride: photo.CStride, Rect: colour}, {Pix: photo.Cr, Stride: photo.CStride, Rect: colour},
	}
}

func TestASampleIsTheMeanOfFourOfTheLibrarys(t *testing.T) {
	all := samples(t, "taken")
	all["fine grain"], all["coarse grain"], all["least"] = grain(103, 80, 100), grain(64, 99, 40), grain(2, 2, 90)
	for name, file := range all {
		whole, err := jpeg.Decode(bytes.NewReader(file))
		half := Decode(file, always)
		if err != nil || half == nil || half.Bounds().Max != whole.Bounds().Max.Div(2) {
			t.Fatalf("%s: %T, %v", name, half, err)
		}
		for i, got := range planesOf(half) {
			from := planesOf(whole)[i]
			for n := range got.Rect.Dx() * got.Rect.Dy() {
				x, y := n%got.Rect.Dx(), n/got.Rect.Dx()
				p := from.Pix[from.PixOffset(2*x, 2*y):]
				sum := int(p[0]) + int(p[1]) + int(p[from.Stride]) + int(p[from.Stride+1])
				if off := 4*int(got.GrayAt(x, y).Y) - sum; off < -4 || off > 4 {
					t.Fatalf("%s, plane %d at %d, %d: %d, want %d/4", name, i, x, y, got.GrayAt(x, y).Y, sum)
				}
			}
		}
	}
}

func TestOtherKindsAreDeclined(t *testing.T) {
	for name, file := range samples(t, "declined") {
		if _, err := jpeg.Decode(bytes.NewReader(file)); err != nil || Decode(file, always) != nil {
			t.Errorf("%s is taken, or is no JPEG: %v", name, err)
		}
	}
}

func TestAFileThatIsCutShortIsDeclined(t *testing.T) {
	for name, file := range samples(t, "taken") {
		for n := range len(file) - 2 {
			if Decode(file[:n], always) != nil || Decode(append(file[:n:n], 0xff, endOfImage), always) != nil {
				t.Fatalf("%s is taken with %d of %d bytes", name, n, len(file))
			}
		}
	}
}

func TestALongFileOfASmallPictureIsDeclinedAtOnce(t *testing.T) {
	file := grain(16, 16, 90)
	table := append([]byte{0xff, quantTables, 0, 3 + blockSize, 0}, make([]byte, blockSize)...)
	for name, long := range map[string][]byte{
		"tables": slices.Concat(file[:2], bytes.Repeat(table, 1000), file[2:]),
		"data":   slices.Concat(file[:len(file)-2], make([]byte, 1<<20), file[len(file)-2:]),
	} {
		if Decode(long, func() bool { t.Errorf("%s: decoding begins", name); return false }) != nil {
			t.Errorf("%s: taken", name)
		}
	}
}

func TestDecodingStops(t *testing.T) {
	asked := 0
	if m := Decode(grain(64, 99, 40), func() bool { asked++; return asked < 3 }); m != nil || asked != 3 {
		t.Errorf("%T after %d rows", m, asked)
	}
}

// A file that is taken here is not looked at again, so image/jpeg must be able to read it.
func FuzzWhatIsTakenTheLibraryReads(f *testing.F) {
	for _, file := range samples(f, "taken") {
		f.Add(file)
	}
	f.Fuzz(func(t *testing.T, file []byte) {
		half := Decode(file, always)
		if half == nil {
			return
		}
		whole, err := jpeg.Decode(bytes.NewReader(file))
		if err != nil || whole.ColorModel() != half.ColorModel() || whole.Bounds().Max.Div(2) != half.Bounds().Max {
			t.Fatalf("%T of %v is taken; the library has %T: %v", half, half.Bounds(), whole, err)
		}
	})
}

func BenchmarkDecode(b *testing.B) {
	page := grain(1654, 2339, 12)
	b.Run("half", func(b *testing.B) {
		for b.Loop() {
			if Decode(page, always) == nil {
				b.Fatal("the page is declined")
			}
		}
	})
	b.Run("library", func(b *testing.B) {
		for b.Loop() {
			jpeg.Decode(bytes.NewReader(page))
		}
	})
}
