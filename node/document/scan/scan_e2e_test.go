//go:build e2e

package scan_test

import (
	"bytes"
	"fmt"
	"os/exec"
	"slices"
	"testing"

	"motcua/crypto/testenv"
	"motcua/node/document/pdf"
	"motcua/node/document/scan"
	"motcua/node/testkit/scantest"
)

// poppler draws the first page of a PDF, and must have nothing to complain of.
func poppler(t *testing.T, file []byte) []byte {
	t.Helper()
	testenv.Need(t, "pdftoppm")
	var complaints bytes.Buffer
	c := exec.Command("pdftoppm", "-png", "-scale-to", "96", "-singlefile", "-")
	c.Stdin, c.Stderr = bytes.NewReader(file), &complaints
	b, err := c.Output()
	if err != nil || complaints.Len() > 0 {
		t.Fatalf("pdftoppm: %v %s", err, &complaints)
	}
	return b
}

// checkPage holds that a page looks alike when it is drawn, bound and drawn, and bound and drawn by another program.
func checkPage(t *testing.T, name string, file []byte, page, turns int, want string) {
	t.Helper()
	d, b := must(scan.Open(file)), pdf.NewBinder()
	if err := d.Bind(b, page, turns); err != nil {
		t.Fatal(name, err)
	}
	bound := b.Bytes()
	got := []string{
		looks(must(d.Draw(page, turns, 50))), looks(must(must(scan.Open(bound)).Draw(0, 0, 100))),
		looks(poppler(t, bound)),
	}
	if !slices.Equal(got, []string{want, want, want}) || bytes.Contains(bound, []byte("place")) {
		t.Errorf("%s, page %d, turned %d times: %q, want %q and no Exif", name, page, turns, got, want)
	}
}

func TestPhotosStandUpright(t *testing.T) {
	for i, want := range []string{
		"tall NW", "tall NE", "tall SE", "tall SW", "wide NW", "wide NE", "wide SE", "wide SW",
	} {
		checkPage(t, fmt.Sprint("orientation ", i+1), scantest.JPEG(corner(false), byte(i+1)), 0, 0, want)
	}
	checkPage(t, "a video behind", append(scantest.JPEG(corner(false), 6), "place"...), 0, 1, "tall SE")
	checkPage(t, "transparent", asPNG(corner(true)), 0, 0, "tall NW")
}

func TestPagesAreCountedAndInOrder(t *testing.T) {
	for name, b := range samples() {
		if n := must(scan.Open(b)).Pages(); n != 2 {
			t.Fatalf("%s has %d pages", name, n)
		}
		checkPage(t, name, b, 0, 0, "tall NW")
		checkPage(t, name, b, 1, 1, "wide SE")
	}
}
