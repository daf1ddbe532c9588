//go:build e2e

package office_test

import (
	"bytes"
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"sync"
	"syscall"
	"testing"

	"motcua/node/base/workpool"
	"motcua/node/document/docx"
	"motcua/node/document/pdf"
	"motcua/node/document/scan"
	"motcua/node/document/signedqr"
	"motcua/node/store/blob"
	"motcua/node/testkit/officetest"
	"motcua/node/testkit/papertest"
)

const (
	memoryCap = 1 << 30   // bytes of address space for data, beyond which the child dies
	mostUsed  = 600 << 20 // bytes in use at its peak; garbage alone may fill what GOMEMLIMIT allows
)

// worst are the files that take the most of those that are admitted, and some that are refused.
var worst = []struct {
	name            string
	make            func() []byte
	upload, scanned error
}{
	{"png", func() []byte { return papertest.PNG(8000, 6290) }, nil, nil},
	{"jpeg", func() []byte { return papertest.JPEG(10_000, 10_000, 1, 0x22, 0x11, 0x11) }, nil, nil},
	{"progressive", func() []byte { return papertest.JPEG(3660, 3660, 32, 0x11, 0x11, 0x11) }, nil, nil},
	{"tiff", func() []byte { return papertest.TIFF(5000, 4000, 4000, 1) }, blob.ErrPicture, nil},
	{"pdf", func() []byte { return papertest.SwollenPDF(100) }, nil, nil},
	{"docx", func() []byte { return papertest.DOCX("<a/>", docx.MaxXML/4-100, 0) }, nil, scan.ErrKind},
	{"nested docx", func() []byte { return papertest.DOCX("<a>", 5<<20, 0) }, nil, scan.ErrKind},
	{"larger png", func() []byte { return papertest.PNG(8000, 6300) }, blob.ErrPixels, scan.ErrTooLarge},
	{"larger jpeg", func() []byte { return papertest.JPEG(20_000, 20_000, 1, 0x11) }, blob.ErrPixels, scan.ErrTooLarge},
	{"many scans", func() []byte { return papertest.JPEG(3000, 3000, 500, 0x11) }, blob.ErrPixels, scan.ErrTooLarge},
	{"long strip", func() []byte { return papertest.TIFF(5000, 4000, 11_000, 1) }, blob.ErrPicture, scan.ErrUnreadable},
	{"many entries", func() []byte { return papertest.DOCX("", 0, 200_000) }, blob.ErrCorrupt, scan.ErrKind},
}

// TestTheWorstFilesFitInMemory gives each file to every reader of an office at once, in a process with capped memory.
func TestTheWorstFilesFitInMemory(t *testing.T) {
	if dir := os.Getenv("MOTCUA_TEST_FOLDER"); dir != "" {
		readWorst(t, dir)
		return
	}
	dir := t.TempDir()
	for _, w := range worst {
		officetest.Must(t, os.WriteFile(filepath.Join(dir, w.name), w.make(), 0o600))
	}
	child := exec.CommandContext(t.Context(), os.Args[0], "-test.v", "-test.run=^"+t.Name()+"$")
	child.Env = append(os.Environ(), "MOTCUA_TEST_FOLDER="+dir, "GOMEMLIMIT=512MiB", "GOMAXPROCS=2")
	out, err := child.CombinedOutput()
	if t.Logf("%s", out); err != nil {
		t.Fatal(err)
	}
}

func readWorst(t *testing.T, dir string) {
	officetest.Must(t, syscall.Setrlimit(syscall.RLIMIT_DATA, &syscall.Rlimit{Cur: memoryCap, Max: memoryCap}))
	p := officetest.NewProvince(t)
	_, _, held, _ := p.UnderWay()
	n := p.Offices[officetest.Commune]
	tray := officetest.MustOf(n.Trays.Open(p.Officer(n.Code), held.State.Chain))
	for _, w := range worst {
		t.Run(w.name, func(t *testing.T) {
			b := officetest.MustOf(os.ReadFile(filepath.Join(dir, w.name)))
			var all sync.WaitGroup
			check := func(what string, want error, read func(context.Context) error) {
				all.Go(func() {
					err := workpool.ErrBusy
					for errors.Is(err, workpool.ErrBusy) { // on a slow machine a turn may not come in time
						err = read(t.Context())
					}
					if !errors.Is(err, want) {
						t.Errorf("%s: %v, want %v", what, err, want)
					}
				})
			}
			check("upload", w.upload, func(ctx context.Context) error {
				_, err := n.Blobs.PutPaper(ctx, bytes.NewReader(b), 50<<20)
				return err
			})
			check("scan", w.scanned, func(ctx context.Context) error {
				pages, err := tray.AddFile(ctx, bytes.NewReader(b))
				if err == nil {
					_, err = tray.PDF(ctx, pages[0].ID)
				}
				return err
			})
			check("search for a stamp", nil, func(ctx context.Context) error {
				return n.Blobs.Heavy.Do(ctx, func(t *workpool.Turn) error { signedqr.Keys{}.ExamineWith(t, b); return nil })
			})
			check("signatures", pdf.ErrMalformed, func(ctx context.Context) error {
				_, err := n.Signatures.File(ctx, b)
				if errors.Is(err, pdf.ErrTooLarge) {
					return pdf.ErrMalformed
				}
				return err
			})
			check("document", nil, func(ctx context.Context) error {
				return n.Blobs.Heavy.DoLarge(ctx, func(*workpool.Turn) error { readDocument(b); return nil })
			})
			all.Wait()
			if used := peak(t); used > mostUsed {
				t.Errorf("the process has used %d MiB", used>>20)
			}
		})
	}
}

func readDocument(b []byte) {
	scan.Paragraphs(b)
	if f, err := docx.Open(b); err == nil {
		f.Layout()
	}
}

// peak is the most memory that this process has had in use, in bytes.
func peak(t *testing.T) int {
	status := officetest.MustOf(os.ReadFile("/proc/self/status"))
	kB := officetest.MustOf(strconv.Atoi(string(regexp.MustCompile(`VmHWM:\s*(\d+)`).FindSubmatch(status)[1])))
	t.Logf("peak so far: %d MiB", kB>>10)
	return kB << 10
}
