// Package printtest tests printed output: it reads PDFs with poppler and zbar, and simulates a photocopier.
// Tests that use those programs have the tag e2e.
//
// With MOTCUA_SHEETS set to a folder, [Save] writes there what the tests print, to be looked at.
package printtest

import (
	"bytes"
	"fmt"
	"image"
	"image/jpeg"
	"math"
	"math/rand/v2"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"motcua/crypto/testenv"
)

// Tool is the path of a program. Without it the test fails.
func Tool(t testing.TB, name string) string {
	t.Helper()
	return testenv.Program(t, name)
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Run gives bytes to a program and returns its output. Any complaint of the program fails the test.
func Run(t testing.TB, in []byte, name string, args ...string) string {
	t.Helper()
	var complaints bytes.Buffer
	cmd := exec.CommandContext(t.Context(), Tool(t, name), args...)
	cmd.Stdin, cmd.Stderr = bytes.NewReader(in), &complaints
	out, err := cmd.Output()
	if name == "zbarimg" && cmd.ProcessState.ExitCode() == 4 { // it has found no code, which is an answer
		return ""
	}
	if err != nil || complaints.Len() > 0 {
		t.Fatalf("%s: %v %s", name, err, &complaints)
	}
	return string(out)
}

// Save writes a file into the folder that MOTCUA_SHEETS names, if it names one.
func Save(t testing.TB, name string, b []byte) {
	t.Helper()
	if dir := os.Getenv("MOTCUA_SHEETS"); dir != "" {
		must(t, os.WriteFile(filepath.Join(dir, name), b, 0o600))
	}
}

// Pages is the text of each page as it copies out, with single spaces between the words.
func Pages(t testing.TB, pdf []byte) (pages []string) {
	t.Helper()
	for page := range strings.SplitSeq(strings.TrimSuffix(Run(t, pdf, "pdftotext", "-raw", "-", "-"), "\f"), "\f") {
		pages = append(pages, strings.Join(strings.Fields(page), " "))
	}
	return pages
}

// Says fails unless the PDF has all these words. It returns the text of its pages.
func Says(t testing.TB, pdf []byte, words ...string) []string {
	t.Helper()
	pages := Pages(t, pdf)
	for _, w := range words {
		if !strings.Contains(strings.Join(pages, " "), w) {
			t.Errorf("the sheet lacks %q: %s", w, pages)
		}
	}
	return pages
}

// Picture is the first page printed with 300 dpi: whole, or the 11 cm at its top left.
func Picture(t testing.TB, pdf []byte, whole bool) *image.Gray {
	t.Helper()
	args := []string{"-r", "300", "-gray", "-l", "1"}
	if !whole {
		args = append(args, "-W", "1300", "-H", "1300")
	}
	pgm := Run(t, pdf, "pdftoppm", append(args, "-")...)
	var w, h int
	_, err := fmt.Sscanf(pgm, "P5\n%d %d", &w, &h)
	must(t, err)
	return &image.Gray{Pix: []byte(pgm[len(pgm)-w*h:]), Stride: w, Rect: image.Rect(0, 0, w, h)}
}

// Copy is what an office copier makes of a picture: up to 1.5° askew, 3 % smaller, blurred, grainy, with toner that
// spreads or starves, and one dot in 2,000 wrong.
func Copy(g *image.Gray, seed uint64) *image.Gray {
	r, out := rand.New(rand.NewPCG(seed, 1)), image.NewGray(g.Rect)
	sin, cos := math.Sincos((r.Float64()*3 - 1.5) * math.Pi / 180)
	cx, cy, threshold := float64(g.Rect.Dx())/2, float64(g.Rect.Dy())/2, 110+r.IntN(45)
	for i := range out.Pix {
		dx, dy := (float64(i%out.Stride)-cx)/0.97, (float64(i/out.Stride)-cy)/0.97
		light := around(g, int(cx+dx*cos-dy*sin), int(cy+dx*sin+dy*cos)) + r.IntN(81) - 40
		if out.Pix[i] = 235; (light < threshold) != (r.IntN(2000) == 0) {
			out.Pix[i] = 30
		}
	}
	return out
}

// around is the mean of nine dots; white beyond the paper.
func around(g *image.Gray, x, y int) (sum int) {
	if !image.Pt(x, y).In(g.Rect.Inset(1)) {
		return 255
	}
	for row := y - 1; row <= y+1; row++ {
		p := g.Pix[row*g.Stride+x-1:]
		sum += int(p[0]) + int(p[1]) + int(p[2])
	}
	return sum / 9
}

// Photo is a picture as a JPEG file.
func Photo(t testing.TB, g *image.Gray) []byte {
	t.Helper()
	var b bytes.Buffer
	must(t, jpeg.Encode(&b, g, nil))
	return b.Bytes()
}

// Scan is the text that zbar reads in the QR code of a photo.
func Scan(t testing.TB, photo []byte) string {
	t.Helper()
	return strings.TrimSpace(Run(t, photo, "zbarimg",
		"-q", "--raw", "--nodbus", "-Sdisable", "-Sqrcode.enable", "jpg:-"))
}
