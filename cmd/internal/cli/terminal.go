package cli

import (
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"runtime"
	"strings"
	"sync"
	"time"

	"golang.org/x/term"
)

// screen returns the file of a writer if that is a terminal which takes ANSI sequences.
func screen(w io.Writer) *os.File {
	if wrapped, ok := w.(interface{ Unwrap() io.Writer }); ok {
		w = wrapped.Unwrap()
	}
	f, ok := w.(*os.File)
	oldConsole := runtime.GOOS == "windows" && os.Getenv("WT_SESSION") == ""
	if !ok || oldConsole || os.Getenv("TERM") == "dumb" || !term.IsTerminal(int(f.Fd())) {
		return nil
	}
	return f
}

// Plain returns a writer that does not count as a terminal.
func Plain(w io.Writer) io.Writer { return struct{ io.Writer }{w} }

// Colour is a colour of ANSI.
type Colour string

// The colours of grades.
const (
	Red    Colour = "1;31"
	Yellow Colour = "33"
	Green  Colour = "32"
)

// Paint colours the given words where they begin a line of a laid-out text. It leaves the text as it is unless w is
// a terminal and NO_COLOR is empty.
func Paint(w io.Writer, text string, colours map[string]Colour) string {
	if screen(w) == nil || os.Getenv("NO_COLOR") != "" {
		return text
	}
	var b strings.Builder
	for line := range strings.Lines(text) {
		if word, rest, _ := strings.Cut(line, "  "); colours[word] != "" {
			line = "\x1b[" + string(colours[word]) + "m" + word + "\x1b[0m  " + rest
		}
		b.WriteString(line)
	}
	return b.String()
}

// Watch prints what show returns, again and again until ctx ends. On a terminal each text replaces the one before,
// cut to the window; elsewhere they follow each other.
func Watch(ctx context.Context, w io.Writer, every time.Duration, show func() string) error {
	tick := time.NewTicker(every)
	defer tick.Stop()
	for {
		text := show()
		if ctx.Err() != nil {
			return nil
		}
		if f := screen(w); f != nil {
			text = frame(f, text)
		}
		if _, err := io.WriteString(w, text); err != nil {
			return err
		}
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
	}
}

// frame draws a text over the whole window, without wrapping its lines.
func frame(f *os.File, text string) string {
	lines := strings.Split(strings.TrimRight(text, "\n"), "\n")
	if _, rows, err := term.GetSize(int(f.Fd())); err == nil && rows > 2 && len(lines) >= rows {
		lines = append(lines[:rows-2:rows-2], fmt.Sprintf("… +%d", len(lines)-rows+2))
	}
	const home, noWrap, wrap, eraseLine, eraseBelow = "\x1b[H", "\x1b[?7l", "\x1b[?7h", "\x1b[2K", "\x1b[J"
	return home + noWrap + eraseLine + strings.Join(lines, "\n"+eraseLine) + "\n" + wrap + eraseBelow
}

// Busy shows on a terminal that work of unknown length goes on: a moving bar, and the time that has passed. What is
// written to the returned streams clears the bar first. Stop ends it.
func Busy(std Stdio, what string) (_ Stdio, stop func()) {
	if screen(std.Err) == nil {
		return std, func() {}
	}
	b := &busy{w: std.Err}
	quit := make(chan struct{})
	var moving sync.WaitGroup
	moving.Go(func() {
		tick, began := time.NewTicker(busyStep), time.Now()
		defer tick.Stop()
		for {
			select {
			case <-quit:
				return
			case <-tick.C:
				b.draw(what, time.Since(began))
			}
		}
	})
	return Stdio{In: std.In, Out: pastBusy{b, std.Out}, Err: pastBusy{b, std.Err}, Lang: std.Lang}, func() {
		close(quit)
		moving.Wait()
		b.clear()
	}
}

// busyStep is how often the bar moves. Work that is over sooner shows none.
const busyStep = 250 * time.Millisecond

type busy struct {
	mu      sync.Mutex
	w       io.Writer
	shown   bool
	midLine bool // the command has begun a line, which the bar would overwrite
}

func (b *busy) draw(what string, passed time.Duration) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.midLine {
		return
	}
	const room = 17
	at := int(passed/busyStep) % (2 * room)
	at = min(at, 2*room-at)
	fmt.Fprintf(b.w, "\r%s [%s###%s] %s\x1b[K", what, strings.Repeat(".", at), strings.Repeat(".", room-at),
		passed.Truncate(time.Second))
	b.shown = true
}

func (b *busy) clear() {
	if b.shown {
		io.WriteString(b.w, "\r\x1b[K")
		b.shown = false
	}
}

// pastBusy is a stream that shares the terminal with a bar.
type pastBusy struct {
	bar *busy
	w   io.Writer
}

func (p pastBusy) Write(text []byte) (int, error) {
	p.bar.mu.Lock()
	defer p.bar.mu.Unlock()
	p.bar.clear()
	p.bar.midLine = !bytes.HasSuffix(text, []byte("\n"))
	return p.w.Write(text)
}
