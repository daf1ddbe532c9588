package ocr

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"image"
	"image/png"
	"io"
	"os"
	"os/exec"
	"slices"
	"strconv"
	"strings"
	"time"

	"motcua/directory/input"
	"motcua/node/document/ocr/extract"
)

// Why no page is read.
var (
	ErrNoProgram  = errors.New("Tesseract is not installed")
	ErrNoLanguage = errors.New("Tesseract lacks a language")
)

// Why a page was not read.
var (
	// ErrNotNow is no fault of the page: the machine had no time for the program, or that reads no picture at all.
	ErrNotNow = errors.New("Tesseract cannot read at present")
	// ErrTooHard tells that the program has worked on the page for long, and would do so again.
	ErrTooHard = errors.New("the page takes too long")
)

// The bounds of one run of the program. It has the lowest priority, so on a busy machine it waits for most of its
// time.
const (
	timeLimit = 3 * time.Minute
	fairShare = time.Minute // of the processor within timeLimit; with less, the program was starved
	maxOutput = 2 << 20     // bytes
	maxWord   = 100         // bytes
)

// Mode is how a picture is read.
type Mode struct {
	language string
	layout   string // Tesseract's page segmentation mode
}

// The modes. The English model knows no marks, and is the better one at digits.
var (
	wholePage  = Mode{"vie", "3"}
	lines      = Mode{"vie", "6"}
	plainLines = Mode{"eng", "6"}
)

func (m Mode) String() string { return m.language + m.layout }

// Engine recognises the words of a picture.
type Engine interface {
	Recognise(context.Context, *image.Gray, Mode) ([]extract.Word, error)
}

// Tesseract is the installed program.
type Tesseract struct{ path string }

// Find looks for Tesseract in the PATH, and asks it for Vietnamese and English.
func Find(ctx context.Context) (Tesseract, error) {
	path, err := exec.LookPath("tesseract")
	if err != nil {
		return Tesseract{}, ErrNoProgram
	}
	t := Tesseract{path}
	languages, err := t.run(ctx, nil, "--list-langs")
	for _, mode := range []Mode{lines, plainLines} {
		if err == nil && !slices.Contains(strings.Fields(string(languages)), mode.language) {
			err = fmt.Errorf("%w: %s", ErrNoLanguage, mode.language)
		}
	}
	return t, err
}

// Read is [Read] with this program. It tells by [ErrNotNow] and [ErrTooHard] whether to try a page again.
func (t Tesseract) Read(ctx context.Context, picture *image.Gray) (Result, error) {
	r, err := Read(ctx, t, picture)
	return r, blame(ctx, t, err)
}

// blame adds [ErrNotNow] to the error of a page, if the engine fails on an empty picture too.
func blame(ctx context.Context, e Engine, err error) error {
	if err == nil || errors.Is(err, ErrNotNow) || errors.Is(err, ErrTooHard) {
		return err
	}
	for _, mode := range []Mode{lines, plainLines} {
		if _, also := e.Recognise(ctx, image.NewGray(image.Rect(0, 0, 64, 64)), mode); also != nil {
			return fmt.Errorf("%w: %w", ErrNotNow, err)
		}
	}
	return err
}

// overTime is the error of a run that has reached the time limit, and has had so much of the processor.
func overTime(worked time.Duration) error {
	if worked < fairShare {
		return fmt.Errorf("%w: the machine is busy", ErrNotNow)
	}
	return ErrTooHard
}

// Recognise runs the program once. It gets bare pixels through a pipe: it never parses a user's file.
//
// The pixels go as a PNG, which its library Leptonica reads in memory. On Windows it writes a PGM to a temporary file.
func (t Tesseract) Recognise(ctx context.Context, m *image.Gray, mode Mode) ([]extract.Word, error) {
	w, h := m.Rect.Dx(), m.Rect.Dy()
	var in bytes.Buffer
	encoder := png.Encoder{CompressionLevel: png.NoCompression}
	if err := encoder.Encode(&in, m); err != nil {
		return nil, err
	}
	table, err := t.run(ctx, in.Bytes(), "stdin", "stdout", "-l", mode.language, "--psm", mode.layout, "--dpi", "200",
		"-c", "tessedit_create_tsv=1", "-c", "tessedit_do_invert=0")
	if err != nil {
		return nil, err
	}
	return parseTable(string(table), w, h), nil
}

// run drops the program's messages, for they may quote the page.
func (t Tesseract) run(ctx context.Context, in []byte, args ...string) ([]byte, error) {
	ctx, cancel := context.WithTimeout(ctx, timeLimit)
	defer cancel()
	cmd := exec.CommandContext(ctx, t.path, args...)
	cmd.Env, cmd.Stdin, cmd.WaitDelay = []string{"OMP_THREAD_LIMIT=1"}, bytes.NewReader(in), time.Second
	if dir, ok := os.LookupEnv("TESSDATA_PREFIX"); ok {
		cmd.Env = append(cmd.Env, "TESSDATA_PREFIX="+dir)
	}
	out := &boundedBuffer{}
	cmd.Stdout = out
	err := startIdle(cmd)
	if err == nil {
		err = cmd.Wait()
	}
	if ended := cmd.ProcessState; err != nil && ended != nil && errors.Is(ctx.Err(), context.DeadlineExceeded) {
		return nil, overTime(ended.UserTime() + ended.SystemTime())
	}
	if err != nil {
		return nil, fmt.Errorf("run Tesseract: %w", errors.Join(err, ctx.Err()))
	}
	return out.bytes, nil
}

// boundedBuffer fails beyond maxOutput. That closes the pipe, and ends the program.
type boundedBuffer struct{ bytes []byte }

func (b *boundedBuffer) Write(p []byte) (int, error) {
	if len(b.bytes)+len(p) > maxOutput {
		return 0, io.ErrShortWrite
	}
	b.bytes = append(b.bytes, p...)
	return len(p), nil
}

// parseTable reads the words of Tesseract's TSV. The last six of its twelve columns are left, top, width, height,
// confidence and text. A row that makes no sense is left out.
func parseTable(table string, width, height int) (out []extract.Word) {
	const wordLevel = "5"
	for row := range strings.Lines(table) {
		cells := strings.Split(row, "\t")
		if len(cells) != 12 || cells[0] != wordLevel || len(out) == extract.MaxWords {
			continue
		}
		var n [5]int
		sound := true
		for i := range n {
			whole, _, _ := strings.Cut(cells[6+i], ".")
			v, err := strconv.ParseUint(whole, 10, 16)
			n[i], sound = int(v), sound && err == nil
		}
		box := extract.Box{Left: n[0], Top: n[1], Right: n[0] + n[2], Bottom: n[1] + n[3]}
		text := input.Line(strings.ToValidUTF8(cells[11], ""))
		if sound && text != "" && len(text) <= maxWord && box.Right <= width && box.Bottom <= height {
			out = append(out, extract.Word{Text: text, Box: box, Confidence: min(n[4], 100)})
		}
	}
	return out
}
