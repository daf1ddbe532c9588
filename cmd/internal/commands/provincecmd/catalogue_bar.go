package provincecmd

import (
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"golang.org/x/term"

	"motcua/cmd/internal/cli"
)

// Bar shows on a terminal how far something has come; elsewhere it shows nothing.
type Bar struct {
	w     io.Writer // nil: nobody looks
	what  string
	Total int // 0: not known
	shown time.Time
	wide  int
}

// barEvery is how often the bar moves.
const barEvery = 80 * time.Millisecond

func NewBar(std cli.Stdio, what string, total int) *Bar {
	b := &Bar{what: what, Total: total}
	if IsTerminal(std.Err) {
		b.w = std.Err
	}
	return b
}

func IsTerminal(v any) bool {
	f, ok := v.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// At shows that so many are done.
func (b *Bar) At(done int) {
	if b.w == nil || time.Since(b.shown) < barEvery && done != b.Total {
		return
	}
	b.shown = time.Now()
	line := fmt.Sprintf("%s %d", b.what, done)
	if b.Total > 0 {
		const width = 30
		full := min(width, width*done/b.Total)
		line = fmt.Sprintf("%s [%s%s] %d/%d", b.what, strings.Repeat("#", full), strings.Repeat(".", width-full),
			done, b.Total)
	}
	b.wide = max(b.wide, len(line))
	fmt.Fprintf(b.w, "\r%-*s", b.wide, line)
}

// End clears the line. The next At draws it again.
func (b *Bar) End() {
	if b.w != nil && b.wide > 0 {
		fmt.Fprintf(b.w, "\r%s\r", strings.Repeat(" ", b.wide))
		b.shown, b.wide = time.Time{}, 0
	}
}
