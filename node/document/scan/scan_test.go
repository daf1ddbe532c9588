package scan_test

import (
	"archive/zip"
	"bytes"
	"encoding/binary"
	"errors"
	"fmt"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"testing"

	"motcua/node/document/pdf"
	"motcua/node/document/scan"
	"motcua/node/testkit/scantest"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// corner is black at its upper left, and transparent elsewhere if clear.
func corner(clear bool) image.Image {
	m := image.NewNRGBA(image.Rect(0, 0, 64, 96))
	if !clear {
		draw.Draw(m, m.Rect, image.White, image.Point{}, draw.Src)
	}
	draw.Draw(m, image.Rect(0, 0, 32, 48), image.Black, image.Point{}, draw.Src)
	return m
}

func asPNG(m image.Image) []byte {
	var b bytes.Buffer
	png.Encode(&b, m)
	return b.Bytes()
}

// looks tells the shape of a picture and its black quarters.
func looks(b []byte) string {
	m, _, err := image.Decode(bytes.NewReader(b))
	if err != nil {
		return err.Error()
	}
	w, h, out := m.Bounds().Dx(), m.Bounds().Dy(), "tall"
	if w > h {
		out = "wide"
	}
	for i, name := range []string{" NW", " NE", " SW", " SE"} {
		if color.GrayModel.Convert(m.At(w/4+i%2*w/2, h/4+i/2*h/2)).(color.Gray).Y < 200 {
			out += name
		}
	}
	return out
}

// samples were written by another program: see testdata/make.py.
func samples() map[string][]byte {
	out := map[string][]byte{}
	for _, name := range must(filepath.Glob("testdata/*.??f")) {
		out[name] = must(os.ReadFile(name))
	}
	return out
}

func TestAHalfWrittenFileIsNeverTakenForWhole(t *testing.T) {
	all := samples()
	all["jpeg"], all["png"] = scantest.JPEG(corner(false), 1), asPNG(corner(false))
	for name, b := range all {
		whole := must(scan.Open(b))
		last := whole.Pages() - 1
		want := must(whole.Draw(last, 0, 50))
		for n := range b {
			d, err := scan.Open(b[:n:n])
			if err != nil {
				continue
			}
			if got, err := d.Draw(d.Pages()-1, 0, 50); err == nil && !bytes.Equal(got, want) {
				t.Fatalf("%s cut at %d of %d is read as something else", name, n, len(b))
			}
		}
	}
}

// photographed lays a shadow and noise over a page.
func photographed(m *image.Gray) *image.Gray {
	r := rand.New(rand.NewPCG(1, 2))
	for i, v := range m.Pix {
		m.Pix[i] = byte(int(v)*(130+i%m.Stride/12)/255 + r.IntN(12))
	}
	return m
}

func TestFlawsAreNamed(t *testing.T) {
	const words = "Cong hoa xa hoi chu nghia Viet Nam 2026"
	written := func() *image.Gray { return scantest.Page(words, 20) }
	folded := scantest.Page("", 0)
	draw.Draw(folded, image.Rect(0, 820, 1170, 823), image.Black, image.Point{}, draw.Src)
	for name, c := range map[string]struct {
		page image.Image
		want scan.Flaw
	}{
		"written":        {written(), ""},
		"in a shadow":    {photographed(written()), ""},
		"two words":      {scantest.Page("Da xem", 1), ""},
		"blank photo":    {photographed(scantest.Page("", 0)), scan.Blank},
		"blank, folded":  {folded, scan.Blank},
		"out of focus":   {scantest.Blur(written(), 4, 4), scan.Blurred},
		"a fog":          {scantest.Blur(written(), 14, 14), scan.Blurred},
		"shaken":         {scantest.Blur(written(), 0, 6), scan.Blurred},
		"from a chat":    {written().SubImage(image.Rect(0, 0, 480, 640)), scan.Tiny},
		"low resolution": {written().SubImage(image.Rect(0, 0, 900, 1280)), scan.Coarse},
	} {
		got, thumbnail, err := must(scan.Open(scantest.JPEG(c.page, 1))).Check(0, 240)
		if got != c.want || thumbnail == nil || err != nil {
			t.Errorf("%s: %q, %v, want %q", name, got, err, c.want)
		}
	}
}

// page is a PDF whose page has two pictures among its resources, A and B.
func page(content string, annotations ...pdf.Object) []byte {
	b := pdf.NewBinder()
	picture := func(pixels string) pdf.Ref {
		return b.Add(pdf.Stream{Raw: []byte(pixels), Dict: pdf.Dict{
			"Subtype": pdf.Name("Image"), "Width": 3, "Height": 3, "BitsPerComponent": 8,
			"ColorSpace": pdf.Name("DeviceGray"),
		}})
	}
	b.AddPage(pdf.Dict{
		"MediaBox": pdf.Rect{W: 9, H: 9}, "Contents": b.Add(pdf.Stream{Raw: []byte(content)}),
		"Resources": pdf.Dict{"XObject": pdf.Dict{"A": picture("this page"), "B": picture("another's")}},
		"Annots":    pdf.Array(annotations),
	})
	return b.Bytes()
}

func TestNothingOnAPageGoesUnseen(t *testing.T) {
	for name, c := range map[string]struct {
		file []byte
		want scan.Flaw
	}{
		"hidden text":  {page("/A Do BT 3 Tr (x) Tj ET"), scan.Tiny},
		"nothing":      {page(""), scan.Blank},
		"text":         {page("/A Do q 3 Tr Q BT (x) Tj ET"), scan.Unchecked},
		"blacked out":  {page("/A Do 0 0 5 5 re f"), scan.Unchecked},
		"two pictures": {page("/A Do /B Do"), scan.Unchecked},
		"a stamp":      {page("/A Do", pdf.Dict{"Rect": pdf.Rect{W: 2, H: 2}}), scan.Unchecked},
	} {
		if got, _, err := must(scan.Open(c.file)).Check(0, 50); got != c.want || err != nil {
			t.Errorf("%s: %q, %v, want %q", name, got, err, c.want)
		}
	}
}

func TestAPageTakesNoPictureOfAnotherAlong(t *testing.T) {
	b := scantest.PDF(page("/A Do"))
	if !bytes.Contains(b, []byte("this page")) || bytes.Contains(b, []byte("another's")) {
		t.Errorf("bound as %q", b)
	}
}

func TestDecodingIsBounded(t *testing.T) {
	huge := scantest.JPEG(corner(false), 1)
	binary.BigEndian.PutUint32(huge[bytes.Index(huge, []byte{0xff, 0xc0})+5:], 15_000<<16|15_000)
	if _, _, err := must(scan.Open(huge)).Check(0, 50); !errors.Is(err, scan.ErrTooLarge) {
		t.Errorf("225 megapixels: %v", err)
	}
	ring := samples()["testdata/fax.tif"]
	first := binary.LittleEndian.Uint32(ring[4:])
	binary.LittleEndian.PutUint32(ring[first+2+12*uint32(ring[first]):], first)
	if _, err := scan.Open(ring); !errors.Is(err, scan.ErrTooLarge) {
		t.Errorf("a page that follows itself: %v", err)
	}
}

func TestParagraphs(t *testing.T) {
	var b bytes.Buffer
	z := zip.NewWriter(&b)
	fmt.Fprint(must(z.Create("word/document.xml")),
		`<d><w:p><w:t>Đơn</w:t><w:tab/><w:del>cũ</w:del><w:t>&lt;b></w:t></w:p><w:p/><w:p>Hai</w:p><w:p>cut`)
	z.Close()
	if got := must(scan.Paragraphs(b.Bytes())); !slices.Equal(got, []string{"Đơn <b>", "Hai", "…"}) {
		t.Errorf("%q", got)
	}
}

func FuzzOpen(f *testing.F) {
	for _, b := range samples() {
		f.Add(b)
	}
	f.Add(scantest.JPEG(corner(false), 6))
	f.Add(asPNG(corner(true)))
	f.Add(page("q 0 9 -9 0 9 0 cm /A Do Q"))
	f.Fuzz(func(t *testing.T, b []byte) {
		d, err := scan.Open(b)
		if err != nil {
			return
		}
		last, binder := d.Pages()-1, pdf.NewBinder()
		if _, _, err := d.Check(last, 50); err != nil || d.Bind(binder, last, 1) != nil {
			return
		}
		if bound, err := scan.Open(binder.Bytes()); err != nil || bound.Pages() != 1 {
			t.Fatalf("a page that was bound cannot be read: %v", err)
		}
	})
}

func TestOnlyAnUprightJPEGThatFitsIsShownAsItIs(t *testing.T) {
	page := scantest.Page("Giay khai sinh", 20)
	for _, c := range []struct {
		orientation byte
		turns, side int
		asItIs      bool
	}{{1, 0, 2400, true}, {1, 1, 2400, false}, {6, 0, 2400, false}, {6, 3, 2400, true}, {1, 0, 240, false}} {
		file := scantest.JPEG(page, c.orientation)
		d := must(scan.Open(file))
		shown, drawn := must(d.Show(0, c.turns, c.side)), must(d.Draw(0, c.turns, c.side))
		if bytes.Equal(shown, drawn) == c.asItIs || bytes.HasSuffix(shown, file[len(file)/2:]) != c.asItIs {
			t.Errorf("%+v: shown otherwise", c)
		}
		if bytes.Contains(shown, []byte("place")) {
			t.Errorf("%+v: it says where it was taken", c)
		}
	}
}

func TestAReducedPhotoKeepsItsColours(t *testing.T) {
	m, quarters := image.NewRGBA(image.Rect(0, 0, 401, 603)), []color.RGBA{
		{200, 30, 30, 255}, {30, 200, 30, 255}, {30, 30, 200, 255}, {240, 240, 240, 255},
	}
	for i, c := range quarters {
		quarter := image.Rect(0, 0, 201, 302).Add(image.Pt(i%2*200, i/2*301))
		draw.Draw(m, quarter, image.NewUniform(c), image.Point{}, draw.Src)
	}
	for _, side := range []int{302, 201, 70} {
		small := must(must(scan.Open(scantest.JPEG(m, 1))).Beneath(0, 0, side))
		w, h := small.Rect.Dx(), small.Rect.Dy()
		for i, want := range quarters {
			got := small.RGBAAt(i%2*(w-1), i/2*(h-1))
			far := func(a, b byte) bool { return max(a, b)-min(a, b) > 8 }
			if far(got.R, want.R) || far(got.G, want.G) || far(got.B, want.B) {
				t.Errorf("side %d: corner %d is %v, want %v", side, i, got, want)
			}
		}
	}
}
